import { list } from '../../../base/shared/format';
import { lazily, lazilyFor } from '../../../base/shared/lazily';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { EditableField, OwnPermission, WorkflowTransition } from '../../../clients/atlassian/jira/work-item-edits';
import type { Effect, SubjectState } from '../core/model';
import type { Obstacle } from '../core/writes/obstacles';
import { chooseTransition, isAvailable, isTarget, type Move, type NoTransition } from '../core/writes/transitions';
import { type Diagnose, type Diagnosis, type DiagnosisOptions, isApplied, type Write } from '../core/writes/write';
import type { OwnPermissions } from './own-permissions';
import { toActionValue } from './set-field';

export type WorkItemDiagnosisDeps = {
  permissions: OwnPermissions;
  jira: Pick<Jira, 'fetchTransitions' | 'fetchEditableFields' | 'fetchWorkflowStatuses'>;
};

/** The obstacle if a permission is missing in the whole space, or only on one work item. */
const WITHOUT: Record<OwnPermission, { readonly inSpace: Obstacle; readonly onWorkItem: Obstacle }> = {
  EDIT_ISSUES: { inSpace: 'may-not-edit', onWorkItem: 'status-denies-edit' },
  ADD_COMMENTS: { inSpace: 'may-not-comment', onWorkItem: 'status-denies-comment' },
  TRANSITION_ISSUES: { inSpace: 'may-not-transition', onWorkItem: 'status-denies-transition' },
  ASSIGN_ISSUES: { inSpace: 'may-not-assign', onWorkItem: 'status-denies-assign' },
};

export const PERMISSION_FOR: Readonly<Record<Write['type'], OwnPermission>> = {
  property: 'EDIT_ISSUES',
  comment: 'ADD_COMMENTS',
  transition: 'TRANSITION_ISSUES',
  'set-field': 'EDIT_ISSUES',
  'add-label': 'EDIT_ISSUES',
  'remove-label': 'EDIT_ISSUES',
  assign: 'ASSIGN_ISSUES',
};

const LOCKED: Diagnosis = { obstacle: 'status-locked' };

type SetField = Extract<Effect, { type: 'set-field' }>;

/** One write to judge. `isStatusKnown` is false if an earlier action would have moved the work item by then. */
type Case = DiagnosisOptions & { readonly isStatusKnown: boolean };

export function openWorkItemDiagnosis({ jira, permissions }: WorkItemDiagnosisDeps, state: SubjectState): Diagnose {
  const { id, container } = state.subject;
  const fetchEditScreen = lazily(() => jira.fetchEditableFields(id));
  const fetchTransitions = lazily(() => jira.fetchTransitions(id));
  const fetchStatuses = lazilyFor(jira.fetchWorkflowStatuses);

  return async function diagnose(write, options = {}) {
    if (state.archive !== undefined) return { obstacle: 'subject-archived' };
    const isStatusKnown = !options.after?.some(
      (earlier) => earlier.type === 'transition' && !isApplied(earlier, state),
    );
    const judged = { ...options, isStatusKnown };
    const found = (await findMissingPermission(write, judged)) ?? (await inspect(write, judged));
    return { ...found, isStatusUnknown: !isStatusKnown };
  };

  async function findMissingPermission(write: Write, judged: Case): Promise<Diagnosis | undefined> {
    const isAssigning = write.type === 'set-field' && write.field === 'assignee';
    const obstacle =
      (await checkPermission(PERMISSION_FOR[write.type], judged)) ??
      (isAssigning ? await checkPermission(PERMISSION_FOR.assign, judged) : undefined);
    return obstacle && { obstacle };
  }

  /** The space comes first, because its answer holds for all its work items. */
  async function checkPermission(permission: OwnPermission, { isStatusKnown }: Case): Promise<Obstacle | undefined> {
    if ((await permissions.inSpace(permission, state)) === false) return WITHOUT[permission].inSpace;
    const isDeniedHere = isStatusKnown && (await permissions.onWorkItem(permission, state)) === false;
    return isDeniedHere ? WITHOUT[permission].onWorkItem : undefined;
  }

  async function inspect(write: Write, judged: Case): Promise<Diagnosis> {
    switch (write.type) {
      case 'transition':
        return inspectMove(write, judged);
      case 'set-field':
        return inspectField(write.field, judged, write);
      case 'add-label':
      case 'remove-label':
        return inspectField('labels', judged);
      case 'property':
      case 'assign':
        // Jira doesn't document whether a locked status refuses these, so that is never foretold.
        return judged.wasRefused && isEmpty(await fetchEditScreen()) ? LOCKED : {};
      case 'comment':
        return {};
    }
  }

  async function inspectField(name: string, { isStatusKnown }: Case, action?: SetField): Promise<Diagnosis> {
    const screen = await fetchEditScreen();
    if (isEmpty(screen)) return isStatusKnown ? LOCKED : {};
    const field = Object.hasOwn(screen, name) ? screen[name] : undefined;
    if (field === undefined) return notOnScreen(name, isStatusKnown);
    return action === undefined ? {} : inspectValue(field, action);
  }

  async function inspectMove(move: Move, { isStatusKnown, after = [], outcome }: Case): Promise<Diagnosis> {
    if (!isStatusKnown) return (await lacksStatus(move)) ? { obstacle: 'no-such-status' } : {};
    if (isApplied(move, state)) return {};

    const chosen = chooseTransition(await fetchTransitions(), move, outcome);
    if (!chosen.ok) return explainNoTransition(move, chosen.error);
    const unfilled = chosen.value.required.filter((field) => !willHaveValue(field.id, state, after));
    if (unfilled.length > 0) {
      const details = `${quoted(namesOf([chosen.value]))} requires ${quoted(namesOf(unfilled))}.`;
      return { obstacle: 'transition-needs-field', details };
    }
    return { transition: chosen.value.name };
  }

  async function explainNoTransition(
    move: Move,
    { obstacle, among }: NoTransition<WorkflowTransition>,
  ): Promise<Diagnosis> {
    if (among.length > 0) return { obstacle, details: transitionsText(among) };
    return { obstacle: (await lacksStatus(move)) ? 'no-such-status' : obstacle };
  }

  /** False if Jira doesn't list the statuses of the work item's type. */
  async function lacksStatus(move: Move): Promise<boolean> {
    const statuses = await fetchStatuses(container, state.facts['id:type']?.[0] ?? '');
    return statuses !== undefined && !statuses.some((status) => isTarget(move, status));
  }
}

/** Jira also leaves the assignee out in a status that denies assigning, which a move may end. */
const notOnScreen = (field: string, isStatusKnown: boolean): Diagnosis =>
  isStatusKnown || field !== 'assignee' ? { obstacle: 'field-not-editable' } : {};

function inspectValue(field: EditableField, action: SetField): Diagnosis {
  const value = toActionValue(field, action);
  return value.ok ? {} : { obstacle: value.error };
}

const isEmpty = (screen: object): boolean => Object.keys(screen).length === 0;

/** A transition's screen starts with the work item's values, so a field that has one needs no input. */
const willHaveValue = (field: string, { content }: SubjectState, earlier: readonly Effect[]): boolean =>
  [content.sources?.[field] ?? []].flat().length > 0 ||
  earlier.some((action) => action.type === 'set-field' && action.field === field);

function transitionsText(among: readonly WorkflowTransition[]): string {
  const available = among.filter(isAvailable);
  const hidden = among.filter((transition) => !isAvailable(transition));
  if (available.length > 0 && hidden.length > 0)
    return `Baton can take ${quoted(namesOf(available))}, but not ${quoted(namesOf(hidden))}.`;
  return `${among.length === 1 ? 'Transition' : 'Transitions'}: ${quoted(namesOf(among))}.`;
}

const namesOf = (named: readonly { readonly id: string; readonly name?: string }[]): readonly string[] =>
  named.map(({ id, name }) => name ?? id);

const quoted = (names: readonly string[]): string => list(names.map((name) => `“${name}”`));
