import Button from '@atlaskit/button/new';
import { useNavigation } from '../../frame/navigation';
import styles from '../../ui/layout.module.css';
import { Definitions } from '../definitions/definitions';
import { Slack } from '../slack/slack';

/** The same parts as the settings, in the order of the first use. */
export function GetStarted() {
  const { isUnsaved, goTo } = useNavigation();
  return (
    <div className={styles.stack}>
      <p className="subtle">Takes about 5 minutes. You can leave and come back.</p>
      {isUnsaved ? null : (
        <section aria-label="Step 1">
          <h2>1. Connect Slack</h2>
          <p>No Slack? Skip this step. People then get email.</p>
          <Slack />
        </section>
      )}
      <section aria-label="Step 2">
        <h2>2. Create a definition</h2>
        <p>A definition says who approves, and when.</p>
        <Definitions />
      </section>
      <section aria-label="Step 3">
        <h2>3. Start an approval</h2>
        <p>
          Open a work item, expand <strong>Approvals and routing</strong> on the right, and select{' '}
          <strong>Start approval</strong>. You find the settings again in Jira’s settings, under Apps.
        </p>
      </section>
      <section aria-label="Step 4">
        <h2>4. Route new work (optional)</h2>
        <p>Rules offer each new work item to the right person.</p>
        <div className="actions">
          <Button onClick={() => goTo('routing')}>Set up routing</Button>
        </div>
      </section>
    </div>
  );
}
