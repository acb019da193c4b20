import SectionMessage from '@atlaskit/section-message';
import type { ReactNode } from 'react';
import type { ShareView } from '../../../../../src/app/contract';
import { healthTexts } from '../../texts/health';
import { formatInstant, formatTime } from '../../ui/dates';

const texts = healthTexts.share;

/** The work continues by itself, so this doesn't count as a problem. */
export function Share({ share }: { share?: ShareView }): ReactNode {
  if (share === undefined) return null;
  const { doneBy, jobsWaitUntil } = share;
  return (
    <SectionMessage title={texts.title} headingLevel="h2">
      {doneBy && <p>{texts.waiting(share, formatInstant(doneBy))}</p>}
      {jobsWaitUntil && <p>{texts.jobs(formatTime(jobsWaitUntil))}</p>}
      <p>{texts.why}</p>
    </SectionMessage>
  );
}
