import type { Notification } from '../../../messaging/core/model';
import { readsFromOutside } from '../../../messaging/core/stored-access';
import type { Phrase } from '../../../messaging/templates/phrase';
import { splitAtPeople } from '../../../site/subjects/core/person-token';
import { isWithheld } from '../../../site/subjects/core/values/withheld';
import { nameOf, toSingleLine } from '../../core/fields/field-text';
import { currentFields } from '../../core/fields/fields';
import type { Approval } from '../../core/model';

type Reader = Pick<Notification, 'recipient' | 'hidden' | 'outside'>;

/** The field values that one reader may see. Empty fields are omitted. */
export type Details = {
  /** The definition's detail fields, followed by the fields that its conditions use. */
  readonly fields: readonly { readonly id: string; readonly name: string; readonly value: Phrase }[];
  readonly priority?: Phrase;
  readonly type?: Phrase;
  readonly status?: Phrase;
  readonly assignee?: Phrase;
};

/** Channels, comments, external approvers and readers without access get no field values, changes or notes. */
const maySeeDetails = (reader: Reader): boolean =>
  reader.recipient !== undefined && !readsFromOutside(reader) && !reader.hidden;

const toPhrase = (text: string): Phrase => splitAtPeople(toSingleLine(text)).filter((part) => part !== '');

export function detailsFor(approval: Approval, reader: Reader): Details {
  if (!maySeeDetails(reader)) return { fields: [] };
  const displayed = (field: string): Phrase | undefined => {
    const found = approval.display?.values.find(({ part }) => part === field);
    return found && toPhrase(found.text);
  };
  return {
    fields: currentFields(approval)
      .filter(({ text }) => text !== '' && !isWithheld(text))
      .map((field) => ({ id: field.part, name: nameOf(field), value: toPhrase(field.text) })),
    priority: displayed('priority'),
    type: displayed('issuetype'),
    status: displayed('status'),
    assignee: displayed('assignee'),
  };
}
