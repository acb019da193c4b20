import { afterEach, expect, it } from 'vitest';
import { measured } from '../../../bench/usage';
import { defaultWorld } from '../../../sandbox/world/world';
import { openStory, PEOPLE, RETURN_POLICY, type Story, step } from '../../support/story';

const DEV = PEOPLE.dev.accountId;
const LEGAL = { op: 'is', fact: 'label', values: ['Legal'] };
const AN_HOUR = 65;

let story: Story;
afterEach(() => story.sandbox.close());

async function startsWhen(startWhen: object): Promise<void> {
  story = await openStory();
  await story.settle(1);
  await story.define('Automatic', [step(['ben'])], { startWhen });
  await story.settle(1);
}

async function createPage(): Promise<string> {
  const spaceId = defaultWorld.spaces[0]?.id ?? '';
  const id = story.sandbox.confluence.create({ spaceId, title: 'Terms', text: 'Draft', by: DEV });
  await story.settle(1);
  return id;
}

async function labelUnnoticed(id: string): Promise<void> {
  story.sandbox.faults.add([{ at: 'event:avi:confluence:added:label', kind: 'lost' }]);
  await story.labelPage(id, DEV, 'legal');
  await story.settle(1);
}

const started = () => story.stored('approval').length;
const pointsInAnHour = async () => (await measured(story.sandbox, () => story.settle(60))).usage.points;

it('starts one approval within an hour if a label event is lost, even without an edit', async () => {
  await startsWhen(LEGAL);
  const id = await createPage();
  await story.settle(2 * AN_HOUR);
  await labelUnnoticed(id);
  expect(started()).toBe(0);

  await story.settle(AN_HOUR);
  expect(started()).toBe(1);

  // Two searches, a validation of Jira's, one result, and two points for counting spaces. The page isn't read again.
  expect(await pointsInAnHour()).toBe(6);
  expect(started()).toBe(1);
});

it('starts an approval within an hour if the event for a new page is lost', async () => {
  await startsWhen({ op: 'exists', fact: 'space' });
  story.sandbox.faults.add([{ at: 'event:avi:confluence:created:page', kind: 'lost' }]);
  await createPage();
  expect(started()).toBe(0);

  await story.settle(AN_HOUR);

  expect(started()).toBe(1);
});

it('starts an approval after the next edit of a page that is more than a day old', async () => {
  await startsWhen(LEGAL);
  const id = await createPage();
  await story.sandbox.travel(27 * 3_600_000);
  await labelUnnoticed(id);
  await story.settle(AN_HOUR);
  expect(started()).toBe(0);

  story.sandbox.confluence.edit(id, 'Final', DEV);
  await story.settle(AN_HOUR);

  expect(started()).toBe(1);
});

it('starts nothing on a page that is older than the definition, because its label may be older too', async () => {
  await startsWhen(LEGAL);
  await labelUnnoticed(RETURN_POLICY.id);
  story.sandbox.confluence.edit(RETURN_POLICY.id, 'Edited', DEV);

  await story.settle(AN_HOUR);

  expect(started()).toBe(0);
});

it('starts nothing if the approval was started by hand and has closed', async () => {
  await startsWhen(LEGAL);
  const page = { kind: 'page', id: await createPage() } as const;
  await labelUnnoticed(page.id);
  await story.start('Automatic', { place: page });
  await story.decide('ben', 'reject', { comment: 'No', place: page });

  await story.settle(AN_HOUR);

  expect(started()).toBe(1);
});

it('starts the approval on a late event, although the search saw the label first and started nothing', async () => {
  await startsWhen(LEGAL);
  const page = { kind: 'page', id: await createPage() } as const;
  await story.start('Automatic', { place: page });
  await story.decide('ben', 'reject', { comment: 'No', place: page });
  await story.settle(1);
  story.sandbox.faults.add([{ at: 'event:avi:confluence:added:label', kind: 'delay', delayMs: 70 * 60_000 }]);
  await story.labelPage(page.id, DEV, 'legal');

  await story.settle(2 * AN_HOUR);

  expect(started()).toBe(2);
});

it('still starts the approval if Confluence refuses the query for all definitions together', async () => {
  await startsWhen(LEGAL);
  await story.define('Other', [step(['ben'])], { startWhen: { ...LEGAL, values: ['finance'] } });
  await labelUnnoticed(await createPage());
  story.sandbox.faults.add([{ at: 'confluence:GET /wiki/rest/api/search', kind: 'server-error', status: 400 }]);

  await story.settle(AN_HOUR);

  expect(started()).toBe(1);
});

it.each([
  ['pages can meet', LEGAL, 3],
  ['only work items can meet', { op: 'exists', fact: 'field:components' }, 2],
])('spends no points on unrelated pages with a condition that %s', async (_which, startWhen, points) => {
  await startsWhen(startWhen);
  for (let n = 0; n < 3; n += 1) story.sandbox.confluence.edit(await createPage(), 'Edited', DEV);
  await story.settle(1);

  expect(await pointsInAnHour()).toBe(points);
});
