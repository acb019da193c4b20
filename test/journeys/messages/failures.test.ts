import { beforeEach, describe, expect, it, vi } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { SANDBOX_MAIL_KEY } from '../../../sandbox/mail/api';
import { openHelpDesk } from '../../support/help-desk';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  RETURN_POLICY,
  SHOP_1_NAME,
  SHOP_2,
  type Story,
  step,
} from '../../support/story';

const NOTIFY = 'jira:POST /rest/api/3/issue/{id}/notify';
const TRANSITION = 'jira:POST /rest/api/3/issue/{id}/transitions';
const FINISH = '21';
let story: Story;
beforeEach(async () => {
  story = await openStory();
  story.sandbox.jira.setAdmin(PEOPLE.cleo.accountId, true);
  await story.admin('slack/save-contacts', { accounts: [PEOPLE.cleo.accountId] });
  return () => story.sandbox.close();
});

const refuse = (at: string, status: number, times = 99) =>
  story.sandbox.faults.add([{ at, kind: 'server-error', status, times }]);
const textsTo = (who: PersonName, pattern: RegExp) =>
  [
    ...story.messages(who).map(wordsOf),
    ...story.sandbox.mail
      .all()
      .filter(({ to }) => to.address?.startsWith(who))
      .map(({ text }) => text),
  ].filter((text) => pattern.test(text));
const summaries = () => textsTo('cleo', /daily summary/);

describe('an email that Jira doesn’t confirm', () => {
  const states = async () => accepted(await story.admin('health/services')).map(({ state }) => state);
  const CAUSE = 'Jira didn’t confirm the email';

  beforeEach(async () => {
    const mail = { provider: 'resend', apiKey: SANDBOX_MAIL_KEY, from: 'baton@lighthouse.example' };
    accepted(await story.admin('mail/save', mail));
    story.sandbox.faults.add([{ at: NOTIFY, kind: 'timeout', effect: 'after' }]);
  });

  it('is put down to Jira, and not to Slack or the email service', async () => {
    await story.define('Go', [step(['dev'])]);
    await story.start('Go');
    await story.hours(2);

    expect(await states()).toEqual(['working', 'working']);
    expect(await story.history('dead')).toMatchObject([{ reason: expect.stringContaining(CAUSE) }]);
    expect([...textsTo('ada', /Request not delivered/), ...summaries()]).toEqual([
      expect.stringContaining(CAUSE),
      expect.stringContaining(CAUSE),
    ]);
  });

  it('still counts against Slack if Slack has failed too', async () => {
    story.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'slack-error', error: 'channel_not_found' }]);
    await story.define('Go', [step(['ben'])]);
    await story.start('Go');
    await story.hours(2);

    expect(await states()).toEqual(['unsure', 'working']);
  });
});

describe('an approver whom no route reaches', () => {
  beforeEach(async () => {
    await story.define('Go', [step(['dev'])]);
    refuse(NOTIFY, 400);
  });

  it('is reported once to the requester, with both reasons', async () => {
    await story.start('Go');
    await story.settle(15);

    expect(textsTo('ada', /Request not delivered/)).toEqual([
      expect.stringMatching(/couldn’t reach Dev Ellis.*No Slack user.*Jira refused it/s),
    ]);
  });

  it('appears once in the contacts’ summary, and keeps Health from saying “working”', async () => {
    await story.start('Go');
    await story.hours(26);

    expect(summaries()).toEqual([expect.stringContaining('1 message didn’t arrive')]);
    expect(accepted(await story.admin('health/services'))[0]).toMatchObject({ state: 'unsure', unreached: 1 });

    await story.cancel('ada');
    expect(accepted(await story.admin('health/services'))[0]).toMatchObject({ state: 'working' });
  });

  it.each([8, 20])('appears in the summary after Baton hasn’t run for %i days', async (days) => {
    await story.start('Go');
    story.sandbox.clock.advance(days * 86_400_000);
    await story.hours(2);

    expect(summaries()).toEqual([expect.stringContaining('didn’t arrive')]);
  });

  it('is reported only to the contacts if the notice fails too', async () => {
    story.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'slack-error', error: 'cannot_dm_bot' }]);
    await story.start('Go');
    await story.hours(2);

    expect(await story.history('dead')).toHaveLength(2);
    expect(summaries()).toEqual([expect.stringContaining('couldn’t warn every requester')]);
  });

  it('triggers at most three notices an hour, and further failures are bundled into one message', async () => {
    for (const name of ['B', 'C', 'D', 'E']) await story.define(name, [step(['dev'])]);
    for (const name of ['Go', 'B', 'C', 'D', 'E']) await story.start(name);
    await story.settle(1);
    await story.hours(3);

    expect(textsTo('ada', /Request not delivered/)).toHaveLength(3);
    expect(textsTo('ada', /More has failed/)).toEqual([expect.stringMatching(/2 messages didn’t arrive.*SHOP-1/)]);
  });
});

describe('a delegate whom no route reaches', () => {
  const [ben, cleo, dev] = [PEOPLE.ben.accountId, PEOPLE.cleo.accountId, PEOPLE.dev.accountId];
  const reason = 'Knows it';
  const WAYS_TO_A_SEAT: Record<string, () => Promise<unknown>> = {
    'is given another approver’s seat': async () =>
      accepted(await story.act('ada', { type: 'reassign', step: 0, from: cleo, to: dev, reason })),
    'is given the seat that they stood in for': async () =>
      accepted(await story.act('ada', { type: 'reassign', step: 0, from: ben, to: dev, reason })),
    'is added': async () => accepted(await story.act('ada', { type: 'add-approver', step: 0, who: dev, reason })),
    'is asked by an escalation': () => story.hours(3),
  };

  it.each(Object.keys(WAYS_TO_A_SEAT))('is reported once, when the delegate %s', async (how) => {
    const deadline = { dueInMinutes: 6_000, onExpiry: 'wait', escalate: [{ afterMinutes: 120, to: dev }] };
    await story.define('Go', [step(['ben', 'cleo'], how.includes('escalation') ? { deadline } : {})]);
    const from = story.sandbox.clock.now();
    accepted(
      await story.own('delegations/save', 'ben', { from, until: from + 86_400_000, definitions: 'all', to: [dev] }),
    );
    refuse(NOTIFY, 400);
    await story.start('Go');
    await story.settle(15);
    expect(await story.history('dead')).toHaveLength(1);
    expect(textsTo('ada', /Request not delivered/)).toEqual([]);

    await WAYS_TO_A_SEAT[how]?.();
    await story.settle(15);
    accepted(await story.act('ada', { type: 'remind', step: 0 }));
    await story.settle(15);

    expect(textsTo('ada', /Request not delivered/)).toEqual([expect.stringContaining('couldn’t reach Dev Ellis')]);
  });
});

describe('a warning that was dropped while the approval could still be undone', () => {
  async function approveAndUndo(warning: RegExp): Promise<void> {
    story.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'rate-limited', retryAfterSeconds: 60, times: 3 }]);
    await story.start('Go');
    accepted(await story.decide('ben', 'approve'));
    await story.settle(3);
    expect(textsTo('ada', warning)).toEqual([]);
    accepted(await story.withdraw('ben'));
    await story.settle(15);
  }
  beforeEach(async () => {
    await story.define('Go', [step(['ben', 'dev'], { quorum: { type: 'any' } })], { terms: { undoMinutes: 10 } });
  });

  it('is sent after the undo, if an approver wasn’t reached', async () => {
    refuse(NOTIFY, 400);
    await approveAndUndo(/Request not delivered/);

    expect(textsTo('ada', /Request not delivered/)).toHaveLength(1);
  });

  it('is sent after the undo, if an approver has no access', async () => {
    const users = [PEOPLE.ada, PEOPLE.ben, APP_ACCOUNT].map(({ accountId }) => accountId);
    story.sandbox.jira.restrict('SHOP-1', { users }, PEOPLE.ada.accountId);
    await approveAndUndo(/Access needed/);

    expect(textsTo('ada', /Access needed/)).toHaveLength(1);
  });
});

it('notifies the requester if a vote’s moderator can’t be reached by any route', async () => {
  const vote = { options: [{ name: 'Monday' }, { name: 'Friday' }], moderator: PEOPLE.dev.accountId };
  await story.define('Day', [step(['ben'], { vote })]);
  refuse(NOTIFY, 400);
  await story.start('Day');

  await story.decide('ben', 'vote', { options: [0] });
  await story.settle(15);

  expect(textsTo('ada', /All votes are in/)).toEqual([
    expect.stringMatching(/couldn’t reach Dev Ellis.*close the vote.*No Slack user.*Jira refused it/s),
  ]);
});

describe('a property that Jira refuses', () => {
  const PROPERTY = 'jira:PUT /rest/api/3/issue/{id}/properties*';
  const SUMMARY = /1 approval or assignment is out of date in searches.*Jira doesn’t allow/;

  it('appears in one summary', async () => {
    await story.define('Go', [step(['ben'])]);
    refuse(PROPERTY, 403);
    await story.start('Go');
    await story.hours(40);

    expect(summaries()).toEqual([expect.stringMatching(SUMMARY)]);
    expect(story.messages('ada')).toEqual([]);
  });

  it('appears in the summary if the approval is older than a week', async () => {
    await story.define('Go', [step(['ben', 'cleo'])]);
    await story.start('Go');
    story.sandbox.clock.advance(10 * 86_400_000);
    // The first summary covers everything that is stored, so this has to be the second.
    await story.define('Other', [step(['dev'])]);
    refuse(NOTIFY, 400, 1);
    await story.start('Other', { place: SHOP_2 });
    await story.hours(26);
    refuse(PROPERTY, 403);
    await story.decide('ben', 'approve');
    await story.hours(2);

    expect(summaries().at(-1)).toMatch(SUMMARY);
  });
});

describe('a site with neither Slack nor an email service', () => {
  beforeEach(async () => {
    await story.sandbox.close();
    story = await openStory({ prepare: false });
    story.sandbox.jira.setAdmin(PEOPLE.cleo.accountId, true);
    accepted(await story.admin('slack/save-contacts', { accounts: [PEOPLE.cleo.accountId] }));
  });
  const emailsTo = (who: PersonName, pattern: RegExp) =>
    story.mailsTo(who).flatMap(({ text }) => (pattern.test(text) ? [text] : []));
  async function failActions(names: readonly string[]): Promise<void> {
    refuse(TRANSITION, 400);
    const terms = { undoMinutes: 0, onApproved: [{ type: 'transition', to: 'Done' }] };
    for (const name of names) {
      await story.define(name, [step(['ben'])], { terms });
      await story.start(name);
      await story.decide('ben', 'approve');
      await story.settle(1);
    }
  }

  it('sends the bundle and the summary through Jira, once, each with its own footer', async () => {
    await failActions(['A', 'B', 'C', 'D']);
    await story.hours(3);

    expect(emailsTo('ada', /More has failed/)).toEqual([expect.stringContaining('because you requested')]);
    expect(emailsTo('cleo', /daily summary/)).toEqual([expect.stringContaining('one of its contacts')]);
  });

  it('sends the summary through an unrelated work item if only a page is affected', async () => {
    refuse('confluence:POST /wiki/api/v2/footer-comments', 403);
    await story.define('Go', [step(['ben'])]);
    await story.start('Go', { place: RETURN_POLICY });
    await story.hours(3);

    expect(emailsTo('cleo', /daily summary/)).toEqual([expect.stringContaining('may have nothing to do with')]);
  });

  it('sends the summary only once the contact can open a work item', async () => {
    const users = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, APP_ACCOUNT.accountId];
    for (const { key } of story.sandbox.world.workItems)
      story.sandbox.jira.restrict(key, { users }, PEOPLE.ada.accountId);
    await failActions(['A']);
    await story.hours(2);
    expect(emailsTo('cleo', /daily summary/)).toEqual([]);

    story.sandbox.jira.restrict('SHOP-1', { users: [...users, PEOPLE.cleo.accountId] }, PEOPLE.ada.accountId);
    await story.hours(1);

    expect(emailsTo('cleo', /daily summary/)).toHaveLength(1);
  });
});

describe('an action that Jira refuses', () => {
  const status = () => story.sandbox.jira.workItem('SHOP-1')?.status;
  async function approve(times: number, terms: object = {}): Promise<void> {
    await story.define('Go', [step(['cleo'])], {
      terms: { undoMinutes: 0, onApproved: [{ type: 'transition', to: 'Done' }], ...terms },
    });
    if (times > 0) refuse(TRANSITION, 400, times);
    await story.start('Go', { by: 'ben' });
    await story.press('cleo', 'approve');
    await story.settle(1);
  }

  it('is reported to the requester and the owner, and in History, with Jira’s reason', async () => {
    const validator = {
      module: 'approval-gate',
      configuration: { definitionId: await story.define('Legal', [step(['ben'])]) },
    };
    story.sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, [validator]);
    await approve(0);

    for (const who of ['ben', 'ada'] as const) {
      expect(textsTo(who, /Action failed/)).toEqual([
        expect.stringMatching(/change the status to Done.*Jira said: “/s),
      ]);
    }
    const { rows } = accepted(await story.admin('notifications/search', { status: 'dead' }));
    expect(rows[0]?.reason).toMatch(/^Jira refused it. Jira said: “/);
  });

  it('runs again when the owner selects Try again, and reports a second failure', async () => {
    await approve(2);

    await story.press('ada', 'retry-action');
    await story.settle(1);
    expect(story.headlines('ada').filter((each) => each === `Action failed: ${SHOP_1_NAME}`)).toHaveLength(2);

    await story.press('ada', 'retry-action');
    expect(status()).toBe('Done');
    expect(story.headlines('ada')).toEqual(Array(2).fill(`No action needed: ${SHOP_1_NAME}`));
  });

  it('runs again, once, when an admin selects Try again in History', async () => {
    await approve(1);
    const [{ key = '' } = {}] = await story.history('dead');
    expect(accepted(await story.admin('notifications/get', { key }))).toMatchObject({ canRetry: true });

    expect(accepted(await story.admin('notifications/retry-action', { key }))).toEqual({ queued: 1 });
    await story.settle(1);

    expect(status()).toBe('Done');
    expect(accepted(await story.admin('notifications/retry-action', { key }))).toEqual({ queued: 0 });
  });

  it('can be dismissed in History, but not sent like a message', async () => {
    await approve(1);
    const [{ key = '' } = {}] = await story.history('dead');
    expect(accepted(await story.admin('notifications/get', { key })).canDismiss).toBe(true);
    expect(await story.admin('notifications/resolve', { key, choice: 'send' })).toMatchObject({ ok: false });

    accepted(await story.admin('notifications/resolve', { key, choice: 'dismiss' }));

    expect(await story.history('dead')).toMatchObject([{ kind: 'effect', isDismissed: true }]);
    expect(accepted(await story.admin('notifications/get', { key })).canDismiss).toBe(false);
  });

  it('isn’t run from History if the row isn’t an action or the admin can’t open the work item', async () => {
    await approve(1);
    const [[{ key = '' } = {}], [message]] = [await story.history('dead'), await story.history('sent')];
    expect(await story.admin('notifications/retry-action', { key: message?.key })).toMatchObject({ ok: false });
    story.sandbox.jira.hideProject('SHOP', [PEOPLE.ada.accountId]);

    expect(accepted(await story.admin('notifications/get', { key })).canRetry).toBeUndefined();
    expect(await story.admin('notifications/retry-action', { key })).toMatchObject({ ok: false });
  });

  describe('and a newer request', () => {
    /** The notice's heading, and whether it, the panel, and History offer Try again. */
    async function offered() {
      const [notice = { blocks: [] }] = story.messages('ada');
      const { approvals } = await story.panel('ada');
      const [failed] = await story.history('dead');
      return [
        wordsOf(notice).split(':')[0],
        actionsOf(notice).includes('retry-action'),
        approvals.some((each) => each.failedActions),
        failed !== undefined && accepted(await story.admin('notifications/get', { key: failed.key })).canRetry === true,
      ];
    }
    const [OPEN, ENDED] = [
      ['Action failed', true, true, true],
      ['No action needed', false, false, false],
    ];
    const REQUESTS = {
      start: () => story.start('Go', { by: 'ben' }),
      restart: async () => accepted(await story.act('ben', { type: 'restart' })),
    };

    it.each([
      ['approve', 'start'],
      ['approve', 'restart'],
      ['reject', 'start'],
    ] as const)('doesn’t run again after “%s” and a %s, unless that is cancelled', async (decision, how) => {
      const actions = [{ type: 'transition', to: 'Done' }];
      const validity = { days: 9 };
      await story.define('Go', [step(['cleo'])], {
        terms: { undoMinutes: 0, validity, onApproved: actions, onRejected: actions },
      });
      refuse(TRANSITION, 400, 1);
      const { id: approvalId } = await REQUESTS.start();
      accepted(await story.decide('cleo', decision, 'Well.'));
      await story.settle(2);

      await REQUESTS[how]();
      expect(await offered()).toEqual(ENDED);
      expect(await story.onItem('approvals/retry-action', 'ada', { approvalId, index: 0 })).toMatchObject({
        ok: false,
      });

      accepted(await story.cancel('ben'));
      expect(await offered()).toEqual(OPEN);
      await story.press('ada', 'retry-action');
      expect([status(), await offered()]).toEqual(['Done', ENDED]);
    });

    it('stays resolved while that request is approved, undone, and approved again', async () => {
      await approve(1, { undoMinutes: 10 });
      await story.settle(12);
      expect(await offered()).toEqual(OPEN);
      await REQUESTS.start();

      for (const change of [
        () => story.decide('cleo', 'approve'),
        () => story.withdraw('cleo'),
        () => story.decide('cleo', 'approve'),
      ]) {
        accepted(await change());
        expect(await offered()).toEqual(ENDED);
      }
    });

    it('costs no call to Slack if the action didn’t fail', async () => {
      await approve(0);
      const calls = vi.spyOn(story.sandbox.slack, 'fetch');

      await REQUESTS.start();
      await story.settle(2);

      const methods = calls.mock.calls.map(([{ url }]) => url.split('/').at(-1));
      // Cleo's request.
      expect(methods.filter((method) => method?.startsWith('chat.'))).toEqual(['chat.postMessage']);
    });
  });
});

it.each([
  [1, 'SHOP-'],
  [5, 'work items'],
])('tells the lead once if %i offer(s) to a person can’t be delivered', async (count, about) => {
  const desk = await openHelpDesk({ agents: ['ana'] });
  await desk.rules([{ pool: await desk.pool() }]);
  desk.sandbox.faults.add([
    { at: 'slack:chat.postMessage', kind: 'slack-error', error: 'user_disabled' },
    { at: NOTIFY, kind: 'server-error', status: 400 },
  ]);

  for (let created = 0; created < count; created += 1) await desk.create();
  await desk.story.settle(6);

  const warnings = desk.told('lea').filter((text) => text.startsWith('Assignee not reached'));
  await desk.sandbox.close();
  expect(warnings).toEqual([expect.stringMatching(new RegExp(`${about}.*couldn’t reach Ana.*Jira refused it`, 's'))]);
});

describe('an email that Jira answers with 503', () => {
  async function unconfirmed(): Promise<string> {
    await story.define('Go', [step(['dev'])]);
    refuse(NOTIFY, 503, 1);
    await story.start('Go');
    const [{ key = '' } = {}] = await story.history('dead');
    expect(accepted(await story.admin('notifications/get', { key })).isUnconfirmed).toBe(true);
    return key;
  }

  it('can be sent anyway, once', async () => {
    const choice = { key: await unconfirmed(), choice: 'send' };

    accepted(await story.admin('notifications/resolve', choice));
    await story.settle(1);

    expect(story.mailsTo('dev')).toHaveLength(1);
    expect(await story.admin('notifications/resolve', choice)).toMatchObject({ ok: false });
  });

  it('can be dismissed, which clears Health', async () => {
    accepted(await story.admin('notifications/resolve', { key: await unconfirmed(), choice: 'dismiss' }));
    await story.settle(1);

    expect(story.mailsTo('dev')).toEqual([]);
    expect(accepted(await story.admin('health/services'))[0]).toMatchObject({ state: 'working' });
  });
});

it.each([400, 403])('lists an assignee that Jira refused with %i in one summary', async (status) => {
  const desk = await openHelpDesk({ agents: ['ana'] });
  await desk.rules([{ pool: await desk.pool(), needsAcceptance: false }]);
  accepted(await desk.story.admin('slack/save-contacts', { accounts: [PEOPLE.ada.accountId] }));
  desk.sandbox.faults.add([{ at: 'jira:PUT /rest/api/3/issue/{id}/assignee', kind: 'server-error', status }]);

  await desk.report();
  await desk.story.hours(27);

  const texts = [...desk.story.messages('ada').map(wordsOf), ...desk.sandbox.mail.all().map(({ text }) => text)];
  await desk.sandbox.close();
  expect(texts.filter((text) => text.includes('daily summary'))).toEqual([
    expect.stringContaining('failures: Jira refused to change the assignee of 1 work item.'),
  ]);
});
