import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ApprovalCommand } from '../../../src/approvals/core/command';
import { endUndoTime } from '../../../src/approvals/core/deadlines/undo-time';
import { decide } from '../../../src/approvals/core/decide';
import type { Definition } from '../../../src/approvals/core/definition';
import type { Approval } from '../../../src/approvals/core/model';
import { withDelegationsAt } from '../../../src/approvals/core/steps/seat';
import { type Instant, toExternalId } from '../../../src/base/shared/brand';
import {
  crowd,
  decision,
  definition,
  EVE,
  externalStep,
  groupStep,
  MINUTE_MS,
  RITA,
  terms,
  vote,
} from '../../support/builders';
import { asker, delegate, question, reminder, staffing, TICK, voteFor, withdrawal } from '../../support/commands';
import { type Dated, later } from '../../support/running-approvals';
import { someDefinition, someHistory } from '../core/arbitraries';
import { walk } from '../core/walk';
import { type Moment, type Offered, offeredBy, SURFACES, type Surface } from './surfaces';

/** Walks through approvals, and after each change takes every offer of every surface, each on an untouched copy. */

type Story = readonly [Definition, readonly Dated[]];

const SEED = 1;
const NO_SEQUENCE = 10_000;
const ZOE = toExternalId('zoe@partner.example');
const [ANA, BO, CY, DI, MODERATOR] = crowd(5);

/** Each new state, at once and 20 minutes later. By then, timers have run. */
function momentsOf([what, history]: Story): readonly Moment[] {
  const changes = walk(what, history).turns.filter(({ before, after }) => after !== before);
  return changes.flatMap(({ after, at }) => [momentAt(after, at), momentAt(after, at + 20 * MINUTE_MS)]);
}

function momentAt(stored: Approval, at: Instant): Moment {
  const ticked = decide(stored, TICK, { at, sequence: NO_SEQUENCE });
  const current = ticked.ok ? ticked.value.next : stored;
  const approval = endUndoTime(current, at)?.next ?? current;
  return { approval, drawn: withDelegationsAt(approval, at), at };
}

function faultOf({ commands, holder }: Offered, { approval, at }: Moment): string | undefined {
  function faultOfCommand(command: ApprovalCommand): string | undefined {
    const result = decide(approval, command, { at, sequence: NO_SEQUENCE });
    // A restart cancels only an open approval. The right to restart is checked before that.
    const isRestart = command.type === 'cancel' && command.reason === 'restarted';
    if (!result.ok) return isRestart && result.error === 'approval-closed' ? undefined : result.error;
    const made = result.value.events.find((event) => event.type === 'decision.made');
    return holder === undefined || made?.inPlaceOf === holder ? undefined : 'counts for someone else';
  }
  const faults = commands.map(faultOfCommand);
  return faults.includes(undefined) ? undefined : (faults[0] ?? 'no one can use it');
}

async function takeOffers(stories: readonly Story[], surfaces: Record<string, Surface> = SURFACES) {
  const [taken, refused] = [new Set<string>(), new Set<string>()];
  for (const moment of stories.flatMap(momentsOf)) {
    for (const [surface, read] of Object.entries(surfaces)) {
      for (const offer of await read(moment)) {
        const fault = faultOf(offer, moment);
        taken.add(`${surface}: ${offer.name}`);
        if (fault !== undefined) refused.add(`${surface}: ${offer.name}: ${fault}`);
      }
    }
  }
  return { taken: [...taken], refused: [...refused] };
}

/** What random commands rarely do: two approvers share a delegate, and the requester reminds and gets a question. */
const SHARED_DELEGATE: Story = [
  definition({ steps: [groupStep()], terms: terms({ undoMinutes: 10 }) }),
  [
    staffing([[ANA, delegate(DI)], [BO, delegate(DI), delegate(CY)], CY]),
    reminder(asker(RITA)),
    later(50 * MINUTE_MS, question(CY)),
    decision(DI),
    decision(BO),
    decision(CY),
  ],
];

/** An external approver uses up her questions, and undoes a decision. The other one then requests changes. */
const OUTSIDE_READERS: Story = [
  definition({
    steps: [
      externalStep(['eve@partner.example', 'zoe@partner.example'], { allow: { requestChanges: true, abstain: true } }),
    ],
    terms: terms({ undoMinutes: 10 }),
  }),
  [
    staffing([EVE, ZOE]),
    ...[EVE, EVE, EVE].map((by) => question(by)),
    decision(EVE),
    withdrawal(EVE),
    decision(ZOE, 'request-changes', 'Shorter'),
    withdrawal(ZOE),
    decision(ZOE),
    decision(EVE, 'reject', 'No'),
  ],
];

it('accepts every offer of every surface', async () => {
  const stories = await fc.sample(fc.tuple(someDefinition, someHistory), { seed: SEED, numRuns: 25 });

  const { taken, refused } = await takeOffers([SHARED_DELEGATE, OUTSIDE_READERS, ...stories]);

  expect(refused).toEqual([]);
  expect(new Set(taken.map((each) => each.split(':')[0]))).toEqual(new Set(Object.keys(SURFACES)));
  expect(taken).toEqual(
    expect.arrayContaining([
      ...['withdraw', 'reassign-approval', 'ask-question'].map((name) => `request: ${name}`),
      ...['approve', 'ask', 'withdraw'].map((name) => `external page: ${name}`),
      ...['decide', 'ask', 'ask via link', 'request-again'].map((name) => `email: ${name}`),
      ...['decide', 'resubmit'].map((name) => `macro: ${name}`),
      ...['remind', 'answer-question', 'request-again'].flatMap((name) => [`notice: ${name}`, `home: ${name}`]),
    ]),
  );
});

it('finds a planted offer', async () => {
  const planted: Surface = () => offeredBy(['remind'], [{ by: RITA, step: 0 }]);

  const { refused } = await takeOffers([SHARED_DELEGATE], { planted });

  expect(refused).toContain('planted: remind: reminded-recently');
});

describe.each(['first', 'reject', 'moderator', 'deadlock'] as const)('a tied vote under the rule %s', (tie) => {
  const tying = [staffing([ANA, BO]), voteFor(ANA, 0), voteFor(BO, 1)];
  // The rule `moderator` can't be saved without one.
  const moderators = tie === 'moderator' ? [MODERATOR, ANA] : [MODERATOR, ANA, undefined];

  it.each(moderators)('accepts every offer if its moderator is %s', async (moderator) => {
    const random = await fc.sample(someHistory, { seed: SEED, numRuns: 1 });
    const endings = [[withdrawal(BO), voteFor(BO, 0)], ...random];
    const steps = [groupStep({ vote: vote({ tie, moderator }) })];
    const what = definition({ steps, terms: terms({ undoMinutes: 10 }) });

    const { taken, refused } = await takeOffers(endings.map((ending) => [what, [...tying, ...ending]]));

    expect(refused).toEqual([]);
    expect(taken).toContain('request: vote-form');
    expect(taken.includes('panel: closeVote')).toBe(moderator !== undefined);
  });
});
