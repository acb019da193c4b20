import { describe, expect, it } from 'vitest';
import { DAY_MS } from '../../../src/base/shared/durations';
import { accepted, PEOPLE } from '../../support/story';
import { openWorkStory, type WorkStory } from '../../support/work-story';

/** Ben, who is the whole pool, misses his offer. Ada doesn't decide, and Baton has just asked him again. */
async function givenNewRound(count: number): Promise<WorkStory> {
  const story = await openWorkStory({ members: ['ben'], pool: { summaries: 'off' }, rule: { acceptMinutes: 120 } });
  await story.report(count);
  for (let hour = 0; hour < 48 && story.messages('ben').length < 2; hour += 1) await story.hours(1);
  await story.settle(1);
  return story;
}

describe.each([
  [1, /^Not assigned yet: .*\nBaton offered this work item to @ben. You can still choose an assignee./, 'accept'],
  [4, /^Assignee needed: 4 work items/, 'accept-all'],
])('while Baton asks the pool again about %i work items', (count, text, accept) => {
  it('lets the lead assign from her message', async () => {
    const story = await givenNewRound(count);
    expect(story.read('ada')).toEqual([expect.stringMatching(text)]);

    await story.answer('ada', 'assign', { other: PEOPLE.cleo.slack });

    const jql = `assignee = "${PEOPLE.cleo.accountId}" AND summary ~ "Cart"`;
    expect(await story.search(jql, PEOPLE.ada.accountId)).toHaveLength(count);
    expect(story.read('ada').join()).not.toContain('[assign]');
  });

  it('removes Assign once someone accepts', async () => {
    const story = await givenNewRound(count);
    await story.answer('ben', accept);
    expect(story.read('ada').join()).not.toContain('[assign]');
  });

  it('points to the newer question if nobody accepts again', async () => {
    const story = await givenNewRound(count);
    await story.hours(4);
    expect(story.read('ada').map((words) => words.split(':')[0])).toEqual(['Asked again', 'Assignee needed']);
  });
});

it('lets the lead assign from her message after she has gone away', async () => {
  const story = await givenNewRound(1);
  const from = story.sandbox.clock.now();
  const absence = { from, until: from + DAY_MS, definitions: 'all', to: [PEOPLE.cleo.accountId] };
  accepted(await story.own('delegations/save', 'ada', absence));
  const [id = ''] = await story.search('summary ~ "Cart"', PEOPLE.ada.accountId);
  await story.labelItem(id, PEOPLE.ada.accountId, { add: 'checked' });
  await story.settle(15);

  await story.answer('ada', 'assign', { other: PEOPLE.cleo.slack });

  expect(await story.search(`assignee = "${PEOPLE.cleo.accountId}"`, PEOPLE.ada.accountId)).toContain(id);
});

it('says that an offer ran out, also after a colleague has accepted', async () => {
  const story = await openWorkStory({ rule: { acceptMinutes: 30 } });
  await story.report();
  await story.settle(36);
  await story.answer('cleo', 'accept');

  expect(story.read('ben')).toEqual([
    expect.stringContaining('The time to accept ran out. @cleo is now the assignee.'),
  ]);
});
