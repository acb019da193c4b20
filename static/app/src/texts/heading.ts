import { list } from '../../../../src/base/shared/format';

const versionOrIt = (version: number | undefined): string => (version === undefined ? 'it' : `version ${version}`);

/** The heading of an approval's card, and the small print below it. */
export const headingTexts = {
  you: 'you',
  names: (names: readonly string[], conjunction: 'and' | 'or' = 'and') =>
    list(names.length > 3 ? [...names.slice(0, 2), `${names.length - 2} others`] : names, { conjunction }),
  at: (time: string) => `at ${time}`,
  on: (date: string) => `on ${date}`,
  today: 'today',

  waitingFor: (names: string) => `Waiting for ${names}`,
  waitingToClose: (names: string) => `Waiting for ${names} to close the vote`,
  waitingForYourAnswer: 'Waiting for your answer',
  waitingForAnswer: (names: string) => `Waiting for an answer${names && ` from ${names}`}`,
  waiting: 'Waiting for approval',
  due: (heading: string, when: string) => `${heading}, due ${when}`,
  wasDue: (heading: string, when: string) => `${heading}, was due ${when}`,
  onHold: 'This approval is on hold',
  stuck: 'This approval is stuck',
  unreadable: (isPage: boolean) => `Baton can’t check this ${isPage ? 'page' : 'work item'}`,
  changedSinceRequest: 'Outdated: changed since approval was requested',
  returned: (names: string) => `${names} requested changes`,
  rejected: (names: string) => `${names} rejected it`,

  approved: (version: number) => `Version ${version} is approved`,
  wasApproved: (version: number) => `Version ${version} was approved`,
  outdated: (version?: number) => `Outdated: changed since ${versionOrIt(version)} was approved`,
  /** In place of those three, if votes alone passed the approval. */
  vote: {
    approved: (version: number) => `Vote closed on version ${version}`,
    wasApproved: (version: number) => `Earlier vote on version ${version}`,
    outdated: (version?: number) =>
      `Outdated: changed since the vote${version === undefined ? '' : ` on version ${version}`}`,
  },
  final: (approved: string, when: string) => `${approved}, final ${when}`,
  approvedDirectly: 'Approved (direct request)',
  renewing: (approved: string) => `${approved}, renewal open`,
  renewal: (progress: string) => `Renewal: ${progress}`,
  /** In a column that otherwise names the people who decided. */
  rule: 'Rule',
  renews: (when: string) => `Outdated: the change goes to the approvers ${when}`,
  renewsSoon: 'Outdated: the change goes to the approvers soon',
  lapsed: 'The approval is no longer valid',
  overruled: 'Overruled by a rejection',

  won: (option: string) => `“${option}” won`,
  youAsked: (when: string) => `You asked ${when}`,
  approvedBy: (names: string, when: string, version?: number) => `${names} approved ${versionOrIt(version)} ${when}`,
  archived: 'Archived',
};
