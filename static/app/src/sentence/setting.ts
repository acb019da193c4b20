import { createContext, type ReactNode } from 'react';
import { moveItem } from '../form/lists';
import { enclosingPaths, type FormPart, items } from '../form/part';

/** A value as words in a sentence, with the form that those words open. */
export type SentenceSetting = {
  /** The setting owns this path and everything below it, unless another setting has a longer one. */
  path: string;
  /** The paths of other values that its form edits. */
  alsoOwns?: readonly string[];
  /** Names the form and its faults, and an option in the menu. */
  label: string;
  words: string;
  /** A text takes the place of fields if there is nothing to enter. */
  form: ReactNode;
  /** What the words can't say, such as a table. It stands below the sentence while the form is closed. */
  below?: ReactNode;
  /** Swaps an item of a list with the one before it, and returns its new path. */
  moveUp?: () => string;
  remove?: () => void;
};

/** A setting that takes room only while it is set or open. Otherwise it is under “Add an option”. */
export type OptionalSetting = SentenceSetting & {
  isSet: boolean;
  /** False keeps it out of the menu. An option that is set always shows, so that it can be removed. */
  applies?: boolean;
  /** Sets a first value. Omitted if the form starts empty. */
  add?: () => void;
};

/** Which form of a page is open. */
export type Opening = {
  /** A new object for each request, so that asking for the same path again moves the focus again. */
  target: { path: string } | undefined;
  /** Opens the form that has the value at this path, and focuses its field. Undefined closes the form. */
  open: (path: string | undefined) => void;
};

/** Without it, sentences can only be read. */
export const OpeningContext = createContext<Opening | undefined>(undefined);

export const ownerOf = (settings: readonly SentenceSetting[], path: string): SentenceSetting | undefined =>
  enclosingPaths(path).flatMap((each) =>
    settings.filter((one) => one.path === each || one.alsoOwns?.includes(each)),
  )[0];

type Offer = Pick<OptionalSetting, 'label' | 'applies'>;
type OptionKind<T> = Offer & { create: () => T; words: (value: T) => string; form: (part: FormPart<T>) => ReactNode };

/** An option whose value is undefined while it isn't set. */
export function optional<T>(
  part: FormPart<T | undefined>,
  { create, words, form, ...offer }: OptionKind<NoInfer<T>>,
): OptionalSetting {
  const { path, value, onChange } = part;
  return {
    ...offer,
    path,
    isSet: value !== undefined,
    words: value === undefined ? offer.label : words(value),
    form: value === undefined ? null : form({ ...part, value }),
    add: () => onChange(create()),
    remove: () => onChange(undefined),
  };
}

/** An option that is either on or off. */
export const flag = (
  { path, value, onChange }: FormPart<boolean>,
  { hint, ...offer }: Offer & { words: string; hint: string },
): OptionalSetting => ({
  ...offer,
  path,
  isSet: value,
  form: hint,
  add: () => onChange(true),
  remove: () => onChange(false),
});

/** One option for each item of a list, and one in the menu that adds the next. */
export function repeated<T>(
  list: FormPart<readonly T[]>,
  { isOrdered, ...kind }: OptionKind<NoInfer<T>> & { isOrdered?: boolean },
): OptionalSetting[] {
  const withNext = items<T | undefined>({
    ...list,
    value: [...list.value, undefined],
    onChange: (values) => list.onChange(values.filter((value) => value !== undefined)),
  });
  function moveUp(index: number): string {
    list.onChange(moveItem(list.value, index, -1));
    return `${list.path}[${index - 1}]`;
  }
  return withNext.map((item, index) => ({
    ...optional(item, kind),
    // A fault of the whole list, such as its length, leads to the last item.
    alsoOwns: index === list.value.length - 1 ? [list.path] : [],
    moveUp: isOrdered && index > 0 ? () => moveUp(index) : undefined,
  }));
}
