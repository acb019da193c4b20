import { fieldsTestedBy, testedSinceAfter } from '../../../../src/assignments/core/choose/tested-fields';
import type { SwitchPosition } from '../../../../src/assignments/core/codes';
import type { Rota } from '../../../../src/assignments/core/on-call/rotation';
import type { Pool } from '../../../../src/assignments/schema/pool-schema';
import type { RoutedSpace, RoutingRule } from '../../../../src/assignments/schema/table-schema';
import { type AccountId, type Instant, toAccountId } from '../../../../src/base/shared/brand';
import type { Absence } from '../../../../src/site/people/core/absence';
import { isOfficeOpen, MONDAY, nextOfficeChangeAfter, rotaOf } from './calendar';
import { JiraItem } from './jira-item';
import { type PoolName, poolsOf, ROTATION, type RuleOptions, rulesOf, type Setup, STAFF } from './setup';

/** All that exists apart from Baton's assignment: the time, the work item in Jira, the settings, and the people. */
export class Site {
  now: Instant;
  setup: Setup;
  readonly item: JiraItem;
  pools: readonly Pool[];
  /** The people whose other work fills their capacity. */
  readonly full = new Set<AccountId>();
  readonly rota: Rota;
  readonly absences = new Map<AccountId, readonly Absence[]>();
  readonly switches: Record<PoolName | 'the space', SwitchPosition> = {
    'the space': 'on',
    Incidents: 'on',
    Support: 'on',
  };
  rules: readonly RoutingRule[] = [];
  /** Among all published versions, because a question keeps the time to accept that it began with. */
  longestAcceptMinutes = 0;
  space: RoutedSpace = {
    id: '10000',
    key: 'OPS',
    siteUrl: 'https://lighthouse.atlassian.net',
    isOn: true,
    since: MONDAY,
    tableVersion: 0,
    savedBy: toAccountId('Lea'),
    statusMap: { waiting: 'waiting' },
    doneStatuses: ['done'],
    priorities: ['Highest', 'Medium'],
  };

  constructor(setup: Setup, now: Instant) {
    this.setup = setup;
    this.now = now;
    this.item = new JiraItem(now);
    this.pools = poolsOf(setup);
    this.rota = rotaOf(ROTATION, setup.rotation);
    this.publish({}, MONDAY);
  }

  publish(change: Partial<RuleOptions>, savedAt = this.now): void {
    this.setup = { ...this.setup, ...change };
    this.rules = rulesOf(this.setup);
    this.longestAcceptMinutes = Math.max(this.longestAcceptMinutes, this.setup.acceptMinutes);
    const tableVersion = this.space.tableVersion + 1;
    const testedSince = testedSinceAfter(this.space, this.rules, tableVersion);
    this.space = { ...this.space, tableVersion, savedAt, testedFields: fieldsTestedBy(this.rules), testedSince };
  }

  setSwitch(what: keyof Site['switches'], position: SwitchPosition): void {
    this.switches[what] = position;
    const own = this.switches['the space'];
    const since = this.space.isOn ? this.space.since : this.now;
    this.space = { ...this.space, isOn: own !== 'off', isShadow: own === 'shadow', since };
  }

  setMember(person: AccountId, isMember: boolean): void {
    if ((this.poolOf(person) !== undefined) === isMember) return;
    this.pools = this.pools.map((pool) => {
      if (!STAFF[pool.id as PoolName].includes(person)) return pool;
      const others = pool.members.filter(({ id }) => id !== person);
      return { ...pool, members: isMember ? [...others, { id: person, joinedAt: this.now }] : others };
    });
  }

  poolOf(person: AccountId): Pool | undefined {
    return this.pools.find(({ members }) => members.some(({ id }) => id === person));
  }

  membersOf(pool: string): readonly AccountId[] {
    return this.pools.find(({ id }) => id === pool)?.members.map(({ id }) => id) ?? [];
  }

  /** Those whom the last rule falls back to. Without working hours, the people in Incidents are only on call. */
  get fallbackMembers(): readonly AccountId[] {
    const { lastHasFallback, poolsWithoutHours } = this.setup;
    const isAsked = lastHasFallback && this.switches.Incidents === 'on' && !poolsWithoutHours.includes('Incidents');
    return isAsked ? this.membersOf('Incidents') : [];
  }

  /** Whether only the last rule matches, and neither a switch nor its mode holds it back. */
  get isRoutedByLastRule(): boolean {
    const { setup, switches, item } = this;
    const isOn = switches['the space'] === 'on' && switches.Support === 'on' && setup.lastMode === 'automatic';
    return isOn && item.fields.priority === 'Medium' && !setup.matchesAll;
  }

  /** When the office next opens or closes, or an absence begins or ends. */
  nextChangeAfter(at: Instant): Instant {
    const times = [...this.absences.values()].flat().flatMap(({ from, until }) => [from, until]);
    return Math.min(nextOfficeChangeAfter(at), ...times.filter((time) => time > at));
  }

  isAvailable(person: AccountId, at: Instant): boolean {
    return this.isAtWork(person, at) && !this.wasAway(person, at);
  }

  /** Ends the person's current absence, if they have one. */
  comeBack(person: AccountId): void {
    const ended = this.absences.get(person)?.map(({ from, until }) => ({ from, until: Math.min(until, this.now) }));
    this.absences.set(person, ended?.filter(({ from, until }) => from < until) ?? []);
  }

  goAway(person: AccountId, absence: Absence): void {
    this.comeBack(person);
    this.absences.set(person, [...(this.absences.get(person) ?? []), absence]);
  }

  wasAway(person: AccountId, from: Instant, until = from): boolean {
    return this.absences.get(person)?.some((absence) => absence.from <= until && from < absence.until) === true;
  }

  /** The first rule, if the work item is open and matches it, and neither a switch nor its mode stops it. */
  matchingOnCallRule(): RoutingRule | undefined {
    const { setup, switches, item } = this;
    const isOn = switches['the space'] === 'on' && switches.Incidents === 'on';
    const isActive = isOn && (setup.mode === 'automatic' || setup.mode === 'suggest');
    const matches = item.fields.priority === 'Highest' || setup.matchesAll === true;
    return isActive && matches && item.fields.status !== 'done' ? this.rules[0] : undefined;
  }

  isOnCall(person: AccountId, at: Instant): boolean {
    return this.rota.at(at).people.includes(person);
  }

  /** A person who is in no pool counts as working in office hours. */
  isAtWork(person: AccountId, at: Instant): boolean {
    const pool = this.poolOf(person);
    return (pool !== undefined && pool.hours === undefined) || isOfficeOpen(at);
  }
}
