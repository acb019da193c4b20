import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { hasPendingWrite, isStarted, offerOf, peopleCountedFor } from '../../../src/assignments/core/assignment';
import type { Team } from '../../../src/assignments/core/choose/team';
import { PROGRESSES, STRATEGIES } from '../../../src/assignments/core/codes';
import { contextsOf } from '../../../src/assignments/core/context';
import { decide } from '../../../src/assignments/core/decide';
import type { MatchContext } from '../../../src/assignments/core/jira/change';
import { confirmWrite, observe } from '../../../src/assignments/core/jira/observe';
import { needsPerson } from '../../../src/assignments/core/reconsider';
import { reviewNomineeAndHolder } from '../../../src/assignments/core/review';
import { compareJobs, decideJobs } from '../../../src/assignments/core/step';
import { type AssignmentTransition, begin, set, startSearch } from '../../../src/assignments/core/transition';
import { isUnanswered } from '../../../src/assignments/core/urgent/state';
import { dueAt } from '../../../src/assignments/core/waiting/due';
import { watchEmptied } from '../../../src/assignments/core/waiting/emptied';
import { repeatEscalationIfResumed } from '../../../src/assignments/core/waiting/resumed';
import { holdingsOf } from '../../../src/assignments/history/holdings';
import type { Assignment } from '../../../src/assignments/schema/assignment-schema';
import type { AssignmentEvent } from '../../../src/assignments/schema/event-schema';
import { poolRule as ruleSchema } from '../../../src/assignments/schema/table-schema';
import type { Worker } from '../../../src/assignments/schema/worker-schema';
import { assignmentCodec } from '../../../src/assignments/store/store';
import { type AccountId, toAccountId } from '../../../src/base/shared/brand';
import { NEVER } from '../../../src/base/time/instant';
import { assignment, candidate, item, NOW, team as teamOf } from './given-assignment';

const PEOPLE = ['ana', 'bert', 'chloe', 'lea'].map(toAccountId);
const ITEMS = 4;

const mostly = fc.nat(5).map((n) => n > 0);
const maybe = <T>(value: fc.Arbitrary<T>) => fc.option(value, { nil: undefined, freq: 3 });
const person = fc.constantFrom(...PEOPLE);
const nth = fc.nat(ITEMS - 1);
const member = fc.record({
  isActive: mostly,
  isAssignable: mostly,
  isAway: mostly.map((is) => !is),
  isWorking: mostly,
  layer: maybe(fc.nat(1)),
  capacity: fc.integer({ min: 1, max: 3 }),
  skills: mostly.map((has) => new Set(has ? ['german'] : [])),
});
/** People and Jira act between the router's runs. Each run sees different shifts and absences. */
const action = fc.oneof(
  fc.record({ members: fc.array(member, { minLength: 2, maxLength: 4 }), minutes: fc.constantFrom(0, 10, 40) }),
  fc.record({ nth, command: fc.record({ type: fc.constant('accept' as const), by: person }) }),
  fc.record({
    nth,
    command: fc.record({
      type: fc.constantFrom('reassign', 'assign', 'take-over', 'route-again', 'request', 'decline', 'release'),
      by: person,
      to: maybe(person),
      reason: maybe(fc.constant('Busy')),
      mayAssign: mostly,
    }),
  }),
  fc.record({
    nth,
    edit: fc.oneof(
      fc.record({ assignee: maybe(person) }),
      fc.record({ progress: fc.constantFrom(...PROGRESSES) }),
      fc.record({ assignee: person, progress: fc.constant('in-progress' as const) }),
    ),
  }),
);
const story = fc.record({
  rule: fc.record({
    strategy: fc.constantFrom(...STRATEGIES),
    needsAcceptance: mostly,
    mode: fc.constantFrom('automatic', 'automatic', 'suggest'),
  }),
  actions: fc.array(action, { minLength: 20, maxLength: 60 }),
});
type Story = typeof story extends fc.Arbitrary<infer T> ? T : never;

/** One change of one assignment. `team` is set for changes by the router. */
type Moment = AssignmentTransition & {
  before: Assignment;
  earlier: readonly AssignmentEvent[];
  team?: Team;
  workers: ReadonlyMap<AccountId, Worker>;
};

function play({ rule: draft, actions }: Story): readonly Moment[] {
  const match = {
    table: 1,
    index: 0,
    rule: ruleSchema.parse({ name: 'All', pool: 'support', ...draft }),
    demand: { urgency: 0, skills: ['German'] },
  };
  // A read of a work item whose rule never changes.
  const read = { item: {}, rules: { version: 1, published: { rules: [match.rule] } } } as unknown as MatchContext;
  const moments: Moment[] = [];
  const workers = new Map<AccountId, Worker>();
  const all = Array.from({ length: ITEMS }, (_, n) =>
    begin(assignment({ item: item({ id: `${n}` }) }), { at: NOW, sequence: 1 }),
  ).map((t) => startSearch(t, { cause: 'created' }));
  let at = NOW;
  const open = (n: number) => begin(all[n]?.next ?? assignment(), { at, sequence: all[n]?.sequence ?? 0 });

  const isNewlyUrgent = ({ urgent, search }: Assignment): boolean =>
    draft.strategy === 'on-call' && urgent === undefined && search !== undefined;

  function keep(t: AssignmentTransition, team?: Team) {
    const n = Number(t.next.item.id);
    const earlier = all[n]?.events ?? [];
    moments.push({ ...t, before: open(n).next, earlier, team, workers: new Map(workers) });
    all[n] = { ...t, events: [...earlier, ...t.events] };
  }

  function run(members: Team['members']) {
    const team = teamOf({ members }, at);
    const those = (is: (each: Team['members'][number]) => boolean) => new Set(members.filter(is).map(({ id }) => id));
    const roster = {
      teams: new Map([[team.id, team]]),
      inactive: those((each) => !each.isActive),
      away: those((each) => each.isAway),
      hiddenFrom: [],
    };
    const jobs = all
      .map((_, n) => open(n))
      .map((t) => (t.next.unread ? observe(t, t.next.item) : t))
      .map((t) => (hasPendingWrite(t.next) ? confirmWrite(t) : t))
      // The walk in `walk/` covers what the router makes of this.
      .map((t) => set(t, { mayNeedYes: undefined }))
      .map((t) => (isNewlyUrgent(t.next) ? set(t, { urgent: { state: 'unanswered' } }) : t))
      .map((t) => watchEmptied(t, { ...roster, ...read }))
      .map((t) => (t.next.closed ? t : repeatEscalationIfResumed(reviewNomineeAndHolder(t, roster))))
      .map((transition) => ({ transition, roster, match: needsPerson(transition.next) ? match : undefined }));
    for (const step of decideJobs(jobs.sort(compareJobs), workers)) {
      for (const [id, worker] of step.workers) workers.set(id, worker);
      keep(step.transition, team);
    }
  }

  for (const each of actions) {
    if ('members' in each) {
      at += each.minutes * 60_000;
      run(each.members.map((facts, n) => candidate(String(PEOPLE[n]), facts)));
    } else if ('edit' in each) {
      keep(observe(open(each.nth), { ...open(each.nth).next.item, ...each.edit }));
    } else {
      const decided = decide(open(each.nth).next, each.command, open(each.nth));
      if (decided.ok) keep(decided.value);
    }
  }
  return moments;
}

/** Plays random stories and runs `check` on each moment that `applies` selects. Fails if too few are selected. */
async function always(applies: (moment: Moment) => unknown, check: (moment: Moment) => void) {
  let checked = 0;
  await fc.assert(
    fc.property(story, (each) => {
      const moments = play(each).filter(applies);
      checked += moments.length;
      moments.forEach(check);
    }),
    { numRuns: 200 },
  );
  expect(checked).toBeGreaterThan(10);
}

const choiceIn = ({ events }: Moment) =>
  events
    .filter((event) => event.type === 'assignment.resolved')
    .find(({ to, why }) => to !== undefined && why !== 'named');
const has =
  (type: AssignmentEvent['type']) =>
  ({ events }: Moment) =>
    events.some((event) => event.type === type);

it('chooses only members who can take the work, within their capacity unless they are on call', async () => {
  await always(choiceIn, (moment) => {
    const chosen = moment.team?.members.find(({ id }) => id === choiceIn(moment)?.to) ?? candidate('outsider');
    expect(chosen).toMatchObject({ isActive: true, isAssignable: true, isAway: false, skills: new Set(['german']) });
    expect(chosen.isWorking || (moment.next.routing?.isOnCall && chosen.layer !== undefined)).toBe(true);
    if (moment.next.routing?.isOnCall && chosen.layer !== undefined) return;
    expect(moment.workers.get(chosen.id)?.open.length).toBeLessThanOrEqual(chosen.capacity);
  });
});

it('asks a person again in the same round only if their earlier offer moved on without counting as a miss', async () => {
  await always(choiceIn, (moment) => {
    const history = [...moment.earlier, ...moment.events];
    const round = history.slice(history.findLastIndex(({ type }) => type === 'assignment.requested'));
    const chosen = choiceIn(moment)?.to;
    const interruptedAt = round.findLastIndex(
      (event) =>
        event.type === 'assignment.rejected' && event.who === chosen && ['off-shift', 'away'].includes(event.because),
    );
    const theirs = round
      .slice(interruptedAt + 1)
      .flatMap((event) => (event.type === 'assignment.resolved' && event.to === chosen ? [event.outcome] : []));
    // A suggestion asks only the lead.
    expect(theirs.join()).toMatch(/^(\w+|suggested,offered)$/);
  });
});

it('lets only the person who has the offer accept, or the holder and anyone who was asked under an on-call rule', async () => {
  await always(has('assignment.accepted'), ({ before, next }) => {
    const asked = before.asks.flatMap(({ kind, to }) => (kind === 'offer' ? [to] : []));
    const others = before.routing?.isOnCall ? [before.holder?.id, ...asked] : [];
    expect([offerOf(before)?.to, ...others]).toContain(next.holder?.id);
  });
});

it('requires a reason to reassign work in progress, unless the work was reopened or paged', async () => {
  await always(
    (moment) =>
      isStarted(moment.before) &&
      has('assignment.reassigned')(moment) &&
      moment.before.search?.cause !== 'reopened' &&
      !(isUnanswered(moment.before) && has('assignment.accepted')(moment)),
    ({ events }) =>
      expect(events).toContainEqual(expect.objectContaining({ type: 'assignment.reassigned', reason: 'Busy' })),
  );
});

it('leaves the assignee alone after it was set or cleared manually', async () => {
  await always(
    ({ team, earlier }) => team && earlier.at(-1)?.type === 'assignment.overridden',
    ({ before, next }) => expect([next.holder?.id, next.search]).toEqual([before.item.assignee, undefined]),
  );
});

it('keeps each person’s workload accurate after a router run, and leaves only Jira calls due', async () => {
  await always(
    ({ team }) => team,
    ({ before, next, workers, at }) => {
      expect(PEOPLE.filter((id) => workers.get(id)?.open.includes(next.item.id))).toEqual(
        peopleCountedFor(next).toSorted(),
      );
      const rechecksHolder = before.search !== undefined && next.search === undefined && next.unread !== undefined;
      const readsUrgentWork = isUnanswered(next) && (next.search === undefined || next.holder?.yes !== undefined);
      expect(hasPendingWrite(next) || rechecksHolder || readsUrgentWork || (dueAt(next) ?? NEVER) > at).toBe(true);
    },
  );
});

it('reads back every state and event as it was stored', async () => {
  await always(
    ({ events }) => events.length > 0,
    ({ next: state, events, at }) => {
      const outbox = events.map((event, sequence) => ({ event, sequence, at, correlation: 'test' }));
      const stored = { id: `asg-${state.item.id}`, version: 1, sequence: 1, state, outbox, commands: [] };
      expect(
        assignmentCodec.parse(JSON.parse(JSON.stringify({ ...assignmentCodec.write(stored), version: 1 }))),
      ).toEqual(stored);
    },
  );
});

it('reconstructs the holder after each change from the audit log', async () => {
  await fc.assert(
    fc.property(story, (each) => {
      const moments = play(each).filter(({ next }) => next.item.id === '0');
      const log = moments.flatMap((moment) => {
        const contexts = contextsOf(moment.before, moment);
        return moment.events.map((event, n) => ({ at: moment.at, event, context: contexts[n] ?? {} }));
      });
      const holdings = holdingsOf(moments.at(-1)?.next ?? assignment(), log);
      for (const [at, { closed, holder }] of new Map(moments.map((moment) => [moment.at, moment.next]))) {
        expect(holdings.findLast(({ from }) => from <= at)?.person).toBe(closed ? undefined : holder?.id);
      }
    }),
    { numRuns: 200 },
  );
});
