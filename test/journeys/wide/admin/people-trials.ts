import { expect } from 'vitest';
import { slackUserId } from '../../../../sandbox/world/world';
import { MINUTE_MS } from '../../../../src/base/shared/durations';
import { inChunks } from '../../../../src/base/shared/parallel';
import { accepted, PEOPLE } from '../../../support/story';
import type { WideSite } from '../site';
import type { Trial } from '../trial';
import { STAFF, times } from '../world';
import { BEN } from './inputs';

/** Every fifth of its 500 lines names the account by an email address that Jira hides. */
const LINKS_FILE = [
  'accountId,email,slackUserId',
  ...times(500, (line) => {
    const nth = 2_490 + line;
    const account = line % 5 === 0 ? `,p${1_000 + nth}@lighthouse.example` : `${STAFF[nth]},`;
    return `${account},${slackUserId(`p${1_000 + nth}`)}`;
  }),
].join('\n');

async function importLinks({ admin }: WideSite, apply: boolean): Promise<void> {
  const { lines } = accepted(await admin('people/import', { csv: LINKS_FILE, apply }));
  expect(lines.map(({ outcome, problem }) => problem ?? outcome)).toEqual(times(500, () => 'linked'));
}

export const PEOPLE_TRIALS: readonly Trial[] = [
  {
    name: 'previewing and importing a file of 500 links',
    covers: ['people/import', 'people/export'],
    async play(site) {
      await importLinks(site, false);
      // Slack lets an app read a list of 3,000 members only once a minute.
      await site.settle(1);
      await importLinks(site, true);

      await site.settle(1);
      expect(accepted(await site.admin('people/export')).rows).toHaveLength(501);
    },
  },
  {
    name: 'importing a file of 500 links without a preview',
    covers: ['people/import'],
    play: (site) => importLinks(site, true),
  },
  {
    name: 'finding people',
    covers: ['people/search', 'people/identify', 'person/places', 'privacy/find-address'],
    async play({ admin }) {
      expect(accepted(await admin('people/search', { filter: 'no-slack' })).isCut).toBe(true);
      expect(accepted(await admin('people/search')).rows).toHaveLength(50);
      const address = 'pat@example.com';
      expect(accepted(await admin('people/identify', { text: address })).addresses).toEqual([address]);
      expect(accepted(await admin('person/places', { accountId: BEN })).pools).toHaveLength(60);
      expect(accepted(await admin('privacy/find-address', { address })).open).toBe(0);
    },
  },
  {
    name: 'the rows of Health about people and routing',
    covers: ['people/attention', 'routing/held-back', 'reconciliation/get', 'site-check/get', 'privacy/report'],
    withinSeconds: 10,
    async play({ admin }) {
      expect(accepted(await admin('people/attention')).inactive).toEqual([]);
      expect(accepted(await admin('routing/held-back'))).toEqual([]);
      expect(accepted(await admin('reconciliation/get')).hasRouting).toBe(true);
      accepted(await admin('site-check/get'));
      accepted(await admin('privacy/report'));
    },
  },
  {
    name: 'replacing a person with 300 approvals and 60 pools',
    covers: ['replacement', ...['find', 'check', 'start', 'stop', 'status'].map((call) => `replacement/${call}`)],
    async play({ admin, sandbox }) {
      const handover = { person: BEN, to: PEOPLE.cleo.accountId };
      const places: { kind: string; id: string }[] = [];
      let cursors: object | undefined;
      do {
        const found = accepted(await admin('replacement/find', { person: BEN, cursors }));
        places.push(...found.places.map(({ kind, id }) => ({ kind, id })));
        cursors = found.cursors;
      } while (cursors !== undefined);

      expect(places.length).toBeGreaterThan(330);
      for (const some of inChunks(20, places).filter((_, nth) => nth % 4 === 0)) {
        expect(accepted(await admin('replacement/check', { ...handover, places: some }))).toHaveLength(some.length);
      }
      const start = { ...handover, places, reason: 'Ben has left.', requestId: 'replace-ben' };
      const { id, total } = accepted(await admin('replacement/start', start));
      expect(total).toBe(places.length);
      accepted(await admin('replacement/stop', { person: BEN, id }));
      expect(accepted(await admin('replacement/status', { person: BEN }))?.state).toBe('stopping');

      await sandbox.travel(MINUTE_MS);
      accepted(await admin('replacement/start', { ...start, places: places.slice(-120), requestId: 'replace-again' }));
      await sandbox.travel(MINUTE_MS);
      expect(accepted(await admin('replacement/status', { person: BEN }))?.state).toBe('done');
    },
  },
];
