import { type InputIssue, InvalidInputError } from './errors';
import { toPath, truncateKey } from './parse';
import { err, ok, type Result } from './result';

/** Maximum list lengths, by property name. They let a refusal state the limit that applies. */
export type ListLimits = Readonly<Record<string, number>>;

/** How many of a space's existing pages one run takes, in all and on one day. */
export const RUN_LIMITS = { pages: 2_000, perDay: 50 } as const;

type SizeOptions = { readonly limits?: ListLimits; readonly maxValues?: number };

/** These bounds are far above any valid input. They keep a schema from running out of time or stack. */
const MAX_DEPTH = 32;
const MAX_ENTRIES = 10_000;
const MAX_VALUES = 30_000;
/** A deeper path would make the refusal hard to read. */
const SHOWN_DEPTH = 3;

type Oversize = Pick<InputIssue, 'problem'> & { readonly path: readonly (string | number)[] };

const count = (number: number): string => number.toLocaleString('en-US');

/** Checks the size of external JSON before its contents are validated. Stops at the first exceeded limit. */
export function findOversize(json: unknown, { limits = {}, maxValues = MAX_VALUES }: SizeOptions = {}) {
  const path: (string | number)[] = [];
  let values = 0;
  const here = (problem: string): Oversize => ({ path: path.slice(0, SHOWN_DEPTH), problem });

  function visit(value: unknown): Oversize | undefined {
    if (typeof value !== 'object' || value === null) return undefined;
    const isList = Array.isArray(value);
    const found = measure(isList ? value.length : Object.keys(value).length);
    return found ?? visitEach(isList ? value.entries() : Object.entries(value));
  }

  function measure(size: number): Oversize | undefined {
    if (path.length >= MAX_DEPTH) return here(`must be nested at most ${MAX_DEPTH} levels deep`);
    if (size > MAX_ENTRIES) {
      const limit = new Map(Object.entries(limits)).get(String(path.at(-1))) ?? MAX_ENTRIES;
      return here(`must have at most ${count(limit)} entries`);
    }
    values += size;
    return values > maxValues
      ? { path: [], problem: `must have at most ${count(maxValues)} values in all` }
      : undefined;
  }

  function visitEach(entries: Iterable<readonly [string | number, unknown]>): Oversize | undefined {
    for (const [key, member] of entries) {
      path.push(key);
      const found = visit(member);
      if (found !== undefined) return found;
      path.pop();
    }
    return undefined;
  }

  return visit(json);
}

const shortPath = (path: readonly (string | number)[]): string =>
  path.length === 0 ? '' : toPath(path.map((part) => (typeof part === 'string' ? truncateKey(part) : part)));

/** Call this before passing unbounded input to a schema. */
export function throwIfOversized(value: unknown, what: string, options?: SizeOptions): void {
  const found = findOversize(value, options);
  if (found !== undefined)
    throw new InvalidInputError(what, [{ field: shortPath(found.path) || what, problem: found.problem }]);
}

/**
 * Parses JSON from files and scripts, and checks its size. The error completes a sentence about the input, as in
 * "… must be JSON".
 */
export function parseBoundedJson(text: string, options?: SizeOptions): Result<unknown, string> {
  if (text.includes('\uFFFD')) {
    return err('must be UTF-8, but characters were lost. Save or send it again with the encoding UTF-8');
  }
  try {
    // Windows PowerShell and Notepad write a byte order mark.
    const json: unknown = JSON.parse(text.replace(/^\uFEFF/, ''));
    const found = findOversize(json, options);
    if (found === undefined) return ok(json);
    return err(found.path.length === 0 ? found.problem : `is too large: “${shortPath(found.path)}” ${found.problem}`);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return err(`must be JSON: ${error.message}`);
  }
}
