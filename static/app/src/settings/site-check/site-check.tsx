import Button from '@atlaskit/button/new';
import type { ReactElement, ReactNode } from 'react';
import type { SiteCheckRow, SiteCheckView } from '../../../../../src/app/contract';
import { siteCheckTexts as texts } from '../../texts/site-check';
import { Answered, Outcome } from '../../ui/feedback';
import { CopyField } from '../copy-field';
import { CheckList } from './check-list';
import styles from './site-check.module.css';
import { Summary } from './summary';
import { Usage } from './usage';
import type { SiteCheckReport } from './use-report';
import type { SiteCheckState } from './use-site-check';

type Props = { check: SiteCheckState; report: SiteCheckReport };

/** Real work can fail a check before the first run, and Health's overview then links here. */
const shownChecks = ({ checkedAt, checks }: SiteCheckView): readonly SiteCheckRow[] =>
  checkedAt === undefined ? checks.filter(({ status }) => status === 'failed') : checks;

/** The buttons beside the page's heading. */
export function SiteCheckActions({ check: { view, run }, report }: Props): ReactNode {
  if (view === undefined) return null;
  function start(): void {
    report.dismiss();
    run.mutate();
  }
  return (
    <>
      {shownChecks(view).length > 0 && (
        <Button isLoading={report.request.isPending} onClick={report.copy}>
          {texts.report.copy}
        </Button>
      )}
      <Button appearance="primary" isLoading={run.isPending} onClick={start}>
        {texts.run}
      </Button>
    </>
  );
}

export const SiteCheck = ({ check: { results, run, isRunning }, report }: Props): ReactElement => (
  <Answered query={results} what={texts.what}>
    {(view) => (
      <div className={styles.page}>
        <Outcome change={run} what={texts.notRun} />
        <Outcome change={report.request} what={texts.report.notCreated} />
        {report.uncopied && <CopyField label={texts.report.label} value={report.uncopied} isMultiline />}
        <div className={styles.columns}>
          <section aria-label={texts.title}>
            <Summary view={view} isRunning={isRunning} />
            {shownChecks(view).length > 0 && <CheckList checks={shownChecks(view)} />}
          </section>
          <Usage />
        </div>
      </div>
    )}
  </Answered>
);
