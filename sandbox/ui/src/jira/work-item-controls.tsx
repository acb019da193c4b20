import { type ReactNode, useState } from 'react';
import { z } from 'zod';
import { PRIORITIES } from '../../../jira/fields/catalog';
import { statusNamed, transitionsFrom } from '../../../jira/workflow';
import { AMOUNT } from '../../../world/definitions';
import { SERVICE_SPACE } from '../../../world/service-desk';
import { call, type ShownWorkItem, useAction, useWorld } from '../api';
import { TestControls } from '../controls';
import { Failure } from '../parts';
import { hrefOf } from '../places';
import { amountValue, OptionSelect, usePurchaseFields } from './purchase-fields';

type Props = { item: ShownWorkItem; viewerId: string };

/** The response to a move contains the new key. */
const changed = z.object({ key: z.string().optional() });

export const projectOf = ({ key }: ShownWorkItem): string => key.slice(0, key.lastIndexOf('-'));

export const isRequest = (item: ShownWorkItem): boolean => projectOf(item) === SERVICE_SPACE.key;

/** The open statuses that a service request can move to. */
const statusesAfter = (item: ShownWorkItem): readonly string[] =>
  isRequest(item) && item.statusCategory !== 'done'
    ? transitionsFrom(item.status).flatMap(({ to }) => (statusNamed(to).category === 'done' ? [] : [to]))
    : [];

/** Jira's own actions on a work item, performed as the viewer. */
export function WorkItemControls({ item, viewerId }: Props): ReactNode {
  const { people = [], projects = [] } = useWorld().data ?? {};
  const change = useAction(async ({ action, ...more }: { action: string; [name: string]: unknown }) => {
    const { key } = await call(`/sandbox/jira/${action}`, changed, { key: item.id, by: viewerId, ...more });
    if (key !== undefined) location.assign(hrefOf(key));
  });
  const button = (label: string, action: string, more: object = {}): ReactNode => (
    <button key={label} type="button" disabled={change.isPending} onClick={() => change.mutate({ action, ...more })}>
      {label}
    </button>
  );
  const assignees = people.filter(({ accountId, active }) => active || accountId === item.assignee);
  const amount = String(item.fields[AMOUNT] ?? '');
  const purchaseFields = usePurchaseFields();
  const setField = (id: string) => (value: unknown) => change.mutate({ action: 'edit', fields: { [id]: value } });
  const targets = projects.filter(({ key, hiddenFrom }) => key !== projectOf(item) && !hiddenFrom.includes(viewerId));

  return (
    <>
      <TestControls name="assignee">
        <div className="controls">
          <label>
            Assignee
            <select
              value={item.assignee ?? ''}
              onChange={(event) => change.mutate({ action: 'assign', assignee: event.target.value || undefined })}
            >
              <option value="">Unassigned</option>
              {assignees.map(({ accountId, name }) => (
                <option key={accountId} value={accountId}>
                  {name}
                </option>
              ))}
            </select>
          </label>
          <TestControls>
            {isRequest(item) ? (
              <label>
                Priority
                <select
                  value={item.priority}
                  onChange={(event) =>
                    change.mutate({ action: 'edit', fields: { priority: { name: event.target.value } } })
                  }
                >
                  {PRIORITIES.map(({ name }) => (
                    <option key={name}>{name}</option>
                  ))}
                </select>
              </label>
            ) : null}
            {item.assignee === viewerId ? null : button('Assign to me', 'assign', { assignee: viewerId })}
          </TestControls>
        </div>
      </TestControls>
      <TestControls>
        <div className="controls">
          {statusesAfter(item).map((status) => button(status, 'status', { status }))}
          {item.statusCategory === 'new' ? button('Start review', 'start') : null}
          {item.statusCategory === 'done' ? button('Reopen', 'reopen') : button('Close', 'close')}
          {button(item.flagged ? 'Remove flag' : 'Add flag', 'flag', { flagged: !item.flagged })}
          {targets.map(({ key, name }) => button(`Move to ${name}`, 'move', { project: key }))}
        </div>
      </TestControls>
      {purchaseFields.length === 0 ? null : (
        <TestControls>
          <div className="controls">
            {purchaseFields.map((field) => (
              <OptionSelect key={field.id} field={field} item={item} save={setField(field.id)} />
            ))}
          </div>
        </TestControls>
      )}
      {amount === '' && purchaseFields.length === 0 ? null : (
        <TestControls name="amount">
          <AmountForm key={`${item.id} ${amount}`} amount={amount} save={setField(AMOUNT)} />
        </TestControls>
      )}
      <Failure errors={[change.error]} />
    </>
  );
}

function AmountForm({ amount, save }: { amount: string; save: (amount: number | null) => void }): ReactNode {
  const [typed, setTyped] = useState(amount);
  return (
    <form
      className="controls"
      onSubmit={(event) => {
        event.preventDefault();
        save(amountValue(typed));
      }}
    >
      <label>
        Amount
        <input type="number" step="any" value={typed} onChange={(event) => setTyped(event.target.value)} />
      </label>
      <button type="submit" disabled={typed === amount}>
        Save
      </button>
    </form>
  );
}
