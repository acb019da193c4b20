import type { GalleryItem } from '../../../../../src/app/contract';
import { isBlank, isSame, valueAt } from '../../form/part';
import type { Form } from './form';

/** What an example asks the admin for. */
export type BlankView = GalleryItem['blanks'][number];

/** A blank at its present place. `origin` is its field in the example. */
export type PlacedBlank = BlankView & { origin: string };

const STEP_INDEX = /(?<=^steps\[)\d+/;

/**
 * Follows each blank to where its step is now, and drops those of removed steps. `keys` are those of the draft, in which
 * an example's steps have their first positions as their keys.
 */
export function placeBlanks(blanks: readonly BlankView[], keys: readonly number[]): readonly PlacedBlank[] {
  function placesOf(path: string): readonly string[] {
    const key = STEP_INDEX.exec(path)?.[0];
    if (key === undefined) return [path];
    const index = keys.indexOf(Number(key));
    return index === -1 ? [] : [path.replace(STEP_INDEX, String(index))];
  }

  return blanks.flatMap((blank) => {
    const [field, ...copies] = [blank.field, ...(blank.copies ?? [])].flatMap(placesOf);
    return field === undefined ? [] : [{ ...blank, field, copies, origin: blank.field }];
  });
}

/** The first of the blank's places that is still empty. */
export const emptyPlaceOf = (form: Form, { field, copies = [] }: BlankView): string | undefined =>
  [field, ...copies].find((path) => isBlank(form, path));

/** Repeats a changed answer in the blank's other places, unless the admin has put something else there. */
export function withCopies(before: Form, after: Form, blanks: readonly BlankView[]): Form {
  // A path leads to another step once steps are added, removed, or moved.
  const namesOf = ({ steps }: Form): readonly string[] => steps.map(({ name }) => name);
  if (!isSame(namesOf(before), namesOf(after))) return after;
  return blanks.reduce((form, { field, copies = [] }) => {
    const [former, answer] = [valueAt(before, field), valueAt(after, field)];
    if (former === undefined || answer === undefined || isSame(former, answer)) return form;
    const followers = copies.filter((path) => isSame(valueAt(after, path), former));
    return followers.reduce((copy, path) => withValueAt(copy, path, answer), form);
  }, after);
}

function withValueAt(form: Form, path: string, value: unknown): Form {
  const copy = structuredClone(form);
  const lastDot = path.lastIndexOf('.');
  Object.assign(Object(valueAt(copy, path.slice(0, lastDot))), { [path.slice(lastDot + 1)]: value });
  return copy;
}
