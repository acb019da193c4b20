import type { FormEvent, ReactNode } from 'react';
import { REQUEST_TYPE, REQUEST_TYPES } from '../../../jira/service-desk/catalog';
import { SERVICE_SPACE } from '../../../world/service-desk';
import { createWorkItem, useAction } from '../api';
import { Failure } from '../parts';
import { hrefOf, useChoices } from '../places';

type Props = { project: string; viewerId: string; onClose: () => void };

const TYPES = ['Bug', 'Task', 'Story'];
const requestTypes = Object.values(REQUEST_TYPES);
const PRIORITIES = ['Highest', 'High', 'Medium', 'Low', 'Lowest'];

/** Creates a work item as the viewer, and opens it. */
export function ReportForm({ project, viewerId, onClose }: Props): ReactNode {
  const create = useAction((fields: object) => createWorkItem(fields, viewerId));
  // That chapter needs an urgent bug.
  const priority = useChoices().chapter === 'bug' ? 'Highest' : 'Medium';

  function submit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault();
    const entered = new FormData(event.currentTarget);
    const fields = {
      project: { key: project },
      issuetype: { name: entered.get('type') ?? 'Task' },
      priority: { name: entered.get('priority') },
      summary: entered.get('summary'),
      [REQUEST_TYPE]: requestTypes.find(({ name }) => name === entered.get('requestType'))?.id,
    };
    create.mutate(fields, { onSuccess: ({ key }) => location.assign(hrefOf(key)) });
  }

  return (
    <form className="report" aria-label="Report a work item" onSubmit={submit}>
      <label>
        Summary
        <input name="summary" required maxLength={255} ref={takeFocus} />
      </label>
      <div className="controls">
        {project === SERVICE_SPACE.key ? (
          <Choice
            label="Request type"
            name="requestType"
            options={requestTypes.map(({ name }) => name)}
            initial={REQUEST_TYPES.help.name}
          />
        ) : (
          <Choice label="Type" name="type" options={TYPES} initial="Bug" />
        )}
        <Choice label="Priority" name="priority" options={PRIORITIES} initial={priority} />
        <button type="submit" disabled={create.isPending}>
          Create in {project}
        </button>
        <button type="button" onClick={onClose}>
          Cancel
        </button>
      </div>
      <Failure errors={[create.error]} />
    </form>
  );
}

const takeFocus = (input: HTMLInputElement | null): void => input?.focus();

type ChoiceProps = { label: string; name: string; options: readonly string[]; initial: string };

const Choice = ({ label, name, options, initial }: ChoiceProps): ReactNode => (
  <label>
    {label}
    <select name={name} defaultValue={initial}>
      {options.map((option) => (
        <option key={option}>{option}</option>
      ))}
    </select>
  </label>
);
