import type { ApprovalView, SubjectView } from '../../../../src/app/contract';
import { awaitsViewer } from '../approval/turns';

type Approvals = Pick<SubjectView, 'approvals' | 'earlier'>;

/** An action's answer arrives before the next list of earlier approvals. */
export const isEarlier = ({ id, archived, state }: ApprovalView, { earlier = [] }: Approvals): boolean =>
  archived || (state !== 'pending' && earlier.includes(id));

/**
 * The approvals that have a card. Those on screen keep their places, and new ones follow. One that no longer counts
 * stays for as long as its leaving would move the viewer's buttons, or take their Undo away.
 */
export function arrangeCards(view: Approvals, shownIds: readonly string[]): readonly ApprovalView[] {
  const shown = shownIds.flatMap((id) => view.approvals.find((each) => each.id === id && !each.archived) ?? []);
  const lastWithButtons = shown.findLastIndex((each) => !isEarlier(each, view) && awaitsViewer(each));
  const kept = shown.filter(
    (each, index) => !isEarlier(each, view) || index < lastWithButtons || each.may.withdraw !== undefined,
  );
  const added = view.approvals.filter((each) => !isEarlier(each, view) && !shown.includes(each));
  return [...kept, ...added.sort((one, other) => rankOf(one) - rankOf(other) || other.startedAt - one.startedAt)];
}

/** Approvals that await the viewer come first, then those that wait for others, then the rest. */
function rankOf(approval: ApprovalView): number {
  if (awaitsViewer(approval)) return 0;
  return approval.state === 'pending' || approval.turns.length > 0 ? 1 : 2;
}
