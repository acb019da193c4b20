import SectionMessage from '@atlaskit/section-message';
import { type ReactNode, useState } from 'react';
import { DAY_MS } from '../../../../../src/base/shared/durations';
import { useAnswer } from '../../api';
import { healthTexts } from '../../texts/health';
import { Resend } from '../history/replay';

const texts = healthTexts.services;

/** Older requests can be found in History. */
const RECENT_MS = 7 * DAY_MS;

/** Offers to resend open requests in Slack if they were emailed because their post failed. */
export function EmailedRequests({ now }: { now: number }): ReactNode {
  const [filter] = useState({ from: now - RECENT_MS });
  const { data } = useAnswer('notifications/preview-slack', { ...filter, withUnconfirmed: true });
  if (!data?.ok || data.value.rows.length === 0) return null;
  return (
    <SectionMessage title={texts.stillOpen(data.value.rows.length, data.value.cursor !== undefined)}>
      <p>{texts.sendAgain}</p>
      <div className="actions">
        <Resend which="emailed" filter={filter} />
      </div>
    </SectionMessage>
  );
}
