import type { ActionsBlock } from '@slack/types';
import type { Submission } from '../../base/runtime/submission';
import type { ShownFiles } from '../../base/shared/attachments/shown-files';
import type { AccountId, Instant, PersonId } from '../../base/shared/brand';
import { list, plural } from '../../base/shared/format';
import type { Access } from '../../site/subjects/core/access';
import type { ChangeSection } from '../../site/subjects/core/comparison/change-section';
import type { Subject } from '../../site/subjects/core/model';
import type { SlackBehavior } from './delivery';
import type { WaitingClick } from './notifier';

/**
 * A person's inbox is what waits for them, and what they have requested. Each engine describes its open records in
 * these types, so that App Home and the digest can list them without knowing the engine.
 */

/** A text that can name and quote people. Each surface formats names and quotations in its own way. */
export type Sentence = (nameOf: (id: PersonId) => string, quote: (text: string) => string) => string;

/** The singular and plural name of an item, for counts. */
export type Noun = { readonly one: string; readonly many: string };

/** An open approval or other record, as it appears in lists. */
export type OpenItem = {
  readonly noun: Noun;
  readonly subject: Subject;
  /** Describes the item without naming its subject, for example with the name of its definition. Can be empty. */
  readonly title: string;
  /** Its progress, in plain text. */
  readonly progress?: string;
  /** A paused item sends no reminders, so digests leave it out. */
  readonly isPaused?: boolean;
  /** Its buttons in App Home. */
  readonly buttons: (behavior: SlackBehavior, timeZone?: string) => ActionsBlock['elements'];
};

/** An item that is waiting for one person to act. */
export type OpenTask = OpenItem & {
  /** Undefined if Baton itself made the request. */
  readonly requester?: PersonId;
  readonly since: Instant;
  readonly dueAt?: Instant;
  /** `YYYY-MM-DD`. Set if the due date has no time. */
  readonly dueOn?: string;
  /** Set if the task keeps waiting although `dueAt` has passed. */
  readonly isOverdue?: boolean;
  /** Set if the reader acts as this person's delegate. */
  readonly inPlaceOf?: PersonId;
  /** Whether all progress is blocked until this person acts. */
  readonly holdsUp?: boolean;
  /** The ID of the block that holds its buttons. Slack sends it back with a click. */
  readonly blockId?: string;
  /** The reader's click that is still being checked. It is shown in place of the buttons. */
  readonly click?: WaitingClick;
  /** Small print in App Home, as mrkdwn. */
  readonly facts?: Sentence;
  /** What to do, unless that is an ordinary decision. It quotes nothing, and is all that a digest shows of `lines`. */
  readonly instruction?: Sentence;
  /** The changes, the instruction, and what people wrote. */
  readonly lines: readonly Sentence[];
  /** The web addresses in `lines` that colleagues wrote, which become links in App Home. */
  readonly addresses?: readonly string[];
  /** Replaces `lines` on a surface with rich text: `sections` has the subject's changes, and `lines` the rest. */
  readonly styled?: {
    readonly sections: readonly ChangeSection[];
    readonly excerpt: string;
    readonly attachments?: ShownFiles;
    readonly lines: readonly Sentence[];
  };
};

/** An item that the person requested. */
export type OwnRequest = OpenItem & {
  readonly waitsForOthers: boolean;
  /** Names the people who have yet to decide. */
  readonly waitingFor?: Sentence;
};

/** An informational section of App Home. */
export type Overview = { readonly title: string; readonly lines: readonly Sentence[] };

/** All open items that concern one person. */
export type Inbox = {
  readonly tasks: readonly OpenTask[];
  readonly requests: readonly OwnRequest[];
  /** Functions, so that an overview is loaded only when it is shown. */
  readonly overviews?: readonly (() => Promise<Overview>)[];
};

/** An item for which the reader's access hasn't been checked yet. */
export type InboxCandidate<T> = {
  readonly subject: Subject;
  /** The people on whose behalf the reader acts. */
  readonly principals?: readonly PersonId[];
  readonly shownWith: (access: Access) => T;
  /** The item for an outsider: a reader who is asked on purpose although they can't open the subject. */
  readonly shownOutside?: () => Promise<T | undefined>;
  /** If set, a reader who can't open the subject doesn't see the item at all, not even as a placeholder. */
  readonly needsAccess?: boolean;
};

/** An engine's contribution to a person's inbox. */
export type InboxEntries = Pick<Inbox, 'overviews'> & {
  readonly tasks: readonly InboxCandidate<OpenTask>[];
  readonly requests: readonly InboxCandidate<OwnRequest>[];
};

/** How many items a surface lists in full. The rest are only counted. */
export type InboxLimits = { readonly tasks: number; readonly requests: number };

export type InboxLoader = (account: AccountId, listed: InboxLimits) => Promise<Inbox>;

/**
 * The person's latest click in App Home that is still being checked. Clicks in messages are left out: they don't
 * refresh App Home when they end, so it would keep showing them.
 */
export const clickAtHome = <C>(
  account: AccountId,
  submitted: readonly Submission<C>[] = [],
): Submission<C> | undefined => submitted.findLast(({ by, answerTo }) => by === account && answerTo?.atHome === true);

export const EMPTY_INBOX_TEXT = 'Nothing is waiting for you.';

/** Sorts blocking tasks first, then by deadline, then by age. Paused tasks come last. */
export const mostUrgentFirst = (one: OpenTask, other: OpenTask): number =>
  Number(one.isPaused === true) - Number(other.isPaused === true) ||
  urgencyOf(one) - urgencyOf(other) ||
  one.since - other.since;

const urgencyOf = ({ dueAt, holdsUp }: OpenTask): Instant => (holdsUp ? 0 : (dueAt ?? Number.MAX_SAFE_INTEGER));

/** Finds the people named in the sentences, by rendering each one and noting whose names it asks for. */
export function namedIn(sentences: readonly Sentence[]): readonly PersonId[] {
  const named = new Set<PersonId>();
  const noteName = (id: PersonId): string => {
    named.add(id);
    return '';
  };
  const skipQuote = (): string => '';
  for (const sentence of sentences) sentence(noteName, skipQuote);
  return [...named];
}

/** The people named in a list of tasks. */
export const peopleIn = (tasks: readonly OpenTask[]): readonly PersonId[] => [
  ...new Set(
    tasks.flatMap(({ requester, inPlaceOf, lines }) => [
      ...[requester, inPlaceOf].filter((id) => id !== undefined),
      ...namedIn(lines),
    ]),
  ),
];

/** “3 approvals and 1 work item”. */
export function countText(items: readonly OpenItem[]): string {
  const counts = new Map<string, { readonly one: string; readonly count: number }>();
  for (const { noun } of items) {
    counts.set(noun.many, { one: noun.one, count: (counts.get(noun.many)?.count ?? 0) + 1 });
  }
  return list(
    [...counts].map(([many, { one, count }]) => `${count} ${plural(count, one, many)}`),
    { serialComma: false },
  );
}
