import type { UseQueryResult } from '@tanstack/react-query';
import { useState } from 'react';
import type { Answer, InboxView } from '../../../../src/app/contract';
import { type SeenContent, useSeenContent } from '../approval/seen';
import { type PeopleNames, usePeople } from '../people/people';
import { type Shown, useWatched } from '../polling/watch';
import type { StableRow } from '../ui/stable-order';
import { type MyWorkTask, outcomeOf, peopleIn, type TaskResult, type TimedResult, tasksIn } from './tasks';

export type Tasks = {
  query: UseQueryResult<Answer<Shown<InboxView>>>;
  latest: readonly MyWorkTask[];
  people: PeopleNames;
  seen: SeenContent;
  outcomeOf: (row: StableRow<MyWorkTask>) => TaskResult | undefined;
  record: (task: MyWorkTask, result: TaskResult) => void;
};

const EMPTY_INBOX: InboxView = { approvals: [], offers: [], more: 0, names: {} };

/** Loads the viewer's open tasks, and tracks the results of their actions on this page. */
export function useTasks(): Tasks {
  const query = useWatched('inbox/watch');
  const { view, askedAt } = query.data?.ok ? query.data.value : { view: EMPTY_INBOX, askedAt: 0 };
  const people = usePeople(peopleIn(view), view.names);
  const [results, setResults] = useState<Readonly<Record<string, TimedResult>>>({});
  return {
    query,
    latest: tasksIn(view, people.nameOf),
    people,
    seen: useSeenContent(view.approvals),
    outcomeOf: ({ item, isListed }) => outcomeOf(isListed, results[item.key], askedAt),
    record: ({ key }, result) => setResults((known) => ({ ...known, [key]: { ...result, at: performance.now() } })),
  };
}
