import type { AssignmentAction, AssignmentView } from '../../../../src/assignments/panel/contract';

export type ActionType = AssignmentAction['type'];

export const isOfferedToViewer = (view: AssignmentView | null): boolean =>
  view?.actions.some(({ type }) => type === 'accept') === true;

/** An assignment that adds nothing to Jira's own fields has only its actions. */
export const hasCard = ({ repeatsJira, problem, explanation }: AssignmentView): boolean =>
  !repeatsJira || problem !== undefined || explanation !== undefined;

export type ActionForm = {
  type: 'reassign' | 'assign' | 'take-over';
  round?: number;
  needsReason?: boolean;
  isHeld?: boolean;
  warning?: string;
};

export const dialogInput = (
  type: ActionForm['type'],
  { round, actions, holder, warning }: AssignmentView,
): ActionForm => ({
  type,
  round,
  needsReason: actions.some((action) => action.type === type && action.needsReason),
  isHeld: holder !== undefined,
  warning,
});

export function peopleNamedIn({
  holder,
  offeredTo,
  suggested,
  headline,
  details,
  reasons = [],
  problem = [],
  explanation,
}: AssignmentView): readonly (string | undefined)[] {
  const labels = reasons.map(({ label }) => label);
  const parts = [
    headline,
    ...details,
    ...labels,
    problem,
    explanation?.summary ?? [],
    explanation?.candidates ?? [],
  ].flat();
  const named = parts.flatMap((part) => (typeof part === 'object' && 'person' in part ? [part.person] : []));
  return [holder, offeredTo, suggested, explanation?.chosen, ...named];
}
