import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { isTimeUp } from '../../base/runtime/time-left';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { ACCOUNT_ID, type AccountId, toAccountId } from '../../base/shared/brand';
import { SKIP_CACHE } from '../../base/shared/durations';
import { inParallelUpTo } from '../../base/shared/parallel';
import { REPLACEMENT_LIMITS as LIMITS } from '../../base/shared/replacement-limits';
import { isSameJson } from '../../base/shared/same-json';
import { call, requestId } from '../call';
import type { Services } from '../module';
import type { FoundPlaces, PlaceCheck, PlaceName, PlaceRef, ReplacementView } from './contract';
import type { Replacer } from './engine';
import { PLACE_KINDS } from './kinds';
import type { Runs } from './runs';
import type { ReplacementRun } from './store';

/**
 * The calls behind Replace everywhere, which hands a person's "places" (definitions, rotations, pools, and open
 * approvals) to a successor. The dialog finds the places, checks the successor, and starts a run in the background,
 * which the person's page then polls. Each kind of place has its own `Replacer`.
 */

const account = z.pipe(
  z.string().check(z.regex(ACCOUNT_ID, 'must be the ID of an Atlassian account')),
  z.transform(toAccountId),
);
const id = z.string().check(z.regex(/^[\w-]{1,100}$/, 'must be 1 to 100 letters, digits or hyphens'));
const kind = z.enum(PLACE_KINDS);
const atMost = (count: number) => z.maxLength(count, `must be at most ${count}`);

const findInput = z.object({ person: account, cursors: z.optional(z.partialRecord(kind, z.string())) });
const checkInput = z.object({
  person: account,
  to: account,
  places: z.array(z.object({ kind, id })).check(atMost(LIMITS.placesPerCheck)),
});
const texts = z.optional(z.array(z.string()));
const startInput = z.object({
  person: account,
  to: account,
  reason: z.string().check(z.trim()),
  /**
   * `to` overrides the new person for that place. In a pool, `skills` limits the skills that pass on, and `effects` are
   * those that the preview has shown.
   */
  places: z
    .array(z.object({ kind, id, to: z.optional(account), skills: texts, effects: texts }))
    .check(atMost(LIMITS.places)),
  /** The changed effects with which an earlier call was refused. */
  confirmed: texts,
  requestId,
});
type StartInput = z.output<typeof startInput>;
const runInput = z.object({ person: account, id });

const MAX_CONCURRENT = 5;
const MAX_LISTED = 20;
/** The page mentions only waits longer than this, which leaves out the normal pause between two steps. */
const NOTICEABLE_MS = 20_000;

const SAME_PERSON = refused('Choose someone other than the person you’re replacing.', 'to');
const INACTIVE = refused('This person is deactivated, or is a portal customer. Choose someone else.', 'to');
const CHANGED = refused('The open work has changed since the preview. Check the effects, and confirm again.');
const NOT_STARTED = {
  running: refused('Baton is already replacing this person. Wait until it has finished, or stop it.'),
  used: refused('Baton has already made this replacement. Reload the page to see what is left.'),
};

const keyOf = ({ kind, id }: PlaceRef): string => `${kind}:${id}`;

export function createReplacementCalls(
  { clock, profiles, quota }: Pick<Services, 'clock' | 'profiles' | 'quota'>,
  loadReplacers: () => Promise<readonly Replacer[]>,
  runs: Runs,
) {
  /** The places that the admin can open, by `keyOf`. */
  async function fetchVisibleNames(places: readonly PlaceRef[]): Promise<ReadonlyMap<string, PlaceName>> {
    if (places.length === 0) return new Map();
    const found = await inParallelUpTo(MAX_CONCURRENT, await loadReplacers(), async ({ kind, findNames }) => {
      const ids = places.filter((place) => place.kind === kind).map((place) => place.id);
      if (ids.length === 0) return [];
      const names = await findNames(ids);
      return [...names].map(([id, name]) => [keyOf({ kind, id }), name] as const);
    });
    return new Map(found.flat());
  }

  async function checkSuccessors(person: AccountId, successors: readonly AccountId[]) {
    if (successors.includes(person)) return SAME_PERSON;
    const active = await profiles.fetchActiveStatus(successors, SKIP_CACHE);
    return successors.every((successor) => active.get(successor)) ? undefined : INACTIVE;
  }

  /** One text for each place whose effects differ from the preview. If the time runs out, the rest count as shown. */
  async function describeChangedEffects({ person: from, to, places }: StartInput): Promise<readonly string[]> {
    const replacers = await loadReplacers();
    const changed = await inParallelUpTo(MAX_CONCURRENT, places, async (place) => {
      if (place.effects === undefined || isTimeUp(clock)) return [];
      const replacer = replacers.find(({ kind }) => kind === place.kind);
      const effects = await replacer?.describeEffects?.(place.id, { from, to: place.to ?? to });
      return effects === undefined || isSameJson(effects, place.effects) ? [] : [{ ...place, effects }];
    });
    const names = await fetchVisibleNames(changed.flat());
    return changed.flat().flatMap((place) => {
      const found = names.get(keyOf(place));
      return found === undefined ? [] : [`${found.name}: ${place.effects.join(' ')}`];
    });
  }

  async function askToConfirmAgain(input: StartInput): Promise<Answer<never> | undefined> {
    const effects = await describeChangedEffects(input);
    if (effects.length === 0 || isSameJson(effects, input.confirmed)) return undefined;
    const isRepeat = (await runs.resume(input.person))?.id === runId(input.person, input.requestId);
    return isRepeat ? undefined : { ...CHANGED, effects };
  }

  async function buildView(run: ReplacementRun): Promise<ReplacementView> {
    const { id, by, to, places, results, nextAt, endedAt } = run;
    const skipped = skippedPlacesOf(run);
    // Places are listed only at the end. Their names cost calls to Jira, and a running replacement is polled.
    const listed = endedAt === undefined ? [] : skipped.slice(0, MAX_LISTED);
    const names = await fetchVisibleNames(listed);
    const state = stateOf(run);
    const waitsForQuota = state === 'running' && (await quota.bulkWaitsUntil({ isWatched: true })) === nextAt;
    return {
      id,
      by,
      successors: [...new Set(places.map((place) => place.to ?? to))],
      state,
      total: places.length,
      handled: results.length,
      replaced: results.filter((result) => result === 'replaced').length,
      waitsUntil: state === 'running' && nextAt > clock.now() + NOTICEABLE_MS ? nextAt : undefined,
      // Replacing an approver costs about as many REST points as starting an approval.
      doneBy: waitsForQuota
        ? await quota.estimateDoneAt({ starts: places.length - results.length, routing: 0 })
        : undefined,
      endedAt,
      // A place that the admin can't open gets the reason `hidden`. The real one could reveal who takes part in it.
      left: listed.map((place) => ({ ...place, ...(names.get(keyOf(place)) ?? { because: 'hidden' }) })),
      leftCount: skipped.length,
    };
  }

  async function resumeAndDescribe(person: AccountId): Promise<Answer<ReplacementView | null>> {
    const run = await runs.resume(person);
    return answered(run === undefined ? null : await buildView(run));
  }

  return {
    /** The places that name a person. With `cursors`, continues the search. */
    'replacement/find': call({
      access: 'admin',
      input: findInput,
      async run({ person, cursors }): Promise<Answer<FoundPlaces>> {
        const unfinished = (await loadReplacers()).filter(
          ({ kind }) => cursors === undefined || cursors[kind] !== undefined,
        );
        const found = await inParallelUpTo(MAX_CONCURRENT, unfinished, async ({ kind, find }) => ({
          kind,
          ...(await find(person, cursors?.[kind])),
        }));
        const nextCursors = found.flatMap(({ kind, cursor }) =>
          cursor === undefined ? [] : [[kind, cursor] as const],
        );
        return answered({
          places: found.flatMap(({ kind, places }) => places.map((place) => ({ kind, ...place }))),
          hidden: found.reduce((sum, { hidden = 0 }) => sum + hidden, 0),
          cursors: nextCursors.length === 0 ? undefined : Object.fromEntries(nextCursors),
        });
      },
    }),

    /** Whether `to` can take each of these places, in the same order. Changes nothing. */
    'replacement/check': call({
      access: 'admin',
      input: checkInput,
      async run({ person, to, places }): Promise<Answer<readonly PlaceCheck[]>> {
        const refusal = await checkSuccessors(person, [to]);
        if (refusal !== undefined) return refusal;
        const [visible, allReplacers] = await Promise.all([fetchVisibleNames(places), loadReplacers()]);
        return answered(
          await inParallelUpTo(MAX_CONCURRENT, places, async (place): Promise<PlaceCheck> => {
            if (!visible.has(keyOf(place))) return { obstacle: 'gone' };
            const replacer = allReplacers.find(({ kind }) => kind === place.kind);
            return replacer?.check(place.id, { from: person, to }) ?? { obstacle: 'gone' };
          }),
        );
      },
    }),

    /** Replaces the person in exactly these places, each of which is checked again when its turn comes. */
    'replacement/start': call({
      access: 'admin',
      input: startInput,
      limits: { places: LIMITS.places },
      async run(input, { accountId: by }): Promise<Answer<ReplacementView>> {
        const { person: from, to, reason, requestId } = input;
        if (reason === '') return refused('Enter a reason.', 'reason');
        if (reason.length > LIMITS.reasonChars)
          return refused(`Shorten the reason to ${LIMITS.reasonChars} characters.`, 'reason');
        const places = withoutDuplicates(input.places).map(({ effects: _, ...place }) => place);
        if (places.length === 0) return refused('Choose at least one place.', 'places');
        const refusal = await checkSuccessors(from, [to, ...places.flatMap((place) => place.to ?? [])]);
        if (refusal !== undefined) return refusal;
        const unconfirmed = await askToConfirmAgain(input);
        if (unconfirmed !== undefined) return unconfirmed;
        const started = await runs.start({ id: runId(from, requestId), from, to, by, reason, places });
        return started.ok ? answered(await buildView(started.value)) : NOT_STARTED[started.error];
      },
    }),

    /** The person's latest replacement, if any. Resumes it if its task was lost. */
    'replacement/status': call({
      access: 'admin',
      input: z.object({ person: account }),
      run: ({ person }) => resumeAndDescribe(person),
    }),

    /** What has been replaced so far stays replaced. */
    'replacement/stop': call({
      access: 'admin',
      input: runInput,
      async run({ person, id }, { accountId }) {
        await runs.stop(person, id, accountId);
        return resumeAndDescribe(person);
      },
    }),

    /** Removes the result of a replacement from the person's page. The audit log keeps it. */
    'replacement/dismiss': call({
      access: 'admin',
      input: runInput,
      async run({ person, id }) {
        await runs.forget(person, id);
        return resumeAndDescribe(person);
      },
    }),
  };
}

/** Derived from the request, so that a repeated call finds the replacement that it started. */
const runId = (person: AccountId, requestId: string): string =>
  `rpl-${createHash('sha256').update(`${person} ${requestId}`).digest('hex').slice(0, 20)}`;

function stateOf({ endedAt, stoppedBy, places, results }: ReplacementRun): ReplacementView['state'] {
  if (endedAt === undefined) return stoppedBy === undefined ? 'running' : 'stopping';
  return results.length < places.length ? 'stopped' : 'done';
}

/** The places that were handled but still name the person, each with the reason. */
function skippedPlacesOf({ to, places, results }: ReplacementRun): ReplacementView['left'] {
  return places.flatMap((place, index) => {
    const because = results[index];
    if (because === undefined || because === 'replaced' || because === 'gone') return [];
    return [{ kind: place.kind, id: place.id, to: place.to ?? to, because }];
  });
}

const withoutDuplicates = <Place extends PlaceRef>(places: readonly Place[]): readonly Place[] => [
  ...new Map(places.map((place) => [keyOf(place), place])).values(),
];
