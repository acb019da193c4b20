import type { ReactElement } from 'react';
import { FormDialog } from '../ui/form-dialog';

export const LeaveDialog = ({ stay, leave }: { stay: () => void; leave: () => void }): ReactElement => (
  <FormDialog
    title="Leave without saving?"
    confirm="Leave without saving"
    cancel="Keep editing"
    appearance="warning"
    send={leave}
    close={stay}
  >
    <p>Your changes are lost when you leave.</p>
  </FormDialog>
);
