import Button from '@atlaskit/button/new';
import Lozenge from '@atlaskit/lozenge';
import SectionMessage from '@atlaskit/section-message';
import type { ReactElement } from 'react';
import type { ServiceView } from '../../../../../src/app/contract';
import { openTab } from '../../api';
import { useNavigation } from '../../frame/navigation';
import { formatInstant } from '../../ui/time';
import styles from './health.module.css';

const NAMES = { slack: 'Slack', mail: 'Mail service' };
const STATES = {
  working: { text: 'Working', appearance: 'success' },
  unsure: { text: 'Last attempt failed', appearance: 'moved' },
  down: { text: 'Not working', appearance: 'removed' },
  'not-set-up': { text: 'Not connected', appearance: 'default' },
} as const;

export const Services = ({ services }: { services: readonly ServiceView[] }): ReactElement => (
  <section className={`card ${styles.services}`}>
    <h2>Services</h2>
    {services.map(({ service, state }) => (
      <p key={service}>
        {NAMES[service]} <Lozenge appearance={STATES[state].appearance}>{STATES[state].text}</Lozenge>
      </p>
    ))}
  </section>
);

export function Outage({ service, outage }: ServiceView): ReactElement | null {
  const { goTo } = useNavigation();
  if (outage === undefined) return null;
  return (
    <SectionMessage appearance="error" title={`${outage.title} since ${formatInstant(outage.since)}`}>
      <p>{outage.remedy}</p>
      {service === 'slack' ? (
        <div className="actions">
          <Button onClick={() => goTo('history/status=fallen-back')}>See what went by email</Button>
          <Button onClick={() => openTab('https://slack-status.com')}>Slack status</Button>
        </div>
      ) : (
        <div className="actions">
          <Button onClick={() => goTo('history/status=dead')}>See failed messages</Button>
        </div>
      )}
    </SectionMessage>
  );
}
