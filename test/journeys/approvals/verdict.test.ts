import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import type { ApprovalAction, ApprovalList, ApprovalView, SpaceRows } from '../../../src/app/contract';
import type { DecisionKind } from '../../../src/approvals/core/model';
import { openApi } from '../../support/api-client';
import { fillStore } from '../../support/fill-store';
import { openMacro } from '../../support/sign-offs';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type PersonName, RETURN_POLICY, SHOP_1, step, TEAM } from '../../support/story';
import { addWebhook, eventsAt } from '../../support/webhooks';

const { ada, dev } = PEOPLE;
const FINISH = '21';
const LABEL = { type: 'add-label', label: 'paid' };
const CLOSE = { type: 'transition', to: 'Done' };

/** SHOP-1 can be finished only with "Finance", which adds a label. Ada requests, and each action takes a second. */
async function openSeries(steps: readonly object[] = [step(['ben'])], terms: object = {}, place = SHOP_1) {
  const story = await openStory();
  const { sandbox } = story;
  const definitionId = await story.define('Finance', steps, { terms: { onApproved: [LABEL], ...terms } });
  const rule = { module: 'approval-gate', configuration: { definitionId } };
  sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, [rule]);

  async function call(name: string, by: PersonName, input: object) {
    sandbox.clock.advance(1_000);
    const requestId = `at-${sandbox.clock.now()}`;
    const answer = await story.at<ApprovalView>(place, `approvals/${name}`, by, { ...input, requestId });
    await sandbox.drain();
    return accepted(answer).id;
  }
  const finds = async (jql: string) => (await story.search(jql, ada.accountId)).includes(SHOP_1.id);
  const hasLabel = () => sandbox.jira.workItem('SHOP-1')?.labels.includes('paid');

  return {
    story,
    definitionId,
    hasLabel,
    start: (by: PersonName = 'ada') => call('start', by, { definitionId }),
    decide: (approvalId: string, by: PersonName, decision: DecisionKind = 'approve') =>
      call('decide', by, { approvalId, decision, comment: 'Seen.' }),
    undo: (approvalId: string, by: PersonName) => call('withdraw', by, { approvalId }),
    act: (approvalId: string, type: ApprovalAction['type']) => call('act', 'ada', { approvalId, action: { type } }),
    view: async (id: string, by: PersonName = 'ada') =>
      (await story.look(place, by)).approvals.find((each) => each.id === id),
    finish: () => story.move('SHOP-1', dev.accountId, FINISH),
    /** The lozenge, and which other surfaces say approved. */
    async shown(): Promise<string> {
      // Searches lag behind.
      sandbox.clock.advance(15_000);
      const { rows } = accepted(await story.own<ApprovalList>('all/approvals', 'ada', { state: 'closed' }));
      const says = {
        batonState: await finds('batonState = approved'),
        batonStates: await finds('batonStates = approved'),
        batonApproved: await finds('batonApproved = Finance'),
        label: hasLabel(),
        list: rows.some(({ state }) => state === 'approved'),
      };
      const lozenge = await sandbox.issueStatus('SHOP-1', ada.accountId);
      return [lozenge?.label, ...Object.entries(says).flatMap(([name, yes]) => (yes ? [name] : []))].join(' ');
    },
  };
}

const EVERYWHERE = 'Approved batonState batonStates batonApproved label list';
const anyone = [step(['ben', 'cleo'], { quorum: { type: 'any' } })];

describe('after a rejection', () => {
  it('no restart, cancellation, archiving or deletion brings back the earlier approval', async () => {
    const { start, decide, act, shown, finish, view } = await openSeries();
    const first = await decide(await start(), 'ben');
    expect(await shown()).toBe(EVERYWHERE);
    const second = await decide(await start(), 'ben', 'reject');

    const third = await act(first, 'restart');
    expect([await shown(), await finish()]).toEqual(['Waiting for approval', expect.stringContaining('still pending')]);
    for (const [id, action] of [
      [third, 'cancel'],
      [second, 'archive'],
      [second, 'delete'],
    ] as const) {
      await act(id, action);
      expect([await shown(), await finish()]).toEqual(['Rejected', expect.stringContaining('was rejected')]);
    }
    expect(await view(first)).toMatchObject({ closed: { state: 'overruled' } });

    await decide(await start(), 'ben');
    expect([await shown(), await finish()]).toEqual([EVERYWHERE, 'Done']);
  });

  it('the page is shown as rejected in the byline, search, macro and space list', async () => {
    const { story, start, decide, act } = await openSeries(undefined, {}, RETURN_POLICY);
    const shown = async () => {
      const { properties = {} } = story.sandbox.confluence.page(RETURN_POLICY.id) ?? {};
      const { rows } = accepted(await story.inSpace<SpaceRows>('space-approvals', 'space/approvals', 'ada'));
      const { signOffs } = await openMacro(story, 'ada');
      return { properties, rows: rows.map(({ state }) => state), macro: signOffs.map(({ headline }) => headline) };
    };
    const properties = { 'baton-approval': { title: 'Rejected', approved: [] }, baton_approval: { state: 'rejected' } };
    const older = await start();
    await decide(await start(), 'ben');

    await decide(older, 'ben', 'reject');
    await story.settle(1);
    expect(await shown()).toMatchObject({ properties, rows: ['rejected'], macro: [expect.stringMatching(/was rej/)] });
    await act(older, 'archive');
    await story.settle(1);
    expect(await shown()).toMatchObject({ properties, rows: [], macro: [expect.stringMatching(/was rejected/)] });
    await act(older, 'delete');
    await story.settle(1);
    expect(await shown()).toMatchObject({ properties, rows: [], macro: ['Approval rejected'] });
    expect(JSON.stringify((await shown()).properties)).not.toContain('Finance');
  });

  it('an approval that the requester gave in a second request stops counting', async () => {
    const steps = [step(['ben', 'cleo'], { quorum: { type: 'any' }, exclude: ['requester'] })];
    const { story, start, decide, shown, finish, view } = await openSeries(steps);
    const own = await start('ben');
    const other = await decide(await start(), 'ben');
    expect((await view(own, 'cleo'))?.may.decide?.ends).toMatchObject({ id: other, count: 1 });

    await decide(own, 'cleo', 'reject');

    expect([await shown(), await finish()]).toEqual(['Rejected', expect.stringContaining('was rejected')]);
    const { approval } = await (await openApi(story)).get(`/v1/approvals/${other}`);
    expect(approval).toMatchObject({ holds: false, outdated: true, verdict: { state: 'rejected', by: own } });
  });

  it('Baton cancels an older request and says why, so that its action never runs', async () => {
    const { story, start, decide, view } = await openSeries(undefined, { onApproved: [CLOSE] });
    const older = await start();
    const newer = await start();
    expect(JSON.stringify(story.message('ben').blocks)).toMatch(
      /also ends the approval from Oct 12, 2026, \d+:\d\d AM UTC\./,
    );

    await decide(newer, 'ben', 'reject');

    expect(await view(older)).toMatchObject({ state: 'cancelled' });
    expect(story.messages('ada').map(wordsOf).join()).toContain('because another one for this work item was rejected');
    expect(story.sandbox.jira.workItem('SHOP-1')?.status).not.toBe('Done');
  });

  it('silence doesn’t approve a newer request', async () => {
    const silent = [step(['ben'], { deadline: { dueInMinutes: 60, onExpiry: 'approve' } })];
    const { story, start, decide, view, finish } = await openSeries(silent);
    const [older, newer] = [await start(), await start()];
    const warnings = story
      .requests('ben')
      .map(({ blocks }) => JSON.stringify(blocks).includes('also ends the approval'));
    expect(warnings).toEqual([true, true]);

    await decide(older, 'ben', 'reject');
    await story.settle(90);

    expect(await view(newer)).toMatchObject({ state: 'cancelled' });
    expect(await finish()).toContain('was rejected');
  });

  it.each([
    ['never run if it becomes final', false],
    ['run once it is undone', true],
  ])('another approval’s actions wait, and %s', async (_then, isUndone) => {
    const { story, start, decide, undo, hasLabel } = await openSeries(undefined, { undoMinutes: 10 });
    const [older, newer] = [await start(), await start()];
    await decide(newer, 'ben');
    await story.settle(8);
    await decide(older, 'ben', 'reject');
    await story.settle(8);
    expect(hasLabel()).toBe(false);

    if (isUndone) await undo(older, 'ben');
    await story.settle(20);

    expect(hasLabel()).toBe(isUndone);
    const actions = (await story.history()).filter(({ kind }) => kind === 'effect');
    expect(actions.map(({ status }) => status)).toEqual([isUndone ? 'sent' : 'suppressed']);
  });

  it('Baton cancels an approval that an undo reopens', async () => {
    const { story, definitionId, start, decide, undo, view } = await openSeries(undefined, { undoMinutes: 10 });
    const older = await decide(await start(), 'ben');
    const { version } = accepted(await story.admin('definitions/get', { id: definitionId }));
    const definition = { name: 'Finance', steps: [step(['cleo'])], terms: { undoMinutes: 0 } };
    accepted(await story.admin('definitions/save', { id: definitionId, version, definition }));
    await decide(await start(), 'cleo', 'reject');

    await undo(older, 'ben');

    expect(await view(older)).toMatchObject({ state: 'cancelled' });
  });
});

it.each([true, false])(
  'warns a voter that rejecting ends another approval only if the vote has a rejecting option (%s)',
  async (rejects) => {
    const vote = { options: [{ name: 'Go' }, { name: 'Stop', rejects }] };
    const { story, start } = await openSeries([step(['ben'], { vote })]);
    await start();
    await start();

    await story.press('ben', 'vote-form');

    const { views } = story.sandbox.slack.open({ team: TEAM, user: PEOPLE.ben.slack });
    expect(views).toHaveLength(1);
    expect(JSON.stringify(views).includes('also ends the approval')).toBe(rejects);
  },
);

it('lets an approver undo even after the requester has restarted the approval', async () => {
  const { story, start, decide, act, undo, shown, finish } = await openSeries(undefined, { undoMinutes: 10 });
  const first = await decide(await start(), 'ben');
  expect(await shown()).toBe('Approved, final at 8:10 AM UTC');
  await act(first, 'restart');

  await undo(first, 'ben');
  await story.settle(20);

  expect([await shown(), await finish()]).toEqual(['Waiting for approval', expect.stringContaining('still pending')]);
});

it.each(['reject', 'request-changes'] as const)(
  'doesn’t let the requester bypass “%s” by canceling',
  async (objection) => {
    const steps = anyone.map((each) => ({ ...each, allow: { requestChanges: true, abstain: false } }));
    const { start, decide, act, shown, finish, view } = await openSeries(steps);
    const first = await decide(await start(), 'ben');
    const second = await decide(await start(), 'cleo', objection);

    await act(second, 'cancel');

    expect([await shown(), await finish()]).toEqual(['Approval cancelled', expect.stringContaining('was cancelled')]);
    expect(await view(first)).toMatchObject({ closed: { state: 'replaced' } });
  },
);

it('restores an approval everywhere if a request with no objections is canceled', async () => {
  const { start, decide, act, shown, view } = await openSeries();
  const first = await decide(await start(), 'ben');

  await act(await start(), 'cancel');

  expect(await shown()).toBe(EVERYWHERE);
  expect((await view(first))?.closed?.state).toBe('approved');
});

it('doesn’t let a direct request pass for a definition’s approval in a rule or a search', async () => {
  const { story, start, decide, shown } = await openSeries();
  const read = async (more: object = {}) => {
    const inputs = { workItemKey: 'SHOP-1', ...more };
    return (await story.sandbox.automate({ action: 'read-approval', inputs, accountId: ada.accountId })).output;
  };
  await decide(await start(), 'ben', 'reject');
  const direct = {
    definitionId: 'def-direct',
    chosen: [{ step: 0, people: [dev.accountId] }],
    requestId: 'ask-a-friend',
  };

  await decide(accepted(await story.at<ApprovalView>(SHOP_1, 'approvals/start', 'ada', direct)).id, 'dev');
  await story.settle(20);

  expect(await read()).toMatchObject({ definition: 'Finance', holds: false });
  expect(await read({ definition: 'def-direct' })).toMatchObject({ holds: true });
  expect(await shown()).toBe('Rejected list');
  expect(await story.search('batonStates = accepted', ada.accountId)).toEqual([SHOP_1.id]);
});

describe('a renewal that ends unanswered', () => {
  const DAY_MS = 86_400_000;

  /** Valid for ten days. The renewal starts on the sixth, and expires after a day. */
  async function openRenewal() {
    const deadline = { dueInMinutes: 1_440, onExpiry: 'expire' };
    const series = await openSeries([step(['ben'], { deadline })], { validity: { days: 10, renewDaysBefore: 5 } });
    await series.decide(await series.start(), 'ben');
    async function pass(days: number): Promise<void> {
      series.story.sandbox.clock.advance(days * DAY_MS);
      await series.story.settle(20);
    }
    await pass(5);
    const field = () => series.story.sandbox.jira.workItem('SHOP-1')?.appFields['Baton approval'];
    return { ...series, pass, field };
  }

  it('leaves the approval in force until its own date, also while it is requested again', async () => {
    const { story, shown, pass, act, finish, field } = await openRenewal();
    const RENEWING = /^Approved.* batonState batonStates batonApproved label list$/;
    expect([await shown(), field()]).toEqual([expect.stringMatching(RENEWING), 'Approved']);

    await pass(1);
    const [renewal] = (await story.look(SHOP_1, 'ada')).approvals;
    expect([renewal?.state, await shown()]).toEqual(['expired', EVERYWHERE]);

    await pass(3.5);
    await act(renewal?.id ?? '', 'restart');
    expect(await shown()).toMatch(RENEWING);

    await pass(0.5);
    expect(story.property()).toMatchObject({ state: 'lapsed', states: ['pending', 'lapsed'], approved: [] });
    expect([await shown(), field(), await finish()]).toEqual([
      expect.stringMatching(/no longer valid(, renewal open)?$/i),
      'No longer valid',
      expect.stringContaining('is no longer valid'),
    ]);
  });

  it('gets back the marks that an earlier version took away, without a message', async () => {
    const { story, shown, pass, field } = await openRenewal();
    const { sandbox } = story;
    await pass(1);
    const put = (path: string, body: object) =>
      sandbox.jira.fetch(
        new Request(`${sandbox.world.site.url}/rest/api/3/issue/SHOP-1${path}`, {
          method: 'PUT',
          headers: { 'content-type': 'application/json' },
          body: JSON.stringify(body),
        }),
        { type: 'app', scopes: ['write:jira-work'] },
      );
    await put('/properties/baton-approval', { state: 'expired' });
    await put('', { update: { labels: [{ remove: 'paid' }] } });
    const renewalId = (await story.look(SHOP_1, 'ada')).approvals[0]?.id;
    const loadEntries = () => story.stored('subject').filter(({ key }) => key === `work-item:${SHOP_1.id}`);
    const approvals = story.stored('approval').map(({ key, value }) => {
      const data = Object(value.data);
      const isRenewal = key === renewalId;
      const listing = isRenewal ? undefined : { replacedBy: renewalId, setAside: 'replaced' };
      const old = {
        stage: isRenewal ? 'expired' : 'replaced',
        data: { ...data, approval: { ...data.approval, listing } },
      };
      return { entityName: 'approval', key, value: { ...value, ...old } };
    });
    const entries = loadEntries().map(({ key, value }) => {
      const labels = [{ name: 'paid', state: 'removed', at: sandbox.clock.now() }];
      const data = { ...Object(value.data), labels, stateField: { value: 'Approval expired' } };
      return { entityName: 'subject', key, value: { ...value, data } };
    });
    const done = {
      'lists-by-space-id': 0,
      'page-state': 0,
      'overdue-stages': 0,
      verdicts: 0,
      'cancelled-objections': 0,
    };
    const progress = { version: 9, data: { v: 1, done, nextAt: 0 } };
    await fillStore(sandbox, [
      ...approvals,
      ...entries,
      { entityName: 'lease', key: 'approval-backfill', value: progress },
    ]);
    const countMessages = () =>
      (['ada', 'ben'] as const).flatMap(story.messages).length +
      sandbox.mail.all().length +
      Number(sandbox.jira.workItem('SHOP-1')?.comments.length);
    const before = countMessages();
    expect(await shown()).toBe('Approved');

    await story.hours(25);

    expect([await shown(), field(), countMessages()]).toEqual([EVERYWHERE, 'Approved', before]);
    expect(loadEntries()).toMatchObject([{ value: { data: { stateField: { value: 'Approved' } } } }]);
    expect(accepted(await story.admin('approvals/corrected'))).toEqual({ subjects: 1, isRunning: false });
  });
});

it('tells scripts, rules and webhooks that an approval holds only while it is final and valid', async () => {
  const terms = { undoMinutes: 10, validity: { days: 1, renewDaysBefore: 0 } };
  const { story, start, decide } = await openSeries(undefined, terms);
  await addWebhook(story, { events: ['approval.settled', 'approval.lapsed'] });
  const api = await openApi(story);
  const approvalId = await decide(await start(), 'ben');
  async function read() {
    const action = { action: 'read-approval', inputs: { approvalId }, accountId: ada.accountId };
    const { approval } = await api.get(`/v1/approvals/${approvalId}`);
    return { approval, ...(await story.sandbox.automate(action)) };
  }

  expect(await read()).toMatchObject({
    approval: { state: 'approved', holds: false, verdict: { state: 'provisional' } },
    output: { state: 'pending', holds: false, verdict: 'provisional' },
  });
  await story.settle(20);
  expect(await read()).toMatchObject({ approval: { holds: true }, output: { state: 'approved', holds: true } });
  expect((await api.get('/v1/approvals?state=closed')).approvals).toMatchObject([{ holds: true }]);
  story.sandbox.clock.advance(3 * 86_400_000);
  const lapsed = { state: 'approved', holds: false, outdated: true };
  expect(await read()).toMatchObject({ approval: lapsed, output: lapsed });
  await story.settle(10);
  expect(eventsAt(story.sandbox).map(({ data }) => data)).toMatchObject([{ holds: true }, lapsed]);
});

describe('an edit that Baton couldn’t see', () => {
  async function editHidden(hide: (jira: Jira, isHidden: boolean) => void, hours: number) {
    const series = await openSeries(undefined, { changes: { onChange: 'mark' } });
    const { story, start, decide } = series;
    const id = await decide(await start(), 'ben');
    await story.hours(2);
    hide(story.sandbox.jira, true);
    await story.editItem('SHOP-1', ada.accountId, { summary: 'Pay 50,000' });
    await story.hours(2);
    story.sandbox.clock.advance((hours - 3) * 3_600_000);
    await story.hours(1);
    expect(series.hasLabel()).toBe(true);
    hide(story.sandbox.jira, false);
    return { ...series, id };
  }
  type Jira = Awaited<ReturnType<typeof openStory>>['sandbox']['jira'];
  const space = (jira: Jira, isHidden: boolean) => jira.hideProject('SHOP', isHidden ? [APP_ACCOUNT.accountId] : []);
  const level = (jira: Jira, isHidden: boolean) =>
    jira.restrict('SHOP-1', isHidden ? { users: [ada.accountId] } : undefined, ada.accountId);

  it.each([
    ['its space is back after three hours', space, 3],
    ['its space is back after nine days', space, 9 * 24],
    ['its security level is removed', level, 3],
  ])('outdates the approval everywhere once %s', async (_when, hide, hours) => {
    const { story, id, shown, view } = await editHidden(hide, hours);

    await story.hours(2);

    expect(await shown()).toBe('Approval outdated');
    expect(await view(id)).toMatchObject({ closed: { state: 'outdated' } });
  });

  it('outdates the approval even if another space became visible while the work item’s space was hidden', async () => {
    const { story, start, decide, shown } = await openSeries(undefined, { changes: { onChange: 'mark' } });
    const { jira } = story.sandbox;
    jira.hideProject('WARE', [APP_ACCOUNT.accountId]);
    await decide(await start(), 'ben');
    await story.hours(2);
    space(jira, true);
    await story.editItem('SHOP-1', ada.accountId, { summary: 'Pay 50,000' });
    await story.hours(2);
    jira.hideProject('WARE', []);
    await story.hours(2);

    space(jira, false);
    await story.hours(2);

    expect(await shown()).toBe('Approval outdated');
  });

  it('is recorded as soon as the workflow rule sees it', async () => {
    const { finish, shown } = await editHidden(space, 3);

    expect(await finish()).toContain('is outdated');

    expect(await shown()).toBe('Approval outdated');
  });

  it('is recorded as soon as the panel sees it', async () => {
    const { story, shown } = await editHidden(space, 3);

    accepted(await story.onItem('panel/watch', 'ada'));
    await story.sandbox.drain();

    expect(await shown()).toBe('Approval outdated');
  });
});
