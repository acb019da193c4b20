import { afterEach, beforeEach, expect, it } from 'vitest';
import { JIRA_DOWN, JIRA_MOSTLY_DOWN } from '../../support/jira-outage';
import { accepted, PEOPLE, RETURN_POLICY, step } from '../../support/story';
import { openWorkStory, type WorkStory } from '../../support/work-story';

let story: WorkStory;
beforeEach(async () => {
  story = await openWorkStory();
  await story.define('Launch', [step(['ben', 'cleo'])]);
});
afterEach(() => story.sandbox.close());

const products = async () => accepted(await story.admin('health/products'));
const JIRA = { product: 'jira', state: 'working', delayed: [] };
const CONFLUENCE = { ...JIRA, product: 'confluence' };

it.each([5, 200])('counts what has waited for Jira for %i minutes, until it is done', async (minutes) => {
  await story.start('Launch');
  story.sandbox.faults.add(JIRA_MOSTLY_DOWN);
  const { at } = await story.press('ben', 'approve');
  await story.press('cleo', 'approve');
  await story.report(3);
  await story.settle(minutes);

  const delayed = [
    { kind: 'decision', count: 2, since: at, isCut: false },
    { kind: 'routing', count: 3, since: expect.any(Number), isCut: false },
  ];
  expect(await products()).toEqual([{ ...JIRA, state: 'down', delayed }, CONFLUENCE]);

  story.sandbox.faults.clear();
  expect(await products()).toEqual([{ ...JIRA, delayed }, CONFLUENCE]);
  await story.settle(65);
  expect(await products()).toEqual([JIRA, CONFLUENCE]);
});

it('counts a decision on a page as waiting for Confluence', async () => {
  await story.start('Launch', { place: RETURN_POLICY });
  story.sandbox.faults.add([{ ...JIRA_DOWN, at: 'confluence:*' }]);
  await story.press('ben', 'approve');
  await story.settle(1);

  expect(await products()).toMatchObject([JIRA, { state: 'down', delayed: [{ kind: 'decision', count: 1 }] }]);
});

/** Slack's rate limit holds the requests back until the product is down. */
async function askDuringOutage(product: 'jira' | 'confluence'): Promise<void> {
  await story.admin('slack/save-contacts', { accounts: [PEOPLE.ada.accountId] });
  story.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'rate-limited', retryAfterSeconds: 600, times: 2 }]);
  await story.start('Launch', product === 'jira' ? {} : { place: RETURN_POLICY });
  story.sandbox.faults.clear();
  story.sandbox.faults.add(product === 'jira' ? JIRA_MOSTLY_DOWN : [{ ...JIRA_DOWN, at: 'confluence:*' }]);
}

it.each([
  ['jira', 'Jira'],
  ['confluence', 'Confluence'],
] as const)('names %s while only messages wait for it, and alerts the contacts once', async (product, name) => {
  const services = async () => accepted(await story.admin('health/services'));
  await askDuringOutage(product);
  await story.hours(3);

  const delayed = [expect.objectContaining({ kind: 'message', count: 2 })];
  expect(await products()).toContainEqual({ product, state: 'down', delayed });
  expect((await services())[0]).toEqual({ service: 'slack', state: 'working', waitsFor: [product] });

  story.sandbox.faults.clear();
  await story.hours(1);
  expect([await products(), (await services())[0]?.waitsFor]).toEqual([[JIRA, CONFLUENCE], undefined]);
  const emails = story.sandbox.mail.all().map(({ subject }) => subject);
  expect([...story.headlines('ada'), ...emails]).toEqual([expect.stringContaining(`${name} isn’t responding`)]);
});

it('doesn’t blame Slack or the email service for a message that waited in vain', async () => {
  await askDuringOutage('confluence');
  await story.settle(20);
  story.sandbox.clock.advance(3 * 86_400_000);
  await story.settle(10);
  story.sandbox.faults.clear();

  expect(accepted(await story.admin('notifications/list', { status: 'dead' })).rows).not.toEqual([]);
  expect(accepted(await story.admin('health/services'))).toMatchObject([{ state: 'working' }, { state: 'working' }]);
});

it('answers nobody whose rights Jira can’t confirm, even if it just did', async () => {
  await products();
  story.sandbox.faults.add([JIRA_DOWN]);

  for (const call of ['health/products', 'notifications/view'] as const) {
    expect(await story.admin(call)).toEqual({
      ok: false,
      failed: true,
      error: expect.stringMatching(/^Jira isn’t responding/),
    });
  }
});
