import { describe, expect, it } from 'vitest';
import { MORE_FIELDS } from '../../../sandbox/world/fields';
import { LIST_KINDS, type ListKind } from '../../../src/base/shared/fields';
import { TRANSLATED_FIELDS } from '../../../src/site/subjects/core/naming';
import { is, openFieldStory, order } from '../../support/field-story';
import { DEPARTMENT } from '../../support/list-values';
import { wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, SHOP_1, SHOP_2, type Story } from '../../support/story';

const FINANCE = { name: 'finance', groupId: '8d1b4c1e-27b4-4d53-8a5f-5a0be4c9e302' };
const RELEASE_MANAGERS = { name: 'release-managers', groupId: '3a5e0a52-6f35-4b2e-9d0c-1c6f9f2d7a01' };
const PLATFORM = { id: 'team-1', name: 'Platform' };

/** A field of each kind, with the value that conditions name, a typo of it, and another value. */
const SAMPLES = {
  searchable: { field: DEPARTMENT, name: 'Engineering', typo: 'Enginering', other: { value: 'Marketing' } },
  groups: { field: MORE_FIELDS.groups, name: 'finance', typo: 'finanse', other: [RELEASE_MANAGERS] },
  shown: { field: MORE_FIELDS.team, name: 'Platform', typo: 'Platfrom', other: { id: 'team-2', name: 'Search' } },
} satisfies Record<ListKind, object>;

const save = (story: Story, definition: object, id?: string) => story.admin('definitions/save', { id, definition });

it.each(LIST_KINDS)('lets no typo in a value of the kind "%s" skip a step', async (kind) => {
  const { field, typo, other } = SAMPLES[kind];
  const story = await openFieldStory();
  await story.set(field, other);

  const saved = await save(story, order(is(field, typo)));
  if (saved.ok) await story.start('Order');

  const refusal = [{ field: 'steps[1].when.values', problem: expect.stringContaining(`has no “${typo}”`) }];
  expect(saved.ok ? await story.reachesFinance() : saved.faults).toEqual(kind === 'shown' ? true : refusal);
});

it.each(TRANSLATED_FIELDS)('refuses a mistyped %s', async (id) => {
  const story = await openFieldStory();

  expect(await save(story, order(is({ id }, 'Mistyped')))).toMatchObject({
    faults: [{ field: 'steps[1].when.values' }],
  });
});

it('refuses a typo in a start condition and in an action, and says nothing else about it', async () => {
  const story = await openFieldStory();
  const terms = { onApproved: [{ type: 'set-field', field: DEPARTMENT.id, value: 'Markting' }] };
  const definition = order(is(DEPARTMENT, 'Warehouse'), { startWhen: is(DEPARTMENT, 'Enginering'), terms });

  const { faults, warnings } = accepted(await story.admin('definitions/check', { definition }));

  expect(faults.map(({ field }) => field)).toEqual(['startWhen.values', 'terms.onApproved[0].value']);
  expect(warnings).toBeUndefined();
});

it('saves a definition whose value was deleted after it was typed', async () => {
  const story = await openFieldStory();
  const definition = order(is(DEPARTMENT, 'Engineering'));
  const { id } = accepted(await save(story, definition));
  story.sandbox.jira.deleteValue(DEPARTMENT.id, 'Engineering');

  expect(await save(story, { ...definition, description: 'Edited' }, id)).toMatchObject({ ok: true });
});

it('takes a real group without a warning, and asks its step only for that group', async () => {
  const story = await openFieldStory();
  const definition = order(is(MORE_FIELDS.groups, 'Finance'));
  const check = accepted(await story.admin('definitions/check', { definition }));
  accepted(await save(story, definition));
  await story.set(MORE_FIELDS.groups, [FINANCE]);
  await story.editItem(SHOP_2.id, PEOPLE.dev.accountId, { [MORE_FIELDS.groups.id]: [RELEASE_MANAGERS] });
  await story.start('Order', { place: SHOP_2 });
  await story.start('Order');

  expect(check).toEqual({ faults: [] });
  expect([await story.reachesFinance(SHOP_2), await story.reachesFinance()]).toEqual([false, true]);
});

describe('a value that Baton can’t look up', () => {
  const { field, name, other } = SAMPLES.shown;
  const definition = order(is(field, name));

  /** SHOP-2 has another value. SHOP-1 gets the named one only in `match`. */
  async function openTeams() {
    const story = await openFieldStory();
    await story.editItem(SHOP_2.id, PEOPLE.dev.accountId, { [field.id]: other });
    return {
      ...story,
      match: () => story.set(field, PLATFORM),
      async asksForOther() {
        await story.start('Order', { place: SHOP_2 });
        return story.reachesFinance(SHOP_2);
      },
    };
  }

  it('asks the step and says why, also after another save, and still ends in "approved"', async () => {
    const story = await openTeams();
    const { id, form } = accepted(await save(story, definition));
    accepted(await save(story, { ...definition, description: 'Edited' }, id));

    expect(await story.asksForOther()).toBe(true);
    expect(wordsOf(story.message('cleo'))).toContain('its condition names a value that Baton can’t look up');
    expect(story.ownerNotices()).toEqual([expect.stringContaining('Check its spelling')]);
    expect(await save(story, form, id)).toMatchObject({ ok: true });
    expect(accepted(await story.admin('definitions/export', { id })).json).not.toContain('unconfirmed');
    await story.press('cleo', 'approve');
    expect((await story.approval('ada', SHOP_2)).state).toBe('approved');
  });

  it('asks no step on a work item whose field is empty', async () => {
    const story = await openTeams();
    accepted(await save(story, definition));
    await story.start('Order');

    expect(await story.reachesFinance()).toBe(false);
  });

  it.each(['request', 'test'])('is no doubt once a %s has matched it', async (how) => {
    const story = await openTeams();
    const { id } = accepted(await save(story, definition));
    await story.match();
    if (how === 'request') await story.start('Order');
    else accepted(await story.admin('definitions/dry-run', { id, definition, subject: SHOP_1 }));

    expect(await story.asksForOther()).toBe(false);
  });

  it('is no doubt if a test has matched it before the first save', async () => {
    const story = await openTeams();
    await story.match();
    story.sandbox.faults.add([
      { at: 'jira:POST /rest/api/3/search/jql', kind: 'server-error', status: 403, times: 50 },
    ]);
    accepted(await story.admin('definitions/dry-run', { definition, subject: SHOP_1 }));
    await story.set(field, null);
    accepted(await save(story, definition));

    expect(await story.asksForOther()).toBe(false);
  });
});
