import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { ENTITIES, type EntityName } from '../../../src/base/ports';
import { asRecord } from '../../../src/base/shared/parse';
import { readLines, restore, type Value } from '../../stored/fixtures';
import { openNoticesSite, type UpgradedSite } from '../../stored/upgraded-site';
import { recordConsole } from '../../support/app-log';

const UPGRADE = 'A newer version of Baton';
const NEWER_FORMAT = 99;

/** Rows that hold a setting or the state of the whole site. A page that shows one can only refuse. */
const SITE_WIDE =
  /^(lease\/|template\/|link\/settings|routing-table\/catalog|metric\/(progress|site-check)|subject\/(definitions|existing):)/;

type Row = { readonly entity: EntityName; readonly key: string; readonly value: Value };

let site: UpgradedSite<string>;
let raised: readonly Row[] = [];

const rowsOf = (entity: EntityName): readonly Row[] =>
  site.sandbox.kvs
    .dumpEntity(site.sandbox.world.site.installationId, entity)
    .map(({ key, value }) => ({ entity, key, value: { data: undefined, ...asRecord(value) } }));
const isSiteWide = ({ entity, key }: Row): boolean => SITE_WIDE.test(`${entity}/${key}`);
const inNewerFormat = (row: Row): Row => ({
  ...row,
  value: { ...row.value, data: { ...asRecord(row.value.data), v: NEWER_FORMAT } },
});

async function write(rows: readonly Row[]): Promise<void> {
  // The store limits the writes and reads of each minute.
  site.sandbox.clock.advance(60_000);
  await restore(site.sandbox, rows);
}

async function raise(rows: readonly Row[]): Promise<void> {
  raised = rows;
  await write(rows.map(inNewerFormat));
}

function changedKeys(): readonly string[] {
  const stored = new Map(ENTITIES.flatMap(rowsOf).map((row) => [`${row.entity}/${row.key}`, JSON.stringify(row)]));
  return raised.flatMap((row) => {
    const name = `${row.entity}/${row.key}`;
    return stored.get(name) === JSON.stringify(inNewerFormat(row)) ? [] : [name];
  });
}

const ADMIN_LISTS = [
  'definitions/list',
  'definitions/activity',
  'pools/list',
  'routing/spaces',
  'switches/list',
  'notifications/list',
  'notifications/search',
  'settings/history',
  'approvals/stuck',
  'approvals/without-access',
  'health/figures',
  'health/names',
  'health/products',
  'health/services',
  'people/attention',
  'reconciliation/get',
] as const;
const OWN_LISTS = ['inbox/watch', 'approvals/inbox', 'approvals/requested', 'approvals/done', 'all/definitions'];

/** Opens every list, and returns what each one that refused has said. */
async function refusals(): Promise<Readonly<Record<string, string>>> {
  const answers: [string, unknown][] = [];
  for (const name of ADMIN_LISTS) answers.push([name, await site.admin(name)]);
  for (const name of OWN_LISTS)
    for (const who of ['ada', 'ben'] as const) answers.push([name, await site.own(name, who)]);
  answers.push(['all/approvals', await site.own('all/approvals', 'ada', { filter: {} })]);
  answers.push(['space/approvals', await site.inSpace('space-approvals', 'space/approvals', 'ada')]);
  answers.push(['request form', await site.onItem('approvals/list', 'ada')]);
  const failed = answers.filter(([, answer]) => asRecord(answer).ok !== true);
  return Object.fromEntries(failed.map(([name, answer]) => [name, String(asRecord(answer).error)]));
}

beforeAll(async () => {
  site = await openNoticesSite();
  const isMissingKind = (line: object) => 'entity' in line && ['link', 'template'].includes(String(line.entity));
  await restore(site.sandbox, ['hub.jsonl', 'waiting.jsonl'].flatMap(readLines).filter(isMissingKind));
  await site.settle(10);
});
afterEach(() => write(raised));
afterAll(() => site.close());

it.each(ENTITIES)('blocks no list for newer rows of the entity %s, and leaves them as they are', async (entity) => {
  expect(rowsOf(entity)).not.toEqual([]);
  await raise(rowsOf(entity).filter((row) => !isSiteWide(row)));

  expect(await refusals()).toEqual({});
  expect(changedKeys()).toEqual([]);
});

it('refuses only with the advice to upgrade if a setting of the site is newer', async () => {
  const texts: string[] = [];
  for (const entity of ENTITIES) {
    await raise(rowsOf(entity).filter(isSiteWide));
    if (raised.length === 0) continue;

    texts.push(...Object.values(await refusals()));
    expect(changedKeys()).toEqual([]);
    await write(raised);
  }

  expect(texts).not.toEqual([]);
  expect(texts.filter((text) => !text.includes(UPGRADE))).toEqual([]);
});

it('lets the jobs run and App Home open, and changes no such row in a day', async () => {
  const log = recordConsole();
  // The store deletes old rows of `request` by itself.
  await raise(
    ENTITIES.filter((entity) => entity !== 'request')
      .flatMap(rowsOf)
      .filter((row) => !isSiteWide(row)),
  );

  await site.openHome('ben');
  await site.hours(25);

  const failedJobs = log
    .lines()
    .flatMap(({ event, job }: Record<string, unknown>) =>
      /^job-(failed|superseded)$/.test(String(event)) ? [job] : [],
    );
  // Whether the portal has a section for approvals depends on every definition that is shown in it.
  expect([...new Set(failedJobs)]).toEqual(['portal-section']);
  expect(changedKeys()).toEqual([]);
});
