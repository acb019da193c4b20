import { type InputIssue, InvalidInputError } from './errors';
import { toPath, truncateKey } from './parse';
import { err, ok, type Result } from './result';
import { hasLostCharacters, isMisreadUtf16 } from './text/encoding';

/**
 * Refuses JSON from outside that is too deep or too large, before a schema parses it. The check stops at the first
 * exceeded bound and says where that is. The exact limits of each input are left to its schema.
 */

/**
 * The schema's maximum list lengths, by property name. They aren't enforced here: they only let the refusal of a list
 * beyond `MAX_ENTRIES` state the limit that really applies.
 */
export type ListLimits = Readonly<Record<string, number>>;

/** When approvals are started on a space's existing pages: how many pages one run takes, in all and on one day. */
export const RUN_LIMITS = { pages: 2_000, perDay: 50 } as const;

type SizeOptions = { readonly limits?: ListLimits; readonly maxValues?: number };

/** These bounds are far above any valid input. They keep a schema from running out of time or stack. */
const MAX_DEPTH = 32;
const MAX_ENTRIES = 10_000;
const MAX_VALUES = 30_000;
/** A deeper path would make the refusal hard to read. */
const SHOWN_DEPTH = 3;

type Oversize = Pick<InputIssue, 'problem'> & { readonly path: readonly (string | number)[] };

const formatCount = (number: number): string => number.toLocaleString('en-US');

/** Checks the size of external JSON before its contents are validated. Stops at the first exceeded limit. */
export function findOversize(json: unknown, { limits = {}, maxValues = MAX_VALUES }: SizeOptions = {}) {
  const path: (string | number)[] = [];
  let totalValues = 0;
  const oversizeHere = (problem: string): Oversize => ({ path: path.slice(0, SHOWN_DEPTH), problem });

  function visit(value: unknown): Oversize | undefined {
    if (typeof value !== 'object' || value === null) return undefined;
    const isList = Array.isArray(value);
    const oversize = checkBounds(isList ? value.length : Object.keys(value).length);
    return oversize ?? visitEach(isList ? value.entries() : Object.entries(value));
  }

  function checkBounds(size: number): Oversize | undefined {
    if (path.length >= MAX_DEPTH) return oversizeHere(`must be nested at most ${MAX_DEPTH} levels deep`);
    if (size > MAX_ENTRIES) {
      const limit = new Map(Object.entries(limits)).get(String(path.at(-1))) ?? MAX_ENTRIES;
      return oversizeHere(`must have at most ${formatCount(limit)} entries`);
    }
    totalValues += size;
    if (totalValues <= maxValues) return undefined;
    return { path: [], problem: `must have at most ${formatCount(maxValues)} values in all` };
  }

  function visitEach(entries: Iterable<readonly [string | number, unknown]>): Oversize | undefined {
    for (const [key, member] of entries) {
      path.push(key);
      const oversize = visit(member);
      if (oversize !== undefined) return oversize;
      path.pop();
    }
    return undefined;
  }

  return visit(json);
}

function shortPath(path: Oversize['path']): string {
  if (path.length === 0) return '';
  return toPath(path.map((part) => (typeof part === 'string' ? truncateKey(part) : part)));
}

/** Call this before passing unbounded input to a schema. */
export function throwIfOversized(value: unknown, what: string, options?: SizeOptions): void {
  const oversize = findOversize(value, options);
  if (oversize !== undefined)
    throw new InvalidInputError(what, [{ field: shortPath(oversize.path) || what, problem: oversize.problem }]);
}

/**
 * Parses JSON from files and scripts, and checks its size. The error completes a sentence about the input, as in
 * "… must be JSON".
 */
export function parseBoundedJson(text: string, options?: SizeOptions): Result<unknown, string> {
  if (hasLostCharacters(text) || isMisreadUtf16(text)) {
    return err('must be UTF-8, but characters were lost. Save or send it again with the encoding UTF-8');
  }
  try {
    // Windows PowerShell and Notepad write a byte order mark.
    const json: unknown = JSON.parse(text.replace(/^\uFEFF/, ''));
    const oversize = findOversize(json, options);
    if (oversize === undefined) return ok(json);
    return err(
      oversize.path.length === 0 ? oversize.problem : `is too large: “${shortPath(oversize.path)}” ${oversize.problem}`,
    );
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return err(`must be JSON: ${error.message}`);
  }
}
