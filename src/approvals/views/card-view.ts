import type { TextWithPeople } from '../../base/shared/text/with-people';
import { approvedBy, editedByPhrase } from '../../messaging/templates/changes';
import { plainPassage, shownPieces } from '../../site/subjects/core/comparison/changed-lines';
import { captionOf } from '../../site/subjects/core/document';
import { splitAtPeople } from '../../site/subjects/core/person-token';
import { isDecisionOffered, needsComment } from '../core/commands/checks';
import { seenInRequest } from '../core/content/seen';
import { customerOf, isForCustomer } from '../core/customer';
import type { Approval, DecisionKind } from '../core/model';
import type { Seat } from '../core/steps/seat';
import { type ApprovalCard, fieldTexts } from '../notify/card';
import type { Remark } from '../notify/remarks';
import { addedFiles } from '../notify/words/files';
import type { AllowedActionsView, ApprovalView, ChangeSectionView, ShownChangeView } from './contract';

/**
 * A card (`notify/card.ts`) holds what one reader is shown about an approval. These functions convert it for the front
 * end. `splitAtPeople` separates the account IDs from a text, so that the front end can fill in the names.
 */

const KINDS: readonly DecisionKind[] = ['approve', 'reject', 'vote', 'request-changes', 'abstain'];

export const toCardView = (
  approval: Approval,
  card: ApprovalCard,
): Pick<ApprovalView, 'note' | 'noteLabel' | 'addresses' | 'fields' | 'attachments' | 'includedNote'> => ({
  note: card.note,
  noteLabel: card.noteLabel,
  addresses: card.addresses,
  attachments: card.attachments ?? addedFiles(approval),
  includedNote: card.included?.[0]?.[0],
  fields: approval.fields && fieldTexts(card).map(splitAtPeople),
});

export function toRemarkViews(remarks: readonly Remark[]): ApprovalView['remarks'] {
  if (remarks.length === 0) return undefined;
  return remarks.map(({ by, label, undated, value = '' }) => ({
    by,
    at: undated?.at,
    label: withoutTimes(undated?.label ?? label),
    text: value,
  }));
}

/** A text for the front end holds only words and people, so a time in it becomes "earlier". */
export const withoutTimes = (label: Remark['label']): TextWithPeople =>
  label.map((part) => (typeof part === 'string' || 'person' in part ? part : 'earlier'));

/** What the panel, the byline and My work need for the viewer's decision. */
export function toDecideView(
  approval: Approval,
  { step }: Seat,
  card: ApprovalCard,
): Omit<NonNullable<AllowedActionsView['decide']>, 'step'> {
  const kinds = KINDS.filter((kind) => isDecisionOffered(step, kind));
  const publicKinds = kinds.filter((kind) => isForCustomer(approval, kind));
  return {
    content: seenInRequest(approval),
    kinds,
    explain: kinds.filter((kind) => needsComment(step, kind)),
    customer: publicKinds.length === 0 ? undefined : { id: customerOf(approval), reads: publicKinds },
    inPlaceOf: card.principal,
    ends: card.offers.ends,
    change: toShownChangeView(card),
    isOwnRequest: card.isOwnRequest || undefined,
    answerNotes: card.answerNotes.length === 0 ? undefined : card.answerNotes,
  };
}

function toShownChangeView({ change, sections, version }: ApprovalCard): ShownChangeView | undefined {
  const [first] = sections;
  if (first === undefined) return undefined;
  const [_firstHeading, ...plainLines] = sections.flatMap((section) => [
    section.heading,
    ...section.sentences,
    ...section.passages.map(plainPassage),
    ...section.notes,
  ]);
  return {
    heading: first.heading,
    sentences: plainLines.map(splitAtPeople),
    url: first.url,
    version,
    isSinceAsked: change?.isSinceAsked === true,
    sections: sections.map(toSectionView),
  };
}

export const toSectionView = ({
  sentences,
  passages,
  approved,
  editedBy,
  ...section
}: ApprovalCard['sections'][number]): ChangeSectionView => ({
  ...section,
  approved: approved && { by: approvedBy(approved), at: approved.at },
  editedBy: editedBy && editedByPhrase(editedBy),
  sentences: sentences.map(splitAtPeople),
  passages: passages.map((passage) => ({
    caption: splitAtPeople(captionOf(passage)),
    pieces: shownPieces(passage).map(({ text, mark }) => ({ text: splitAtPeople(text), mark })),
  })),
});
