import { type Place, zoneOf } from './cast';
import type { WorkingHours } from './hours/local-time';

/** The facts that conditions depend on, and whether the subject is done or archived. */
export type Facts = {
  readonly space: string;
  /** A routed ticket has none. */
  readonly amount?: number;
  readonly priority: string;
  readonly isClosed: boolean;
};

/** These types describe definitions with people's handles, and don't depend on the app's types. */
export type PlannedRule = {
  readonly type: 'all' | 'any' | 'number' | 'percent' | 'all-responded' | 'named';
  readonly pass?: number;
  readonly percent?: number;
  readonly people?: readonly string[];
};
export type PlannedQuorum = (PlannedRule | { readonly type: 'any-of'; readonly rules: readonly PlannedRule[] }) & {
  readonly fail?: number;
};
export type PlannedVote = {
  readonly options: readonly { readonly name: string; readonly rejects: boolean }[];
  readonly choice: 'single' | 'multiple';
  readonly tie: 'first' | 'reject' | 'moderator' | 'deadlock';
  readonly moderator?: string;
};
export type PlannedDeadline = {
  readonly dueInMinutes: number;
  readonly remindBeforeMinutes: readonly number[];
  readonly escalate: readonly { readonly afterMinutes: number; readonly to: string }[];
  readonly onExpiry: 'expire' | 'approve' | 'reject' | 'wait';
  readonly inWorkingDays?: boolean;
};
export type Asks =
  | { readonly type: 'user' | 'external'; readonly people: readonly string[] }
  | { readonly type: 'group'; readonly group: number }
  | { readonly type: 'field' | 'role' }
  | { readonly type: 'space-permission'; readonly permission: 'administer-space' | 'create-page' };
export type Exclusion = 'requester' | 'assignee' | 'reporter' | 'last-editor' | 'earlier-deciders';

/** How approvers are notified in Slack. */
export type PlannedDelivery = {
  readonly mode: 'direct' | 'channel' | 'both';
  readonly workspace: string;
  readonly channel?: { readonly id: string; readonly name: string };
};

export type PlannedStep = {
  readonly name: string;
  readonly together: boolean;
  readonly asks: Asks;
  /** The requester names the people of `asks` at the start, and the definition doesn't. */
  readonly isChosen?: boolean;
  readonly quorum: PlannedQuorum;
  readonly vote?: PlannedVote;
  readonly allow: { readonly requestChanges: boolean; readonly abstain: boolean };
  readonly comment: 'never' | 'on-reject' | 'always';
  readonly exclude: readonly Exclusion[];
  /** A condition, with a function that evaluates it against the subject's facts. */
  readonly when?: { readonly condition: unknown; holdsFor(facts: Facts): boolean };
  readonly deadline?: PlannedDeadline;
  readonly delivery?: PlannedDelivery;
};

/** An approval to start. Each has its own definition, whose name identifies all its messages. */
export type Plan = {
  readonly name: string;
  readonly steps: readonly PlannedStep[];
  readonly place: Place;
  readonly requester: string;
  readonly requestId: string;
  /** Set if the definition belongs to the space in which the subject begins the day: the admin who wrote it. */
  readonly owner?: string;
  /** The requester's note, for a start in the panel. */
  readonly note?: string;
  /** Set if the plan uses the built-in definition. */
  readonly direct?: { readonly dueInDays?: number };
  /** The approval starts when this label is added to the subject. */
  readonly label?: string;
  readonly terms: {
    readonly undoMinutes: number;
    readonly onChange: 'ignore' | 'tell' | 'mark' | 'ask-again';
    /** Whether an edited page goes back to its approvers by itself. */
    readonly renewsAfterEdit?: boolean;
    readonly ignoreMinorEdits: boolean;
    /** Whether the definition lists the amount under "Content to watch", and watches files. */
    readonly watchesAmount: boolean;
    /** The IDs of the fields under "Details to show". */
    readonly details?: readonly string[];
    readonly validity?: { readonly days: number; readonly renewDaysBefore: number };
    readonly effects: boolean;
    readonly officeHours: boolean;
    readonly delivery?: PlannedDelivery;
  };
};

/** The plan's calendar, working days, and due dates are all in its requester's zone. */
export const deadlineZoneOf = ({ requester }: Plan): string => zoneOf(requester);

/** The working hours of the plan's steps. A deadline that counts all hours names no zone. */
export function hoursOf(plan: Plan): WorkingHours {
  if (plan.terms.officeHours) return { zone: deadlineZoneOf(plan), from: 8, to: 18 };
  const hasZone = plan.direct !== undefined || plan.steps.some(({ deadline }) => deadline?.inWorkingDays);
  return { zone: hasZone ? deadlineZoneOf(plan) : 'UTC', from: 9, to: 17 };
}

export const keepsWaiting = (step: PlannedStep | undefined): boolean => step?.deadline?.onExpiry === 'wait';

/** Whether an edit excludes an approver only until the requester accepts it. */
export const acceptsEdits = (step: PlannedStep | undefined): boolean =>
  step?.exclude.includes('requester') === true && !step.exclude.includes('last-editor');

/** Whether an approver who edits the page is still asked, so that they can object. */
export function asksEditors(step: PlannedStep | undefined): boolean {
  if (step === undefined || !acceptsEdits(step)) return false;
  const rules = step.quorum.type === 'any-of' ? step.quorum.rules : [step.quorum];
  return rules.some(({ type }) => ['all', 'percent', 'all-responded'].includes(type));
}
