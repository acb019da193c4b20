import { expect, it } from 'vitest';
import { parseStored, toStored } from '../../src/approvals/definition/definition-codec';
import { parseKeptVersion } from '../../src/approvals/definition/kept-versions';
import { approval } from '../../src/approvals/schema/approval-schema';
import { approvalCodec } from '../../src/approvals/store/store';
import { createSubjectIndex } from '../../src/approvals/store/subject-index';
import { assignment } from '../../src/assignments/schema/assignment-schema';
import { scheduleRecord } from '../../src/assignments/schema/schedule-schema';
import { createBundles } from '../../src/assignments/slack/bundles/bundles';
import { assignmentCodec } from '../../src/assignments/store/store';
import { ENTITIES, type EntityName } from '../../src/base/ports';
import { createAudit, toAuditWrite } from '../../src/base/runtime/audit';
import { toAccountId, toApprovalId, toPersonId } from '../../src/base/shared/brand';
import { asRecord } from '../../src/base/shared/parse';
import { createPreferences } from '../../src/messaging/delivery/preferences';
import { createNotificationStore } from '../../src/messaging/delivery/store';
import { parseSecrets, toStoredSecrets } from '../../src/messaging/workspaces/model';
import { DEFAULT_SETTINGS } from '../../src/messaging/workspaces/settings';
import { createDelegations } from '../../src/site/people/delegations';
import { parseEnd, toEndWrite } from '../../src/site/people/links';
import { fakeClock, noWait } from '../support/fake-ports';
import { createMemoryStore, type MemoryStore } from '../support/memory-store';
import { type Line, readLines, type Value } from './fixtures';
import { membersWithoutExample } from './members';

/**
 * Records written by commit 26606d9, which must stay readable for as long as Baton exists. They were selected
 * from its journeys and simulations to cover every union member, enum value and optional member that occurred.
 * Add new shapes as new lines; never change existing ones.
 * `upgrade.jsonl` was written by commit e43797b3, `running.jsonl` by dcd7f67d, `busy.jsonl` by 7c39e691,
 * and `notices.jsonl` by 5bcd8685, as were a shift's reminder and an offer's closing email in `records.jsonl`.
 * Commit bdcd8190 wrote `waiting.jsonl`, and `more-records.jsonl` was selected from its runs to cover what those lack.
 * `members.jsonl` comes from runs of version 0.5.0. From its line 66 on, members that no run wrote were added by hand.
 * Commit 8699ac95a wrote `asking.jsonl`, version 0.6.0 `editing.jsonl`, and version 0.7.0 `titles.jsonl`.
 * Commit ed446db0a wrote `daily.jsonl`, and lines 266 to 271 of `more-records.jsonl` were selected from its journeys.
 * Version 0.8.0 wrote `objections.jsonl`, commit 9d9a767aa `refusals.jsonl`, and version 0.9.0 `obstacles.jsonl`.
 * Commit a6395bc01 wrote `defaults.jsonl`, and version 0.10.0 `zones.jsonl`.
 */
const lines: readonly Line[] = [
  'records.jsonl',
  'site.jsonl',
  'upgrade.jsonl',
  'running.jsonl',
  'busy.jsonl',
  'notices.jsonl',
  'waiting.jsonl',
  'more-records.jsonl',
  'members.jsonl',
  'asking.jsonl',
  'editing.jsonl',
  'titles.jsonl',
  'daily.jsonl',
  'objections.jsonl',
  'refusals.jsonl',
  'obstacles.jsonl',
  'defaults.jsonl',
  'zones.jsonl',
].flatMap(readLines);

/** Opens the record with the current code and writes it back. */
type Rewrite = (store: MemoryStore, key: string, value: Value) => Promise<unknown>;

const rewrites: Partial<Record<EntityName, Rewrite>> = {
  async approval(store, key, value) {
    const { version, ...stored } = approvalCodec.parse(value);
    const next = { ...approvalCodec.write({ ...stored, version }), version: version + 1 };
    await store.commit([{ entity: 'approval', key, value: next, ifVersion: version }]);
  },
  async assignment(store, key, value) {
    const stored = assignmentCodec.parse(value);
    const next = { ...assignmentCodec.write(stored), version: stored.version + 1 };
    await store.commit([{ entity: 'assignment', key, value: next, ifVersion: stored.version }]);
  },
  async definition(store, key, value) {
    const { definition, state } = parseStored(value);
    const next = { ...definition, version: definition.version + 1 };
    await store.commit([{ entity: 'definition', key, value: toStored(next, state), ifVersion: definition.version }]);
  },
  async link(store, key, value) {
    const end = parseEnd(key, value);
    await store.commit([toEndWrite(end, end.link)]);
  },
  async preference(store, key) {
    const preferences = createPreferences({ store });
    const present = await preferences.loadVersioned(toAccountId(key));
    if (present !== undefined) await preferences.replace(toAccountId(key), present);
  },
  async notification(store, key, value) {
    const notifications = createNotificationStore(store);
    await notifications.replace(notifications.parse(key, value));
  },
  async delegation(store, key) {
    const [rules = []] = (
      await createDelegations({ store, clock: fakeClock(), ids, correlation: 'c-1' }).loadRules([toPersonId(key)])
    ).values();
    for (const { person, createdAt, createdBy, ...draft } of rules) {
      await createDelegations({ store, clock: fakeClock(createdAt), ids, correlation: 'c-1' }).save(
        person,
        draft,
        createdBy,
      );
    }
  },
};
const ids = { next: (prefix: string) => `${prefix}-new` };

/**
 * An unchecked click becomes a submission. A delegation can't be saved again unchanged if it names an address, or has
 * been ended or announced. Both are tested below.
 */
const isMigrated = (name: string, value: Value): boolean =>
  name === 'approval'
    ? Object(value.data).submitted === undefined && approvalCodec.parse(value).submitted !== undefined
    : name === 'delegation' && /mailto:|"endedBy"|"toldIn"/.test(JSON.stringify(value));

it('turns an unchecked click in an open step into a submission that survives a rewrite', () => {
  const unchecked = recordsOf('approval').filter(({ value }) => isMigrated('approval', value));
  expect(unchecked).not.toEqual([]);
  for (const { value } of unchecked) {
    const stored = approvalCodec.parse(value);
    const { at, event } = Object(value.data).owed[0];

    expect(stored.submitted).toMatchObject([
      { receivedAt: at, command: { by: event.by, kind: event.kind, seen: event.basis } },
    ]);
    expect(stored.state.steps[event.step]?.approvers.filter(({ decision }) => decision !== undefined)).toEqual([]);
    expect(approvalCodec.parse({ ...approvalCodec.write(stored), version: stored.version })).toEqual(stored);
  }
});

it('keeps a delegation that names an email address, or has been ended or announced', async () => {
  const kept = recordsOf('delegation').filter(({ value }) => isMigrated('delegation', value));
  expect(kept).not.toEqual([]);
  for (const { key, value } of kept) {
    const { store } = storeWith('delegation', key, value);
    const found = await createDelegations({ store, clock: fakeClock(), ids, correlation: 'c-1' }).loadRules([
      toPersonId(key),
    ]);

    expect(found.get(toPersonId(key))).toMatchObject(Object(value.data).rules);
  }
});

/** A rewrite drops an approval's `lostAccess` and an approver's `wasCleared`, which nothing reads. It also renames. */
function asRewritten(data: unknown): unknown {
  const renamed = JSON.stringify(data)
    .replaceAll('"barred":', '"ineligible":')
    .replaceAll('"isDormant":', '"isSuspended":');
  return JSON.parse(renamed, (key, member) => {
    if (key === 'notRenewed' && member === 'succeeded') return 'has-successor';
    return ['lostAccess', 'wasCleared'].includes(key) ? undefined : member;
  });
}

/** A run on existing pages and a kept version are stored among the definitions, and a bundle among the assignments. */
const OTHER_KINDS = /^(existing-|def-.*#|bdl-)/;

it.each(Object.entries(rewrites))('loses no data when rewriting any stored %s', async (name, rewrite) => {
  const records = recordsOf(name).filter(({ key, value }) => !isMigrated(name, value) && !OTHER_KINDS.test(key));
  expect(records.length).toBeGreaterThan(1);
  for (const { key, value } of records) {
    const { store, stored } = storeWith(name, key, value);

    await rewrite(store, key, value);

    // Every write recalculates when the record is next due.
    const { dueAt, ...lasting } = value;
    const { v: _format, ...data } = Object(name === 'approval' ? asRewritten(value.data) : value.data);
    // Held work that is hidden from Baton gets the sort key by which Health finds it.
    const { postponed, routing, search } = Object(data.assignment);
    const sortKey = postponed?.isHidden && routing && !search ? { since: 0 } : {};
    expect(stored(), key).toMatchObject({ ...lasting, ...sortKey, data, version: Number(value.version) + 1 });
    expect(typeof Object(stored()).dueAt, key).toBe(typeof dueAt);
  }
});

it.each(Object.entries({ approval, assignment }))('has an example of every member of a stored %s', (name, schema) => {
  const examples = recordsOf(name).flatMap(({ value }) => Object(asRewritten(value.data))[name] ?? []);

  expect(membersWithoutExample(schema, examples)).toEqual([]);
});

it('notices a nested member that has no example', () => {
  const withoutLastFile = (key: string, value: unknown) => (key === 'lastFile' ? undefined : value);
  const examples = recordsOf('approval').map(
    ({ value }) => JSON.parse(JSON.stringify(asRewritten(value.data), withoutLastFile)).approval,
  );

  expect(membersWithoutExample(approval, examples)).toEqual(['steps.approvers.decision.lastFile']);
});

it.each(ENTITIES)('can write back every stored %s as it was read, as an erasure does', async (entity) => {
  for (const { key, value } of recordsOf(entity)) {
    const { store, stored } = storeWith(entity, key, value);

    await store.commit([{ entity, key, value }]);

    expect(stored(), key).toMatchObject(value);
  }
});

it('reads every member of every stored bundle', async () => {
  const bundles = recordsOf('assignment').filter(({ key }) => key.startsWith('bdl-'));
  expect(bundles).not.toEqual([]);
  for (const { key, value } of bundles) {
    const { store } = storeWith('assignment', key, value);

    const stored = await createBundles({ store, clock: fakeClock(), correlation: 'test' }).records.load(key);

    expect(stored?.state, key).toMatchObject(Object(value.data).bundle);
  }
});

it('reads every member of every kept version of a definition', () => {
  const versions = recordsOf('definition').filter(({ value }) => value.state === 'version');
  expect(versions).not.toEqual([]);
  for (const { key, value } of versions) {
    const { data, ...row } = Object(value.data).row;
    const { v: _format, ...members } = data;

    const { definition, state } = parseKeptVersion(value);

    expect(toStored(definition, state), key).toMatchObject({ ...row, data: members });
  }
});

it('reads every member of every stored schedule', () => {
  expect(recordsOf('schedule')).not.toEqual([]);
  for (const { key, value } of recordsOf('schedule'))
    expect(scheduleRecord.parse(value).data, key).toMatchObject(asRecord(value.data));
});

it('reads every stored audit entry', async () => {
  for (const { key, value } of recordsOf('audit')) {
    const { store } = storeWith('audit', key, value);

    const [entry] = (await createAudit({ store }).read(String(value.record), [Number(value.sequence)])).values();

    const list = (['settings', 'export', 'assignment', 'repair', 'replay', 'message'] as const).find(
      (each) => each === value.list,
    );
    expect(entry && toAuditWrite({ ...entry, list }), key).toMatchObject({ entity: 'audit', key, value });
  }
});

it('keeps the approvals and handled changes of every stored subject', async () => {
  for (const { key, value } of recordsOf('subject').filter((each) => /^(page|work-item):/.test(each.key))) {
    const { store, stored } = storeWith('subject', key, value);
    const [kind, id = ''] = key.split(':');

    const subject = { kind: kind === 'page' ? ('page' as const) : ('work-item' as const), id };
    await createSubjectIndex({ store, wait: noWait }).register(subject, toApprovalId('apr-new'));

    const { v: _format, approvals, ...data } = Object(value.data);
    expect(stored(), key).toMatchObject({ data: { ...data, approvals: [...approvals, 'apr-new'] } });
  }
});

it('writes every stored Slack connection back unchanged', () => {
  const secrets = lines.flatMap((each) => ('secret' in each && each.secret === 'slack' ? [each.value] : []));
  expect(secrets.length).toBeGreaterThan(1);
  for (const value of secrets.map(asRecord)) {
    // A setting that is newer than the secret is added with its default.
    const settings = { ...DEFAULT_SETTINGS, ...asRecord(value.settings) };
    expect(toStoredSecrets(parseSecrets(value))).toEqual({ ...value, settings });
  }
});

const recordsOf = (name: string) => lines.flatMap((each) => ('entity' in each && each.entity === name ? [each] : []));

function storeWith(name: string, key: string, value: Value) {
  const store = createMemoryStore({ clock: fakeClock() });
  const entity = name as EntityName;
  store.seed(entity, key, value);
  return { store, stored: () => store.all(entity).get(key) };
}
