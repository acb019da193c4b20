import type { SlackMessage } from '../../../sandbox/slack/model';
import { wordsOf } from '../../support/slack-reading';
import { type Day, directMessagesTo, idsOf, mentions, postsInChannels, type Subject, TEXT } from './site';

/**
 * Of the listeners, only Ana can open a `restricted` subject. Not even Baton can open a `hidden` one. `archived` is about
 * the approval.
 */
export type Fate =
  | 'undone'
  | 'approved again'
  | 'edited'
  | 'edited without an event'
  | 'archived'
  | 'restricted'
  | 'hidden'
  | 'moved'
  | 'deleted'
  | 'overruled'
  | 'lapsed';

/** `early` happens before the approval is final, and `late` after the news. */
export type Approved = Subject & { readonly early?: Fate; readonly late?: Fate };

/** Dev has no Slack account, Olga has no license, and Yuki has left. */
export const LISTENERS = ['ana', 'lea', 'dev', 'olga', 'yuki'] as const;
const READERS = [...LISTENERS, 'the channel'] as const;
type Reader = (typeof READERS)[number];

export const COMMENT = 'Between the two of us.';

export function checkNotYetTold(day: Day, approved: Approved): void {
  for (const reader of READERS)
    day.promise(timesTold(day, reader, approved) === 0, `news: ${reader} was told of an approval that wasn’t final`);
}

/** Everyone who may know of an approval that held is told once, and no one else. */
export function checkArrivals(day: Day, approved: Approved): void {
  const { early, title } = approved;
  const hasHeld = early === undefined || ['approved again', 'restricted', 'moved'].includes(early);
  day.count('approval that didn’t hold long enough to be news', Number(!hasHeld));
  for (const reader of READERS) {
    const times = timesTold(day, reader, approved);
    const promise = (isKept: boolean, text: string) =>
      day.promise(isKept, `news: ${reader} ${text}: ${nameOf(approved)}`);
    if (!hasHeld) promise(times === 0, 'was told of an approval that didn’t hold');
    else if (mayKnow(reader, approved)) {
      day.count(reader === 'the channel' ? 'news in a channel' : 'news for a person', times);
      promise(times === 1, `was told ${times} times`);
    } else {
      day.count('news that was kept from a reader without access');
      promise(times === 0, 'was told of a subject that they can’t open');
    }
  }
  const outcomes = directMessagesTo(day, 'ada').filter((each) => saysApproved(each.history[0] ?? each, title));
  const isApprovedTwice = early === 'approved again';
  day.promise(
    outcomes.length <= (isApprovedTwice ? 2 : 1),
    `news: the requester got a second message: ${nameOf(approved)}`,
  );
}

function mayKnow(reader: Reader, { early }: Approved): boolean {
  if (reader === 'olga' || reader === 'yuki') return false;
  if (early === 'restricted') return reader === 'ana';
  return !(early === 'moved' && reader === 'the channel');
}

/** A message in Slack says "approved" for as long as that is true. An email can't be changed. */
export function checkTruth(day: Day, approved: Approved): void {
  const { title, early, late } = approved;
  day.count('news that stopped being true', Number(late !== undefined));
  const isOpen = early === 'undone';
  for (const reader of ['ada', 'ben'])
    day.promise(
      !isOpen || !directMessagesTo(day, reader).some((message) => saysApproved(message, title)),
      `news: ${reader} reads "Approved", and the approval is open: ${nameOf(approved)}`,
    );
  for (const reader of READERS) {
    for (const message of inSlack(day, reader).filter((each) => mentions(each, title))) {
      const heading = `news: ${reader} reads "${headingOf(message)}"`;
      if (late === undefined)
        day.promise(saysApproved(message, title), `${heading}, but it holds: ${nameOf(approved)}`);
      else day.promise(!saysApproved(message, title), `${heading}, which is no longer true: ${nameOf(approved)}`);
    }
  }
}

/** A message without a title would still reveal that something was approved. */
export function checkNothingElse(day: Day, all: readonly Approved[]): void {
  for (const reader of READERS) {
    for (const message of receivedBy(day, reader)) {
      day.promise(
        all.some(({ title }) => mentions(message, title)),
        `news: ${reader} got a message that names no subject`,
      );
      day.promise(!mentions(message, TEXT) && !mentions(message, COMMENT), `news: ${reader} read content or a comment`);
    }
  }
}

/** What a list's line says once its approval doesn't count. */
const NO_LONGER = /outdated|overruled|lapsed|no longer|archived|deleted/i;

type Version = Pick<SlackMessage, 'blocks'>;

const headingOf = (version: Version): string => wordsOf(version).split('\n')[0] ?? '';

function saysApproved(version: Version, title: string): boolean {
  const heading = headingOf(version);
  if (heading.startsWith('Approved:')) return heading.includes(title);
  const line =
    wordsOf(version)
      .split('\n')
      .find((each) => each.includes(title)) ?? '';
  return / (is|are) approved$/.test(heading) && line !== '' && !NO_LONGER.test(line);
}

function inSlack(day: Day, reader: Reader): readonly SlackMessage[] {
  if (reader === 'the channel') return postsInChannels(day);
  return reader === 'dev' ? [] : directMessagesTo(day, reader);
}

const receivedBy = (day: Day, reader: Reader): readonly unknown[] => [
  ...inSlack(day, reader),
  ...day.sandbox.mail
    .all()
    .filter(({ to }) => to.accountId === idsOf(reader).accountId || to.address?.startsWith(`${reader}@`)),
];

const timesTold = (day: Day, reader: Reader, { title }: Approved): number =>
  receivedBy(day, reader).filter((message) => mentions(message, title)).length;

const nameOf = ({ place, title, early, late }: Approved): string =>
  [`${place.kind} ${title}`, early && `${early} before it was final`, late && `${late} later`]
    .filter(Boolean)
    .join(', ');
