import { lazy, type ReactElement, Suspense } from 'react';
import type { PeopleNames } from '../../people/people';
import { bulkTexts as texts } from '../../texts/all-approvals';
import { sharedTexts } from '../../texts/shared';
import { PlainButton } from '../../ui/plain-button';
import { FloatingBar } from '../../ui/selection';
import styles from './bulk.module.css';
import { describeResults } from './result-text';
import type { Bulk, BulkRun } from './use-bulk';

/** Loaded lazily, because Atlaskit's modal and select are larger than the rest of the page. */
const ReassignDialog = lazy(async () => ({ default: (await import('./bulk-reassign-dialog')).BulkReassignDialog }));

/** `leavesOutRows` means that every loaded row is selected, but the list has more. */
type Props = { bulk: Bulk; people: PeopleNames; approver: string | undefined; leavesOutRows: boolean };

/** The actions for the selected rows, then their progress, and then their result. */
export function BulkBar({ bulk, people, approver, leavesOutRows }: Props): ReactElement {
  const { run, selected, reassigning } = bulk;
  return (
    <>
      {run === undefined && selected.length === 0 ? null : (
        <FloatingBar label={texts.selection}>
          {run === undefined ? (
            <Actions bulk={bulk} leavesOutRows={leavesOutRows} />
          ) : (
            <Result run={run} bulk={bulk} hasFocus={!reassigning} />
          )}
        </FloatingBar>
      )}
      {reassigning && (
        <Suspense>
          <ReassignDialog rows={reassigning} bulk={bulk} people={people} preferred={approver} />
        </Suspense>
      )}
    </>
  );
}

function Actions({ bulk, leavesOutRows }: Pick<Props, 'bulk' | 'leavesOutRows'>): ReactElement {
  const { selected, rights } = bulk;
  const mayRemind = selected.some(rights.mayRemind);
  const mayReassign = selected.some((row) => rights.seatsIn(row).length > 0);
  const lacksRight = {
    remind: !mayRemind && selected.some(({ remind }) => remind !== undefined),
    reassign: !mayReassign && selected.some(({ reassign }) => reassign.length > 0),
  };
  const hint = [leavesOutRows && texts.onlyShown, hintOf(lacksRight, mayRemind || mayReassign)]
    .filter(Boolean)
    .join(' ');
  return (
    <>
      <strong role="status">{texts.selected(selected.length)}</strong>
      <PlainButton appearance="primary" isUnavailable={!mayRemind} onClick={() => bulk.remind(selected)}>
        {texts.remind}
      </PlainButton>
      <PlainButton isUnavailable={!mayReassign} onClick={() => bulk.askToReassign(selected)}>
        {texts.reassign}
      </PlainButton>
      <PlainButton appearance="subtle" onClick={() => bulk.select(selected, false)}>
        {texts.clear}
      </PlainButton>
      {hint && (
        <p role="status" className={`subtle ${styles.hint}`}>
          {hint}
        </p>
      )}
    </>
  );
}

/** Says why a button is unavailable. */
function hintOf(lacksRight: { remind: boolean; reassign: boolean }, mayAct: boolean): string | undefined {
  if (lacksRight.remind) return lacksRight.reassign ? texts.cannotAct : texts.cannotRemind;
  if (lacksRight.reassign) return texts.cannotReassign;
  return mayAct ? undefined : texts.notWaiting;
}

/** Waits for the dialog to close, because it returns the focus to a button that no longer exists. */
function focusSoon(element: HTMLElement | null): void {
  setTimeout(() => element?.focus({ preventScroll: true }));
}

function Result({ run, bulk, hasFocus }: { run: BulkRun; bulk: Bulk; hasFocus: boolean }): ReactElement {
  const { job, results, isRunning } = run;
  const progress = texts.progress(results.length, job.rows.length);
  const sentences = isRunning ? [progress] : describeResults(job, results, Date.now());
  return (
    <>
      <p ref={hasFocus ? focusSoon : undefined} role="status" tabIndex={-1} className={styles.result}>
        <strong>{sentences[0]}</strong> {sentences.slice(1).join(' ')}
      </p>
      {isRunning ? <progress max={job.rows.length} value={results.length || undefined} aria-label={progress} /> : null}
      {!isRunning && results.some(({ outcome }) => outcome === 'failed') ? (
        <PlainButton onClick={bulk.retry}>{sharedTexts.tryAgain}</PlainButton>
      ) : null}
      {isRunning ? null : (
        <PlainButton appearance="subtle" onClick={bulk.dismiss}>
          {texts.dismiss}
        </PlainButton>
      )}
    </>
  );
}
