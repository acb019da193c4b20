/** The states of a closed approval, with their words and tones, for every surface. `closedStateOf` says which applies. */

export type Tone = 'good' | 'bad' | 'warning' | 'waiting' | 'quiet';

/** Who or what decides an approval. A `direct` request has no definition. */
export type DecidedBy = 'people' | 'vote' | 'rule' | 'direct';

/** What "Approved" is called. In a vote, people chose an option and approved nothing. */
export const PASSED_LABELS: Record<DecidedBy, string> = {
  people: 'Approved',
  vote: 'Vote closed',
  rule: 'Approved by rule',
  direct: 'Approved',
};

/** A function gets what "Approved" is called. */
type Words = string | ((passed: string) => string);

type StateFacts = {
  readonly tone: Tone;
  /** Whether the approval opens a gate. */
  readonly counts: boolean;
  /** For a list of approvals, or a file. */
  readonly label: Words;
  /** For a place that doesn't say that it is about an approval, if the label won't do there. */
  readonly heading?: Words;
  /** If the state takes the place of "Approved" in messages that were already sent, the sentence that says so. */
  readonly voidText?: string;
};

export const CLOSED_STATES = {
  approved: { tone: 'good', counts: true, label: (passed) => passed },
  /** It still counts, because its definition tolerates the edit. */
  changed: { tone: 'warning', counts: true, label: (passed) => `${passed}, changed since` },
  /** The last decision can still be undone. */
  provisional: {
    tone: 'waiting',
    counts: false,
    label: 'Not final yet',
    heading: (passed) => `${passed}, not final yet`,
  },
  /** A newer approval gives the verdict. */
  replaced: { tone: 'quiet', counts: false, label: (passed) => `${passed} earlier` },
  outdated: {
    tone: 'warning',
    counts: false,
    label: 'Outdated',
    heading: 'Approval outdated',
    voidText: 'The approval is outdated.',
  },
  lapsed: {
    tone: 'warning',
    counts: false,
    label: 'No longer valid',
    heading: 'Approval no longer valid',
    voidText: 'The approval is no longer valid.',
  },
  overruled: {
    tone: 'bad',
    counts: false,
    label: 'Overruled',
    heading: 'Approval overruled',
    voidText: 'The approval ended when another one was rejected.',
  },
  rejected: { tone: 'bad', counts: false, label: 'Rejected' },
  expired: { tone: 'warning', counts: false, label: 'Expired undecided', heading: 'Approval expired' },
  cancelled: { tone: 'quiet', counts: false, label: 'Cancelled', heading: 'Approval cancelled' },
} as const satisfies Record<string, StateFacts>;

export type ClosedStateName = keyof typeof CLOSED_STATES;

/** Why an approval that was approved doesn't count: the states that have a `voidText`. */
export type VoidReason = {
  [Name in ClosedStateName]: (typeof CLOSED_STATES)[Name] extends { voidText: string } ? Name : never;
}[ClosedStateName];

export type ClosedState<Name extends ClosedStateName = ClosedStateName> = {
  readonly state: Name;
  readonly by: DecidedBy;
  /** Set while the last decision can be undone. An approval stays `provisional` until Baton has made it final. */
  readonly finalAt?: number;
};

export const closedLabelOf = ({ state, by }: ClosedState): string =>
  fill(CLOSED_STATES[state].label, PASSED_LABELS[by]);

export function closedHeadingOf({ state, by }: ClosedState, passed: string = PASSED_LABELS[by]): string {
  const { label, heading = label }: StateFacts = CLOSED_STATES[state];
  return fill(heading, passed);
}

const fill = (words: Words, passed: string): string => (typeof words === 'string' ? words : words(passed));
