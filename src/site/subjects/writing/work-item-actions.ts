import { PermanentError } from '../../../base/shared/errors';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { CLOSED_SINCE, isClosedAfter, type Start } from '../core/closure';
import type { Effect } from '../core/model';
import type { ActionOutcome } from '../core/writes/transition-names';
import { chooseTransition, isTarget, type Move } from '../core/writes/transitions';
import { idOf, textsOf } from '../reading/field-value';
import { closureOf } from '../reading/work-item';
import { toActionValue } from './set-field';

/** The two actions that only a work item takes. */

/** `after` are the actions of the same outcome that came before this one. */
export type MoveOptions = {
  readonly start?: Start;
  readonly after?: readonly Effect[];
  readonly outcome?: ActionOutcome;
};

/**
 * Returns the name of the transition that it took. Does nothing if the work item has the status already, and refuses to
 * reopen one that someone has closed since `start`.
 */
export async function moveWorkItem(
  jira: Jira,
  id: string,
  move: Move,
  { start, after = [], outcome }: MoveOptions,
): Promise<string | undefined> {
  const item = await jira.fetchWorkItemAsApp(id, ['status', 'statuscategorychangedate']);
  if (item === undefined) throw new PermanentError('subject-gone');
  const status = { id: idOf(item.fields.status), name: textsOf(item.fields.status)[0] };
  if (isTarget(move, status)) return undefined;

  const wasMovedByOutcome = after.some((earlier) => earlier.type === 'transition' && isTarget(earlier, status));
  if (start !== undefined && !wasMovedByOutcome && isClosedAfter(start, closureOf(item.fields)))
    throw new PermanentError(CLOSED_SINCE);

  const chosen = chooseTransition(await jira.fetchTransitions(id), move, outcome);
  if (!chosen.ok) throw new PermanentError(chosen.error.obstacle);
  await jira.transition(id, chosen.value.id);
  return chosen.value.name;
}

export async function setWorkItemField(
  jira: Jira,
  id: string,
  action: Extract<Effect, { type: 'set-field' }>,
): Promise<void> {
  const screen = await jira.fetchEditableFields(id);
  const field = Object.hasOwn(screen, action.field) ? screen[action.field] : undefined;
  if (field === undefined) throw new PermanentError('field-not-editable');

  const value = toActionValue(field, action);
  if (!value.ok) throw new PermanentError(value.error);
  await jira.setField(id, action.field, value.value);
}
