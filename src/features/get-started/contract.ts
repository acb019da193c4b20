/** The admin's choices on "Get started". `wasEmailOnly` is true if Slack has since replaced that choice. */
export type SetupChoices = { isEmailOnly: boolean; wasEmailOnly: boolean };

/** `installer` is the Slack user who approved the installation that the caller began. That user may be a colleague. */
export type OwnSlackView =
  { state: 'found'; name: string } | { state: 'missing'; installer?: string } | { state: 'unknown' };

export type ClientVerdict = 'works' | 'wrong-id' | 'wrong-secret' | 'unknown';
