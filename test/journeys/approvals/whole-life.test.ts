import { readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import type { SpaceRows } from '../../../src/app/contract';
import { DAY_MS } from '../../../src/base/shared/durations';
import { pagesWithoutApproval } from '../../../static/app/src/space/existing/search';
import { openApi } from '../../support/api-client';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type Place, RETURN_POLICY, SHOP_1, step } from '../../support/story';
import { askWorkflowRule, findsPage, loadSpace, type Site, type State, SURFACES } from '../../support/subject-surfaces';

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
async function openLife(onExpiry = 'expire') {
  const story = await openStory();
  const { sandbox } = story;
  const deadline = { dueInMinutes: ANSWER_DAYS * 24 * 60, onExpiry };
  const definitionId = await story.define('Policy', [step(['ben'], { deadline })], {
    terms: {
      changes: { onChange: 'mark' },
      validity: { days: 30, renewDaysBefore: 10 },
      onApproved: [{ type: 'add-label', label: 'approved' }],
      onRejected: [{ type: 'add-label', label: 'declined' }],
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

  /** Open has every open request, each count equals its rows, and the page isn't among those without an approval. */
  async function expectSpaceCounts(moment: string): Promise<void> {
    const { rows, summary } = await loadSpace(story, { withSummary: true });
    const { approvals } = await story.look(RETURN_POLICY);
    const listed: Record<string, number> = {};
    for (const show of ['approved', 'open', 'outdated', 'lapsed'])
      listed[show] = (await loadSpace(story, { show })).rows.length;
    const { pages: _, ...counts } = summary?.counts ?? {};

    expect
      .soft({
        moment,
        open: listed.open,
        counts: Object.fromEntries(Object.entries(counts).map(([show, count]) => [show, Object(count).value])),
        hasPagesToRequest: summary?.hasPagesToRequest,
        hasNoApproval: await findsPage(story, pagesWithoutApproval(summary?.space.key ?? ''), RETURN_POLICY.id),
      })
      .toEqual({
        moment,
        open: approvals.filter(({ state }) => state === 'pending').length,
        counts: listed,
        hasPagesToRequest: rows.some(({ state, open }) => (state === 'outdated' || state === 'lapsed') && !open),
        hasNoApproval: false,
      });
  }

  return {
    story,
    onBoth,

    async setArchived(archived: boolean): Promise<void> {
      accepted(await story.admin('definitions/archive', { id: definitionId, archived }));
      await story.settle(2);
    },

    hasRejectionLabel: () =>
      PLACES.map(({ id }) => (sandbox.jira.workItem(id) ?? sandbox.confluence.page(id))?.labels.includes('declined')),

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
      await expectSpaceCounts(moment);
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
  const {
    story,
    onBoth,
    approve,
    askCleoDirectly,
    reachDay,
    expectEverywhere,
    labels,
    watchNotices,
    setArchived,
    hasRejectionLabel,
  } = await openLife();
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
  expect.soft(hasRejectionLabel()).toEqual([true, true]);
  const direct = (await story.look(RETURN_POLICY)).approvals.filter(({ isDirect }) => isDirect);
  expect.soft(direct.map(({ isBesideDefinition }) => isBesideDefinition)).toEqual([true, true]);
  const afterRejection = watchNotices();
  await reachDay(30);
  await reachDay(31);
  await expectEverywhere('rejected, after the validity', 'rejected');
  const { rows } = accepted(await story.inSpace<SpaceRows>('space-approvals', 'space/approvals', 'ada'));
  expect.soft(rows.find(({ state }) => state === 'rejected')?.approved).toMatchObject({ version: 2 });
  expect(afterRejection()).toEqual([]);

  // No workflow rule can use an archived definition, so the direct requests give the state.
  await setArchived(true);
  expect
    .soft(await labels())
    .toEqual(['Approved (direct request)', 'Approved (direct request)', expect.not.stringMatching(/rejected/i)]);
  for (const place of PLACES) {
    const { approvals, earlier = [] } = await story.look(place);
    const cards = approvals.filter(({ id }) => !earlier.includes(id));
    expect
      .soft(new Set(cards.map(({ isDirect, isBesideDefinition }) => isDirect && !isBesideDefinition)))
      .toEqual(new Set([true]));
  }
  const rowsAfter = (await loadSpace(story)).rows;
  expect.soft(new Set(rowsAfter.map(({ definition }) => definition.id))).toEqual(new Set(['def-direct']));
  expect.soft(await story.search('batonState = accepted', ada.accountId)).toEqual([SHOP_1.id]);
  expect.soft(await findsPage(story, 'batonPageState = accepted', RETURN_POLICY.id)).toBe(true);
  expect.soft(story.sandbox.jira.workItem(SHOP_1.id)?.appFields['Baton approval']).not.toMatch(/rejected/i);
  await setArchived(false);
  await expectEverywhere('with the definition restored', 'rejected');
});

it('runs the actions of a deadline’s rejection only once the approval before the renewal has ended', async () => {
  const { story, onBoth, approve, reachDay, expectEverywhere, hasRejectionLabel, watchNotices } =
    await openLife('reject');
  await onBoth((place) => story.start('Policy', { place }));
  await approve();

  await reachDay(20);
  const afterSilence = watchNotices();
  await reachDay(21 + ANSWER_DAYS);
  await expectEverywhere('after the deadline has rejected the renewal', 'approved');
  expect.soft(hasRejectionLabel()).toEqual([false, false]);
  expect.soft(afterSilence().join()).toContain('The current approval is valid until');
  expect.soft(afterSilence().join()).not.toContain('declined');
  expect
    .soft(JSON.stringify(story.sandbox.jira.workItem(SHOP_1.id)?.comments))
    .toContain(
      'Nobody objected to this renewal, so it doesn’t end the earlier approval. Baton skipped the actions that follow a rejection.',
    );

  await reachDay(29);
  await onBoth(async (place) => accepted(await story.act('ada', { type: 'restart' }, place)));
  await reachDay(30);
  expect.soft(hasRejectionLabel()).toEqual([false, false]);
  await reachDay(30 + ANSWER_DAYS);
  await expectEverywhere('after the deadline has rejected a renewal past the validity', 'lapsed');
  expect(hasRejectionLabel()).toEqual([true, true]);
});
