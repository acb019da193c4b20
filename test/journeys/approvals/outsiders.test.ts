import { describe, expect, it } from 'vitest';

import { APP_ID } from '../../support/atlassian-twins';
import { account, slackUser } from '../../support/help-desk';
import {
  ADDRESS_FIELD,
  type AskedOutsider,
  type Asking,
  adfOf,
  askOutsider,
  CONTENT,
  FROM_PROFILE,
  OUTSIDE_STEP,
  OUTSIDERS,
  openOutsiders,
} from '../../support/outsiders';
import { ofType } from '../../support/service-desk';
import { actionsOf, buttonsOf, choicesOf, wordsOf } from '../../support/slack-reading';
import { inJiraSpace } from '../../support/space-admins';
import { accepted, PEOPLE, RELEASES, step, TEAM, users } from '../../support/story';

const ADA = PEOPLE.ada.accountId;
/** The note, other people's comments, and the amount, which is shown to colleagues but isn't watched. */
const PRIVATE = /SECRET|424,?242|535,?353/;
const IN_CHANNEL = { delivery: { mode: 'channel', channel: { id: RELEASES, name: 'releases' } } };
const stateOf = async (asked: AskedOutsider) => (await asked.approval()).state;
const editBoth = async ({ edit, story }: AskedOutsider) => {
  await edit({ description: adfOf('Make it two.'), customfield_10103: 535353 });
  await story.settle(6);
};
const SHUT_OUT: [string, (asked: AskedOutsider) => unknown][] = [
  [
    'a security level',
    ({ sandbox, id }) => sandbox.jira.restrict(id, { users: [ADA, PEOPLE.ben.accountId, account('eva'), APP_ID] }, ADA),
  ],
  ['a move out of scope', ({ sandbox, id }) => sandbox.jira.move(id, 'SHOP', ADA)],
];

it.each(SHUT_OUT)('reports an address that is shut out after its email, by %s', async (cause, shutOut) => {
  const to = 'kim@lighthouse.example';
  const asked = await askOutsider('pat', { step: { asks: users('cleo') } });
  const { story, sandbox, place } = asked;
  accepted(
    await story.act('ada', { type: 'reassign', step: 0, from: PEOPLE.cleo.accountId, to, reason: 'Theirs' }, place),
  );
  await sandbox.drain();
  expect(sandbox.mail.all().filter((mail) => mail.to.address === to)).toHaveLength(1);

  await asked.after(shutOut(asked));

  const { rows } = accepted(await story.admin('approvals/without-access'));
  const notice = () => story.messages('ben').map(wordsOf).at(-1);
  expect(rows.flatMap(({ withoutAccess }) => withoutAccess)).toEqual([`mailto:${to}`]);
  expect(notice()).toMatch(/^Access needed.*reassign/s);
  for (const text of [notice(), rows[0].problem]) {
    expect(text).toContain(cause === 'a security level' ? 'A security level' : 'A move');
    expect(text).not.toContain('Give them access');
  }
  if (cause === 'a security level') return;

  await asked.after(sandbox.jira.move(asked.id, 'HELP', ADA));
  expect(notice()).toMatch(/^No action needed/);
});

describe.each(['olga', 'uma', 'pat'] as const)('the outsider %s', (name) => {
  const { id: person, email } = OUTSIDERS[name];

  it('decides below a quote of the watched content, which goes when the step closes', async () => {
    const asked = await askOutsider(name, { terms: { undoMinutes: 10 } });
    expect(wordsOf(asked.message())).toContain(`${CONTENT}\nTo ask a question`);
    expect(actionsOf(asked.message())).toEqual([
      'open',
      'approve',
      'reject',
      'approve-with-comment',
      'reject-with-comment',
    ]);
    expect(wordsOf(asked.message())).toContain('To ask a question, select *Read work item*.');
    expect(buttonsOf(asked.message())[0]).toMatchObject({ text: { text: 'Read work item' }, url: asked.link() });
    expect(asked.mails()).toHaveLength(1);
    expect(JSON.stringify(asked.mails())).not.toContain(CONTENT);
    expect(asked.story.messages('ben')).toEqual([]);

    expect(await asked.click('approve')).toContain('You approved');
    expect(await asked.approval()).toMatchObject({ state: 'approved', steps: [{ approvers: [{ id: person }] }] });
    expect(wordsOf(asked.message())).not.toContain(CONTENT);

    await asked.click('withdraw');
    expect(await stateOf(asked)).toBe('pending');
    expect(wordsOf(asked.message())).toContain(CONTENT);
  });

  it('asks, decides, and undoes through the link, which History never stores', async () => {
    const asked = await askOutsider(name, { terms: { undoMinutes: 10 } });
    await asked.edit({ customfield_10103: 535353 });
    expect((await asked.visit()).html).toContain(CONTENT);
    expect((await asked.visit('decision=ask&question=Why')).html).toContain('on its way');
    await asked.visit('decision=reject');
    expect(await stateOf(asked)).toBe('rejected');
    await asked.visit('decision=withdraw');
    expect(await stateOf(asked)).toBe('pending');
    expect(JSON.stringify(asked.story.stored('notification'))).not.toContain('/public/');
  });

  it('votes without seeing anything private, in the dialog or through the link', async () => {
    const asked = await askOutsider(name, { step: { vote: { options: [{ name: 'Small' }, { name: 'Large' }] } } });
    await asked.click('vote-form');
    const shown = await asked.everything();
    expect(shown).toContain('Your vote');
    expect(shown).not.toMatch(PRIVATE);

    await asked.visit('decision=vote&option=1');

    expect(await asked.approval()).toMatchObject({
      state: 'approved',
      steps: [{ vote: { options: [{ won: false }, { won: true }] } }],
    });
  });

  it('gets only the link if the content does not fit', async () => {
    const asked = await askOutsider(name, { fields: { description: adfOf('Long. '.repeat(500)) } });
    expect(actionsOf(asked.message())).toEqual(['open']);
    expect(wordsOf(asked.message())).not.toContain('Long.');
  });

  it.each<[string, Asking, (asked: AskedOutsider) => Promise<unknown>]>([
    ...['ignore', 'tell', 'mark', 'ask-again'].map((onChange): [string, Asking, typeof editBoth] => [
      `an edit under ${onChange}`,
      { terms: { changes: { onChange } } },
      editBoth,
    ]),
    [
      'a reminder',
      {},
      async ({ story, place }) => accepted(await story.act('ben', { type: 'remind', step: 0 }, place)),
    ],
    [
      'an overdue day, with its digest',
      { step: { deadline: { dueInMinutes: 60, onExpiry: 'wait' } } },
      ({ story }) => story.hours(26),
    ],
    ['a restart', {}, async ({ story, place }) => accepted(await story.act('ben', { type: 'restart' }, place))],
    [
      'a rejection with a comment, in a channel',
      { later: [step(['cleo'], { together: true })], terms: IN_CHANNEL },
      async ({ story, place }) => accepted(await story.decide('cleo', 'reject', { place, comment: 'SECRET' })),
    ],
    [
      'a dialog',
      {},
      async (asked) => {
        await editBoth(asked);
        await asked.click('approve-with-comment', asked.message(0));
        expect(asked.screen().views).toMatchObject([{ callback_id: 'decide-approve' }]);
      },
    ],
    [
      'a dialog that an edit overtakes',
      {},
      async (asked) => {
        await asked.click('approve-with-comment');
        await editBoth(asked);
        await asked.submit(name, {});
        expect(await stateOf(asked)).toBe('pending');
      },
    ],
    [
      'a request for changes',
      { step: { allow: { requestChanges: true } } },
      async ({ click, submit, story, place }) => {
        await click('request-changes-form');
        await submit(name, { comment: 'Cheaper' });
        accepted(await story.act('ben', { type: 'resubmit', step: 0, comment: 'SECRET' }, place));
      },
    ],
    [
      'a reassignment',
      {},
      async ({ story, place }) =>
        accepted(
          await story.act(
            'ada',
            { type: 'reassign', step: 0, from: person, to: PEOPLE.cleo.accountId, reason: 'Ill' },
            place,
          ),
        ),
    ],
    [
      'archiving',
      {},
      async ({ story, place }) => {
        await story.cancel('ben', place);
        accepted(await story.act('ben', { type: 'archive' }, place));
      },
    ],
  ])('sees nothing but the watched content after %s', async (_, asking, act) => {
    const asked = await askOutsider(name, asking);
    await act(asked);

    expect(await asked.everything()).not.toMatch(PRIVATE);
    expect(JSON.stringify([asked.direct(), asked.mails()])).not.toContain('/browse/');
    expect(await asked.story.history('dead')).toEqual([]);
  });

  it.each(SHUT_OUT)('loses the quote, the buttons, and the link after %s', async (_, shutOut) => {
    const asked = await askOutsider(name);
    await asked.after(shutOut(asked));
    expect(wordsOf(asked.message(0))).not.toMatch(/laptop|five years/);
    await asked.edit({ summary: 'SECRET', description: adfOf('SECRET') });

    expect(choicesOf(asked.message(0))).toEqual([]);
    expect((await asked.visit('decision=approve')).status).toBe(403);
    expect(await asked.everything()).not.toMatch(PRIVATE);
    expect(asked.story.headlines('ben').join()).toMatch(/stuck|access/i);
  });

  it.each(SHUT_OUT)('is still waited for after a colleague’s rejection and %s', async (_, shutOut) => {
    const asked = await askOutsider(name, { step: { quorum: { type: 'any' } } });
    const { story, place } = asked;
    const add = { type: 'add-approver', step: 0, who: PEOPLE.cleo.accountId, reason: 'Cover' } as const;
    accepted(await story.act('ada', add, place));
    accepted(await story.decide('cleo', 'reject', { place, comment: 'No.' }));

    await asked.after(shutOut(asked));

    expect(await stateOf(asked)).toBe('pending');
  });

  it.each(SHUT_OUT)('cannot decide in a dialog that was open before %s', async (_, shutOut) => {
    const asked = await askOutsider(name);
    await asked.click('approve-with-comment');
    shutOut(asked);
    await asked.submit(name, {});
    expect(await stateOf(asked)).toBe('pending');
  });

  it('is asked directly, and cannot decide in the channel', async () => {
    const asked = await askOutsider(name, { later: [step(['cleo'], { together: true })], terms: IN_CHANNEL });
    const inChannel = asked.messages(name).filter(({ channel }) => channel === RELEASES);
    // The post of a step that asks only addresses offers no decision.
    const withButtons = inChannel.filter((each) => actionsOf(each).includes('approve'));
    expect([inChannel.length, withButtons.length]).toEqual([2, name === 'pat' ? 1 : 2]);
    for (const each of withButtons) expect(await asked.click('approve', each)).not.toContain('You approved');
    expect(choicesOf(asked.message())).toEqual(['approve', 'reject']);
  });

  it('gets each of many requests alone', async () => {
    const asked = await askOutsider(name);
    for (let count = 1; count < 8; count += 1) await asked.story.start('Hardware order', { place: asked.place });
    expect(asked.direct().filter((each) => choicesOf(each).length > 0)).toHaveLength(8);
  });

  it('has neither buttons nor the link in Slack once only linked people may decide there', async () => {
    const asked = await askOutsider(name);
    accepted(await asked.story.admin('people/save-settings', { actTrust: 'verified' }));
    await asked.click('approve');
    expect(await stateOf(asked)).toBe('pending');
    await editBoth(asked);
    expect(asked.direct().flatMap(actionsOf)).toEqual([]);
  });

  it.each([
    ['ada', true],
    ['cleo', false],
  ] as const)('is made one by a reassignment from %s: %s', async (by, isOutsider) => {
    const asked = await askOutsider(name, { step: { asks: users('cleo') } });
    await asked.story.act(
      by,
      { type: 'reassign', step: 0, from: PEOPLE.cleo.accountId, to: email, reason: 'Theirs' },
      asked.place,
    );
    expect((await asked.everything()).includes('A laptop')).toBe(isOutsider);
    expect(choicesOf(asked.message()).includes('approve')).toBe(isOutsider);
  });

  it.each(SHUT_OUT)('is reported if an admin gave them the seat, before or after %s', async (_, shutOut) => {
    const handover = { type: 'reassign', step: 0, from: PEOPLE.cleo.accountId, to: email, reason: 'Theirs' } as const;
    for (const isShutOutFirst of [false, true]) {
      const asked = await askOutsider(name, { step: { asks: users('cleo') } });
      const { story, place } = asked;
      if (isShutOutFirst) await asked.after(shutOut(asked));
      accepted(await story.act('ada', handover, place));
      if (!isShutOutFirst) await asked.after(shutOut(asked));

      const { rows } = accepted(await story.admin('approvals/without-access'));
      expect(story.messages('ben').map(wordsOf).at(-1)).toMatch(/^Access needed.*reassign/s);
      expect(rows.flatMap(({ withoutAccess }) => withoutAccess)).toEqual([person]);
    }
  });

  it('is reported after a click, once spaces may no longer ask outsiders', async () => {
    const { story, sandbox, report, after: settleAfter, messages } = await openOutsiders();
    const definition = { name: 'Hardware order', steps: [OUTSIDE_STEP] };
    accepted(await story.admin('space-policy/save', { allowsExternal: true }));
    const { id: definitionId } = accepted(await inJiraSpace(story, 'HELP')('save', { definition }, 'ada'));
    const place = { kind: 'work-item', id: await report({ summary: 'A laptop', [ADDRESS_FIELD]: email }) } as const;
    await settleAfter(story.at(place, 'approvals/start', 'ben', { definitionId, requestId: 'start-0001' }));
    accepted(await story.admin('space-policy/save', { allowsExternal: false }));
    const shutOut = async () =>
      accepted(await story.admin('approvals/without-access')).rows.flatMap(({ withoutAccess }) => withoutAccess);

    const { channel, ts } = messages(name).findLast((each) => actionsOf(each).includes('approve'));
    await settleAfter(sandbox.slack.click({ team: TEAM, channel, ts, user: slackUser(name), actionId: 'approve' }));
    await story.settle(10);

    expect([story.headlines('ben'), await shutOut()]).toEqual([['Access needed: HELP-1 A laptop'], [person]]);
  });

  it('loses the seat when the address is edited', async () => {
    const asked = await askOutsider(name);
    await asked.edit({ [ADDRESS_FIELD]: 'cleo@lighthouse.example', description: adfOf('SECRET') });
    await asked.visit('decision=approve');
    expect(await stateOf(asked)).toBe('pending');
    expect(await asked.everything()).not.toMatch(PRIVATE);
    expect(accepted(await asked.story.decide('cleo', 'approve', { place: asked.place })).state).toBe('approved');
  });
});

describe.each(['olga', 'uma'] as const)('the account of %s', (name) => {
  const { id: person } = OUTSIDERS[name];

  it('has only the title in App Home', async () => {
    const asked = await askOutsider(name);
    await asked.everything();
    const { home = { blocks: [] } } = asked.screen();
    expect(wordsOf(home)).toContain('A laptop');
    expect(wordsOf(home)).not.toContain(CONTENT);
    expect(choicesOf(home)).toEqual([]);
  });

  it('cannot decide once deactivated, and does not come back as an address', async () => {
    const asked = await askOutsider(name);
    asked.sandbox.jira.setActive(person, false);
    await asked.click('approve');
    await asked.story.hours(25);
    expect((await asked.visit('decision=approve')).status).toBe(403);
    expect(await asked.approval()).toMatchObject({ state: 'pending', steps: [{ approvers: [{ id: person }] }] });
  });

  it('is erased from the approval', async () => {
    const { sandbox, story } = await askOutsider(name);
    sandbox.closeAccount(person);
    for (let day = 0; day < 9; day += 1) {
      sandbox.clock.advance(86_400_000);
      await story.settle(5);
    }
    expect(JSON.stringify(story.stored('approval'))).not.toMatch(new RegExp(`${person}|mailto:`));
  });
});

it('follows an account that gains and loses access', async () => {
  const asked = await askOutsider('olga');
  asked.sandbox.jira.setLicense(account('olga'), true);
  await editBoth(asked);
  expect(wordsOf(asked.message(0))).toMatch(PRIVATE);

  asked.sandbox.jira.setLicense(account('olga'), false);
  expect(await asked.click('approve', asked.message(0))).toContain('nothing was changed');
  expect(wordsOf(asked.message(0))).not.toMatch(PRIVATE);
  expect(await asked.click('approve', asked.message(0))).toContain('You approved');
});

it.each([true, false])('asks a delegate only if the approver has access: %s', async (hasAccess) => {
  const { story } = await askOutsider('olga', {
    async before({ sandbox, call }) {
      sandbox.jira.setLicense(account('olga'), true);
      const from = sandbox.clock.now();
      accepted(
        await call('olga', 'delegations/save', {
          to: [PEOPLE.cleo.accountId],
          from,
          until: from + 86_400_000,
          definitions: 'all',
        }),
      );
      sandbox.jira.setLicense(account('olga'), hasAccess);
    },
  });
  expect(story.messages('cleo')).toHaveLength(Number(hasAccess));
});

it.each([{ email: 'other@lighthouse.example' }, { guest: true }, { unconfirmed: true }])(
  'refuses the click for an address whose Slack user now has %j',
  async (change) => {
    const asked = await askOutsider('pat');
    asked.sandbox.slack.changeMember(TEAM, slackUser('pat'), change);
    expect(await asked.click('approve')).toContain('Use the link in your email');
    expect(await stateOf(asked)).toBe('pending');
  },
);

it('removes the quote once Baton finds that a security level hides the work item from it too', async () => {
  const asked = await askOutsider('pat');
  asked.sandbox.jira.restrict(asked.id, { users: [ADA] }, ADA);
  expect((await asked.visit()).status).toBe(403);
  await asked.story.hours(25);
  expect(wordsOf(asked.message())).not.toContain(CONTENT);
});

it('keeps a click while Jira is down', async () => {
  const asked = await askOutsider('olga');
  asked.sandbox.faults.add([{ at: 'jira:*', kind: 'server-error', times: 1_000 }]);
  await asked.click('approve');
  expect(wordsOf(asked.message())).toContain('Baton keeps trying');
  asked.sandbox.faults.clear();
  await asked.story.settle(6);
  expect(await stateOf(asked)).toBe('approved');
});

it('does not report a customer who is an outsider as inactive', async () => {
  const { story } = await askOutsider('uma');
  expect(accepted(await story.admin('people/attention')).inactive).toEqual([]);
});

it('shows nothing to an account at another domain', async () => {
  const asked = await askOutsider('olga', { step: { outsiders: { domains: ['house.example'] } } });
  expect(await asked.everything()).not.toContain('A laptop');
});

it('offers an agent the work once a customer’s manager has approved in Slack', async () => {
  const desk = await openOutsiders();
  const { story, sandbox } = desk;
  sandbox.slack.setManager({ team: TEAM, user: slackUser('uma'), manager: slackUser('pat') });
  const definition = await story.define('Hardware order', [{ ...OUTSIDE_STEP, asks: FROM_PROFILE }], {
    startWhen: { op: 'is', fact: 'project', values: ['HELP'] },
    terms: { portal: true },
  });
  const isApproved = { op: 'is', fact: `approval:${definition}`, values: ['approved'] };
  await desk.rules([{ when: { op: 'not', of: isApproved }, notYet: true }, { pool: await desk.pool() }]);

  const { id } = await desk.after(
    sandbox.jira.raise(
      'HELP',
      { summary: 'A laptop', description: adfOf(CONTENT), ...ofType('hardware') },
      OUTSIDERS.uma.id,
    ),
  );
  expect(desk.messages('pat').map(wordsOf)).toEqual([
    `Approval requested: HELP-1 A laptop\n<@${slackUser('uma')}> needs your approval.\n${CONTENT}\nTo ask a question, select *Read work item*.\nDon’t forward this message: anyone with the link can decide as you.\nHardware order · You’re asked as Uma Vale’s manager`,
  ]);
  expect(desk.asked(id)).toBeUndefined();

  await desk.press('pat', 'approve');
  await story.settle(2);
  expect(desk.asked(id)).toBe('ana');
  expect(desk.messages('uma')).toEqual([]);
});
