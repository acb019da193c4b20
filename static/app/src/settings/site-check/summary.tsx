import type { ReactElement } from 'react';
import type { SiteCheckView } from '../../../../../src/app/contract';
import { siteCheckTexts as texts } from '../../texts/site-check';
import styles from './site-check.module.css';
import { describeCheckTime, summaryOf } from './wording';

export function Summary({ view, isRunning }: { view: SiteCheckView; isRunning: boolean }): ReactElement {
  const note = isRunning || view.checkedAt === undefined ? texts.harmless : describeCheckTime(view.checkedAt);
  return (
    <div className={styles.summary}>
      <div className={styles.line} aria-live="polite">
        <h2>{isRunning ? texts.running : summaryOf(view)}</h2>
        <span className="secondary">{note}</span>
      </div>
      {isRunning && <progress aria-label={texts.running} />}
    </div>
  );
}
