import SectionMessage from '@atlaskit/section-message';
import { type ReactNode, useState } from 'react';
import { DAY_MS } from '../../../../../src/base/shared/durations';
import { healthTexts } from '../../texts/health';
import { Resend } from '../history/replay';
import { useBatched } from './batched';

const texts = healthTexts.services;

/** Older requests can be found in History. */
const RECENT_MS = 7 * DAY_MS;

/** Offers to resend open requests in Slack if they were emailed because their post failed. */
export function EmailedRequests({ now, canSend }: { now: number; canSend: boolean }): ReactNode {
  const [filter] = useState({ from: now - RECENT_MS });
  const { data } = useBatched('notifications/preview-slack', { ...filter, withUnconfirmed: true, withoutTitles: true });
  if (!canSend || !data?.ok || data.value.rows.length === 0) return null;
  return (
    <SectionMessage title={texts.stillOpen(data.value.rows.length, data.value.cursor !== undefined)}>
      <p>{texts.sendAgain}</p>
      <div className="actions">
        <Resend which="emailed" filter={filter} />
      </div>
    </SectionMessage>
  );
}
