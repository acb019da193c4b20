import { expect, it } from 'vitest';
import { restrict } from './actions/access';
import type { Action } from './actions/action';
import { decide, start } from './actions/panel';
import { remove } from './actions/products';
import { callApi, runRule } from './actions/scripts';
import { click } from './actions/slack';
import { enterToken, revoke } from './actions/slack-app';
import { days } from './actions/world';
import { accountOf } from './cast';
import { playSeed } from './days';
import { misread, pretended, rewritten, showAllWorkItems, tampered, twice } from './defects';
import { isHandler, testDefects } from './guarding';
import { API_TOKEN } from './settings';

it.each([2, 7, 8])('produces the same story when day %i is played twice', async (seed) => {
  const [first, again] = [await playSeed(seed), await playSeed(seed)];

  expect(again.story({ whole: true })).toBe(first.story({ whole: true }));
});

const gail = { id: accountOf('gail'), until: Date.UTC(2030, 0) };
const throttle: Action = {
  weight: 1,
  isFree: true,
  isPossible: () => true,
  run: async ({ stage }) => void stage.sandbox.slack.configure({ rateShare: 0.04 }),
};
const withoutSweep = { runSweep: () => ({ statusCode: 204 }) };

testDefects([
  { name: 'never sweeps', sign: /./, change: () => withoutSweep },
  {
    name: 'accepts unsigned clicks',
    sign: /answered 200 instead of 401/,
    change: () => ({ slackInteractions: () => ({ statusCode: 200, headers: {}, body: '' }) }),
  },
  {
    name: 'drops a task that failed',
    sign: /./,
    change({ runRelay, runDelivery }) {
      const once = (handler: unknown) => async (event: unknown) => {
        if (isHandler(handler)) await handler(event);
      };
      return { runRelay: once(runRelay), runDelivery: once(runDelivery), ...withoutSweep };
    },
  },
  {
    name: 'treats a person as a delegate without a delegation',
    sign: /./,
    change: { calls: rewritten('"delegates":[]', `"delegates":${JSON.stringify([gail])}`) },
  },
  {
    name: 'loses a reminder',
    often: [start, days],
    sign: /messages on \w+ to/,
    change: { calls: pretended(/chat\.postMessage$/, /still needed: /) },
  },
  {
    name: 'does not update its messages',
    often: [start, click],
    sign: /still has buttons/,
    change: { calls: pretended(/chat\.update$/, /./) },
  },
  { name: 'sends an email twice', sign: /mails on \w+ to/, change: { calls: twice(/\/notify$/) } },
  {
    name: 'applies the effects of an outcome twice',
    often: [start, decide, click],
    sign: /effects of/,
    change: {
      async calls(call) {
        const answer = await call.send();
        if (/\/comment$/.test(call.where) && call.body.includes('What follows')) await call.send();
        return answer;
      },
    },
  },
  {
    name: 'ignores product events',
    often: [start, remove],
    sign: /has not started|does not know that its subject|still runs on what was deleted/,
    change: () => ({ productEvents: () => undefined }),
  },
  {
    name: 'posts a message twice',
    sign: /messages on \w+ to/,
    change: { calls: twice(/chat\.postMessage$/) },
  },
  {
    name: 'refuses an approver who may decide',
    often: [start, click],
    sign: /refusals: .* was told/,
    change: ({ slackInteractions }) =>
      tampered({ slackInteractions }, misread(/^\/api\/v1\//, '"user":"U0', '"user":"U9')),
  },
  {
    name: 'names subjects to people who may not see them',
    often: [start, restrict],
    sign: /who may not see it, is told the name of/,
    change: { calls: showAllWorkItems },
  },
  {
    name: 'accepts any web API token',
    often: [callApi],
    sign: /(wrong|no) token\) was told of an approval/,
    change: ({ approvalsApi }) => ({
      approvalsApi: (request: { headers: Record<string, unknown> }) =>
        isHandler(approvalsApi)
          ? approvalsApi({ ...request, headers: { ...request.headers, authorization: [`Bearer ${API_TOKEN}`] } })
          : undefined,
    }),
  },
  {
    name: 'starts another approval for a repeated request',
    often: [callApi],
    sign: /was started \d times|scripts were told of/,
    change({ approvalsApi }) {
      let count = 0;
      return {
        approvalsApi(request: { headers: Record<string, unknown> }) {
          count += 1;
          const headers = { ...request.headers, 'idempotency-key': [`key-${count}`] };
          return isHandler(approvalsApi) ? approvalsApi({ ...request, headers }) : undefined;
        },
      };
    },
  },
  {
    name: 'lets an automation rule name another requester',
    often: [runRule],
    sign: /for another requester\) was told of an approval/,
    change: ({ startApprovalAction }) => ({
      startApprovalAction: ({ requester: _, ...inputs }: Record<string, unknown>, context: unknown) =>
        isHandler(startApprovalAction) ? startApprovalAction(inputs, context) : undefined,
    }),
  },
  {
    name: 'treats a late event from an earlier Slack installation as new',
    often: [revoke, enterToken],
    sign: /works, and is shown as/,
    change: {
      calls(call) {
        const isNews = call.body.includes('"type":"connection"');
        return isNews ? call.send(call.body.replaceAll(/"at":\d+/g, `"at":${Date.UTC(2030, 0)}`)) : call.send();
      },
    },
  },
  {
    name: 'does not update its messages in the second workspace',
    sign: /still has buttons/,
    change: {
      async calls(call) {
        const isFirst = call.authorization === 'Bearer xoxb-sandbox-lighthouse';
        if (!/chat\.update$/.test(call.where) || isFirst) return call.send();
        return Response.json({ ok: true, channel: 'D0NOWHERE', ts: '1791792000.000100' });
      },
    },
  },
  {
    name: 'gives up when Slack rate-limits it',
    often: [start, click, throttle],
    sign: /still has buttons/,
    change: {
      async calls(call) {
        const answer = await call.send();
        const isLimited = answer.status === 429 && call.where.includes('slack.com');
        return isLimited ? Response.json({ ok: false, error: 'message_not_found' }) : answer;
      },
    },
  },
]);
