import type { SpaceStrictness } from '../../../sandbox/confluence/strictness';
import type { Strictness } from '../../../sandbox/jira/strictness';
import type { Sandbox } from '../../../sandbox/sandbox';
import type { Obstacle } from '../../../src/site/subjects/core/writes/obstacles';
import type { Write } from '../../../src/site/subjects/core/writes/write';
import { PEOPLE } from '../../support/story';
import { ABANDON } from '../../support/strict-site';

/** The strict site: what an admin can put in Baton's way, and what that really stops. */

export type SiteObstacle = {
  readonly name: string;
  readonly kind: 'work-item' | 'page';
  /** Undefined if only the product's own words can say what is wrong, and the editor's test can't foresee it. */
  readonly code?: Obstacle;
  /** What a reader must be told, in other words than for any other obstacle. */
  readonly cause: RegExp;
  readonly stops: readonly Write['type'][];
  /** Set if it stops nothing after the other decision. */
  readonly onlyAfter?: 'approve';
  set(sandbox: Sandbox, subjectId: string, isOn: boolean): void;
};

const ADA = PEOPLE.ada.accountId;
const FIELD_EDITS = ['set-field', 'add-label', 'remove-label'] as const;
const EDITS = ['property', ...FIELD_EDITS] as const;
const ALL = [...EDITS, 'comment', 'transition', 'assign'] as const;

const inJira = (strictness: Strictness) => ({
  kind: 'work-item' as const,
  set: ({ jira }: Sandbox, _id: string, isOn: boolean) => jira.setStrictness('SHOP', isOn ? strictness : {}),
});
const inSpace = (strictness: SpaceStrictness) => ({
  kind: 'page' as const,
  set: ({ confluence }: Sandbox, _id: string, isOn: boolean) => confluence.setStrictness('POL', isOn ? strictness : {}),
});
/** A move would otherwise end the obstacle. */
const inEveryStatus = (properties: NonNullable<Strictness['statuses']>[string]) =>
  inJira({ statuses: { 'To do': properties, 'In review': properties, Done: properties } });
const onFinish = (setup: object) => ({
  ...inJira({ transitions: [{ name: 'Finish', ...setup }] }),
  stops: ['transition'] as const,
});

const PERMISSIONS = [
  ['EDIT_ISSUES', 'edit', 'Edit work items', EDITS],
  ['ADD_COMMENTS', 'comment', 'Add comments', ['comment']],
  ['TRANSITION_ISSUES', 'transition', 'Transition work items', ['transition']],
  ['ASSIGN_ISSUES', 'assign', 'Assign work items', ['assign']],
] as const;

export const SITE_OBSTACLES: readonly SiteObstacle[] = [
  ...PERMISSIONS.flatMap(([permission, verb, label, stops]): SiteObstacle[] => [
    {
      ...inJira({ denied: [permission] }),
      name: `the scheme denies ${permission}`,
      code: `may-not-${verb}`,
      cause: new RegExp(`doesn’t have the permission “${label}”`),
      stops,
    },
    {
      ...inEveryStatus({ denied: [permission] }),
      name: `the status denies ${permission}`,
      code: `status-denies-${verb}`,
      cause: new RegExp(`“${label}” in this space, but not on this work item in its status`),
      stops,
    },
  ]),
  {
    ...inEveryStatus({ isEditable: false }),
    name: 'the status isn’t editable',
    code: 'status-locked',
    cause: /jira\.issue\.editable/,
    stops: FIELD_EDITS,
  },
  {
    ...inJira({ offEditScreen: ['labels', 'priority'] }),
    name: 'the fields are on no edit screen',
    code: 'field-not-editable',
    cause: /isn’t on the edit screen/,
    stops: FIELD_EDITS,
  },
  {
    ...onFinish({ isHiddenFromApp: true }),
    name: 'a condition hides the transition',
    code: 'transition-hidden',
    cause: /A condition of the workflow/,
  },
  {
    ...onFinish({ isRemoved: true }),
    name: 'no transition leads there',
    code: 'no-such-transition',
    cause: /has no transition to that status/,
  },
  {
    ...onFinish({ screen: { resolution: { required: true } } }),
    name: 'a screen requires a field',
    code: 'transition-needs-field',
    cause: /screen with a required field/,
  },
  {
    ...onFinish({ refusal: 'Log your time first.' }),
    name: 'a validator refuses',
    cause: /Jira refused it|Log your time first/,
  },
  {
    ...inJira({ transitions: [ABANDON] }),
    name: 'two transitions lead there',
    code: 'several-transitions',
    cause: /Several transitions/,
    stops: ['transition'],
  },
  {
    ...inJira({ transitions: [ABANDON, { name: 'Finish', isHiddenFromApp: true }] }),
    name: 'a transition is left over beside a hidden one',
    code: 'several-transitions',
    cause: /Several transitions/,
    stops: ['transition'],
  },
  {
    ...inJira({ transitions: [ABANDON, { name: 'Finish', isRemoved: true }] }),
    name: 'only “Abandon” leads there',
    code: 'transition-contradicts',
    cause: /its name contradicts the outcome/,
    stops: ['transition'],
    onlyAfter: 'approve',
  },
  {
    name: 'a security level leaves Baton out',
    kind: 'work-item',
    code: 'subject-gone',
    cause: /Baton can’t (open|check)/,
    stops: ALL,
    set: ({ jira, world }, id, isOn) => jira.restrict(id, isOn ? { users: everyoneIn(world) } : undefined, ADA),
  },
  {
    name: 'the work item is archived',
    kind: 'work-item',
    code: 'subject-archived',
    cause: /archived/,
    stops: ALL,
    set: ({ jira }, id, isOn) => jira.archive(id, isOn),
  },
  {
    name: 'the Jira space is archived',
    kind: 'work-item',
    code: 'subject-archived',
    cause: /archived/,
    stops: ALL,
    set: ({ jira }, _id, isOn) => jira.archiveProject('SHOP', isOn),
  },

  {
    name: 'the page has two editors',
    kind: 'page',
    code: 'page-restricted',
    cause: /page’s restrictions don’t let Baton edit/,
    stops: EDITS,
    set: ({ confluence }, id, isOn) =>
      confluence.restrict(id, undefined, ADA, isOn ? { users: [ADA, PEOPLE.cleo.accountId] } : undefined),
  },
  {
    ...inSpace({ denied: ['edit'] }),
    name: 'the space denies editing',
    code: 'space-denies-edit',
    cause: /space’s permissions don’t let Baton edit/,
    stops: EDITS,
  },
  {
    name: 'a custom role meets two editors',
    kind: 'page',
    code: 'space-denies-edit',
    cause: /page’s restrictions or the space’s permissions.*under Restrictions/s,
    stops: EDITS,
    set({ confluence }, id, isOn) {
      confluence.setStrictness('POL', { denied: ['create'] });
      confluence.restrict(id, undefined, ADA, isOn ? { users: [ADA, PEOPLE.cleo.accountId] } : undefined);
    },
  },
  {
    ...inSpace({ denied: ['view'] }),
    name: 'Baton is removed from the space',
    code: 'subject-gone',
    cause: /lost access to its space|permission to view the space/,
    stops: ALL,
  },
  ...([403, 404] as const).map(
    (commentRefusal): SiteObstacle => ({
      ...inSpace({ denied: ['comment'], commentRefusal }),
      name: `the space denies comments with ${commentRefusal}`,
      code: 'space-denies-comment',
      cause: /space’s permissions don’t let Baton add comments/,
      stops: ['comment'],
    }),
  ),
  {
    name: 'the page is hidden from Baton',
    kind: 'page',
    code: 'subject-gone',
    cause: /Baton can’t (open|check)/,
    stops: ALL,
    set: ({ confluence, world }, id, isOn) =>
      confluence.restrict(id, isOn ? { users: everyoneIn(world) } : undefined, ADA),
  },
  {
    name: 'the page is archived',
    kind: 'page',
    code: 'subject-archived',
    cause: /archived/,
    stops: ['add-label', 'remove-label'],
    set: ({ confluence }, id, isOn) => confluence.archive(id, isOn, ADA),
  },
  {
    name: 'the Confluence space is archived',
    kind: 'page',
    cause: /archived/,
    stops: [],
    set: ({ confluence }, _id, isOn) => confluence.archiveSpace('POL', isOn),
  },
];

const everyoneIn = ({ people }: Sandbox['world']): string[] => people.map(({ accountId }) => accountId);

/** Actions that fail on any site. */
export const WRONG_ACTIONS: readonly (readonly [Obstacle, action: object, cause: RegExp])[] = [
  ['no-such-status', { type: 'transition', to: 'Dnoe' }, /no status with that name/],
  ['no-such-via', { type: 'transition', to: 'Done', via: 'Finnish' }, /No transition with the name.*“Finish”/s],
  ['not-a-number', { type: 'set-field', field: 'customfield_10103', value: 'many' }, /takes a number/],
  ['no-such-option', { type: 'set-field', field: 'priority', value: 'Urgent' }, /no such option/],
  ['field-not-supported', { type: 'set-field', field: 'issuetype', value: 'Bug' }, /field of this type/],
  ['not-for-pages', { type: 'transition', to: 'Done' }, /work items only/],
];
