import type { AccountId, Instant } from '../../base/shared/brand';
import type { People } from '../../site/people/core/model';
import { mostUrgentFirst, type OpenItem, type OpenTask } from '../core/inbox';
import type { Wording } from '../core/wording';

export type DueCategory = 'overdue' | 'today' | 'later' | 'whenever';
export type DigestGroup = { readonly due: DueCategory; readonly tasks: readonly OpenTask[] };

export type DigestContent = {
  readonly account: AccountId;
  readonly at: Instant;
  readonly timeZone: string;
  /** All of the person's tasks, most urgent first. */
  readonly tasks: readonly OpenTask[];
  /** The first `SHOWN_IN_DIGEST` tasks, without empty groups. */
  readonly groups: readonly DigestGroup[];
  /** Open items that the person started. */
  readonly requests: readonly OpenItem[];
  readonly people: People;
  readonly wording?: Wording;
  readonly pageUrl: string;
  readonly isWithoutJira?: boolean;
};

export const SHOWN_IN_DIGEST = 20;

const ORDER: readonly DueCategory[] = ['overdue', 'today', 'later', 'whenever'];

export function groupedByDue(tasks: readonly OpenTask[], dayEnds: Instant): Pick<DigestContent, 'tasks' | 'groups'> {
  const ordered = [...tasks].sort(mostUrgentFirst);
  const shown = ordered.slice(0, SHOWN_IN_DIGEST).map(withoutDetails);
  const groups = ORDER.map((due) => ({ due, tasks: shown.filter((task) => groupOf(task, dayEnds) === due) }));
  return { tasks: ordered, groups: groups.filter((group) => group.tasks.length > 0) };
}

/** A digest is never updated, so changes and comments stay behind its links. */
const withoutDetails = (task: OpenTask): OpenTask => ({ ...task, lines: task.instruction ? [task.instruction] : [] });

function groupOf({ dueAt, isOverdue }: OpenTask, dayEnds: Instant): DueCategory {
  if (isOverdue) return 'overdue';
  if (dueAt === undefined) return 'whenever';
  return dueAt < dayEnds ? 'today' : 'later';
}

/** The reader's own requests need nothing from them, so they are no reason for a digest. */
export const isEmpty = ({ tasks }: DigestContent): boolean => tasks.length === 0;
