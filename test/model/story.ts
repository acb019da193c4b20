/** What people do, and what they see afterward. The model knows nothing else. */
import type { Person } from './setups';

/** `n` is the approval's position in its line. */
type On = { readonly n: number; readonly by: Person };
type InStep = On & { readonly step: number };

export type Decision = 'approve' | 'reject' | 'request-changes' | 'abstain';

export type Action =
  | { readonly do: 'start'; readonly by: Person }
  | ({ readonly do: 'restart' | 'cancel' | 'archive' | 'delete' | 'move-due-date' } & On)
  | ({ readonly do: Decision | 'undo' | 'resubmit' } & InStep)
  /** An approval from a message that shows the other content. */
  | ({ readonly do: 'approve-unseen' } & InStep)
  /** A rejection that Baton stores just before the next clock, and handles just after it. */
  | ({ readonly do: 'late-click' } & InStep)
  | ({ readonly do: 'reassign'; readonly from: Person; readonly to: Person } & InStep)
  | ({ readonly do: 'add'; readonly to: Person } & InStep)
  | ({ readonly do: 'remove'; readonly from: Person } & InStep)
  /** A second edit or move goes back. */
  | { readonly do: 'edit' | 'move' }
  /** Oli gains or loses access, or a security level is set or removed. The level admits everyone who has access. */
  | { readonly do: 'access' | 'secure' }
  /** Only Ben is ever absent. With `delegate`, Tom stands in for him. */
  | { readonly do: 'away' | 'delegate' | 'back' | 'leave'; readonly by: 'ben' }
  /** Until the next clock, until a minute before it, or through a pause of Baton that ends after it. */
  | { readonly do: 'wait' | 'wait-almost' | 'pause' };

export type Outcome = 'approved' | 'rejected' | 'expired' | 'cancelled';

export type ShownStep = {
  readonly status: 'waiting' | 'left-out' | 'open' | 'returned' | 'approved' | 'rejected' | 'expired' | 'skipped';
  readonly awaited: readonly Person[];
  /** The holders of the places whose decisions stand. */
  readonly decided: readonly Person[];
  /** Those whose request says that the content has changed since they were asked. */
  readonly warned: readonly Person[];
};

export type ShownApproval = {
  readonly requester: Person;
  readonly follows?: number;
  readonly outcome?: Outcome;
  readonly steps: readonly ShownStep[];
};

/** A notification that asks an approver or their delegate to decide. */
export type Asked = { readonly n: number; readonly step: number; readonly who: Person };

/** What people see once Baton's queues are empty. */
export type Shown = {
  /** The time that the action took. */
  readonly minutes: number;
  readonly asked: readonly Asked[];
  readonly line: readonly ShownApproval[];
  /** Each approval's own `holds`. */
  readonly holds: readonly boolean[];
  /** The approval by which the verdict holds. */
  readonly holder?: number;
  /** Whether each copy of the verdict says "approved". */
  readonly copies: Readonly<Record<string, boolean>>;
  readonly hasLabel: boolean;
};

export function wordsOf(action: Action): string {
  let words = 'by' in action ? `${action.by}: ${action.do}` : action.do;
  if ('n' in action) words += ` #${action.n + 1}`;
  if ('step' in action && action.step > 0) words += ` step ${action.step + 1}`;
  if ('from' in action) words += ` ${action.from}`;
  if ('to' in action) words += action.do === 'add' ? ` ${action.to}` : ` to ${action.to}`;
  return words;
}
