import { NotEmulatedError } from '../twin';
import { DEFAULT_RESOLUTION } from './fields/catalog';
import type { WorkItemRecord } from './records';

export type Status = { id: string; name: string; category: keyof typeof CATEGORIES };
export type Transition = { id: string; name: string; from: readonly string[]; to: string };

/** Jira's documentation puts `modifiedFields` inside `transition`. Live sites send it at the top level. */
export const EDITS_PLACES = ['transition', 'top-level'] as const;
export type EditsPlace = (typeof EDITS_PLACES)[number];

/** The details of a requested transition that the app's validator receives. */
export type ValidatorCall = {
  module: string;
  configuration: Record<string, unknown>;
  issueKey: string;
  /** Status IDs. */
  from: string;
  to: string;
  /** The edits made on the transition screen. */
  modifiedFields: Record<string, unknown>;
  /** Undefined if the payload has no edits at all. */
  editsPlace: EditsPlace | undefined;
  /** Whether a field was edited on the transition screen. Only Jira expressions can detect this for every field. */
  isEdited(field: string): boolean;
  accountId: string;
};
export type Validate = (call: ValidatorCall) => Promise<{ allowed: true } | { allowed: false; message?: string }>;

export const CATEGORIES = {
  new: { id: 2, name: 'To Do', colorName: 'blue-gray' },
  indeterminate: { id: 4, name: 'In Progress', colorName: 'yellow' },
  done: { id: 3, name: 'Done', colorName: 'green' },
} as const;

export const STATUSES: readonly Status[] = [
  { id: '10000', name: 'To do', category: 'new' },
  { id: '10001', name: 'In review', category: 'indeterminate' },
  { id: '10002', name: 'Done', category: 'done' },
  { id: '10003', name: 'Closed', category: 'done' },
];

export const TRANSITIONS: readonly Transition[] = [
  { id: '11', name: 'Start review', from: ['To do'], to: 'In review' },
  { id: '21', name: 'Finish', from: ['In review'], to: 'Done' },
  { id: '31', name: 'Send back', from: ['In review', 'Done'], to: 'To do' },
  { id: '41', name: 'Close', from: ['To do'], to: 'Closed' },
  { id: '51', name: 'Reopen', from: ['Closed'], to: 'To do' },
];

export function statusNamed(name: string): Status {
  const status = STATUSES.find((each) => each.name.toLowerCase() === name.toLowerCase());
  if (status === undefined) throw new NotEmulatedError(`jira status ${name}`);
  return status;
}

export const transitionsFrom = (status: string): readonly Transition[] =>
  TRANSITIONS.filter((transition) => transition.from.includes(status));

/** The workflow sets the resolution when a work item is done, and clears it when it's reopened. */
export const resolutionOf = ({ status, resolution = DEFAULT_RESOLUTION }: WorkItemRecord): string | null =>
  statusNamed(status).category === 'done' ? resolution : null;
