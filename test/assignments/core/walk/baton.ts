import { withAppliedRule } from '../../../../src/assignments/core/choose/match';
import { IDLE, type Team, type Workers, withWork } from '../../../../src/assignments/core/choose/team';
import type { AssignmentCommand, AssignmentRefusal } from '../../../../src/assignments/core/command';
import { execute } from '../../../../src/assignments/core/execute';
import { confirmWrite } from '../../../../src/assignments/core/jira/observe';
import { type RoutingFacts, reconsider, rosterRequestFor } from '../../../../src/assignments/core/reconsider';
import type { Roster } from '../../../../src/assignments/core/review';
import { decideJobs } from '../../../../src/assignments/core/step';
import { type AssignmentTransition, begin } from '../../../../src/assignments/core/transition';
import { dueAt } from '../../../../src/assignments/core/waiting/due';
import { spaceRef } from '../../../../src/assignments/definition/space-row';
import type { WorkItemEvent } from '../../../../src/assignments/events/event';
import { createIntake, type Intake } from '../../../../src/assignments/events/intake';
import { toItem, toItemFacts } from '../../../../src/assignments/events/item';
import { fetchExplanation, reconcileItem } from '../../../../src/assignments/router/compare';
import { openFacts } from '../../../../src/assignments/router/fresh-facts';
import { isReadDue } from '../../../../src/assignments/router/read-due';
import { openRules } from '../../../../src/assignments/router/rules';
import type { RouterRun } from '../../../../src/assignments/router/run';
import { needsAssigneeWrite } from '../../../../src/assignments/router/write-assignee';
import type { Ask } from '../../../../src/assignments/schema/assignment-schema';
import type { StoredAssignment } from '../../../../src/assignments/store/store';
import type { AccountId, Instant } from '../../../../src/base/shared/brand';
import { NEVER } from '../../../../src/base/time/instant';
import { longAbsencesIn } from '../../../../src/site/people/core/absence';
import { brokenAssignmentRules } from '../../../legal/assignment-rules';
import { BATON } from './jira-item';
import { loadTeam, servicesOf } from './services';
import { CAPACITY, LEADS } from './setup';
import type { Site } from './site';

/** A message as its reader gets it. `round` is what its buttons send back. */
export type Message = Pick<Ask, 'kind' | 'to' | 'round'> & { readonly at: Instant };

/** Twice the passes of one run of the router. */
const MAX_PASSES = 10;
const ID = 'asg-1';

/**
 * Routing for one work item, without a store or a queue. Events go through the real intake, and the router's own
 * functions decide when Jira is read. Nothing but `dueAt` wakes it as time passes.
 */
export class Baton {
  private readonly site: Site;
  private readonly send: (message: Message) => void;
  private stored: StoredAssignment | undefined;
  private workers: Workers = new Map();
  private services: RouterRun;
  private readonly intake: Intake;
  private readonly ownEvents: WorkItemEvent[] = [];

  constructor(site: Site, send: (message: Message) => void) {
    this.site = site;
    this.send = send;
    const services = servicesOf(site);
    this.services = { ...services, ...openRules(services) };
    const records = {
      parse: () => this.stored,
      stage: (_: unknown, transition: AssignmentTransition) => this.save(transition),
      create: async (_id: string, _cause: unknown, transition: AssignmentTransition) => {
        this.save(transition);
        return { repeated: false };
      },
    };
    // The alarm finds its window open, so it queues nothing.
    const store = { commit: async () => 'committed', getMany: async () => ({ get: () => NEVER }) };
    this.intake = createIntake({ ...services, store, assignments: { records } } as never);
  }

  get dueAt(): Instant {
    return (this.stored && dueAt(this.stored.state)) ?? NEVER;
  }

  async handleEvent(event: WorkItemEvent): Promise<void> {
    const { space } = this.site;
    const rows = new Map<string, unknown>([
      [spaceRef(space.id).key, { version: 1, data: { v: 1, name: space.key, space } }],
    ]);
    if (this.stored !== undefined) rows.set(ID, this.stored);
    await this.intake.handleEvent(event, rows, { fields: event.changelog?.items.entries.map(({ field }) => field) });
  }

  async handleCommand(command: AssignmentCommand): Promise<AssignmentRefusal | 'not-found' | undefined> {
    if (this.stored === undefined) return 'not-found';
    const facts = openFacts(this.services, [this.stored]);
    const current = await facts.applyFacts(this.begin(this.stored), this.site.now);
    const actor = await facts.verifyActor(current.next, command);
    const { refusal, ...executed } = execute(current.next, { command, actor, receivedAt: this.site.now }, current);
    if (refusal === undefined || executed.sequence > this.stored.sequence + 1) this.save(executed);
    return refusal;
  }

  /** Publishing, switches, and changes of a pool have the router look at all open work. */
  async reviewSettings(): Promise<void> {
    this.services = { ...this.services, ...openRules(this.services) };
    if (this.stored?.state.closed === undefined) await this.pass();
  }

  /** An absence has the router look at the person's work, a lead's pools, and work that waits for someone. */
  async reviewPerson(person: AccountId): Promise<void> {
    if (this.stored === undefined || this.stored.state.closed !== undefined) return;
    const { search, holder } = this.stored.state;
    const phase = search?.phase;
    const listedFor = phase !== undefined && 'to' in phase ? phase.to : holder?.id;
    if (listedFor === person || this.isUnplaced || LEADS.includes(person)) await this.pass();
  }

  /** Counts the person's other work. If they have room again, the router looks at work that waits for someone. */
  async reviewLoad(person: AccountId): Promise<void> {
    const isFull = this.site.full.has(person);
    let worker = this.workers.get(person) ?? IDLE;
    for (let n = 0; n < CAPACITY; n += 1) worker = withWork(worker, `other ${n}`, isFull);
    this.workers = new Map([...this.workers, [person, worker]]);
    if (!isFull && this.isUnplaced) await this.pass();
  }

  private get isUnplaced(): boolean {
    const phase = this.stored?.state.search?.phase;
    return phase?.type === 'waiting' || (phase?.type === 'offered' && phase.isResting === true);
  }

  /** Runs the router until nothing is due, and delivers the events of its own writes. */
  async settle(): Promise<void> {
    for (let passes = 0; this.dueAt <= this.site.now || this.ownEvents.length > 0; passes += 1) {
      if (passes === MAX_PASSES) throw new Error('The router never comes to rest.');
      for (const event of this.ownEvents.splice(0)) await this.handleEvent(event);
      if (this.dueAt <= this.site.now) await this.pass();
    }
  }

  private async pass(): Promise<void> {
    if (this.stored === undefined) return;
    const run = { ...this.services, at: this.site.now };
    const isRead = await isReadDue(run, this.stored.state);
    const transition = isRead ? await this.sync(run, this.stored) : this.begin(this.stored);
    const table = await run.loadTable(this.site.space.id);
    const facts: RoutingFacts = {
      rules: await table.loadRulesInForce(),
      isLicensed: true,
      item: isRead ? withAppliedRule(toItemFacts(this.site.item.answer), transition.next) : undefined,
    };
    const job = reconsider(transition, facts, await this.loadRoster(transition, facts));
    for (const step of decideJobs([job], this.workers)) {
      this.workers = new Map([...this.workers, ...step.workers]);
      this.save(step.transition);
    }
  }

  /** Reads the work item, and writes its assignee if that is owed. */
  private async sync(run: RouterRun, stored: StoredAssignment): Promise<AssignmentTransition> {
    const { item, space, now } = this.site;
    const initial = this.begin(stored);
    const fresh = toItem(item.answer, space, stored.state.item);
    const explanation = await fetchExplanation(run, initial, fresh, space);
    const transition = await reconcileItem(initial, fresh, explanation, (current, accept) =>
      openFacts(run, [stored]).applyImplicitAccept(current, accept),
    );
    if (!needsAssigneeWrite(transition.next, { isComparison: false })) return transition;
    const event = item.edit(BATON, { assignee: transition.next.holder?.id }, now);
    if (event !== undefined) this.ownEvents.push(event);
    return confirmWrite(transition);
  }

  private async loadRoster(transition: AssignmentTransition, facts: RoutingFacts): Promise<Roster> {
    const { site } = this;
    const { pools, people } = rosterRequestFor(transition, facts);
    const teams = new Map<string, Team>();
    for (const pool of site.pools)
      if (pools.includes(pool.id)) teams.set(pool.id, await loadTeam(site, this.services, pool));
    return {
      teams,
      inactive: new Set(),
      away: new Set(people.filter((id) => site.wasAway(id, site.now))),
      leaves: new Map(people.map((id) => [id, longAbsencesIn(site.absences.get(id), site.now)[0]])),
      leavingTimes: new Map(people.map((id) => [id, site.absences.get(id)?.find(({ from }) => from > site.now)?.from])),
      hiddenFrom: [],
    };
  }

  private begin({ state, sequence }: StoredAssignment): AssignmentTransition {
    return begin(state, { at: this.site.now, sequence: sequence + 1 });
  }

  private save({ next: state, sequence, at }: AssignmentTransition): void {
    const [broken] = brokenAssignmentRules(state);
    if (broken !== undefined) throw new Error(`The assignment breaks the rule "${broken}".`);
    const lastRound = this.stored?.sequence ?? 0;
    this.stored = { id: ID, version: 1, sequence: sequence - 1, state, outbox: [], commands: [] };
    for (const { kind, to, round } of state.asks) if (round > lastRound) this.send({ kind, to, round, at });
  }
}
