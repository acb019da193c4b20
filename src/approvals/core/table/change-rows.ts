import type { Instant } from '../../../base/shared/brand';
import { isSameJson } from '../../../base/shared/same-json';
import { MAX_STEPS } from '../../../base/shared/steps/limits';
import { furthestReachedIndex, scheduleSteps } from '../commands/conditions/schedule-steps';
import { type ApproverSource, MAX_PEOPLE } from '../definition';
import type { ApprovalEvent } from '../event';
import { type FieldSource, tableFieldOf } from '../fields/fields';
import type { Approval, Approver, RowValue, Step } from '../model';
import { resetToObjections, withoutSeat } from '../steps/foreign-seats';
import { countPeople, isObjection, termsOf } from '../steps/steps';
import { moderatorTurnsIn } from '../steps/vote';
import { type ApprovalTransition, andThen, withStep } from '../transition';
import { type FoundTable, uncoveredValues } from './coverage';
import { fitInto } from './expand';
import { type IndexedRow, liveRowsOf, NO_ONE, type RowStep, type TableSteps, tablesIn } from './rows';
import { findValue, hasValue, haveSameApprovers, matchRows, type RowMatch, valuesIn } from './values';

/**
 * Gives each new value of a table's field its approvers, while the approval is open. A step whose own value has gone
 * starts over with them, and so does one that asks them already. Otherwise they get a new last step, because messages and
 * buttons identify a step by its index. Nothing here closes or removes a step: see `retire-rows.ts`.
 */

type RowSource = FieldSource & { readonly tables?: readonly FoundTable[] };

export function changeRows(approval: Approval, source: RowSource, at: Instant): ApprovalTransition {
  const unchanged: ApprovalTransition = { next: approval, events: [] };
  return tablesIn(approval.steps).reduce(
    (transition, table) => andThen(transition, (current) => changeTable(current, table, source, at)),
    unchanged,
  );
}

/** While changes are requested, the requester is expected to edit. The rows follow when they submit again. */
export const awaitsResubmission = ({ rows }: TableSteps): boolean =>
  rows.some(({ step }) => step.status === 'returned');

function changeTable(approval: Approval, table: TableSteps, source: RowSource, at: Instant): ApprovalTransition {
  const present = valuesIn(source.facts, table.fact);
  const uncovered = uncoveredValues(table, source.facts);
  if (awaitsResubmission(table)) return { next: approval, events: [] };
  const trimmed: ApprovalTransition = { next: withPresentValues(approval, table, present), events: [] };
  if (uncovered.length === 0) return trimmed;

  const found = source.tables?.find(({ position }) => position === table.position);
  const matches = found === undefined ? [{ asks: NO_ONE, values: uncovered }] : matchRows(found.table, uncovered);
  return placeMatches(approval, table, matches, present).reduce(
    (transition, placed) =>
      andThen(transition, (current) => applyMatch(current, table, { ...placed, version: found?.version }, at)),
    trimmed,
  );
}

/** Each step covers what is left of its values, under their present names. One that has lost all of them keeps them. */
function withPresentValues(approval: Approval, table: TableSteps, present: readonly RowValue[]): Approval {
  return liveRowsOf(table).reduce((current, { index, step }) => {
    const values = valuesLeftIn(step, present);
    const isSame = values.length === 0 || isSameJson(values, step.row.values);
    return isSame ? current : withStep(current, index, { ...step, row: { ...step.row, values } });
  }, approval);
}

export const valuesLeftIn = ({ row }: RowStep, present: readonly RowValue[]): readonly RowValue[] =>
  row.values.flatMap((value) => {
    const found = findValue(present, value);
    return found === undefined ? [] : [{ ...value, name: found.name }];
  });

/** `slot` is the step that starts over. Without one, a step is added. */
type PlacedMatch = RowMatch & { readonly slot?: IndexedRow; readonly together?: boolean; readonly version?: number };

function placeMatches(
  approval: Approval,
  table: TableSteps,
  matches: readonly RowMatch[],
  present: readonly RowValue[],
): readonly PlacedMatch[] {
  const live = liveRowsOf(table);
  const sameAs = ({ asks }: RowMatch) => live.find(({ step }) => haveSameApprovers(step.asks, asks));
  const matchedValues = matches.flatMap(({ values }) => values);
  const keptIn = (step: RowStep) => valuesLeftIn(step, present).filter((value) => !hasValue(matchedValues, value));
  const joinSame = (match: RowMatch): readonly PlacedMatch[] => {
    const slot = sameAs(match);
    return slot === undefined ? [] : [{ ...match, slot, values: [...keptIn(slot.step), ...match.values] }];
  };
  const joined = matches.flatMap(joinSame);
  const others = matches.filter((match) => sameAs(match) === undefined);
  if (others.length === 0) return joined;

  // Retired steps come last, so that the step of a value that has just gone is the one that starts over.
  const free = [...new Set([...live, ...table.rows])].filter(
    (row) => keptIn(row.step).length === 0 && !joined.some(({ slot }) => slot === row),
  );
  const room = { steps: MAX_STEPS - approval.steps.length + free.length, people: MAX_PEOPLE - countPeople(approval) };
  const placed = fitInto(room, others).map((match, rank) => {
    // A table has only one stuck step, so that edits can't add steps without end.
    const [stuck] = joinSame(match);
    return stuck ?? { ...match, slot: free[rank], together: rank > free.length };
  });
  return [...joined, ...placed];
}

function applyMatch(approval: Approval, table: TableSteps, placed: PlacedMatch, at: Instant): ApprovalTransition {
  const live = liveRowsOf(table);
  // The rows share their terms and their condition, so any of them can serve as the model.
  const model = live.find(({ step }) => step.status !== 'left-out') ?? live[0];
  if (model === undefined) return { next: approval, events: [] };
  const index = placed.slot?.index ?? approval.steps.length;
  const former = approval.steps[index];
  const base = former ?? emptyRowLike(model.step, table, placed.together ?? false);
  const step: Step = {
    ...withApprovers(approval, base, placed.asks, at),
    when: model.step.when,
    row: { table: table.position, fact: table.fact, values: placed.values, version: placed.version },
  };
  if (model.step.status === 'left-out') {
    const leftOut: Step = { ...termsOf(step), status: 'left-out', closedAt: at };
    return { next: { ...approval, steps: approval.steps.toSpliced(index, 1, leftOut) }, events: [] };
  }

  const changed = { ...withDoubtsOf(approval, model.index, index), steps: approval.steps.toSpliced(index, 1, step) };
  const { next, events } = scheduleSteps(changed, [index], at, furthestReachedIndex(approval));
  const isNew = former === undefined || former.status === 'left-out';
  const event = { ...rowEvent(approval, index, isNew ? 'added' : 'restarted', table), version: placed.version };
  return { next, events: [event, ...events] };
}

type RowEvent = Extract<ApprovalEvent, { type: 'row.changed' }>;

/** `approval` is the state before the change, in which a moderator may have been asked to close the step's vote. */
export function rowEvent(approval: Approval, step: number, how: RowEvent['how'], { fact }: TableSteps): RowEvent {
  const [turn] = moderatorTurnsIn(approval.steps.slice(step, step + 1));
  return { type: 'row.changed', step, how, turn, fields: tableFieldOf(approval, fact) };
}

/** All rows count as one step, so the rejections that stand against the others stand against this one too. */
function emptyRowLike(model: Step, { rows }: TableSteps, together: boolean): Step {
  const { name, instead, outsiders, quorum, vote, allow, comment, exclude, deadline, delivery } = model;
  const terms = { name, together, instead, outsiders, quorum, vote, allow, comment, exclude, deadline, delivery };
  const rejecters = [...new Set(rows.flatMap(({ step }) => step.rejectedBy ?? []))];
  const rejectedBy = rejecters.length === 0 ? undefined : rejecters;
  return { ...terms, rejectedBy, asks: NO_ONE, approvers: [], excluded: [], status: 'waiting' };
}

/** If the table is asked only because a field of its condition is empty, so is each of its rows. */
function withDoubtsOf(approval: Approval, model: number, index: number): Approval {
  const { unchecked } = approval;
  if (unchecked === undefined || model === index) return approval;
  const copied = unchecked.filter(({ step }) => step === model).map((doubt) => ({ ...doubt, step: index }));
  return { ...approval, unchecked: [...unchecked.filter(({ step }) => step !== index), ...copied] };
}

/** Starts the step over. As after a move, the former approvers lose their seats, but their objections stay. */
function withApprovers(approval: Approval, step: Step, asks: ApproverSource, at: Instant): Step {
  if (haveSameApprovers(step.asks, asks)) return resetToObjections(approval, step, at);

  const named = asks.type === 'user' ? asks.people : [];
  const seats = step.approvers.map((seat): Approver => {
    const isNamed = named.some((id) => id === seat.id);
    // A person whom an approver has added is needed on top of the quorum, and changing a value doesn't get rid of them.
    if (seat.left === undefined && seat.onTop && !isNamed) return seat;
    const { decision, earlier } = seat;
    const plain = { ...withoutSeat(seat, seat.left?.at ?? at), earlier };
    if (decision === undefined || !isObjection(step, decision)) return plain;
    return { ...plain, left: undefined, decision, isForFormerRow: isNamed ? undefined : true };
  });
  const reset = resetToObjections(approval, { ...step, approvers: seats }, at);

  const rejoined = reset.approvers.map((seat) =>
    seat.left !== undefined && named.some((id) => id === seat.id)
      ? { ...seat, left: undefined, round: seat.round + 1 }
      : seat,
  );
  const newcomers = named
    .filter((id) => !rejoined.some((seat) => seat.id === id))
    .map((id): Approver => ({ id, round: 0, delegates: [] }));
  return {
    ...reset,
    asks,
    approvers: [...rejoined, ...newcomers],
    places: undefined,
    excluded: [],
    ineligible: undefined,
  };
}
