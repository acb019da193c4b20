/**
 * Writes the samples of a release from the database of a stopped sandbox, for `upgraded-site.ts` to open:
 *
 *     npx tsx test/stored/dump-site.ts <database> <name>
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openDocuments } from '../../sandbox/documents';
import { entityOf, SECRETS } from '../../sandbox/forge/kvs/key-spaces';
import { readManifest } from '../../sandbox/forge/manifest';
import { createSandbox } from '../../sandbox/sandbox';

const [database, name] = process.argv.slice(2);
if (database === undefined || name === undefined) throw new Error('Usage: dump-site.ts <database> <name>');

const sandbox = await createSandbox({ database });
const now = sandbox.clock.now();
await sandbox.close();

const surroundings = await readSurroundings();
const isOfSlack = ({ collection, counter }) => (collection ?? counter).startsWith('slack');
const { slack, products } = Object.groupBy(surroundings, (line) => (isOfSlack(line) ? 'slack' : 'products'));
write(`${name}.jsonl`, [...readStore(), ...readQueues()]);
write(`${name}-slack.jsonl`, slack);
write(`${name}-products.jsonl`, products);
process.stdout.write(`deployedAt: ${new Date(now).toISOString()}\n`);

function readStore() {
  const isPresent = `live = 1 AND (expires_at IS NULL OR expires_at > ${now})`;
  return select(database, `SELECT * FROM kvs_row WHERE ${isPresent} ORDER BY space, key`).map((row) => {
    const { space, key, expires_at: expiresAt } = row;
    const value = JSON.parse(row.value.replaceAll(sandbox.signingSecret, 'made-up-signing-secret'));
    if (space === SECRETS) return { secret: key, value };
    if (entityOf(space) !== undefined) return { entity: entityOf(space), key, value };
    return { key, value, ttlSeconds: expiresAt === null ? undefined : secondsUntil(expiresAt) };
  });
}

function readQueues() {
  const { consumers } = readManifest();
  const waiting = `SELECT * FROM forge_work WHERE kind = 'consumer' AND status = 'waiting' ORDER BY turn`;
  return select(database, waiting).map((row) => ({
    queue: consumers.find(({ key }) => key === row.module)?.queue,
    task: JSON.parse(row.body).body,
    delayInSeconds: secondsUntil(row.due_at),
  }));
}

/** What Jira, Confluence, Slack, and Forge have that a new site of the same world doesn't. */
async function readSurroundings() {
  const folder = mkdtempSync(join(tmpdir(), 'baton-dump-'));
  const newSite = join(folder, 'site.sqlite');
  await (await createSandbox({ database: newSite, world: sandbox.world, prepare: false })).close();
  const documents = `SELECT collection, id, value FROM document WHERE collection NOT LIKE 'sandbox%' ORDER BY position`;
  const seeded = new Set(select(newSite, documents).map((row) => JSON.stringify(row)));
  const counters = 'SELECT name, value FROM counter';
  const seededCounts = new Map(select(newSite, counters).map((row) => [row.name, row.value]));
  rmSync(folder, { recursive: true });
  return [
    ...select(database, documents)
      .filter((row) => !seeded.has(JSON.stringify(row)))
      .map((row) => ({ ...row, value: JSON.parse(row.value) })),
    ...select(database, counters)
      .map((row) => ({ counter: row.name, value: row.value - (seededCounts.get(row.name) ?? 0) }))
      .filter(({ value }) => value > 0),
  ];
}

function secondsUntil(at: number): number {
  return Math.max(0, Math.ceil((at - now) / 1_000));
}

function select(file: string, sql: string) {
  const documents = openDocuments(file);
  const rows = documents.database.prepare(sql).all();
  documents.close();
  return rows;
}

/** Refuses to replace a file, because released samples never change. */
function write(file: string, lines: readonly object[] = []): void {
  const text = lines.map((line) => `${JSON.stringify(line)}\n`).join('');
  writeFileSync(join(import.meta.dirname, file), text, { flag: 'wx' });
}
