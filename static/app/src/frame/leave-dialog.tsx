import type { ReactElement } from 'react';
import { frameTexts as texts } from '../texts/frame';
import { FormDialog } from '../ui/form-dialog';

export const LeaveDialog = ({ stay, leave }: { stay: () => void; leave: () => void }): ReactElement => (
  <FormDialog
    title={texts.leave.title}
    confirm={texts.leave.confirm}
    cancel={texts.leave.cancel}
    appearance="warning"
    send={leave}
    close={stay}
  >
    <p>{texts.leave.text}</p>
  </FormDialog>
);
