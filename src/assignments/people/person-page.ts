import { createAudit } from '../../base/runtime/audit';
import type { AccountId } from '../../base/shared/brand';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import type { AssignedWorkView, RulePlaceView } from '../../features/person/contract';
import type { Mention, PersonReferences } from '../../features/person/engine';
import { fetchVisibleSubjects } from '../../features/person/subjects';
import { createViewerNames } from '../../site/subjects/access/viewer-names';
import { mentions } from '../../site/subjects/core/condition';
import { isOfferedTo, subjectOf } from '../core/assignment';
import { namedIn } from '../core/person-references';
import type { AssignmentServices } from '../services';

/** Each listed work item costs a REST point. */
const MAX_LISTED = 25;
const LATEST_ENTRIES = 100;

/** Provides the pools, rules and work for a person's page, and lists the people that pools depend on. */
export function createPersonPage(services: AssignmentServices): PersonReferences {
  const { clock, personReferences, tables, queries } = services;

  async function findRules(person: AccountId): Promise<readonly RulePlaceView[]> {
    const found = await inParallelUpTo(MANY_AT_ONCE, await tables.loadSpaces(), async ({ id, key, tableVersion }) =>
      (await tables.loadVersion(id, tableVersion)).table.rules.flatMap(({ name, when }, index) =>
        when !== undefined && mentions(when, person) ? [{ space: key, index, name }] : [],
      ),
    );
    return found.flat();
  }

  async function listWork(person: AccountId): Promise<AssignedWorkView> {
    const [offered, held, moved] = await Promise.all([
      queries.loadOffers(person),
      queries.loadHeldWork(person),
      countMovedWork(person),
    ]);
    const all = [...offered, ...held].map(({ state }) => state);
    const listed = all.slice(0, MAX_LISTED);
    const toVisibleSubject = await fetchVisibleSubjects(createViewerNames(services), listed.map(subjectOf));
    const items = listed.map((assignment) => ({
      id: assignment.item.id,
      subject: toVisibleSubject(subjectOf(assignment)),
      pool: assignment.routing?.poolName,
      isOffer: isOfferedTo(assignment, person),
    }));
    return { items, more: all.length - listed.length, moved };
  }

  /** Counts the work items that were recently taken from the person because their account was deactivated. */
  async function countMovedWork(person: AccountId): Promise<AssignedWorkView['moved']> {
    const latest = { index: 'by-person', partition: [person], descending: true, limit: LATEST_ENTRIES } as const;
    const removals = (await createAudit(services).loadPage(latest)).entries.filter(
      ({ event }) => event.type === 'assignment.rejected' && event.because === 'inactive',
    );
    const [last] = removals;
    return last && { count: new Set(removals.map(({ record }) => record)).size, at: last.at };
  }

  return {
    async findForPerson(person) {
      const [pools, rules, work] = await Promise.all([
        personReferences.findPools(person),
        findRules(person),
        listWork(person),
      ]);
      const views = pools.map(({ pool: { id, name }, roles, nextShift }) => ({
        id,
        name,
        roles,
        nextShift: nextShift && { from: nextShift.from, hasBegun: nextShift.from <= clock.now() },
      }));
      return { pools: views, rules, work };
    },

    async listMentions() {
      const found = (await personReferences.loadListed()).flatMap(({ pool, schedule }) => {
        const named = namedIn(pool, schedule, clock.now());
        return [...new Set([...named, ...pool.members.map(({ id }) => id)])].map(
          (person): Mention => ({ person, kind: named.includes(person) ? 'pool' : 'pool-group', id: pool.id }),
        );
      });
      return { mentions: found, isCut: false };
    },
  };
}
