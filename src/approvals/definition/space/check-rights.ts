import { checkEach, type DefinitionFaults, faultIf } from '../../../base/shared/faults';
import { isRestrictedField } from '../../../base/shared/fields';
import { sourcesIn } from '../../../base/shared/steps/approver-sources';
import { kindOf } from '../../../base/shared/steps/source-kinds';
import type { ProjectPermission } from '../../../clients/atlassian/jira/people';
import type { Delivery } from '../../../messaging/core/delivery';
import type { ConfirmedWorkspace } from '../../../messaging/workspaces/delivery-targets';
import type { Condition } from '../../../site/subjects/core/condition';
import { fieldsReadBy } from '../../../site/subjects/core/edit';
import type { Effect } from '../../../site/subjects/core/model';
import { PERMISSION_NAMES } from '../../../site/subjects/core/writes/obstacle-words';
import type { ApproverSource, DefinitionDraft } from '../../core/definition';
import { conditionsIn } from '../../core/table/definition-conditions';
import { deliveriesOf, deliveriesWithPaths } from '../deliveries';

type Parts = Pick<DefinitionDraft, 'steps' | 'startWhen' | 'terms'>;

/** The facts that determine what a space's definition may contain. */
export type SpaceRights = {
  readonly allowsExternal: boolean;
  /** The types of Jira's fields, by ID. Undefined in Confluence, where the scope already rules fields out. */
  readonly fieldTypes?: ReadonlyMap<string, string>;
  /** The author's own permissions in a Jira space. Undefined for a Jira admin, and in Confluence. */
  readonly permissions?: readonly ProjectPermission[];
  /** The channels that the author may choose. Undefined for a Jira admin, who can confirm any channel. */
  readonly workspaces?: readonly ConfirmedWorkspace[];
};

/** Other types, such as security levels, people and groups, can change who may open a work item. */
const SETTABLE_TYPES = [
  ...['string', 'number', 'date', 'datetime', 'option', 'option-with-child'],
  ...['priority', 'resolution', 'version', 'component'],
];

export const OUTSIDERS_NOT_ALLOWED =
  'must be off: a Jira admin hasn’t allowed external approvers in the definitions of spaces';
export const EXTERNAL_NOT_ALLOWED =
  'must not be email addresses: a Jira admin hasn’t allowed external approvers in the definitions of spaces';

/** Refuses anything that would let a space admin do or see more through Baton than they could on their own. */
export function checkSpaceRights({ steps, startWhen, terms }: Parts, rights: SpaceRights): DefinitionFaults {
  const checkAction = (path: string, effect: Effect): DefinitionFaults => checkEffect(path, effect, rights);
  return [
    ...checkEach('steps', steps, (path, step) => [
      ...faultIf(step.outsiders !== undefined && !rights.allowsExternal, `${path}.outsiders`, OUTSIDERS_NOT_ALLOWED),
      ...sourcesIn(step).flatMap((placed) => checkAsked(`${path}.${placed.path}`, placed.source, rights)),
    ]),
    ...conditionsIn({ steps, startWhen, terms }).flatMap(({ path, condition }) =>
      checkReadable(path, fieldsReadBy(condition)),
    ),
    ...checkListedSize('startWhen', startWhen),
    ...checkEach('terms.changes.parts', terms.changes.parts, (path, id) => checkReadable(path, [id])),
    ...checkEach('terms.onApproved', terms.onApproved, checkAction),
    ...checkEach('terms.onRejected', terms.onRejected, checkAction),
    ...deliveriesWithPaths({ steps, terms }).flatMap(({ path, delivery }) => checkChannel(path, delivery, rights)),
  ];
}

/** User pickers, and text fields with an address. Any other field of approvers is treated as one of groups. */
const PERSON_FIELD_TYPE = /^(user|string$)/;

function checkAsked(
  path: string,
  asks: ApproverSource,
  { allowsExternal, fieldTypes, permissions }: SpaceRights,
): DefinitionFaults {
  const { found, isExternal } = kindOf(asks);
  if (isExternal) return faultIf(!allowsExternal, path, EXTERNAL_NOT_ALLOWED);
  const isGroupField = asks.type === 'field' && !PERSON_FIELD_TYPE.test(fieldTypes?.get(asks.field.id) ?? '');
  const listsMembers = found === 'members' || isGroupField;
  return faultIf(
    listsMembers && permissions?.includes('USER_PICKER') === false,
    path,
    'must not list the members of groups: you don’t have the permission “Browse users and groups”',
  );
}

const checkReadable = (path: string, fields: readonly string[]): DefinitionFaults =>
  faultIf(
    fields.some(isRestrictedField),
    path,
    'must not read comments, work logs, links or subtasks, because some of them can be restricted',
  );

/** One row lists the fields of every start condition on the site, and a single space must not be able to fill it. */
const MAX_LISTED_CHARS = 500;

const checkListedSize = (path: string, condition: Condition | undefined): DefinitionFaults =>
  faultIf(
    condition !== undefined && fieldsReadBy(condition).join().length > MAX_LISTED_CHARS,
    path,
    'must test fewer fields',
  );

function permissionFor(effect: Effect): keyof typeof PERMISSION_NAMES {
  switch (effect.type) {
    case 'transition':
      return 'TRANSITION_ISSUES';
    case 'set-field':
      return effect.field === 'assignee' ? 'ASSIGN_ISSUES' : 'EDIT_ISSUES';
    case 'add-label':
      return 'EDIT_ISSUES';
    case 'comment':
      return 'ADD_COMMENTS';
  }
}

function checkEffect(path: string, effect: Effect, { fieldTypes, permissions }: SpaceRights): DefinitionFaults {
  const needed = permissionFor(effect);
  const isSettable = (field: string): boolean =>
    field === 'assignee' || SETTABLE_TYPES.includes(fieldTypes?.get(field)?.replace('[]', '') ?? '');
  return [
    ...faultIf(
      permissions?.includes(needed) === false,
      path,
      `must be something that you can do yourself: you don’t have the permission “${PERMISSION_NAMES[needed]}” here`,
    ),
    ...faultIf(
      effect.type === 'set-field' && fieldTypes !== undefined && effect.field !== '' && !isSettable(effect.field),
      `${path}.field`,
      'must be the assignee, or a field for text, numbers, dates or options. Other fields can change who has access',
    ),
  ];
}

/** Private and unknown channels get the same response, so that it reveals nothing about either. */
function checkChannel(path: string, delivery: Delivery, { workspaces }: SpaceRights): DefinitionFaults {
  return faultIf(
    workspaces !== undefined && !isDeliveryAllowed(delivery, workspaces),
    `${path}.channel`,
    'must be a public channel that a Jira admin has confirmed. Choose one from the list, or ask them to confirm yours',
  );
}

/** Direct messages are always allowed. A channel must be in `workspaces`, and an unset choice means the default one. */
export function isDeliveryAllowed(
  { mode, workspace, channel }: Delivery,
  workspaces: readonly ConfirmedWorkspace[],
): boolean {
  if (mode === 'direct') return true;
  const found = workspaces.find(({ team, isDefault }) => (workspace === undefined ? isDefault : team === workspace));
  return found?.channels.some(({ id, isDefault }) => (channel === undefined ? isDefault : id === channel.id)) === true;
}

/** Leaves out private channels, except those that a Jira admin has already put into the `stored` definition. */
export function withoutPrivateChannels(
  workspaces: readonly ConfirmedWorkspace[],
  stored?: Pick<DefinitionDraft, 'steps' | 'terms'>,
): readonly ConfirmedWorkspace[] {
  const chosenChannelIds = stored === undefined ? [] : deliveriesOf(stored).map(({ channel }) => channel?.id);
  return workspaces.map((workspace) => ({
    ...workspace,
    channels: workspace.channels.filter(({ id, kind }) => kind === 'public' || chosenChannelIds.includes(id)),
  }));
}
