import type { ReactElement } from 'react';
import { DeliveryChoice } from '../settings/mechanism/delivery-choice';
import { mySettingsTexts as texts } from '../texts/my-settings';
import { Delegations } from './delegations';
import { Digest } from './digest';
import styles from './my-settings.module.css';
import { SlackLink, useLinkedCode } from './slack-link';

const SLACK = { title: texts.slack, Content: SlackLink };
const OTHERS = [
  { title: texts.away, Content: Delegations },
  { title: texts.digest, Content: Digest },
];

export function MySettingsPage(): ReactElement {
  const sections = useLinkedCode() === undefined ? [...OTHERS, SLACK] : [SLACK, ...OTHERS];
  return (
    <div className={styles.page}>
      {sections.map(({ title, Content }) => (
        <section key={title} className="card" aria-label={title}>
          <h2>{title}</h2>
          <Content />
        </section>
      ))}
      <DeliveryChoice />
    </div>
  );
}
