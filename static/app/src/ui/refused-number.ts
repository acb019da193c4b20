/**
 * Wraps an action that would save or close a form. While a field has a number that `useTypedNumber` refuses, the focus
 * goes there instead, so that what was typed isn't lost.
 */
export const unlessNumberRefused =
  <Args extends readonly unknown[]>(action: (...args: Args) => unknown) =>
  (...args: Args): void => {
    const field = document.querySelector<HTMLElement>('[data-refused-number="true"]');
    if (field === null) return void action(...args);
    for (const fold of document.querySelectorAll('details')) fold.open ||= fold.contains(field);
    field.focus();
  };
