import Button from '@atlaskit/button/new';
import SectionMessage from '@atlaskit/section-message';
import type { ReactElement, ReactNode } from 'react';
import type { ServiceView, SiteCheckRow } from '../../../../../src/app/contract';
import { openTab, useAnswer } from '../../api';
import { useNavigation } from '../../frame/navigation';
import { healthTexts } from '../../texts/health';
import { formatInstant } from '../../ui/dates';
import { usePause } from '../../ui/pause-notice';
import { Status } from '../../ui/status';
import styles from './health.module.css';
import { productStates } from './products';

const texts = healthTexts.services;

const TONES = {
  working: 'good',
  unsure: 'warning',
  down: 'bad',
  'not-set-up': 'quiet',
  paused: 'warning',
  failed: 'bad',
  'not-checked': 'quiet',
} as const;
/** A margin before an outage's start, because the first failed message is created before the outage is recorded. */
const OUTAGE_MARGIN_MS = 30_000;

type Props = { services: readonly ServiceView[]; checks: readonly SiteCheckRow[] | undefined };

export function Services({ services, checks = [] }: Props): ReactElement {
  const isPaused = usePause().until !== undefined;
  return (
    <section className={`card ${styles.services}`}>
      <h2>{texts.title}</h2>
      {services.map((each) => (
        <p key={each.service}>
          {texts.names[each.service]} <Status tone={TONES[each.state]} label={labelOf(each)} />
        </p>
      ))}
      {productStates(checks, isPaused).map(({ product, state }) => (
        <p key={product}>
          {texts.names[product]} <Status tone={TONES[state]} label={texts.states[state]} />
        </p>
      ))}
    </section>
  );
}

function labelOf({ state, unreached, refusals }: ServiceView): string {
  if (unreached !== undefined) return texts.unreached(unreached);
  return refusals !== undefined && state !== 'down' ? texts.refusing : texts.states[state];
}

export function Outage({ service, outage }: ServiceView): ReactNode {
  const { goTo } = useNavigation();
  if (outage === undefined) return null;
  return (
    <SectionMessage appearance="error" title={texts.since(outage.title, formatInstant(outage.since))}>
      <p>
        {outage.remedy} {service === 'slack' && <EmailedSince at={outage.since} />}
      </p>
      {service === 'slack' ? (
        <div className="actions">
          <Button onClick={() => goTo('history/messages/status=fallen-back')}>{texts.seeEmailed}</Button>
          <Button onClick={() => openTab('https://slack-status.com')}>{texts.slackStatus}</Button>
        </div>
      ) : (
        <div className="actions">
          <Button onClick={() => goTo('history/messages/status=dead')}>{texts.seeFailed}</Button>
        </div>
      )}
    </SectionMessage>
  );
}

function EmailedSince({ at }: { at: number }): ReactNode {
  const { data } = useAnswer('notifications/list', { status: 'fallen-back', withoutTitles: true });
  if (!data?.ok) return null;
  const { rows, cursor } = data.value;
  const since = rows.filter(({ createdAt }) => createdAt >= at - OUTAGE_MARGIN_MS);
  const count = since.filter(({ surface }) => surface === 'email').length;
  if (count === 0) return null;
  return cursor !== undefined && since.length === rows.length ? texts.emailedAtLeast(count) : texts.emailed(count);
}
