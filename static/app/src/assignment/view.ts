import type { AssignmentAction, AssignmentView } from '../../../../src/assignments/api/panel-contract';

export type ActionType = AssignmentAction['type'];

export const ACTION_LABELS: Record<ActionType, string> = {
  accept: 'Accept',
  reassign: 'Reassign',
  assign: 'Assign',
  'take-over': 'Take over',
  'route-again': 'Route again',
};

export function peopleNamedIn({
  holder,
  offeredTo,
  suggested,
  headline,
  details,
  problem = [],
  explanation,
}: AssignmentView): readonly (string | undefined)[] {
  const parts = [headline, ...details, problem, explanation?.summary ?? [], explanation?.candidates ?? []].flat();
  const named = parts.flatMap((part) => (typeof part === 'object' && 'person' in part ? [part.person] : []));
  return [holder, offeredTo, suggested, explanation?.chosen, ...named];
}

/** Each look costs reads, so the panel looks as often as a change is likely, and never in spaces without routing. */
export function lookAgainMs(view: AssignmentView | null): number | false {
  if (view === null) return false;
  if (view.isBusy) return 2_000;
  if (view.state === 'closed') return false;
  return view.offeredTo === undefined && view.suggested === undefined ? 30_000 : 5_000;
}
