import { Delegations } from './delegations';
import { Digest } from './digest';
import { Inbox } from './inbox';
import styles from './my-approvals.module.css';
import { Offers } from './offers';
import { SlackLink, useLinkedCode } from './slack-link';

const SECTIONS = [
  { id: 'away', title: 'When you are away', Content: Delegations },
  { id: 'digest', title: 'Daily digest', Content: Digest },
  { id: 'slack', title: 'Link your Slack account', Content: SlackLink },
];

const toSection = ({ id, title, Content }: (typeof SECTIONS)[number]) => (
  <section key={id} aria-labelledby={id}>
    <h2 id={id}>{title}</h2>
    <Content />
  </section>
);

export function MyApprovalsPage() {
  const first = useLinkedCode() === undefined ? undefined : 'slack';
  return (
    <div className={styles.page}>
      {SECTIONS.filter(({ id }) => id === first).map(toSection)}
      <section aria-labelledby="waiting">
        <h2 id="waiting">Waiting for you</h2>
        <Inbox />
      </section>
      {/* Below the approvals, so that a new offer moves no Approve button. */}
      <Offers />
      {SECTIONS.filter(({ id }) => id !== first).map(toSection)}
    </div>
  );
}
