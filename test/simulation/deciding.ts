import { z } from 'zod';
import { handleOf, PEOPLE } from './cast';
import { finishOperations } from './catch-up';
import { type Day, latestPolls, requestIdOf } from './day-log';
import { ask, call } from './panel';
import type { Plan } from './plan';
import type { Poll } from './polling';

/** What people do with one approval in its panel. Each call is finished before the next begins. */

export type Known = { readonly plan: Plan; readonly poll: Poll };
export type Seat = { readonly handle: string; readonly step: number };

/** The colleagues who have yet to decide in an open step. */
export const awaitedIn = ({ steps }: Poll): readonly Seat[] =>
  steps.flatMap(({ state, approvers }, step) =>
    approvers.flatMap(({ id, decision }) =>
      state === 'open' && !decision && PEOPLE.includes(id) ? [{ handle: id, step }] : [],
    ),
  );

export const openSeats = (day: Day): readonly { known: Known; seat: Seat }[] =>
  latestPolls(day).flatMap((known) =>
    known.poll.isDeleted ? [] : awaitedIn(known.poll).map((seat) => ({ known, seat })),
  );

/** The approval as the web API shows it now. */
export const refreshed = ({ polls }: Day, { plan, poll }: Known): Known => ({
  plan,
  poll: polls.get(poll.approval)?.at(-1) ?? poll,
});

const panel = z.object({
  value: z.object({ approval: z.object({ may: z.object({ decide: z.object({ content: z.string() }) }) }) }),
});

type Choice = Seat & {
  readonly kind: 'approve' | 'reject' | 'request-changes';
  /** In a vote, replaces the one option that `kind` stands for. */
  readonly options?: readonly number[];
  /** What happens between opening the panel and deciding. */
  meanwhile?(): Promise<void>;
};

export async function decideOnPanel(day: Day, { plan, poll }: Known, choice: Choice): Promise<void> {
  const { stage } = day;
  const { handle, step, kind, meanwhile } = choice;
  const { approval: approvalId } = poll;
  const about = { words: `${kind} ${plan.name} step ${step}`, handle, where: plan.place };
  const view = await stage.scheduler.aside(() =>
    call(stage, { ...about, functionKey: 'approvals/get', payload: { approvalId } }),
  );
  const seen = panel.safeParse(view).data?.value.approval.may.decide.content;
  if (seen === undefined) return;
  const shown = { from: stage.now(), text: '' };
  stage.sandbox.clock.advance(1);
  await meanwhile?.();
  const isVote = plan.steps[step]?.vote !== undefined && kind !== 'request-changes';
  // The second option of every vote rejects.
  const { options = [kind === 'approve' ? 0 : 1] } = choice;
  const decision = isVote ? { decision: 'vote', options } : { decision: kind };
  const payload = { approvalId, step, ...decision, seen, comment: 'Agreed', requestId: requestIdOf(day) };
  day.asked.push(await ask(stage, { ...about, functionKey: 'approvals/decide', payload, shown }));
  await finishOperations(day);
}

export async function undoOnPanel(day: Day, { plan, poll }: Known, handle: string): Promise<void> {
  const payload = { approvalId: poll.approval, requestId: requestIdOf(day) };
  const question = { words: `take back on ${plan.name}`, handle, where: plan.place, payload };
  day.asked.push(await ask(day.stage, { ...question, functionKey: 'approvals/withdraw' }));
  await finishOperations(day);
}

type Command = { readonly type: string } & Readonly<Record<string, unknown>>;

export async function actOnPanel(day: Day, { plan, poll }: Known, handle: string, action: Command): Promise<void> {
  const payload = { approvalId: poll.approval, action, requestId: requestIdOf(day) };
  const to = typeof (action.to ?? action.who) === 'string' ? `: ${handleOf(String(action.to ?? action.who))}` : '';
  const words = `${action.type} on ${plan.name} ${poll.approval.slice(0, 8)}${to}`;
  day.asked.push(await ask(day.stage, { words, handle, where: plan.place, functionKey: 'approvals/act', payload }));
  await finishOperations(day);
}
