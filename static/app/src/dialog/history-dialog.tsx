import type { ReactElement } from 'react';
import { History } from '../approval/history';
import { dialogTexts as texts } from '../texts/dialog';
import { DialogForm } from './dialog-form';
import type { DialogProps } from './dialogs';

export const HistoryDialog = ({ approvalId, names, close }: DialogProps<'history'>): ReactElement => (
  <DialogForm title={texts.history(names)} cancel={texts.close} close={close}>
    <History approvalId={approvalId} />
  </DialogForm>
);
