import * as z from 'zod/mini';
import { type Answer, answered, refused, refusedFor } from '../../base/shared/answer';
import { isExternal } from '../../base/shared/brand';
import { isSameName } from '../../base/shared/names';
import { inParallelUpTo } from '../../base/shared/parallel';
import type { Result } from '../../base/shared/result';
import { call, requestId } from '../../features/call';
import { resolveDayZone } from '../../messaging/delivery/reader-zone';
import { enteredDays, hasDays } from '../../site/people/absence-days';
import { MAX_DELEGATES } from '../../site/people/core/delegation';
import { toDelegationViews } from '../../site/people/core/delegation-view';
import type { DelegationRefusal } from '../../site/people/delegations';
import type { Viewer } from '../../site/subjects/viewer';
import { DIRECT, DIRECT_NAME } from '../core/direct';
import { inScope } from '../core/scope';
import type { DelegationView } from '../views/contract';
import type { NamedChoice } from '../views/editor-contract';
import { definitionId, person } from '../views/inputs';
import { NO_DELEGATION } from '../views/words';
import type { PanelDeps } from './deps';

const MAX_NAMED = 200;
const TOO_MANY = `must name at most ${MAX_DELEGATES} people`;

const ruleId = z
  .string()
  .check(z.minLength(1, 'must name a delegation'), z.maxLength(100, 'must be at most 100 characters'));
const saveInput = z.partial(
  z.object({
    id: ruleId,
    requestId,
    ...enteredDays,
    from: z.number(),
    until: z.number(),
    definitions: z.union(
      [z.literal('all'), z.array(definitionId).check(z.maxLength(MAX_NAMED))],
      'must be all, or a list of definitions',
    ),
    to: z.array(person).check(z.maxLength(MAX_NAMED, TOO_MANY)),
  }),
);
const removeInput = z.object({ id: ruleId });

/** The viewer's own delegations. */
export function createDelegationCalls(deps: PanelDeps) {
  const { clock, delegations, delegationsChanged, definitions, directSettings, people } = deps;

  async function list({ accountId }: Viewer): Promise<Answer<readonly DelegationView[]>> {
    const rules = (await delegations.loadRules([accountId])).get(accountId) ?? [];
    return answered(toDelegationViews(rules, clock.now()));
  }

  async function listAfterChange(
    viewer: Viewer,
    done: Result<unknown, DelegationRefusal>,
  ): Promise<Answer<readonly DelegationView[]>> {
    if (!done.ok) return done.error.type === 'gone' ? refused(NO_DELEGATION, 'id') : refusedFor(done.error.faults);
    await delegationsChanged(viewer.accountId);
    return list(viewer);
  }

  return {
    'delegations/list': call({
      access: 'user',
      run: (_input, viewer) => list(viewer),
    }),

    'delegations/save': call({
      access: 'user',
      input: saveInput,
      async run(draft, viewer): Promise<Answer<readonly DelegationView[]>> {
        if ((draft.to ?? []).filter(isExternal).length > MAX_DELEGATES)
          return refusedFor([{ field: 'to', problem: TOO_MANY }]);
        // An email address that belongs to an account is replaced with that account. Other addresses are refused.
        const to =
          draft.to &&
          (await inParallelUpTo(MAX_DELEGATES, draft.to, async (each) => (await people.resolvePerson(each)).id));
        const { accountId } = viewer;
        const timeZone = hasDays(draft) ? await resolveDayZone(deps, accountId, draft.timeZone) : undefined;
        return listAfterChange(viewer, await delegations.save(accountId, { ...draft, to, timeZone }, accountId));
      },
    }),

    'delegations/remove': call({
      access: 'user',
      input: removeInput,
      run: async ({ id }, viewer): Promise<Answer<readonly DelegationView[]>> =>
        listAfterChange(viewer, await delegations.remove(viewer.accountId, id)),
    }),

    /** A delegation limited to certain definitions covers direct requests only if it names the built-in definition. */
    'delegations/definitions': call({
      access: 'user',
      async run(): Promise<Answer<readonly NamedChoice[]>> {
        const [stored, { isOn }] = await Promise.all([definitions.list(), directSettings.load()]);
        const isNameTaken = stored.some(({ name }) => isSameName(name, DIRECT_NAME));
        const direct = { id: DIRECT, name: isNameTaken ? `${DIRECT_NAME} (built in)` : DIRECT_NAME };
        return answered([...(isOn ? [direct] : []), ...stored].map(({ id, name }) => ({ id, name })));
      },
    }),

    /** Definitions to choose from in a routing rule. `jiraSpace` leaves out those of other spaces. */
    'definitions/names': call({
      access: 'shared',
      input: z.nullish(z.object({ jiraSpace: z.optional(z.string()) })),
      async run(input): Promise<Answer<readonly { id: string; name: string }[]>> {
        const container = input?.jiraSpace;
        const offered = (await definitions.list()).filter(
          ({ space, scope }) =>
            space === undefined || container === undefined || inScope(scope, { kind: 'work-item', container }),
        );
        return answered(offered.map(({ id, name }) => ({ id, name })));
      },
    }),
  };
}
