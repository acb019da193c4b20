import type { Instant } from '../../base/shared/brand';
import type { Mail } from '../../clients/mail/mail-api';
import type { OneOffMessage } from '../../clients/slack/client';
import { actions, label } from '../blocks/elements';
import { renderOneOff } from '../blocks/render';
import type { ListRef, Transcript } from '../core/model';
import type { ListEntry } from '../core/notifier';
import { toTranscript } from '../delivery/history/transcript';
import type { MessageContent, ReaderContext } from '../templates/content';
import { mailOpening, renderMail } from '../templates/mail';
import { type Phrase, phrase } from '../templates/phrase';
import { draftSlackMessage } from '../templates/slack';
import { digestCatalog } from './catalog';

const MAX_NAMED = 40;
const TEMPLATES = { request: 'requests', reminder: 'reminders', notice: 'overdue' } as const;

/** Names the most urgent entries, and says once what all of them share. */
export function listContent(kind: ListRef['kind'], entries: readonly ListEntry[], at: Instant): MessageContent {
  const shared = <Name extends keyof ListEntry>(name: Name): ListEntry[Name] | undefined =>
    entries.every((each) => each[name] === entries[0]?.[name]) ? entries[0]?.[name] : undefined;
  const named = entries.toSorted(soonestFirst).slice(0, MAX_NAMED);

  return {
    ...digestCatalog.say(TEMPLATES[kind], {
      size: entries.length,
      sender: shared('sender'),
      reason: shared('reason'),
      approver: shared('inPlaceOf'),
    }),
    list: named.map((each) => ({ subject: each.subject, note: dueNote(each, at) })),
    facts: entries.length > MAX_NAMED ? [`… and ${entries.length - MAX_NAMED} more`] : [],
  };
}

const soonestFirst = (one: ListEntry, other: ListEntry): number =>
  (one.dueAt ?? Number.MAX_SAFE_INTEGER) - (other.dueAt ?? Number.MAX_SAFE_INTEGER) ||
  one.subject.key.localeCompare(other.subject.key, 'en', { numeric: true });

const dueNote = ({ dueAt, dueDay }: ListEntry, at: Instant): Phrase =>
  dueAt === undefined ? [] : phrase`${dueAt < at ? 'Was due' : 'Due'} ${{ at: dueAt, day: dueDay }}`;

/** A list is never updated, so its only button is a link. */
export function renderListMessage(
  content: MessageContent,
  reading: ReaderContext,
  { team, appId }: { team: string; appId: string },
): OneOffMessage {
  // https://docs.slack.dev/interactivity/deep-linking
  const url = `slack://app?team=${team}&id=${appId}&tab=home`;
  const button = actions([{ type: 'button', action_id: 'open', text: label('Open in Home'), url, style: 'primary' }]);
  return renderOneOff(draftSlackMessage(content, reading, [button]));
}

export const renderListMail = (content: MessageContent, reading: ReaderContext, pageUrl: string): Mail =>
  renderMail(
    content,
    { ...reading, pagePath: new URL(pageUrl).pathname },
    { text: 'Open My work', url: pageUrl, isPrimary: true },
    { why: 'Baton sent this list instead of one email for each approval.' },
  );

/** Leaves out the entries, because an admin who can open one of their subjects may not be allowed to see the others. */
export const listTranscript = (content: MessageContent, reading: ReaderContext): Transcript => ({
  ...toTranscript(mailOpening(content, reading), [...reading.people.values()]),
  isCut: true,
});
