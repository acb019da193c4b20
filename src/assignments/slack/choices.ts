import type { PlainTextOption } from '@slack/types';
import type { Ports } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { plain } from '../../messaging/blocks/elements';
import type { Profiles } from '../../site/people/profiles';
import { spaceKeyOf } from '../core/assignment';
import { isOffShift, type Team } from '../core/choose/team';
import { isUsableIn } from '../core/choose/usable';
import { canGetNewWork } from '../core/switches';
import type { Pools } from '../definition/pools';
import type { Teams } from '../definition/teams';
import type { Assignment } from '../schema/assignment-schema';
import { loadWorkers } from '../store/workers';
import { WHO } from './queued-commands';

export type FormChoiceDeps = Pick<Ports, 'store' | 'clock'> & {
  pools: Pick<Pools, 'list'>;
  profiles: Pick<Profiles, 'fetchByIds'>;
  teams: Pick<Teams, 'load'>;
};

type Colleague = Team['members'][number] & { readonly name: string };

/** Slack's limit on options. People who don't fit in the list can be chosen through "someone else". */
const MAX_OPTIONS = 100;
/** Leaves room for the option that a form preselects, such as "Next person". */
const MAX_CHOICES = MAX_OPTIONS - 1;
const MAX_OPTION_CHARS = 75;

export const option = (value: string, text: string): PlainTextOption => ({
  value,
  text: plain(text, MAX_OPTION_CHARS),
});

/** The options for passing these work items on: colleagues in their pool, and other pools. */
export async function buildDestinationOptions(
  deps: FormChoiceDeps,
  assignments: readonly Assignment[],
  except: readonly (AccountId | undefined)[],
): Promise<PlainTextOption[]> {
  const [people, pools] = await Promise.all([listColleagues(deps, assignments), deps.pools.list()]);
  const usable = pools.filter((pool) => assignments.every(({ item }) => isUsableIn(pool, item.space)));
  const otherPools = usable
    .filter(({ id }) => canGetNewWork(pools, id) && assignments.some(({ routing }) => routing?.pool !== id))
    .slice(0, MAX_CHOICES);
  return [
    ...people
      .filter(({ id, isAway }) => !isAway && !except.includes(id))
      .slice(0, MAX_CHOICES - otherPools.length)
      .map(({ id, name }) => option(`${WHO.person}${id}`, name)),
    ...otherPools.map(({ id, name }) => option(`${WHO.pool}${id}`, `Pool: ${name}`)),
  ];
}

/**
 * The options for the lead. Load and availability are notes, and don't exclude anyone. Being away and being off shift
 * read the same, because the reader may not be allowed to see the person's absences.
 */
export async function buildAssigneeOptions(
  deps: FormChoiceDeps,
  assignments: readonly Assignment[],
): Promise<PlainTextOption[]> {
  const people = (await listColleagues(deps, assignments)).slice(0, MAX_CHOICES);
  const workers = await loadWorkers(
    deps.store,
    people.map(({ id }) => id),
  );
  return people.map((member) => {
    const { id, name, capacity } = member;
    const isAvailable = !member.isAway && !isOffShift(member);
    const load = `${workers.get(id)?.open.length ?? 0} of ${capacity} open`;
    return option(`${WHO.person}${id}`, [name, load, ...(isAvailable ? [] : ['not available'])].join(' · '));
  });
}

/** The pool members that Jira accepts as assignees, sorted by name. */
async function listColleagues(
  { teams, profiles, clock }: FormChoiceDeps,
  assignments: readonly Assignment[],
): Promise<readonly Colleague[]> {
  const spaceByPool = new Map(
    assignments.flatMap(({ routing, item }) => (routing ? [[routing.pool, spaceKeyOf(item)]] : [])),
  );
  const teamLookups = await Promise.all([...spaceByPool].map(([pool, space]) => teams.load(pool, space)));
  const members = new Map(
    teamLookups.flatMap((teamAt) => teamAt?.(clock.now()).members ?? []).map((member) => [member.id, member]),
  );
  const profileById = await profiles.fetchByIds([...members.keys()]);
  return [...members.values()]
    .flatMap((member) => {
      const name = profileById.get(member.id)?.name;
      return name && member.isActive && member.isAssignable ? [{ ...member, name }] : [];
    })
    .sort((a, b) => a.name.localeCompare(b.name, 'en'));
}
