import { Modal, showFlag } from '@forge/bridge';
import { approvalTexts } from '../texts/approval';
import { ignoreSecondPress } from '../ui/page-guards';
import type { DialogInput, DialogName, OnClose } from './dialogs';

/** The other dialogs handle Escape themselves, so that it doesn't discard what was typed. */
const WITHOUT_TEXT_FIELDS: readonly DialogName[] = ['byline', 'history', 'bulk', 'close-vote'];

let isOpen = false;

/** Lets key handlers ignore the keys that still reach this frame while a dialog is loading. */
export const isDialogOpen = (): boolean => isOpen;

/**
 * Opens Jira's or Confluence's modal, which loads the app again in a separate frame. Restores the focus on close.
 */
export function openDialog<N extends DialogName>(name: N, input: DialogInput<N>, onClose?: OnClose<N>): void {
  if (isOpen) return;
  isOpen = true;
  const opener = document.activeElement;
  const modal = new Modal({
    size: name === 'confirm' ? 'small' : 'medium',
    context: { name, input },
    closeOnEscape: WITHOUT_TEXT_FIELDS.includes(name),
    closeOnOverlayClick: false,
    onClose(payload) {
      isOpen = false;
      ignoreSecondPress();
      window.focus();
      if (opener instanceof HTMLElement) opener.focus({ preventScroll: true });
      onClose?.(payload?.result);
    },
  });
  modal.open().catch(() => {
    isOpen = false;
    showFlag({ id: 'dialog', title: approvalTexts.dialogFailed, type: 'error' });
  });
}
