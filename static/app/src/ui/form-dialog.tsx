import Button from '@atlaskit/button/new';
import Modal, { ModalBody, ModalFooter, ModalHeader, ModalTitle } from '@atlaskit/modal-dialog';
import { type FormEvent, type KeyboardEvent, type ReactNode, useCallback, useId, useRef } from 'react';
import { sharedTexts as texts } from '../texts/shared';

type Props = {
  title: ReactNode;
  /** The label of the submit button. */
  confirm: string;
  cancel?: string;
  appearance?: 'primary' | 'warning' | 'danger';
  width?: 'small' | 'medium';
  isReady?: boolean;
  isSending?: boolean;
  send: () => void;
  close: () => void;
  children: ReactNode;
};

const FIRST_INPUT = 'input:not([type="hidden"]), textarea';

/**
 * A dialog that Enter submits; a text area needs Ctrl or Cmd with it. Focus starts in the first input. Without inputs
 * it starts on the submit button, or on the cancel button when submitting is dangerous.
 */
export function FormDialog(props: Props) {
  const { title, confirm, cancel = texts.cancel, appearance = 'primary', width = 'small' } = props;
  const { isReady = true, isSending = false, send, close } = props;
  const formId = useId();
  const firstFocus = useRef<HTMLElement | null>(null);
  const findInput = useCallback((form: HTMLFormElement | null) => {
    firstFocus.current = form?.querySelector<HTMLElement>(FIRST_INPUT) ?? null;
  }, []);
  const fallBackTo = useCallback((button: HTMLButtonElement | null) => {
    firstFocus.current ??= button;
  }, []);
  const isSafe = appearance === 'primary';

  function submit(event: FormEvent) {
    event.preventDefault();
    // React would pass the event on to the form that opened this dialog.
    event.stopPropagation();
    if (isReady && !isSending) send();
  }

  function handleKeys(event: KeyboardEvent<HTMLFormElement>) {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) event.currentTarget.requestSubmit();
    // Escape closes an open list or calendar, and not the dialog with it.
    if (event.key === 'Escape' && event.currentTarget.querySelector('[aria-expanded="true"]')) event.stopPropagation();
  }

  return (
    <Modal onClose={close} width={width} shouldCloseOnOverlayClick={width === 'small'} autoFocus={firstFocus}>
      <ModalHeader hasCloseButton>
        <ModalTitle appearance={isSafe ? undefined : appearance}>{title}</ModalTitle>
      </ModalHeader>
      <ModalBody>
        <form id={formId} ref={findInput} noValidate onSubmit={submit} onKeyDown={handleKeys}>
          {props.children}
        </form>
      </ModalBody>
      <ModalFooter>
        <Button ref={isSafe ? undefined : fallBackTo} appearance="subtle" onClick={close}>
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
    </Modal>
  );
}
