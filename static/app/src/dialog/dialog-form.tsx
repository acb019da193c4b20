import { type ReactElement, type ReactNode, useEffect, useId, useRef } from 'react';
import { dialogTexts } from '../texts/dialog';
import { sharedTexts } from '../texts/shared';
import { PauseNotice } from '../ui/pause-notice';
import { PlainButton } from '../ui/plain-button';
import { type DialogFormOptions, useDialogForm } from '../ui/use-dialog-form';
import styles from './dialog.module.css';

type Props = DialogFormOptions & {
  title: string;
  subtitle?: string;
  /** The label of the submit button. Omit it if the dialog has nothing to send. */
  confirm?: string;
  cancel?: string;
  appearance?: 'primary' | 'warning' | 'danger';
  children: ReactNode;
};

const { text: discardText, ...discardLabels } = sharedTexts.discard;

const FIRST_FOCUS = ['input:not([type="hidden"]), textarea', 'footer [data-appearance="primary"]', 'footer button'];

/**
 * The layout of a dialog inside Jira's or Confluence's modal. Focuses the first input or, if there is none, a button
 * that is safe to press. The dialog still opens at its top.
 */
export function DialogForm(props: Props): ReactElement {
  const { title, confirm, cancel = dialogTexts.cancel, appearance = 'primary', isReady = true, isSending } = props;
  const { dismiss, discard, formProps } = useDialogForm(props);
  const form = useRef<HTMLFormElement>(null);
  const id = useId();
  useEffect(() => {
    const first = FIRST_FOCUS.map((selector) => form.current?.querySelector<HTMLElement>(selector)).find(Boolean);
    if (!first || !form.current) return;
    describeByParagraphs(first, form.current, id);
    first.focus({ preventScroll: true });
  }, [id]);

  // While sending, take the focus back after a click on the backdrop. Outside this frame, Escape would close the modal.
  useEffect(() => {
    if (!isSending) return;
    const refocus = (): void => void setTimeout(() => form.current?.focus());
    window.addEventListener('blur', refocus);
    return () => window.removeEventListener('blur', refocus);
  }, [isSending]);

  const lastFocused = useRef<HTMLElement>();
  const isLeaving = discard !== undefined;
  const wasLeaving = useRef(false);
  useEffect(() => {
    if (wasLeaving.current && !isLeaving) lastFocused.current?.focus();
    wasLeaving.current = isLeaving;
  }, [isLeaving]);

  // The form is only hidden behind the question, so that its fields keep their own state.
  return (
    <>
      {discard && (
        <DialogForm {...discardLabels} appearance="warning" {...discard}>
          <p>{discardText}</p>
        </DialogForm>
      )}
      <main
        hidden={isLeaving}
        onFocus={({ target }) => {
          lastFocused.current = target;
        }}
      >
        <form ref={form} className={styles.dialog} tabIndex={-1} aria-labelledby={id} {...formProps}>
          <hgroup id={id}>
            <h1>{title}</h1>
            {props.subtitle && <p className="secondary">{props.subtitle}</p>}
          </hgroup>
          <div>
            <PauseNotice />
            {props.children}
          </div>
          <footer>
            <PlainButton appearance="subtle" isBusy={isSending} onClick={dismiss}>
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
    </>
  );
}

/** A screen reader speaks only what has the focus, so the dialog's own sentences become that element's description. */
function describeByParagraphs(element: HTMLElement, form: HTMLFormElement, idPrefix: string): void {
  const paragraphs = [...form.querySelectorAll(':scope > div > p:not([hidden])')];
  for (const [index, paragraph] of paragraphs.entries()) paragraph.id ||= `${idPrefix}-${index}`;
  const ownIds = element.getAttribute('aria-describedby')?.split(' ') ?? [];
  element.setAttribute('aria-describedby', [...new Set([...paragraphs.map(({ id }) => id), ...ownIds])].join(' '));
}
