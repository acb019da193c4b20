import * as z from 'zod/mini';
import { PermanentError } from './shared/errors';

/**
 * Parses the lists that other services send. An entry is odd if it doesn't fit its schema, such as a `null` in the
 * place of a deleted account. It never makes the rest unreadable, and each list says what it means:
 * - `readableEntries` leaves it out, where a shorter list can do no harm, as in a picker.
 * - `outsideList` also counts it, for paging by offset, or to treat the list as cut.
 * - `wholeOrThrow` makes the answer unknown, where a missing entry could lead toward "approved", or toward access.
 */

export type OutsideList<T> = {
  readonly entries: T[];
  /** How many entries were sent, including odd ones. */
  readonly size: number;
  readonly isWhole: boolean;
};

export const outsideList = <T>(entry: z.ZodMiniType<T>) =>
  z.pipe(
    z.array(z.unknown()),
    z.transform((sent): OutsideList<T> => {
      const entries = sent.map((each) => entry.safeParse(each)).flatMap((each) => (each.success ? [each.data] : []));
      return { entries, size: sent.length, isWhole: entries.length === sent.length };
    }),
  );

export const readableEntries = <T>(entry: z.ZodMiniType<T>) =>
  z.pipe(
    outsideList(entry),
    z.transform(({ entries }) => entries),
  );

/** Like `readableEntries`, for a list that is sent as an object. */
export function readableMembers<T>(member: z.ZodMiniType<T>) {
  const entries = readableEntries(z.tuple([z.string(), member]));
  return z.pipe(
    z.record(z.string(), z.unknown()),
    z.transform((sent): Readonly<Record<string, T>> => Object.fromEntries(entries.parse(Object.entries(sent)))),
  );
}

const INCOMPLETE = 'list-incomplete';

/** Callers treat the error like a refusal, so the list is unknown, and not empty. */
export function wholeOrThrow<T>({ entries, isWhole }: OutsideList<T>): T[] {
  if (!isWhole) throw new PermanentError(INCOMPLETE);
  return entries;
}

/** An entry that is there proves a "yes". Only a whole list proves a "no", so this throws like `wholeOrThrow`. */
export const findOrRuleOut = <T>(list: OutsideList<T>, isWanted: (entry: T) => boolean): T | undefined =>
  list.entries.find(isWanted) ?? wholeOrThrow(list).find(isWanted);

export const isIncompleteList = (error: unknown): boolean =>
  error instanceof PermanentError && error.code === INCOMPLETE;
