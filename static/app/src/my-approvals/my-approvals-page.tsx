import { Delegations } from './delegations';
import { Digest } from './digest';
import { Inbox } from './inbox';
import styles from './my-approvals.module.css';
import { Offers } from './offers';
import { SlackLink } from './slack-link';

const SECTIONS = [
  { id: 'away', title: 'When you are away', Content: Delegations },
  { id: 'digest', title: 'Daily digest', Content: Digest },
  { id: 'slack', title: 'Link your Slack account', Content: SlackLink },
];

export const MyApprovalsPage = () => (
  <div className={styles.page}>
    <section aria-labelledby="waiting">
      <h2 id="waiting">Waiting for you</h2>
      <Inbox />
    </section>
    {/* Below the approvals, so that a new offer moves no Approve button. */}
    <Offers />
    {SECTIONS.map(({ id, title, Content }) => (
      <section key={id} aria-labelledby={id}>
        <h2 id={id}>{title}</h2>
        <Content />
      </section>
    ))}
  </div>
);
