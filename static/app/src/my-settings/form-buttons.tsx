import type { ReactElement } from 'react';
import { sharedTexts } from '../texts/shared';
import { PlainButton } from '../ui/plain-button';

type Props = { confirm: string; isSaving: boolean; close: () => void };

export const FormButtons = ({ confirm, isSaving, close }: Props): ReactElement => (
  <div className="actions">
    <PlainButton type="submit" appearance="primary" isBusy={isSaving}>
      {confirm}
    </PlainButton>
    <PlainButton appearance="subtle" onClick={close}>
      {sharedTexts.cancel}
    </PlainButton>
  </div>
);
