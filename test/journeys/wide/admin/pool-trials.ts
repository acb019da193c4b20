import { expect } from 'vitest';
import type { LeaveView } from '../../../../src/assignments/on-call/absence/contract';
import type { AcceptedWork, OpenWorkView } from '../../../../src/assignments/panel/contract';
import type { PoolSummary } from '../../../../src/assignments/settings/contract';
import { confirming } from '../../../support/confirming';
import { utcDay } from '../../../support/spread-team';
import { accepted, PEOPLE } from '../../../support/story';
import { ROUTED_SPACES, type WideSite } from '../site';
import type { Trial } from '../trial';
import { GROUPS, JIRA_SPACES, STAFF, staffFrom, times } from '../world';
import { BEN, createWork, DAY_MS, INCOMPLETE, PAUSE_MS, poolOf, ruleFor, saveRules } from './inputs';

const NEW = JIRA_SPACES[100].key;
const CLEO = PEOPLE.cleo.accountId;

async function editPool({ admin, sandbox }: WideSite, id: string, change: object) {
  sandbox.clock.advance(PAUSE_MS);
  const { draft, version } = accepted(await admin('pools/get', { id }));
  return accepted(
    await confirming((shown) => admin('pools/save', { id, version, pool: { ...draft, ...change }, ...shown })),
  );
}

/** Has one day's shift for each member in turn. Members are named by email address. */
function calendarOf(now: number, shifts: number): string {
  const events = times(shifts, (nth) => {
    const timeOf = (at: number) => new Date(at).toISOString().replace(/[-:]|\.000/g, '');
    const from = Math.ceil(now / DAY_MS) * DAY_MS + (nth * DAY_MS) / 3;
    const attendee = `ATTENDEE:mailto:p${3_000 + (nth % 180)}@lighthouse.example`;
    return `BEGIN:VEVENT\nDTSTART:${timeOf(from)}\nDTEND:${timeOf(from + DAY_MS / 3)}\n${attendee}\nEND:VEVENT`;
  });
  return ['BEGIN:VCALENDAR', ...events, 'END:VCALENDAR'].join('\n');
}

export const POOL_TRIALS: readonly Trial[] = [
  {
    name: 'opening Pools as an admin of all spaces',
    covers: ['pools/list', 'pools/get', 'pools/workspaces', 'schedule/get'],
    withinSeconds: 5,
    async prepare(site) {
      accepted(await site.admin('pools/save', { pool: poolOf('Of a space', [STAFF[0]]), space: NEW }));
      await editPool(site, site.pools[1], { lead: CLEO });
    },
    async play({ own, inConfluence, pools }) {
      const input = { includesUsed: true };
      type List = { pools: readonly PoolSummary[] };

      expect(accepted(await own<List>('pools/list', 'ben', input)).pools).toHaveLength(61);
      expect(accepted(await own<List>('pools/list', 'ada', input)).pools).toHaveLength(61);
      expect(accepted(await inConfluence<List>('pools/list', 'cleo', input)).pools).toHaveLength(1);
      expect(accepted(await own('pools/get', 'ben', { id: pools[1] }))).toMatchObject({ mayEdit: false });
      expect(accepted(await inConfluence('pools/get', 'ben', { id: pools[0] }))).toMatchObject({ size: 180 });
      accepted(await own('schedule/get', 'ben', { poolId: pools[1] }));
      accepted(await own('pools/workspaces', 'ben'));
    },
  },
  {
    name: 'saving pools of 200 people',
    covers: ['pools/check', 'pools/save', 'pools/refresh', 'pools/archive'],
    async play(site) {
      const { admin, pools } = site;
      const groups = GROUPS.slice(5, 7).map(({ id, name }) => ({ id, name }));

      const ofSpace = accepted(await admin('pools/save', { pool: poolOf('Named', staffFrom(0, 200)), space: NEW }));
      await site.settle(1);
      const inUse = await editPool(site, pools[1], poolOf('In use', staffFrom(2_700, 200)));
      await site.settle(1);
      const byGroup = await editPool(site, pools[2], { people: [], groups });

      for (const saved of [ofSpace, inUse, byGroup]) expect(saved.size).toBe(200);
      expect(inUse.warnings).toMatchObject([{ text: INCOMPLETE }]);
      expect(accepted(await admin('pools/check', { id: byGroup.id, pool: byGroup.draft })).faults).toEqual([]);
      expect(accepted(await admin('pools/refresh', { id: byGroup.id })).size).toBe(200);
      accepted(await admin('pools/archive', { id: ofSpace.id }));
    },
  },
  {
    name: 'the schedule and the load of 180 people',
    covers: ['schedule/save', 'schedule/preview-import', 'schedule/import', 'load/now', 'load/figures'],
    async play({ admin, own, inConfluence, pools: [poolId], sandbox }) {
      const start = new Date(sandbox.clock.now()).toISOString().slice(0, 10);
      const layers = times(3, (nth) => ({ people: staffFrom(2_000 + nth * 50, 50), start, handOver: '09:00' }));
      const text = calendarOf(sandbox.clock.now(), 1_000);

      const { names } = accepted(await admin('schedule/preview-import', { poolId, text }));
      accepted(await admin('schedule/save', { poolId, rotation: { timeZone: 'UTC', layers } }));
      const imported = accepted(await admin('schedule/import', { poolId, text, names }));

      expect(names.map(({ person }) => person)).toEqual(staffFrom(2_000, 180));
      expect(imported.hasImport).toBe(true);
      for (const open of [own, inConfluence]) {
        expect(accepted(await open('load/now', 'ben', { pool: poolId }))).toMatchObject({ waiting: { length: 1 } });
        accepted(await open('load/figures', 'ben', { pool: poolId, days: 90 }));
      }
    },
  },
  {
    name: 'a person with work in 30 pools',
    covers: [
      'assignments/offers',
      'assignments/accepted',
      'absence/duties',
      'absence/hand-over',
      'pools/set-away',
      'person/save-absence',
      'person/remove-absence',
    ],
    async prepare(site) {
      for (const [nth, { key }] of ROUTED_SPACES.slice(1, 31).entries()) {
        const pool = site.pools[nth + 1];
        await editPool(site, pool, { people: [{ id: BEN }], capacity: 1_000 });
        await saveRules(site, key, { rules: [{ ...ruleFor(pool), needsAcceptance: false }] });
        await createWork(site, key, nth === 0 ? 30 : 1);
      }
      await site.settle(2);
    },
    async play({ admin, own, inConfluence, pools, sandbox }) {
      const from = sandbox.clock.now() + DAY_MS;
      const absence = { accountId: BEN, from, until: from + 7 * DAY_MS, definitions: 'all', to: [CLEO] };
      const [{ id }] = accepted(await admin('person/save-absence', absence));

      for (const open of [own, inConfluence]) {
        accepted(await open<OpenWorkView>('assignments/offers', 'ben'));
        accepted(await open<readonly AcceptedWork[]>('assignments/accepted', 'ben'));
        const duties = accepted(await open<readonly LeaveView[]>('absence/duties', 'ben'));
        expect(duties.filter(({ work }) => work.length > 0)).toHaveLength(30);
      }
      expect(accepted(await inConfluence('absence/hand-over', 'ben', { poolId: pools[1] }))).toContain('25');
      accepted(await admin('person/remove-absence', { accountId: BEN, id }));
      accepted(await admin('pools/set-away', { id: pools[1], person: BEN, backOn: utcDay(from) }));
    },
  },
];
