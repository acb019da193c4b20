import { isSame } from './part';

/**
 * The members of `draft` that the person has changed. A form without a version sends only these, so that it undoes
 * nothing that was saved since it opened. Without `opened`, nothing is stored yet, so that is all of them.
 */
export const changedMembers = <T extends object>(opened: Partial<T> | undefined, draft: T): Partial<T> =>
  Object.fromEntries(
    Object.entries(draft).filter(([name, value]) => !isSame(opened?.[name as keyof T], value)),
  ) as Partial<T>;
