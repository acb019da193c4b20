import type { ShownFiles } from '../../base/shared/attachments/shown-files';
import type { PersonId } from '../../base/shared/brand';
import { readsFromOutside } from '../../messaging/core/stored-access';
import type { Phrase } from '../../messaging/templates/phrase';
import type { Review } from '../../messaging/templates/review';
import { type ChangeSection, listsChanges } from '../../site/subjects/core/comparison/change-section';
import { closingContent } from '../core/content/page-versions';
import type { Approval, Step } from '../core/model';
import { fieldsNaming, isOwnRequest, type Seat } from '../core/steps/seat';
import { type Remark, type RemarkReader, remarksOf } from './remarks';
import type { OfferedActions } from './slack/buttons';
import { changeFor, earlierFields, noteLabel, type ShownChange } from './words/changed';
import { fieldEntries } from './words/conditions';
import { shownFiles } from './words/files';
import { includedNotes } from './words/included';
import { renewalSentence } from './words/renewal';
import { sectionsFor } from './words/sections';

type CardReader = RemarkReader & {
  readonly outside?: true;
  /** The seat in which the reader can decide now. */
  readonly seat?: Seat;
};

/** One reader's facts and actions for an approval. A surface may shorten it, but keeps the version and the change. */
export type ApprovalCard = Pick<Review, 'note' | 'noteLabel'> & {
  readonly remarks: readonly Remark[];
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
  readonly offers: OfferedActions;
};

export type CardChanges = Partial<Pick<ApprovalCard, 'change' | 'sections' | 'ownFields'>>;

/** `approval` is the reader's view of it. */
export function cardOf(approval: Approval, reader: CardReader): ApprovalCard {
  const { id, outside, seat } = reader;
  const { subject, note, listing } = approval;
  const isOutside = readsFromOutside({ recipient: id, outside });
  const showsSpace = subject.kind === 'page' && !isOutside;
  const card: ApprovalCard = {
    space: showsSpace ? (subject.containerName ?? subject.container) : undefined,
    version: closingContent(approval).version,
    note: note?.comment,
    noteLabel: noteLabel(approval, undefined),
    sections: [],
    remarks: [],
    fields: fieldEntries(approval),
    offers: {},
  };
  if (id === undefined || seat === undefined) return card;

  const { step, approver } = seat;
  const change = changeFor(approval, seat, id, isOutside);
  const remarks = isOutside ? [] : remarksOf(approval, seat, reader);
  const sections = sectionsFor(approval, change, { id, isOutside });
  const formerHolder = formerHolderOf(step, id);
  return {
    ...card,
    change,
    included: includedNotes(approval, { hidesTitles: isOutside }),
    attachments: shownFiles(approval, isOutside),
    sections,
    renewal: isOutside ? undefined : renewalSentence(approval, id),
    // An approver who is asked again has read the note, and gets the newer remarks instead.
    note: approver.round > 0 && remarks.some(({ isOwnExchange }) => isOwnExchange) ? undefined : card.note,
    noteLabel: noteLabel(approval, change),
    remarks,
    fields: fieldEntries(approval, earlierFields(approval, approver, change)),
    ownFields: fieldsNaming(approval, id),
    principal: approver.id === id ? undefined : approver.id,
    formerHolder: approver.id === id && formerHolder !== id ? formerHolder : undefined,
    isOwnRequest: isOwnRequest(approval, seat, id),
    offers: {
      decide: step,
      reassign: approver.id === id,
      isChanged: change?.isSinceAsked,
      hasChanges: listsChanges(sections),
      ends: listing?.ends,
    },
  };
}

/** The original holder of the seat that has since been reassigned to `id`. */
export function formerHolderOf({ approvers }: Pick<Step, 'approvers'>, id: PersonId): PersonId | undefined {
  const giver = approvers.findLast(({ left }) => left?.to === id);
  return giver && (formerHolderOf({ approvers: approvers.filter((each) => each !== giver) }, giver.id) ?? giver.id);
}

/** "Amount: 50,000 (was 500)". People appear as tokens. */
export const fieldTexts = ({ fields }: ApprovalCard): readonly string[] =>
  fields.map(({ name, text }) => `${name}: ${text}`);

export const pageFactsOf = ({ space, version }: Pick<ApprovalCard, 'space' | 'version'>): readonly string[] => [
  ...(space === undefined ? [] : [space]),
  ...(version === undefined ? [] : [`Version ${version}`]),
];
