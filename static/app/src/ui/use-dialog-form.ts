import { type FormHTMLAttributes, type KeyboardEvent, type SyntheticEvent, useRef, useState } from 'react';
import { consume, lockWhile } from './form-lock';

export type DialogFormOptions = {
  /** False while the form can't be submitted yet. */
  isReady?: boolean;
  isSending?: boolean;
  /** Whether closing would lose something. By default, that is so if a field holds text that was typed into it. */
  hasEntries?: boolean;
  send?: () => void;
  close: () => void;
};

type DialogForm = {
  /** Closes the dialog unless it is sending or has entries. Every way of dismissing the dialog must call this. */
  dismiss: () => void;
  /** Set while the dialog must ask whether to discard its entries. These are the options of that question. */
  discard?: { send: () => void; close: () => void };
  formProps: FormHTMLAttributes<HTMLFormElement>;
};

/**
 * The behavior that all dialogs share. A request can't be cancelled once it is sent, and its answer may be shown only
 * once (a token's secret), so a dialog that is sending can't be dismissed or submitted again.
 */
export function useDialogForm(options: DialogFormOptions): DialogForm {
  const { isReady = true, isSending = false, hasEntries, send, close } = options;
  // Blocks a second event that arrives before React Query reports the mutation as pending, which takes one timer tick.
  const wasJustSent = useRef(false);
  const isLocked = (): boolean => isSending || wasJustSent.current;
  const typedInto = useRef(new Set<HTMLInputElement>());
  const [isLeaving, setLeaving] = useState(false);

  function dismiss(): void {
    if (isLocked()) return;
    if (hasEntries ?? [...typedInto.current].some(holdsText)) setLeaving(true);
    else close();
  }

  function submit(event: SyntheticEvent): void {
    consume(event);
    if (!isReady || isLocked()) return;
    send?.();
    wasJustSent.current = true;
    setTimeout(() => {
      wasJustSent.current = false;
    });
  }

  function handleKey(event: KeyboardEvent<HTMLFormElement>): void {
    const { key, repeat, currentTarget, target } = event;
    // Ignore key events from a nested dialog, which React bubbles up to this form.
    if (!currentTarget.contains(target as Node)) return;
    // Ignore a repeating Enter: the user may still be holding the key that opened the dialog.
    if (key === 'Enter' && repeat) event.preventDefault();
    else if (isSubmitShortcut(event)) {
      consume(event);
      currentTarget.requestSubmit();
    }
    if (key !== 'Escape') return;
    event.stopPropagation();
    // If a list or calendar is open, Escape closes only that.
    if (currentTarget.querySelector('[aria-expanded="true"]') === null) dismiss();
  }

  return {
    dismiss,
    discard: isLeaving ? { send: () => close(), close: () => setLeaving(false) } : undefined,
    formProps: {
      noValidate: true,
      onSubmit: submit,
      onInput: ({ target }) => void typedInto.current.add(target as HTMLInputElement),
      // This also blocks the buttons in the dialog's content, which can submit or close it too.
      ...lockWhile(isLocked),
      onKeyDown: handleKey,
    },
  };
}

const WITHOUT_TEXT = ['checkbox', 'radio', 'file'];

const holdsText = ({ isConnected, type, value }: HTMLInputElement): boolean =>
  isConnected && !WITHOUT_TEXT.includes(type) && value.trim() !== '';

const isSubmitShortcut = ({ key, ctrlKey, metaKey }: KeyboardEvent): boolean => key === 'Enter' && (ctrlKey || metaKey);
