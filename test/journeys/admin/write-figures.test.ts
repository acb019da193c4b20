import { expect, it } from 'vitest';
import { givenDesk } from '../../assignments/router/given-desk';
import { openApi } from '../../support/api-client';
import { recordConsole } from '../../support/app-log';
import { accepted, openStory, type Story, step } from '../../support/story';

const ASSIGN = 'jira:PUT /rest/api/3/issue/{id}/assignee';
const PROPERTY = 'jira:PUT /rest/api/3/issue/{id}/properties*';
const TRANSITION = 'jira:POST /rest/api/3/issue/{id}/transitions';
const figures = async (story: Story) => accepted(await story.admin('health/figures'));

it('counts eight 429s on assignee writes as retries and rate limits, for a week', async () => {
  const desk = await givenDesk();
  desk.sandbox.faults.add([{ at: ASSIGN, kind: 'rate-limited', retryAfterSeconds: 5, times: 8 }]);
  const id = await desk.held();
  await desk.story.settle(10);

  expect(desk.assignee(id)).toBe('ana');
  expect((await figures(desk.story)).day.calls).toMatchObject({ retries: 8, rateLimits: 8 });
  await desk.story.hours(26);
  const { day, week } = await figures(desk.story);
  expect([day.calls.retries, week.calls.retries, week.calls.rateLimits]).toEqual([0, 8, 8]);
});

it('counts failed property writes and actions, but not failed reads or emails', async () => {
  const story = await openStory();
  await story.define('Go', [step(['cleo', 'dev'], { quorum: { type: 'any' } })], {
    terms: { undoMinutes: 0, onApproved: [{ type: 'transition', to: 'Done' }] },
  });
  story.sandbox.faults.add([
    { at: PROPERTY, kind: 'timeout', effect: 'before' },
    { at: TRANSITION, kind: 'server-error' },
    { at: TRANSITION, kind: 'rate-limited' },
    { at: 'jira:GET /rest/api/3/issue/{id}/transitions', kind: 'rate-limited' },
    { at: 'jira:POST /rest/api/3/issue/{id}/notify', kind: 'rate-limited' },
  ]);
  await story.start('Go');
  await story.press('cleo', 'approve');
  await story.settle(10);

  expect(story.sandbox.faults.list()).toEqual([]);
  expect((await figures(story)).day.calls).toMatchObject({ retries: 3, rateLimits: 1 });
});

it('counts each repeat of a request to the web API', async () => {
  const desk = await givenDesk();
  const [api, workItem] = [await openApi(desk.story), await desk.report()];

  for (const key of ['a', 'a', 'a', 'b']) await desk.after(api.post('/v1/assignments', { workItem }, key));

  expect((await figures(desk.story)).day.calls).toEqual({ retries: 0, rateLimits: 0, apiRepeats: 2 });
});

it('includes the work item, rules version and correlation ID in each log line for an assignment', async () => {
  const desk = await givenDesk();
  await desk.rules([{ pool: desk.poolId, name: 'Renamed' }]);
  const written = recordConsole();
  desk.sandbox.faults.add([
    { at: 'slack:chat.postMessage', kind: 'rate-limited', retryAfterSeconds: 1 },
    { at: ASSIGN, kind: 'server-error' },
    { at: PROPERTY, kind: 'server-error' },
  ]);
  const workItem = await desk.report();
  await desk.press('ana', 'accept');

  const events = [
    'command-applied',
    'delivery-failed',
    'events-relayed',
    'message-sent',
    'property-not-written',
    'routing-postponed',
  ];
  const lines = written.lines().filter(({ event }) => events.includes(event));
  expect([...new Set(lines.map(({ event }) => event))].sort()).toEqual(events);
  for (const line of lines) expect(line).toMatchObject({ workItem, ruleVersion: 2, correlation: expect.any(String) });
});

it.each([
  ['modal-not-opened', 'reassign', { at: 'slack:views.open', kind: 'server-error' }],
  ['click-not-inline', 'accept', { at: 'kvs:transaction', kind: 'server-error' }],
  ['click-refused', 'accept', undefined],
] as const)('includes the same fields in the %s log line for a click', async (event, action, fault) => {
  const desk = await givenDesk();
  await desk.rules([{ pool: desk.poolId, name: 'Renamed' }]);
  const workItem = await desk.report();
  if (fault === undefined) accepted(await desk.story.admin('people/save-settings', { actTrust: 'verified' }));
  else desk.sandbox.faults.add([fault]);
  const written = recordConsole();

  await desk.press('ana', action);

  expect(written.lines().filter((line) => line.event === event)).toMatchObject([
    { workItem, ruleVersion: 2, correlation: expect.any(String) },
  ]);
});
