import { describe, expect, it } from 'vitest';
import { POLICIES } from '../../../sandbox/world/pages';
import { accountId, slackUserId } from '../../../sandbox/world/world';
import type { ApprovalView } from '../../../src/app/contract';
import type { StartObstacle } from '../../../src/approvals/core/model';
import { MAX_PAGE_MB } from '../../../src/site/subjects/core/model';
import { FOR_MARKETPLACE } from '../../support/licensed-manifest';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import { TEAM } from '../../support/story';
import { type Options, openPolicy, PAGE, type Policy, PUBLISHED } from './policy';

/** Rita requests approval, and something then prevents a new request. No surface may go on offering her one. */

type Obstacle = {
  readonly advice: string;
  /** Returns the input of Rita's request. */
  readonly prepare?: (policy: Policy) => Promise<object>;
  readonly manifest?: Options['manifest'];
  readonly arise: (policy: Policy) => unknown;
};

const DEADLINE = { deadline: { dueInMinutes: 30 } };
const VALIDITY = { validity: { days: 1 } };
const CHOSEN = { chosen: [{ step: 0, people: [accountId('ben')] }] };
const ADA = accountId('ada');

const redefine = ({ asAdmin, definition, definitionId: id }: Policy, step: object, more: object = {}) =>
  asAdmin('definitions/save', {
    id,
    definition: { ...definition, steps: [{ ...Object(definition.steps)[0], ...step }], ...more },
  });

/** Ana administers the page's space. */
const saveInSpace = ({ invoke, definition }: Policy, step: object = {}, id?: string) =>
  invoke<{ id: string }>(
    'space-definitions',
    'space-definitions/save',
    'ana',
    { id, definition: { ...definition, name: 'Ours', steps: [{ ...Object(definition.steps)[0], ...step }] } },
    { space: { id: POLICIES, key: 'POL' } },
  );
const ofSpace = async (policy: Policy) => ({ definitionId: (await saveInSpace(policy)).id });

const archive = ({ asAdmin, definitionId: id }: Policy, archived = true) =>
  asAdmin('definitions/archive', { id, archived });

const OBSTACLES: Record<StartObstacle, Obstacle> = {
  'definition-archived': { advice: 'The definition was archived', arise: archive },
  'direct-off': {
    advice: 'Direct requests are turned off',
    prepare: async () => ({ definitionId: 'def-direct', ...CHOSEN }),
    arise: ({ asAdmin }) => asAdmin('direct/save', { isOn: false }),
  },
  'out-of-scope': {
    advice: 'isn’t offered in this space',
    arise: (policy) => redefine(policy, {}, { scope: { type: 'chosen', projects: [], spaces: ['PUB'] } }),
  },
  'no-step-applies': {
    advice: 'No step of the definition applies',
    arise: (policy) => redefine(policy, { when: { op: 'is', fact: 'label', values: ['legal'] } }),
  },
  'needs-people': {
    advice: 'The definition has changed',
    arise: (policy) => redefine(policy, { asks: { type: 'chosen' } }),
  },
  'unfit-approver': {
    advice: 'can’t ask the same approvers',
    prepare: (policy) => redefine(policy, { asks: { type: 'chosen' } }).then(() => CHOSEN),
    arise: ({ sandbox }) => sandbox.jira.setActive(accountId('ben'), false),
  },
  'not-licensed': {
    advice: 'no active license',
    manifest: FOR_MARKETPLACE,
    arise: ({ sandbox }) => sandbox.setAppLicense('inactive'),
  },
  'page-too-large': {
    advice: 'The page is too large',
    arise: ({ editPage }) => editPage(PAGE.id, accountId('rita'), { text: 'a'.repeat(MAX_PAGE_MB * 1_000_000) }),
  },
  // The space's definition is offered only there, which is checked first.
  'outside-space': {
    advice: 'and choose another one',
    prepare: ofSpace,
    arise: ({ sandbox }) => sandbox.confluence.move(PAGE.id, PUBLISHED, ADA),
  },
  'owner-without-access': {
    advice: 'the definition’s owner has access',
    prepare: ofSpace,
    arise: ({ sandbox }) => sandbox.confluence.setLicense(accountId('ana'), 'none'),
  },
  'external-not-allowed': {
    advice: 'The definition has external approvers',
    prepare: ofSpace,
    async arise(policy) {
      const external = { asks: { type: 'external', emails: ['legal@supplier.example'] }, allow: undefined };
      await policy.asAdmin('space-policy/save', { allowsExternal: true });
      await saveInSpace(policy, external, (await policy.newest()).definitionId);
      await policy.asAdmin('space-policy/save', { allowsExternal: false });
    },
  },
};

const STATES = {
  open: async () => {},
  rejected: (policy: Policy) => policy.decide('ben', 'reject'),
  expired: (policy: Policy) => policy.days(2),
  async lapsed(policy: Policy) {
    await policy.decide('ben');
    // Into working hours, for which the notice waits.
    policy.sandbox.clock.advance(3 * 3_600_000);
    await policy.days(2);
  },
  outdated: (policy: Policy) => policy.decide('ben').then(() => policy.edit('rita', 950)),
};
type State = keyof typeof STATES;

/** A direct request neither expires nor lapses. */
const statesOf = (obstacle: string): readonly State[] =>
  (Object.keys(STATES) as State[]).filter(
    (state) => obstacle !== 'direct-off' || (state !== 'expired' && state !== 'lapsed'),
  );

async function openIn(state: State, { prepare, manifest }: Obstacle): Promise<Policy> {
  const policy = await openPolicy({
    step: state === 'expired' ? DEADLINE : {},
    terms: state === 'lapsed' ? VALIDITY : {},
    manifest,
  });
  await policy.start('rita', await prepare?.(policy));
  await STATES[state](policy);
  await policy.wait(2);
  return policy;
}

const hasButtonInSlack = (policy: Policy): boolean =>
  policy.messages('rita').some(({ buttons }) => buttons.includes('request-again'));

async function hasButtonInLists(policy: Policy): Promise<boolean> {
  policy.sandbox.slack.home({ team: TEAM, user: slackUserId('rita') });
  await policy.sandbox.drain();
  const inHome = actionsOf(policy.slackOf('rita').home ?? { blocks: [] }).includes('request-again');
  return inHome || (await policy.list('rita')).some(({ task }) => 'action' in task && task.action === 'restart');
}

/** The card as the panel first shows it. */
async function cardOf({ inPanel }: Policy): Promise<ApprovalView> {
  const { view } = await inPanel<{ view: object }>(PAGE, 'rita', 'panel/watch');
  return Object(view).approvals.value.approvals[0];
}

/** Restart is in the menu, which has a call of its own. */
const menuOf = async (policy: Policy): Promise<ApprovalView> =>
  Object(await policy.call('rita', 'approvals/get')).approval;

describe.each(Object.entries(OBSTACLES))('with the obstacle %s', (name, obstacle) => {
  it.each(statesOf(name))('gives advice instead of a new request for an approval that is %s', async (state) => {
    const policy = await openIn(state, obstacle);
    expect(hasButtonInSlack(policy)).toBe(state !== 'open');
    await obstacle.arise(policy);

    const { may, notRenewed } = await (state === 'open' ? menuOf(policy) : cardOf(policy));

    expect([may.restart, notRenewed]).toEqual([false, expect.stringContaining(obstacle.advice)]);
    expect([hasButtonInSlack(policy), await hasButtonInLists(policy)]).toEqual([false, false]);
  });
});

const SETTINGS = {
  'definition-archived': (policy: Policy) => archive(policy, false),
  'direct-off': ({ asAdmin }: Policy) => asAdmin('direct/save', { isOn: true }),
};

describe.each(Object.entries(SETTINGS))('with the setting %s', (name, lift) => {
  const obstacle = OBSTACLES[name as StartObstacle];

  it.each(statesOf(name))('redraws the messages of an approval that is %s, with no one in the panel', async (state) => {
    const policy = await openIn(state, obstacle);
    await obstacle.arise(policy);
    if (state === 'open') await policy.decide('ben', 'reject');
    await policy.wait(2);
    expect(hasButtonInSlack(policy)).toBe(false);
    if (state !== 'outdated') expect(policy.last('rita')?.words).toContain(obstacle.advice);

    await lift(policy);
    await policy.wait(2);
    await policy.press('rita', 'request-again');
    expect((await policy.states())[0]).toBe('pending');
  });

  it('is right in the panel and the lists before the record follows', async () => {
    const policy = await openIn('outdated', obstacle);
    expect(await hasButtonInLists(policy)).toBe(true);
    policy.sandbox.faults.add([{ at: 'task:definition-archived', kind: 'lost', times: 1 }]);
    await obstacle.arise(policy);

    expect([hasButtonInSlack(policy), await hasButtonInLists(policy)]).toEqual([true, false]);
    expect((await policy.newest('ada')).may.restart).toBe(false);
  });
});

it('redraws the notice about a rejected edit when direct requests are turned off', async () => {
  const policy = await openIn('outdated', OBSTACLES['direct-off']);
  await policy.press('rita', 'request-again');
  await policy.decide('ben', 'reject');
  await policy.wait(15);
  expect(hasButtonInSlack(policy)).toBe(true);

  await OBSTACLES['direct-off'].arise(policy);

  expect([hasButtonInSlack(policy), await hasButtonInLists(policy)]).toEqual([false, false]);
});

it('answers a click that no event could prevent with the way on, and takes the button away', async () => {
  const obstacle = OBSTACLES['unfit-approver'];
  const policy = await openIn('rejected', obstacle);
  await obstacle.arise(policy);

  await policy.press('rita', 'request-again');

  const said = policy.slackOf('rita').conversations.flatMap(({ messages }) => messages.map(wordsOf));
  expect(said.join()).toContain('so request a new approval');
  expect([hasButtonInSlack(policy), policy.last('rita')?.words]).toEqual([
    false,
    expect.stringContaining('Choose others in a new request under Approvals.'),
  ]);
  await policy.start('rita', { chosen: [{ step: 0, people: [accountId('lea')] }] });
  expect(await policy.states()).toEqual(['pending', 'rejected']);
});

it('stops advising a restart of a stuck step once its definition is archived', async () => {
  const policy = await openIn('open', OBSTACLES['definition-archived']);
  policy.sandbox.jira.setActive(accountId('ben'), false);
  await policy.days(2);
  const advice = async () => [JSON.stringify((await cardOf(policy)).steps), policy.last('rita')?.words];
  const withRestart = expect.stringContaining('restart the approval');
  expect(await advice()).toEqual([withRestart, withRestart]);

  await archive(policy);
  await policy.wait(2);

  const withoutRestart = expect.stringContaining('can add an approver.');
  expect(await advice()).toEqual([withoutRestart, withoutRestart]);
});
