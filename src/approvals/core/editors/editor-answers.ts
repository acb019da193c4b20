import type { Approver, Step } from '../model';

/** How the answer of an approver who edited the page counts. `asked-editors.ts` says who they are. */

/** Whether consent from this seat counts as an abstention. A decision keeps the meaning that it had when it was made. */
export const answersAsEditor = ({ decision, isEditor }: Approver): boolean =>
  (decision === undefined ? isEditor : decision.asEditor) === true;

/** Whether the seat has an editor's approval, or an editor's vote without an option that rejects. */
export function hasEditorConsent({ vote }: Pick<Step, 'vote'>, { decision }: Approver): boolean {
  if (!decision?.asEditor) return false;
  const { kind, options = [] } = decision;
  return kind === 'approve' || (kind === 'vote' && !options.some((option) => vote?.options[option]?.rejects));
}
