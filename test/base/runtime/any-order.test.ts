import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Definition } from '../../../src/approvals/core/definition';
import { readersOf } from '../../../src/approvals/core/steps/steps';
import { isAwaited } from '../../../src/approvals/notify/planning/obsolete';
import { loadWorkingTime } from '../../../src/base/time/calendar';
import { someCommand, someDefinition } from '../../approvals/core/arbitraries';
import { cancelBy, crowd, RITA, SUBJECT_DELETED } from '../../support/builders';
import { NO_FAILURES } from './scenario/chance';
import { auditOf, messageProblems, recordProblems } from './scenario/checks';
import { type Outcome, type Request, runScenario, type Scenario } from './scenario/scenario';

const RUNS = Number(process.env.RUNS ?? 150);
const CROWD = crowd(6);

const what = fc.oneof(
  { weight: 20, arbitrary: someCommand },
  { weight: 1, arbitrary: fc.constantFrom(cancelBy(RITA), SUBJECT_DELETED) },
);
const asks: fc.Arbitrary<readonly Request[]> = fc.array(
  fc.record({ what, way: fc.constantFrom('inline' as const, 'queued' as const), times: fc.constantFrom(1, 2) }),
  { minLength: 1, maxLength: 14 },
);
/** A definition with an effect for both approval and rejection. */
const definition: fc.Arbitrary<Definition> = someDefinition.map((each) => ({
  ...each,
  terms: {
    ...each.terms,
    onApproved: [{ type: 'add-label', label: 'approved' }],
    onRejected: [{ type: 'transition', to: 'Rejected' }],
  },
}));
const failures = fc.record({
  storeErrors: fc.nat({ max: 10 }),
  answersLost: fc.nat({ max: 4 }),
  pushesFail: fc.nat({ max: 4 }),
  pushesLost: fc.nat({ max: 6 }),
  deliveredTwice: fc.nat({ max: 6 }),
  transientRefusals: fc.nat({ max: 4 }),
  refusedForGood: fc.nat({ max: 2 }),
  unseen: fc.nat({ max: 3 }),
  deaths: fc.nat({ max: 4 }),
});
const plain = { definition, asks, outsider: fc.constantFrom(...CROWD), seed: fc.integer() };
const withFailures: fc.Arbitrary<Scenario> = fc.record({ ...plain, failures });
const withoutFailures: fc.Arbitrary<Scenario> = fc.record({ ...plain, failures: fc.constant(NO_FAILURES) });

const options = { numRuns: RUNS };
const isMessageToPerson = ({ kind }: Outcome['rows'][number]) => ['request', 'reminder', 'notice'].includes(kind);

function expectRecordOf(story: Scenario, rest: Outcome) {
  const { answers, stored, history } = rest;
  const accepted = [...answers].flatMap(([id, all]) => (all.includes('accepted') ? [id] : []));
  const applied = new Set(history.flatMap(({ commands }) => commands));

  expect([stored.outbox, stored.submitted]).toEqual([[], undefined]);
  expect(recordProblems(story, rest)).toEqual([]);
  expect(Object.fromEntries(rest.audit)).toEqual(auditOf(rest));
  expect(rest.audit.size).toBe(stored.sequence);
  expect(accepted.filter((id) => id !== 'request-1' && !applied.has(id))).toEqual([]);
}

/** Checks that everyone who can answer was asked, and that all messages are correct. */
function expectReadersOf({ rows, ...rest }: Outcome) {
  const requests = new Map(rows.flatMap((row) => (row.kind === 'request' ? [[nameOf(row), row] as const] : [])));
  const asked = rest.approval.steps.flatMap((step, index) =>
    [...readersOf(step)]
      .map(([recipient, round]) => ({ kind: 'request' as const, step: index, recipient, round }))
      .filter((each) => isAwaited(rest.approval, each)),
  );

  expect(asked.filter((each) => !isOut(requests.get(nameOf(each)))).map(nameOf)).toEqual([]);
  expect(rows.filter(isMessageToPerson).flatMap((row) => messageProblems(row, { rows, ...rest }))).toEqual([]);
}

const nameOf = ({ step, recipient, round }: { step: number; recipient?: string | undefined; round: number }) =>
  `${step} ${recipient} ${round}`;
const isOut = (row: Outcome['rows'][number] | undefined) =>
  row !== undefined && row.progress.status !== 'suppressed' && row.progress.status !== 'pending';

function expectSubjectOf({ approval, outside, rows, stored }: Outcome) {
  const deleted = approval.status === 'cancelled' && approval.cancelled === 'subject-deleted';
  const settled = approval.status !== 'pending' && approval.settled && !deleted;
  const arrived = rows.some(({ kind, progress }) => kind === 'outcome-comment' && progress.status === 'sent');

  expect(outside.comments.length).toBeLessThanOrEqual(settled ? 1 : 0);
  if (arrived || outside.refused.size === 0) expect(outside.comments.length).toBe(settled ? 1 : 0);
  const follows = approval.status === 'approved' || approval.status === 'rejected';
  expectEffects(rows, outside, settled && follows ? 1 : 0);
  if (!deleted) expectProperty(rows, outside, stored.sequence);
}

function expectProperty(rows: Outcome['rows'], { properties, refused }: Outcome['outside'], sequence: number) {
  const key = rows.find(({ kind }) => kind === 'state-property')?.key ?? '';

  if (!refused.has(key)) expect(properties.at(-1)).toBe(sequence);
}

function expectEffects(rows: Outcome['rows'], { effects, refused }: Outcome['outside'], count: number) {
  const wanted = rows.filter(({ kind }) => kind === 'effect').map(({ key }) => key);

  expect(wanted).toHaveLength(count);
  expect(wanted.filter((key) => !effects.includes(key) && !refused.has(key))).toEqual([]);
}

// A large import is better kept out of the first test's time.
beforeAll(async () => void (await loadWorkingTime()));

describe('an approval whose tasks are reordered, repeated and interrupted', () => {
  it('ends with one record, one audit entry per event and one correct message per reader', async () => {
    await fc.assert(
      fc.property(withFailures, async (story) => {
        const rest = await runScenario(story);

        expectRecordOf(story, rest);
        expectReadersOf(rest);
        expectSubjectOf(rest);
        expect(rest.stragglers).toBe(0);
      }),
      options,
    );
  }, 180_000);

  it('notifies Slack users in Slack and everyone else by email if nothing fails', async () => {
    await fc.assert(
      fc.property(withoutFailures, async (story) => {
        const { rows, outside, ...rest } = await runScenario(story);

        expectReadersOf({ rows, outside, ...rest });
        const told = rows.filter(isMessageToPerson).filter(({ progress }) => progress.status !== 'suppressed');
        const known = told.filter(({ recipient }) => recipient !== story.outsider);
        expect(outside.messages.map(({ row }) => row).sort()).toEqual(known.map(({ key }) => key).sort());
        expect(outside.mails.length).toBe(told.length - known.length);
      }),
      { numRuns: Math.ceil(RUNS / 6) },
    );
  }, 180_000);
});
