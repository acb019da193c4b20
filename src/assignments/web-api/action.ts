import * as z from 'zod/mini';
import { toAccountId } from '../../base/shared/brand';
import { assignmentId, type State } from '../core/assignment';
import { createPanelCalls } from '../panel/panel';
import type { AssignmentServices } from '../services';

/** Errors stop the rule and appear in its audit log. */
type ActionAnswer =
  | { readonly assignmentId: string; readonly state: State }
  | { readonly errors: readonly { readonly message: string }[] };

const inputs = z.object({ workItemKey: z.string().check(z.trim(), z.toUpperCase(), z.regex(/^\w{1,255}-\d{1,18}$/)) });

/**
 * The automation action "Route a work item". It runs the panel's Route again action as the owner of the rule's
 * connection, so that the same checks apply.
 */
export const createRouteAction =
  (services: AssignmentServices) =>
  async (payload: unknown, accountId: string | undefined): Promise<ActionAnswer> => {
    if (accountId === undefined) return errors('Choose a connection for this action: it acts as a person.');
    const key = inputs.safeParse(payload).data?.workItemKey;
    if (key === undefined) return errors('Enter the key of one work item, such as SHOP-1 or {{issue.key}}.');
    const workItem = await services.jira.fetchWorkItemAsUser(key);
    if (workItem === undefined) return errors(`${key} doesn’t exist, or the owner of the connection can’t open it.`);

    const answer = await createPanelCalls(services)['assignments/act'](
      { accountId: toAccountId(accountId), place: { kind: 'work-item', id: workItem.id } },
      { action: { type: 'route-again' }, requestId: services.ids.next('act') },
    );
    return answer.ok ? { assignmentId: assignmentId(workItem.id), state: answer.value.state } : errors(answer.error);
  };

const errors = (message: string): ActionAnswer => ({ errors: [{ message }] });
