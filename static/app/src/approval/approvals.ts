import type { Answer, ApprovalView, DryRunView, SubjectView } from '../../../../src/app/contract';
import { approvalTexts as texts } from '../texts/approval';
import type { Badge } from '../ui/tone';
import { peopleIn as namedIn } from './history-text';

type Progress = Pick<ApprovalView, 'state' | 'outdated' | 'lapsed' | 'setAside' | 'overdueSince'> & {
  isReturned: boolean;
};

const TONES = {
  pending: 'waiting',
  approved: 'good',
  rejected: 'bad',
  expired: 'warning',
  cancelled: 'quiet',
} as const;

/** Shows the approval's state, unless a warning applies, or it no longer counts. */
export function badgeOf({ state, outdated, lapsed, setAside, isReturned, overdueSince }: Progress): Badge {
  if (setAside === 'overruled') return { tone: 'bad', label: texts.states.overruled };
  if (lapsed) return { tone: 'warning', label: texts.states.lapsed };
  if (state === 'pending' && isReturned) return { tone: 'warning', label: texts.states.returned };
  if (outdated && (state === 'pending' || state === 'approved'))
    return { tone: 'warning', label: texts.states.outdated };
  if (setAside === 'replaced') return { tone: 'quiet', label: texts.states.replaced };
  if (overdueSince !== undefined) return { tone: 'warning', label: texts.states.overdue };
  return { tone: TONES[state], label: texts.states[state] };
}

/** Direct requests all have the same name, so they are distinguished by their approvers. */
export function approvalName(
  { definitionName, isDirect, steps }: ApprovalView,
  nameOf: (id: string) => string,
): string {
  const asked = steps.flatMap(({ approvers }) => approvers).filter(({ left }) => left === undefined);
  const names = asked.map(({ id }) => nameOf(id));
  return isDirect && names.length > 0 ? texts.directTo(definitionName, names) : definitionName;
}

/** Returns the IDs of everyone shown in the panel. An entry is undefined if its role is unfilled. */
export const peopleIn = (approvals: readonly ApprovalView[]): (string | undefined)[] =>
  approvals.flatMap(({ requester, standIn, steps, may, fields = [], replies = [], remarks = [], questions = [] }) => [
    ...questions.flatMap(({ by, answer }) => [by, answer?.by]),
    ...[...replies, ...remarks].map(({ by }) => by),
    ...fields.flatMap((text) => namedIn({ text })),
    requester,
    standIn,
    may.decide?.inPlaceOf,
    ...steps.flatMap(({ approvers, excluded, vote }) => [
      ...approvers.flatMap(({ id, decision, delegates, called, removal }) => [
        id,
        called?.by,
        removal?.by,
        decision?.by,
        ...delegates.map((delegate) => delegate.id),
      ]),
      ...excluded.map(({ id }) => id),
      vote?.moderator,
    ]),
  ]);

export const peopleInDryRun = ({ steps }: Pick<DryRunView, 'steps'>): string[] =>
  steps.flatMap(({ people, excluded, escalations }) => [
    ...people.flatMap(({ id, delegates }) => [id, ...delegates]),
    ...excluded.map(({ id }) => id),
    ...escalations.map(({ to }) => to),
  ]);

/** Returns the steps that would have no approver able to decide if the approval started now. */
export const stuckSteps = ({ steps }: Pick<DryRunView, 'steps'>): DryRunView['steps'] =>
  steps.filter(({ included, problem }) => included && problem !== undefined);

type CachedAnswer = Answer<SubjectView> | undefined;

const withApprovals = (
  cached: CachedAnswer,
  change: (approvals: readonly ApprovalView[]) => readonly ApprovalView[],
): CachedAnswer =>
  cached?.ok ? { ok: true, value: { ...cached.value, approvals: change(cached.value.approvals) } } : cached;

/** Replaces an approval in the list, or adds it at the top if it is new. */
export const withApproval = (cached: CachedAnswer, approval: ApprovalView): CachedAnswer =>
  withApprovals(cached, (approvals) =>
    approvals.some(({ id }) => id === approval.id)
      ? approvals.map((each) => (each.id === approval.id ? approval : each))
      : [approval, ...approvals],
  );

export const withoutApproval = (cached: CachedAnswer, deletedId: string): CachedAnswer =>
  withApprovals(cached, (approvals) => approvals.filter(({ id }) => id !== deletedId));
