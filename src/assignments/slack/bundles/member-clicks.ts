import type { Ports } from '../../../base/ports';
import { hasSubmissions } from '../../../base/runtime/stored-clicks';
import type { Submission } from '../../../base/runtime/submission';
import { clickedIn } from '../../../base/runtime/submission';
import type { AccountId } from '../../../base/shared/brand';
import { describeError, UnreadableError } from '../../../base/shared/errors';
import { inParallelUpTo, inSequence } from '../../../base/shared/parallel';
import { err, ok } from '../../../base/shared/result';
import type { LateAnswers } from '../../../messaging/bridge/clicks/late-answers';
import type { ClickOutcome, RefusedClick } from '../../../messaging/bridge/engine';
import { REPLACED } from '../../../messaging/bridge/words';
import { nomineeOf } from '../../core/assignment';
import { toRefusedClick } from '../../notify/slack/answers';
import { createAssignmentQueries, type StoredAssignment } from '../../store/store';
import type { AssignmentClickDeps } from '../engine';
import { type QueuedCommand, resolveChosenAccount } from '../queued-commands';
import { createClickSubmit, refusalOfClick } from '../submit';
import { createBundles, SINGLE_ASKS, type StoredBundle } from './bundles';

export type MemberClickDeps = Pick<AssignmentClickDeps, 'assignments' | 'people'> &
  Pick<Ports, 'store' | 'clock' | 'log' | 'correlation' | 'ids' | 'queue'> & { answers: Pick<LateAnswers, 'refuse'> };

/** Handling more members than this during a click would exceed Slack's response timeout. */
export const MAX_AT_ONCE = 8;

/** After this delay, the router has usually written the assignees, or Jira has refused them. */
const RELAY_DELAY_SECONDS = 10;

export const TOO_LATE: RefusedClick = {
  code: 'too-late',
  text: () => 'Too late: none of these work items is waiting for you now.',
  forEveryone: true,
};

/**
 * Copies a click on a bundle, such as "Accept all", to its members: the assignments that it lists. Each of them then
 * checks the click like one on a message of its own.
 */
export function createMemberClicks(deps: MemberClickDeps) {
  const { assignments, people, answers, store, clock, log, ids, queue } = deps;
  const { records, create } = createBundles(deps);
  const submit = createClickSubmit(assignments, clock);

  /**
   * Creates a bundle for each person to whom the lead assigns many work items at once. Returns the bundle ids by
   * assignment.
   */
  async function createAssigneeBundles(
    { type, by, to: chosen, other }: QueuedCommand,
    selected: readonly StoredAssignment[],
  ): Promise<ReadonlyMap<string, string>> {
    const bundleIds = new Map<string, string>();
    // `other` is a chosen Slack user whose account isn't known yet.
    if (type !== 'assign' || other !== undefined) return bundleIds;
    const assigneeOf = ({ state }: StoredAssignment): AccountId | undefined => chosen ?? nomineeOf(state);
    for (const to of new Set(selected.map(assigneeOf))) {
      // The new ask's round will be the sequence number of the assignment's next event.
      const members = selected
        .filter((assignment) => assigneeOf(assignment) === to)
        .map(({ id, sequence }) => ({ id, round: sequence + 1 }));
      if (to === undefined || to === by || members.length <= SINGLE_ASKS) continue;
      const id = ids.next('bdl');
      await create({ id, kind: 'assigned', to, members });
      await queue.push('relay', { id }, RELAY_DELAY_SECONDS);
      for (const member of members) bundleIds.set(member.id, id);
    }
    return bundleIds;
  }

  /** Stores the click with each member, so that the member can't time out before the click is checked. */
  async function submitToMembers(
    inBundle: string,
    { members = [], ...command }: QueuedCommand,
    received: Omit<Submission<unknown>, 'by' | 'command'>,
  ): Promise<ClickOutcome> {
    const rounds = new Map(members.map(({ id, round }) => [id, round]));
    // If the colleague can't be looked up now, each member's check does that, and waits as long as it takes.
    const resolved = await resolveChosenAccount(command, people.trust).catch((error: unknown) => {
      log.warn('clicks-postponed', { record: inBundle, ...describeError(error) });
      return ok(command);
    });
    const stored = await createAssignmentQueries(store).loadMany([...rounds.keys()]);
    if (!resolved.ok) return err(toRefusedClick(resolved.error, stored[0]?.state, command));
    const bundleIds = await createAssigneeBundles(resolved.value, stored);
    const commandFor = (id: string) => ({
      ...resolved.value,
      // `round` identifies the member's ask. `inBundle` was clicked, and `bundle` will notify the new assignee.
      round: rounds.get(id) ?? command.round,
      inBundle,
      bundle: bundleIds.get(id),
    });
    // Each copy carries the number of members that refuse at once, so that the final answer can mention them.
    const refusing = stored.filter(({ id, state }) => refusalOfClick(state, commandFor(id)) !== undefined);
    const leftOut = refusing.length === 0 ? undefined : refusing.length;
    const outcomes = await inParallelUpTo(MAX_AT_ONCE, stored, (current) =>
      submit(current.id, { ...received, by: command.by, command: { ...commandFor(current.id), leftOut } }, { current }),
    );

    const refusals = outcomes.flatMap((outcome) => (outcome.ok ? [] : [outcome.error]));
    const saved = outcomes.find((outcome) => outcome.ok);
    if (saved === undefined) {
      const personalRefusal = refusals.find(({ forEveryone }) => !forEveryone);
      return err({ ...(personalRefusal ?? TOO_LATE), written: command.reason });
    }
    const idsToCheck = stored.filter((_, index) => outcomes[index]?.ok).map(({ id }) => id);
    return ok({ ...saved.value, queueCheck: (clicked) => assignments.queueCheck(idsToCheck, clicked) });
  }

  /** Passes on the clicks that are stored with the bundle. Running it twice changes nothing. */
  async function forwardClicks(bundle: StoredBundle): Promise<void> {
    for (const { command, ...click } of bundle.submitted ?? []) {
      const outcome = await submitToMembers(bundle.id, command, click);
      if (outcome.ok) {
        await outcome.value.queueCheck?.(clickedIn(click.answerTo));
        if (outcome.value.replaced) await answers.refuse(outcome.value.replaced, { text: () => REPLACED });
      } else {
        await answers.refuse(click, outcome.error);
      }
      await records.retryUntilSaved(bundle, (current) => {
        const submitted = current.submitted?.filter(({ id }) => id !== click.id);
        return records.save({ ...current, submitted }, [], clock.now());
      });
    }
  }

  /**
   * Passes on the clicks that wait in these assignments' bundles, and returns whether there were any. Call this before
   * asks time out, so that a click that came in time counts.
   */
  async function forwardClicksToMembers(members: readonly StoredAssignment[]): Promise<boolean> {
    const keys = new Set(members.flatMap(({ state }) => state.asks.flatMap(({ bundle }) => bundle ?? [])));
    if (keys.size === 0) return false;
    const values = await store.getMany([...keys].map((key) => ({ entity: 'assignment', key })));
    const clicked = [...values.values()].flatMap(parseIfReadable).filter(hasSubmissions);
    await inSequence(clicked, forwardClicks);
    return clicked.length > 0;
  }

  /** One unreadable bundle must not stop the router. Its own relay reports it. */
  function parseIfReadable(value: unknown): StoredBundle[] {
    try {
      return [records.parse(value)];
    } catch (error) {
      if (error instanceof UnreadableError) return [];
      throw error;
    }
  }

  return { submitToMembers, forwardClicks, forwardClicksToMembers };
}

export type MemberClicks = ReturnType<typeof createMemberClicks>;
