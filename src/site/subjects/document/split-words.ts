const segmenter = new Intl.Segmenter('en', { granularity: 'word' });

const CHUNK_CHARS = 200;
const OVERLAP_SEGMENTS = 3;
const SPACE_OR_PLAIN_WORD = /^(?:\s+|\w+)$/;
const HALF_CHARACTER_AT_END = /(?<=.)[\ud800-\udbff]$/;

/** Splits a text in any script into words, spaces, and punctuation. The segmenter is slow, so plain words skip it. */
export const splitWords = (text: string): readonly string[] =>
  (text.match(/\s+|\S+/g) ?? []).flatMap((token) => (SPACE_OR_PLAIN_WORD.test(token) ? token : [...segmentsOf(token)]));

/** A long text is slow to segment at once. A chunk's last words may be cut, so they are left for the next chunk. */
function* segmentsOf(text: string): Generator<string> {
  for (let start = 0; start < text.length; ) {
    const chunk = text.slice(start, start + CHUNK_CHARS).replace(HALF_CHARACTER_AT_END, '');
    const segments = Array.from(segmenter.segment(chunk), ({ segment }) => segment);
    const isLastChunk = start + chunk.length === text.length;
    const words = isLastChunk ? segments : segments.slice(0, Math.max(1, segments.length - OVERLAP_SEGMENTS));
    start += words.join('').length;
    yield* words;
  }
}

export const isWord = (text: string): boolean => /[\p{L}\p{N}]/u.test(text);
