import { expect, it } from 'vitest';
import { EVA, givenDesk } from '../../assignments/router/given-desk';
import { berlin, OFFICE_HOURS, read } from '../../support/help-desk';
import { accepted, TEAM } from '../../support/story';

const AGENTS = ['ines', 'lena', 'priya', 'sam', 'tom'];
const URGENT = { priority: { name: 'Highest' } };

/** Sam is on call, and Priya is the backup. */
async function givenCheckout(startAt = berlin(14, '10:00')) {
  const desk = await givenDesk({ startAt, agents: AGENTS, pool: { name: 'Checkout', hours: OFFICE_HOURS } });
  const { poolId: pool } = desk;
  await desk.onCall(pool, 'sam', 'priya');
  await desk.rules([
    { name: 'Urgent bugs', when: { op: 'is', fact: 'priority', values: ['Highest'] }, pool, strategy: 'on-call' },
    { pool, strategy: 'least-loaded' },
  ]);
  return desk;
}

it('offers a bug to the person on call, hands it over, and stops routing once it is assigned in Jira', async () => {
  const desk = await givenCheckout();
  const id = await desk.report(URGENT);
  expect(desk.told('sam')).toEqual([
    expect.stringMatching(/^Urgent · Work offered: SHOP-3 .*accept or reassign by .*you’re on call/),
  ]);
  expect(read((await desk.view(id))?.explanation?.summary)).toBe(
    'The rule “Urgent bugs” chose Checkout, and sam was next because they were on call.',
  );
  expect(Object.keys(await desk.notes(id))).toEqual(['sam', 'priya', 'ines', 'lena', 'tom']);
  expect(await desk.story.search('batonWork = routed AND batonPool = Checkout', EVA)).toEqual([id]);

  expect(await desk.press('sam', 'accept')).toBe('You accepted SHOP-3.');
  expect(desk.assignee(id)).toBe('sam');

  await desk.press('sam', 'reassign');
  await desk.submit('sam', { reason: 'Needs payments access' });
  expect(desk.told('priya')).toEqual([expect.stringContaining('Sam asks you to take over: “Needs payments access”')]);
  expect(desk.assignee(id)).toBe('sam');

  await desk.press('priya', 'accept');
  expect(desk.assignee(id)).toBe('priya');
  expect(desk.told('sam')[0]).toContain('Priya is now the assignee');

  await desk.after(desk.jira.assign(id, EVA, EVA));
  expect([desk.told('priya'), desk.buttons('priya')]).toEqual([
    [expect.stringContaining('Eva is now the assignee'), expect.stringContaining('Eva took over this work item')],
    [],
  ]);
});

it('offers urgent work at night only to the people on call, then the lead, and distributes the rest in the morning', async () => {
  const desk = await givenCheckout(berlin(21, '05:00'));
  await desk.reportMany(10);
  const urgent = await desk.report(URGENT);

  await desk.story.settle(31);
  expect(desk.told('sam')).toEqual([
    expect.stringMatching(/^Asked again/),
    expect.stringContaining('Nobody has accepted yet'),
  ]);
  expect(desk.told('priya')).toEqual([
    expect.stringMatching(/Highest priority · Bug · Reported by .*you’re the backup/),
  ]);
  await desk.story.settle(30);
  expect(desk.told('lea')).toEqual([
    expect.stringContaining('Baton asked Sam and Priya, who haven’t answered. It has no one else to ask now.'),
  ]);
  expect(['ines', 'lena', 'tom'].flatMap(desk.told)).toEqual([]);

  await desk.press('lea', 'take-over');
  await desk.submit('lea', {});
  expect(desk.assignee(urgent)).toBe('lea');

  await desk.until(berlin(21, '09:01'));
  expect(AGENTS.map(desk.load)).toEqual([2, 2, 2, 2, 2]);
});

it.each([
  ['an offer', '10:00', {}],
  ['a page about urgent work at night', '05:00', URGENT],
])('emails %s that is open when its workspace is removed', async (_name, time, fields) => {
  const desk = await givenCheckout(berlin(21, time));
  await desk.report(fields);
  const [asked] = AGENTS.filter((name) => desk.told(name).some((text) => text.includes('Work offered: ')));

  accepted(await desk.story.admin('slack/delete', { teamId: TEAM }));
  await desk.story.settle(2);

  expect(desk.sandbox.mail.all().map(({ to, subject }) => [to.address, subject])).toEqual([
    [`${asked}@lighthouse.example`, expect.stringContaining('SHOP-3')],
  ]);
});

it('sends one offer despite a duplicate event, a ten-minute Slack outage and Jira rate limits', async () => {
  const desk = await givenCheckout();
  const { faults, mail } = desk.sandbox;
  faults.add([
    { at: 'event:avi:jira:created:issue', kind: 'duplicate' },
    { at: 'jira:*', kind: 'rate-limited', retryAfterSeconds: 20, times: 2 },
    { at: 'slack:*', kind: 'server-error', status: 503, times: 1_000 },
  ]);
  const id = await desk.report(URGENT);
  await desk.story.settle(10);
  faults.clear();
  await desk.story.settle(10);

  const offers = [...AGENTS.flatMap(desk.told), ...mail.all().map(({ subject }) => subject)];
  expect(offers).toEqual([expect.stringContaining('Work offered: SHOP-3')]);

  faults.add([{ at: 'jira:PUT *', kind: 'rate-limited', retryAfterSeconds: 20, times: 3 }]);
  await desk.act(id, 'sam', { type: 'accept' });
  await desk.story.settle(2);
  expect(desk.assignee(id)).toBe('sam');
  expect(desk.audit(id).filter(({ type }) => type === 'assignment.resolved')).toHaveLength(1);
});

it('emails an offer once a third of the acceptance time has passed if Slack keeps rate limiting', async () => {
  const desk = await givenCheckout();
  const { faults, mail } = desk.sandbox;
  faults.add([{ at: 'slack:chat.postMessage', kind: 'rate-limited', retryAfterSeconds: 3_600, times: 1_000 }]);
  await desk.report(URGENT);

  await desk.story.settle(4);
  expect(mail.all()).toEqual([]);
  await desk.story.settle(7);
  expect(mail.all().map(({ subject }) => subject)).toEqual([expect.stringContaining('Work offered: SHOP-3')]);
});
