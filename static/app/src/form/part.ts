import type { Fault } from '../../../../src/app/contract';
import { isSameJson } from '../../../../src/base/shared/same-json';
import type { PeopleNames } from '../people/people';
import { problemText } from '../texts/faults';
import { formTexts } from '../texts/form';

const texts = formTexts.fields;

export type PartFaults = readonly Fault[];

/** A location in the form. `path` has the same format as a fault's `field`. In a read-only form, no setting opens. */
export type FormLocation = {
  path: string;
  faults: PartFaults;
  people: PeopleNames;
  isReadOnly?: true;
  /** Drops the faults with this problem, once it was fixed outside the form. */
  dropProblem?: (problem: string) => void;
};
/**
 * A value in the form, with its location and its setter. Every field takes a part, so all changes go to the same draft.
 */
export type FormPart<T> = FormLocation & { value: T; onChange: (value: T) => void };

/** Returns the part for one property of an object. Setting the property to undefined removes it. */
export function member<T extends object, K extends keyof T & string>(part: FormPart<T>, key: K): FormPart<T[K]> {
  const { path, value: whole, onChange } = part;
  return {
    ...part,
    path: path === '' ? key : `${path}.${key}`,
    value: whole[key],
    onChange: (value) => {
      const { [key]: _before, ...rest } = whole;
      onChange((value === undefined ? rest : { ...whole, [key]: value }) as T);
    },
  };
}

export const items = <T>(part: FormPart<readonly T[]>): FormPart<T>[] =>
  part.value.map((value, index) => ({
    ...part,
    path: `${part.path}[${index}]`,
    value,
    onChange: (changed) => part.onChange(part.value.with(index, changed)),
  }));

/** Returns the value at a path such as `steps[0].asks.people`. */
export const valueAt = (form: unknown, path: string): unknown =>
  path
    .split(/[.[\]]+/)
    .filter((name) => name !== '')
    .reduce<unknown>((value, name) => (hasMember(value, name) ? value[name] : undefined), form);

const hasMember = (value: unknown, name: string): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && Object.hasOwn(value, name);

/** Whether a required value has not been filled in yet. A part that was removed or replaced needs no value. */
export function isBlank(form: unknown, path: string): boolean {
  const value = valueAt(form, path);
  return value === '' || (Array.isArray(value) && value.length === 0);
}

/** Drops the faults of values that have changed. */
export const remainingFaults = <F extends { field: string }>(
  faults: readonly F[],
  before: unknown,
  after: unknown,
): readonly F[] =>
  faults.filter(({ field }) => {
    // Delivery is validated as a whole, because choosing another mode can fix a missing channel.
    const path = field.replace(/\.delivery\..*$/, '.delivery');
    return isSameJson(valueAt(before, path), valueAt(after, path));
  });

export const isWithin = (path: string, container: string): boolean =>
  path === container || path.startsWith(`${container}.`) || path.startsWith(`${container}[`);

/** Returns the error message for a field. `deep` includes nested faults, for fields that show a whole list. */
export function problemAt(faults: PartFaults, path: string, { deep = false } = {}): string | undefined {
  const found = faults.filter(({ field }) => (deep ? isWithin(field, path) : field === path));
  if (found.length === 0) return undefined;
  const messages = found.map(({ field, problem }) => {
    const index = /^\[(\d+)\]/.exec(field.slice(path.length))?.[1];
    return index === undefined ? problemText(problem) : texts.itemProblem(Number(index) + 1, problem);
  });
  return messages.join(' ');
}

/** The path and its containers, innermost first: `a[1].b`, `a[1]`, `a`. */
export function enclosingPaths(path: string): string[] {
  const paths: string[] = [];
  for (let rest = path; rest !== ''; rest = rest.slice(0, Math.max(rest.lastIndexOf('.'), rest.lastIndexOf('['), 0))) {
    paths.push(rest);
  }
  return paths;
}

/** Compares two values and ignores the order of keys, which the JSON view may change. */
export const isSame = (one: unknown, other: unknown): boolean => canonical(one) === canonical(other);

const canonical = (form: unknown): string =>
  JSON.stringify(form, (_, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );
