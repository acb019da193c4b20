import type { ReactElement, ReactNode } from 'react';
import type { ApproverView, DecisionView, StepView } from '../../../../src/app/contract';
import type { PeopleNames } from '../people/people';
import { PersonLine } from '../people/person-line';
import { stepTexts as texts } from '../texts/approval';
import { type Fact, Facts } from '../ui/facts';
import { LinkedText } from '../ui/linked-text';
import { Status } from '../ui/status';
import styles from './approval.module.css';
import { approverBadge, awayText, delegateTexts, type RowContext } from './steps';

type Props = RowContext & {
  approver: ApproverView;
  step: StepView;
  people: PeopleNames;
  /** Set if the comment stands under the card's heading. */
  isQuoted?: boolean;
};

export function ApproverRow({ approver, step, people, isQuoted, ...context }: Props): ReactElement {
  const { id, decision } = approver;
  return (
    <li className={styles.approver}>
      <PersonLine id={id} people={people} notes={context.isWholeStep ? [step.name] : []} />
      <Status {...approverBadge(approver, step.state, context)} />
      <Facts items={approverFacts(approver, step, people)} render={(text) => <LinkedText text={text} />} />
      {decision?.comment && !isQuoted ? (
        <blockquote>
          <LinkedText text={decision.comment} />
        </blockquote>
      ) : null}
      {isAwaited(approver, step) && <DeliveryNotice approver={approver} />}
    </li>
  );
}

/** Whether a row says more than the person's name and decision. */
export const hasDetails = (approver: ApproverView, step: StepView, people: PeopleNames): boolean =>
  approverFacts(approver, step, people).some(Boolean) ||
  (isAwaited(approver, step) && deliveryText(approver) !== undefined);

const isAwaited = (approver: ApproverView, { state }: StepView): boolean =>
  approverBadge(approver, state).tone === 'waiting';

function approverFacts(approver: ApproverView, step: StepView, people: PeopleNames): readonly Fact[] {
  const { away, decision, left, removal, onTop, hasEdited, reserveReason } = approver;
  return [
    ...(decision === undefined ? [] : decisionFacts(decision, people)),
    removal ? texts.removedBy(people.nameOf(removal.by), removal.reason) : left,
    reserveReason && texts.inReserve(reserveReason),
    hasEdited && left === undefined && texts.hasEdited,
    hasEdited && !onTop && decision?.kind === 'vote' && texts.voteOnTop,
    away && awayText(away),
    ...originFacts(approver, step, people),
    onTop && left === undefined && (decision?.kind === 'vote' ? texts.voteOnTop : texts.onTop),
    ...(isAwaited(approver, step) ? delegateTexts(approver, people.nameOf) : []),
  ];
}

const originFacts = (
  { added, called, predecessor, isInstead, left }: ApproverView,
  { state }: StepView,
  { nameOf }: PeopleNames,
): readonly Fact[] => [
  isInstead && left === undefined && (state === 'waiting' ? texts.willBeInstead : texts.isInstead),
  predecessor && texts.inPlaceOf(nameOf(predecessor.id), predecessor.hasLeft),
  called === undefined
    ? added && texts.added[added]
    : !predecessor?.hasLeft && texts.addedBy(nameOf(called.by), called.reason),
];

const decisionFacts = ({ by, options, about }: DecisionView, { nameOf }: PeopleNames): readonly Fact[] => [
  options && texts.votedFor(options.join(', ')),
  by && texts.byDelegate(nameOf(by)),
  about,
];

function DeliveryNotice({ approver }: Pick<Props, 'approver'>): ReactNode {
  const text = deliveryText(approver);
  return text && <p className={approver.notice?.status === 'dead' ? 'error' : 'subtle'}>{text}</p>;
}

/** Undefined if the request was delivered normally. */
function deliveryText({ notice }: ApproverView): string | undefined {
  if (notice === undefined) return undefined;
  const { status, surface, reason = '' } = notice;
  // Why Slack or email didn't take the request is a matter for admins, and may no longer hold.
  if (status === 'fallen-back' || status === 'dead') return texts.notices[status];
  const isUnusual = status === 'suppressed' && surface !== 'slack-channel';
  return isUnusual ? `${texts.notices[status]} ${reason}` : undefined;
}
