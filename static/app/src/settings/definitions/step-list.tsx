import Button from '@atlaskit/button/new';
import Checkbox from '@atlaskit/checkbox';
import { useState } from 'react';
import { MAX_STEPS } from '../../../../../src/approvals/definition/definition-contract';
import { minutesPerDay } from '../../form/calendar-hours';
import { newCondition } from '../../form/condition';
import { ConditionField } from '../../form/condition-field';
import { bind, CheckField, focusPath, ItemTools, OptionalPart, OptionField, PartProblem } from '../../form/fields';
import formStyles from '../../form/form.module.css';
import { items, member, type Part } from '../../form/part';
import { TextField } from '../../ui/text-field';
import { ApproverFields } from './approvers';
import { DeadlineFields } from './deadline';
import styles from './definitions.module.css';
import { DeliveryFields } from './delivery';
import { type Draft, withStepAdded, withStepCopied, withStepMoved, withStepRemoved } from './draft';
import { type Form, newDelivery, newVote, type Step, withVote } from './form';
import { QuorumFields } from './quorum';
import { summarizeStep } from './summary';
import { VoteFields } from './vote';

type Props = { draft: Draft; part: Part<Form>; setDraft: (draft: Draft) => void };

/** A longer list starts folded. */
const MAX_UNFOLDED = 3;

export function StepList({ draft, part, setDraft }: Props) {
  const { scope, terms } = draft.form;
  const steps = items(member(part, 'steps'));
  const last = steps.length - 1;
  const context: Context = {
    project: scope.type === 'chosen' ? (scope.projects[0] ?? '') : '',
    dayMinutes: minutesPerDay(terms.calendar),
    hasCalendar: terms.calendar !== undefined,
  };

  /** Moves the focus to a new step, or away from a button that disappears or gets disabled. */
  function change(next: Draft, focus: string | undefined) {
    setDraft(next);
    if (focus !== undefined) setTimeout(() => focusPath(focus));
  }

  function move(index: number, by: -1 | 1) {
    const target = index + by;
    change(withStepMoved(draft, index, by), target === 0 || target === last ? `steps[${target}]` : undefined);
  }

  return (
    <section className={styles.steps} id="steps" tabIndex={-1} aria-label="Steps">
      <ol>
        {steps.map((step, index) => (
          <StepCard
            key={draft.keys[index]}
            part={step}
            number={index + 1}
            isLast={index === last}
            isOpen={steps.length <= MAX_UNFOLDED}
            context={context}
            move={(by) => move(index, by)}
            copy={() => change(withStepCopied(draft, index), `steps[${index + 1}].name`)}
            remove={last === 0 ? undefined : () => change(withStepRemoved(draft, index), 'steps')}
          />
        ))}
      </ol>
      <PartProblem part={member(part, 'steps')} />
      <Button
        isDisabled={steps.length >= MAX_STEPS}
        onClick={() => change(withStepAdded(draft), `steps[${steps.length}].name`)}
      >
        Add step
      </Button>
    </section>
  );
}

/** What the fields of a step use from the rest of the form. */
type Context = { project: string; dayMinutes: number; hasCalendar: boolean };

type CardProps = {
  part: Part<Step>;
  number: number;
  isLast: boolean;
  isOpen: boolean;
  context: Context;
  move: (by: -1 | 1) => void;
  copy: () => void;
  remove?: () => void;
};

function StepCard({ part, number, isLast, isOpen, context, move, copy, remove }: CardProps) {
  const { name, together } = part.value;
  // A new step has no name yet.
  const [startsOpen] = useState(isOpen || name === '');
  return (
    <li className={`card ${styles.step} ${together ? styles.together : ''}`} id={part.path} tabIndex={-1}>
      <div className="card-title">
        <h3>
          Step {number}
          {name === '' ? '' : `: ${name}`}
        </h3>
        <ItemTools
          name={`step ${number}`}
          move={move}
          isFirst={number === 1}
          isLast={isLast}
          copy={copy}
          remove={remove}
        />
      </div>
      {together ? <p className="subtle">At the same time as step {number - 1}</p> : null}
      <PartProblem part={part} />
      <details open={startsOpen}>
        <summary>{summarizeStep(part.value, part.people, context.dayMinutes)}</summary>
        <StepFields part={part} number={number} context={context} />
      </details>
    </li>
  );
}

function StepFields({ part, number, context }: Pick<CardProps, 'part' | 'number' | 'context'>) {
  const { project, dayMinutes, hasCalendar } = context;
  const vote = {
    ...member(part, 'vote'),
    onChange: (next: Step['vote']) => part.onChange(withVote(part.value, next)),
  };
  const newDeadline = () => ({
    dueInMinutes: 2 * dayMinutes,
    remindBeforeMinutes: [dayMinutes],
    escalate: [],
    onExpiry: 'expire' as const,
  });
  return (
    <div className={styles.stepFields}>
      <TextField {...bind(member(part, 'name'))} label="Name of the step" maxLength={100} />
      {number === 1 ? null : (
        <CheckField part={member(part, 'together')} label="Runs at the same time as the step before it" />
      )}
      <ApproverFields part={member(part, 'asks')} project={project} />
      <OptionalPart part={vote} label="They vote among options" create={newVote}>
        {(present) => <VoteFields part={present} />}
      </OptionalPart>
      <QuorumFields part={member(part, 'quorum')} isVote={part.value.vote !== undefined} />
      <DecisionFields part={part} />
      <OptionalPart part={member(part, 'when')} label="Include this step only under a condition" create={newCondition}>
        {(condition) => <ConditionField part={condition} label={`Condition of step ${number}`} />}
      </OptionalPart>
      <OptionalPart part={member(part, 'deadline')} label="It has a deadline" create={newDeadline}>
        {(deadline) => <DeadlineFields part={deadline} dayMinutes={dayMinutes} hasCalendar={hasCalendar} />}
      </OptionalPart>
      <OptionalPart
        part={member(part, 'delivery')}
        label="The people of this step are asked in a place of their own"
        create={newDelivery}
      >
        {(delivery) => <DeliveryFields part={delivery} />}
      </OptionalPart>
    </div>
  );
}

const COMMENTS = [
  { value: 'never', label: 'Never' },
  { value: 'on-reject', label: 'To reject or to request changes' },
  { value: 'always', label: 'Always' },
] as const;

const EXCLUSIONS = [
  { value: 'requester', label: 'Whoever started it' },
  { value: 'assignee', label: 'The assignee' },
  { value: 'reporter', label: 'The reporter' },
  { value: 'last-editor', label: 'Whoever edited the page last' },
] as const;

/** Which decisions the step offers, and who may not make them. */
function DecisionFields({ part }: { part: Part<Step> }) {
  const allow = member(part, 'allow');
  const exclude = member(part, 'exclude');
  const toggle = (changed: (typeof EXCLUSIONS)[number]['value']) =>
    exclude.onChange(
      EXCLUSIONS.map(({ value }) => value).filter((value) => exclude.value.includes(value) !== (value === changed)),
    );
  return (
    <>
      <fieldset className="field">
        <legend className="label">
          {part.value.vote === undefined ? 'Besides approving and rejecting' : 'Besides voting'}, people may
        </legend>
        <div className={formStyles.checks}>
          <CheckField part={member(allow, 'requestChanges')} label="Request changes" />
          <CheckField part={member(allow, 'abstain')} label="Abstain" />
        </div>
      </fieldset>
      <OptionField part={member(part, 'comment')} label="A comment is required" options={COMMENTS} />
      <fieldset className="field" id={exclude.path} tabIndex={-1}>
        <legend className="label">Never asked, also when they are among them</legend>
        <div className={formStyles.checks}>
          {EXCLUSIONS.map(({ value, label }) => (
            <Checkbox
              key={value}
              label={label}
              isChecked={exclude.value.includes(value)}
              onChange={() => toggle(value)}
            />
          ))}
        </div>
        <PartProblem part={exclude} deep />
      </fieldset>
    </>
  );
}
