/** What people do, and what they see afterward. The model knows nothing else. */
import type { Department, EditKind, Editor, Person, Value } from './company';

/** `n` is the approval's position among the subject's approvals. */
type On = { readonly n: number; readonly by: Person };
type InStep = On & { readonly step: number };

export type Decision = 'approve' | 'reject' | 'request-changes' | 'abstain';

/**
 * Each turns something on, and off again:
 * - `access`: Oli can open the subject.
 * - `secure`: it has a security level, which admits everyone who has access.
 * - `hide`: Baton can't read it.
 * - `close`: it is done.
 * - `label`: it has the label that starts an automatic definition.
 * - `delay`: the events that could start an approval are held up.
 * - `retire`: the definition of the second series is archived.
 * - `report`: it has the second of its two reporters.
 * - `lose-mail`: email to Eve is accepted, but never arrives.
 * - `lose-slack`: Ben is deactivated in Slack, which still accepts posts to him. He never comes back.
 */
export const SWITCHES = [
  'access',
  'secure',
  'hide',
  'close',
  'label',
  'delay',
  'retire',
  'report',
  'lose-mail',
  'lose-slack',
] as const;
export type Switch = (typeof SWITCHES)[number];

export const flip = (on: readonly Switch[], name: Switch): Switch[] =>
  SWITCHES.filter((each) => on.includes(each) !== (each === name));

export type Action =
  | { readonly do: 'start'; readonly by: Person; readonly isBeside?: true }
  | ({ readonly do: 'restart' | 'cancel' | 'archive' | 'delete' } & On)
  /** In a vote, `approve` is for the first option unless it says otherwise, and `reject` for the one that rejects. */
  | ({ readonly do: Decision; readonly option?: 'second' } & InStep)
  | ({ readonly do: 'undo' | 'resubmit' | 'close-vote' } & InStep)
  /** An approver asks the requester a question. `question` is its position among the step's questions. */
  | ({ readonly do: 'ask' } & InStep)
  | ({ readonly do: 'answer'; readonly question: number } & InStep)
  /** Eve opens the link of her latest request in the newest approval. */
  | { readonly do: 'open-link'; readonly by: 'eve' }
  /** To a day from now, or to a minute from now. */
  | ({ readonly do: 'move-due-date' | 'shorten-due-date' } & InStep)
  /** A decision from a message that shows the other content. The rejection fails, but counts as an attempt. */
  | ({ readonly do: 'approve-unseen' | 'reject-unseen' } & InStep)
  /** A rejection that Baton stores just before the next clock, and handles just after it. */
  | ({ readonly do: 'late-click' } & InStep)
  | ({ readonly do: 'reassign' | 'reassign-in-slack'; readonly from: Person; readonly to: Person } & InStep)
  | ({ readonly do: 'add'; readonly to: Person } & InStep)
  | ({ readonly do: 'remove'; readonly from: Person } & InStep)
  /** Replace everywhere. */
  | ({ readonly do: 'replace'; readonly from: Person; readonly to: Person } & On)
  /**
   * A second edit or move goes back. Without a kind, the title is edited. `skipped` is the author of a version just before
   * this one, which Baton never reads. `coWriter` wrote in the version's shared draft. A page's file changes without a version.
   */
  | {
      readonly do: 'edit';
      readonly kind?: EditKind;
      readonly by?: Editor;
      readonly skipped?: Person;
      readonly coWriter?: Person;
    }
  | { readonly do: 'set-department'; readonly departments: readonly Department[] }
  | { readonly do: 'move' }
  | { readonly do: Switch }
  /** The open approvals turn out to be from a version of Baton that didn't store the conditions of steps. */
  | { readonly do: 'upgrade' }
  /** Only Ben is ever absent. With `delegate`, Tom stands in for him. */
  | { readonly do: 'away' | 'delegate' | 'back' | 'leave'; readonly by: 'ben' }
  /** Until the next clock, until a minute before it, or through a pause of Baton that ends after it. */
  | { readonly do: 'wait' | 'wait-almost' | 'pause' };

export type Outcome = 'approved' | 'rejected' | 'expired' | 'cancelled';

export type ShownStep = {
  readonly status: 'waiting' | 'left-out' | 'open' | 'returned' | 'approved' | 'rejected' | 'expired' | 'skipped';
  /** The position of the definition's step that it is named after. */
  readonly of: number;
  /** If it comes from a table, the departments that it is for. */
  readonly values?: readonly Value[];
  readonly awaited: readonly Person[];
  /** The holders of the seats whose decisions stand. */
  readonly decided: readonly Person[];
  /** Those whose request says that the content has changed since they were asked. */
  readonly warned: readonly Person[];
};

export type ShownApproval = {
  readonly requester: Person;
  readonly isBeside?: true;
  readonly follows?: number;
  readonly outcome?: Outcome;
  /** Whether it reads "Approved by rule". */
  readonly isByRule?: true;
  readonly steps: readonly ShownStep[];
};

/** A notification that asks an approver or their delegate to decide. */
export type Asked = { readonly n: number; readonly step: number; readonly who: Person };

export type ShownVerdict = {
  /** The approval by which the verdict holds. */
  readonly holder?: number;
  /** Whether each copy of the verdict says "approved". */
  readonly copies: Readonly<Record<string, boolean>>;
};

/** A person waits for Baton to ask the approvers, has to request approval, or has a part in an open request. */
export type ShownTurn = {
  readonly n: number;
  readonly who: Editor;
  readonly to: 'wait' | 'request' | 'carry-on';
  readonly mayRestart: boolean;
  readonly isToResubmit: boolean;
};

export type ShownPage = {
  readonly turns: readonly ShownTurn[];
  /** When an edit goes to the approvers. */
  readonly renewsAt?: number;
};

/** What people see once Baton's queues are empty. */
export type Shown = {
  /** The time that the action took. */
  readonly minutes: number;
  readonly asked: readonly Asked[];
  readonly approvals: readonly ShownApproval[];
  /** Each approval's own `holds`. */
  readonly holds: readonly boolean[];
  /** One for each series. */
  readonly verdicts: readonly ShownVerdict[];
  /** Whether each surface that shows one state for the whole subject says "approved". */
  readonly states: Readonly<Record<string, boolean>>;
  /** Whether searches find the subject as `accepted` instead. */
  readonly isFoundAsAccepted?: boolean;
  /** Only in a search that follows editors. */
  readonly page?: ShownPage;
  readonly hasLabel: boolean;
  /** Whether the label of a rejection is due, for a definition that has one. */
  readonly hasRejectionLabel?: boolean;
};

export function wordsOf(action: Action): string {
  const words = ['by' in action && action.by ? `${action.by}: ${action.do}` : action.do];
  if ('n' in action) words.push(`#${action.n + 1}`);
  if ('step' in action && action.step > 0) words.push(`step ${action.step + 1}`);
  if ('from' in action) words.push(action.from);
  if ('to' in action) words.push(action.do === 'add' ? action.to : `to ${action.to}`);
  return [...words, ...detailsOf(action)].join(' ');
}

function detailsOf(action: Action): string[] {
  if (action.do === 'start' && action.isBeside) return ['(second series)'];
  if (action.do === 'approve' && action.option) return ['(second option)'];
  if (action.do === 'answer' && action.question > 0) return [`(question ${action.question + 1})`];
  if (action.do === 'set-department') return [`(${action.departments.join(' and ') || 'empty'})`];
  if (action.do !== 'edit') return [];
  const { kind, skipped, coWriter } = action;
  return [kind, skipped && `right after ${skipped}`, coWriter && `with ${coWriter}`].flatMap((each) =>
    each ? `(${each})` : [],
  );
}
