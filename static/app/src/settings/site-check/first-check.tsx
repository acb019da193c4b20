import { type ReactElement, useEffect } from 'react';
import { HOUR_MS } from '../../../../../src/base/shared/durations';
import { useNavigation } from '../../frame/navigation';
import { siteCheckTexts as texts } from '../../texts/site-check';
import { Answered, Outcome } from '../../ui/feedback';
import { CheckList } from './check-list';
import styles from './site-check.module.css';
import { Summary } from './summary';
import { useSiteCheck } from './use-site-check';

/** The site check in Get started. It runs by itself unless there is a recent result, and lists only failures. */
export function FirstCheck(): ReactElement {
  const { goTo } = useNavigation();
  const { results, view, run, isRunning } = useSiteCheck();
  const isDue = run.isIdle && view !== undefined && !isRunning && (view.checkedAt ?? 0) < Date.now() - HOUR_MS;
  const { mutate } = run;
  useEffect(() => {
    if (isDue) mutate();
  }, [isDue, mutate]);

  return (
    <Answered query={results} what={texts.what}>
      {(loaded) => (
        <section className={`card ${styles.page}`} aria-label={texts.title}>
          <div>
            <Summary view={loaded} isRunning={isRunning || isDue} />
            <CheckList checks={loaded.checks.filter(({ status }) => status === 'failed')} />
          </div>
          <Outcome change={run} what={texts.notRun} />
          <p className="secondary">
            {texts.purpose}{' '}
            <button type="button" className="link" onClick={() => goTo('health/site-check')}>
              {texts.open}
            </button>
          </p>
        </section>
      )}
    </Answered>
  );
}
