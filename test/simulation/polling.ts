import { AsyncLocalStorage } from 'node:async_hooks';
import { z } from 'zod';
import { handleOf } from './cast';
import { observeApproval } from './observer';
import type { Operation } from './scheduler';
import type { ApiAccess } from './settings';
import type { Stage } from './stage';

const time = z.string().transform(Date.parse);
const person = z.string().transform(handleOf);
const step = z.object({
  state: z.string(),
  dueAt: time.optional(),
  closedBecause: z.string().optional(),
  vote: z
    .object({ options: z.array(z.object({ name: z.string(), rejects: z.boolean() })), winner: z.string().optional() })
    .optional(),
  approvers: z.array(
    z.object({
      id: person,
      decision: z.string().optional(),
      decidedBy: person.optional(),
      decidedAt: time.optional(),
      options: z.array(z.string()).optional(),
    }),
  ),
});
const approval = z.object({
  approval: z.string(),
  state: z.enum(['pending', 'approved', 'rejected', 'expired', 'cancelled']),
  definition: z.object({ name: z.string() }),
  requester: person,
  follows: z.string().optional(),
  startedAt: time,
  closedAt: time.optional(),
  finalAt: time.optional(),
  final: z.boolean().default(false),
  validUntil: time.optional(),
  outdated: z.boolean(),
  changed: z.boolean(),
  steps: z.array(step),
});
const answer = z.object({ approval });

export type PolledStep = z.infer<typeof step>;

/** The web API's response right after an approval changed. People are identified by their handles. */
export type Poll = z.infer<typeof approval> & {
  readonly at: number;
  /** When the invocation that made the change started. That invocation read its facts after this time. */
  readonly readFrom: number;
  /** Undefined after `calm()`, when calls are no longer held. */
  readonly operation: Operation | undefined;
  /** The web API no longer finds the approval. The other members are as it last showed them. */
  readonly isDeleted?: boolean;
};

/** The approvers who have yet to decide in an open step. */
export const waitingIn = ({ steps }: Poll): readonly string[] =>
  steps.flatMap(({ state, approvers }) =>
    approvers.flatMap(({ id, decision }) => (state === 'open' && decision === undefined ? [id] : [])),
  );

/** The responses for each approval, oldest first. */
export type Polls = ReadonlyMap<string, readonly Poll[]>;

type Cause = Pick<Poll, 'at' | 'readFrom' | 'operation'>;

const write = z.object({ entityName: z.string().optional(), key: z.string(), value: z.unknown() });
const seat = z.object({ id: z.string(), decision: z.object({ sequence: z.number() }).optional() });
const steps = z.array(z.object({ status: z.string(), approvers: z.array(seat) }));
const record = z.object({ data: z.object({ approval: z.object({ status: z.string(), steps }) }) });
const writes = z.union([
  z.object({ set: z.array(write) }).transform(({ set }) => set),
  write.transform((one) => [one]),
]);

/**
 * Simulates a script that polls so often that it misses no state. To avoid idle polls, it polls after each store write.
 */
export function startPolling(stage: Stage, api: ApiAccess): Polls {
  const polls = new Map<string, readonly Poll[]>();
  const texts = new Map<string, string>();
  /** The approvals to poll. Each stays here until a poll gets through, which a rate limit or a pause can prevent. */
  const due = new Map<string, Cause>();
  const missed = new Set<string>();
  const written = new Map<string, string>();
  /** A poll can write too, and must not poll again for that. */
  const polling = new AsyncLocalStorage<true>();

  function approvedBeside(id: string): readonly string[] {
    const name = polls.get(id)?.[0]?.definition.name;
    const latest = [...polls.values()].flatMap((all) => all.slice(-1));
    return latest.flatMap((each) => (each.definition.name === name && each.state === 'approved' ? each.approval : []));
  }

  function noteDeleted(id: string, change: Cause): void {
    const all = polls.get(id) ?? [];
    const last = all.at(-1);
    if (last !== undefined && !last.isDeleted) polls.set(id, [...all, { ...last, ...change, isDeleted: true }]);
  }

  async function pollOne(id: string, change: Cause): Promise<void> {
    const response = await observeApproval(stage.sandbox, api, id);
    const text = await response.text();
    if (response.status >= 500) missed.add(id);
    else for (const each of [due, missed]) each.delete(id);
    if (response.status === 404) noteDeleted(id, change);
    if (!response.ok || texts.get(id) === text) return;
    const poll = { ...answer.parse(JSON.parse(text)).approval, ...change };
    texts.set(id, text);
    polls.set(id, [...(polls.get(id) ?? []), poll]);
    stage.story.detail(`the API shows ${poll.definition.name} ${id.slice(0, 8)}: ${inWords(poll)}`);
  }

  async function pollDue(): Promise<void> {
    for (const [id, change] of due) await pollOne(id, change);
  }

  function markDue(key: string, value: unknown, change: Cause): void {
    // What the web API says of an approved approval also depends on the others of its series.
    for (const id of approvedBeside(key)) due.set(id, due.get(id) ?? change);
    // While polls don't get through, a write that changes no step or decision mustn't take the credit for one that did.
    const state = JSON.stringify(record.parse(value));
    if (!missed.has(key) || written.get(key) !== state) due.set(key, change);
    written.set(key, state);
  }

  stage.afterWrite(async (body, run) => {
    const change = { at: stage.now(), readFrom: run?.begunAt ?? runningSince(stage), operation: run?.operation };
    for (const { entityName, key, value } of writes.safeParse(body).data ?? [])
      if (entityName === 'approval') markDue(key, value, change);
    if (!polling.getStore()) await stage.scheduler.aside(() => polling.run(true, pollDue));
  });
  return polls;
}

/** While calls aren't held, the newest running invocation is the one that writes. */
const runningSince = ({ sandbox, now }: Stage): number =>
  sandbox.invocations().findLast(({ outcome }) => outcome === 'running')?.startedAt ?? now();

function inWords({ state, final, outdated, steps }: Poll): string {
  const people = ({ approvers }: PolledStep) =>
    approvers.map(({ id, decision, decidedBy }) => (decision ? `${id}: ${decision} by ${decidedBy}` : id)).join(', ');
  return [
    state,
    ...(final ? ['final'] : []),
    ...(outdated ? ['outdated'] : []),
    ...steps.map((each) => `${each.state}(${people(each)})`),
  ].join(' ');
}
