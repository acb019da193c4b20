/** The rows of `passing-on.test.ts`. They are plain data, so that `test/types` can demand one for each kind of turn. */

export type TurnRow = {
  /** Everyone whose turn it is. */
  readonly people: readonly string[];
  readonly definition?: string;
  /** What follows Rita's request. The last deed begins the turn. */
  readonly deeds: readonly string[];
  /** Heads the notice. */
  readonly label: string;
  /** Set if its people find it only on their list. */
  readonly isSilent?: true;
  /** Ada owns the definition, and Lea is the site's contact. */
  readonly passesTo: 'ada' | 'lea' | 'no one';
};

export const TURN_ROWS = {
  decide: { people: ['ben'], deeds: ['restart'], label: 'Approval requested', passesTo: 'no one' },
  'close-vote': {
    people: ['ana'],
    definition: 'vote',
    deeds: ['vote'],
    label: 'Vote ready to close',
    passesTo: 'no one',
  },
  renew: {
    people: ['dev'],
    definition: 'renews',
    deeds: ['approve', 'edit unnoticed', 'get the event'],
    label: 'Your edit needs approval',
    passesTo: 'no one',
  },
  answer: {
    people: ['rita'],
    definition: 'external',
    deeds: ['ask'],
    label: 'Question from an external approver',
    passesTo: 'ada',
  },
  resubmit: { people: ['rita'], deeds: ['request changes'], label: 'Changes requested', passesTo: 'ada' },
  unblock: { people: ['rita', 'ada'], deeds: ['lose the approver'], label: 'Approval stuck', passesTo: 'lea' },
  chase: {
    people: ['rita'],
    definition: 'waits',
    deeds: ['ignore reminders'],
    label: 'Approval overdue',
    passesTo: 'ada',
  },
  'cover-absence': { people: ['rita'], deeds: ['go away'], label: 'Approver not available', passesTo: 'ada' },
  'lift-hold': { people: ['rita', 'ada'], deeds: ['hide', 'wait'], label: 'Access needed', passesTo: 'lea' },
  'allow-check': {
    people: ['rita'],
    deeds: ['approve', 'hide', 'edit', 'visit'],
    label: 'Baton can’t check this page',
    passesTo: 'ada',
  },
  revise: {
    people: ['cleo', 'dev'],
    definition: 'renews',
    deeds: ['approve', 'edit', 'renew', 'reject'],
    label: 'Not approved',
    passesTo: 'ada',
  },
  'replace-outdated': {
    people: ['rita'],
    deeds: ['approve', 'edit as a guest'],
    label: 'Approval outdated',
    passesTo: 'ada',
  },
  'cancel-needless': {
    people: ['rita'],
    definition: 'marks',
    deeds: ['request another', 'edit'],
    label: 'Outdated request still open',
    isSilent: true,
    passesTo: 'ada',
  },
  'replace-expired': {
    people: ['rita'],
    definition: 'expires',
    deeds: ['wait'],
    label: 'Expired undecided',
    passesTo: 'ada',
  },
  'replace-ending': {
    people: ['rita'],
    definition: 'ends',
    deeds: ['approve', 'archive the definition', 'wait'],
    label: 'Renewal needed',
    passesTo: 'ada',
  },
  'replace-lapsed': {
    people: ['rita'],
    definition: 'lapses',
    deeds: ['approve', 'wait'],
    label: 'No longer valid',
    passesTo: 'ada',
  },
} satisfies Record<string, TurnRow>;
