import type { ReactNode } from 'react';
import { sharedTexts as texts } from '../texts/shared';
import { formatTime } from '../ui/dates';
import { PlainButton } from '../ui/plain-button';

/** Says that the view is out of date, because Baton is saving its REST points. */
export const HeldNote = ({ until, refresh }: { until: number | undefined; refresh: () => void }): ReactNode =>
  until === undefined ? null : (
    <div className="actions" role="status">
      <p className="subtle">{texts.held(formatTime(until))}</p>
      <PlainButton isCompact onClick={refresh}>
        {texts.refresh}
      </PlainButton>
    </div>
  );
