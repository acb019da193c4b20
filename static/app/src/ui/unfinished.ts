/** A number that `useTypedNumber` refuses, pasted rows that aren't added, or a select with text but no choice. */
const UNFINISHED = ':is(input, textarea)[data-unfinished="true"], [data-unfinished="true"] input';

/** Moves the focus to the first unfinished field, and lets it say what is wrong. Returns false if there is none. */
export function focusUnfinished(scope: ParentNode): boolean {
  const field = scope.querySelector<HTMLElement>(UNFINISHED);
  if (field === null) return false;
  for (const fold of document.querySelectorAll('details')) fold.open ||= fold.contains(field);
  field.focus();
  field.dispatchEvent(new Event('invalid'));
  return true;
}

/** Wraps an action that would save or close a form, and so lose what was typed into an unfinished field. */
export const unlessUnfinished =
  <Args extends readonly unknown[]>(action: (...args: Args) => unknown) =>
  (...args: Args): void => {
    if (!focusUnfinished(document)) action(...args);
  };
