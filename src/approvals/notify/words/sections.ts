import type { PersonId } from '../../../base/shared/brand';
import { list } from '../../../base/shared/format';
import { briefChangeText } from '../../../site/subjects/core/change-text';
import { type ChangeSection, headingOnly } from '../../../site/subjects/core/comparison/change-section';
import { checksumOfLine, plainPassage } from '../../../site/subjects/core/comparison/changed-lines';
import { linkedPassages } from '../../../site/subjects/core/comparison/links';
import { linesToShow } from '../../../site/subjects/core/comparison/short-lines';
import { topLines } from '../../../site/subjects/core/comparison/top-lines';
import type { ChangedLine, Passage } from '../../../site/subjects/core/document';
import type { ContentChange } from '../../../site/subjects/core/model';
import { watchedParts } from '../../../site/subjects/core/watched';
import { currentContent } from '../../core/approval';
import { approvedBaselineFor, type Baseline, baselineBetween } from '../../core/content/baselines';
import { currentFields, fieldChanges } from '../../core/content/fields';
import { changesUrl, closingContent } from '../../core/content/page-versions';
import type { ChangesSinceRequest } from '../../core/content/seen';
import type { Approval } from '../../core/model';
import { editorsOf } from '../../core/turns/edit-state';
import { changeSentences, headingWithVersion, type ShownChange } from './changed';
import { comparedParts, partsNotCoveredBy } from './compared';

const GAPS = {
  unknown: 'Baton can’t show what changed. Read the whole text.',
  'too-much': 'Too much changed to list. Read the whole text.',
};

/** The changes since one baseline, before two baselines share their room. */
export type ChangesSince = Pick<
  ChangeSection,
  'heading' | 'approved' | 'editedBy' | 'url' | 'isUnchanged' | 'passages' | 'notes'
> & {
  /** Of the short fields. */
  readonly changes: readonly ContentChange[];
  readonly lines: readonly ChangedLine[];
  /** The number of lines that the record doesn't have, and the checksums of the first few. */
  readonly unlisted: number;
  readonly next?: readonly string[];
};

/** `passages` is set if the baseline was just compared, and has all of its lines. */
type Compared = {
  readonly baseline?: Baseline;
  readonly passages?: readonly Passage[];
  readonly version?: number;
  readonly isOutside?: boolean;
};

/** A file may belong to an internal comment. */
export const isShownOutside = ({ terms }: Approval, part: string): boolean =>
  part !== 'attachment' && watchedParts(terms.changes.parts).includes(part);

/** The sections of a card, from what the record stores. `approval` is the reader's view of it. */
export function sectionsFor(
  approval: Approval,
  change: ShownChange | undefined,
  { id, isOutside }: { readonly id: PersonId; readonly isOutside?: boolean },
): readonly ChangeSection[] {
  if (isOutside) return change?.isSinceAsked ? [headingOnly(change)] : [];
  const { version } = currentContent(approval);
  const both = withoutRepeats(
    change && sinceAsked(approval, change, { baseline: baselineBetween(approval, change.from), version }),
    sinceLastApproval(approval, id),
  );
  return withTopLines(approval, both);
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
  const url = changesUrl(approval.subject, fromVersion, version);
  const change = { heading: 'What changed', changes, url, isSinceAsked: false };
  return withTopLines(approval, [sinceAsked(approval, change, { baseline, version })]);
}

/** The last editor comes first. */
export const namedEditorsOf = (approval: Approval): readonly PersonId[] =>
  editorsOf(approval)
    .map(({ id }) => id)
    .toReversed();

function editedBy(approval: Approval, { isOutside }: Compared): ChangeSection['editedBy'] {
  const editors = isOutside ? [] : namedEditorsOf(approval);
  return editors.length === 0 ? undefined : editors;
}

/** The sections share the room for the most important lines. */
function withTopLines({ subject }: Approval, both: readonly ChangesSince[]): readonly ChangeSection[] {
  const top = topLines(both.flatMap(({ lines }) => lines));
  const shown = linkedPassages(linesToShow(top), subject);
  return both.map(({ changes, lines, unlisted, next: _, notes, ...section }) => {
    const passages = shown.filter((_, index) => lines.some((line) => line === top[index]));
    const more = unlisted + lines.length - passages.length;
    const rest = `${passages.length > 0 ? 'and ' : ''}${more} more ${more === 1 ? 'change' : 'changes'}`;
    return {
      ...section,
      sentences: changeSentences({ changes }),
      passages,
      notes: more > 0 ? [rest, ...notes] : notes,
    };
  });
}

/** Undefined if the record has no comparison of its current content with an earlier approval. */
export function sinceLastApproval(approval: Approval, reader: PersonId): ChangesSince | undefined {
  const { digest, version } = currentContent(approval);
  const baseline = approvedBaselineFor(approval, reader);
  return baseline?.to === digest ? sinceApproved(approval, { reader, baseline, version }) : undefined;
}

/** For places that have no small print for the version. */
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
  const both = withoutRepeats(asked, approved);
  return {
    sections: both.map(({ changes, lines: _, unlisted: __, ...rest }) => ({
      ...rest,
      sentences: changes.map(briefChangeText),
    })),
    count: both.reduce((sum, { changes, lines }) => sum + changes.length + lines.length, 0),
  };
}

export function sinceAsked(approval: Approval, change: ShownChange, compared: Compared): ChangesSince {
  const { heading, from } = change;
  const { baseline, isOutside } = compared;
  const stored = isOutside ? [] : change.changes;
  if (baseline !== undefined) {
    const fields = stored.filter(({ extent }) => extent === undefined);
    return { heading, editedBy: editedBy(approval, compared), ...listed(approval, { ...compared, baseline }, fields) };
  }
  // A record without baselines has only its stored sentences.
  const isLost = approval.baselines !== undefined && from !== undefined && !isOutside;
  const notes = isLost ? [GAPS.unknown] : [];
  return {
    heading,
    editedBy: editedBy(approval, compared),
    url: isLost ? undefined : change.url,
    changes: stored,
    lines: [],
    passages: [],
    unlisted: 0,
    notes,
  };
}

export function sinceApproved(
  approval: Approval,
  compared: Compared & { baseline: Baseline; reader: PersonId },
): ChangesSince | undefined {
  const { baseline, isOutside } = compared;
  const { approved, content } = baseline;
  if (approved === undefined) return undefined;
  const shown = currentFields(approval).filter(({ part }) => approved.fields.some((each) => each.part === part));
  const fields = fieldChanges(approved.fields, shown);
  const { notes, ...rest } = listed(approval, compared, isOutside ? [] : fields);
  const unwatched = partsNotCoveredBy(approval, approved.policy);
  const isChanged = baseline.changes.length + fields.length > 0;
  const since = `since ${content.version === undefined ? 'it' : `version ${content.version}`} was approved`;
  const parts = comparedParts(approval, approved.policy);
  if (!isChanged && parts === undefined) return undefined;
  return {
    ...rest,
    heading: isChanged ? `Changed ${since}` : `Same ${parts} as approved`,
    approved: isOutside ? undefined : approvedAsReadBy(approved, compared.reader),
    notes: unwatched.length === 0 ? notes : [...notes, `That approval didn’t cover the ${list(unwatched)}.`],
    editedBy: isChanged ? editedBy(approval, compared) : undefined,
    isUnchanged: !isChanged,
  };
}

const approvedAsReadBy = (
  { by, others, at }: NonNullable<Baseline['approved']>,
  reader: PersonId,
): ChangeSection['approved'] => ({
  by: by.filter((each) => each !== reader),
  others,
  at,
  isByReader: by.includes(reader) || undefined,
});

/** `fields` are changes to the fields that requests show, which need not be watched. */
function listed(
  approval: Approval,
  { baseline, passages, version, isOutside }: Compared & { baseline: Baseline },
  fields: readonly ContentChange[],
): Omit<ChangesSince, 'heading'> {
  const { content, changes, texts, lines, count, gap, isVerified } = baseline;
  const short = changes.filter(({ part }) => !texts.includes(part) && (!isOutside || isShownOutside(approval, part)));
  return {
    url: isVerified && !isOutside ? changesUrl(approval.subject, content.version, version) : undefined,
    changes: [...short, ...fields.filter(({ part }) => !changes.some((each) => each.part === part))],
    lines,
    passages: passages ?? [],
    unlisted: passages ? 0 : count - lines.length,
    next: passages ? undefined : baseline.next,
    notes: gap ? [GAPS[gap]] : [],
  };
}

/** A change since the reader was asked isn't listed again under the approval. */
function withoutRepeats(asked: ChangesSince | undefined, approved: ChangesSince | undefined): readonly ChangesSince[] {
  if (asked === undefined || approved === undefined) return [asked ?? approved ?? []].flat();
  const keyOf = (line: ChangedLine | string) => (typeof line === 'string' ? line : checksumOfLine(line));
  const [shown = [], all = []] = [asked, approved].map(({ lines, next = [] }) => [...lines, ...next]);
  const left = without(all, shown, keyOf);
  const lines = left.filter((each) => typeof each !== 'string');
  const unlisted = approved.unlisted - (approved.next?.length ?? 0) + left.length - lines.length;
  const changes = without(approved.changes, asked.changes, briefChangeText);
  const isSame = left.length + changes.length === 0 && approved.unlisted <= asked.unlisted;
  const hasChanges = approved.lines.length + approved.changes.length > 0;
  const rest =
    isSame && hasChanges ? { unlisted: 0, notes: ['See the changes above.', ...approved.notes] } : { unlisted };
  const passages = isSame ? [] : without(approved.passages, asked.passages, plainPassage);
  return [asked, { ...approved, editedBy: undefined, lines, changes, passages, ...rest }];
}

/** Each shown change stands for one repeat, because the same edit can be made in several places. */
function without<T>(all: readonly T[], shown: readonly T[], textOf: (each: T) => string): readonly T[] {
  const counts = new Map<string, number>();
  for (const text of shown.map(textOf)) counts.set(text, (counts.get(text) ?? 0) + 1);
  return all.filter((each) => {
    const left = counts.get(textOf(each)) ?? 0;
    counts.set(textOf(each), left - 1);
    return left <= 0;
  });
}
