import Button from '@atlaskit/button/new';
import Lozenge from '@atlaskit/lozenge';
import Textfield from '@atlaskit/textfield';
import { type FormEvent, useState } from 'react';
import type { DryRunView } from '../../../../../src/app/contract';
import { openTab, useChange } from '../../api';
import { DryRun } from '../../approval/dry-run';
import type { Faults } from '../../form/part';
import { Outcome } from '../../ui/feedback';
import { Field } from '../../ui/field';
import layout from '../../ui/layout.module.css';
import styles from './definitions.module.css';
import type { Form } from './form';
import { parseSubject } from './subject';

type Props = { form: Form; setFaults: (faults: Faults) => void };

/** Shows what the draft would do with a work item or page. */
export function DryRunPanel({ form, setFaults }: Props) {
  const [entered, setEntered] = useState('');
  const [isInvalid, setInvalid] = useState(false);
  const run = useChange('definitions/dry-run', { isRead: true });
  const { data } = run;

  function send(event: FormEvent) {
    event.preventDefault();
    const subject = parseSubject(entered);
    setInvalid(subject === undefined);
    if (subject === undefined) return;
    run.mutate(
      { definition: form, subject },
      { onSuccess: (answer) => (answer.ok || answer.faults === undefined ? undefined : setFaults(answer.faults)) },
    );
  }

  return (
    <section aria-label="Dry run">
      <p className="subtle">
        What this definition would do now on a real work item or page, as it is in the form, saved or not. Nothing is
        sent and nothing is stored.
      </p>
      <form onSubmit={send} noValidate>
        <Field
          label="Work item or page"
          hint="A key such as SHOP-1, the id of a page, or the address of either."
          error={isInvalid ? 'Enter a key such as SHOP-1, the number of a page, or the address of either.' : undefined}
        >
          {(ids) => (
            <div className={layout.inline}>
              <Textfield
                {...ids}
                value={entered}
                isInvalid={isInvalid}
                onChange={(event) => setEntered(event.currentTarget.value)}
              />
              <Button type="submit" appearance="primary" isLoading={run.isPending}>
                Run
              </Button>
            </div>
          )}
        </Field>
      </form>
      {/* The editor lists faults. */}
      {data?.ok === false && data.faults !== undefined ? null : (
        <Outcome change={run} what="The dry run did not work" />
      )}
      {data?.ok ? <Result run={data.value} /> : null}
    </section>
  );
}

function Result({ run }: { run: DryRunView }) {
  const { subject, automatic } = run;
  return (
    <div className={`card ${styles.result}`} role="status">
      <div className="card-title">
        <h3>
          {subject.key} {subject.title}
        </h3>
        <Button spacing="compact" onClick={() => openTab(subject.url)}>
          Open
        </Button>
      </div>
      <p>
        <Lozenge appearance="inprogress">Nothing is sent</Lozenge> {describeStart(automatic)}
      </p>
      <DryRun run={run} />
    </div>
  );
}

function describeStart({ defined, applies }: DryRunView['automatic']): string {
  if (!defined) return 'Someone has to start it.';
  return applies ? 'It would start by itself here.' : 'It would not start by itself here: its condition does not hold.';
}
