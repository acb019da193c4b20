import { describe, expect, it } from 'vitest';
import { MORE_FIELDS } from '../../../sandbox/world/fields';
import { exists, is, not, openFieldStory, order } from '../../support/field-story';
import { DEPARTMENT } from '../../support/list-values';
import { accepted, SHOP_1, type Story } from '../../support/story';

/** `typed-values.test.ts` has the kinds of value. These are the places in which one is typed, and later saves. */

const TEAM = MORE_FIELDS.team;
const SEARCH_TEAM = { id: 'team-2', name: 'Search' };

const save = (story: Story, definition: object, id?: string) => story.admin('definitions/save', { id, definition });

describe.each<[string, (comparison: object) => object, string]>([
  ['all', (comparison) => ({ op: 'all', of: [exists({ id: 'summary' }), comparison] }), 'of[1]'],
  ['any', (comparison) => ({ op: 'any', of: [exists({ id: 'duedate' }), comparison] }), 'of[1]'],
  ['not', (comparison) => not(not(comparison)), 'of.of'],
])('a value inside "%s"', (_op, around, path) => {
  it('is refused if it is mistyped', async () => {
    const story = await openFieldStory();

    expect(await save(story, order(around(is(DEPARTMENT, 'Enginering'))))).toMatchObject({
      faults: [{ field: `steps[1].when.${path}.values` }],
    });
  });

  it('asks the step if Baton can’t look it up', async () => {
    const story = await openFieldStory();
    await story.set(TEAM, SEARCH_TEAM);
    accepted(await save(story, order(around(is(TEAM, 'Platfrom')))));
    await story.start('Order');

    expect(await story.reachesFinance()).toBe(true);
  });
});

it('refuses a typo in an action after a rejection', async () => {
  const story = await openFieldStory();
  const terms = { onRejected: [{ type: 'set-field', field: DEPARTMENT.id, value: 'Markting' }] };

  expect(await save(story, order(is(DEPARTMENT, 'Warehouse'), { terms }))).toMatchObject({
    faults: [{ field: 'terms.onRejected[0].value' }],
  });
});

it('keeps a value in doubt after a test on a work item that has another', async () => {
  const story = await openFieldStory();
  const definition = order(is(TEAM, 'Platfrom'));
  await story.set(TEAM, SEARCH_TEAM);
  accepted(await story.admin('definitions/dry-run', { definition, subject: SHOP_1 }));
  accepted(await save(story, definition));
  await story.start('Order');

  expect(await story.reachesFinance()).toBe(true);
});

it('saves another change to a definition that was imported with an unknown priority', async () => {
  const story = await openFieldStory();
  const definition = order(is({ id: 'priority' }, 'Mistyped'));
  const { id } = await story.importDefinition(definition);

  expect(await save(story, { ...definition, description: 'Edited' }, id)).toMatchObject({ ok: true });
});

it('saves another change to a definition whose value Jira couldn’t confirm at first, and turns out to lack', async () => {
  const story = await openFieldStory();
  const definition = order(is(DEPARTMENT, 'Enginering'));
  story.sandbox.faults.add([{ at: 'jira:POST /rest/api/3/jql/*', kind: 'server-error', status: 403, times: 50 }]);
  const { id } = accepted(await save(story, definition));
  story.sandbox.faults.clear();
  await story.hours(1);

  expect(await save(story, { ...definition, description: 'Edited' }, id)).toMatchObject({ ok: true });
});
