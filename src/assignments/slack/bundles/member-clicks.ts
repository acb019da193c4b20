import type { Ports } from '../../../base/ports';
import { hasSubmissions } from '../../../base/runtime/stored-clicks';
import { clickedIn, type Submission } from '../../../base/runtime/submission';
import { describeError, skipUnreadable } from '../../../base/shared/errors';
import { inParallelUpTo, inSequence } from '../../../base/shared/parallel';
import { err, ok } from '../../../base/shared/result';
import type { LateAnswers } from '../../../messaging/bridge/clicks/late-answers';
import type { ClickOutcome, RefusedClick } from '../../../messaging/bridge/engine';
import { REPLACED } from '../../../messaging/bridge/words';
import { nomineeOf } from '../../core/assignment';
import { nextRoundOf } from '../../core/transition';
import { toRefusedClick } from '../../notify/slack/answers';
import type { ClickCommand } from '../../schema/event-schema';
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
 *
 * A click on a few members is copied at once. Any other is stored with the bundle, and forwarded by its relay or by the
 * router. Both may do that at the same time: every copy keeps the click's ID, so a member takes it only once.
 */
export function createMemberClicks(deps: MemberClickDeps) {
  const { assignments, people, answers, store, clock, log, ids, queue } = deps;
  const { records, create } = createBundles(deps);
  const submit = createClickSubmit(assignments, clock);

  /** Stores the click with each member, so that the member can't time out before the click is checked. */
  async function submitToMembers(
    clickedBundle: string,
    { members = [], ...entered }: QueuedCommand,
    received: Omit<Submission<unknown>, 'by' | 'command'>,
  ): Promise<ClickOutcome> {
    const rounds = new Map(members.map(({ id, round }) => [id, round]));
    // If the colleague can't be looked up now, each member's check does that, and waits as long as it takes.
    const resolved = await resolveChosenAccount(entered, people.trust).catch((error: unknown) => {
      log.warn('clicks-postponed', { record: clickedBundle, ...describeError(error) });
      return ok(entered);
    });
    const stored = await createAssignmentQueries(store).loadMany([...rounds.keys()]);
    if (!resolved.ok) return err(toRefusedClick(resolved.error, stored[0]?.state, entered));

    const assigneeBundles = await createAssigneeBundles(resolved.value, stored);
    // A copy has the round of its member's own ask, so that it is refused if that ask has ended.
    const copyFor = (id: string): ClickCommand => ({
      ...resolved.value,
      round: rounds.get(id) ?? entered.round,
      clickedBundle,
      assigneeBundle: assigneeBundles.get(id),
    });
    // A member that refuses at once stores nothing, so the other copies carry the count for the final answer.
    const refusing = stored.filter(({ id, state }) => refusalOfClick(state, copyFor(id)) !== undefined);
    const leftOut = refusing.length === 0 ? undefined : refusing.length;
    const outcomes = await inParallelUpTo(MAX_AT_ONCE, stored, (current) =>
      submit(current.id, { ...received, by: entered.by, command: { ...copyFor(current.id), leftOut } }, { current }),
    );

    const saved = outcomes.find((outcome) => outcome.ok);
    if (saved === undefined) return err({ ...refusalOfAll(outcomes), written: entered.reason });
    const idsToCheck = stored.filter((_, index) => outcomes[index]?.ok).map(({ id }) => id);
    return ok({ ...saved.value, queueCheck: (clicked) => assignments.queueCheck(idsToCheck, clicked) });
  }

  /**
   * Creates a bundle for each person to whom the lead assigns many work items at once. Returns the bundles' IDs by
   * assignment.
   */
  async function createAssigneeBundles(
    { type, by, to: chosen, other: unresolvedSlackUser }: ClickCommand,
    selected: readonly StoredAssignment[],
  ): Promise<ReadonlyMap<string, string>> {
    const bundleIds = new Map<string, string>();
    if (type !== 'assign' || unresolvedSlackUser !== undefined) return bundleIds;
    // Without a chosen person, the lead confirms each work item's suggestion.
    for (const [to, assigned] of Map.groupBy(selected, ({ state }) => chosen ?? nomineeOf(state))) {
      if (to === undefined || to === by || assigned.length <= SINGLE_ASKS) continue;
      const id = ids.next('bdl');
      // The asks don't exist yet. Once they do, the bundle's `updateStages` takes over their real rounds.
      const members = assigned.map((stored) => ({ id: stored.id, round: nextRoundOf(stored) }));
      await create({ id, kind: 'assigned', to, members });
      await queue.push('relay', { id }, RELAY_DELAY_SECONDS);
      for (const member of members) bundleIds.set(member.id, id);
    }
    return bundleIds;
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
  const parseIfReadable = (value: unknown): readonly StoredBundle[] => skipUnreadable(() => records.parse(value));

  return { submitToMembers, forwardClicks, forwardClicksToMembers };
}

/** If every member refuses, the person hears a refusal that is about them, or else that they are too late. */
function refusalOfAll(outcomes: readonly ClickOutcome[]): RefusedClick {
  const refusals = outcomes.flatMap((outcome) => (outcome.ok ? [] : [outcome.error]));
  return refusals.find(({ forEveryone }) => !forEveryone) ?? TOO_LATE;
}

export type MemberClicks = ReturnType<typeof createMemberClicks>;
