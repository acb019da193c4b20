import { globSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { ENTITIES, type EntityName } from '../../src/base/ports';
import { toExternalId } from '../../src/base/shared/brand';
import { createPersonalData } from '../../src/features/privacy/personal-data';
import { fakeClock, fakeIds, fakeLog, fakeQueue } from '../support/fake-ports';
import { createMemoryStore } from '../support/memory-store';
import { readLines } from './fixtures';

/** Each whole site has a file of its Slack messages beside it. */
const SITES = globSync(join(import.meta.dirname, '*-slack.jsonl')).map((file) => basename(file, '-slack.jsonl'));

/** The sandbox's accounts, Slack users other than the app's own, and direct message conversations. */
const PERSONAL_ID = /712020:[a-z]+(?:-[0-9a-f]+){4}|\bU0(?!BATON)[A-Z0-9]{7}\b|\bD\d{9}\b/g;

/** Expires after seven days, as plain keys do after theirs. */
const EXPIRING: EntityName = 'request';

it.each(SITES)('leaves no ID of anyone in the site "%s" once everyone is erased', async (site) => {
  const [clock, queue] = [fakeClock(), fakeQueue()];
  const store = createMemoryStore({ clock });
  const lasting = ENTITIES.filter((entity) => entity !== EXPIRING);
  for (const line of readLines(`${site}.jsonl`)) {
    if (!('entity' in line) || line.key === 'personal-data') continue;
    const entity = lasting.find((each) => each === line.entity);
    if (entity !== undefined) await store.createEntity(entity, line.key, line.value);
  }
  const traces = () =>
    lasting.flatMap((entity) =>
      [...store.all(entity)].flatMap(
        (row) =>
          JSON.stringify(row)
            .match(PERSONAL_ID)
            ?.map((id) => `${entity} ${row[0]}: ${id}`) ?? [],
      ),
    );
  expect(traces()).not.toEqual([]);
  const privacy = createPersonalData({
    addressErased: async () => {},
    store,
    clock,
    queue,
    ids: fakeIds(),
    log: fakeLog(),
    secrets: [],
    reportAccounts: async (accounts) => accounts,
  });

  await privacy.startOrResume();
  // An approver without an account can have a Slack user too.
  for (const [, address = ''] of JSON.stringify([...store.all('notification')]).matchAll(
    /"recipient":"mailto:([^"]+)"/g,
  ))
    await privacy.eraseAddress(toExternalId(address));
  for (let next = queue.tasks.shift(); next !== undefined; next = queue.tasks.shift()) {
    clock.advance(30_000);
    await privacy.runStep(Number(next.task.version));
  }

  expect(traces()).toEqual([]);
});
