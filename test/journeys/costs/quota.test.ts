import { isDeepStrictEqual } from 'node:util';
import { afterEach, describe, expect, it } from 'vitest';
import { REAL_DURATIONS } from '../../../sandbox/forge/durations';
import { FAILED } from '../../../src/messaging/bridge/words';
import { openApi } from '../../support/api-client';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type PersonName, RETURN_POLICY, type Story, step } from '../../support/story';
import { openWorkStory, type WorkStory } from '../../support/work-story';

const MINUTE_MS = 60_000;
const RESET = Date.UTC(2026, 9, 12, 9);
const PAUSED = 'Baton is paused until 9:00 AM UTC because Atlassian’s hourly API limit is used up.';
const PAUSED_IN_SLACK = `Baton is paused until <!date^${RESET / 1_000}^{time}|9:00 AM UTC>`;

let story: Story;
afterEach(() => story.sandbox.close());

const exhaust = () => story.sandbox.quota.leave(0);
const refusedCalls = () => story.sandbox.quota.state().refused;
const travelTo = (at: number) => story.sandbox.travel(at - story.sandbox.clock.now());

/** Ben has been asked, and other sites have used up the quota at 8:01. */
async function pausedWithApproval(more: Record<string, unknown> = {}): Promise<string> {
  story = await openStory();
  const id = await story.define('Sign-off', [step(['ben'], more)]);
  await story.start('Sign-off');
  await story.settle(1);
  exhaust();
  return id;
}

describe('a pause that begins during an action', () => {
  const dev = PEOPLE.dev.accountId;
  const ACTIONS: Record<string, () => Promise<{ ok: boolean }>> = {
    'a decision': () =>
      story.onItem('approvals/decide', 'ben', { approvalId, decision: 'approve', requestId: REQUEST_ID }),
    'a cancellation': () => act({ type: 'cancel' }),
    'a restart': () => act({ type: 'restart' }),
    'a reminder': () => act({ type: 'remind', step: 0 }),
    'a new approver': () => act({ type: 'add-approver', step: 0, who: dev, reason: 'Knows it' }, 'ben'),
  };
  const REQUEST_ID = '6f1c2b1e-0000-4000-8000-000000000001';
  let approvalId: string;
  const act = (action: object, by: PersonName = 'cleo') =>
    story.onItem('approvals/act', by, { approvalId, action, requestId: REQUEST_ID });

  it.each(Object.keys(ACTIONS))('refuses %s only if nothing has changed', async (name) => {
    for (let points = 0, isDone = false; !isDone; points += 1) {
      expect(points).toBeLessThan(40);
      if (points > 0) await story.sandbox.close();
      story = await openStory();
      await story.define('Sign-off', [step(['ben', 'ada'], { quorum: { type: 'all' } })]);
      approvalId = (await story.start('Sign-off', { by: 'cleo' })).id;
      const before = story.stored('approval');
      story.sandbox.quota.leave(points);

      isDone = (await ACTIONS[name]?.())?.ok === true;

      expect(isDeepStrictEqual(story.stored('approval'), before), `with ${points} points left`).toBe(!isDone);
    }
  });
});

describe('a pause', () => {
  it.each(['global', 'tenant'] as const)('stops all calls after the first refusal of a %s quota', async (scope) => {
    await pausedWithApproval();
    story.sandbox.quota.configure({ scope });
    const paused = { ok: false, error: `${PAUSED} Try again then.`, pausedUntil: RESET };

    expect(await story.admin('definitions/list')).toEqual(paused);
    expect(await story.onItem('approvals/list', 'ben')).toEqual(paused);
    expect(await story.at(RETURN_POLICY, 'approvals/list', 'ben')).toEqual(paused);
    await travelTo(RESET - 1);
    expect(refusedCalls()).toBe(1);

    await travelTo(RESET);
    expect((await story.approval()).state).toBe('pending');
  });

  it('is reported to anyone on both resolvers until it ends', async () => {
    await pausedWithApproval();
    const call = { functionKey: 'site/pause', payload: {}, accountId: PEOPLE.dev.accountId };
    const ask = () =>
      Promise.all(['settings', 'my-approvals'].map((module) => story.sandbox.invoke({ ...call, module })));
    await story.at(RETURN_POLICY, 'approvals/list', 'ben');

    expect(await ask()).toEqual(Array(2).fill({ ok: true, value: { until: RESET } }));
    await travelTo(RESET);
    expect(await ask()).toEqual(Array(2).fill({ ok: true, value: { until: null } }));
  });

  it('is not triggered by a burst limit', async () => {
    story = await openStory();
    story.sandbox.faults.add([{ at: 'jira:*', kind: 'rate-limited', retryAfterSeconds: 600 }]);

    expect(await story.admin('definitions/list')).not.toHaveProperty('pausedUntil');
    expect((await story.admin('definitions/list')).ok).toBe(true);
  });
});

it('does not blame the quota if /baton fails for another reason', async () => {
  story = await openStory();
  story.sandbox.faults.add([{ at: 'kvs:batch/get', kind: 'server-error' }]);

  expect(await story.command('ben', 'list')).toContain(FAILED);
});

it.each([429, 503])('waits as long as a %i response asks before retrying a task', async (status) => {
  story = await openStory();
  await story.define('Sign-off', [step(['ben'])]);
  await story.start('Sign-off');
  const { jira, clock } = story.sandbox;
  const [from, calledAt] = [clock.now(), new Set<number>()];
  await story.sandbox.jira.edit('SHOP-1', { fields: { summary: 'Release something else' } }, PEOPLE.ada.accountId);
  jira.fetch = async () => {
    calledAt.add((clock.now() - from) / 1_000);
    return new Response(null, { status, headers: { 'retry-after': '200' } });
  };

  await story.settle(8);

  expect([...calledAt]).toEqual([0, 200, 400]);
});

describe('during a pause', () => {
  it('a click shows the pause in its message, and is applied right after the reset even if the deadline has passed', async () => {
    await pausedWithApproval({ deadline: { dueInMinutes: 15, onExpiry: 'reject' } });
    await story.press('ben', 'approve');
    await travelTo(RESET - 1);

    expect([story.message('ben').text, ...story.whispers('ben')]).toEqual([expect.stringContaining(PAUSED_IN_SLACK)]);
    expect(await story.sandbox.issueStatus('SHOP-1', PEOPLE.ada.accountId)).toMatchObject({
      label: 'Paused until 9:00 AM UTC',
    });
    await travelTo(RESET + MINUTE_MS);
    expect((await story.approval()).state).toBe('approved');
  });

  it.each([
    ['reject', 'expired'],
    ['approve', 'approved'],
  ])('a refused "%s" in the panel leaves the step %s at an auto-approval deadline', async (decision, state) => {
    story = await openStory();
    await story.define('Sign-off', [step(['ben'], { deadline: { dueInMinutes: 15, onExpiry: 'approve' } })]);
    await story.start('Sign-off');
    await story.settle(1);
    const { id: approvalId } = await story.approval();
    exhaust();

    const answer = await story.onItem('approvals/decide', 'ben', { approvalId, decision, requestId: 'request-2' });
    expect(answer).toMatchObject({ ok: false, pausedUntil: RESET });

    await travelTo(RESET + 35 * MINUTE_MS);
    expect((await story.approval()).state).toBe(state);
  });

  it('a request waits, and then arrives with its title', async () => {
    story = await openStory();
    const definitionId = await story.define('Sign-off', [step(['ben', 'dev'])]);
    accepted(await story.onItem('approvals/start', 'ada', { definitionId, requestId: 'request-1' }));
    exhaust();
    await travelTo(RESET - 1);
    expect([story.messages('ben'), story.mailsTo('dev')]).toEqual([[], []]);

    await travelTo(RESET + 15 * MINUTE_MS);
    expect(story.messages('ben').map(wordsOf)).toEqual([expect.stringContaining('Release checkout')]);
    expect(story.mailsTo('dev')).toHaveLength(1);
    expect(await story.history('dead')).toEqual([]);
  });

  it('an edit event is held for 59 minutes without being lost, even if queuing fails at first', async () => {
    story = await openStory();
    await story.define('Sign-off', [step(['ben', 'cleo'])], { terms: { changes: { onChange: 'ask-again' } } });
    await story.start('Sign-off');
    await story.settle(1);
    exhaust();
    story.sandbox.faults.add([{ at: 'queue:push', kind: 'server-error', times: 2 }]);
    await story.editItem('SHOP-1', PEOPLE.ada.accountId, { summary: 'Release something else' });
    await travelTo(RESET - 1);
    const during = story.sandbox.invocations().filter(({ startedAt }) => startedAt > RESET - 58 * MINUTE_MS);
    const ofJobs = during.flatMap(({ function: name, id }) => (/^run-(hourly|daily)$/.test(name) ? [id] : []));
    const attempts = during.filter(
      ({ function: name, lineage }) => name === 'run-command' && !ofJobs.includes(lineage),
    );
    expect(attempts.length).toBeLessThan(5);

    await travelTo(RESET + 11 * MINUTE_MS);
    expect(wordsOf(story.message('ben'))).toContain('Release something else');
    expect(story.sandbox.state().dropped).toEqual([]);
  });

  it('App Home, /baton, and the details form show when the pause ends', async () => {
    await pausedWithApproval();

    expect(JSON.stringify((await story.openHome('ben')).blocks)).toContain(PAUSED_IN_SLACK);
    expect(await story.command('ben', 'list')).toContain(PAUSED_IN_SLACK);
    await story.press('ben', 'view');
    expect(JSON.stringify(story.modal('ben').blocks)).toContain(PAUSED_IN_SLACK);
  });

  it('the workflow rule and automation actions report when the pause ends', async () => {
    const definitionId = await pausedWithApproval();
    story.sandbox.jira.setValidators({ project: 'SHOP', transition: '21' }, [
      { module: 'approval-gate', configuration: { definitionId } },
    ]);
    const inputs = { definition: 'Sign-off', workItemKey: 'SHOP-2' };

    expect(JSON.stringify(await story.move('SHOP-1', PEOPLE.dev.accountId, '21'))).toContain(PAUSED);
    expect(
      await story.sandbox.automate({ action: 'start-approval', inputs, accountId: PEOPLE.ada.accountId }),
    ).toMatchObject({ errors: [`${PAUSED} Run the rule again then.`] });
  });

  it('the workflow rule ends its own write before it reports the pause', async () => {
    const definitionId = await pausedWithApproval();
    const { jira, faults } = story.sandbox;
    jira.setValidators({ project: 'SHOP', transition: '21' }, [
      { module: 'approval-gate', configuration: { definitionId } },
    ]);
    await story.openHome('ben');
    story.sandbox.setDurations(REAL_DURATIONS);
    faults.add([{ at: 'kvs:batch/set', kind: 'delay', delayMs: 2_000 }]);

    expect(JSON.stringify(await story.move('SHOP-1', PEOPLE.dev.accountId, '21'))).toContain(PAUSED);

    const check = story.sandbox.invocations().findLast((each) => each.function === 'gate-check');
    expect(check?.ms).toBeGreaterThanOrEqual(2_000);
  });

  it('the web API returns 503 with Retry-After, and accepts the same request afterward', async () => {
    story = await openStory();
    const api = await openApi(story);
    const body = { definition: 'Release approval', subject: { kind: 'work-item', key: 'SHOP-1' } };
    const headers = { authorization: `Bearer ${api.secret}`, 'idempotency-key': 'key' };
    exhaust();

    expect((await api.post('/v1/approvals', body, 'key')).outcome).toBe('503 paused');
    const response = await story.sandbox.webTrigger(`${api.url}/v1/approvals`, { headers, body: JSON.stringify(body) });
    await story.sandbox.travel(Number(response.headers.get('retry-after')) * 1_000);
    expect((await api.post('/v1/approvals', body, 'key')).error).toBeUndefined();
  });

  it('an external approver’s page shows when the pause ends, and keeps their comment', async () => {
    story = await openStory();
    await story.start('Supplier contract', { place: RETURN_POLICY });
    const [url = ''] =
      /https:\S+\/public\/\S+/.exec(story.sandbox.mail.all().find(({ via }) => via === 'mail-api')?.text ?? '') ?? [];
    exhaust();

    const response = await story.sandbox.webTrigger(url, { body: 'decision=reject&comment=Too+expensive' });

    expect(response.status).toBe(503);
    expect(await response.text()).toMatch(/Baton is paused until 9:00 AM UTC.*Too expensive/s);
  });
});

describe('an offer', () => {
  const WORK_RESET = Date.UTC(2026, 9, 12, 11);
  const open = async (): Promise<WorkStory> => {
    const work = await openWorkStory({ rule: { acceptMinutes: 5 } });
    story = work;
    await work.report();
    exhaust();
    await story.admin('definitions/list');
    return work;
  };

  it('is extended by the time lost to a pause, and then times out', async () => {
    const work = await open();

    await travelTo(WORK_RESET + 15 * MINUTE_MS);
    expect([work.read('ben'), work.read('cleo')]).toEqual([[expect.stringContaining('[accept]')], []]);
    await travelTo(WORK_RESET + 21 * MINUTE_MS);
    expect(work.read('cleo')).toEqual([expect.stringContaining('[accept]')]);
  });

  it('can be accepted in Slack during a pause, even after its original deadline', async () => {
    const work = await open();
    await story.settle(20);

    await work.answer('ben', 'accept');
    expect([story.message('ben').text, ...story.whispers('ben')]).toEqual([
      expect.stringContaining('Baton is paused until'),
    ]);
    await travelTo(WORK_RESET + 5 * MINUTE_MS);
    expect(story.sandbox.jira.workItem('SHOP-3')?.assignee).toBe(PEOPLE.ben.accountId);
  });

  it('tells a person about the pause when their click replaces a pending click', async () => {
    const work = await open();
    await work.answer('ben', 'reassign');
    await work.answer('ben', 'accept');

    await story.submit('ben', {});

    expect(story.message('ben').text).toContain('Baton is paused until');
  });
});

it('does not report a write delayed by a pause as a repair', async () => {
  const work = await openWorkStory();
  story = work;
  story.sandbox.faults.add([{ at: 'jira:PUT *', kind: 'rate-limited', retryAfterSeconds: 4_400, times: 2 }]);
  await work.report();
  accepted(await story.admin('reconciliation/start'));
  exhaust();

  await story.settle(100);

  expect(accepted(await story.admin('reconciliation/get'))).toMatchObject({ drift: [], check: { state: 'done' } });
});

describe('near the limit', () => {
  /** Baton learns from the next response that 1,000 points are left. */
  async function runLow(): Promise<void> {
    story.sandbox.quota.leave(1_000);
    await story.admin('definitions/list');
  }

  it('decisions are still processed', async () => {
    story = await openStory();
    await story.define('Sign-off', [step(['ben'])]);
    await story.start('Sign-off');
    await runLow();

    await story.press('ben', 'approve');

    expect((await story.approval()).state).toBe('approved');
  });

  it('the routine lookup of approvers waits for the reset', async () => {
    story = await openStory({ startAt: RESET - 30 * MINUTE_MS });
    await story.define('Sign-off', [step(['ben'])]);
    await story.start('Sign-off');
    const dueAt = () => Number(story.stored('approval')[0]?.value.dueAt);
    const firstDueAt = dueAt();
    await travelTo(firstDueAt - MINUTE_MS);
    await runLow();

    await story.settle(10);
    expect(dueAt()).toBe(firstDueAt + 30 * MINUTE_MS);
    await story.settle(30);
    expect(dueAt()).toBeGreaterThan(story.sandbox.clock.now());
  });

  const nextHourlyJob = () =>
    story.sandbox.state().schedules.find(({ module }) => module.includes('hour'))?.nextRunAt ?? 0;
  const loseEvents = () => story.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 1_000 }]);
  const SEARCHED_MS = 11 * MINUTE_MS;
  /** The hourly job then runs in the middle of the hour, long after the reset. */
  const options = { startAt: Date.UTC(2026, 9, 12, 10, 30) };

  it('the search for unrouted work waits for the reset, and no longer', async () => {
    const work = await openWorkStory({ options });
    story = work;
    await travelTo(nextHourlyJob() - MINUTE_MS);
    loseEvents();
    await work.report();
    await runLow();
    const { resetsAt } = story.sandbox.quota.state();

    await travelTo(resetsAt - 1);
    expect(work.read('ben')).toEqual([]);
    await travelTo(resetsAt + SEARCHED_MS);
    expect(work.read('ben')).toHaveLength(1);
  });

  it('a reconciliation reports that it is waiting for the reset, and then finishes', async () => {
    const work = await openWorkStory({ options: { startAt: Date.UTC(2026, 9, 12, 10, 5) } });
    story = work;
    await work.report();
    await runLow();
    const { resetsAt } = story.sandbox.quota.state();
    const check = async () => accepted(await story.admin('reconciliation/get')).check;

    const started = accepted(await story.admin('reconciliation/start'));

    expect(started.check).toMatchObject({ state: 'running', waitsUntil: resetsAt });
    await travelTo(resetsAt - 1);
    expect(await check()).toMatchObject({ state: 'running', waitsUntil: resetsAt });
    await travelTo(resetsAt);
    expect(await check()).not.toHaveProperty('waitsUntil');
    expect(await check()).not.toMatchObject({ state: 'interrupted' });
    await travelTo(resetsAt + SEARCHED_MS);
    expect(await check()).toMatchObject({ state: 'done' });
  });

  it('the search for missed starts waits for the reset, and no longer', async () => {
    story = await openStory(options);
    await story.define('Legal', [step(['ben'])], { startWhen: { op: 'is', fact: 'label', values: ['legal'] } });
    await travelTo(nextHourlyJob() - MINUTE_MS);
    loseEvents();
    await story.editItem('SHOP-1', PEOPLE.dev.accountId, { labels: ['legal'] });
    await runLow();
    const { resetsAt } = story.sandbox.quota.state();

    await travelTo(resetsAt - 1);
    expect(story.stored('approval')).toEqual([]);
    await travelTo(resetsAt + SEARCHED_MS);
    expect(story.stored('approval')).toHaveLength(1);
  });

  it('a search that has to wait between two pages misses nothing', async () => {
    const work = await openWorkStory({ rule: { mode: 'shadow' }, options });
    story = work;
    await travelTo(nextHourlyJob() + MINUTE_MS);
    loseEvents();
    for (const count of [50, 51]) await work.report(count);
    const before = story.stored('assignment').length;
    await travelTo(nextHourlyJob() + 5_000);
    expect(story.stored('assignment').length - before).toSatisfy((found: number) => found > 0 && found < 101);
    await runLow();

    await travelTo(story.sandbox.quota.state().resetsAt + SEARCHED_MS + MINUTE_MS);

    expect(story.stored('assignment')).toHaveLength(before + 101);
  });
});
