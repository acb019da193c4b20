import type { ReactElement, ReactNode } from 'react';
import type { ApproverView, DecisionView, NoticeView, StepView } from '../../../../src/app/contract';
import type { PeopleNames } from '../people/people';
import { PersonLine } from '../people/person-line';
import { stepTexts as texts } from '../texts/approval';
import { formatDay, formatInstant } from '../ui/dates';
import { type Fact, Facts } from '../ui/facts';
import { Status } from '../ui/status';
import styles from './approval.module.css';
import { approverBadge, awayText } from './steps';

type Props = { approver: ApproverView; state: StepView['state']; people: PeopleNames; isViewer: boolean };

export function ApproverRow({ approver, state, people, isViewer }: Props): ReactElement {
  const { id, away, decision, notice, delegates, left, removal, onTop } = approver;
  const badge = approverBadge(approver, state);
  const isAwaited = badge.tone === 'waiting';
  return (
    <li className={styles.approver}>
      <PersonLine id={id} people={people} notes={isViewer ? [texts.you] : []} />
      <Status {...badge} />
      <Facts
        items={[
          ...(decision === undefined ? [] : decisionFacts(decision, people)),
          removal ? texts.removedBy(people.nameOf(removal.by), removal.reason) : left,
          away && awayText(away),
          ...originFacts(approver, people),
          onTop && left === undefined && (decision?.kind === 'vote' ? texts.voteOnTop : texts.onTop),
          ...delegates.map((each) => isAwaited && texts.delegate(people.nameOf(each.id), formatDay(each.until - 1))),
        ]}
      />
      {decision?.comment ? <blockquote>{decision.comment}</blockquote> : null}
      {notice && isAwaited ? <DeliveryNotice notice={notice} /> : null}
    </li>
  );
}

const originFacts = ({ added, called, predecessor }: ApproverView, { nameOf }: PeopleNames): readonly Fact[] => [
  predecessor && texts.inPlaceOf(nameOf(predecessor.id), predecessor.hasLeft),
  called === undefined
    ? added && texts.added[added]
    : !predecessor?.hasLeft && texts.addedBy(nameOf(called.by), called.reason),
];

const decisionFacts = ({ by, via, at, options, about }: DecisionView, { nameOf }: PeopleNames): readonly Fact[] => [
  options && texts.votedFor(options.join(', ')),
  by && texts.byDelegate(nameOf(by)),
  texts.via[via](formatInstant(at)),
  about,
];

/** Renders a line only if the request was not delivered normally. */
function DeliveryNotice({ notice: { status, surface, reason } }: { notice: NoticeView }): ReactNode {
  const isUnusual =
    status === 'fallen-back' || status === 'dead' || (status === 'suppressed' && surface !== 'slack-channel');
  return isUnusual ? (
    <p className={status === 'dead' ? 'error' : 'subtle'}>
      {texts.notices[status]} {reason}
    </p>
  ) : null;
}
