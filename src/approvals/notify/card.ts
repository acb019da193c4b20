import type { ShownFiles } from '../../base/shared/attachments/shown-files';
import type { PersonId } from '../../base/shared/brand';
import { readsFromOutside } from '../../messaging/core/stored-access';
import type { Phrase } from '../../messaging/templates/phrase';
import type { Review } from '../../messaging/templates/review';
import { type ChangeSection, listsChanges, sectionsAsReadBy } from '../../site/subjects/core/comparison/change-section';
import { closingVersionOf } from '../core/content/page-versions';
import type { Approval, Step } from '../core/model';
import { decisionOffer, linkQuestionOffer, questionOffer, reassignOffer } from '../core/offers/offers';
import { fieldsNaming, isOwnRequest, type Seat } from '../core/steps/seat';
import { questionRemarks, type Remark, type RemarkReader, remarksOf, withAnsweredWordsWhole } from './remarks';
import type { OfferedActions } from './slack/buttons';
import { abstentionNotes } from './words/abstention';
import { colleaguesAddresses } from './words/addresses';
import { answerNotes } from './words/answer-notes';
import { changeFor, earlierFields, noteLabel, type ShownChange } from './words/changed';
import { fieldEntries } from './words/conditions';
import { shownFiles } from './words/files';
import { includedNotes } from './words/included';
import { renewalSentence } from './words/renewal';
import { sectionsFor } from './words/sections';

/**
 * A card holds what one reader is shown about an approval, so that messages, forms, and pages agree. Every reader gets
 * the basic facts, and a reader who can decide also gets the changes, remarks, files, and buttons. External approvers
 * and outsiders (colleagues who decide without access to the subject) get no space, remarks, or renewal.
 */

type CardReader = RemarkReader & {
  /** Set for an outsider. An external approver is recognized by their `id`. */
  readonly outside?: true;
  /** The seat in which the reader can decide now. */
  readonly seat?: Seat;
};

/** One reader's facts and actions for an approval. A surface may shorten it, but keeps the version and the change. */
export type ApprovalCard = Pick<Review, 'note' | 'noteLabel' | 'noteAt'> & {
  readonly remarks: readonly Remark[];
  /** The web addresses in the note and the remarks that can be links. */
  readonly addresses?: readonly string[];
  /** Only a page has a space and a version. A closed approval has the version that was decided on. */
  readonly space?: string;
  readonly version?: number;
  readonly change?: ShownChange;
  /** What changed since the reader was asked, and since the last approval. */
  readonly sections: readonly ChangeSection[];
  /** When the approval that this one renews ends. */
  readonly renewal?: Phrase;
  /** Says which included pages Baton doesn't check. */
  readonly included?: ReturnType<typeof includedNotes>;
  readonly fields: ReturnType<typeof fieldEntries>;
  /** The IDs of the fields that only name the reader, and are left out. */
  readonly ownFields?: readonly string[];
  readonly attachments?: ShownFiles;
  /** The approver for whom the reader decides as a delegate. */
  readonly principal?: PersonId;
  /** The approver whose seat was reassigned to the reader. */
  readonly formerHolder?: PersonId;
  readonly isOwnRequest?: boolean;
  /** What the reader's answer, or their silence, counts for. */
  readonly answerNotes: readonly Phrase[];
  /** Determines which buttons the reader gets. */
  readonly offers: OfferedActions;
};

export type CardChanges = Partial<Pick<ApprovalCard, 'change' | 'sections' | 'ownFields'>>;

/** Checks no access: `approval` must hold only what the reader may see. `hidden.ts` removes the rest. */
export function cardOf(approval: Approval, reader: CardReader): ApprovalCard {
  const { id, outside, seat } = reader;
  const isOutside = readsFromOutside({ recipient: id, outside });
  const card = { ...basicCard(approval, isOutside), addresses: colleaguesAddresses(approval, reader.comments) };
  if (id === undefined || seat === undefined) return card;

  const { step, approver } = seat;
  const change = changeFor(approval, seat, id, isOutside);
  const remarks = isOutside
    ? []
    : withAnsweredWordsWhole([...remarksOf(approval, seat, reader), ...questionRemarks(approval, reader)]);
  const sections = sectionsAsReadBy(sectionsFor(approval, change, { id, isOutside }), id);
  const formerHolder = formerHolderOf(step, id);
  const isOwnSeat = approver.id === id;
  // An approver who is asked again after an exchange with the requester gets that exchange instead of the first note.
  const hasReadNote = approver.round > 0 && remarks.some(({ isOwnExchange }) => isOwnExchange);
  return {
    ...card,
    change,
    included: includedNotes(approval, { hidesTitles: isOutside }),
    attachments: shownFiles(approval, isOutside),
    sections,
    renewal: isOutside ? undefined : renewalSentence(approval, id),
    // The remarks have the reason for a restart, so this is the first request's note.
    note: hasReadNote ? undefined : approval.note?.comment,
    noteLabel: noteLabel(approval, change),
    noteAt: approval.note?.carriedFrom,
    remarks,
    fields: fieldEntries(approval, earlierFields(approval, approver, change)),
    ownFields: fieldsNaming(approval, id),
    principal: isOwnSeat ? undefined : approver.id,
    formerHolder: isOwnSeat && formerHolder !== id ? formerHolder : undefined,
    isOwnRequest: isOwnRequest(approval, seat, id),
    answerNotes: [
      ...answerNotes(approval, seat, id, { isOutside, isEmail: reader.asOf !== undefined }),
      ...abstentionNotes(seat, reader.asOf !== undefined),
    ],
    offers: {
      decide: decisionOffer(approval, id, { step: seat.index })?.step,
      reassign: reassignOffer(approval, id, { step: seat.index }),
      ask: isOutside ? undefined : questionOffer(approval, id, { step: seat.index }),
      askViaLink: isOutside ? linkQuestionOffer(approval, id, { step: seat.index }) : undefined,
      isChanged: change?.isSinceAsked,
      hasChanges: listsChanges(sections),
      // The earlier approvals that a rejection would overrule.
      ends: approval.listing?.ends,
    },
  };
}

function basicCard(approval: Approval, isOutside: boolean): ApprovalCard {
  const { subject } = approval;
  const showsSpace = subject.kind === 'page' && !isOutside;
  return {
    space: showsSpace ? (subject.containerName ?? subject.container) : undefined,
    version: closingVersionOf(approval),
    ...latestNoteOf(approval),
    sections: [],
    remarks: [],
    answerNotes: [],
    fields: fieldEntries(approval),
    offers: {},
  };
}

/** Where there is room for one note, the reason for a restart takes the place of the earlier request's note. */
export function latestNoteOf(approval: Approval): Pick<ApprovalCard, 'note' | 'noteLabel' | 'noteAt'> {
  const { note, restart } = approval;
  if (restart?.reason) return { note: restart.reason, noteLabel: 'Reason for this request', noteAt: undefined };
  return { note: note?.comment, noteLabel: noteLabel(approval, undefined), noteAt: note?.carriedFrom };
}

/** The first holder of the seat that was reassigned to `id`: Ada, if it went from Ada to Ben and then to `id`. */
export function formerHolderOf({ approvers }: Pick<Step, 'approvers'>, id: PersonId): PersonId | undefined {
  const predecessor = approvers.findLast(({ left }) => left?.to === id);
  if (predecessor === undefined) return undefined;
  // Each approver is visited once, so that the search ends even if a seat was handed back.
  const remaining = approvers.filter((approver) => approver !== predecessor);
  return formerHolderOf({ approvers: remaining }, predecessor.id) ?? predecessor.id;
}

/** "Amount: 50,000 (was 500)". People appear as placeholders, which are replaced with names later. */
export const fieldTexts = ({ fields }: ApprovalCard): readonly string[] =>
  fields.map(({ name, text }) => `${name}: ${text}`);

export const pageFactsOf = ({ space, version }: Pick<ApprovalCard, 'space' | 'version'>): readonly string[] => [
  ...(space === undefined ? [] : [space]),
  ...(version === undefined ? [] : [`Version ${version}`]),
];
