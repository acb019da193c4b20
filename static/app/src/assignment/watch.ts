import { events, view } from '@forge/bridge';
import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import type { Answer } from '../../../../src/app/contract';
import type { AssignmentView } from '../../../../src/assignments/api/panel-contract';
import { query } from '../api';
import { lookAgainMs } from './view';

/** Jira tells the page about an edit before it tells the app. */
const EVENT_DELAY_MS = 3_000;

/** The assignment of the open work item, kept up to date. */
export function useAssignment(): UseQueryResult<Answer<AssignmentView | null>> {
  const lastChange = useRef<{ data?: unknown; at: number }>({ at: 0 });
  const assignment = useQuery({
    ...query('assignments/view'),
    refetchInterval: ({ state: { data } }) => {
      if (data !== lastChange.current.data) lastChange.current = { data, at: performance.now() };
      return data?.ok === true && lookAgainMs(data.value, performance.now() - lastChange.current.at);
    },
  });
  const { data, refetch } = assignment;
  const isRouted = data?.ok === true && data.value !== null;
  useEffect(() => {
    if (!isRouted) return;
    const subscription = events.on('JIRA_ISSUE_CHANGED', () => {
      lastChange.current.at = performance.now();
      setTimeout(refetch, EVENT_DELAY_MS);
    });
    return () => void subscription.then(({ unsubscribe }) => unsubscribe());
  }, [isRouted, refetch]);
  useRefreshedAssignee(isRouted ? data.value : null);
  return assignment;
}

/** Jira's own field Assignee keeps its old value until the page is asked to read it again. */
function useRefreshedAssignee(assignment: AssignmentView | null): void {
  const written = assignment === null || assignment.isBusy ? undefined : (assignment.holder ?? 'none');
  const shown = useRef(written);
  useEffect(() => {
    if (written === undefined) return;
    if (shown.current !== undefined && shown.current !== written) void view.refresh();
    shown.current = written;
  }, [written]);
}
