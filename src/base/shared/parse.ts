import { type InputIssue, InvalidInputError, NewerFormatError, UnreadableError } from './errors';

/** The parts of a zod issue that Baton puts into words. */
type Issue = {
  code?: string | undefined;
  path: readonly PropertyKey[];
  message: string;
  /** The type of a value that is too large or too small: `string`, `array` or `number`. */
  origin?: string;
  minimum?: number | bigint;
  maximum?: number | bigint;
  format?: string;
  expected?: unknown;
  values?: readonly unknown[];
  /** Allowed values of a union's discriminator. */
  options?: readonly unknown[];
  /** Unknown members. */
  keys?: readonly string[];
  /** The issues of each variant of a union. */
  errors?: readonly (readonly Issue[])[];
};
type Schema<T> = {
  safeParse(value: unknown): { success: true; data: T } | { success: false; error: { issues: readonly Issue[] } };
};

/** Parses input from people and other apps. The error names each invalid field. */
export function parseOrThrow<T>(schema: Schema<T>, value: unknown, what: string): T {
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  throw new InvalidInputError(what, toIssues(parsed.error.issues, value));
}

/** Parses stored data and responses from other services, which the caller cannot correct. */
export function readOrThrow<T>(schema: Schema<T>, value: unknown, what: string): T {
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  const { issues } = parsed.error;
  if (issues.some((issue) => isAboutNewerFormat(issue, value))) throw new NewerFormatError(what, toIssues(issues));
  throw new UnreadableError(what, toIssues(issues));
}

/** Everything that Baton stores has the number of its format in `v`. */
function isAboutNewerFormat({ path, values, errors = [] }: Issue, parsed: unknown): boolean {
  const found = valueAt(parsed, path);
  const isUnion = errors.length > 0;
  if (isUnion) return errors.every((issues) => issues.some((issue) => isAboutNewerFormat(issue, found)));
  if (path.at(-1) !== 'v' || values === undefined) return false;
  return typeof found === 'number' && values.every((known) => found > Number(known));
}

/** With the `input` that was parsed, a member that is left out is told apart from one of the wrong type. */
export function toIssues(issues: readonly Issue[], input?: unknown): InputIssue[] {
  // One more than the limit is taken, so that `cutIssues` can tell that some are left out.
  const found = issues.slice(0, MAX_ISSUES + 1).flatMap((issue) => {
    if (isMissing(issue, input)) return [{ field: toPath(issue.path), problem: 'is missing' }];
    if (issue.keys === undefined) return [{ field: toPath(issue.path), problem: toProblem(issue) }];
    return issue.keys.slice(0, MAX_ISSUES + 1).map((key) => ({
      field: toPath([...issue.path, truncateKey(key)]),
      problem: 'is not known here',
    }));
  });
  return cutIssues(found);
}

function isMissing({ path, expected, message }: Issue, input: unknown): boolean {
  const key = path.at(-1);
  if (key === undefined || expected === undefined || hasOwnWords(message)) return false;
  const parent = valueAt(input, path.slice(0, -1));
  return typeof parent === 'object' && parent !== null && valueAt(parent, [key]) === undefined;
}

const valueAt = (value: unknown, path: Issue['path']): unknown =>
  path.reduce<unknown>((parent, key) => Object(parent)[key], value);

/** Our own messages start with "must". */
const hasOwnWords = (message: string): boolean => message.startsWith('must ');

/** Caps the number of reported issues. The wrong kind of file can produce one per entry, too many for a response. */
export const MAX_ISSUES = 100;

export const cutIssues = (issues: readonly InputIssue[]): InputIssue[] =>
  issues.length <= MAX_ISSUES
    ? [...issues]
    : [...issues.slice(0, MAX_ISSUES), { field: 'value', problem: 'has more problems than these' }];

/** Keys come from the sender and can be any length, so long ones are truncated. */
export const truncateKey = (key: string) => (key.length > MAX_KEY_CHARS ? `${key.slice(0, MAX_KEY_CHARS)}…` : key);
const MAX_KEY_CHARS = 50;

/** Writes a path as in `steps[0].name`. The empty path, which is the whole input, is called `value`. */
export const toPath = (path: readonly PropertyKey[]): string => path.reduce<string>(appendToPath, '') || 'value';

function appendToPath(path: string, part: PropertyKey): string {
  if (typeof part === 'number') return `${path}[${part}]`;
  return path === '' ? String(part) : `${path}.${String(part)}`;
}

/** zod's names of types, in words for someone who has the file or the request in front of them. */
const TYPE_WORDS: Readonly<Record<string, string>> = {
  string: 'text in quotes',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  array: 'a list in [ ]',
  tuple: 'a list in [ ]',
  object: 'names and values in { }',
  record: 'names and values in { }',
};

/** Returns the text that follows the field's name. */
function toProblem({ message, expected, values, options, minimum, maximum, origin, format }: Issue): string {
  if (hasOwnWords(message)) return message;
  const typeWords = typeof expected === 'string' ? entryOf(TYPE_WORDS, expected) : undefined;
  if (typeWords !== undefined) return `must be ${typeWords}`;
  const allowedValues = values ?? options;
  if (allowedValues !== undefined) return `must be ${toChoices(allowedValues)}`;
  if (minimum === 1 && origin === 'string') return 'must not be empty';
  if (minimum !== undefined) return `must ${withUnit('at least', minimum, origin)}`;
  if (maximum !== undefined) return `must ${withUnit('at most', maximum, origin)}`;
  return format === undefined || format === 'regex' ? 'is not valid' : `is not a valid ${format}`;
}

/** A single number is called one, because it may have been written in quotes. */
function toChoices(values: readonly unknown[]): string {
  const [first] = values;
  if (values.length !== 1) return `one of ${values.join(', ')}`;
  return typeof first === 'number' ? `the number ${first}` : String(first);
}

const UNIT: Readonly<Record<string, string>> = { string: 'characters', array: 'entries' };

function withUnit(bound: string, limit: number | bigint, origin = ''): string {
  const unit = UNIT[origin];
  return unit === undefined ? `be ${bound} ${limit}` : `have ${bound} ${limit} ${unit}`;
}

/** Makes a type inferred from a schema read-only at every depth. */
export type DeepReadonly<T> = unknown extends T
  ? T
  : T extends string | number | boolean
    ? T
    : { readonly [K in keyof T]: DeepReadonly<T[K]> };

type Json = Readonly<Record<string, unknown>>;

/** Returns the value if it is an object, and an empty object otherwise. */
export const asRecord = (value: unknown): Json =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Json) : {};

/** Checks an untrusted key. Inherited members, such as `constructor`, don't count. */
export const isKeyOf = <Table extends object>(table: Table, key: string): key is string & keyof Table =>
  Object.hasOwn(table, key);

export const entryOf = <T>(table: Readonly<Record<string, T>>, key: string | undefined): T | undefined =>
  key !== undefined && isKeyOf(table, key) ? table[key] : undefined;

export const pick = <T, Key extends keyof T>(source: T, keys: readonly Key[]): Pick<T, Key> =>
  Object.fromEntries(keys.map((key) => [key, source[key]])) as Pick<T, Key>;
