import Button, { IconButton } from '@atlaskit/button/new';
import CrossIcon from '@atlaskit/icon/core/cross';
import Modal, { ModalBody, ModalFooter, ModalHeader, ModalTitle } from '@atlaskit/modal-dialog';
import { type ReactNode, useCallback, useId, useRef } from 'react';
import { sharedTexts as texts } from '../texts/shared';
import { type DialogFormOptions, useDialogForm } from './use-dialog-form';

type Props = DialogFormOptions & {
  title: ReactNode;
  /** The label of the submit button. */
  confirm: string;
  cancel?: string;
  appearance?: 'primary' | 'warning' | 'danger';
  /** A number is in pixels. */
  width?: 'small' | 'medium' | number;
  send: () => void;
  children: ReactNode;
};

const { text: discardText, ...discardLabels } = texts.discard;

const FIRST_INPUT = 'input:not([type="hidden"], [hidden]), textarea, button:has(+ [type="file"])';

/**
 * A dialog with a form. Enter submits it (Ctrl+Enter or Cmd+Enter in a text area). The focus starts in the first input.
 * If there is none, it starts on the submit button, or on the cancel button if submitting is dangerous.
 */
export function FormDialog(props: Props) {
  const { title, confirm, cancel = texts.cancel, appearance = 'primary', width = 'small' } = props;
  const { isReady = true, isSending = false } = props;
  const { dismiss, discard, formProps } = useDialogForm(props);
  const formId = useId();
  const firstFocus = useRef<HTMLElement | null>(null);
  const findInput = useCallback((form: HTMLFormElement | null) => {
    firstFocus.current = form?.querySelector<HTMLElement>(FIRST_INPUT) ?? null;
    firstFocus.current?.addEventListener('focus', keepDialogAtTop, { once: true });
  }, []);
  const fallBackTo = useCallback((button: HTMLButtonElement | null) => {
    firstFocus.current ??= button;
  }, []);
  const isSafe = appearance === 'primary';

  return (
    <Modal onClose={dismiss} width={width} shouldCloseOnOverlayClick={width === 'small'} autoFocus={firstFocus}>
      <ModalHeader>
        <ModalTitle appearance={isSafe ? undefined : appearance}>{title}</ModalTitle>
        <IconButton
          appearance="subtle"
          icon={CrossIcon}
          label={texts.closeDialog}
          isDisabled={isSending}
          onClick={dismiss}
        />
      </ModalHeader>
      <ModalBody>
        <form {...formProps} id={formId} ref={findInput}>
          {props.children}
        </form>
      </ModalBody>
      <ModalFooter>
        <Button ref={isSafe ? undefined : fallBackTo} appearance="subtle" isDisabled={isSending} onClick={dismiss}>
          {cancel}
        </Button>
        <Button
          ref={isSafe ? fallBackTo : undefined}
          type="submit"
          form={formId}
          appearance={appearance}
          isDisabled={!isReady}
          isLoading={isSending}
        >
          {confirm}
        </Button>
      </ModalFooter>
      {discard && (
        <FormDialog {...discardLabels} appearance="warning" {...discard} send={() => closeInTurn(discard)}>
          <p>{discardText}</p>
        </FormDialog>
      )}
    </Modal>
  );
}

/** If both modals closed at once, the focus wouldn't return to the button that opened the first. */
function closeInTurn(question: { close: () => void; send: () => void }): void {
  question.close();
  requestAnimationFrame(question.send);
}

/** The modal scrolls to the input that it focuses, which would hide what a long dialog says first. */
function keepDialogAtTop({ target }: FocusEvent): void {
  requestAnimationFrame(() => {
    const parts = (target as HTMLElement).closest('[role="dialog"]')?.querySelectorAll(':has(form)') ?? [];
    for (const part of parts) part.scrollTop = 0;
  });
}
