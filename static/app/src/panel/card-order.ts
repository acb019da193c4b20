import type { ApprovalView, SubjectView } from '../../../../src/app/contract';
import { awaitsViewer } from '../approval/turns';
import { panelTexts as texts } from '../texts/panel';

type Approvals = Pick<SubjectView, 'approvals' | 'earlier'>;

/** An action's answer arrives before the next list of earlier approvals. */
export const isEarlier = ({ id, archived, state }: ApprovalView, { earlier = [] }: Approvals): boolean =>
  archived || (state !== 'pending' && earlier.includes(id));

/** "2 approvals, 1 rejection". */
export function earlierSummary(earlier: readonly Pick<ApprovalView, 'state'>[]): string {
  const outcomes = earlier.map(({ state }) => (state === 'approved' || state === 'rejected' ? state : 'undecided'));
  return Object.entries(texts.earlierCounts)
    .flatMap(([outcome, countText]) => {
      const count = outcomes.filter((each) => each === outcome).length;
      return count === 0 ? [] : [countText(count)];
    })
    .join(', ');
}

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

/** Approvals that await the viewer come first, then those that wait for others, then those that give the subject's state. */
function rankOf(approval: ApprovalView): number {
  // Request again after a rejection is an offer, which mustn't come before a decision.
  const isOnlyOffered = approval.state === 'rejected' && approval.turns.length === 0;
  if (awaitsViewer(approval) && !isOnlyOffered) return 0;
  if (approval.state === 'pending' || approval.turns.length > 0) return 1;
  return approval.isBesideDefinition ? 3 : 2;
}
