import { useMutation } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { ask } from '../api';
import { assignmentTexts as texts } from '../texts/assignment';
import { Outcome } from '../ui/feedback';
import { PlainButton } from '../ui/plain-button';
import { showAssignment } from './act';
import styles from './assignment.module.css';

/** Asks Jira again for an assignee that it has refused. */
export function TryAgain(): ReactElement {
  const retry = useMutation({
    mutationFn: () => ask('assignments/retry-write'),
    onSettled: () => showAssignment(undefined),
  });
  return (
    <>
      <div className="actions">
        <PlainButton isBusy={retry.isPending} onClick={() => retry.mutate()}>
          {texts.tryAgain}
        </PlainButton>
      </div>
      {retry.data?.ok ? (
        <p role="status" className={styles.retrying}>
          {texts.retrying}
        </p>
      ) : (
        <Outcome change={retry} what={texts.failed} />
      )}
    </>
  );
}
