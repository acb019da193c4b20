import type { FormEvent, ReactNode } from 'react';
import { REQUEST_TYPE, REQUEST_TYPES } from '../../../jira/service-desk/catalog';
import { AMOUNT } from '../../../world/definitions';
import { SERVICE_SPACE } from '../../../world/service-desk';
import { createWorkItem, useAction } from '../api';
import { useTestControl } from '../controls';
import { Failure } from '../parts';
import { hrefOf, useChoices } from '../places';
import { amountValue, OptionSelect, optionValue, usePurchaseFields } from './purchase-fields';

type Props = { project: string; viewerId: string; onClose: () => void };

const TYPES = ['Bug', 'Task', 'Story'];
const requestTypes = Object.values(REQUEST_TYPES);
const PRIORITIES = ['Highest', 'High', 'Medium', 'Low', 'Lowest'];

/** Creates a work item as the viewer, and opens it. */
export function ReportForm({ project, viewerId, onClose }: Props): ReactNode {
  const create = useAction((fields: object) => createWorkItem(fields, viewerId));
  // That chapter needs an urgent bug.
  const priority = useChoices().chapter === 'bug' ? 'Highest' : 'Medium';
  const purchaseFields = usePurchaseFields();
  // No chapter needs these fields.
  const asksForPurchase = useTestControl() && purchaseFields.length > 0;

  function submit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault();
    const entered = new FormData(event.currentTarget);
    const fields = {
      project: { key: project },
      issuetype: { name: entered.get('type') ?? 'Task' },
      priority: { name: entered.get('priority') },
      summary: entered.get('summary'),
      [REQUEST_TYPE]: requestTypes.find(({ name }) => name === entered.get('requestType'))?.id,
      [AMOUNT]: amountValue(entered.get(AMOUNT)) ?? undefined,
      ...Object.fromEntries(
        purchaseFields.map((field) => [field.id, optionValue(field, entered.get(field.id)) ?? undefined]),
      ),
    };
    create.mutate(fields, { onSuccess: ({ key }) => location.assign(hrefOf(key)) });
  }

  return (
    <form className="report" aria-label="Report a work item" onSubmit={submit}>
      <label>
        Summary
        <input name="summary" required maxLength={255} ref={takeFocus} />
      </label>
      {asksForPurchase ? (
        <div className="controls">
          {purchaseFields.map((field) => (
            <OptionSelect key={field.id} field={field} />
          ))}
          <label>
            Amount
            <input name={AMOUNT} type="number" step="any" />
          </label>
        </div>
      ) : null}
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
