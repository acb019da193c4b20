import type { ReactNode } from 'react';
import { CalendarFields } from '../../form/calendar';
import { newCalendar } from '../../form/calendar-hours';
import { newCondition } from '../../form/condition';
import { ConditionField } from '../../form/condition-field';
import {
  bind,
  CheckField,
  KeysField,
  NumberField,
  OptionalPart,
  OptionField,
  TextsField,
  TypeField,
  useFields,
} from '../../form/fields';
import styles from '../../form/form.module.css';
import { member, type Part } from '../../form/part';
import layout from '../../ui/layout.module.css';
import { TextAreaField } from '../../ui/text-area-field';
import { TextField } from '../../ui/text-field';
import { DeliveryFields } from './delivery';
import type { Draft } from './draft';
import { EffectsField } from './effects';
import { type Form, newDelivery, type Scope, type Terms } from './form';
import { StepList } from './step-list';

type Props = { draft: Draft; part: Part<Form>; setDraft: (draft: Draft) => void };

export function DefinitionForm({ draft, part, setDraft }: Props) {
  const terms = member(part, 'terms');
  return (
    <div className={layout.stack}>
      <Card id="about-definition" title="The definition">
        <TextField
          {...bind(member(part, 'name'))}
          label="Name"
          hint="People choose it by this name, for example “Release to production”."
          maxLength={100}
        />
        <TextAreaField
          {...bind(member(part, 'description'))}
          label="Description"
          hint="When to use it."
          minimumRows={2}
          maxLength={1000}
        />
        <ScopeFields part={member(part, 'scope')} />
        <OptionalPart part={member(part, 'startWhen')} label="It starts by itself" create={newCondition}>
          {(condition) => <ConditionField part={condition} label="When it starts by itself" />}
        </OptionalPart>
      </Card>
      <StepList draft={draft} part={part} setDraft={setDraft} />
      <Card id="about-place" title="Where to ask">
        <p className="subtle">
          As the Slack settings say, unless you choose here. People without an account always get an e-mail.
        </p>
        <OptionalPart
          part={member(terms, 'delivery')}
          label="People are asked in a place that this definition chooses"
          create={newDelivery}
        >
          {(delivery) => <DeliveryFields part={delivery} />}
        </OptionalPart>
      </Card>
      <Card id="about-time" title="Time">
        <TimeFields part={terms} />
      </Card>
      <Card id="about-changes" title="Changes while it runs">
        <ChangeFields part={member(terms, 'changes')} />
      </Card>
      <Card id="about-effects" title="What follows">
        <EffectsField part={member(terms, 'onApproved')} label="After approval" />
        <EffectsField part={member(terms, 'onRejected')} label="After rejection" />
      </Card>
    </div>
  );
}

const Card = ({ id, title, children }: { id: string; title: string; children: ReactNode }) => (
  <section className="card" aria-labelledby={id}>
    <h3 id={id}>{title}</h3>
    {children}
  </section>
);

const SCOPES = [
  { value: 'global', label: 'Everywhere' },
  { value: 'chosen', label: 'In chosen projects and spaces' },
] as const;

function ScopeFields({ part }: { part: Part<Scope> }) {
  const { value } = part;
  return (
    <div id={part.path} tabIndex={-1}>
      <TypeField
        part={part}
        label="Where it can be used"
        options={SCOPES}
        create={(type) => (type === 'global' ? { type } : { type, projects: [], spaces: [] })}
      />
      {value.type === 'chosen' ? (
        <>
          <KeysField part={member({ ...part, value }, 'projects')} label="Projects" search="choices/projects" />
          <KeysField part={member({ ...part, value }, 'spaces')} label="Spaces" search="choices/spaces" />
        </>
      ) : null}
    </div>
  );
}

const TimeFields = ({ part }: { part: Part<Terms> }) => (
  <>
    <OptionalPart
      part={member(part, 'calendar')}
      label="Deadlines count working time only"
      create={() => newCalendar(Intl.DateTimeFormat().resolvedOptions().timeZone)}
    >
      {(calendar) => <CalendarFields part={calendar} />}
    </OptionalPart>
    <NumberField
      part={member(part, 'undoMinutes')}
      label="A decision can be taken back for"
      hint="0 to 60. What follows after approval or rejection waits as long."
      unit="minutes"
      max={60}
    />
    <OptionalPart
      part={member(part, 'validity')}
      label="An approval is valid for a time only"
      create={() => ({ days: 365, renewDaysBefore: 30 })}
    >
      {(validity) => (
        <div className={styles.columns}>
          <NumberField part={member(validity, 'days')} label="It is valid for" unit="days" min={1} />
          <NumberField
            part={member(validity, 'renewDaysBefore')}
            label="A new approval is started"
            unit="days before"
          />
        </div>
      )}
    </OptionalPart>
  </>
);

const CHANGE_POLICIES = [
  { value: 'ignore', label: 'Go on' },
  { value: 'tell', label: 'Tell the people who are asked' },
  { value: 'mark', label: 'Mark it as outdated: nobody decides until it is restarted' },
  { value: 'ask-again', label: 'Ask again those who had decided' },
] as const;

const PAGE_PARTS = [
  { value: 'title', label: 'Title of the page' },
  { value: 'body', label: 'Body of the page' },
];

/** What happens when the content changes during the approval. */
function ChangeFields({ part }: { part: Part<Terms['changes']> }) {
  const { list, failure } = useFields();
  return (
    <>
      <OptionField part={member(part, 'onChange')} label="When the content changes" options={CHANGE_POLICIES} />
      {part.value.onChange === 'ignore' ? null : (
        <>
          <TextsField
            part={member(part, 'parts')}
            label="Parts that matter"
            hint={failure ?? 'None means summary and description of a work item, title and body of a page.'}
            placeholder="Choose fields"
            options={[...PAGE_PARTS, ...list.map(({ id, name }) => ({ value: id, label: name }))]}
          />
          <div className={styles.checks}>
            <CheckField part={member(part, 'ignoreMinorEdits')} label="Ignore minor edits of a page" />
            <CheckField part={member(part, 'ignoreWhitespace')} label="Ignore white space" />
          </div>
        </>
      )}
    </>
  );
}
