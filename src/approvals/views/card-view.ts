import { approvedBy, editedByPhrase } from '../../messaging/templates/changes';
import { plainPassage } from '../../site/subjects/core/comparison/changed-lines';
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

const KINDS: readonly DecisionKind[] = ['approve', 'reject', 'vote', 'request-changes', 'abstain'];

export const toCardView = (
  approval: Approval,
  card: ApprovalCard,
): Pick<ApprovalView, 'note' | 'noteLabel' | 'fields' | 'attachments' | 'includedNote'> => ({
  note: card.note,
  noteLabel: card.noteLabel,
  attachments: card.attachments ?? addedFiles(approval),
  includedNote: card.included?.[0]?.[0],
  fields: approval.fields && fieldTexts(card).map(splitAtPeople),
});

/** A page's texts hold no times, so a label says "earlier" instead. */
export const toRemarkViews = (remarks: readonly Remark[]): ApprovalView['remarks'] =>
  remarks.length === 0
    ? undefined
    : remarks.map(({ by, label, undated, value = '' }) => ({
        by,
        at: undated?.at,
        label: (undated?.label ?? label).map((part) =>
          typeof part === 'string' || 'person' in part ? part : 'earlier',
        ),
        text: value,
      }));

/** What the panel, the byline and My work need for the viewer's decision. */
export function toDecideView(
  approval: Approval,
  { step, approver }: Seat,
  card: ApprovalCard,
): Omit<NonNullable<AllowedActionsView['decide']>, 'step'> {
  const kinds = KINDS.filter((kind) => isDecisionOffered(step, kind));
  const reads = kinds.filter((kind) => isForCustomer(approval, kind));
  return {
    content: seenInRequest(approval),
    kinds,
    explain: kinds.filter((kind) => needsComment(step, kind)),
    customer: reads.length === 0 ? undefined : { id: customerOf(approval), reads },
    inPlaceOf: card.principal,
    wasCleared: approver.wasCleared,
    ends: card.offers.ends,
    change: toShownChangeView(card),
    isOwnRequest: card.isOwnRequest || undefined,
  };
}

function toShownChangeView({ change, sections, version }: ApprovalCard): ShownChangeView | undefined {
  const [first] = sections;
  if (first === undefined) return undefined;
  const texts = sections.flatMap((each) => [
    each.heading,
    ...each.sentences,
    ...each.passages.map(plainPassage),
    ...each.notes,
  ]);
  return {
    heading: first.heading,
    sentences: texts.slice(1).map(splitAtPeople),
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
  passages: passages.map((each) => ({
    caption: splitAtPeople(captionOf(each)),
    pieces: each.pieces.map(({ text, mark }) => ({ text: splitAtPeople(text), mark })),
  })),
});
