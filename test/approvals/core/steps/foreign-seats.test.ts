import { describe, expect, it } from 'vitest';
import { applyFacts } from '../../../../src/approvals/core/apply-facts';
import type { Definition, StepDefinition } from '../../../../src/approvals/core/definition';
import { DIRECT } from '../../../../src/approvals/core/direct';
import type { FreshApprovalFacts } from '../../../../src/approvals/core/fresh';
import type { CommandCaller } from '../../../../src/approvals/core/model';
import { processApproval } from '../../../../src/approvals/core/process';
import { eventsOf, startRun } from '../../../../src/approvals/core/run';
import { isUndecided } from '../../../../src/approvals/core/steps/steps';
import { toAccountId } from '../../../../src/base/shared/brand';
import { ok } from '../../../../src/base/shared/result';
import {
  ADA,
  ANY,
  BEN,
  CLEO,
  changePolicy,
  deadline,
  decision,
  definition,
  RITA,
  step,
  subjectState,
  terms,
  userStep,
  vote,
  workItem,
} from '../../../support/builders';
import {
  addition,
  asker,
  inactive,
  reachedInTime,
  reassignment,
  resubmission,
  staffing,
  voteClosing,
  voteFor,
  withdrawal,
} from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { oneApproval } from '../../../support/one-approval';
import { DEV, statusesOf } from '../../../support/running-approvals';

const HOME = { subject: workItem({ container: 'WARE', containerId: '1' }) };
const OTHER = { subject: workItem({ container: 'SHOP', containerId: '2' }) };
const RENAMED = { subject: workItem({ container: 'DEPOT', containerId: '1' }) };
const SAM: CommandCaller = {
  id: toAccountId('sam'),
  role: { type: 'space-admin', ...OTHER, scope: { type: 'global' }, allowsExternal: false },
};
const ROLE = step({ asks: { type: 'role', role: { id: '7', name: 'Finance' } } });

const inHome = (steps: readonly StepDefinition[], more: Partial<Definition> = {}) =>
  oneApproval(definition({ steps, ...more }), subjectState(HOME));
type Story = ReturnType<typeof inHome>;
const statuses = (story: Story) => statusesOf({ next: story.approval(), events: [] });
const isOutdated = (story: Story) => story.approval().outdatedAt !== undefined;

it.each<[string, () => Story | Promise<Story>]>([
  ['a role', async () => (await inHome([ROLE]).read(OTHER).lookUp([DEV])).do(decision(DEV))],
  [
    'a space admin’s choice',
    () =>
      inHome([userStep([ADA])])
        .read(OTHER)
        .do(reassignment(ADA, DEV, SAM), decision(DEV)),
  ],
  [
    'a space admin’s addition',
    () =>
      inHome([userStep([ADA], ANY)])
        .read(OTHER)
        .do(addition(DEV, SAM), decision(DEV)),
  ],
  [
    'a role’s seat that was handed on',
    async () =>
      (await inHome([ROLE]).read(OTHER).lookUp([DEV])).do(reassignment(DEV, CLEO, asker(DEV)), decision(CLEO)),
  ],
  [
    'a role’s silence',
    async () => {
      const story = await inHome([{ ...ROLE, deadline: deadline({ dueInMinutes: 60, onExpiry: 'approve' }) }])
        .read(OTHER)
        .lookUp([DEV]);
      return story
        .at(30)
        .do({ type: 'tick' })
        .at(60)
        .do({ type: 'tick', reached: reachedInTime([DEV]) });
    },
  ],
])('an approval by %s counts only while the subject is in that space', async (_name, approve) => {
  const story = await approve();

  expect([story.approval().status, isOutdated(story.read())]).toEqual(['approved', false]);
  expect([isOutdated(story.read(HOME)), isOutdated(story.read(OTHER))]).toEqual([true, false]);
});

it('keeps an approval valid when its space gets a new key', async () => {
  expect(isOutdated((await inHome([ROLE]).lookUp([ADA])).do(decision(ADA)).read(RENAMED))).toBe(false);
});

it('keeps an approval valid if it passed without the approver who was added in another space', () => {
  const story = inHome([userStep([ADA], ANY)])
    .read(OTHER)
    .do(addition(DEV, SAM), decision(ADA));
  expect(isOutdated(story.read(HOME))).toBe(false);
});

it('keeps an approval valid when its subject leaves the definition’s only space, but not if another space approved it', async () => {
  const scope = { type: 'chosen', projects: ['WARE'], spaces: [] } as const;
  const own = (await inHome([ROLE], { scope }).lookUp([ADA])).do(decision(ADA));
  const foreign = (await inHome([ROLE], { scope }).read(OTHER).lookUp([DEV])).do(decision(DEV));

  expect([isOutdated(own.read(OTHER)), isOutdated(foreign.read(HOME))]).toEqual([false, true]);
});

it('returns a seat to the definition’s own approver, and names them in the quorum again', async () => {
  const named = userStep([ADA, BEN], { type: 'named', people: [ADA] });
  const story = inHome([named])
    .read(OTHER)
    .do(reassignment(ADA, DEV, SAM), reassignment(DEV, CLEO, asker(DEV)));
  await story.read(HOME).lookUp([ADA, BEN]);

  expect(story.asked()).toEqual([ADA, BEN]);
  expect(story.do(decision(ADA)).approval().status).toBe('approved');
});

it('returns a seat to its original approver even if the same person has held it twice', () => {
  const story = inHome([userStep([ADA])]).read(OTHER);
  story.do(reassignment(ADA, DEV, asker(ADA)), reassignment(DEV, CLEO, SAM), reassignment(CLEO, DEV, SAM));

  expect(story.read(HOME).asked()).toEqual([ADA]);
});

it('returns a seat to its original approver even if an interim holder has since been added to the step', () => {
  const story = inHome([userStep([ADA])]).read(OTHER);
  story.do(reassignment(ADA, DEV, SAM), reassignment(DEV, CLEO, SAM), addition(DEV));

  expect(story.read(HOME).asked()).toEqual([ADA, DEV]);
});

it('asks the definition’s own approver again, even if they have since held another seat', async () => {
  const story = inHome([userStep([ADA])]).read(OTHER);
  story.do(reassignment(ADA, DEV, SAM), addition(ADA), reassignment(ADA, CLEO));
  await story.read(HOME).lookUp([ADA, CLEO]);

  expect(story.asked()).toEqual([ADA, CLEO]);
  expect(story.do(decision(CLEO)).approval().status).toBe('pending');
});

it.each([
  ['filled', [addition(CLEO)], 'approved'],
  ['filled and handed on', [addition(BEN), reassignment(BEN, CLEO)], 'approved'],
  ['filled by the space’s admin, beside an added person', [addition(BEN, SAM), addition(CLEO)], 'pending'],
])('starts a step over if a deactivated approver’s seat in it was %s', (_name, commands, status) => {
  const without = (...people: Parameters<typeof staffing>[0]) => staffing(people, { excluded: [inactive(ADA)] });
  const story = inHome([userStep([ADA])]).read(OTHER);
  story.do(without(), ...commands, reassignment(CLEO, DEV, SAM));

  expect(story.read(HOME).do(without(CLEO), decision(CLEO)).approval().status).toBe(status);
});

it('doesn’t let a person who rejected in another space add approvers', () => {
  const story = inHome([userStep([ADA, BEN], ANY)]).read(OTHER);
  story.do(reassignment(BEN, DEV, SAM), decision(DEV, 'reject')).read(HOME);

  expect(() => story.do(addition(CLEO, asker(DEV)))).toThrow('refused');
  expect(
    story
      .read(OTHER)
      .do(addition(CLEO, asker(DEV)))
      .asked(),
  ).toContain(CLEO);
});

it('returns a seat to the approver it was last taken from, not to an approver whose seat was removed', () => {
  const direct = inHome([userStep([ADA, BEN])], { id: DIRECT }).read(OTHER);
  direct.do(reassignment(BEN, DEV, asker(BEN)), { type: 'remove-approver', by: asker(RITA), step: 0, who: DEV });
  direct.at(1).do(reassignment(ADA, DEV, SAM));

  expect(direct.read(HOME).asked()).toEqual([ADA]);
});

it('drops an approver from another space once an edit after the move clears their rejection', () => {
  const watching = terms({ changes: changePolicy({ onChange: 'ask-again' }) });
  const story = inHome([userStep([ADA, BEN], ANY)], { terms: watching }).read(OTHER);
  story.do(reassignment(BEN, DEV, SAM), decision(DEV, 'reject')).read(HOME);

  expect(story.read({ ...HOME, content: { parts: { summary: 'Pay 5.' } } }).asked()).toEqual([ADA, BEN]);
});

it.each(['request-changes', 'reject'] as const)('doesn’t bring back a dropped person when “%s” is undone', (kind) => {
  const story = inHome([userStep([ADA])], { terms: terms({ undoMinutes: 10 }) }).read(OTHER);
  story.do(addition(DEV, SAM), decision(ADA, kind, 'Hm.')).read(HOME);
  const call = { id: 'undo', receivedAt: START, command: { type: 'withdraw', by: ADA } } as const;
  const fresh = {
    at: START,
    reading: { state: subjectState(HOME), content: story.content(), isMinor: false },
    lookups: [staffing([ADA, DEV])],
    rights: new Map([[ADA, ok({ id: ADA })]]),
    readers: new Map(),
  } as unknown as FreshApprovalFacts;

  const { run } = processApproval(
    startRun({ state: story.approval(), sequence: 9 }, START),
    { clicks: [], call },
    fresh,
  );

  expect(run.approval.steps[0]?.approvers.filter(isUndecided).map(({ id }) => id)).toEqual([ADA]);
});

it('restarts a passed step after a move, and keeps the decisions of later steps', async () => {
  const story = await inHome([ROLE, userStep([BEN, CLEO])])
    .read(OTHER)
    .lookUp([DEV]);
  await story.do(decision(DEV), decision(BEN)).read(HOME).lookUp([ADA]);

  expect(statuses(story.do(decision(CLEO)))).toEqual(['pending', 'open', 'approved']);
  expect(statuses(story.do(decision(ADA)))).toEqual(['approved', 'approved', 'approved']);
});

it('recounts the approvals needed from a role when the subject moves to another space', async () => {
  const story = await (await inHome([ROLE]).lookUp([ADA, BEN])).read(OTHER).lookUp([DEV]);
  expect(story.do(decision(DEV)).approval().status).toBe('approved');
});

it.each([
  ['in the same read', (story: Story) => story.read({ ...OTHER, content: { parts: { summary: 'Pay 5.' } } })],
  ['before the lookup', (story: Story) => story.read(OTHER).edit('Pay 5.')],
])('asks a person who rejected again if an edit follows a move %s', async (_name, moveAndEdit) => {
  const watching = terms({ changes: changePolicy({ onChange: 'ask-again' }) });
  const story = await inHome([{ ...ROLE, quorum: { type: 'any', fail: 2 } }], { terms: watching }).lookUp([ADA, BEN]);
  await moveAndEdit(story.do(decision(ADA, 'reject', 'No.'))).lookUp([ADA, DEV]);

  expect(
    story
      .approval()
      .steps[0]?.approvers.filter(isUndecided)
      .map(({ id }) => id),
  ).toEqual([ADA, DEV]);
});

it('still counts a rejection after the subject moves to another space', async () => {
  const twoReject = { ...ROLE, quorum: { type: 'any', fail: 2 } } as const;
  const story = (await inHome([twoReject]).lookUp([ADA, BEN])).do(decision(ADA, 'reject', 'No.'));
  await story.read(OTHER).lookUp([CLEO, DEV]);

  expect(story.do(decision(DEV, 'reject', 'No.')).approval().status).toBe('rejected');
});

it.each([
  ['Submit again', 'request-changes', (story: Story) => resubmission(asker(RITA), story.content())],
  ['an undo', 'approve', () => withdrawal(DEV)],
] as const)('returns a foreign seat to its original approver after %s', async (_name, kind, reopen) => {
  const story = inHome([userStep([ADA])], { terms: terms({ undoMinutes: 5 }) }).read(OTHER);
  story.do(reassignment(ADA, DEV, SAM), decision(DEV, kind, 'Hm.')).read(HOME);

  expect(story.do(reopen(story)).read().asked()).toEqual([ADA]);
});

it('doesn’t let an added person fill the seat of an approver who leaves later', () => {
  const story = inHome([step()]).do(addition(CLEO), decision(ADA), decision(CLEO));
  story.do(staffing([ADA, CLEO], { excluded: [inactive(BEN)] }));

  expect(story.approval().steps[0]).toMatchObject({ status: 'open', deadlock: { reason: 'quorum-out-of-reach' } });
});

it.each([
  ['its moderator', []],
  ['an added voter', [addition(BEN)]],
])('ends the moderator’s turn when a move restarts a vote that waits for %s', async (_who, commands) => {
  const election = { ...ROLE, vote: vote({ tie: 'moderator', moderator: CLEO }) };
  const story = (await inHome([election]).read(OTHER).lookUp([DEV])).do(voteFor(DEV, 0), ...commands);
  const turn = story.approval().steps[0]?.approvers[0]?.decision?.sequence;
  const run = startRun({ state: story.approval(), sequence: 50 }, START);

  const moved = applyFacts(run, { state: subjectState(HOME), content: story.content(), isMinor: false });

  expect(eventsOf(moved)).toContainEqual({ type: 'steps.moved', steps: [0], turns: [turn] });
});

describe('a vote for both an approving and a rejecting option', () => {
  const [YES, NO] = [0, 1];
  const ballot = vote({ choice: 'multiple', tie: 'first' });
  const moderated = { ...ROLE, vote: { ...ballot, moderator: CLEO } };
  const votedElsewhere = async (...steps: StepDefinition[]) =>
    (await inHome(steps).read(OTHER).lookUp([DEV])).do(voteFor(DEV, YES, NO));

  it('makes an approval count only in the voter’s space', async () => {
    const story = await votedElsewhere({ ...ROLE, vote: ballot });

    expect(story.approval().status).toBe('approved');
    expect([isOutdated(story.read(HOME)), isOutdated(story.read(OTHER))]).toEqual([true, false]);
  });

  it('counts only for the rejecting option after a move', async () => {
    const story = await (await votedElsewhere(moderated)).read(HOME).lookUp([ADA]);

    expect(story.do(voteClosing(CLEO)).approval().status).toBe('rejected');
  });

  it('starts a passed step over once, so that the new space’s people can outvote it', async () => {
    const story = await votedElsewhere({ ...ROLE, vote: ballot }, userStep([CLEO]));
    await story.read(HOME).lookUp([ADA, BEN]);

    expect(statuses(story.do(decision(CLEO)))).toEqual(['pending', 'open', 'approved']);
    story.do(voteFor(ADA, YES)).read(HOME).do(voteFor(BEN, YES));
    expect([story.approval().status, isOutdated(story.read(HOME))]).toEqual(['approved', false]);
  });

  it('loses its consent if a space admin chose the voter, and keeps it if the definition did', () => {
    const story = inHome([{ ...userStep([ADA, BEN]), vote: moderated.vote }]).read(OTHER);
    story.do(reassignment(BEN, DEV, SAM), voteFor(ADA, YES, NO), voteFor(DEV, YES, NO)).read(HOME);

    expect(story.approval().steps[0]?.approvers.filter((each) => each.decision)).toMatchObject([
      { id: ADA, decision: { options: [YES, NO] } },
      { id: DEV, decision: { options: [NO] } },
    ]);
  });
});
