import { type ReactElement, useState } from 'react';
import type { ApproverView, StepView } from '../../../../src/app/contract';
import type { PeopleNames } from '../people/people';
import { approvalTexts, stepTexts as texts } from '../texts/approval';
import { formatInstant } from '../ui/dates';
import { Facts } from '../ui/facts';
import { Fold } from '../ui/fold';
import { Message } from '../ui/status';
import { useRenderAt } from '../ui/time';
import styles from './approval.module.css';
import { ApproverRow } from './approver-row';
import { ExcludedPeople, FoldedList, StepGroups } from './step-lists';
import { awayText, dueText, progressOf, splitAtRunningGroup, toGroups } from './steps';

type Props = {
  people: PeopleNames;
  viewer?: string;
  /** The time of the request, if it is shown above. A step that opened then doesn't repeat it. */
  startedAt?: number;
};

type TimelineProps = Props & { steps: readonly StepView[]; hasFailed?: boolean };

/**
 * Shows the running steps and collapses the others. A step that closes while it is on screen stays visible, and so does
 * the last objection to an approval that has failed.
 */
export function Timeline({ steps, hasFailed, ...props }: TimelineProps): ReactElement {
  const groups = toGroups(steps, ({ together }) => together);
  const [firstSeen] = useState(() => splitAtRunningGroup(groups).before.length);
  const objected = hasFailed ? groups.findLastIndex((group) => group.some(({ item }) => hasObjection(item))) : -1;
  const { before, shown, after } = splitAtRunningGroup(
    groups,
    objected === -1 ? firstSeen : Math.min(objected, firstSeen),
  );
  const next = after[0]?.map(({ item }) => item.name).join(', ');
  const toList = (some: typeof shown): ReactElement => (
    <StepGroups groups={some}>{(step) => <Step step={step} isNamed={steps.length > 1} {...props} />}</StepGroups>
  );
  return (
    <>
      {before.length === 0 ? null : (
        <Fold title={shown.length === 0 ? texts.decisions : texts.earlier(before.flat().length)}>{toList(before)}</Fold>
      )}
      {shown.length === 0 ? null : toList(shown)}
      {next === undefined ? null : <Fold title={texts.next(next)}>{toList(after)}</Fold>}
    </>
  );
}

const objects = ({ decision }: ApproverView): boolean =>
  decision?.kind === 'reject' || decision?.kind === 'request-changes';

/** A vote rejects without anyone's rejection. */
const hasObjection = ({ state, approvers }: StepView): boolean => state === 'rejected' || approvers.some(objects);

function Step({
  step,
  isNamed,
  people,
  viewer,
  startedAt,
}: Props & { step: StepView; isNamed: boolean }): ReactElement {
  const { name, state, asks, quorum, vote, openedAt, dueAt, deadlock, closedBy, approvers } = step;
  // An admin's removal stays in view, because the step needs fewer approvals than its definition says.
  const removed = approvers.filter(({ left, removal }) => left !== undefined && removal === undefined);
  const asked = approvers.filter(({ left }) => left === undefined);
  const toRow = (approver: ApproverView): ReactElement => (
    <ApproverRow
      key={approver.id}
      approver={approver}
      state={state}
      people={people}
      isViewer={approver.id === viewer}
    />
  );
  useRenderAt(dueAt);
  return (
    <div aria-current={state === 'open' ? 'step' : undefined}>
      <div className={styles.stepTitle}>
        {isNamed && <strong>{name}</strong>}
        <span className="secondary">{progressOf(step)}</span>
      </div>
      <Facts
        items={[
          openedAt !== undefined && openedAt !== startedAt && approvalTexts.waitingSince(formatInstant(openedAt)),
          dueAt !== undefined && dueText(dueAt, step.dueOn),
          // Omit the rule if everyone must approve, since the approver list and the count already make that clear.
          (asked.length === 0 || asked.length !== step.needed) && texts.asks(asks, quorum),
          closedBy,
        ]}
      />
      {deadlock === undefined ? null : (
        <Message tone="warning" title={texts.stuck}>
          <p>{deadlock}</p>
        </Message>
      )}
      {vote === undefined ? null : <VoteBars vote={vote} people={people} />}
      <FoldedList items={approvers.filter((each) => !removed.includes(each))} staysShown={objects}>
        {toRow}
      </FoldedList>
      {removed.length === 0 ? null : (
        <Fold title={texts.removed(removed.length)}>
          <ul className={styles.approvers}>{removed.map(toRow)}</ul>
        </Fold>
      )}
      <ExcludedPeople excluded={step.excluded} people={people} />
    </div>
  );
}

type VoteProps = { vote: NonNullable<StepView['vote']>; people: PeopleNames };

/** Shows a bar for each option. Its length is the option's share of all eligible voters. */
const VoteBars = ({
  vote: { options, voters, moderator, moderatorAway, choice, tie },
  people,
}: VoteProps): ReactElement => (
  <>
    <ul className={styles.votes}>
      {options.map(({ name, votes, won }) => (
        <li key={name} data-won={won}>
          {name}
          <span className="subtle">{(won ? texts.wins : texts.votes)(votes)}</span>
          <span className={styles.bar}>
            <span style={{ width: `${(100 * votes) / Math.max(1, voters)}%` }} />
          </span>
        </li>
      ))}
    </ul>
    <p className="subtle">
      {texts.choice[choice]}{' '}
      {moderator && texts.moderator(people.nameOf(moderator), moderatorAway && awayText(moderatorAway))} {tie}
    </p>
  </>
);
