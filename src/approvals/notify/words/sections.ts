import type { PersonId } from '../../../base/shared/brand';
import { list } from '../../../base/shared/format';
import { ATTACHMENT } from '../../../site/subjects/core/attachments';
import { briefChangeText } from '../../../site/subjects/core/change-text';
import {
  type ChangeSection,
  headingOnly,
  sectionsAsReadBy,
} from '../../../site/subjects/core/comparison/change-section';
import { checksumOfLine, plainPassage } from '../../../site/subjects/core/comparison/changed-lines';
import { linkedPassages } from '../../../site/subjects/core/comparison/links';
import { linesToShow } from '../../../site/subjects/core/comparison/short-lines';
import { topLines } from '../../../site/subjects/core/comparison/top-lines';
import type { ChangedLine, Passage } from '../../../site/subjects/core/document';
import type { ContentChange } from '../../../site/subjects/core/model';
import { currentContent } from '../../core/approval';
import { type Baseline, baselineBetween, earlierBaselineFor, earlierRequestOf } from '../../core/content/baselines';
import { type ChangesSinceRequest, changesBeforeOutcome } from '../../core/content/edit-log';
import { changesUrl, closingContent, closingVersionOf, versionWith } from '../../core/content/page-versions';
import { isShownOutside } from '../../core/content/watch-policy';
import { editorsOf } from '../../core/editors/edit-state';
import { fieldChanges } from '../../core/fields/field-changes';
import { currentFields } from '../../core/fields/fields';
import type { Approval } from '../../core/model';
import { changeSentences, headingWithVersion, type ShownChange, SINCE_REQUEST } from './changed';
import { comparedParts, partsNotCoveredBy } from './compared';

/**
 * Builds the "what changed" sections of a request. There are up to two: since the reader was asked, and since the last
 * approval. Short fields are described in sentences, and long texts by their changed lines. Messages show the few lines
 * that the record stores. The dialog and the external page compare afresh, and show all.
 */

const GAPS = {
  unknown: 'Baton can’t show what changed. Read the whole text.',
  'too-much': 'Too much changed to list. Read the whole text.',
};

/** The changes since one baseline, before they are shortened and worded as a section. */
export type ChangesSince = Pick<
  ChangeSection,
  'heading' | 'approved' | 'rejectedAt' | 'editedBy' | 'url' | 'isUnchanged' | 'passages' | 'notes'
> & {
  /** The changes to short fields. */
  readonly changes: readonly ContentChange[];
  /** The changed lines of long texts. */
  readonly lines: readonly ChangedLine[];
  /** How many more lines changed than `lines` has. */
  readonly unlisted: number;
  /** Checksums of the first few unlisted lines, so that a line in both sections is counted once. */
  readonly next?: readonly string[];
};

/** `passages` is set if the baseline was just compared, and has all of its lines. */
type Compared = {
  readonly baseline?: Baseline;
  readonly passages?: readonly Passage[];
  readonly version?: number;
  /** The reader, if they can't open the subject. */
  readonly outsider?: PersonId;
};

const isShownTo = (approval: Approval, { outsider }: Compared, part: string): boolean =>
  outsider === undefined || isShownOutside(approval, outsider, part);

/** The sections of a card, from what the record stores. `approval` is the reader's view of it. */
export function sectionsFor(
  approval: Approval,
  change: ShownChange | undefined,
  { id, isOutside }: { readonly id: PersonId; readonly isOutside?: boolean },
): readonly ChangeSection[] {
  if (isOutside) return change?.isSinceAsked ? [headingOnly(change)] : [];
  const { version } = currentContent(approval);
  const comparisons = withoutRepeatedChanges(
    change && sinceAsked(approval, change, { baseline: baselineBetween(approval, change.from), version }),
    sinceLastRequest(approval, id),
  );
  return withTopLines(approval, comparisons);
}

/** The changes since the content that was approved or decided on, for a reader who has nothing to decide. */
export function latestChangesOf(approval: Approval): ChangesSinceRequest {
  const { basis, changed, askedAgain, editNews, status } = approval;
  const reference = status === 'approved' ? closingContent(approval).digest : editNews?.from;
  const baseline = baselineBetween(approval, reference);
  if (baseline?.changes.length)
    return { changes: baseline.changes, from: reference, fromVersion: baseline.content.version };
  if (changed !== undefined) return { changes: changed.changes, from: basis.digest, fromVersion: basis.version };
  return askedAgain ?? { changes: [] };
}

export function latestSectionsOf(approval: Approval): readonly ChangeSection[] {
  const { changes, from, fromVersion } = latestChangesOf(approval);
  if (changes.length === 0) return [];
  const { version } = currentContent(approval);
  const baseline = baselineBetween(approval, from);
  const url = changesUrl(approval.subject, versionWith(approval, { digest: from, version: fromVersion }), version);
  const change = { heading: 'What changed', changes, url, isSinceAsked: false };
  return withTopLines(approval, [sinceAsked(approval, change, { baseline, version })]);
}

/** For the requester's outcome. Empty if what was approved is what they requested. */
export function sectionsSinceRequest(approval: Approval): readonly ChangeSection[] {
  const { changes, from, fromVersion } = changesBeforeOutcome(approval);
  if (changes.length === 0) return [];
  const version = closingVersionOf(approval);
  const baseline = baselineBetween(approval, from, closingContent(approval).digest);
  const url = changesUrl(approval.subject, versionWith(approval, { version: fromVersion }), version);
  const change = { heading: SINCE_REQUEST, changes, url, isSinceAsked: false };
  // The record's editors aren't those since the request.
  return withTopLines(approval, [{ ...sinceAsked(approval, change, { baseline, version }), editedBy: undefined }]);
}

/** The last editor comes first. */
export const namedEditorsOf = (approval: Approval): readonly PersonId[] =>
  editorsOf(approval)
    .map(({ id }) => id)
    .toReversed();

function editedBy(approval: Approval, { outsider }: Compared): ChangeSection['editedBy'] {
  const editors = outsider ? [] : namedEditorsOf(approval);
  return editors.length === 0 ? undefined : editors;
}

/** Shows only the most important lines of all sections together, and counts the others: "and 3 more changes". */
function withTopLines({ subject }: Approval, comparisons: readonly ChangesSince[]): readonly ChangeSection[] {
  const importantLines = topLines(comparisons.flatMap(({ lines }) => lines));
  const shown = linkedPassages(linesToShow(importantLines), subject);
  return comparisons.map(({ changes, lines, unlisted, next: _, notes, ...section }) => {
    const passages = shown.filter((_, index) => lines.some((line) => line === importantLines[index]));
    const more = unlisted + lines.length - passages.length;
    const moreNote = `${passages.length > 0 ? 'and ' : ''}${more} more ${more === 1 ? 'change' : 'changes'}`;
    return {
      ...section,
      sentences: changeSentences({ changes }),
      passages,
      notes: more > 0 ? [moreNote, ...notes] : notes,
    };
  });
}

/** Undefined if the record has no comparison of its current content with what was approved or rejected before. */
export function sinceLastRequest(approval: Approval, reader: PersonId): ChangesSince | undefined {
  const { digest, version } = currentContent(approval);
  const baseline = earlierBaselineFor(approval, reader);
  return baseline?.to === digest ? sinceDecided(approval, { reader, baseline, version }) : undefined;
}

/** Adds "(now version 7)" to the heading of `change`, for places that show the version nowhere else. */
export const withVersion = (
  sections: readonly ChangeSection[],
  change: ShownChange | undefined,
): readonly ChangeSection[] =>
  sections.map((each) => (each.heading === change?.heading ? { ...each, heading: headingWithVersion(change) } : each));

/** Every change, for the dialog and the external page. */
export function wholeSections(
  asked: ChangesSince | undefined,
  approved: ChangesSince | undefined,
): { readonly sections: readonly ChangeSection[]; readonly count: number } {
  const comparisons = withoutRepeatedChanges(asked, approved);
  return {
    sections: comparisons.map(({ changes, lines: _, unlisted: __, ...rest }) => ({
      ...rest,
      sentences: changes.map(briefChangeText),
    })),
    count: comparisons.reduce((sum, { changes, lines }) => sum + changes.length + lines.length, 0),
  };
}

export function sinceAsked(approval: Approval, change: ShownChange, compared: Compared): ChangesSince {
  const { heading, from } = change;
  const { baseline, outsider } = compared;
  const isOutside = outsider !== undefined;
  const stored = isOutside ? [] : change.changes;
  if (baseline !== undefined) {
    // A change without an `extent` quotes the whole value, as for a short field.
    const fields = stored.filter(({ extent }) => extent === undefined);
    return {
      heading,
      editedBy: editedBy(approval, compared),
      ...changesInBaseline(approval, { ...compared, baseline }, fields),
    };
  }
  // Without a baseline, only the stored changes can be shown. If the record should have had one, a note says so.
  const isBaselineLost = approval.baselines !== undefined && from !== undefined && !isOutside;
  const notes = isBaselineLost ? [GAPS.unknown] : [];
  return {
    heading,
    editedBy: editedBy(approval, compared),
    url: isBaselineLost ? undefined : change.url,
    changes: stored,
    lines: [],
    passages: [],
    unlisted: 0,
    notes,
  };
}

export function sinceDecided(
  approval: Approval,
  compared: Compared & { baseline: Baseline; reader: PersonId },
): ChangesSince | undefined {
  const { baseline, outsider } = compared;
  const isOutside = outsider !== undefined;
  const { approved, rejected, content } = baseline;
  const earlier = earlierRequestOf(baseline);
  if (earlier === undefined) return undefined;
  const decided = decidedWordOf(baseline);
  const comparableFields = currentFields(approval).filter(({ part }) =>
    earlier.fields.some((field) => field.part === part),
  );
  const fields = fieldChanges(earlier.fields, comparableFields);
  const { notes, ...rest } = changesInBaseline(approval, compared, isOutside ? [] : fields);
  // Even a field's name would tell a reader from outside what a step depends on.
  const mayName = (part: string) => part === ATTACHMENT || isShownTo(approval, compared, part);
  const unwatched = partsNotCoveredBy(approval, earlier.policy, mayName);
  const isChanged = baseline.changes.length + fields.length > 0;
  const version = versionWith(approval, content);
  const since = `since ${version === undefined ? 'it' : `version ${version}`} was ${decided}`;
  const parts = comparedParts(approval, earlier.policy, mayName);
  if (!isChanged && parts === undefined) return undefined;
  return {
    ...rest,
    heading: isChanged ? `Changed ${since}` : `Same ${parts} as ${decided}`,
    ...(!isOutside && { approved: approvedAsReadBy(approved, compared.reader), rejectedAt: rejected?.at }),
    notes: unwatched.length === 0 ? notes : [...notes, notComparedText(baseline, list(unwatched))],
    editedBy: isChanged ? editedBy(approval, compared) : undefined,
    isUnchanged: !isChanged,
  };
}

function decidedWordOf({ approved }: Baseline): string {
  if (approved === undefined) return 'rejected';
  return approved.isVote ? 'voted on' : 'approved';
}

function notComparedText({ approved }: Baseline, parts: string): string {
  if (approved === undefined) return `Baton can’t tell whether the ${parts} changed.`;
  return `That ${approved.isVote ? 'vote' : 'approval'} didn’t cover the ${parts}.`;
}

function approvedAsReadBy(approved: Baseline['approved'], reader: PersonId): ChangeSection['approved'] {
  if (approved === undefined || approved.isVote) return undefined;
  const { by, others, at } = approved;
  return { by: by.filter((each) => each !== reader), others, at, isByReader: by.includes(reader) || undefined };
}

/** The baseline's changes, plus `fields`: changes to the fields that requests show, which need not be watched. */
function changesInBaseline(
  approval: Approval,
  compared: Compared & { baseline: Baseline },
  fields: readonly ContentChange[],
): Omit<ChangesSince, 'heading'> {
  const { baseline, passages, version, outsider } = compared;
  const { content, changes, texts, lines, count, gap, isVerified } = baseline;
  const shortFields = changes.filter(({ part }) => !texts.includes(part) && isShownTo(approval, compared, part));
  return {
    url: isVerified && !outsider ? changesUrl(approval.subject, content.version, version) : undefined,
    changes: [...shortFields, ...fields.filter(({ part }) => !changes.some((change) => change.part === part))],
    lines,
    passages: passages ?? [],
    unlisted: passages ? 0 : count - lines.length,
    next: passages ? undefined : baseline.next,
    notes: gap ? [GAPS[gap]] : [],
  };
}

/** Returns the sections that exist. A change that is in both is listed only in the first. */
function withoutRepeatedChanges(
  asked: ChangesSince | undefined,
  approved: ChangesSince | undefined,
): readonly ChangesSince[] {
  if (asked === undefined) return approved === undefined ? [] : [approved];
  if (approved === undefined) return [asked];

  const remaining = without(linesAndChecksums(approved), linesAndChecksums(asked), toChecksum);
  const lines = remaining.filter((line) => typeof line !== 'string');
  const remainingChecksums = remaining.length - lines.length;
  const repeatedChecksums = (approved.next?.length ?? 0) - remainingChecksums;
  const changes = without(approved.changes, asked.changes, briefChangeText);

  const addsNothing = remaining.length + changes.length === 0 && approved.unlisted <= asked.unlisted;
  const passages = addsNothing ? [] : without(approved.passages, asked.passages, plainPassage);
  const reduced = { ...approved, editedBy: undefined, lines, changes, passages };
  const hadChanges = approved.lines.length + approved.changes.length > 0;
  if (addsNothing && hadChanges)
    return [asked, { ...reduced, unlisted: 0, notes: ['See the changes above.', ...approved.notes] }];
  return [asked, { ...reduced, unlisted: approved.unlisted - repeatedChecksums }];
}

const linesAndChecksums = ({ lines, next = [] }: ChangesSince): readonly (ChangedLine | string)[] => [
  ...lines,
  ...next,
];

const toChecksum = (line: ChangedLine | string): string => (typeof line === 'string' ? line : checksumOfLine(line));

/** Removes one match for each shown item, because an edit can be made in several places: [a, a] without [a] is [a]. */
function without<T>(all: readonly T[], shown: readonly T[], textOf: (item: T) => string): readonly T[] {
  const counts = new Map<string, number>();
  for (const text of shown.map(textOf)) counts.set(text, (counts.get(text) ?? 0) + 1);
  return all.filter((item) => {
    const toRemove = counts.get(textOf(item)) ?? 0;
    counts.set(textOf(item), toRemove - 1);
    return toRemove <= 0;
  });
}

/** What a person vouches for by asking again: all changes since the subject was approved, or else since the request. */
export function sectionsToVouchFor(approval: Approval, reader: PersonId): readonly ChangeSection[] {
  const whileOpen =
    approval.status === 'approved'
      ? []
      : [sectionsFor(approval, undefined, { id: reader }), sectionsSinceRequest(approval)];
  return sectionsAsReadBy(whileOpen.find(({ length }) => length > 0) ?? latestSectionsOf(approval), reader);
}
