import { type FormEvent, type ReactNode, useState } from 'react';
import { z } from 'zod';
import { call, useAction } from './api';
import { TestControls, useTestControl } from './controls';
import { Failure, numbered } from './parts';

/** `owner` names the page or work item, and the person who acts. */
type Props = { product: 'jira' | 'confluence'; names: readonly string[]; owner: object };

export function Attachments({ product, names, owner }: Props): ReactNode {
  const [typed, setTyped] = useState('');
  const change = useAction(({ action, name }: { action: 'attach' | 'detach'; name: string }) =>
    call(`/sandbox/${product}/${action}`, z.unknown(), { ...owner, name }),
  );
  const isTesting = useTestControl();
  if (names.length === 0 && !isTesting) return null;

  function attach(event: FormEvent): void {
    event.preventDefault();
    change.mutate({ action: 'attach', name: typed }, { onSuccess: () => setTyped('') });
  }

  return (
    <form className="labels" aria-label="Attachments" onSubmit={attach}>
      <span className="quiet">Attachments</span>
      {numbered(names).map(({ number, item: name }) => (
        <span key={number} className="label">
          {name}
          <TestControls>
            <button
              type="button"
              aria-label={`Remove ${name}`}
              onClick={() => change.mutate({ action: 'detach', name })}
            >
              ×
            </button>
          </TestControls>
        </span>
      ))}
      <TestControls>
        <input
          aria-label="File name"
          placeholder="File name"
          required
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
        />
        <button type="submit" disabled={change.isPending}>
          Attach
        </button>
      </TestControls>
      <Failure errors={[change.error]} />
    </form>
  );
}
