/** Why a text field or a Slack profile gives a step no approver. */
export const NAMING_PROBLEMS = [
  /** The field doesn't hold exactly one email address. */
  'not-one-address',
  /** The address has no account, and the step doesn't allow its domain. */
  'address-not-allowed',
  /** The address has no account, and a security level or a move keeps outsiders out. */
  'sharing-stopped',
  /** The person is the requester, the reporter, or otherwise excluded. */
  'named-excluded',
  /** Jira withholds what Baton needs to rule that out, such as email addresses. */
  'named-unchecked',
  /** The account can't open the subject, and can't be an outsider. */
  'named-without-access',
  /** The profile names no manager, or a portal request has no reporter. */
  'no-manager',
  /** People can edit the profile field, and so could pick their own approver. */
  'manager-editable',
  /** Baton can't look the manager up in Slack. */
  'manager-unknown',
] as const;
export type NamingProblem = (typeof NAMING_PROBLEMS)[number];

export const isNamingProblem = (reason: string): reason is NamingProblem =>
  NAMING_PROBLEMS.some((each) => each === reason);

/** Why a lookup gives a step no approvers. */
export const LOOKUP_PROBLEMS = [
  'nobody-to-ask',
  'nobody-active',
  'too-many-people',
  /** The quorum counts all members of the step's groups, and one of the groups no longer exists. */
  'group-deleted',
  /** Jira does not let Baton see who the approvers are. */
  'group-hidden',
  'role-hidden',
  'too-many-permissions',
  /** The group, role, or permission has an entry that Baton can't read. */
  'list-incomplete',
  ...NAMING_PROBLEMS,
] as const;
