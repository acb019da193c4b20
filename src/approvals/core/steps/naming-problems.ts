/** Why a text field or a Slack profile gives a step no approver. */
export const NAMING_PROBLEMS = [
  'not-one-address',
  'address-not-allowed',
  'sharing-stopped',
  'named-excluded',
  'named-unchecked',
  'named-without-access',
  'no-manager',
  'manager-editable',
  'manager-unknown',
] as const;
export type NamingProblem = (typeof NAMING_PROBLEMS)[number];

export const isNamingProblem = (reason: string): reason is NamingProblem =>
  NAMING_PROBLEMS.some((each) => each === reason);
