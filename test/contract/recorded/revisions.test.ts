import { describe, expect, it } from 'vitest';
import { linesToStore } from '../../../src/site/subjects/core/comparison/short-lines';
import { topLines } from '../../../src/site/subjects/core/comparison/top-lines';
import type { Passage, Piece } from '../../../src/site/subjects/core/document';
import { compared } from '../../site/subjects/document/given-document';
import { lacksRecordings, readRecordings } from '../../support/recordings';

const REVISIONS = readRecordings<{ before: string; after: string }>('revisions').map(({ body }) => {
  const comparison = compared(body.before, body.after);
  return { ...comparison, shown: linesToStore(topLines(comparison.lines)) };
});
const LISTED = REVISIONS.filter(({ isTooMuch }) => !isTooMuch);

/** The words of each marked piece. A link's target has none. */
const markedWords = ({ pieces }: Passage, side: Piece['mark']): string[][] =>
  pieces
    .filter(({ mark }) => mark === side)
    .map(({ text }) => text.replace(/(?:https?:|^[/#])\S+/g, '').match(/[\p{L}\p{N}]+/gu) ?? []);

const addsSentence = (line: Passage) =>
  markedWords(line, 'added').flat().length >= markedWords(line, 'removed').flat().length + 8;

const tenInARow = (passages: readonly Passage[], side: Piece['mark']) =>
  passages
    .flatMap((each) => markedWords(each, side))
    .flatMap((words) => words.slice(9).map((_, at) => words.slice(at, at + 10).join()));

const shareOf = <T>(all: readonly T[], isFault: (each: T) => boolean) => all.filter(isFault).length / all.length;

describe.skipIf(lacksRecordings)('recorded revisions', () => {
  it('shows an added sentence in nine of ten messages that have to choose', () => {
    const choosing = LISTED.filter(({ lines }) => lines.length > 5 && lines.some(addsSentence));

    expect(shareOf(choosing, ({ shown }) => !shown.some(addsSentence))).toBeLessThanOrEqual(0.1);
  });

  it('cuts no changed word in nine of ten messages that list every change', () => {
    const complete = LISTED.filter(({ lines }) => lines.length <= 5);

    expect(shareOf(complete, ({ shown }) => shown.some(({ isCut }) => isCut))).toBeLessThanOrEqual(0.1);
  });

  it('marks ten words in a row as both removed and added in at most ten revisions', () => {
    const repeating = REVISIONS.filter(({ passages }) => {
      const removed = new Set(tenInARow(passages, 'removed'));
      return tenInARow(passages, 'added').some((words) => removed.has(words));
    });

    expect(repeating.length).toBeLessThanOrEqual(10);
  });

  it('stores under 2 KB of lines', () => {
    expect(Math.max(...REVISIONS.map(({ shown }) => Buffer.byteLength(JSON.stringify(shown))))).toBeLessThan(2_000);
  });
});
