import type { ReactElement, ReactNode } from 'react';
import type { DryRunView } from '../../../../src/app/contract';
import { type PeopleNames, usePeople } from '../people/people';
import { PersonLine } from '../people/person-line';
import { approvalTexts, stepTexts } from '../texts/approval';
import { dryRunTexts as texts } from '../texts/dry-run';
import { formatDeadline, formatInstant } from '../ui/dates';
import { type Fact, Facts } from '../ui/facts';
import { Message } from '../ui/status';
import styles from './approval.module.css';
import { peopleInDryRun, stuckSteps } from './approvals';
import { RuleNote } from './rule-note';
import { ExcludedPeople, FoldedList, StepGroups } from './step-lists';
import { awayText, toGroups } from './steps';

type Step = DryRunView['steps'][number];

/** Shows the steps as they would run now, and any problems that prevent the approval from starting. */
export function DryRun({ run }: { run: DryRunView }): ReactElement {
  const { steps } = run;
  const people = usePeople(peopleInDryRun(run));
  return (
    <div>
      <DryRunProblems run={run} />
      <RuleNote rule={run.rule} people={people} />
      <StepGroups groups={toGroups(steps, (step, previous) => step.group === previous.group)} label={texts.title}>
        {(step) => (
          <section aria-label={texts.step(step.name)}>
            {steps.length > 1 && <strong>{step.name}</strong>}
            {step.included && step.row !== undefined && <p>{step.row}</p>}
            {step.included ? (
              <PlannedStep step={step} people={people} />
            ) : (
              <p className="subtle">{stepTexts.states['left-out']}</p>
            )}
          </section>
        )}
      </StepGroups>
    </div>
  );
}

export function DryRunProblems({ run }: { run: DryRunView }): ReactNode {
  if (run.problems.length > 0) {
    return (
      <Message tone="warning" title={texts.cannotStart}>
        {run.problems.map((problem) => (
          <p key={problem}>{problem}</p>
        ))}
      </Message>
    );
  }
  return stuckSteps(run).length === 0 ? null : (
    <Message tone="warning" title={texts.stuck}>
      <p>{texts.stuckHint}</p>
    </Message>
  );
}

const PlannedStep = ({ step, people }: { step: Step; people: PeopleNames }): ReactElement => (
  <>
    <p className="subtle">{texts.asks(step.asks, step.quorum, step.where)}</p>
    <Facts items={deadlinesOf(step, people)} />
    {step.problem === undefined ? null : <p className="error">{step.problem}</p>}
    <FoldedList items={step.people}>
      {({ id, delegates, reachedBy, cannotOpen, away, isInstead }) => (
        <li key={id} className={styles.approver}>
          <PersonLine id={id} people={people} />
          <span className={reachedBy === 'nobody' ? 'error' : 'subtle'}>{texts.reachedBy[reachedBy]}</span>
          {isInstead && <p className="subtle">{stepTexts.isInstead}</p>}
          {away && <p className="subtle">{awayText(away)}</p>}
          {cannotOpen ? <p className="error">{texts.cannotOpen}</p> : null}
          {delegates.length === 0 ? null : (
            <p className="subtle">{texts.delegates(delegates.map(people.nameOf).join(', '))}</p>
          )}
        </li>
      )}
    </FoldedList>
    <ExcludedPeople excluded={step.excluded} people={people} />
  </>
);

/** Lists the reminder, escalation and due times that would apply if the step opened now. */
const deadlinesOf = ({ dueAt, reminders, escalations }: Step, { nameOf }: PeopleNames): readonly Fact[] => [
  ...reminders.map((at) => texts.reminder(formatInstant(at))),
  ...escalations.map(({ at, to }) => texts.escalation(nameOf(to), formatInstant(at))),
  dueAt !== undefined && approvalTexts.due(formatDeadline({ dueAt })),
];
