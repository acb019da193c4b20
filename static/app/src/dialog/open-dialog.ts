import { Modal, showFlag } from '@forge/bridge';
import { approvalTexts } from '../texts/approval';
import { ignoreSecondPress } from '../ui/page-guards';
import type { DialogInput, DialogName, OnClose } from './dialogs';

let isOpen = false;

/** Keys can reach this frame until the dialog has loaded. */
export const isDialogOpen = (): boolean => isOpen;

/** Opens the product's own modal, which loads the app again in a frame of its own. The focus returns afterwards. */
export function openDialog<N extends DialogName>(name: N, input: DialogInput<N>, onClose?: OnClose<N>): void {
  if (isOpen) return;
  isOpen = true;
  const opener = document.activeElement;
  const modal = new Modal({
    size: name === 'confirm' || name === 'close-vote' ? 'small' : 'medium',
    context: { name, input },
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
