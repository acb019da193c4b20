import type { Answer, ApprovalView, DryRunView, SubjectView } from '../../../../src/app/contract';
import { approvalTexts as texts } from '../texts/approval';
import { peopleIn as namedIn } from './history-text';
import { peopleInWait } from './wait';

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
  approvals.flatMap(
    ({
      requester,
      standIn,
      steps,
      may,
      wait,
      fields = [],
      replies = [],
      remarks = [],
      questions = [],
      byRule = [],
    }) => [
      ...namedIn({ text: byRule }),
      ...questions.flatMap(({ by, answer }) => [by, answer?.by]),
      ...[...replies, ...remarks].map(({ by }) => by),
      ...remarks.flatMap(({ label }) => namedIn({ text: label })),
      ...fields.flatMap((text) => namedIn({ text })),
      ...peopleInWait(wait),
      requester,
      standIn,
      may.decide?.inPlaceOf,
      ...steps.flatMap(({ approvers, excluded, vote, advice = [] }) => [
        ...namedIn({ text: advice }),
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
    ],
  );

export const peopleInDryRun = ({ steps, rule }: Pick<DryRunView, 'steps' | 'rule'>): string[] => [
  ...(rule === undefined ? [] : namedIn(rule)),
  ...steps.flatMap(({ people, excluded, escalations }) => [
    ...people.flatMap(({ id, delegates }) => [id, ...delegates]),
    ...excluded.map(({ id }) => id),
    ...escalations.map(({ to }) => to),
  ]),
];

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
