import type { AcceptedWork, ListedApproval } from '../../../../src/app/contract';
import { closedBadge } from '../approval/closed';
import { dueText } from '../approval/steps';
import { causeText, holdUpBadge, peopleInWait } from '../approval/wait';
import { approvalTexts } from '../texts/approval';
import { headingTexts } from '../texts/heading';
import { inboxTexts as texts } from '../texts/inbox';
import { formatInstant } from '../ui/dates';
import type { Badge } from '../ui/tone';
import type { MyWorkItem } from './item';

/** A row that needs no action from the viewer. `approvalId` is set if the viewer may see its details. */
export type FollowedItem = MyWorkItem & { at: number; when?: string; badge?: Badge; approvalId?: string };

type NameOf = (id: string) => string;

const MAX_NAMES = 3;

function badgeOf(progress: NonNullable<ListedApproval['progress']>): Badge {
  if (progress.closed !== undefined) return closedBadge(progress.closed);
  return holdUpBadge(progress) ?? { tone: 'waiting', label: headingTexts.waiting };
}

export const peopleIn = ({ requester, decision, progress }: ListedApproval): readonly (string | undefined)[] => [
  requester,
  decision?.inPlaceOf,
  ...peopleInWait({ cause: progress?.cause, waitingFor: progress?.waitingFor.slice(0, MAX_NAMES) }),
];

const commonFields = ({
  approvalId,
  subject,
  note,
  addresses,
  progress,
}: ListedApproval): Omit<FollowedItem, 'at' | 'when' | 'facts'> => ({
  key: approvalId,
  kind: 'approval',
  subject,
  isHidden: progress === undefined,
  note,
  addresses,
  badge: progress && badgeOf(progress),
  approvalId: progress && approvalId,
});

export function toRequested(listed: ListedApproval, nameOf: NameOf): FollowedItem {
  const { waitingFor = [], since = listed.startedAt, dueAt, dueOn } = listed.progress ?? {};
  const named = waitingFor.slice(0, MAX_NAMES).map((id) => (id === listed.requester ? headingTexts.you : nameOf(id)));
  return {
    ...commonFields(listed),
    facts: [
      listed.definitionName,
      causeText(listed.progress, { nameOf }),
      named.length > 0 && texts.waitingFor(named, waitingFor.length - named.length),
      dueAt !== undefined && dueText(dueAt, dueOn),
    ],
    at: listed.startedAt,
    when: texts.since(formatInstant(since)),
  };
}

export function toDone(listed: ListedApproval, nameOf: NameOf): FollowedItem {
  const { definitionName, requester, decision, progress, startedAt } = listed;
  const at = decision?.at ?? progress?.since ?? startedAt;
  return {
    ...commonFields(listed),
    facts: [
      definitionName,
      approvalTexts.requestedBy(nameOf(requester)),
      decision && approvalTexts.youDecided[decision.kind],
      decision?.inPlaceOf && texts.forPerson(nameOf(decision.inPlaceOf)),
    ],
    at,
    when: decision ? texts.decided(formatInstant(at)) : progress && approvalTexts.closed(formatInstant(at)),
  };
}

export const toAccepted = (work: AcceptedWork): FollowedItem => ({
  key: work.workItemId,
  kind: 'work',
  subject: { ...work, kind: 'work-item' },
  facts: [texts.pool(work.pool)],
  at: work.at,
  when: texts.since(formatInstant(work.at)),
  badge: { tone: 'good', label: texts.outcomes.accept },
});
