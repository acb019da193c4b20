import type { Obstacle } from './obstacles';

/** Explains each obstacle, for a notice about a failed write and for the editor's test. */

type Words = {
  readonly cause: string;
  /** What someone has to change in Jira or Confluence. It names the role, because many readers lack it. */
  readonly remedy?: string;
  /** What to change in the definition. An approval keeps the actions that it began with, so only later ones gain. */
  readonly inDefinition?: string;
};

export const PERMISSION_NAMES = {
  TRANSITION_ISSUES: 'Transition work items',
  EDIT_ISSUES: 'Edit work items',
  ASSIGN_ISSUES: 'Assign work items',
  ADD_COMMENTS: 'Add comments',
} as const;

const missingInSpace = (permission: string): Words => ({
  cause: `Baton doesn’t have the permission “${permission}” in this space.`,
  remedy: 'A Jira admin can grant it in the space’s permission scheme.',
});

/** Jira doesn't say why a permission of the space doesn't apply, so the remedy names both causes. */
const missingOnWorkItem = (permission: string): Words => ({
  cause: `Baton has the permission “${permission}” in this space, but not on this work item in its status.`,
  remedy:
    'A Jira admin can check the properties of that status in the workflow, and whether only the assignee or reporter has the permission.',
});

const WORDS: Readonly<Record<Obstacle, Words>> = {
  'subject-gone': {
    cause:
      'Baton can’t open the work item or page. It may be restricted or deleted, or Baton has lost access to its space.',
    remedy: 'The space’s permissions must include Baton, and so must any security level or restrictions.',
  },
  'subject-archived': {
    cause: 'The work item or page is archived, or its space is.',
    remedy: 'Baton can change it only after it is restored.',
  },
  'may-not-edit': missingInSpace(PERMISSION_NAMES.EDIT_ISSUES),
  'may-not-comment': missingInSpace(PERMISSION_NAMES.ADD_COMMENTS),
  'may-not-transition': missingInSpace(PERMISSION_NAMES.TRANSITION_ISSUES),
  'may-not-assign': missingInSpace(PERMISSION_NAMES.ASSIGN_ISSUES),
  'status-denies-edit': missingOnWorkItem(PERMISSION_NAMES.EDIT_ISSUES),
  'status-denies-comment': missingOnWorkItem(PERMISSION_NAMES.ADD_COMMENTS),
  'status-denies-transition': missingOnWorkItem(PERMISSION_NAMES.TRANSITION_ISSUES),
  'status-denies-assign': missingOnWorkItem(PERMISSION_NAMES.ASSIGN_ISSUES),
  'status-locked': {
    cause: 'Jira lets no field of this work item be edited in its status.',
    remedy: 'A Jira admin can remove the property jira.issue.editable from that status in the workflow.',
  },
  'page-restricted': {
    cause: 'The page’s restrictions don’t let Baton edit it.',
    remedy: 'Someone who can edit the page can add Baton as an editor, under Restrictions.',
  },
  'space-denies-edit': {
    cause: 'The page’s restrictions or the space’s permissions don’t let Baton edit the page.',
    remedy:
      'An admin of the space can allow editing in the space’s settings. If the page is restricted, Baton must also be an editor, under Restrictions.',
  },
  'space-denies-comment': {
    cause: 'The space’s permissions don’t let Baton add comments.',
    remedy: 'An admin of the space can allow it in the space’s settings.',
  },

  'no-such-status': {
    cause: 'The workflow of this work item has no status with that name.',
    inDefinition: 'correct the status',
  },
  'no-such-transition': {
    cause: 'The workflow has no transition to that status from the current one.',
    remedy: 'A Jira admin can add one.',
  },
  'no-such-via': {
    cause: 'No transition with the name in the action leads to that status from the current one.',
    inDefinition: 'correct the transition',
  },
  'transition-hidden': {
    cause: 'A condition of the workflow keeps Baton from that transition.',
    remedy: 'A Jira admin can change the condition so that it lets Baton pass.',
  },
  'several-transitions': {
    cause: 'Several transitions lead to that status, and Baton doesn’t guess.',
    inDefinition: 'name the transition',
  },
  'transition-contradicts': {
    cause: 'Only one transition leads to that status from the current one, and its name contradicts the outcome.',
    inDefinition: 'choose another status or name the transition',
  },
  'transition-needs-field': {
    cause: 'The transition has a screen with a required field, and Baton fills in no screens.',
    inDefinition: 'name a transition without that screen',
  },
  'field-not-editable': {
    cause: 'The field isn’t on the edit screen of this work item.',
    remedy: 'A Jira admin can add it there.',
  },
  'not-a-number': {
    cause: 'The field takes a number in plain digits, such as 50000 or 1500.50.',
    inDefinition: 'correct the value',
  },
  'no-such-option': { cause: 'The field has no such option.', inDefinition: 'correct the value' },
  'field-not-supported': { cause: 'Baton can’t write a field of this type.', inDefinition: 'choose another field' },
  'not-for-pages': { cause: 'This can be done on work items only.' },
};

/** For a write that has failed. */
export function refusalText(obstacle: Obstacle): string {
  const { cause, remedy, inDefinition } = WORDS[obstacle];
  if (inDefinition === undefined) return sentences(cause, remedy);
  return `${cause} This approval keeps its action, so make the change by hand. For later ones, an admin can ${inDefinition} in the definition’s action.`;
}

/** For the author of a definition, before any approval has run. `details` are from the diagnosis. */
export function warningText(obstacle: Obstacle, details: string | undefined): string {
  const { cause, remedy, inDefinition } = WORDS[obstacle];
  return sentences(cause, details, inDefinition === undefined ? remedy : `In the action, ${inDefinition}.`);
}

export const sentences = (...all: readonly (string | undefined)[]): string => all.filter(Boolean).join(' ');
