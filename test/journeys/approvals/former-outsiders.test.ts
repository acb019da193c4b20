import { describe, expect, it } from 'vitest';
import { account, SUPPORT_GROUP, slackUser } from '../../support/help-desk';
import {
  ADDRESS_FIELD,
  type AskedOutsider,
  type Asking,
  adfOf,
  askOutsider,
  FROM_PROFILE,
  OUTSIDE_STEP,
  OUTSIDERS,
  type OutsiderName,
  SUPPORT_ROLE,
} from '../../support/outsiders';
import { accepted, PEOPLE, TEAM, users } from '../../support/story';

const { ada, cleo } = PEOPLE;
/** The new title, the right approver, and the outcome. */
const NEWS = new RegExp(`SECRET|Cleo|${cleo.slack}|[Aa]pproved|[Rr]ejected`, 'g');
const CORRECTED = { [ADDRESS_FIELD]: 'cleo@lighthouse.example' };

type Loss = (asked: AskedOutsider, person: string) => Promise<unknown>;
const correct: Loss = ({ edit }) => edit(CORRECTED);
const reassign: Loss = async ({ story, place }, from) =>
  accepted(await story.act('ada', { type: 'reassign', step: 0, from, to: cleo.accountId, reason: 'Hers' }, place));
const restart = async ({ story, place }: AskedOutsider) => accepted(await story.act('ada', { type: 'restart' }, place));

/** What the person can read after the title has changed and Cleo has decided. */
async function newsFor(asked: AskedOutsider, last?: () => Promise<unknown>): Promise<readonly string[]> {
  await asked.edit({ summary: 'SECRET' });
  await asked.story.settle(6);
  accepted(await asked.story.decide('cleo', 'approve', { place: asked.place }));
  await asked.story.settle(6);
  await last?.();
  expect(await asked.story.history('dead')).toEqual([]);
  const [{ conversations, home, views }, ...rest] = JSON.parse(await asked.everything());
  return (
    JSON.stringify([conversations.map(({ messages }: { messages: unknown }) => messages), home, views, rest]).match(
      NEWS,
    ) ?? []
  );
}

it('tells the person with the corrected address of no change, because their first request has it', async () => {
  const { story, edit } = await askOutsider('pat', { terms: { changes: { onChange: 'tell' } } });

  await edit({ ...CORRECTED, summary: 'A better laptop' });
  await story.settle(10);

  expect(story.headlines('cleo')).toEqual([expect.stringMatching(/^Approval requested: .*A better laptop/)]);
});

describe.each(['olga', 'pat'] as const)('the outsider %s', (name) => {
  const { id: person } = OUTSIDERS[name];

  it.each<[string, Asking, Loss]>([
    ['a corrected address', {}, correct],
    ['a reassignment', { terms: { changes: { onChange: 'tell' } } }, reassign],
    [
      'a removal',
      { step: { quorum: { type: 'any' } }, terms: { changes: { onChange: 'tell' } } },
      async ({ story, place }, who) => {
        accepted(await story.act('ada', { type: 'add-approver', step: 0, who: cleo.accountId, reason: 'Hers' }, place));
        accepted(await story.act('ada', { type: 'remove-approver', step: 0, who }, place));
      },
    ],
    [
      'a restart with a corrected address',
      { terms: { changes: { onChange: 'mark' } } },
      async (asked) => {
        await asked.edit({ ...CORRECTED, summary: 'SECRET laptop' });
        await asked.edit({ summary: 'SECRET' });
        await restart(asked);
      },
    ],
    [
      'a move out of scope',
      { step: { quorum: { type: 'any' } }, terms: { changes: { onChange: 'tell' } } },
      async ({ story, sandbox, place, id, after }) => {
        accepted(await story.act('ada', { type: 'add-approver', step: 0, who: cleo.accountId, reason: 'Hers' }, place));
        await after(sandbox.jira.move(id, 'SHOP', ada.accountId));
      },
    ],
  ])('learns nothing after %s', async (_, asking, lose) => {
    const asked = await askOutsider(name, asking);
    await asked.click('approve-with-comment');
    await lose(asked, person);

    expect(await newsFor(asked, () => asked.submit(name, {}))).toEqual([]);
  });

  it('learns nothing if the address is corrected while their step waits again', async () => {
    const asked = await askOutsider(name, {
      step: { name: 'Lead', asks: users('cleo'), outsiders: undefined },
      later: [OUTSIDE_STEP],
    });
    await asked.after(asked.story.decide('cleo', 'approve', { place: asked.place }));
    await asked.edit({ [ADDRESS_FIELD]: 'dev@lighthouse.example', summary: 'SECRET' });
    await asked.story.settle(6);
    await asked.after(asked.story.decide('cleo', 'reject', { place: asked.place, comment: 'No' }));

    expect(await asked.everything()).not.toMatch(/SECRET|[Rr]ejected/);
  });

  it('learns no later title of what they have approved', async () => {
    const asked = await askOutsider(name);
    await asked.click('approve');
    await asked.edit({ summary: 'SECRET' });

    expect(await asked.everything()).not.toContain('SECRET');
    expect((await asked.visit()).html).toContain('A laptop');
  });

  it('reads nothing after a correction that Jira did not report', async () => {
    const asked = await askOutsider(name, { terms: { changes: { onChange: 'ignore' } } });
    asked.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 9 }]);
    await asked.edit({ ...CORRECTED, description: adfOf('SECRET') });

    expect(await asked.everything()).not.toContain('SECRET');
  });
});

it.each<[string, OutsiderName, Asking, Loss]>([
  [
    'an external approver',
    'pat',
    { step: { asks: { type: 'external', emails: [OUTSIDERS.pat.email] }, outsiders: undefined } },
    reassign,
  ],
  [
    'a deactivated outsider',
    'olga',
    {},
    async (asked, person) => {
      asked.sandbox.jira.setActive(person, false);
      await asked.story.hours(25);
      await correct(asked, person);
    },
  ],
  [
    'a former manager',
    'olga',
    {
      step: { asks: FROM_PROFILE },
      before: ({ sandbox }) =>
        sandbox.slack.setManager({ team: TEAM, user: PEOPLE.ben.slack, manager: slackUser('olga') }),
    },
    async ({ sandbox, story }) => {
      sandbox.slack.setManager({ team: TEAM, user: PEOPLE.ben.slack, manager: cleo.slack });
      await story.hours(25);
    },
  ],
])('tells %s nothing once their seat is gone', async (_, name, asking, lose) => {
  const asked = await askOutsider(name, asking);
  await lose(asked, OUTSIDERS[name].id);

  expect(await newsFor(asked)).toEqual([]);
});

describe.each([
  { type: 'role', role: SUPPORT_ROLE },
  { type: 'group', groups: [SUPPORT_GROUP] },
])('an outsider who left the step’s $type six minutes ago', (asks) => {
  it.each(['ask-again', 'tell', 'ignore'])('learns nothing if the policy for changes is "%s"', async (onChange) => {
    const others = [cleo.accountId, account('ana')];
    const asked = await askOutsider('olga', {
      step: { asks, quorum: { type: 'any' } },
      terms: { changes: { onChange } },
      before: ({ sandbox }) => sandbox.jira.setMembers(SUPPORT_GROUP.id, [OUTSIDERS.olga.id, ...others]),
    });
    asked.sandbox.jira.setMembers(SUPPORT_GROUP.id, others);
    await asked.story.settle(6);

    await asked.edit({ summary: 'SECRET laptop', description: adfOf('SECRET') });

    expect(await asked.everything()).not.toContain('SECRET');
    expect(await newsFor(asked)).toEqual([]);
  });
});

it('tells an outsider who has left a large group nothing in answer to a form that was still open', async () => {
  const colleagues = [...'abcdefghij'].map((letter) => `member${letter}`);
  const others = [cleo.accountId, ...colleagues.map(account)];
  const asked = await askOutsider('olga', {
    colleagues,
    step: { asks: { type: 'group', groups: [SUPPORT_GROUP] }, quorum: { type: 'any' } },
    terms: { changes: { onChange: 'ignore' } },
    before: ({ sandbox }) => sandbox.jira.setMembers(SUPPORT_GROUP.id, [OUTSIDERS.olga.id, ...others]),
  });
  await asked.click('approve-with-comment');
  asked.sandbox.jira.setMembers(SUPPORT_GROUP.id, others);

  await asked.story.settle(6);

  expect(await newsFor(asked, () => asked.submit('olga', {}))).toEqual([]);
});

describe('the address of a deactivated account', () => {
  const { id: olga, email } = OUTSIDERS.olga;

  it.each<[string, Asking, (asked: AskedOutsider) => Promise<unknown>]>([
    ['a restart', {}, restart],
    ['two restarts', {}, (asked) => restart(asked).then(() => restart(asked))],
    [
      'a new request on the same work item',
      {},
      async ({ story, place, definitionId }) => {
        accepted(await story.act('ben', { type: 'cancel' }, place));
        accepted(await story.at(place, 'approvals/start', 'ben', { definitionId, requestId: 'start-0002' }));
      },
    ],
    ['it is typed again in another form', {}, ({ edit }) => edit({ [ADDRESS_FIELD]: `Olga <${email.toUpperCase()}>` })],
    [
      'an edit that is undone',
      {},
      async ({ edit }) => {
        await edit({ [ADDRESS_FIELD]: 'dev@lighthouse.example' });
        await edit({ [ADDRESS_FIELD]: email });
      },
    ],
  ])('is not asked after %s', async (_, asking, act) => {
    const asked = await askOutsider('olga', asking);
    asked.sandbox.jira.setActive(olga, false);
    await asked.story.hours(25);

    await asked.after(act(asked));

    await expectStuck(asked);
  });

  it('is not asked for a renewal', async () => {
    const asked = await askOutsider('olga', { terms: { validity: { days: 3, renewDaysBefore: 1 } } });
    await asked.click('approve');
    asked.sandbox.jira.setActive(olga, false);

    await asked.story.hours(50);

    await expectStuck(asked);
  });

  async function expectStuck({ approval, story, mails }: AskedOutsider): Promise<void> {
    await story.settle(6);
    expect(await approval()).toMatchObject({ state: 'pending', steps: [{ deadlock: expect.anything() }] });
    expect(JSON.stringify(story.stored('approval'))).not.toContain('mailto:');
    expect(mails().filter(({ text }) => text.includes('/public/'))).toHaveLength(1);
  }
});
