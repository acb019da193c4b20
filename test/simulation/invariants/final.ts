import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { handleOf } from '../cast';
import type { Day } from '../day-log';
import { brokenOf } from '../routing/evidence';
import { answersTo, kindOfChoice } from '../slack-message';
import { commandsOn, hasUndone } from './commands';
import { factsDuring, watchedDuring } from './facts';
import { type Change, decisionsOnlyIn, isClickOn, type Observed } from './observed';
import { hasSeatsOfSpace } from './seats';

/**
 * Checks that a final outcome never changes, and that a decision Baton has shown is retracted only by a person, an
 * edit, or a move out of the space that a seat came from.
 */
export const final = (observed: Observed): string[] => [
  ...observed.changes.flatMap((change) => takenBack(observed, change)),
  ...contradictedEvents(observed),
];

function takenBack(observed: Observed, change: Change): string[] {
  const { before, after } = change;
  const removed = decisionsOnlyIn(before, after);
  const isUndone =
    !before.final && removed.some(({ by }) => hasUndone(observed, by, Math.min(before.finalAt ?? after.at, after.at)));
  const isClosed = before.state !== 'pending';
  const isExplained = isUndone || (!isClosed && mayAskAgain(observed, change));
  return brokenOf({
    [`was ${before.state}, and then is ${after.state}`]: isClosed && before.state !== after.state && !isUndone,
    'was final, and then has other steps or decisions': before.final && !isDeepStrictEqual(before.steps, after.steps),
    [`showed a decision of ${removed[0]?.by}, and then does not`]: removed.length > 0 && !isExplained,
  });
}

function mayAskAgain(observed: Observed, { before, after }: Change): boolean {
  const sinceStart = { readFrom: observed.polls[0]?.readFrom ?? 0, at: after.at };
  const isEdited = watchedDuring(observed, sinceStart).some((values) => new Set(values).size > 1);
  const hasMoved = new Set(factsDuring(observed, sinceStart).map(({ space }) => space)).size > 1;
  const isResubmitted =
    before.steps.some(({ state }) => state === 'returned') &&
    commandsOn(observed).some(({ type, readFrom }) => type === 'resubmit' && readFrom <= after.at);
  return (
    isResubmitted ||
    (hasMoved && hasSeatsOfSpace(observed)) ||
    (isEdited && observed.plan.terms.onChange === 'ask-again')
  );
}

const text = z.string().optional();
const event = z.object({ type: z.string(), data: z.object({ outcome: text, by: text, decision: text }) });

/** Finds webhook events that contradict the web API. Events about a deleted subject omit the compared fields. */
function contradictedEvents(observed: Observed): string[] {
  const { day, id, polls, applied } = observed;
  return day.stage.sandbox.receiver.all().flatMap(({ body, at }) => {
    if (!body.includes(`"id":"${id}"`)) return [];
    const { outcome, by = '', decision } = event.parse(JSON.parse(body)).data;
    const since = polls.slice(polls.findLastIndex((poll) => poll.at <= at));
    const isShown = applied.some((each) => each.by === handleOf(by) && each.kind === decision);
    return brokenOf({
      [`the final outcome ${outcome}`]:
        outcome !== undefined && since.some((poll) => !poll.final || poll.state !== outcome),
      [`a decision of ${handleOf(by)}`]:
        decision !== undefined && !isShown && !isUndoneAtOnce(observed, handleOf(by), decision, at),
    }).map((what) => `the webhook tells of ${what}, and the API does not`);
  });
}

/** An undo in the panel that finds the person's click still waiting applies both in one write, so no poll shows either. */
const isUndoneAtOnce = (observed: Observed, who: string, kind: string, until: number): boolean =>
  commandsOn(observed).some(
    (undo) =>
      undo.type === 'withdraw' &&
      undo.by === who &&
      undo.readFrom <= until &&
      observed.day.clicks.some(
        ({ click, sentAt }) =>
          isClickOn(observed, click) &&
          click.handle === who &&
          kindOfChoice(click.action) === kind &&
          sentAt <= undo.at,
      ),
  );

const CONFIRMATIONS: Readonly<Record<string, string>> = {
  approve: 'You approved ',
  reject: 'You rejected ',
  'request-changes': 'You requested changes',
  abstain: 'You abstained ',
  vote: 'You voted ',
};

/** Finds decisions that were confirmed in Slack before they were applied. */
export function earlyConfirmations({ clicks, stage }: Day, all: readonly Observed[]): string[] {
  const applied = all.flatMap((each) => each.applied);
  const genuine = clicks.flatMap(({ click }) =>
    click.kind === 'genuine' && click.handle === click.on.handle ? [click.on] : [],
  );
  const people = new Map(genuine.map((on) => [`${on.team} ${on.handle}`, on]));
  return [...people.values()].flatMap(({ team, handle }) =>
    answersTo(stage.sandbox, team, handle).flatMap(({ text, postedAt }) => {
      const kind = Object.entries(CONFIRMATIONS).find(([, begins]) => text.startsWith(begins))?.[0];
      const isTrue = applied.some((each) => each.by === handle && each.kind === kind && each.poll.at <= postedAt);
      if (kind === undefined || isTrue || all.some((each) => isUndoneAtOnce(each, handle, kind, postedAt))) return [];
      return [`${handle} is told "${text}", which the API does not show`];
    }),
  );
}
