import { expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { REAL_DURATIONS } from '../../../sandbox/forge/durations';
import type { BulkResult, InboxEntry } from '../../../src/app/contract';
import { accepted, openStory, PEOPLE, type Story, step } from '../../support/story';
import { DEPARTMENT } from './site';
import { times } from './world';

/** What a page's call answers if Jira is so slow that its time is up before its work is done. */

const [ADA, BEN, CLEO] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId];

const slowDown = ({ sandbox }: Story, secondsPerCall: number): void =>
  sandbox.setDurations({ ...REAL_DURATIONS, product: secondsPerCall * 1_000 });

/** Ada asks Ben to approve a new work item for each summary. */
async function givenRequests(summaries: readonly string[]) {
  const story = await openStory();
  await story.define('Review', [step(['ben'])]);
  const requests = [];
  for (const summary of summaries) {
    const place = { kind: 'work-item', id: await story.createItem(ADA, { summary }) } as const;
    requests.push({ summary, place, approvalId: (await story.start('Review', { place })).id });
    story.sandbox.clock.advance(2_000);
  }
  await story.settle(10);
  return { story, requests };
}

it('shows no title in My work whose access it had no time to check', async () => {
  const { story, requests } = await givenRequests(times(60, (nth) => (nth % 3 === 0 ? 'Merger' : 'Toner')));
  for (const { place } of requests.filter(({ summary }) => summary === 'Merger'))
    story.sandbox.jira.restrict(place.id, { users: [ADA, APP_ACCOUNT.accountId] }, ADA);
  await story.settle(10);
  slowDown(story, 2);

  const rows = accepted(await story.inConfluence<readonly InboxEntry[]>('approvals/inbox', 'ben'));

  expect(rows).toHaveLength(60);
  expect(rows.filter(({ isAccessUnknown }) => isAccessUnknown)).not.toEqual([]);
  expect(JSON.stringify(rows)).toContain('Toner');
  expect(JSON.stringify(rows)).not.toContain('Merger');
});

it('reports as reassigned only the approvals that it reached', async () => {
  const { story, requests } = await givenRequests(times(25, () => 'Toner'));
  const approvals = requests.map(({ approvalId }) => ({ approvalId, from: BEN }));
  const input = { approvals, to: CLEO, reason: 'Ben is away.', requestId: 'request-bulk' };
  slowDown(story, 3);

  const results = accepted(await story.own<readonly BulkResult[]>('all/reassign', 'ada', input));

  story.sandbox.setDurations(undefined);
  await story.settle(10);
  const reportedAs = (outcome: BulkResult['outcome']) =>
    results.flatMap((result) => (result.outcome === outcome ? result.approvalId : [])).sort();
  const waitingFor = async (who: 'ben' | 'cleo') => (await story.inbox(who)).map(({ approvalId }) => approvalId).sort();
  expect([reportedAs('done'), reportedAs('failed')]).toEqual([await waitingFor('cleo'), await waitingFor('ben')]);
  expect(new Set(results.map(({ outcome }) => outcome))).toEqual(new Set(['done', 'failed']));
});

it('names each typo in Health, or says that it had no time to check that definition', async () => {
  const story = await openStory();
  for (const nth of times(60, (each) => each)) {
    const when = { op: 'is', fact: DEPARTMENT, values: [`Unit ${nth}`] };
    await story.defineByImport(`Order ${nth}`, [step(['ben']), step(['cleo'], { name: 'Finance', when })]);
    story.sandbox.clock.advance(2_000);
  }
  // Jira's values are cached for a day.
  story.sandbox.clock.advance(25 * 3_600_000);
  slowDown(story, 6);

  const names = accepted(await story.admin('health/names')).filter(({ name }) => name.startsWith('Order'));

  expect(names.filter(({ unmatched, isUnchecked }) => unmatched.length > 0 || isUnchecked)).toHaveLength(60);
  expect(names.filter(({ isUnchecked }) => isUnchecked)).not.toEqual([]);
});
