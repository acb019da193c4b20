import { z } from 'zod';
import { personOf } from './cast';
import type { Plan } from './plan';
import type { StoredEntry } from './records';

/**
 * The state of an approval, rebuilt from its audit log entry by entry. It reflects only what the log says, and contains
 * none of the engine's rules.
 */
export type History = {
  status: string;
  settled: boolean;
  outdated: boolean;
  /** True if the approval was granted without a step that is now required. */
  lacksSteps: boolean;
  /** The app has no access to the subject. */
  unreadable: boolean;
  readonly steps: LoggedStep[];
};
export type LoggedStep = {
  status: string;
  readonly approvers: Map<string, LoggedApprover>;
  excluded: readonly string[];
  /** The replacements that take effect when the step's next round begins or a decision is undone, oldest first. */
  successions: readonly { readonly from: string; readonly to: string }[];
  openedAt: number;
  /** The furthest step that the approval had reached when this step was added. */
  joinedAt?: number;
  /** Undefined until the log states the deadline. Reset to undefined when reopening the step moves the deadline. */
  dueAt?: number | undefined;
};
type LoggedApprover = {
  isAsked: boolean;
  /** Asked only because of an escalation, which ends with its round. */
  isEscalated?: boolean;
  decision?: { readonly kind: string; readonly by: string; readonly objects: boolean } | undefined;
};

const id = z.string().optional();
const logged = z.object({
  type: z.string(),
  step: z.number().default(-1),
  steps: z.array(z.number()).default([]),
  // This is an actor in some events and a person in others.
  by: z.string().optional().catch(undefined),
  inPlaceOf: id,
  kind: id,
  options: z.array(z.number()).default([]),
  who: id,
  from: id,
  to: id,
  asked: z.array(z.string()).default([]),
  excluded: z.array(z.object({ id: z.string() })).default([]),
  dueAt: z.number().optional(),
  due: z.object({ at: z.number() }).optional(),
  status: z.string().default(''),
  outcome: z.string().default(''),
  meaning: id,
  changes: z.array(z.unknown()).default([]),
});
type Logged = z.infer<typeof logged>;

const waiting = (): LoggedStep => ({
  status: 'waiting',
  approvers: new Map(),
  excluded: [],
  successions: [],
  openedAt: 0,
});

/** `named` are the approvers of each step at the start, if a replacement may have changed those of the plan. */
export type Start = { readonly plan: Plan; readonly named?: readonly (readonly string[])[] };

export function historyOf({ plan, named }: Start, entries: readonly StoredEntry[]): History {
  const steps = plan.steps.map(waiting);
  const history: History = {
    status: 'pending',
    settled: false,
    outdated: false,
    lacksSteps: false,
    unreadable: false,
    steps,
  };
  for (const { event, at } of entries) {
    const entry = logged.parse(event);
    CHANGES[entry.type]?.({ history, plan, named, at, event: entry, step: steps[entry.step] ?? waiting() });
  }
  return history;
}

type Entry = Start & {
  readonly history: History;
  readonly at: number;
  readonly event: Logged;
  /** A blank step if the event is about the whole approval. */
  readonly step: LoggedStep;
};

const CUT_SHORT = ['waiting', 'resolving', 'open', 'returned'];

const CHANGES: Readonly<Record<string, (entry: Entry) => void>> = {
  'content.changed'({ history, plan, event: { meaning, changes } }) {
    history.outdated = meaning === 'mark' || (meaning === 'tell' && history.outdated && changes.length > 0);
    if (meaning === 'ask-again') startOver(history, plan);
    if (meaning === 'tell' || meaning === 'ask-again') stopClocks(history, plan, meaning);
  },
  'steps.left-out': (entry) => update(entry, { status: 'left-out' }),
  'steps.joined'(entry) {
    const { steps } = entry.history;
    const joinedAt = steps.findLastIndex(({ status }) => status !== 'waiting' && status !== 'left-out');
    update(entry, { status: 'waiting', joinedAt });
  },
  'steps.moved'({ history: { steps }, event }) {
    const joinedAt = steps.findLastIndex(({ status }) => status !== 'waiting' && status !== 'left-out');
    for (const step of event.steps.flatMap((index) => steps[index] ?? [])) {
      const rejections = [...step.approvers].filter(([, { decision }]) => decision?.objects);
      endRound(step);
      for (const [person, approver] of rejections) step.approvers.set(person, approver);
      if (step.status !== 'waiting') Object.assign(step, { status: 'waiting', joinedAt });
    }
  },
  'steps.missing'({ history, event }) {
    history.lacksSteps = event.steps.length > 0;
  },
  'subject.unreadable'({ history }) {
    history.unreadable = true;
  },
  'subject.readable'({ history }) {
    history.unreadable = false;
  },
  'approval.closed'({ history, event }) {
    history.status = event.outcome;
    for (const each of history.steps) if (CUT_SHORT.includes(each.status)) each.status = 'skipped';
  },
  'approval.reopened'({ history }) {
    history.status = 'pending';
    history.lacksSteps = false;
    for (const each of history.steps) if (each.status === 'skipped') each.status = 'waiting';
  },
  'approval.settled'({ history }) {
    history.settled = true;
  },
  'step.reached'({ step }) {
    step.status = 'resolving';
  },
  'step.opened'({ plan, named, event, step, at }) {
    if (step.approvers.size === 0) ask(step, named?.[event.step] ?? namedIn(plan, event.step));
    open(step, at);
  },
  'step.reopened': ({ step, at }) => open(step, at),
  'step.resubmitted'({ history, step, at }) {
    history.outdated = false;
    endRound(step);
    open(step, at);
  },
  'step.returned'({ step }) {
    step.status = 'returned';
  },
  'step.closed'({ step, event }) {
    step.status = event.status;
  },
  'step.staffed'({ step, event }) {
    for (const approver of step.approvers.values()) approver.isAsked = false;
    ask(step, event.asked);
    step.excluded = event.excluded.map(({ id }) => id);
    step.dueAt = event.dueAt;
  },
  'step.asked-again'({ step, event }) {
    step.dueAt = event.dueAt;
  },
  'step.extended'({ step, event }) {
    step.dueAt = event.dueAt;
  },
  'due-date.moved': (entry) => update(entry, { dueAt: entry.event.due?.at }),
  'approver.reassigned'({ step, event: { from = '', to = '' } }) {
    const before = step.approvers.get(from);
    if (before !== undefined) before.isAsked = false;
    step.approvers.set(to, { ...step.approvers.get(to), isAsked: true, isEscalated: before?.isEscalated });
  },
  'person.replaced'({ history, event: { steps, from = '', to = '' } }) {
    for (const step of steps.flatMap((index) => history.steps[index] ?? []))
      step.successions = [...step.successions, { from, to }];
  },
  'approver.added': ({ step, event: { who = '' } }) => ask(step, [who]),
  'approver.removed'({ step, event: { who = '' } }) {
    Object.assign(step.approvers.get(who) ?? {}, { isAsked: false });
  },
  'step.escalated'({ step, event: { to } }) {
    if (to !== undefined && !step.approvers.get(to)?.isAsked)
      step.approvers.set(to, { isAsked: true, isEscalated: true });
  },
  'decision.made'({ step, event: { by = '', inPlaceOf = by, kind = '', options } }) {
    // The second option of every vote rejects.
    const objects = kind === 'reject' || kind === 'request-changes' || options.includes(1);
    Object.assign(step.approvers.get(inPlaceOf) ?? {}, { decision: { kind, by, objects } });
  },
  'decision.withdrawn'({ history, plan, step, event: { step: index, by = '', inPlaceOf = by } }) {
    Object.assign(step.approvers.get(inPlaceOf) ?? {}, { decision: undefined });
    passSeatsOn(step);
    if (step.status !== 'open') resetAfter(history, plan, Math.max(index, step.joinedAt ?? 0));
  },
};

function update({ history, event }: Entry, members: Partial<LoggedStep>): void {
  for (const index of event.steps) Object.assign(history.steps[index] ?? {}, members);
}

/** No deadline runs until the new requests go out. Under `tell`, that goes only for deadlines that approve. */
function stopClocks({ steps }: History, plan: Plan, meaning: string): void {
  for (const [index, step] of steps.entries())
    if (meaning === 'ask-again' || plan.steps[index]?.deadline?.onExpiry === 'approve') step.dueAt = undefined;
}

function startOver(history: History, plan: Plan): void {
  resetAfter(
    history,
    plan,
    history.steps.findIndex(({ status }) => status !== 'left-out'),
  );
  for (const step of history.steps) {
    endRound(step);
    step.joinedAt = undefined;
    if (step.status === 'open') passSeatsOn(step);
  }
}

function resetAfter({ steps }: History, plan: Plan, index: number): void {
  for (const later of steps.slice(endOfGroup(plan, index))) {
    if (later.status !== 'left-out') later.status = 'waiting';
    endRound(later);
  }
}

function open(step: LoggedStep, at: number): void {
  Object.assign(step, { status: 'open', openedAt: at, dueAt: undefined });
  passSeatsOn(step);
}

function passSeatsOn(step: LoggedStep): void {
  for (const { from, to } of step.successions) {
    const seat = step.approvers.get(from);
    if (seat?.isAsked !== true || seat.decision !== undefined || step.approvers.get(to)?.isAsked) continue;
    seat.isAsked = false;
    ask(step, [to]);
  }
}

function ask({ approvers }: LoggedStep, people: readonly string[]): void {
  for (const person of people) approvers.set(person, { ...approvers.get(person), isAsked: true });
}

function endRound({ approvers }: LoggedStep): void {
  for (const [person, { isAsked, isEscalated }] of approvers)
    approvers.set(person, { isAsked: isAsked && !isEscalated });
}

function namedIn({ steps }: Plan, index: number): readonly string[] {
  const asks = steps[index]?.asks;
  return asks !== undefined && 'people' in asks ? asks.people.map(personOf) : [];
}

/** Returns the index of the first step after the given step's parallel group. */
function endOfGroup({ steps }: Plan, index: number): number {
  const next = steps.findIndex(({ together }, position) => position > index && !together);
  return next < 0 ? steps.length : next;
}
