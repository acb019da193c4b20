import { z } from 'zod';
import type { Poll } from '../polling';
import type { Observed, Passed } from './observed';

/** The time from a question until the first attempt to answer it, or its end in a new round. Else `until` is undefined. */
export type Wait = { readonly who: string; readonly from: number; readonly until: number | undefined };

const answering = z.object({ approvalId: z.string(), action: z.object({ type: z.literal('answer') }) });

/** The questions that the step's external approvers were told are on their way. */
export function waitsIn(observed: Observed, { index }: Passed): readonly Wait[] {
  const { id, day } = observed;
  // From outside, any form in Slack may be the one with the answer.
  const attempts = [
    ...day.asked.filter(({ payload }) => answering.safeParse(payload).data?.approvalId === id),
    ...day.forms,
  ];
  return day.links
    .filter(
      ({ link, answer }) => link.url.includes(`t=${id}.${index}.`) && answer?.page.includes('question is on its way'),
    )
    .map(({ link, sentAt, answeredAt = sentAt }) => {
      const times = attempts.filter((each) => (each.answeredAt ?? sentAt) >= sentAt).map((each) => each.sentAt);
      times.push(...clearedAfter(observed, { index, who: link.who, sentAt }));
      return { who: link.who, from: answeredAt, until: times.length === 0 ? undefined : Math.min(...times) };
    });
}

/** When the asker's later decision was last seen, if it then went without an undo of theirs. */
function clearedAfter(
  { polls, day, id: approval }: Observed,
  { index, who, sentAt }: { index: number; who: string; sentAt: number },
): number[] {
  const hasDecided = ({ steps }: Poll) => steps[index]?.approvers.some(({ id, decision }) => id === who && decision);
  const undos = day.links.filter(
    ({ link, decision }) => decision === 'withdraw' && link.who === who && link.url.includes(`t=${approval}.${index}.`),
  );
  return polls.flatMap((poll, n) => {
    const next = polls[n + 1];
    if (poll.at < sentAt || next === undefined || !hasDecided(poll) || hasDecided(next)) return [];
    return undos.some((undo) => poll.at <= undo.sentAt && undo.sentAt <= next.at) ? [] : [poll.at];
  });
}

/** Whether an approver who hasn't decided was still waiting for an answer at the deadline. */
export function hasUnansweredQuestion(observed: Observed, passed: Passed): boolean {
  const { step, poll } = passed;
  const { dueAt = 0 } = step;
  const seats = poll.steps.flatMap(({ approvers }) => approvers);
  const isUndecided = (who: string) =>
    step.approvers.some(({ id }) => id === who) && !seats.some(({ id, decision }) => id === who && decision);
  return waitsIn(observed, passed).some(
    ({ who, from, until = dueAt }) => from < dueAt && until >= dueAt && isUndecided(who),
  );
}
