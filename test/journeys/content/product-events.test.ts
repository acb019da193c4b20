import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { z } from 'zod';
import type { ProductEvent } from '../../../sandbox/twin';
import { readContract } from '../../support/contracts';
import { choicesOf, wordsOf } from '../../support/slack-reading';
import { openStory, PEOPLE, SHOP_1_NAME, SHOP_2 } from '../../support/story';

const event = z.looseObject({ eventType: z.string() });
const sample = z.union([z.object({ payload: event }).transform(({ payload }) => payload), event]);
const file = z.looseObject({ samples: z.array(sample).default([]), examples: z.array(sample).default([]) });

const files = ['jira.samples', 'confluence.official-examples', 'confluence.derived-samples'].map((name) =>
  readContract(`atlassian/forge-events/${name}.json`),
);
const samples: ProductEvent[] = files.flatMap((each) => {
  const { samples: some, examples } = file.parse(each ?? {});
  return [...some, ...examples];
});

const without = (value: object, key: string) =>
  Object.fromEntries(Object.entries(value).filter(([name]) => name !== key));

/** Returns the whole event, a bare one, and a copy without each top-level or nested property in turn. */
function variantsOf(whole: ProductEvent): ProductEvent[] {
  const { eventType, ...rest } = whole;
  const isObject = (value: unknown) => typeof value === 'object' && value !== null && !Array.isArray(value);
  const outer = Object.keys(rest).map((key) => ({ eventType, ...without(rest, key) }));
  const inner = Object.entries(rest).flatMap(([key, value]) =>
    isObject(value)
      ? Object.keys(value as object).map((name) => ({ ...whole, [key]: without(value as object, name) }))
      : [],
  );
  return [whole, ...outer, ...inner, { eventType }];
}

const manifest = z.looseObject({ modules: z.looseObject({}) });

/** The manifest with one trigger that receives every event of the samples. */
function subscribedToAll(): string {
  const own = manifest.parse(parse(readFileSync('manifest.yml', 'utf8')));
  const events = [...new Set(samples.map(({ eventType }) => eventType))];
  const trigger = [{ key: 'everything', function: 'product-events', events }];
  return stringify({ ...own, modules: { ...own.modules, trigger } });
}

it.skipIf(files.includes(undefined))('handles every official event sample with any part missing', async () => {
  const { sandbox, start } = await openStory({ manifest: subscribedToAll() });
  await start('Release approval');
  // The hourly job writes its own rows meanwhile.
  const stored = () =>
    sandbox.kvs.dump(sandbox.world.site.installationId).filter(({ entity }) => entity === 'approval');
  const before = stored();
  function countedThisMinute(): number {
    const pace = sandbox.kvs.dump(sandbox.world.site.installationId).find(({ key }) => key === 'events:pace');
    const { minute, count } = Object(pace?.value);
    return minute === Math.floor(sandbox.clock.now() / 60_000) ? count : 0;
  }
  const observed = () =>
    JSON.stringify(
      sandbox.kvs.dump(sandbox.world.site.installationId).filter(({ key }) => key.startsWith('observed:')),
    );

  for (const each of samples) {
    const variants = variantsOf(each);
    const [from, observedBefore] = [sandbox.invocations().length, observed()];
    // The store limits the number of reads per minute.
    sandbox.clock.advance(60_000);
    for (const variant of variants) sandbox.event('jira', variant);
    await sandbox.drain();

    const handled = sandbox
      .invocations()
      .slice(from)
      .filter((invocation) => invocation.function === 'product-events');
    expect.soft(handled.length, each.eventType).toBe(variants.length);
    expect.soft(handled.filter(({ outcome }) => outcome !== 'returned')).toEqual([]);
    // The only writes are the count of events, and the site check's record that events arrive, once in 15 minutes.
    const writes = handled.reduce((sum, { kvs }) => sum + kvs.writes, 0);
    expect.soft(writes - countedThisMinute(), each.eventType).toBe(observed() === observedBefore ? 0 : 1);
  }

  expect(samples.length).toBeGreaterThan(25);
  expect(stored()).toEqual(before);
});

it('cancels the approvals of a deleted work item once, even if the event arrives twice', async () => {
  const story = await openStory();
  await story.start('Release approval', { place: SHOP_2 });
  await story.start('Release approval');
  story.sandbox.faults.add([{ at: 'event:avi:jira:deleted:issue', kind: 'duplicate' }]);

  story.sandbox.jira.delete('SHOP-1', PEOPLE.ada.accountId);
  await story.settle();

  for (const person of ['ben', 'cleo'] as const) {
    expect(story.messages(person).map(choicesOf)).toEqual([['approve', 'reject'], []]);
    expect(wordsOf(story.message(person))).toContain(`Cancelled: ${SHOP_1_NAME}`);
  }
  expect(story.headlines('ada')).toEqual(['Cancelled: SHOP-1']);
  const closed = story.audited().filter((entry) => JSON.stringify(entry).includes('approval.closed'));
  expect(closed).toMatchObject([{ actor: 'system' }]);
});
