import { describe, expect, it, onTestFinished } from 'vitest';
import { watchStore } from '../../../bench/load';
import type { SandboxOptions } from '../../../sandbox/model';
import { openMacro } from '../../support/sign-offs';
import { accepted, openStory, PEOPLE, RETURN_POLICY as place, step } from '../../support/story';

const DEV = PEOPLE.dev.accountId;
const APPROVED = 'Version 1 is approved';
const DEFERRED = 'Many people are reading this page | To see whether it’s approved, reload the page in a minute.';

async function repeat<T>(count: number, view: () => Promise<T>): Promise<T[]> {
  const results: T[] = [];
  while (results.length < count) results.push(await view());
  return results;
}

async function givenApprovedPage(options?: SandboxOptions) {
  const story = await openStory(options);
  const { sandbox } = story;
  onTestFinished(() => sandbox.close());
  await story.define('One', [step(['ben'])], { terms: { undoMinutes: 0 } });
  await story.start('One', { place });
  await story.decide('ben', 'approve', { place });
  await story.settle(1);
  const nextMinute = () => sandbox.travel(60_000 - (sandbox.clock.now() % 60_000));
  await nextMinute();
  return {
    story,
    sandbox,
    nextMinute,
    title: async () => (await sandbox.byline(place.id, DEV)).title,
    crowdMacro: () => repeat(30, () => openMacro(story, 'cleo')),
    edit: () => story.editPage(place.id, PEOPLE.ada.accountId, { text: 'Sixty days.' }),
  };
}

describe('a status in a crowd', () => {
  it('is neutral and reads nothing after 30 views, until the next minute', async () => {
    const { story, title, nextMinute } = await givenApprovedPage();
    expect(await repeat(30, title)).toEqual(Array(30).fill('Approved'));
    const store = watchStore(story);

    expect([await title(), store.readUnits]).toEqual([undefined, 0]);
    await nextMinute();
    expect(await title()).toBe('Approved');
  });

  it('gives way on a work item too, but not in its panel or on another subject', async () => {
    const { story, sandbox, title } = await givenApprovedPage();
    await story.start('One');

    const lozenges = await repeat(31, () => sandbox.issueStatus('SHOP-1', DEV));

    expect(lozenges.indexOf(undefined)).toBe(30);
    expect([(await story.approval('ada')).state, await title()]).toEqual(['pending', 'Approved']);
  });

  it('is counted apart for each sandbox and each process', async () => {
    const [one, two] = [await givenApprovedPage(), await givenApprovedPage({ processes: 2 })];
    await repeat(31, one.title);

    expect((await repeat(61, two.title)).indexOf(undefined)).toBe(60);
    expect(await one.sandbox.byline(place.id, DEV, { isRefresh: true })).toMatchObject({ title: 'Approved' });
  });
});

describe('the macro in a crowd', () => {
  it.each(['licensed', 'unlicensed', 'anonymous'] as const)(
    'costs nothing until a reader asks: %s',
    async (accountType) => {
      const { story, crowdMacro } = await givenApprovedPage();
      await crowdMacro();
      const store = watchStore(story);

      const { lines, points, version, listen } = await openMacro(story, 'dev', { accountType, listens: true });

      expect([lines, points, store.readUnits, version, listen]).toEqual([[DEFERRED], 0, 0, undefined, undefined]);
      expect((await openMacro(story, 'dev', { accountType, isSelected: true })).lines[0]).toContain(APPROVED);
    },
  );

  it('replaces the old state when a poll gives way, and keeps the version on screen', async () => {
    const { story, edit, nextMinute } = await givenApprovedPage();
    const { version } = await openMacro(story, 'dev');
    await edit();
    await nextMinute();

    const polls = await repeat(16, () => openMacro(story, 'dev', { version, pageVersion: 1 }));

    expect(polls.filter(({ hasChanged }) => hasChanged)).toHaveLength(15);
    expect(polls.at(-1)).toMatchObject({ lines: [DEFERRED], view: { pageVersion: 1 } });
    expect(polls.at(-1)?.version).toBeUndefined();
  });

  it('counts polls that find no change', async () => {
    const { story } = await givenApprovedPage();
    const { version } = await openMacro(story, 'dev');

    const polls = await repeat(30, () => openMacro(story, 'dev', { version }));

    expect(polls.flatMap(({ lines }) => lines)).toEqual([DEFERRED]);
  });

  it.each(['licensed', 'unlicensed'] as const)(
    'doesn’t mistake a later edit for the text on screen: %s',
    async (accountType) => {
      const { story, crowdMacro, edit, nextMinute } = await givenApprovedPage();
      await crowdMacro();
      const { view } = await openMacro(story, 'dev', { accountType });
      const show = () => openMacro(story, 'dev', { accountType, isSelected: true, deferredAt: view?.deferredAt });
      expect((await show()).lines[0]).toContain(APPROVED);

      await nextMinute();
      await edit();

      expect((await show()).lines[0]).toContain('This page was edited after you opened it');
    },
  );

  it('is still exported', async () => {
    const { sandbox, crowdMacro } = await givenApprovedPage();
    await crowdMacro();

    const exported = await sandbox.exportMacro({ id: place.id, exportType: 'pdf', accountId: DEV });

    expect(JSON.stringify(exported)).toContain(APPROVED);
  });
});

it('tells Health of each minute in which the store refused reads, with one write from each process', async () => {
  const { story, sandbox, title, nextMinute } = await givenApprovedPage({ processes: 2 });
  const minutes = async () => accepted(await story.admin('health/figures')).day.calls.storeLimitMinutes;
  const { installationId } = sandbox.world.site;
  const callStore = (path: string, body: object) => sandbox.kvs.handle(installationId, `/api/v1/${path}`, body);
  expect(await minutes()).toBeUndefined();
  await callStore('set', { key: 'large', value: 'x'.repeat(200_000) });
  await repeat(200, () => callStore('get', { key: 'large' }));

  expect(await repeat(6, title)).toEqual(Array(6).fill(undefined));
  await nextMinute();

  expect(JSON.stringify(sandbox.kvs.dump(installationId)).match(/storeLimitAt/g)).toHaveLength(2);
  expect(await minutes()).toBe(1);
  await story.hours(4);
  expect(await minutes()).toBe(1);
});
