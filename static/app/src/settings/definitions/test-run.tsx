import Button from '@atlaskit/button/new';
import Textfield from '@atlaskit/textfield';
import { type FormEvent, type ReactElement, useState } from 'react';
import type { DryRunView } from '../../../../../src/app/contract';
import { openTab, useChange } from '../../api';
import { DryRun } from '../../approval/dry-run';
import { isSame } from '../../form/part';
import { useSource } from '../../form/source';
import { usePeople } from '../../people/people';
import { PersonPicker } from '../../people/people-picker';
import type { ShownPerson } from '../../people/person';
import { definitionTexts } from '../../texts/definitions';
import { spaceDefinitionTexts } from '../../texts/space-definitions';
import { Outcome } from '../../ui/feedback';
import { Field } from '../../ui/field';
import layout from '../../ui/layout.module.css';
import { Message } from '../../ui/status';
import styles from './definitions.module.css';
import type { EditorState } from './editor-state';
import { parseSubject } from './subject';

const texts = definitionTexts.test;

/** Shows what the draft would do with a work item or page. */
export function TestRun({ editor: { form, isBroken, setFaults } }: { editor: EditorState }): ReactElement {
  const [entered, setEntered] = useState('');
  const [requester, setRequester] = useState<ShownPerson>();
  const [isInvalid, setInvalid] = useState(false);
  const { api, id, space } = useSource();
  const labels = space === undefined ? texts : spaceDefinitionTexts.subject[space.product];
  const run = useChange(`${api}/dry-run`, { isRead: true });
  const { data } = run;

  function send(event: FormEvent) {
    event.preventDefault();
    runAs(requester);
  }

  function chooseRequester(person: ShownPerson | undefined): void {
    setRequester(person);
    if (!run.isIdle && !isBroken) runAs(person);
  }

  function runAs(person: ShownPerson | undefined): void {
    const subject = parseSubject(entered);
    setInvalid(subject === undefined);
    if (subject === undefined) return;
    run.mutate(
      { id, definition: form, subject, requester: person?.accountId },
      { onSuccess: (answer) => (answer.ok || answer.faults === undefined ? undefined : setFaults(answer.faults)) },
    );
  }

  return (
    <section className={`card ${styles.test}`} aria-label={texts.title}>
      <h2>{texts.title}</h2>
      <p className="subtle">{texts.intro}</p>
      <form onSubmit={send} noValidate>
        <Field label={labels.subject} hint={labels.subjectHint} error={isInvalid ? texts.invalid : undefined}>
          {(ids) => (
            <div className={layout.inline}>
              <Textfield
                {...ids}
                autoFocus
                isCompact
                value={entered}
                isInvalid={isInvalid}
                onChange={(event) => setEntered(event.currentTarget.value)}
              />
              <Button type="submit" isDisabled={isBroken} isLoading={run.isPending}>
                {texts.run}
              </Button>
            </div>
          )}
        </Field>
        <PersonPicker
          label={texts.requester}
          hint={texts.requesterHint}
          chosen={requester}
          onChange={chooseRequester}
        />
      </form>
      {/* The editor already shows the faults. */}
      {data?.ok === false && data.faults !== undefined ? null : <Outcome change={run} what={texts.failed} />}
      {data?.ok && !isSame(run.variables?.definition, form) ? (
        <p className={`warning ${styles.result}`} role="status">
          {texts.outdated}
        </p>
      ) : null}
      {data?.ok ? <Result run={data.value} /> : null}
    </section>
  );
}

function Result({ run }: { run: DryRunView }): ReactElement {
  const { subject, automatic, requester } = run;
  const people = usePeople([requester]);
  return (
    <div className={styles.result} role="status">
      <h3>
        <button type="button" className="link" onClick={() => openTab(subject.url)}>
          {subject.key || subject.title}
        </button>{' '}
        {subject.key && subject.title}
      </h3>
      <p className="subtle">{describeStart(automatic)}</p>
      {requester && <h4>{texts.ifRequestedBy(people.nameOf(requester))}</h4>}
      <DryRun run={run} />
      {run.writes && run.problems.length === 0 ? <Writes writes={run.writes} /> : null}
    </div>
  );
}

const Writes = ({ writes: { summary, lines } }: { writes: NonNullable<DryRunView['writes']> }): ReactElement => (
  <section className={styles.writes} aria-label={texts.writes}>
    <h4>{texts.writes}</h4>
    <p className="subtle">{summary}</p>
    <ul>
      {lines.map(({ outcome, what, text, isWarning }, index) => {
        const title = outcome === undefined ? what : texts.action[outcome](what);
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: two actions can be the same, and the list is replaced as a whole
          <li key={index}>
            {isWarning ? (
              <Message tone="warning" title={title}>
                <p>{text}</p>
              </Message>
            ) : (
              <>
                <p>{title}</p>
                {text && <p className="subtle">{text}</p>}
              </>
            )}
          </li>
        );
      })}
    </ul>
  </section>
);

function describeStart({ defined, applies }: DryRunView['automatic']): string {
  if (!defined) return texts.byHand;
  return applies ? texts.starts : texts.doesNotStart;
}
