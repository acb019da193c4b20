import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { ACCOUNT_ID, type AccountId, toAccountId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import { REPLACEMENT_LIMITS as LIMITS } from '../../base/shared/replacement-limits';
import { call } from '../call';
import type { Services } from '../module';
import type { FoundPlaces, PlaceCheck, PlaceName, PlaceRef, ReplacementView } from './contract';
import type { Replacer } from './engine';
import { PLACE_KINDS } from './kinds';
import type { Runs } from './runs';
import type { ReplacementRun } from './store';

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
const startInput = z.object({
  person: account,
  to: account,
  reason: z.string().check(z.trim()),
  /** `to` overrides the new person for that place. `skills` limits the skills that pass on in a pool. */
  places: z
    .array(z.object({ kind, id, to: z.optional(account), skills: z.optional(z.array(z.string())) }))
    .check(atMost(LIMITS.places)),
  requestId: z.string().check(z.regex(/^[A-Za-z0-9-]{8,64}$/, 'must be 8 to 64 letters, digits or hyphens')),
});
const runInput = z.object({ person: account, id });

const MAX_CONCURRENT = 5;
const MAX_LISTED = 20;
/** Longer than the normal pause between two steps. */
const NOTICEABLE_MS = 20_000;

const SAME_PERSON = refused('Choose someone other than the person you’re replacing.', 'to');
const INACTIVE = refused('This person is deactivated, or is a portal customer. Choose someone else.', 'to');
const NOT_STARTED = {
  running: refused('Baton is already replacing this person. Wait until it has finished, or stop it.'),
  used: refused('Baton has already made this replacement. Reload the page to see what is left.'),
};

const keyOf = ({ kind, id }: PlaceRef): string => `${kind}:${id}`;

/** The calls behind the Replace everywhere dialog and its progress display on a person's page. */
export function createReplacementCalls(
  { clock, profiles, quota }: Pick<Services, 'clock' | 'profiles' | 'quota'>,
  replacers: () => Promise<readonly Replacer[]>,
  runs: Runs,
) {
  /** The places that the admin can open, by `keyOf`. */
  async function fetchVisibleNames(places: readonly PlaceRef[]): Promise<ReadonlyMap<string, PlaceName>> {
    if (places.length === 0) return new Map();
    const found = await inParallel(MAX_CONCURRENT, await replacers(), async ({ kind, findNames }) => {
      const ids = places.filter((place) => place.kind === kind).map((place) => place.id);
      return ids.length === 0
        ? []
        : [...(await findNames(ids))].map(([id, name]) => [keyOf({ kind, id }), name] as const);
    });
    return new Map(found.flat());
  }

  async function checkSuccessors(person: AccountId, people: readonly AccountId[]) {
    if (people.includes(person)) return SAME_PERSON;
    const active = await profiles.fetchActiveStatus(people, 0);
    return people.every((each) => active.get(each)) ? undefined : INACTIVE;
  }

  async function buildView(run: ReplacementRun): Promise<ReplacementView> {
    const { id, by, to, places, results, nextAt, endedAt } = run;
    const left = places.flatMap((place, index) => {
      const because = results[index];
      if (because === undefined || because === 'replaced' || because === 'gone') return [];
      return [{ kind: place.kind, id: place.id, to: place.to ?? to, because }];
    });
    // A running replacement is polled, so its view makes no call to Jira.
    const listed = endedAt === undefined ? [] : left.slice(0, MAX_LISTED);
    const names = await fetchVisibleNames(listed);
    const state = stateOf(run);
    const isHeld = state === 'running' && (await quota.bulkWaitsUntil({ isWatched: true })) === nextAt;
    return {
      id,
      by,
      to,
      state,
      total: places.length,
      handled: results.length,
      replaced: results.filter((each) => each === 'replaced').length,
      waitsUntil: state === 'running' && nextAt > clock.now() + NOTICEABLE_MS ? nextAt : undefined,
      // Replacing an approver costs about as much as a start.
      doneBy: isHeld ? await quota.estimateDoneAt({ starts: places.length - results.length, routing: 0 }) : undefined,
      endedAt,
      // The real reason would reveal the requester or an approver of a hidden approval.
      left: listed.map((place) => ({ ...place, ...(names.get(keyOf(place)) ?? { because: 'hidden' }) })),
      leftCount: left.length,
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
        const wanted = (await replacers()).filter(({ kind }) => cursors === undefined || cursors[kind] !== undefined);
        const found = await inParallel(MAX_CONCURRENT, wanted, async ({ kind, find }) => ({
          kind,
          ...(await find(person, cursors?.[kind])),
        }));
        const next = found.flatMap(({ kind, cursor }) => (cursor === undefined ? [] : [[kind, cursor] as const]));
        return answered({
          places: found.flatMap(({ kind, places }) => places.map((place) => ({ kind, ...place }))),
          hidden: found.reduce((sum, { hidden = 0 }) => sum + hidden, 0),
          cursors: next.length === 0 ? undefined : Object.fromEntries(next),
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
        const [visible, all] = await Promise.all([fetchVisibleNames(places), replacers()]);
        return answered(
          await inParallel(MAX_CONCURRENT, places, async (place): Promise<PlaceCheck> => {
            const replacer = visible.has(keyOf(place)) ? all.find(({ kind }) => kind === place.kind) : undefined;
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
      async run(
        { person: from, to, reason, requestId, ...input },
        { accountId: by },
      ): Promise<Answer<ReplacementView>> {
        if (reason === '') return refused('Enter a reason.', 'reason');
        if (reason.length > LIMITS.reasonChars)
          return refused(`Shorten the reason to ${LIMITS.reasonChars} characters.`, 'reason');
        const places = [...new Map(input.places.map((place) => [keyOf(place), place])).values()];
        if (places.length === 0) return refused('Choose at least one place.', 'places');
        const refusal = await checkSuccessors(from, [to, ...places.flatMap((place) => place.to ?? [])]);
        if (refusal !== undefined) return refusal;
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
