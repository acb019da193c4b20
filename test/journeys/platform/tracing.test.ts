import { createHash } from 'node:crypto';
import { describe, expect, it, onTestFinished } from 'vitest';
import { openApi } from '../../support/api-client';
import { recordConsole } from '../../support/app-log';
import { button, clickPayload, formOf, signed } from '../../support/slack-requests';
import { openStory, PEOPLE, type Story, step, TEAM } from '../../support/story';
import { addWebhook } from '../../support/webhooks';
import { openWorkStory } from '../../support/work-story';

const START = { definition: 'Go', subject: { kind: 'work-item', key: 'SHOP-1' }, requester: PEOPLE.ada.accountId };

describe('a receipt', () => {
  function recordReceipts(): () => readonly object[] {
    const { lines } = recordConsole();
    return () => lines().filter(({ event }) => event === 'request-receipt');
  }

  it('is left by a refused, a corrected, and a repeated call of the web API', async () => {
    const story = await openStory();
    const api = await openApi(story);
    const receipts = recordReceipts();

    expect((await api.post('/v1/approvals', START, 'k')).outcome).toMatch(/^404/);
    await story.define('Go', [step(['ben'])]);
    await api.post('/v1/approvals', START, 'k');
    await api.post('/v1/approvals', START, 'k');

    const hash = createHash('sha256').update(JSON.stringify(START)).digest('hex');
    expect(receipts()).toMatchObject(
      ['rejected', 'processed', 'duplicate'].map((outcome) => ({ source: 'approvals-api', id: 'k', hash, outcome })),
    );
  });

  function clickOnRequest(story: Story): string {
    const { channel, ts, blocks } = story.message('ben');
    const block = blocks.findLast(({ type }) => type === 'actions');
    const value = /"value":"([^"]+)"/.exec(JSON.stringify(block))?.[1];
    const container = { type: 'message', message_ts: ts, channel_id: channel };
    return formOf(
      clickPayload({ container, response_url: undefined, actions: [button({ value, block_id: block?.block_id })] }),
    );
  }
  const event = { type: 'app_home_opened', user: PEOPLE.ben.slack };
  const openedHome = (): string =>
    JSON.stringify({ type: 'event_callback', event_id: 'Ev1', event_time: 1, team_id: TEAM, event });

  it.each([
    ['slack-interactions', clickOnRequest, expect.stringMatching(/^slack:/)],
    ['slack-events', openedHome, 'Ev1'],
  ])('is left by a new, a repeated, and a wrongly signed request to %s', async (source, bodyOf, id) => {
    const story = await openStory();
    const { sandbox } = story;
    await story.define('Go', [step(['ben'])]);
    await story.start('Go');
    const url = sandbox.state().webTriggers.find(({ moduleKey }) => moduleKey === source)?.url ?? '';
    const [body, receipts] = [bodyOf(story), recordReceipts()];

    for (const secret of [sandbox.signingSecret, sandbox.signingSecret, 'wrong']) {
      const signature = signed(body, { secret, at: sandbox.clock.now() }).headers;
      const headers = Object.fromEntries(Object.entries(signature).map(([name, values]) => [name, values.join()]));
      await sandbox.webTrigger(url, { method: 'POST', headers, body });
      await sandbox.drain();
    }

    expect(receipts()).toMatchObject([
      { source, id, outcome: 'processed' },
      { source, id, outcome: 'duplicate' },
      { source, outcome: 'rejected' },
    ]);
  });
});

it('marks answers and webhooks with the tenant, and refuses a request for another', async () => {
  const story = await openStory();
  const { url, secret } = await openApi(story);
  const marker = { 'baton-tenant': story.sandbox.world.site.cloudId, 'baton-environment': 'development' };

  for (const [sent, status] of [
    [{}, 200],
    [marker, 200],
    [{ 'Baton-Tenant': 'other' }, 400],
    [{ 'Baton-Environment': 'staging' }, 400],
  ] as const) {
    const headers = { Authorization: `Bearer ${secret}`, ...sent };
    const answer = await story.sandbox.webTrigger(`${url}/v1/definitions`, { method: 'GET', headers });
    expect([answer.status, Object.fromEntries(answer.headers)]).toMatchObject([status, marker]);
  }
  await addWebhook(story);
  await story.start('Release approval');
  await story.settle(1);

  expect(story.sandbox.receiver.all().at(-1)?.headers).toMatchObject(marker);
});

describe('X-Correlation-Id', () => {
  /** Collects the header of each call to a matching path. */
  function recordIds(paths: RegExp): readonly unknown[] {
    const ids: unknown[] = [];
    const send = Reflect.get(globalThis, '__forge_fetch__');
    const install = (value: unknown): void => void Object.defineProperty(globalThis, '__forge_fetch__', { value });
    install((target: unknown, path: string, init?: RequestInit) => {
      if (paths.test(path)) ids.push(new Headers(init?.headers).get('x-correlation-id'));
      return send(target, path, init);
    });
    onTestFinished(() => install(send));
    return ids;
  }
  const idOf = (story: Story, type: string): unknown =>
    story.stored('audit').find(({ value }) => Object(value.data).event.type === type)?.value.correlation;

  it.each(['jira:GET *', 'jira:PUT *'])('is that of the decision when %s is retried', async (at) => {
    const story = await openStory();
    await story.define('Go', [step(['ben'])]);
    await story.start('Go');
    const ids = recordIds(/^\/rest\/api\/3\/issue/);
    story.sandbox.faults.add([{ at, kind: 'rate-limited', retryAfterSeconds: 5, times: 2 }]);

    await story.press('ben', 'approve');
    await story.settle(1);

    expect([...new Set(ids)]).toEqual([idOf(story, 'decision.made')]);
  });

  it('is that of the acceptance on every try to write the assignee', async () => {
    const story = await openWorkStory({ rule: { acceptMinutes: 5 } });
    await story.report(1);
    const ids = recordIds(/\/assignee/);
    story.sandbox.faults.add([
      { at: 'jira:PUT /rest/api/3/issue/{id}/assignee', kind: 'rate-limited', retryAfterSeconds: 400, times: 2 },
    ]);

    await story.press('ben', 'accept');
    await story.settle(30);

    expect(ids).toEqual(Array(3).fill(idOf(story, 'assignment.accepted')));
  });
});
