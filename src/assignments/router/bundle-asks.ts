import { inChunks, inParallel } from '../../base/shared/parallel';
import { asksSince, isOnlyListed } from '../core/assignment';
import { reasonsOf } from '../core/reasons';
import { nextRoundOf, set } from '../core/transition';
import type { Ask } from '../schema/assignment-schema';
import { MAX_BUNDLE_MEMBERS, SINGLE_ASKS } from '../slack/bundles/bundles';
import type { StoredStep } from './plan';
import type { RouterRun } from './run';

/**
 * If one pass of the router asks a person about many work items, the person gets one message, a bundle, instead of one
 * for each. This file decides which new asks go into which bundle.
 */

/** This many changed work items in one run suggest a bulk edit, so more are expected in the next runs. */
const BULK_CHANGES = 10;

type NewAsk = {
  /** The ID of the assignment. */
  readonly id: string;
  readonly ask: Ask;
  readonly isOnCall?: true;
  /** The search for a holder follows a change to the work item, such as a new priority. */
  readonly isChange: boolean;
  /** An unanswered on-call question is being repeated. */
  readonly isPaging: boolean;
  /** People have written why they pass the work on, and the recipient has yet to read it. */
  readonly hasReason: boolean;
};

/** Stores the bundles that these steps need, and returns the steps with their asks linked to those bundles. */
export async function bundleAsks(run: RouterRun, steps: readonly StoredStep[]): Promise<readonly StoredStep[]> {
  const newAsks = steps.flatMap(newAsksOf);
  const changedIds = new Set(newAsks.filter(({ isChange }) => isChange).map(({ id }) => id));
  const isBulkEdit = changedIds.size >= BULK_CHANGES;

  const bundleIds = new Map<Ask, string>();
  await inParallel(groupAsks(newAsks), async (group) => {
    const bundleId = await joinOrCreateBundle(run, group, isBulkEdit);
    if (bundleId !== undefined) for (const { ask } of group) bundleIds.set(ask, bundleId);
  });

  const withBundle = (ask: Ask): Ask => (bundleIds.has(ask) ? { ...ask, bundle: bundleIds.get(ask) } : ask);
  return steps.map((step) => {
    const asks = step.transition.next.asks.map(withBundle);
    return { ...step, transition: set(step.transition, { asks }) };
  });
}

function newAsksOf({ stored, transition }: StoredStep): readonly NewAsk[] {
  const { asks, routing, search } = transition.next;
  const toSend = asksSince(asks, nextRoundOf(stored)).filter(({ round }) => !isOnlyListed(transition.next, round));
  return toSend.map((ask) => ({
    id: stored.id,
    ask,
    isOnCall: routing?.isOnCall,
    isChange: search?.change !== undefined,
    isPaging: search?.paging !== undefined,
    hasReason: reasonsOf(transition.next).length > 0 && ask.kind !== 'relieved' && !isRepeat(ask, asks),
  }));
}

const isRepeat = (ask: Ask, asks: readonly Ask[]): boolean =>
  asks.findLast(({ kind, to, round }) => kind === ask.kind && to === ask.to && round < ask.round)?.isRepeated === true;

/** Groups the asks that could share a message. On-call work stays apart, so that it isn't lost among routine work. */
function groupAsks(newAsks: readonly NewAsk[]): readonly (readonly NewAsk[])[] {
  const groups = new Map<string, NewAsk[]>();
  for (const newAsk of newAsks) {
    // A written reason needs its own message.
    if (newAsk.hasReason) continue;
    const key = `${newAsk.ask.kind} ${newAsk.ask.to} ${newAsk.isOnCall}`;
    const group = groups.get(key) ?? [];
    group.push(newAsk);
    groups.set(key, group);
  }
  return [...groups.values()].flatMap((group) => inChunks(MAX_BUNDLE_MEMBERS, group));
}

/** Returns the bundle's ID, or undefined if the asks go out as single messages. */
async function joinOrCreateBundle(
  { bundles, ids }: RouterRun,
  group: readonly NewAsk[],
  isBulkEdit: boolean,
): Promise<string | undefined> {
  const [first] = group;
  if (first === undefined) return undefined;
  const { isChange, isOnCall } = first;
  // A person gets one repeat for all of their on-call work, even if that is only two work items.
  const maxSingleAsks = group.some(({ isPaging }) => isPaging) ? 1 : SINGLE_ASKS;
  const needsBundle = group.length > maxSingleAsks || (isBulkEdit && isChange);
  // Between the large runs of a bulk edit, there are runs with a single work item. It joins the bundle of the others.
  const mayJoinLatest = isChange && !isOnCall;
  if (!needsBundle && !mayJoinLatest) return undefined;

  const members = group.map(({ id, ask }) => ({ id, round: ask.round }));
  const draft = { id: ids.next('bdl'), kind: first.ask.kind, to: first.ask.to, members, isChange };
  if (!needsBundle) return bundles.joinLatest(draft);
  if (!isOnCall) return bundles.joinOrCreate(draft);
  // Slack doesn't notify people when a message is updated, so on-call work always gets a new bundle.
  await bundles.create(draft);
  return draft.id;
}
