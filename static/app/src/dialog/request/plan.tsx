import type { ReactElement } from 'react';
import type { DefinitionSummary } from '../../../../../src/app/contract';
import { isUnnamedStep } from '../../../../../src/base/shared/steps/step-names';
import { peopleInDryRun } from '../../approval/approvals';
import { DryRunProblems } from '../../approval/dry-run';
import { peopleIn, textOf } from '../../approval/history-text';
import { RuleNote } from '../../approval/rule-note';
import { ExcludedPeople } from '../../approval/step-lists';
import { numbered } from '../../approval/steps';
import { type PeopleNames, usePeople } from '../../people/people';
import { requestTexts as texts } from '../../texts/request';
import { formatInstant } from '../../ui/dates';
import { DefinitionField } from '../../ui/definition-field';
import { PlainButton } from '../../ui/plain-button';
import { Message, Status } from '../../ui/status';
import { ApproversField, NoteField } from './fields';
import { approversText, deadlineText, delegatesText, type PlannedStep, warningText } from './plan-texts';
import styles from './request.module.css';
import type { RequestState } from './use-request';

type Props = { request: RequestState };

/** The fields for a request that uses a definition. */
export function DefinitionFields(props: Props & { definitions: readonly DefinitionSummary[] }): ReactElement {
  const { request, definitions } = props;
  const { draft, edit, errors, running } = request;
  return (
    <>
      <DefinitionField
        id="definitionId"
        label={texts.definition}
        error={errors.definitionId}
        definitions={definitions}
        chosen={draft.definition}
        onChange={(definition) => edit((present) => ({ ...present, definition }))}
      />
      {running === undefined ? (
        <>
          <Plan request={request} />
          <NoteField request={request} />
        </>
      ) : (
        <Message tone="warning" title={texts.running}>
          <p>{texts.runningSince(running.definitionName, formatInstant(running.startedAt))}</p>
          <div className="actions">
            <PlainButton onClick={request.allowAnother}>{texts.another}</PlainButton>
          </div>
        </Message>
      )}
    </>
  );
}

/** Lists the definition's own steps until the dry run arrives, so that people can be chosen even if it fails. */
function Plan({ request }: Props): ReactElement {
  const { draft, run } = request;
  const planned = run?.steps ?? [];
  const conditions = planned.flatMap(({ condition: text = [] }) => peopleIn({ text }));
  const people = usePeople([...peopleInDryRun({ steps: planned, rule: run?.rule }), ...conditions]);
  const steps: readonly Pick<PlannedStep, 'name' | 'isChosen'>[] =
    planned.length > 0 ? planned : (draft.definition?.steps ?? []);
  // Chosen people are still needed, for a new request if the rule stops applying.
  const isByRule = run?.rule?.applies === true;
  const youChoose = isByRule ? texts.youChooseForLater : texts.youChoose;
  const shown = numbered(steps).filter(({ item }) => item.isChosen || !isByRule);
  return (
    <>
      {run && <DryRunProblems run={run} />}
      <RuleNote rule={run?.rule} people={people} />
      <ol className={styles.plan} aria-label={texts.plan}>
        {shown.map(({ number, item: { name, isChosen } }) => {
          const index = number - 1;
          const label = steps.length === 1 && isUnnamedStep(name) ? texts.onlyStep : name;
          const step = planned[index];
          const isTogether = step !== undefined && step.group === planned[index - 1]?.group;
          const remarks = step === undefined ? [] : [isTogether && texts.together, ...remarksOf(step, people)];
          return (
            <li key={number}>
              <span aria-hidden="true">{number}</span>
              {isChosen ? (
                <ApproversField request={request} step={index} label={label} hint={join([youChoose, ...remarks])} />
              ) : (
                <div className="field">
                  <span className="label">{label}</span>
                  {step && <FixedStep step={step} request={request} people={people} remarks={join(remarks)} />}
                </div>
              )}
              {step?.included && step.tieWarning && (
                <p className={`subtle ${styles.warning}`}>
                  <Status tone="warning" label={step.tieWarning} />
                </p>
              )}
            </li>
          );
        })}
      </ol>
      {run?.newsNote && <p className="field secondary">{run.newsNote}</p>}
    </>
  );
}

type Remark = string | false | undefined;

const join = (remarks: readonly Remark[]): string => remarks.filter(Boolean).join(' ');

function remarksOf(step: PlannedStep, people: PeopleNames): readonly Remark[] {
  const condition = step.condition && textOf({ text: step.condition }, people);
  if (!step.included) return [condition ?? texts.skipped];
  return [condition, deadlineText(step), delegatesText(step, people.nameOf)];
}

type StepProps = Props & { step: PlannedStep; people: PeopleNames; remarks: string };

function FixedStep({ step, request: { kind }, people, remarks }: StepProps): ReactElement {
  if (!step.included) return <p className="secondary">{remarks}</p>;
  const warning = warningText(step, kind, people.nameOf);
  return (
    <>
      <p>{approversText(step, people.nameOf)}</p>
      <p className="error">{step.problem}</p>
      <p className="subtle">{warning && <Status tone="warning" label={warning} />}</p>
      <p className="subtle">{remarks}</p>
      <ExcludedPeople excluded={step.excluded} people={people} />
    </>
  );
}
