import { afterEach, describe, expect, it } from 'vitest';
import type { AssignmentCommand } from '../../../src/assignments/core/command';
import type { SchedulePersonCommand } from '../../../src/assignments/core/on-call/command';
import { type ApiClient, openApi } from '../../support/api-client';
import { confirming } from '../../support/confirming';
import { accepted, PEOPLE, type PersonName } from '../../support/story';
import { openWorkStory, RELEASE_MANAGERS, type WorkStory } from '../../support/work-story';

const [ADA, BEN, CLEO] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId];
/** Ben and Cleo are members through their group. Ben is asked first. */
const POOL = { name: 'Support', lead: CLEO, groups: [RELEASE_MANAGERS] };

let story: WorkStory;
let client: ApiClient;
let poolId: string;
afterEach(() => story.sandbox.close());

async function open(rule: object = {}): Promise<void> {
  story = await openWorkStory({ members: [], pool: POOL, rule });
  client = await openApi(story);
  poolId = accepted(await story.admin('pools/list')).pools[0]?.id ?? '';
}

/** Baton has not received an event about any of these changes when the command arrives. */
const CHANGES = {
  'is unchanged': () => {},
  'is deactivated': (who: string) => story.sandbox.jira.setActive(who, false),
  'has lost access': (who: string) => story.sandbox.jira.hideProject('SHOP', [who]),
  async 'has left'(who: string) {
    if (who === BEN) return story.sandbox.jira.setMembers(RELEASE_MANAGERS.id, [CLEO]);
    story.sandbox.jira.deny('SHOP', 'ASSIGN_ISSUES', [who]);
    story.sandbox.faults.add([{ at: 'queue:deliver:commands', kind: 'lost' }]);
    accepted(
      await confirming((shown) =>
        story.admin('pools/save', { id: poolId, version: 1, pool: { ...POOL, lead: ADA }, ...shown }),
      ),
    );
  },
};
type Change = keyof typeof CHANGES;

/** Calls `change` at the last possible moment, then sends a command. */
type Sender = (by: PersonName, change: () => unknown) => Promise<unknown>;
type Case = {
  by: PersonName;
  arrange(count: number): Promise<void>;
  senders: Partial<Record<'Slack' | 'a bundle' | 'App Home' | 'Jira' | 'the web API', Sender>>;
  /** The changes after which the command is still applied. */
  survives?: readonly Change[];
};

const button =
  (press: 'answer' | 'pressAtHome', actionId: string, values?: Record<string, unknown>): Sender =>
  async (by, change) => {
    if (press === 'pressAtHome') await story.openHome(by);
    if (values !== undefined) await story[press](by, actionId);
    await change();
    await (values === undefined ? story[press](by, actionId) : story.submit(by, values));
  };
const inSlack = (actionId: string, values?: Record<string, unknown>) => button('answer', actionId, values);
const atHome = (actionId: string, values?: Record<string, unknown>) => button('pressAtHome', actionId, values);
const call =
  (send: (by: PersonName) => Promise<unknown>): Sender =>
  async (by, change) => {
    await change();
    await send(by);
  };
const panel = (action: object) =>
  call((by) => story.onItem('assignments/act', by, { action, requestId: 'the-request' }, '20001'));
const api = (path: string, body: object) => call(() => client.post(`/v1/assignments${path}`, body));
const page = (name: string, input: () => object) => call((by) => story.own(name, by, { poolId, ...input() }));

const reported = (rule: object) => async (count: number) => {
  await open(rule);
  await story.report(count);
};
const offered = reported({});
const held = reported({ needsAcceptance: false });
const suggested = reported({ mode: 'suggest' });
async function escalated(): Promise<void> {
  await reported({ acceptMinutes: 5 })(1);
  await story.settle(12);
}

/** Ben holds the work item, and a new table gives it to Ada's pool. */
async function misplaced(): Promise<void> {
  await held(1);
  const pool = { name: 'Incidents', lead: CLEO, people: [{ id: ADA }] };
  const { id } = accepted(await story.admin('pools/save', { pool }));
  const table = { rules: [{ name: 'Incidents', pool: id, strategy: 'round-robin' }] };
  accepted(await story.admin('routing/save', { space: 'SHOP', version: 1, table }));
  await story.settle(1);
}

async function emptied(): Promise<void> {
  await reported({ needsAcceptance: false, acceptMinutes: 5 })(1);
  await story.editItem('SHOP-3', BEN, { assignee: null });
  await story.settle(12);
}

const reason = 'Busy';
const toCleo = { who: `person:${CLEO}` };
/** A token acts as an admin, who doesn't have to be a member of the pool. */
const byToken = (sender: Sender): Case => ({
  by: 'ada',
  arrange: held,
  senders: { 'the web API': sender },
  survives: ['has left'],
});

const ON_ASSIGNMENTS: Record<AssignmentCommand['type'], readonly [Case, ...Case[]]> = {
  accept: [
    {
      by: 'ben',
      arrange: offered,
      senders: {
        Slack: inSlack('accept'),
        'a bundle': inSlack('accept-all'),
        'App Home': atHome('accept'),
        Jira: panel({ type: 'accept' }),
        'the web API': api('/SHOP-3/accept', { person: BEN }),
      },
    },
  ],
  decline: [
    {
      by: 'ben',
      arrange: offered,
      senders: {
        Slack: inSlack('reassign', {}),
        'a bundle': inSlack('choose', { items: ['all'], answer: 'reassign' }),
        'App Home': atHome('reassign', {}),
        'the web API': api('/SHOP-3/decline', { person: BEN }),
      },
      survives: ['has lost access', 'has left'],
    },
    { by: 'ben', arrange: offered, senders: { Jira: panel({ type: 'reassign' }) }, survives: ['has left'] },
  ],
  reassign: [
    { by: 'ben', arrange: offered, senders: { 'App Home': atHome('reassign', toCleo) } },
    {
      by: 'ben',
      arrange: held,
      senders: {
        Slack: inSlack('reassign', { other: PEOPLE.cleo.slack, reason }),
        'a bundle': inSlack('reassign', { items: ['all'], reason }),
        Jira: panel({ type: 'reassign', reason }),
      },
    },
    byToken(api('/SHOP-3/reassign', { reason })),
  ],
  assign: [
    {
      by: 'cleo',
      arrange: suggested,
      senders: {
        Slack: inSlack('confirm'),
        'a bundle': inSlack('assign', {}),
        'App Home': atHome('confirm'),
        Jira: panel({ type: 'assign' }),
      },
    },
  ],
  'take-over': [
    {
      by: 'cleo',
      arrange: escalated,
      senders: {
        Slack: inSlack('take-over', {}),
        'App Home': atHome('take-over', {}),
        Jira: panel({ type: 'take-over' }),
      },
    },
  ],
  'hand-over': [
    {
      by: 'ben',
      arrange: misplaced,
      senders: { Slack: inSlack('hand-over'), Jira: panel({ type: 'hand-over' }) },
    },
  ],
  'leave-unassigned': [
    {
      by: 'cleo',
      arrange: emptied,
      senders: { Slack: inSlack('leave-unassigned'), Jira: panel({ type: 'leave-unassigned' }) },
    },
  ],
  'route-again': [
    { by: 'cleo', arrange: held, senders: { Jira: panel({ type: 'route-again' }) } },
    byToken(api('', { workItem: 'SHOP-3', again: true })),
  ],
  request: [byToken(api('', { workItem: 'SHOP-2' }))],
  release: [byToken(api('/SHOP-3/release', {}))],
};

const rotation = {
  timeZone: 'UTC',
  layers: [{ people: [CLEO, BEN], start: '2026-10-12', handOver: '09:00', unit: 'day' }],
};
const evening = (day: number) => ({ from: `2026-10-${day}T18:00`, until: `2026-10-${day}T23:00` });
const schedule = () => Object(story.stored('schedule')[0]?.value.data).schedule;

/** Sets up a swap that Cleo has requested from Ben. Baton's cached list of their group is an hour old. */
async function scheduled(): Promise<void> {
  await open();
  accepted(await story.admin('schedule/save', { poolId, rotation }));
  accepted(await story.admin('schedule/override', { poolId, ...evening(20), person: BEN }));
  accepted(await story.own('schedule/request-swap', 'cleo', { poolId, ...evening(12), person: BEN }));
  await story.sandbox.drain();
  await story.hours(1);
}

/** A schedule belongs to no space. */
const onSchedule = (by: PersonName, senders: Case['senders'], ...survives: Change[]): Case => ({
  by,
  arrange: scheduled,
  senders,
  survives: ['has lost access', ...survives],
});
const byLead = (name: string, input: () => object) => onSchedule('cleo', { Jira: page(name, input) });
const answerSwap = (answer: string) => page('schedule/answer-swap', () => ({ id: schedule().swaps[0].id, answer }));

/** Leaves out the commands that only an admin can send. `replace-everywhere.test.ts` and `site-file.test.ts` cover them. */
type ScheduleCommand = Exclude<SchedulePersonCommand['type'], 'replace-person' | 'import-overrides'>;

const ON_SCHEDULES: Record<ScheduleCommand, readonly [Case, ...Case[]]> = {
  'request-swap': [
    onSchedule('ben', { Jira: page('schedule/request-swap', () => ({ ...evening(13), person: CLEO })) }),
  ],
  'answer-swap': [
    onSchedule('ben', { Slack: inSlack('accept-swap'), Jira: answerSwap('accepted') }),
    onSchedule('ben', { Slack: inSlack('decline-swap'), Jira: answerSwap('declined') }, 'has left'),
  ],
  save: [byLead('schedule/save', () => ({ rotation }))],
  import: [byLead('schedule/remove-import', () => ({}))],
  override: [byLead('schedule/override', () => ({ ...evening(14), person: BEN }))],
  'remove-override': [byLead('schedule/remove-override', () => ({ id: schedule().overrides[0].id }))],
  'set-user-group': [byLead('schedule/set-user-group', () => ({ handle: '' }))],
  'report-absence': [byLead('pools/set-away', () => ({ id: poolId, person: BEN, backOn: '2026-10-16' }))],
};

/** An absence is stored separately from the schedule that reports it. */
const changesBy = (account: string): number =>
  story
    .stored('audit')
    .filter(({ key }) => /^(asg|sch)-/.test(key))
    .map(({ value }) => Object(value.data).event)
    .filter(({ type, by }) => by === account && !type.endsWith('.refused')).length + story.stored('delegation').length;

const casesBySurface = Object.entries({ ...ON_ASSIGNMENTS, ...ON_SCHEDULES }).flatMap(([command, cases]) =>
  cases.flatMap((each) =>
    Object.entries(each.senders).map(([surface, sender]) => ({ ...each, command, surface, sender })),
  ),
);

describe.each(casesBySurface)('$command in $surface', ({ by, arrange, surface, sender, survives = [] }) => {
  for (const [name, change] of Object.entries(CHANGES)) {
    const counts = ['is unchanged', ...survives].includes(name);

    it(`${counts ? 'is applied' : 'is refused'} if the person ${name}`, async () => {
      const { accountId } = PEOPLE[by];
      await arrange(surface === 'a bundle' ? 8 : 1);
      const before = changesBy(accountId);

      await sender(by, () => change(accountId));
      await story.settle(1);

      expect(changesBy(accountId) > before).toBe(counts);
    });
  }
});
