import { isExternal } from '../../base/shared/brand';
import { SKIP_CACHE } from '../../base/shared/durations';
import { list } from '../../base/shared/format';
import { renderNote } from '../../messaging/blocks/render';
import { DEACTIVATED } from '../../messaging/core/digest/digest';
import type { PlannedNotification } from '../../messaging/core/model';
import type { Snapshot } from '../../messaging/core/notifier';
import { frameMail, paragraph } from '../../messaging/templates/mail-frame';
import type { Services } from '../module';
import type { SettingWithNames } from './engine';
import { isForContact, noticeNumber, toContactKey, UNKNOWN_VALUES_RECORD } from './keys';

/** The message that says which definitions and rules name a value or field that Jira doesn't have. */

/** A line, with the number of the notice that has it. */
type NoticeLine = { readonly notice: number; readonly line: string };

const MAX_NAMED = 3;
const MAX_NAME_CHARS = 60;
const MAX_LINES = 10;

/** Each value or field that Jira doesn't have, in words. */
export function unknownIn({ unmatched, deletedFields }: SettingWithNames): readonly string[] {
  const values = unmatched.map(({ field, fieldName, name }) => {
    const kind = field === 'issuetype' ? 'type' : field;
    const shortName = name.length > MAX_NAME_CHARS ? `${name.slice(0, MAX_NAME_CHARS)}…` : name;
    return fieldName === undefined ? `the ${kind} “${shortName}”` : `“${shortName}” in ${fieldName}`;
  });
  return [...values, ...deletedFields.map((id) => `the field ${id}`)];
}

export function unknownValuesLine(setting: SettingWithNames): string {
  const unknown = unknownIn(setting);
  const more = unknown.length - MAX_NAMED;
  const named = more > 1 ? [...unknown.slice(0, MAX_NAMED), `${more} more`] : unknown;
  return `${setting.label} names ${list(named)}, which Jira doesn’t have.`;
}

const TITLE = 'Baton: a definition or rule names something that Jira doesn’t have';
const ADVICE =
  'What was deleted or mistyped matches no work item, so an approval may not start, or work may go to another rule. A step that depends on it alone is asked, to be safe. Correct it in Baton’s settings.';
const FOR_CONTACT = 'You get this because the person who is responsible is deactivated.';

export function unknownValuesSnapshot(
  { profiles, workspaceMaintenance }: Services,
  all: readonly NoticeLine[],
): Snapshot {
  const linesOf = (row: PlannedNotification): readonly string[] =>
    all.flatMap(({ notice, line }) => (notice === noticeNumber(row) ? [line] : []));

  function textOf(row: PlannedNotification): readonly string[] {
    const lines = linesOf(row);
    const more = lines.length - MAX_LINES;
    const listed = more > 1 ? [...lines.slice(0, MAX_LINES), `So do ${more} more. Health lists them all.`] : lines;
    return [...listed, ADVICE, ...(isForContact(row) ? [FOR_CONTACT] : [])];
  }

  return {
    record: UNKNOWN_VALUES_RECORD,
    sequence: 1,
    groupOf: () => undefined,
    // Like any fault, it is reported at once, because work may be going the wrong way.
    workingHoursFor: () => undefined,
    obsoleteReason: (row) => (linesOf(row).length === 0 ? 'settled-before-sent' : undefined),
    isAwaited: () => false,
    accountsIn: (rows) => rows.flatMap(({ recipient }) => (recipient && !isExternal(recipient) ? [recipient] : [])),
    async findReasonToDrop({ recipient }) {
      if (recipient === undefined || isExternal(recipient)) return undefined;
      return (await profiles.fetchActiveStatus([recipient], SKIP_CACHE)).get(recipient) ? undefined : DEACTIVATED;
    },
    async planForwarding(dropped) {
      if (isForContact(dropped)) return [];
      return (await workspaceMaintenance.contacts()).accounts.map((contact) => toContactKey(dropped, contact));
    },
    texts: {
      slack: async ({ row }) => renderNote(textOf(row).join('\n')),
      async email({ row }) {
        const because = isForContact(row)
          ? 'you’re one of its contacts on your site'
          : 'you own the definition, or lead the rule’s pool';
        const footer = { text: `Baton sent this email because ${because}.` };
        return frameMail({ subject: TITLE, title: TITLE, parts: textOf(row).map(paragraph), footer });
      },
    },
  };
}
