import { readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import type { SpaceRows } from '../../../src/app/contract';
import { DAY_MS } from '../../../src/base/shared/durations';
import { openApi } from '../../support/api-client';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type Place, RETURN_POLICY, SHOP_1, step } from '../../support/story';
import { askWorkflowRule, type Site, type State, SURFACES } from '../../support/subject-surfaces';

const { ada, cleo } = PEOPLE;
const PLACES = [SHOP_1, RETURN_POLICY];
const ANSWER_DAYS = 2;
const BACKGROUND_MODULES = ['function', 'trigger', 'consumer', 'scheduledTrigger', 'preUninstall'];

afterEach(() => void vi.useRealTimers());

it('knows of each module in the manifest whether it shows a subject’s state', () => {
  const { modules } = z
    .object({ modules: z.record(z.string(), z.array(z.object({ key: z.string() }))) })
    .parse(parse(readFileSync('manifest.yml', 'utf8')));
  const keys = Object.entries(modules).flatMap(([type, ofType]) =>
    BACKGROUND_MODULES.includes(type) ? [] : ofType.map(({ key }) => key),
  );

  expect(Object.keys(SURFACES).sort()).toEqual(keys.sort());
});

/** Policy is valid for 30 days, and is renewed 10 days before that. The work item and the page live the same life. */
async function openLife() {
  const story = await openStory();
  const { sandbox } = story;
  const deadline = { dueInMinutes: ANSWER_DAYS * 24 * 60, onExpiry: 'expire' };
  const definitionId = await story.define('Policy', [step(['ben'], { deadline })], {
    terms: {
      changes: { onChange: 'mark' },
      validity: { days: 30, renewDaysBefore: 10 },
      onApproved: [{ type: 'add-label', label: 'approved' }],
    },
  });
  accepted(await story.admin('direct/save', { isOn: true, details: [], watched: [] }));
  const site: Site = { story, definitionId, api: await openApi(story, { days: 365 }) };
  let approvedAt = 0;

  async function onBoth(act: (place: Place) => Promise<unknown>): Promise<void> {
    for (const place of PLACES) {
      sandbox.clock.advance(1_000);
      await act(place);
      await sandbox.drain();
    }
  }

  const requestId = () => `at-${sandbox.clock.now()}`;

  return {
    story,
    onBoth,

    async approve(): Promise<void> {
      await onBoth(async (place) => accepted(await story.decide('ben', 'approve', { place })));
      approvedAt = sandbox.clock.now();
    },

    askCleoDirectly: () =>
      onBoth(async (place) => {
        const chosen = [{ step: 0, people: [cleo.accountId] }];
        const input = { definitionId: 'def-direct', chosen, requestId: requestId() };
        accepted(await story.at(place, 'approvals/start', 'ada', input));
      }),

    /** Counts from the last approval. */
    async reachDay(day: number): Promise<void> {
      sandbox.clock.advance(approvedAt + day * DAY_MS - sandbox.clock.now());
      await story.settle(6);
    },

    async expectEverywhere(moment: string, state: State): Promise<void> {
      // Searches lag behind.
      await story.settle(1);
      // The front end's texts read the clock. The sandbox can't run its queues while that stands still.
      vi.setSystemTime(sandbox.clock.now());
      const shown: Record<string, string> = {};
      for (const [name, read] of Object.values(SURFACES).flatMap((surfaces) => Object.entries(surfaces)))
        for (const place of PLACES) {
          const answer = await read(site, place);
          if (answer !== undefined) shown[`${name}, ${place.kind}`] = answer;
        }
      vi.useRealTimers();
      // The rule comes last, because it corrects records that are behind.
      const byRule = await askWorkflowRule(site);
      const holds = state === 'approved' ? 'holds' : 'doesn’t hold';
      const differing = Object.entries(shown).filter(([, answer]) => answer !== byRule && answer !== holds);
      expect.soft({ moment, byRule, differing }).toEqual({ moment, byRule: state, differing: [] });
    },

    /** The lozenge, the byline, and the first lines of the macro's export. */
    async labels(): Promise<readonly (string | undefined)[]> {
      const adf = await sandbox.exportMacro({ id: RETURN_POLICY.id, exportType: 'pdf', accountId: ada.accountId });
      return [
        (await sandbox.issueStatus('SHOP-1', ada.accountId))?.label,
        (await sandbox.byline(RETURN_POLICY.id, ada.accountId)).title,
        /"text":"([^"]*)"/.exec(JSON.stringify(adf))?.[1],
      ];
    },

    /** Ada's messages about the work item and the page, from the next one on. */
    watchNotices() {
      const before = story.messages('ada').length;
      return () => story.messages('ada').slice(before).map(wordsOf);
    },
  };
}

it('shows what the workflow rule answers on every surface, through the life of a work item and a page', async () => {
  const { story, onBoth, approve, askCleoDirectly, reachDay, expectEverywhere, labels, watchNotices } =
    await openLife();
  const requestAgain = () => onBoth(async (place) => accepted(await story.act('ada', { type: 'restart' }, place)));
  const acceptDirectly = () => onBoth(async (place) => accepted(await story.decide('cleo', 'approve', { place })));

  await onBoth((place) => story.start('Policy', { place }));
  await expectEverywhere('requested', 'pending');
  await approve();
  await expectEverywhere('approved', 'approved');

  await story.editItem(SHOP_1.id, ada.accountId, { summary: 'Release on Friday' });
  await story.editPage(RETURN_POLICY.id, ada.accountId, { text: 'Sixty days.' });
  await expectEverywhere('edited', 'outdated');
  await requestAgain();
  await expectEverywhere('requested after the edit', 'pending');
  await approve();

  await askCleoDirectly();
  await expectEverywhere('with an open direct request', 'approved');
  await acceptDirectly();

  await reachDay(20);
  await expectEverywhere('with an open renewal', 'approved');
  expect.soft(await labels()).toEqual(Array(3).fill('Approved, renewal open'));
  await approve();
  await expectEverywhere('renewed', 'approved');

  await reachDay(20);
  const afterSilence = watchNotices();
  await reachDay(21 + ANSWER_DAYS);
  await expectEverywhere('after an unanswered renewal', 'approved');
  const staysApproved = expect.stringMatching(/The current approval is valid until <!date/);
  expect.soft(afterSilence().filter((words) => words.startsWith('Expired'))).toEqual([staysApproved, staysApproved]);
  expect.soft(actionsOf(story.message('ada'))).toContain('request-again');
  await reachDay(30);
  await expectEverywhere('lapsed after an unanswered renewal', 'lapsed');
  expect.soft(afterSilence().join()).not.toContain('is valid until');
  await requestAgain();
  await approve();

  await reachDay(20);
  await reachDay(29);
  await requestAgain();
  await expectEverywhere('with a renewal that was requested again', 'approved');
  await reachDay(30);
  await expectEverywhere('lapsed with an open renewal', 'lapsed');
  await approve();
  await expectEverywhere('renewed late', 'approved');

  await reachDay(20);
  await onBoth(async (place) => accepted(await story.decide('ben', 'reject', { place, comment: 'Too long.' })));
  await askCleoDirectly();
  await acceptDirectly();
  await expectEverywhere('rejected, with an accepted direct request', 'rejected');
  const direct = (await story.look(RETURN_POLICY)).approvals.filter(({ isDirect }) => isDirect);
  expect.soft(direct.map(({ isBesideDefinition }) => isBesideDefinition)).toEqual([true, true]);
  const afterRejection = watchNotices();
  await reachDay(30);
  await reachDay(31);
  await expectEverywhere('rejected, after the validity', 'rejected');
  const { rows } = accepted(await story.inSpace<SpaceRows>('space-approvals', 'space/approvals', 'ada'));
  expect.soft(rows.find(({ state }) => state === 'rejected')?.approved).toMatchObject({ version: 2 });
  expect(afterRejection()).toEqual([]);
});
