import { splitAtPeople } from '../../site/subjects/core/person-token';
import { isOffered, needsComment } from '../core/commands/checks';
import { seenOf } from '../core/content/seen';
import type { Approval, DecisionKind } from '../core/model';
import type { Seat } from '../core/steps/seat';
import { type ApprovalCard, fieldTexts } from '../notify/card';
import { changeSentences, type ShownChange } from '../notify/words/changed';
import type { AllowedActionsView, ApprovalView, ShownChangeView } from './contract';

const KINDS: readonly DecisionKind[] = ['approve', 'reject', 'vote', 'request-changes', 'abstain'];

export const toCardView = (
  approval: Approval,
  card: ApprovalCard,
): Pick<ApprovalView, 'note' | 'noteLabel' | 'fields'> => ({
  note: card.note,
  noteLabel: card.noteLabel,
  fields: approval.fields && fieldTexts(card).map(splitAtPeople),
});

/** What the panel, the byline and My work need for the viewer's decision. */
export function toDecideView(
  approval: Approval,
  { step, approver }: Seat,
  card: ApprovalCard,
): Omit<NonNullable<AllowedActionsView['decide']>, 'step'> {
  const kinds = KINDS.filter((kind) => isOffered(step, kind));
  return {
    content: seenOf(approval),
    kinds,
    explain: kinds.filter((kind) => needsComment(step, kind)),
    inPlaceOf: card.principal,
    wasCleared: approver.wasCleared,
    ends: card.offers.ends,
    change: card.change && toShownChangeView(card.change),
    isOwnRequest: card.isOwnRequest || undefined,
  };
}

function toShownChangeView(change: ShownChange): ShownChangeView {
  const { heading, url, version, isSinceAsked } = change;
  return { heading, sentences: changeSentences(change).map(splitAtPeople), url, version, isSinceAsked };
}
