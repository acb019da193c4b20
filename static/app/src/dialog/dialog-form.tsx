import { type FormEvent, type KeyboardEvent, type ReactElement, type ReactNode, useEffect, useRef } from 'react';
import { dialogTexts } from '../texts/dialog';
import { PlainButton } from '../ui/plain-button';
import styles from './dialog.module.css';

type Props = {
  title: string;
  /** The label of the submit button; missing if there is nothing to send. */
  confirm?: string;
  cancel?: string;
  appearance?: 'primary' | 'warning' | 'danger';
  isReady?: boolean;
  isSending?: boolean;
  send?: () => void;
  close: () => void;
  children: ReactNode;
};

const FIRST_FOCUS = ['input:not([type="hidden"]), textarea', 'footer [data-appearance="primary"]', 'footer button'];

/** Fills the product's modal. The focus starts in the first input, or else on a button that is safe to press. */
export function DialogForm(props: Props): ReactElement {
  const {
    title,
    confirm,
    cancel = dialogTexts.cancel,
    appearance = 'primary',
    isReady = true,
    isSending,
    send,
  } = props;
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    FIRST_FOCUS.map((selector) => form.current?.querySelector<HTMLElement>(selector))
      .find(Boolean)
      ?.focus();
  }, []);

  function submit(event: FormEvent): void {
    event.preventDefault();
    if (isReady && !isSending) send?.();
  }

  /** What was sent can't be cancelled, so the dialog stays until the answer. */
  function close(): void {
    if (!isSending) props.close();
  }

  function handleKeys(event: KeyboardEvent<HTMLFormElement>): void {
    const { key, ctrlKey, metaKey, repeat, currentTarget } = event;
    // The key that opened the dialog may still be down.
    if (key === 'Enter' && repeat) event.preventDefault();
    else if (key === 'Enter' && (ctrlKey || metaKey)) submit(event);
    if (key !== 'Escape') return;
    event.stopPropagation();
    if (currentTarget.querySelector('[aria-expanded="true"]') === null) close();
  }

  return (
    <main>
      <form ref={form} className={styles.dialog} tabIndex={-1} noValidate onSubmit={submit} onKeyDown={handleKeys}>
        <h1>{title}</h1>
        <div>{props.children}</div>
        <footer>
          <PlainButton appearance="subtle" isBusy={isSending} onClick={close}>
            {cancel}
          </PlainButton>
          {confirm === undefined ? null : (
            <PlainButton type="submit" appearance={appearance} disabled={!isReady} isBusy={isSending}>
              {confirm}
            </PlainButton>
          )}
        </footer>
      </form>
    </main>
  );
}
