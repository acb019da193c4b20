import { asRecord } from '../parse';
import {
  DEFAULT_CHANGES,
  DEFAULT_DEADLINE,
  DEFAULT_DEFINITION,
  DEFAULT_MODERATED_VOTE,
  DEFAULT_STEP,
  DEFAULT_TERMS,
  DEFAULT_VOTE,
} from './defaults';
import { DUE_DAY_REMINDER_MINUTES } from './due-day-reminder';

/**
 * A file gets the default for each key that it omits. Three options are on by default, but are stored and exported
 * without their key when they are off: a step's `deadline`, and `files` and `renew` in `terms.changes`. So a file that
 * a person writes turns them off with `null` or `false`, and an export by omitting them.
 */

type Group = Readonly<Record<string, unknown>>;

/** Every export has these keys. If one is missing, a person has written that part of the file. Never add to them. */
const EXPORTED_STEP_KEYS = ['together', 'allow', 'comment', 'exclude'];
const EXPORTED_CHANGES_KEYS = ['onChange', 'parts', 'ignoreMinorEdits', 'ignoreWhitespace'];

/** Fills in an unparsed file. A value of the wrong type stays, so that the schema can report it. */
export function withFileDefaults(file: unknown, { isExport }: { isExport: boolean }): unknown {
  return mapGroup(file, (given) => ({
    ...DEFAULT_DEFINITION,
    ...given,
    steps: Array.isArray(given.steps) ? given.steps.map((step) => fillStep(step, isExport)) : given.steps,
    terms: fillTerms(given.terms, isExport),
  }));
}

const fillStep = (step: unknown, isExport: boolean): unknown =>
  mapGroup(step, (given) => {
    const isVote = given.vote !== undefined;
    const filled = {
      ...DEFAULT_STEP,
      ...given,
      // Voters choose among options, and can't request changes.
      allow: fill(given.allow, isVote ? { ...DEFAULT_STEP.allow, requestChanges: false } : DEFAULT_STEP.allow),
      ...(isVote && { vote: fillVote(given.vote) }),
      deadline: given.deadline === undefined ? DEFAULT_DEADLINE : fillDeadline(given.deadline),
    };
    const isExported = isExport && hasAll(given, EXPORTED_STEP_KEYS);
    const hasNoDeadline = given.deadline === null || (isExported && given.deadline === undefined);
    return hasNoDeadline ? without(filled, ['deadline']) : filled;
  });

const fillVote = (vote: unknown): unknown =>
  fill(vote, asRecord(vote).moderator === undefined ? DEFAULT_VOTE : DEFAULT_MODERATED_VOTE);

/** `inWorkingDays` is the unit of the given `dueInMinutes`, so it isn't filled in. */
const fillDeadline = (deadline: unknown): unknown =>
  mapGroup(deadline, (given) => {
    const { remindBeforeMinutes, escalate, onExpiry } = DEFAULT_DEADLINE;
    const hasTimeForReminder = typeof given.dueInMinutes === 'number' && given.dueInMinutes > DUE_DAY_REMINDER_MINUTES;
    return { remindBeforeMinutes: hasTimeForReminder ? remindBeforeMinutes : [], escalate, onExpiry, ...given };
  });

const fillTerms = (terms: unknown = {}, isExport: boolean): unknown =>
  mapGroup(terms, (given) => ({ ...DEFAULT_TERMS, ...given, changes: fillChanges(given.changes, isExport) }));

const fillChanges = (changes: unknown = {}, isExport: boolean): unknown =>
  mapGroup(changes, (given) => {
    const isExported = isExport && hasAll(given, EXPORTED_CHANGES_KEYS);
    if (isExported) return given;
    const turnedOff = ['files', 'renew'].filter((option) => given[option] === false);
    return without({ ...DEFAULT_CHANGES, ...given }, turnedOff);
  });

type WithOptions = {
  readonly steps: readonly { readonly deadline?: object }[];
  readonly terms: { readonly changes: { readonly files?: boolean; readonly renew?: boolean } };
};

/** Writes out the options that are off, so that the definition means the same when it is read as a file. */
export function withOffOptions<T extends WithOptions>(definition: T): object {
  const { steps, terms } = definition;
  const { files = false, renew = false } = terms.changes;
  return {
    ...definition,
    steps: steps.map((step) => ({ ...step, deadline: step.deadline ?? null })),
    terms: { ...terms, changes: { ...terms.changes, files, renew } },
  };
}

const fill = (group: unknown = {}, defaults: Group): unknown => mapGroup(group, (given) => ({ ...defaults, ...given }));

function mapGroup(value: unknown, map: (group: Group) => Group): unknown {
  const isGroup = typeof value === 'object' && value !== null && !Array.isArray(value);
  return isGroup ? map(asRecord(value)) : value;
}

const hasAll = (group: Group, keys: readonly string[]): boolean => keys.every((key) => key in group);

const without = (group: Group, keys: readonly string[]): Group =>
  Object.fromEntries(Object.entries(group).filter(([key]) => !keys.includes(key)));
