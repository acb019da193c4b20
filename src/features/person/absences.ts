import * as z from 'zod/mini';
import { type Answer, answered, refused, refusedFor } from '../../base/shared/answer';
import { type AccountId, toDefinitionId } from '../../base/shared/brand';
import { SKIP_CACHE } from '../../base/shared/durations';
import type { Result } from '../../base/shared/result';
import { type ReaderZoneDeps, resolveDayZone } from '../../messaging/delivery/reader-zone';
import { enteredDays, hasDays } from '../../site/people/absence-days';
import { MAX_DELEGATES } from '../../site/people/core/delegation';
import { type DelegationView, toDelegationViews } from '../../site/people/core/delegation-view';
import type { DelegationRefusal } from '../../site/people/delegations';
import { call, requestId } from '../call';
import type { Services } from '../module';
import { accountId } from './inputs';

type Deps = ReaderZoneDeps & Pick<Services, 'clock' | 'profiles' | 'delegations' | 'delegationsChanged'>;
type Absences = Promise<Answer<readonly DelegationView[]>>;

const MAX_DEFINITIONS = 200;
/** The latest time that can be displayed as a date. */
const LAST_INSTANT = Date.UTC(9999, 11, 31);

const id = z.string().check(z.minLength(1, 'must not be empty'), z.maxLength(255, 'must be at most 255 characters'));
const instant = z.number().check(z.gte(0, 'must be a date'), z.lte(LAST_INSTANT, 'must be a date'));
const editInput = z.object({
  id,
  requestId,
  ...enteredDays,
  from: instant,
  until: instant,
  definitions: z.union(
    [z.literal('all'), z.array(z.pipe(id, z.transform(toDefinitionId))).check(z.maxLength(MAX_DEFINITIONS))],
    'must be all, or a list of definitions',
  ),
  to: z.array(accountId).check(z.maxLength(MAX_DELEGATES, `must name at most ${MAX_DELEGATES} people`)),
});
const saveInput = z.extend(z.partial(editInput), { accountId });

const GONE = refused('This absence no longer exists. Reload the page.');
const INACTIVE = refused('No one can decide for a person without an active account. Replace them instead.');
const INACTIVE_DELEGATE = refused('Choose only people with an active account.', 'to');

export async function loadAbsenceViews(
  { clock, delegations }: Pick<Deps, 'clock' | 'delegations'>,
  person: AccountId,
): Promise<readonly DelegationView[]> {
  return toDelegationViews((await delegations.loadRules([person])).get(person) ?? [], clock.now());
}

/**
 * The calls that let an admin change someone's absences. An absence is stored as a delegation rule: for a period, the
 * people in `to` decide for the absent person.
 */
export function createAbsenceCalls(deps: Deps) {
  const { profiles, delegations, delegationsChanged } = deps;

  async function announceAndAnswer(person: AccountId, result: Result<unknown, DelegationRefusal>): Absences {
    if (!result.ok) return result.error.type === 'gone' ? GONE : refusedFor(result.error.faults);
    await delegationsChanged(person);
    return answered(await loadAbsenceViews(deps, person));
  }

  return {
    'person/save-absence': call({
      access: 'admin',
      input: saveInput,
      async run({ accountId: person, ...draft }, { accountId: by }): Absences {
        const { to = [] } = draft;
        const active = await profiles.fetchActiveStatus([person, ...to], SKIP_CACHE);
        if (!active.get(person)) return INACTIVE;
        if (to.some((delegate) => !active.get(delegate))) return INACTIVE_DELEGATE;
        const timeZone = hasDays(draft) ? await resolveDayZone(deps, person, draft.timeZone) : undefined;
        return announceAndAnswer(person, await delegations.save(person, { ...draft, timeZone }, by));
      },
    }),

    'person/remove-absence': call({
      access: 'admin',
      input: z.object({ accountId, id }),
      run: async ({ accountId: person, id: rule }, { accountId: by }): Absences =>
        announceAndAnswer(person, await delegations.remove(person, rule, by)),
    }),
  };
}
