import { expect, it } from 'vitest';
import { overdueSince } from '../../src/approvals/core/deadlines/overdue';
import { decide } from '../../src/approvals/core/decide';
import { parseStored } from '../../src/approvals/definition/definition-codec';
import { computeClock } from '../../src/approvals/process/deadline-times';
import { definedStep } from '../../src/approvals/schema/definition-contract';
import { approvalCodec } from '../../src/approvals/store/store';
import { loadWorkingTime } from '../../src/base/time/calendar';
import { step } from '../support/builders';
import { startedApproval } from '../support/running-approvals';
import { readLines } from './fixtures';

const lines = ['records.jsonl', 'site.jsonl', 'upgrade.jsonl'].flatMap(readLines);
const valuesOf = (entity: string) =>
  lines.flatMap((each) => ('entity' in each && each.entity === entity ? [each.value] : []));

const FRIDAY_EVENING = Date.parse('2026-10-16T20:00Z');

it('calculates deadlines for released definitions as before', async () => {
  const time = await loadWorkingTime();
  const timed = valuesOf('definition')
    .map((value) => parseStored(value).definition)
    .flatMap((definition) => definition.steps.flatMap(({ deadline }) => (deadline ? [{ definition, deadline }] : [])));
  expect(timed.length).toBeGreaterThan(1);

  for (const { definition, deadline } of timed) {
    const { next } = startedApproval({ ...definition, steps: [step({ deadline })] }, { at: FRIDAY_EVENING });
    const [clock] = await Promise.all(next.steps.map((each) => computeClock(next, each, FRIDAY_EVENING)));
    expect(clock?.dueAt).toBe(time.after(definition.terms.calendar, FRIDAY_EVENING, deadline.dueInMinutes));
    expect(clock?.onExpiry).not.toBe('wait');
  }
});

it('closes the open steps of released approvals at their deadlines', () => {
  const timed = valuesOf('approval')
    .map((value) => approvalCodec.parse(value).state)
    .flatMap((approval) =>
      approval.steps.flatMap((each, index) =>
        each.status === 'open' && each.clock ? [{ approval, index, at: each.clock.dueAt }] : [],
      ),
    );
  expect(timed.length).toBeGreaterThan(1);

  for (const { approval, index, at } of timed) {
    const ticked = decide(approval, { type: 'tick' }, { at, sequence: 999 });
    const next = ticked.ok ? ticked.value.next : approval;
    expect([next.steps[index]?.status === 'open', overdueSince(next)]).toEqual([false, undefined]);
  }
});

it('reads a stored deadline with only a duration so that it expires and keeps running outside working hours', () => {
  const stored = definedStep.parse({ ...step(), deadline: { dueInMinutes: 2_880 } });

  expect(stored.deadline).toEqual({
    dueInMinutes: 2_880,
    remindBeforeMinutes: [],
    escalate: [],
    onExpiry: 'expire',
  });
});
