import { type ReactElement, type ReactNode, useState } from 'react';
import type { ApprovalView, ApproverView, StepView } from '../../../../src/app/contract';
import type { PeopleNames } from '../people/people';
import { approvalTexts, stepTexts as texts } from '../texts/approval';
import { formatInstant } from '../ui/dates';
import { type Fact, Facts } from '../ui/facts';
import { Fold } from '../ui/fold';
import { Message, Status } from '../ui/status';
import { useRenderAt } from '../ui/time';
import styles from './approval.module.css';
import { ApproverRow, hasDetails } from './approver-row';
import { type Heading, needsOwnDueDate } from './heading';
import { peopleIn, textOf } from './history-text';
import { ExcludedPeople, FoldedList, StepGroups } from './step-lists';
import {
  awayText,
  dueText,
  excludedFrom,
  fitsOneRow,
  formerApprovers,
  isFinished,
  laterBadge,
  listedApprovers,
  progressOf,
  splitAtRunningGroup,
  toGroups,
} from './steps';
import { VoteBars } from './vote-bars';

type Props = {
  approval: ApprovalView;
  people: PeopleNames;
  /** What a card says above the people, which isn't repeated here. */
  heading?: Heading;
};

const MAX_UNFOLDED_STEPS = 4;
const MAX_UNFOLDED_DECISIONS = 2;

/**
 * Shows the people of each step. A long approval shows only its running steps, and folds the others. A step that closes
 * while it is on screen stays visible, and so does the last objection to an approval that has failed.
 */
export function Timeline(props: Props): ReactNode {
  const { state } = props.approval;
  const steps = props.approval.steps.map((step) => withPlannedApprover(step, props.people));
  const groups = toGroups(steps, ({ together }) => together)
    .map((group) => group.filter(({ item }) => hasNews(item, props)))
    .filter((group) => group.length > 0);
  const rows = steps.flatMap(listedApprovers);
  const isLong = groups.length > MAX_UNFOLDED_STEPS || (state !== 'pending' && rows.length > MAX_UNFOLDED_DECISIONS);
  const [firstSeen] = useState(() => (isLong ? splitAtRunningGroup(groups).before.length : 0));
  const hasFailed = state !== 'pending' && state !== 'approved';
  const objected = hasFailed ? groups.findLastIndex((group) => group.some(({ item }) => hasObjection(item))) : -1;
  const { before, shown, after } = splitAtRunningGroup(
    groups,
    objected === -1 ? firstSeen : Math.min(objected, firstSeen),
  );
  const next = after[0]?.map(({ item }) => item) ?? [];
  const toList = (some: typeof shown): ReactNode =>
    some.length > 0 && (
      <StepGroups groups={some}>{(step) => <Step step={step} isNext={next.includes(step)} {...props} />}</StepGroups>
    );
  const foldTitle =
    shown.length === 0
      ? { title: texts.decisions, note: texts.people(new Set(rows.map(({ id }) => id)).size) }
      : { title: texts.earlier(before.flat().length) };
  return (
    <>
      {before.length > 0 && <Fold {...foldTitle}>{toList(before)}</Fold>}
      {toList(isLong ? shown : [...shown, ...after])}
      {isLong && next.length > 0 && (
        <Fold title={texts.next(next.map(({ name }) => name).join(', '))}>{toList(after)}</Fold>
      )}
    </>
  );
}

/** A later step shows its person only if their name is at hand, because a lookup costs REST points at every view. */
function withPlannedApprover(step: StepView, people: PeopleNames): StepView {
  const { planned: id } = step;
  return id !== undefined && people.personOf(id) !== undefined ? { ...step, approvers: [{ id, delegates: [] }] } : step;
}

/** Leaves out a step that was never needed, and an only approver whom the heading names. */
function hasNews(step: StepView, { approval, people, heading }: Props): boolean {
  const [first, ...others] = listedApprovers(step);
  if (first === undefined) return step.state !== 'skipped';
  const isOnlyApprover = approval.steps.length === 1 && others.length === 0;
  if (!isOnlyApprover || !heading?.named?.includes(first.id)) return true;
  const hasNotes = (step.vote ?? step.deadlock ?? step.closedBy) !== undefined;
  return hasNotes || hasDetails(first, step, people) || formerApprovers(step).length + excludedFrom(step).length > 0;
}

const namedInWarning = ({ missing = [] }: StepView, { unreadable }: ApprovalView): readonly string[] =>
  unreadable === undefined ? peopleIn({ text: missing }) : [];

const objects = ({ decision }: ApproverView): boolean =>
  decision?.kind === 'reject' || decision?.kind === 'request-changes';

/** A vote rejects without anyone's rejection. */
const hasObjection = ({ state, approvers }: StepView): boolean => state === 'rejected' || approvers.some(objects);

function Step({ step, isNext, approval, people, heading }: Props & { step: StepView; isNext: boolean }): ReactElement {
  const { name, state, vote, dueAt, deadlock } = step;
  const listed = listedApprovers(step);
  const inWarning = namedInWarning(step, approval);
  const isUnexplained = ({ id }: { id: string }): boolean => !inWarning.includes(id);
  const former = formerApprovers(step).filter(isUnexplained);
  const isOnlyStep = approval.steps.length === 1;
  const isOneRow = !isOnlyStep && fitsOneRow(step);
  const hasTitle = !isOnlyStep && !isOneRow;
  const isQuoted = ({ id, decision }: ApproverView) =>
    heading?.objections?.some(({ by, at }) => by === (decision?.by ?? id) && at === decision?.at);
  const toRow = (approver: ApproverView): ReactElement => (
    <ApproverRow
      key={approver.id}
      approver={approver}
      step={step}
      people={people}
      isWholeStep={isOneRow}
      isNext={isNext}
      isApproved={heading !== undefined && approval.state === 'approved'}
      isQuoted={isQuoted(approver)}
    />
  );
  const facts = stepFacts(step, approval, heading);
  useRenderAt(dueAt);
  return (
    <div aria-current={state === 'open' ? 'step' : undefined}>
      {hasTitle && (
        <>
          <div className={styles.stepTitle}>
            <strong>{name}</strong>
            {state === 'waiting' ? (
              <Status {...laterBadge({ isNext })} />
            ) : (
              <span className="secondary">{progressOf(step)}</span>
            )}
          </div>
          <Facts items={[waitingFact(step, approval), ...facts]} />
        </>
      )}
      {deadlock !== undefined && approval.unreadable === undefined && (
        <Message tone="warning" title={step.missing && textOf({ text: step.missing }, people)}>
          <p>{deadlock}</p>
          {step.advice && <p>{textOf({ text: step.advice }, people)}</p>}
        </Message>
      )}
      {vote === undefined ? null : (
        <VoteTally vote={vote} people={people} showsRules={!isFinished(state) && deadlock === undefined} />
      )}
      <FoldedList items={listed} staysShown={objects}>
        {toRow}
      </FoldedList>
      {!hasTitle && facts.some(Boolean) && (
        <div className={styles.note}>
          <Facts items={facts} />
        </div>
      )}
      {former.length === 0 ? null : (
        <Fold title={texts.removed(former.length)}>
          <ul className={styles.approvers}>{former.map(toRow)}</ul>
        </Fold>
      )}
      <ExcludedPeople excluded={excludedFrom(step).filter(isUnexplained)} people={people} />
    </div>
  );
}

const waitingFact = ({ openedAt }: StepView, { startedAt }: ApprovalView): Fact =>
  openedAt !== undefined && openedAt !== startedAt && approvalTexts.waitingSince(formatInstant(openedAt));

function stepFacts(step: StepView, approval: ApprovalView, heading: Heading | undefined): readonly Fact[] {
  const { state, asks, quorum, needed, dueAt, dueOn, closedBy, planned } = step;
  const asked = listedApprovers(step).filter(({ left }) => left === undefined).length;
  // If everyone must approve, the rows already make the rule clear.
  const isRuleEvident = planned !== undefined || (asked > 0 && asked === needed);
  // A step that has lost people can need more approvals than its rule says about those who are left.
  const hasTooFewLeft = asked > 0 && asked < needed;
  return [
    dueAt !== undefined && needsOwnDueDate(step, approval, heading) && dueText(dueAt, dueOn),
    !isFinished(state) && !isRuleEvident && !hasTooFewLeft && texts.asks(asks, quorum),
    closedBy,
  ];
}

type VoteProps = { vote: NonNullable<StepView['vote']>; people: PeopleNames; showsRules: boolean };

const VoteTally = ({
  vote,
  vote: { moderator, moderatorAway, choice, tie },
  people,
  showsRules,
}: VoteProps): ReactElement => (
  <>
    <VoteBars vote={vote} />
    {showsRules && (
      <p className="subtle">
        {texts.choice[choice]}{' '}
        {moderator && texts.moderator(people.nameOf(moderator), moderatorAway && awayText(moderatorAway))} {tie}
      </p>
    )}
  </>
);
