import { isExternal, type PersonId } from '../../../base/shared/brand';
import type { Notification } from '../../../messaging/core/model';
import { phrase } from '../../../messaging/templates/phrase';
import type { Review, SubjectChangeNote } from '../../../messaging/templates/review';
import { splitAtPeople } from '../../../site/subjects/core/person-token';
import type { Approval, Approver, FieldValue } from '../../core/model';
import { remarkSequences } from '../../core/steps/last-round';
import { changeSentences, earlierFields, noteLabel, type ShownChange } from '../words/changed';
import { fieldEntries } from '../words/conditions';
import { type MessageSource, nameFor } from './message';

/** Whether this reader's request may quote an earlier comment or a note, which have to be loaded first. */
export const showsRemarks = (approval: Approval, { recipient }: Pick<Notification, 'recipient'>): boolean =>
  approval.status === 'pending' &&
  recipient !== undefined &&
  !isExternal(recipient) &&
  remarkSequences(approval).length > 0;

/** The note, the field values, and the comments since the approver's last round. */
export function reviewOf(
  source: MessageSource,
  approver: Approver,
  reader: PersonId,
  change: ShownChange | undefined,
): Review {
  const { approval } = source;
  const remarks = remarksOf(source, approver, reader);
  return {
    // An approver who is asked again has read the note, and gets the newer remarks instead.
    note: approver.round > 0 && remarks.length > 0 ? undefined : approval.note?.comment,
    noteLabel: noteLabel(approval, change),
    remarks,
    fields: fieldFacts(approval, earlierFields(approval, approver, change)),
  };
}

export const toChanged = (change: ShownChange): SubjectChangeNote => ({
  heading: change.heading,
  sentences: changeSentences(change).map(splitAtPeople),
  url: change.url,
});

export const versionFacts = (change: ShownChange | undefined): readonly string[] =>
  change?.version === undefined ? [] : [`Version ${change.version}`];

export const fieldFacts = (approval: Approval, earlier?: readonly FieldValue[]): Review['fields'] =>
  fieldEntries(approval, earlier).map(({ name, text }) => ({ label: [name], value: splitAtPeople(text) }));

function remarksOf(
  { approval, row, remarks }: MessageSource,
  { id, earlier }: Approver,
  reader: PersonId,
): Review['remarks'] {
  const reply = approval.replies?.find(({ step }) => step === row.step);
  return [earlier, reply].flatMap((each) => {
    const value = each && remarks?.get(each.sequence);
    if (each === undefined || value === undefined) return [];
    const author = nameFor(reader, each.by ?? id, 'You');
    return [{ label: each === reply ? author : phrase`${author}, ${{ at: each.at }}`, value }];
  });
}
