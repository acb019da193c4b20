import type { AccountId, Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import type { ChangedField, WorkItemHistory } from '../../../clients/atlassian/jira/work-items';
import {
  ATTACHMENT,
  countingFiles,
  coveredBy,
  lastIdIn,
  watchedMark,
  watchesFiles,
} from '../../../site/subjects/core/attachments';
import { fieldsOf } from '../../../site/subjects/core/changelog';
import type { AttachedFile } from '../../../site/subjects/core/model';
import { currentFingerprint } from '../approval';
import { otherNumbersOf } from '../content/other-numbers';
import { ownLabels } from '../content/own-writes';
import type { Approval } from '../model';

/**
 * Finds in a work item's changelog who made an edit that Baton has noticed. Only entries about the parts that differ
 * count, so assigning the work item or filling in an unwatched field makes no editor. Neither does an app's write.
 */

export type NoticedEdit = {
  /** The approval that knew the content before the edit. */
  readonly approval: Approval;
  readonly parts: readonly string[];
  /** The files after the edit. */
  readonly files: readonly AttachedFile[];
};

/** The last editor comes last. `knownTo` is the time of the newest entry that counted. */
export type LoggedEditors = {
  readonly ids: readonly AccountId[];
  readonly isComplete: boolean;
  readonly knownTo: Instant;
};

type Change = WorkItemHistory['changes'][number];

/** Jira's clock isn't Baton's, and an edit can fall between a read and the start or outcome that follows it. */
const CLOCK_MARGIN_MS = MINUTE_MS;

/** The time after which a changelog's entries are new to the approval. Its outcome has approved all earlier ones. */
export function changesKnownTo(approval: Approval): Instant {
  const knownTo = approval.authorsKnownTo ?? approval.startedAt;
  return approval.status === 'approved' ? Math.max(knownTo, approval.closedAt) : knownTo;
}

export function editorsInChangelog(history: WorkItemHistory, edit: NoticedEdit): LoggedEditors {
  const since = changesKnownTo(edit.approval);
  const counted = new Set(edit.parts.flatMap((part) => changesOfPart(history, edit, part)));
  const byPeople = history.changes.filter((change) => counted.has(change) && !change.isByApp).toReversed();
  return {
    ids: byPeople.flatMap(({ by }) => by ?? []),
    isComplete: reachesBackTo(history, since) && !history.hasGaps && byPeople.every(({ by }) => by !== undefined),
    knownTo: Math.max(since, ...[...counted].map(({ at }) => at)),
  };
}

export const reachesBackTo = ({ isComplete, changes }: WorkItemHistory, since: Instant): boolean =>
  isComplete || changes.some(({ at }) => at <= since);

function changesOfPart({ changes }: WorkItemHistory, edit: NoticedEdit, part: string): readonly Change[] {
  const since = changesKnownTo(edit.approval);
  const logged = changes.filter(({ items }) =>
    items.some((item) => isAbout(item, part) && changesContent(item, edit, part)),
  );
  const beginsEmpty = logged.at(-1)?.items.some((item) => isAbout(item, part) && item.fromText === '');
  const hasHarmlessFirstValue = beginsEmpty && otherNumbersOf(edit.approval).includes(part);
  const edits = hasHarmlessFirstValue ? logged.slice(0, -1) : logged;
  // The part differs, so its newest entry counts even if it seems a little too old.
  return edits.filter(({ at }, index) => at > since - (index === 0 ? CLOCK_MARGIN_MS : 0));
}

const isAbout = ({ field, logged }: ChangedField, part: string): boolean =>
  field === part || fieldsOf(logged).includes(part);

function changesContent(item: ChangedField, edit: NoticedEdit, part: string): boolean {
  const { terms } = edit.approval;
  if (part === ATTACHMENT && watchesFiles(terms.changes)) return changesWatchedFile(item, edit);
  if (part === 'labels') return differInWords(item, ownLabels(terms));
  const mayBeWhiteSpace = terms.changes.ignoreWhitespace && item.from === item.to && item.fromText !== item.toText;
  return !mayBeWhiteSpace || differInWords(item, []);
}

function differInWords({ fromText, toText }: ChangedField, ignored: readonly string[]): boolean {
  const wordsOf = (text: string) => text.split(/\s+/).filter((word) => word !== '' && !ignored.includes(word));
  return wordsOf(fromText).join(' ') !== wordsOf(toText).join(' ');
}

/** An entry has the ID of a removed file in `from`, and that of an upload in `to`. A file that is only listed is no edit. */
function changesWatchedFile({ from, to }: ChangedField, { approval, files }: NoticedEdit): boolean {
  const { basis, terms } = approval;
  const lastWatchedId = lastIdIn(watchedMark(basis));
  if (to === '') return Number(from) <= Math.max(lastWatchedId, lastIdIn(watchedMark(currentFingerprint(approval))));
  const replacements = coveredBy(watchedMark(basis), files).filter(({ id }) => id > lastWatchedId);
  const newFiles = terms.changes.implied ? countingFiles(files, basis) : [];
  return [...replacements, ...newFiles].some(({ id }) => id === Number(to));
}
