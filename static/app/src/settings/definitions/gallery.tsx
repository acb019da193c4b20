import Button from '@atlaskit/button/new';
import { useQuery } from '@tanstack/react-query';
import { type ChangeEvent, useId, useState } from 'react';
import type { GalleryItem } from '../../../../../src/app/contract';
import { query, useChange } from '../../api';
import type { Faults } from '../../form/part';
import { Answered, Outcome } from '../../ui/feedback';
import { readFile } from '../../ui/file-text';
import layout from '../../ui/layout.module.css';
import { ImportDialog } from '../templates/import-dialog';
import styles from './definitions.module.css';
import { type Form, newForm } from './form';
import { labelOf } from './labels';
import { hasTemplates, readJson } from './read-json';

type Props = { begin: (form: Form, blanks?: GalleryItem['blanks']) => void };

/** Starting points for a new definition. */
export function Gallery({ begin, back }: Props & { back: () => void }) {
  const gallery = useQuery({ ...query('definitions/gallery'), staleTime: Number.POSITIVE_INFINITY });
  return (
    <>
      <div className={layout.header}>
        <h2>New definition</h2>
        <Button appearance="subtle" onClick={back}>
          Back to all definitions
        </Button>
      </div>
      <ul className={styles.gallery}>
        <Template title="Blank" about="One step, to be filled in by you." use={() => begin(newForm())} />
        <ImportFile begin={begin} />
      </ul>
      <Answered query={gallery} what="the gallery">
        {(templates) => (
          <ul className={styles.gallery}>
            {templates.map(({ key, title, about, form, blanks }) => (
              <Template key={key} title={title} about={about} use={() => begin(form, blanks)} />
            ))}
          </ul>
        )}
      </Answered>
    </>
  );
}

const Template = ({ title, about, use }: { title: string; about: string; use: () => void }) => (
  <li className="card">
    <h3>{title}</h3>
    <p className="subtle">{about}</p>
    <div className="actions">
      <Button aria-label={`Start with “${title}”`} onClick={use}>
        Start with this
      </Button>
    </div>
  </li>
);

const MAX_BYTES = 500_000;

/** Opens a file as a draft. Its faults are shown first, and nothing is saved. */
function ImportFile({ begin }: Props) {
  const id = useId();
  const check = useChange('definitions/check', { isRead: true });
  const [problem, setProblem] = useState<{ form?: Form; faults: Faults }>();
  const [withTemplates, setWithTemplates] = useState<string>();

  async function open({ currentTarget: input }: ChangeEvent<HTMLInputElement>) {
    const file = input.files?.[0];
    if (file === undefined) return;
    const json = await readFile(file, MAX_BYTES);
    // Lets the same file be chosen again after it is corrected.
    input.value = '';
    if (json === undefined) return setProblem({ faults: [{ field: '', problem: 'The file is larger than 500 KB.' }] });

    if (hasTemplates(json)) setWithTemplates(json);
    else openDefinition(json);
  }

  function openDefinition(json: string): void {
    setWithTemplates(undefined);
    const result = readJson(json);
    if (!result.ok && result.faults.some(({ field }) => field === '')) return void setProblem(result);
    const form = result.ok ? result.value : undefined;
    check.mutate(
      { definition: json },
      {
        onSuccess: (answer) => {
          const faults = (answer.ok ? answer.value.faults : answer.faults) ?? [];
          if (form !== undefined && answer.ok && faults.length === 0) begin(form);
          else setProblem({ form, faults });
        },
      },
    );
  }

  return (
    <li className="card">
      <h3>From a file</h3>
      <p className="subtle">
        A definition that was exported here or at another site. Nothing is saved before you say so.
      </p>
      <label className="label" htmlFor={id}>
        File (JSON)
      </label>
      <input id={id} className="input" type="file" accept=".json,application/json" onChange={open} />
      <Outcome change={check} what="The file could not be checked" />
      {withTemplates && (
        <ImportDialog json={withTemplates} cancel="Skip templates" close={() => openDefinition(withTemplates)} />
      )}
      {problem === undefined ? null : <FileProblem {...problem} begin={begin} />}
    </li>
  );
}

const FileProblem = ({ form, faults, begin }: Props & { form?: Form; faults: Faults }) => (
  <div role="alert">
    <ul className={styles.places}>
      {faults.map(({ field, problem }) => (
        <li key={`${field} ${problem}`} className="error">
          {field === '' ? null : (
            <>
              <code>{field}</code> ({labelOf(field)}){' '}
            </>
          )}
          {problem}
        </li>
      ))}
    </ul>
    {form === undefined ? (
      <p className="subtle">Mend the file and choose it again.</p>
    ) : (
      <div className="actions">
        <Button onClick={() => begin(form)}>Mend it in the editor</Button>
      </div>
    )}
  </div>
);
