import { describe, expect, it } from 'vitest';
import type { Approval } from '../../../src/approvals/core/model';
import { createInbox } from '../../../src/approvals/notify/inbox';
import { inboxItems } from '../../../src/approvals/slack/inbox';
import type { AccountId } from '../../../src/base/shared/brand';
import type { Notification } from '../../../src/messaging/core/model';
import { DEFAULT_BEHAVIOR } from '../../../src/messaging/workspaces/model';
import { ADA, ALL, BEN, CLEO, decision, HOUR_MS, notification, OLGA, RITA, step, vote } from '../../support/builders';
import { staffing, stepClock, voteFor } from '../../support/commands';
import { fakeClock, START } from '../../support/fake-ports';
import { ALL_REQUESTABLE } from '../../support/requestable';
import { approvalAfter, approvalOf, type Dated, storedOf } from '../../support/running-approvals';

type World = { readonly approval: Approval; readonly rows?: readonly Partial<Notification>[] };

const given = (account: AccountId, { approval, rows = [{}] }: World) =>
  createInbox({
    ...ALL_REQUESTABLE,
    clock: fakeClock(START + HOUR_MS),
    notifications: {
      loadOpenRequests: async () =>
        rows.map((each) => notification({ record: approval.id, recipient: account, ...each })),
    },
    queries: {
      loadListed: async () => [storedOf(approval)],
      listOpenRequests: async (whose) =>
        approval.requester === whose && approval.status === 'pending' ? [approval] : [],
    },
    remarks: { loadChangeRequestComment: async () => 'Name the owner.' },
  });

/** Summarizes each item that is waiting for a person. */
async function waitingFor(account: AccountId, world: World): Promise<readonly string[]> {
  const { waiting } = await given(account, world)(account);
  return waiting.map((each) => `${each.type} ${each.index}${each.type === 'resubmit' ? `: ${each.remark}` : ''}`);
}

const election = (more: { dueAt?: number } = {}, ...commands: readonly Dated[]) =>
  approvalAfter(
    [
      step({
        asks: { type: 'user', people: [ADA, BEN] },
        quorum: ALL,
        vote: vote({ tie: 'moderator', moderator: OLGA }),
      }),
    ],
    staffing([ADA, BEN], more.dueAt === undefined ? {} : { clock: stepClock({ dueAt: more.dueAt }) }),
    ...commands,
  );
const VOTE_TURN_ROWS = [{ kind: 'notice', topic: 'vote-turn' }] as const;

describe('inbox', () => {
  it.each<[string, AccountId, World, readonly string[]]>([
    ['contains a request for a decision', BEN, { approval: approvalOf() }, ['decide 0']],
    [
      'contains one request even if there were several rounds',
      BEN,
      { approval: approvalOf(), rows: [{}, {}] },
      ['decide 0'],
    ],
    [
      'leaves out a step that the person has decided',
      BEN,
      { approval: approvalOf({ decisions: [[BEN, 'approve']] }) },
      [],
    ],
    ['leaves out a closed approval', BEN, { approval: approvalOf({ cancelled: 'by-requester' }) }, []],
    ['leaves out an outdated approval', BEN, { approval: { ...approvalOf(), outdatedAt: START } }, []],
    [
      'contains a vote for its moderator once all votes are in',
      OLGA,
      { approval: election({}, voteFor(ADA, 0), voteFor(BEN, 1)), rows: VOTE_TURN_ROWS },
      ['close-vote 0'],
    ],
    [
      'leaves out a vote for its moderator while votes are missing',
      OLGA,
      { approval: election({}, voteFor(ADA, 0)), rows: VOTE_TURN_ROWS },
      [],
    ],
    [
      'leaves out a vote that is past its deadline',
      OLGA,
      { approval: election({ dueAt: START + HOUR_MS }, voteFor(ADA, 0), voteFor(BEN, 1)), rows: VOTE_TURN_ROWS },
      [],
    ],
    [
      'leaves out a vote that another person moderates',
      CLEO,
      { approval: election({}, voteFor(ADA, 0), voteFor(BEN, 1)), rows: VOTE_TURN_ROWS },
      [],
    ],
    [
      'contains a returned step with its comment, even without a notification',
      RITA,
      { approval: approvalAfter([step()], decision(ADA, 'request-changes', 'Name the owner.')), rows: [] },
      ['resubmit 0: Name the owner.'],
    ],
  ])('%s', async (_what, account, world, expected) => {
    expect(await waitingFor(account, world)).toEqual(expected);
  });
});

it('hides the subject and offers no decision if the reader has no access', async () => {
  const inbox = await given(BEN, { approval: approvalOf() })(BEN);

  const task = inboxItems(inbox, BEN, undefined, DEFAULT_BEHAVIOR).tasks[0]?.shownWith('no');
  expect(task?.subject).toMatchObject({ key: '', title: 'a work item you can’t open' });
  expect(task?.buttons(DEFAULT_BEHAVIOR).map(({ action_id }) => action_id)).toEqual(['open']);
});

it.each([
  ['shows an outsider their task', undefined, true],
  ['hides the task from an outsider whom the step’s field no longer names', true, false],
] as const)('%s', async (_what, isUnnamed, isShown) => {
  const asked = approvalOf();
  const steps = asked.steps.map((each) => ({
    ...each,
    outsiders: { domains: ['lighthouse.example'] },
    approvers: each.approvers.map((seat) => ({ ...seat, outside: true as const, isUnnamed })),
  }));
  const inbox = await given(BEN, { approval: { ...asked, steps } })(BEN);

  const [task] = inboxItems(inbox, BEN, { fetchAccess: async () => 'outside' }, DEFAULT_BEHAVIOR).tasks;

  expect((await task?.shownOutside?.()) !== undefined).toBe(isShown);
});
