import { isExternal } from '../../base/shared/brand';
import { context, escapeUrl, mrkdwn, productOf } from '../../messaging/blocks/elements';
import { renderNote } from '../../messaging/blocks/render';
import type { Notification } from '../../messaging/core/model';
import type { Snapshot } from '../../messaging/core/notifier';
import { button, frameMail, paragraph } from '../../messaging/templates/mail-frame';
import type { Subject } from '../../site/subjects/core/model';

/** A notice that has no approval behind it, and so no template and no buttons. */
export type Note = {
  /** Only an email shows it. */
  readonly title: string;
  readonly lines: readonly string[];
  /** The subject to link to. Omit it if the reader can't open it. */
  readonly subject?: Subject;
  /** Completes "Baton sent this email because …". */
  readonly because: string;
};

export const noteSnapshot = (
  { record, subject }: Pick<Snapshot, 'record' | 'subject'>,
  composeNote: (row: Notification) => Note | Promise<Note>,
): Snapshot => ({
  record,
  sequence: 1,
  subject,
  groupOf: () => undefined,
  // A note answers something that a person has just done.
  workingHoursFor: () => undefined,
  obsoleteReason: () => undefined,
  isAwaited: () => false,
  accountsIn: (all) => all.flatMap(({ recipient }) => (recipient && !isExternal(recipient) ? [recipient] : [])),
  texts: {
    async slack({ row }) {
      const note = await composeNote(row);
      const blocks = context(linksOf(note).map(({ url, text }) => mrkdwn(`<${escapeUrl(url)}|${text}>`)));
      return renderNote(note.lines.join('\n'), { blocks });
    },
    async email({ row }) {
      const note = await composeNote(row);
      const { title, lines, because } = note;
      const paragraphs = lines.flatMap((line) => line.split('\n')).filter((line) => line !== title);
      const parts = [...paragraphs.map(paragraph), ...linksOf(note).map((link) => button(link))];
      return frameMail({ subject: title, title, parts, footer: { text: `Baton sent this email because ${because}.` } });
    },
  },
});

const linksOf = ({ subject }: Note): readonly { text: string; url: string }[] =>
  subject === undefined ? [] : [{ text: `Open in ${productOf(subject)}`, url: subject.url }];
