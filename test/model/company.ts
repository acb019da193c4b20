/** The people, the spaces, and the subject of every story. */

/**
 * Rita requests. Ben and Cleo approve. Tom is a colleague, Ben's delegate, and the target of escalations. Sam administers
 * the space OTHER, and Ada administers Jira. Eve is an email address. Oli has an account without access, and Pat is an
 * address without an account. Both are at a domain from which a step may ask outsiders.
 */
export const PEOPLE = ['rita', 'ben', 'cleo', 'tom', 'sam', 'ada', 'eve', 'oli', 'pat'] as const;
export type Person = (typeof PEOPLE)[number];
export type Space = 'HOME' | 'OTHER';

export const ROLE: Record<Space, readonly Person[]> = { HOME: ['ben', 'cleo'], OTHER: ['tom'] };
export const DAY = 1_440;

/** What the subject's fields say about people. */
export const INVOLVED = { assignee: 'tom', 'last-editor': 'cleo' } as const;
/** The manager of each person who reports in a story about the reporter. */
export const MANAGERS: Partial<Record<Person, Person>> = { oli: 'ben', tom: 'cleo', ada: 'ben' };
/** The owner of a definition for the portal. */
export const OWNER = 'sam';

export const PAGE_OWNER = 'sam';

/** The author of a page's version. */
export type Editor = Person | 'app' | 'guest';
export const isMember = (editor: Editor): editor is Person => editor !== 'app' && editor !== 'guest';

/**
 * The kinds of edit: of the title, of a page's text without notifying watchers, of white space, of a custom field, of
 * an attached file, and of a number that no definition names. `small`, `large`, and `huge` add a sum to the field Amount.
 * Each flips one bit of the content, so a second edit of a kind goes back.
 */
export const EDITS = {
  title: 1,
  minor: 2,
  spaces: 4,
  field: 8,
  file: 16,
  number: 32,
  small: 64,
  large: 128,
  huge: 256,
} as const;
export type EditKind = keyof typeof EDITS;
export type Content = number;

/** The title says whether the order is small or large. */
export const sizeOf = (content: Content): 'small' | 'large' => (content & EDITS.title ? 'large' : 'small');

export const SMALL_AMOUNT = 300;
export const LARGE_AMOUNT = 5_000;

/** The amount from which a step with each condition is asked. */
export const THRESHOLDS = { 'large-amount': LARGE_AMOUNT, 'huge-amount': 25_000 } as const;

/** The field Amount, which is empty at first. */
export function amountOf(content: Content): number | undefined {
  const partFor = (kind: EditKind, amount: number) => (content & EDITS[kind] ? amount : 0);
  const sum =
    partFor('small', SMALL_AMOUNT) + partFor('large', LARGE_AMOUNT) + partFor('huge', THRESHOLDS['huge-amount']);
  return sum === 0 ? undefined : sum;
}

export function amountSizeOf(content: Content, threshold: number = LARGE_AMOUNT): 'empty' | 'small' | 'large' {
  const amount = amountOf(content);
  if (amount === undefined) return 'empty';
  return amount < threshold ? 'small' : 'large';
}

/** The values of the field Department, which can have several. Each is a bit of the content. No table lists Legal. */
const DEPARTMENTS = { Sales: 512, Marketing: 1_024, Support: 2_048, Legal: 4_096 } as const;
const ALL_DEPARTMENTS = Object.keys(DEPARTMENTS) as Department[];
export type Department = keyof typeof DEPARTMENTS;
/** A table takes an empty field for a value of its own. */
export type Value = Department | 'empty';

export const departmentsOf = (content: Content): Department[] =>
  ALL_DEPARTMENTS.filter((each) => content & DEPARTMENTS[each]);

export const valuesOf = (content: Content): Value[] =>
  content < DEPARTMENTS.Sales ? ['empty'] : departmentsOf(content);

export const withDepartments = (content: Content, departments: readonly Department[] = []): Content =>
  departments.reduce((sum, each) => sum + DEPARTMENTS[each], content % DEPARTMENTS.Sales);

/** The address in the text field. The field is watched, so an edit of the content is an edit of the address. */
export const inField = (content: Content): Person => (sizeOf(content) === 'small' ? 'oli' : 'pat');
export const otherSpace = (space: Space): Space => (space === 'HOME' ? 'OTHER' : 'HOME');
