/**
 * An obstacle is something in a site's configuration that keeps Baton from making a write. Its code is stored as the
 * reason of the failed write. `writing/diagnose.ts` finds it.
 */

const JIRA_DENIALS = [
  /** The space's permission scheme leaves Baton out. */
  'may-not-edit',
  'may-not-comment',
  'may-not-transition',
  'may-not-assign',
  /** Baton has the permission in the space, but not on this work item, as when its status denies it. */
  'status-denies-edit',
  'status-denies-comment',
  'status-denies-transition',
  'status-denies-assign',
  /** The status has `jira.issue.editable=false`. */
  'status-locked',
] as const;

/** These keep Baton from every write of a kind, so they also stop its marks: properties, labels, and its field. */
const ACCESS_OBSTACLES = [
  /** A security level, a restriction, or a missing permission hides the subject. It may also have been deleted. */
  'subject-gone',
  'subject-archived',
  ...JIRA_DENIALS,
  'page-restricted',
  /** Baton may not create pages in the space. A custom role can still edit, so the page's restrictions may be the cause. */
  'space-denies-edit',
  'space-denies-comment',
] as const;

/** These come from what one action asks for. */
const ACTION_OBSTACLES = [
  'no-such-status',
  'no-such-transition',
  'no-such-via',
  'transition-hidden',
  'several-transitions',
  'transition-contradicts',
  'transition-needs-field',
  'field-not-editable',
  'not-a-number',
  'no-such-option',
  'field-not-supported',
  'not-for-pages',
] as const;

export const OBSTACLES = [...ACCESS_OBSTACLES, ...ACTION_OBSTACLES] as const;
export type Obstacle = (typeof OBSTACLES)[number];

export const isObstacle = (reason: string): reason is Obstacle => OBSTACLES.some((each) => each === reason);

const isOneOf =
  (...reasons: readonly (Obstacle | `${'jira' | 'confluence'}-${403 | 404}`)[]) =>
  (reason: string): boolean =>
    reasons.some((each) => each === reason);

/** Whether Jira forbids a write on a work item that Baton can open. `jira-403` is stored if no cause was found. */
export const isForbiddenByJira = isOneOf('jira-403', ...JIRA_DENIALS);

/** Whether Baton may not edit a page that it can open. `confluence-403` is stored if no cause was found. */
export const isPageEditForbidden = isOneOf('confluence-403', 'page-restricted', 'space-denies-edit');

/** Whether Baton can't open the subject. A code with 404 is stored if no cause was found. */
export const isSubjectUnseen = isOneOf('subject-gone', 'jira-404', 'confluence-404');

/** Whether a person who may edit the subject is refused in the same way as Baton. */
export const stopsPeopleToo = isOneOf('subject-archived', 'status-locked', 'field-not-editable');

/** Whether two marks of a subject were refused for one cause. The code can change while the cause stays. */
export const isSameObstacle = (first: string, second: string): boolean =>
  first === second ||
  [isForbiddenByJira, isPageEditForbidden, isSubjectUnseen].some((isOfKind) => isOfKind(first) && isOfKind(second));

/** Whether the work item's status is the obstacle, so that the write may succeed in another one. */
export const dependsOnStatus = isOneOf(
  'status-denies-edit',
  'status-denies-comment',
  'status-denies-transition',
  'status-denies-assign',
  'status-locked',
  'no-such-transition',
);
