import { describe, expect, it, onTestFinished } from 'vitest';
import { MORE_FIELDS } from '../../../sandbox/world/fields';
import { defaultWorld } from '../../../sandbox/world/world';
import { APP_ID } from '../../support/atlassian-twins';
import { is, openFieldStory, order } from '../../support/field-story';
import { forgetMember } from '../../support/fill-store';
import { account, openHelpDesk, worldWith } from '../../support/help-desk';
import { REQUEST_TYPES } from '../../support/list-values';
import { ofType, REQUEST, withServiceSpace } from '../../support/service-desk';
import { wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, SHOP_1, SHOP_2, type Story } from '../../support/story';

type FieldStory = Awaited<ReturnType<typeof openFieldStory>>;

const DEV = PEOPLE.dev.accountId;

/** Version 0.9 saved any name, and marked none as unconfirmed. */
async function saveAsVersion09(story: FieldStory, definition: object): Promise<string> {
  const { id } = await story.importDefinition(definition);
  await forgetMember(story, 'definition', 'unconfirmed');
  await forgetMember(story, 'definition', 'valueIds');
  return id;
}

async function skipDays({ sandbox }: Pick<Story, 'sandbox'>, days: number): Promise<void> {
  for (let day = 0; day < days; day += 1) {
    sandbox.clock.advance(86_400_000);
    await sandbox.travel(20 * 60_000);
  }
}

describe('a mistyped group that version 0.9 saved', () => {
  const typo = is(MORE_FIELDS.groups, 'finanse');

  it('is shown in the editor and in Health, and causes no message by itself', async () => {
    const story = await openFieldStory();
    const id = await saveAsVersion09(story, order(typo));
    const before = story.messages('ada').map(wordsOf);

    await skipDays(story, 2);

    expect(story.messages('ada').map(wordsOf)).toEqual(before);
    expect(accepted(await story.admin('health/names'))).toMatchObject([{ unmatched: [{ name: 'finanse' }] }]);
    expect(accepted(await story.admin('definitions/check', { id, definition: order(typo) }))).toMatchObject({
      faults: [],
      warnings: [{ text: expect.stringContaining('has no value “finanse”') }],
    });
  });

  it('causes no message about a routing rule', async () => {
    const desk = await openHelpDesk({ world: { ...worldWith(['ana', 'lea']), fields: [MORE_FIELDS.groups] } });
    onTestFinished(() => desk.sandbox.close());
    const pool = await desk.pool({ people: [{ id: account('ana') }] });
    await desk.rules([{ name: 'Money', when: typo, pool }, { pool }]);
    const before = desk.told('lea');

    await skipDays(desk, 2);

    expect(desk.told('lea')).toEqual(before);
  });

  it('asks the step of a new request, tells the owner once, and still ends in "approved"', async () => {
    const story = await openFieldStory();
    await saveAsVersion09(story, order(typo));
    await skipDays(story, 1);

    await story.start('Order');
    await story.start('Order', { place: SHOP_2 });
    expect(await story.reachesFinance()).toBe(true);
    expect(wordsOf(story.message('cleo'))).toContain('its condition names a value that Jira doesn’t have');
    await story.press('cleo', 'approve');
    await skipDays(story, 1);

    expect((await story.approval()).state).toBe('approved');
    expect(story.ownerNotices()).toEqual([expect.stringContaining('The value was deleted or mistyped.')]);
  });
});

describe('a value that version 0.9 saved, and that no request has matched', () => {
  it('is followed through a rename, if it is a request type', async () => {
    const story = await openFieldStory(withServiceSpace(defaultWorld));
    const create = async (type: 'hardware' | 'help') =>
      ({ kind: 'work-item', id: await story.createItem(DEV, { ...REQUEST, ...ofType(type) }) }) as const;
    const [named, other] = [await create('hardware'), await create('help')];
    await saveAsVersion09(story, order(is(REQUEST_TYPES, 'Request new hardware'), { scope: { type: 'global' } }));
    await skipDays(story, 1);
    story.sandbox.jira.renameValue(REQUEST_TYPES.id, 'Request new hardware', 'Order a device');

    await story.start('Order', { place: named });
    await story.start('Order', { place: other });

    expect([await story.reachesFinance(named), await story.reachesFinance(other)]).toEqual([true, false]);
  });

  it('is followed through a rename, if it is one of many sprints in use', async () => {
    const story = await openFieldStory();
    const { id: field } = MORE_FIELDS.sprint;
    const { jira } = story.sandbox;
    const ids = Array.from({ length: 70 }, (_, count) => jira.addValue(field, `Sprint ${count}`));
    for (const [count, id] of ids.entries()) {
      const sprints = [{ id, name: `Sprint ${count}` }];
      await story.createItem(DEV, { project: { key: 'SHOP' }, summary: 'Planned', [field]: sprints });
    }
    // Jira's edit screen lists no sprints, unlike the sandbox's.
    story.sandbox.faults.add([
      { at: 'jira:GET /rest/api/3/issue/{id}/editmeta', kind: 'server-error', status: 403, times: 50 },
    ]);
    await saveAsVersion09(story, order(is(MORE_FIELDS.sprint, 'Sprint 35')));
    await skipDays(story, 1);
    await story.set(MORE_FIELDS.sprint, [{ id: ids[35], name: 'Launch' }]);
    await story.editItem(SHOP_2.id, DEV, { [field]: [{ id: ids[36], name: 'Sprint 36' }] });

    await story.start('Order');
    await story.start('Order', { place: SHOP_2 });

    expect([await story.reachesFinance(), await story.reachesFinance(SHOP_2)]).toEqual([true, false]);
  });

  it('gets its ID within a day, if it is a security level', async () => {
    const story = await openFieldStory();
    story.sandbox.jira.restrict(SHOP_1.id, { users: [DEV, APP_ID] }, DEV);
    await saveAsVersion09(story, order(is({ id: 'security' }, 'Restricted')));

    await skipDays(story, 1);

    expect(JSON.stringify(story.stored('definition'))).toContain('"valueIds":[{"id":"10000","name":"Restricted"}]');
  });
});
