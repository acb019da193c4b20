import { describe, expect, it } from 'vitest';
import { OPERATIONS, type ProductOperation } from '../../../src/clients/atlassian/operations';
import { isPageEditForbidden, OBSTACLES } from '../../../src/site/subjects/core/writes/obstacles';
import type { Write } from '../../../src/site/subjects/core/writes/write';
import { PERMISSION_FOR } from '../../../src/site/subjects/writing/diagnose-work-item';
import { givenDesk } from '../../assignments/router/given-desk';
import { wordsOf } from '../../support/slack-reading';
import { accepted, type Place, RETURN_POLICY, SHOP_1, type Story, step } from '../../support/story';
import {
  failureNotices,
  HIGH_PRIORITY,
  openStrictRequest,
  SIGNED_OFF,
  shopItem,
  THANKS,
  TO_DONE,
} from '../../support/strict-site';
import { SITE_OBSTACLES, type SiteObstacle, WRONG_ACTIONS } from './obstacle-table';

/**
 * Crosses every write with every obstacle. For each pair, the work happens, or the right person reads the true cause
 * once. A day after the obstacle has gone, no mark or notice is untrue.
 */

/** The REST operations of each write. The stories below play every one of these writes. */
const WRITES: Record<Write['type'], readonly ProductOperation[]> = {
  property: ['set-property', 'set-app-field', 'add-page-property', 'edit-page-property'],
  comment: ['add-comment', 'edit-comment', 'add-page-comment', 'edit-page-comment'],
  'set-field': ['edit'],
  'add-label': ['add-page-label'],
  transition: ['transition'],
  'remove-label': ['remove-page-label'],
  assign: ['assign'],
};
/** An email, and a setting of the app. */
const NOT_ON_A_SUBJECT: readonly ProductOperation[] = ['notify', 'set-app-property'];

it('has a row for every write and every obstacle in the code', () => {
  const writeOperations = Object.entries(OPERATIONS).flatMap(([name, { isWrite }]) => (isWrite ? [name] : []));
  const codes = [...SITE_OBSTACLES.flatMap(({ code }) => code ?? []), ...WRONG_ACTIONS.map(([code]) => code)];

  expect(Object.keys(WRITES).sort()).toEqual(Object.keys(PERMISSION_FOR).sort());
  expect([...Object.values(WRITES).flat(), ...NOT_ON_A_SUBJECT].sort()).toEqual(writeOperations.sort());
  expect(new Set(SITE_OBSTACLES.flatMap(({ stops }) => stops))).toEqual(new Set(Object.keys(WRITES)));
  expect(new Set(codes)).toEqual(new Set(OBSTACLES));
});

const placeOf = ({ kind }: Pick<SiteObstacle, 'kind'>): Place => (kind === 'page' ? RETURN_POLICY : SHOP_1);
const actionsOn = ({ kind }: Place) =>
  kind === 'page' ? [SIGNED_OFF, THANKS] : [HIGH_PRIORITY, SIGNED_OFF, THANKS, TO_DONE];

/** Which writes can be seen on the subject. */
function writesOn(story: Story, place: Place, state: string): Partial<Record<Write['type'], boolean>> {
  const item = place.kind === 'page' ? undefined : shopItem(story);
  const { labels = [], comments = [], properties = {} } = item ?? story.sandbox.confluence.page(place.id) ?? {};
  return {
    property: Object(properties['baton-approval']).state === state,
    comment: comments.length === 2,
    'add-label': labels.includes(SIGNED_OFF.label),
    ...(item && { 'set-field': item.priority === 'High', transition: item.status === 'Done' }),
  };
}

const allBut = (seen: object, stopped: readonly string[]) =>
  Object.fromEntries(Object.keys(seen).map((write) => [write, !stopped.includes(write)]));

/** Everything that the requester or the definition's owner reads about a problem, and that hasn't ended. */
const openNotices = (story: Story, reader: 'cleo' | 'ada'): readonly string[] =>
  story
    .messages(reader)
    .map(wordsOf)
    .filter((words) => !/^(Approved|Rejected|No action needed|Approval outdated)/.test(words));

const failedRows = async (story: Story) =>
  (await story.history('dead')).filter(({ recipient }) => recipient === undefined);

async function warningsOfTest(story: Story, subject: Place, onApproved: readonly object[]) {
  const definition = { name: 'Draft', steps: [step(['ben'])], terms: { onApproved } };
  const { writes } = accepted(await story.admin('definitions/dry-run', { definition, subject }));
  return writes?.lines.filter(({ isWarning }) => isWarning).map(({ text }) => text);
}

/** The obstacle comes between the decision and its writes, because some obstacles would put the approval on hold. */
async function decideBehind(story: Story, obstacle: SiteObstacle, decision: 'approve' | 'reject'): Promise<void> {
  const place = placeOf(obstacle);
  const waits =
    place.kind === 'page'
      ? ['confluence:PUT *', 'confluence:POST /wiki/api/v2/footer-comments']
      : ['jira:PUT *', 'jira:POST /rest/api/3/issue/{id}/comment'];
  story.sandbox.faults.add(waits.map((at) => ({ at, kind: 'rate-limited', retryAfterSeconds: 30 })));
  accepted(await story.decide('ben', decision, { place }));
  obstacle.set(story.sandbox, place.id, true);
  await story.settle(10);
}

const OUTCOMES = [
  ['approve', 'approved'],
  ['reject', 'rejected'],
] as const;

describe.each(SITE_OBSTACLES.filter(({ stops }) => stops.join() !== 'assign'))('if $name', (obstacle) => {
  const { cause, stops, code } = obstacle;
  const place = placeOf(obstacle);
  const actions = actionsOn(place);
  const refusedActions = actions.filter(({ type }) => stops.includes(type));

  const outcomes = OUTCOMES.filter(([decision]) => decision === (obstacle.onlyAfter ?? decision));

  it.each(outcomes)(
    'each write after “%s” happens or is explained once, and the marks catch up',
    async (decision, state) => {
      const story = await openStrictRequest(actions, { place, terms: { onRejected: actions } });
      await decideBehind(story, obstacle, decision);
      await story.hours(3);

      const seen = writesOn(story, place, state);
      expect(seen).toEqual(allBut(seen, stops));
      const refusedOwnWrites = (['property', 'comment'] as const).filter((write) => stops.includes(write));
      expect((await failedRows(story)).map(({ reason }) => reason)).toEqual(
        [...refusedOwnWrites, ...refusedActions].map(() => expect.stringMatching(cause)),
      );
      // Only an approval's label is a mark. Any other action waits for a person.
      const isMark = (type: string): boolean => type === 'property' || (type === 'add-label' && decision === 'approve');
      // One notice, to the requester, covers all marks of a page that Baton may not edit.
      const hasOwnNotice = ({ type }: { type: string }) => !(isMark(type) && isPageEditForbidden(code ?? ''));
      const isTold = { cleo: refusedActions.length > 0, ada: refusedActions.some(hasOwnNotice) };
      for (const reader of ['cleo', 'ada'] as const) {
        const notices = openNotices(story, reader);
        expect(notices).toEqual([...new Set(notices)].map(() => expect.stringMatching(cause)));
        if (isTold[reader]) expect(notices).not.toEqual([]);
      }

      obstacle.set(story.sandbox, place.id, false);
      await story.hours(25);

      const stillMissing = refusedActions.filter(({ type }) => !isMark(type));
      expect(writesOn(story, place, state)).toEqual(
        allBut(
          seen,
          stops.filter((type) => !isMark(type)),
        ),
      );
      expect(openNotices(story, 'cleo')).toEqual(stillMissing.map(() => expect.stringMatching(/^Action failed/)));

      for (const { key, kind } of (await failedRows(story)).toSorted(
        (one, other) => Number(one.topic?.startsWith('transition')) - Number(other.topic?.startsWith('transition')),
      )) {
        accepted(
          await story.admin(kind === 'effect' ? 'notifications/retry-action' : 'notifications/replay', {
            key,
            keys: [key],
          }),
        );
        await story.settle(1);
      }
      expect(writesOn(story, place, state)).toEqual(allBut(seen, []));
      expect([openNotices(story, 'cleo'), openNotices(story, 'ada'), await failedRows(story)]).toEqual([[], [], []]);
    },
  );

  it('the editor’s test foretells it', async () => {
    const story = await openStrictRequest([], { place });
    obstacle.set(story.sandbox, place.id, true);

    const warnings = await warningsOfTest(story, place, actions);

    const isSaidOnce = code === 'subject-gone' || code === 'subject-archived';
    const expected = [...stops.filter((write) => write === 'property' || write === 'comment'), ...refusedActions];
    const foreseen = isSaidOnce ? [code] : expected.filter(() => code !== undefined);
    expect(warnings).toEqual(foreseen.map(() => expect.stringMatching(cause)));
  });
});

it.each(SITE_OBSTACLES.filter(({ stops }) => stops.includes('remove-label')))(
  'reports a label that should be gone if $name, and removes it afterward',
  async (obstacle) => {
    const place = placeOf(obstacle);
    const story = await openStrictRequest([SIGNED_OFF], { place, terms: { validity: { days: 1 } } });
    await story.decide('ben', 'approve', { place });
    obstacle.set(story.sandbox, place.id, true);
    await story.hours(27);

    const alarms = (): readonly string[] =>
      openNotices(story, 'ada').filter((words) => /marked as approved/.test(words));
    expect(writesOn(story, place, 'lapsed')['add-label']).toBe(true);
    expect(alarms()).toEqual([expect.stringMatching(obstacle.cause)]);

    obstacle.set(story.sandbox, place.id, false);
    await story.hours(25);

    expect(writesOn(story, place, 'lapsed')).toMatchObject({ property: true, 'add-label': false });
    expect([alarms(), await failedRows(story)]).toEqual([[], []]);
  },
);

it('doesn’t call a page missing that it can open, if Confluence refuses a comment with 404 for no known cause', async () => {
  const story = await openStrictRequest([], { place: RETURN_POLICY });
  story.sandbox.faults.add([{ at: 'confluence:POST /wiki/api/v2/footer-comments', kind: 'server-error', status: 404 }]);

  await story.decide('ben', 'approve', { place: RETURN_POLICY });

  expect(await failedRows(story)).toMatchObject([{ reason: expect.stringContaining('Confluence doesn’t allow') }]);
});

it.each(WRONG_ACTIONS)('names the fault “%s” in the editor’s test, and in the notice', async (code, action, cause) => {
  const place = placeOf({ kind: code === 'not-for-pages' ? 'page' : 'work-item' });
  const story = await openStrictRequest([action], { place });

  expect(await warningsOfTest(story, place, [action])).toEqual([expect.stringMatching(cause)]);
  await story.decide('ben', 'approve', { place });
  expect(failureNotices(story, 'ada')).toEqual([expect.stringMatching(cause)]);
});

const stopsRouting = ({ kind, stops }: SiteObstacle): boolean =>
  kind === 'work-item' && (stops.includes('assign') || stops.includes('property'));

describe.each(SITE_OBSTACLES.filter(stopsRouting))('routing, if $name', (obstacle) => {
  const isOutOfReach = obstacle.code === 'subject-gone' || obstacle.code === 'subject-archived';

  it('assigns, or tells of the cause once and assigns afterward', async () => {
    const desk = await givenDesk();
    const id = await desk.report();
    const asked = desk.asked(id) ?? '';
    desk.sandbox.faults.add([
      { at: 'jira:PUT /rest/api/3/issue/{id}/assignee', kind: 'rate-limited', retryAfterSeconds: 30 },
    ]);
    await desk.press(asked, 'accept');
    obstacle.set(desk.sandbox, id, true);
    await desk.story.hours(3);

    const isRefused = obstacle.stops.includes('assign');
    const aboutCause = () =>
      [...desk.messages(asked), ...desk.messages('lea'), ...desk.story.messages('ada')]
        .map(wordsOf)
        .filter((words) => obstacle.cause.test(words));
    expect(desk.assignee(id)).toBe(isRefused ? undefined : asked);
    // The pool's lead and the admin who saved the rules each get one.
    if (isRefused && !isOutOfReach) expect(aboutCause()).toHaveLength(2);

    obstacle.set(desk.sandbox, id, false);
    await desk.story.hours(25);

    expect([desk.assignee(id), aboutCause(), await failedRows(desk.story)]).toEqual([asked, [], []]);
    expect(Object.keys(desk.jira.workItem(id)?.properties ?? {})).toHaveLength(1);
  });
});
