import { DUE_DAY_REMINDER_MINUTES } from './due-day-reminder';

/**
 * The defaults of an approval definition. The editor starts with them, the examples build on them, and a file gets them
 * for each key that it omits. A stored definition never does, so changing a default changes no saved definition.
 */

const WORKING_DAY_MINUTES = 24 * 60;

export const DEFAULT_DEADLINE = {
  dueInMinutes: 2 * WORKING_DAY_MINUTES,
  remindBeforeMinutes: [DUE_DAY_REMINDER_MINUTES],
  escalate: [],
  onExpiry: 'wait',
  inWorkingDays: true,
} as const;

export const DEFAULT_VOTE = { choice: 'single', tie: 'deadlock' } as const;

export const DEFAULT_MODERATED_VOTE = { ...DEFAULT_VOTE, tie: 'moderator' } as const;

export const DEFAULT_STEP = {
  together: false,
  allow: { requestChanges: true, abstain: false },
  comment: 'on-reject',
  exclude: ['requester'],
  // Only a step with a deadline reminds its approvers.
  deadline: DEFAULT_DEADLINE,
} as const;

export const DEFAULT_CHANGES = {
  onChange: 'ask-again',
  parts: [],
  // The author decides what is minor, so a minor edit can be a rewrite.
  ignoreMinorEdits: false,
  ignoreWhitespace: true,
  files: true,
  renew: true,
} as const;

export const DEFAULT_TERMS = { changes: DEFAULT_CHANGES, undoMinutes: 5, onApproved: [], onRejected: [] } as const;

export const DEFAULT_DEFINITION = { description: '', scope: { type: 'global' }, terms: DEFAULT_TERMS } as const;
