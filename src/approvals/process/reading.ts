import type { PersonId } from '../../base/shared/brand';
import { plural } from '../../base/shared/format';
import { inParallelUpTo } from '../../base/shared/parallel';
import { withoutErased } from '../../site/people/core/erasure';
import { fingerprintWithSameScheme } from '../../site/subjects/content/fingerprint';
import { ATTACHMENT } from '../../site/subjects/core/attachments';
import { partName } from '../../site/subjects/core/change-text';
import { type ChangeSection, sectionsAsReadBy } from '../../site/subjects/core/comparison/change-section';
import { linkedDocument, linkedPassages } from '../../site/subjects/core/comparison/links';
import type { Block, Document } from '../../site/subjects/core/document';
import type { SubjectContent, SubjectState } from '../../site/subjects/core/model';
import { personToken, splitAtPeople } from '../../site/subjects/core/person-token';
import { allWatchedParts, watchedParts } from '../../site/subjects/core/watched';
import { documentOf } from '../../site/subjects/document/document';
import { isRichTextPart, shownTreeOf } from '../../site/subjects/earlier/copies';
import type { ChangedText } from '../../site/subjects/earlier/earlier-content';
import { currentContent } from '../core/approval';
import { type BaselineSource, earlierBaselineFor, knownContents } from '../core/content/baselines';
import { editsIn } from '../core/content/own-writes';
import { isShownOutside } from '../core/content/watch-policy';
import { toSingleLine } from '../core/fields/field-text';
import type { Approval } from '../core/model';
import type { Seat } from '../core/steps/seat';
import { fieldsNaming } from '../core/steps/seat';
import { changeFor, type ShownChange, SINCE_ASKED } from '../notify/words/changed';
import { includedSentence } from '../notify/words/included';
import { type ChangesSince, sinceAsked, sinceDecided, wholeSections } from '../notify/words/sections';
import type { Baselines, ReadContent } from './baselines';

/**
 * Builds the full text that a person reads before deciding, with two comparisons: what has changed since they were
 * asked, and since the last approval. A digest is the hash that identifies one state of the content.
 */

export type Reader = {
  readonly id: PersonId;
  readonly seat?: Seat;
  /** Set for a reader who can't open the subject. They see changes only from content that they were shown. */
  readonly outside?: { wasShown(digest: string): Promise<boolean> };
};

/** Everything that one person reads before deciding. People appear as tokens. */
export type Reading = {
  /** Identifies what was read, in the approval's scheme. */
  readonly digest: string;
  /** The watched parts, without the title. */
  readonly text: Document;
  readonly sections: readonly ChangeSection[];
  /** Says which included pages Baton doesn't check. */
  readonly included?: string;
  /** The number of changes. */
  readonly count: number;
};

/** Compares anew, because a record keeps only five lines of each baseline. The caller checks the reader's access. */
export function createReading({ baselines }: { baselines: Pick<Baselines, 'findSource' | 'compare'> }) {
  async function read(approval: Approval, state: SubjectState, reader: Reader): Promise<Reading> {
    const content = fingerprintWithSameScheme(approval.basis, state.content, approval.terms.changes);
    const asked = await compareSinceAsked(approval, { state, content }, reader);
    const decided = await compareSinceDecided(approval, { state, content }, reader);
    const { sections, count } = wholeSections(asked, decided);
    const reading = {
      digest: content.digest,
      text: textOf(approval, state.content, reader),
      included: includedSentence(content.parts.body?.included),
      sections: sectionsAsReadBy(sections, reader.id),
      count,
    };
    return reader.outside ? reading : withLinks(reading, state);
  }

  async function compareSinceAsked(
    approval: Approval,
    read: ReadContent,
    reader: Reader,
  ): Promise<ChangesSince | undefined> {
    const { outside } = reader;
    const change = changeToShow(approval, read, reader);
    if (change === undefined) return undefined;
    const from = outside ? await findFirstShown(approval, change, read, outside) : change.from;
    const source = from === undefined ? undefined : await baselines.findSource(approval, from, read.state);
    // With nothing to compare, mention only a recorded edit. One that the record ignores may predate the request.
    if (source === undefined && outside && !recordedChangeFor(approval, reader)?.isSinceAsked) return undefined;
    const compared = source && (await compare(approval, source, read, reader));
    return sinceAsked(approval, change, { ...compared, version: read.content.version, outsider: outside && reader.id });
  }

  async function compareSinceDecided(
    approval: Approval,
    read: ReadContent,
    reader: Reader,
  ): Promise<ChangesSince | undefined> {
    const { id, outside } = reader;
    const source = earlierBaselineFor(approval, id);
    if (source === undefined) return undefined;
    if (outside && !(await outside.wasShown(source.content.digest))) return undefined;
    const compared = await compare(approval, source, read, reader);
    return sinceDecided(approval, {
      ...compared,
      reader: id,
      version: read.content.version,
      outsider: outside && id,
    });
  }

  async function compare(approval: Approval, source: BaselineSource, read: ReadContent, { id, outside }: Reader) {
    const { baseline, texts } = await baselines.compare(approval, source, read);
    const shown = outside ? texts.flatMap((each) => forOutside(approval, id, each)) : texts;
    const gap = shown.find((each) => each.gap === 'unknown')?.gap;
    return {
      baseline: { ...baseline, gap, lines: shown.flatMap(({ lines }) => lines) },
      passages: shown.flatMap(({ passages }) => passages),
    };
  }

  return { read };
}

const withLinks = (reading: Reading, { subject }: SubjectState): Reading => ({
  ...reading,
  text: linkedDocument(reading.text, subject),
  sections: reading.sections.map((each) => ({ ...each, passages: linkedPassages(each.passages, subject) })),
});

/** Of changed files, an outside reader learns only the number. */
function forOutside(approval: Approval, reader: PersonId, text: ChangedText): readonly ChangedText[] {
  if (text.change.part !== ATTACHMENT) return isShownOutside(approval, reader, text.change.part) ? [text] : [];
  const pieces = [{ text: plural(text.lines.length, '# file changed', '# files changed') }];
  const lines = text.lines.slice(0, 1).map(({ where, rank }) => ({ where, rank, pieces }));
  return [{ ...text, lines, passages: lines }];
}

const recordedChangeFor = (approval: Approval, { id, seat, outside }: Reader): ShownChange | undefined =>
  seat && changeFor(approval, seat, id, outside !== undefined);

/** The change that the record has for this reader, extended by any edit that it doesn't have, such as a minor one. */
function changeToShow(approval: Approval, { content }: ReadContent, reader: Reader): ShownChange | undefined {
  const { seat } = reader;
  const recorded = recordedChangeFor(approval, reader);
  const { digest } = currentContent(approval);
  if (seat === undefined || content.digest === digest || approval.terms.changes.onChange === 'ignore') return recorded;
  // A different digest isn't always an edit: Baton's own label changes it too.
  if (approval.changed === undefined && editsIn(approval, content).length === 0) return recorded;
  return { heading: SINCE_ASKED, changes: [], ...recorded, isSinceAsked: true, from: recorded?.from ?? digest };
}

/** The digest of earlier content that an outside reader was shown. They may have opened their link after some edits. */
async function findFirstShown(
  approval: Approval,
  { from }: ShownChange,
  { content }: ReadContent,
  outside: NonNullable<Reader['outside']>,
): Promise<string | undefined> {
  const all = new Set([from ?? [], knownContents(approval).map(({ digest }) => digest)].flat());
  const earlier = [...all].filter((digest) => digest !== content.digest);
  const shown = await inParallelUpTo(earlier.length || 1, earlier, (digest) => outside.wasShown(digest));
  return earlier[shown.indexOf(true)];
}

/** The watched parts as one document. Leaves out the title, and the fields that only name the reader as an approver. */
function textOf(approval: Approval, content: SubjectContent, { id, outside }: Reader): Document {
  // Anyone who can open the subject has the implied fields in their request already.
  const parts = [...new Set(allWatchedParts(approval.terms.changes))]
    .filter((part) => outside || watchedParts(approval.terms.changes.parts).includes(part))
    .filter((part) => part !== 'title' && part !== 'summary' && Object.hasOwn(content.parts, part))
    .filter((part) => !outside || isShownOutside(approval, id, part))
    .filter((part) => !fieldsNaming(approval, id).includes(part));
  const nameOf = (part: string) => content.names?.[part] ?? partName({ part });
  const plainParts = parts.filter((part) => !isRichTextPart(content, part) && content.parts[part] !== '');
  const richParts = parts.filter((part) => isRichTextPart(content, part));
  const fields = plainParts.map((part) =>
    toBlock('text', `${nameOf(part)}: ${toSingleLine(content.parts[part] ?? '')}`),
  );
  const texts = richParts.flatMap((part) => {
    const blocks = documentOf(shownTreeOf(content, part));
    const needsHeading = blocks.length > 0 && (richParts.length > 1 || (part !== 'body' && part !== 'description'));
    return needsHeading ? [{ ...toBlock('heading', nameOf(part)), level: 1 }, ...blocks] : blocks;
  });
  // An outside reader has seen no excerpt, so the text comes first.
  return withoutErased(outside ? [...texts, ...fields] : [...fields, ...texts], content.erased);
}

function toBlock(kind: Block['kind'], text: string): Block {
  const runs = splitAtPeople(text)
    .filter((piece) => piece !== '')
    .map((piece) =>
      typeof piece === 'string' ? { text: piece } : { text: personToken(piece.person), is: 'person' as const },
    );
  return { kind, cells: [{ runs }] };
}

export type ReadingService = ReturnType<typeof createReading>;
