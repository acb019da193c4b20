import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { DefinitionView } from '../../../src/app/contract';
import { openApi } from '../../support/api-client';
import { DAY_MS } from '../../support/builders';
import { inJiraSpace, worldWithSpaceAdmins } from '../../support/space-admins';
import { accepted, openStory, PEOPLE, RELEASES, type Story, step, TEAM } from '../../support/story';

const [CLEO, DEV] = [PEOPLE.cleo.accountId, PEOPLE.dev.accountId] as const;
const STRANGER = '5b10ac8d82e05b22cc7d4ef5';
const channel = { id: RELEASES, name: 'releases' };

let story: Story;
beforeEach(async () => {
  story = await openStory({ world: worldWithSpaceAdmins });
});
afterEach(() => story.sandbox.close());

const telling = (tell: object) => ({ name: 'Order', steps: [step(['ben'])], terms: { tell } });
const save = (tell: object, more: object = {}) =>
  story.admin('definitions/save', { definition: telling(tell), ...more });
const define = (tell: object) => story.define('Order', [step(['ben'])], { terms: { tell } });
const toldBy = async (id: unknown) => accepted(await story.admin('definitions/get', { id })).form.terms.tell;
const toldByApproval = () => Object(story.stored('approval')[0]?.value.data).approval.terms.tell;

describe('saving the others to tell', () => {
  it('refuses wrong people and channels, and names the field', async () => {
    story.sandbox.jira.setActive(DEV, false);

    for (const [tell, field] of [
      [{ people: Array.from({ length: 21 }, (_, index) => `person-${index}`) }, 'people'],
      [{ people: [CLEO, CLEO] }, 'people[1]'],
      [{ people: ['cleo@example.com'] }, 'people[0]'],
      [{ people: [CLEO, STRANGER] }, 'people[1]'],
      [{ people: [DEV] }, 'people[0]'],
      [{ channel: { id: '#releases', name: 'releases' } }, 'channel.id'],
      [{ channel: { id: 'C0MISSING', name: 'missing' } }, 'channel'],
    ] as const) {
      const faults = [{ field: `terms.tell.${field}` }];
      expect(await save(tell)).toMatchObject({ faults });
      expect(accepted(await story.admin('definitions/check', { definition: telling(tell) }))).toMatchObject({ faults });
    }
    accepted(await story.admin('slack/delete', { teamId: TEAM }));
    expect(await save({ channel })).toMatchObject({ field: 'terms.tell.channel' });
  });

  it('accepts people whom Baton may not look up', async () => {
    story.sandbox.jira.letAppBrowseUsers(false);

    expect(await save({ people: [CLEO] })).toMatchObject({ ok: true });
  });

  it('needs the channel to be confirmed, stores its current name, and lists it as in use', async () => {
    expect(await save({ channel }, { confirmsChannels: false })).toMatchObject({
      error: expect.stringContaining('must be confirmed'),
    });

    const id = await define({ channel: { ...channel, name: 'old-name' } });

    expect(await toldBy(id)).toEqual({ channel });
    expect(accepted(await story.admin('slack/channels-in-use'))).toContainEqual(
      expect.objectContaining({ ...channel, isConfirmed: true, usedBy: ['Order'] }),
    );
  });

  it('lets a space admin choose and see only a confirmed channel', async () => {
    const shop = inJiraSpace(story);
    const definition = { ...telling({ channel }), name: 'Shop order' };
    expect(await shop('save', { definition, confirmsChannels: true })).toMatchObject({ field: 'terms.tell.channel' });

    const id = await define({ people: [CLEO], channel });
    const shown = async () => accepted(await shop<DefinitionView>('get', { id })).form.terms.tell;
    expect(await shop('save', { definition })).toMatchObject({ ok: true });
    expect(await shown()).toEqual({ people: [CLEO], channel });

    accepted(await story.admin('slack/stop-channel', { teamId: TEAM, channel: RELEASES }));
    expect(await shown()).toEqual({ people: [CLEO] });
  });

  it('shows in the audit log, the exported file, and the web API', async () => {
    const tell = { people: [CLEO], channel };
    const id = await define({});
    const api = await openApi(story);
    const listed = async () => (await api.get('/v1/definitions')).definitions.find((each) => each.id === id);
    expect(await listed()).not.toHaveProperty('tell');

    accepted(await save(tell, { id }));
    await story.settle(1);

    expect(accepted(await story.admin('settings/history')).rows).toContainEqual(
      expect.objectContaining({ what: 'Definition Order: Tell others when approved', after: [{ person: CLEO }] }),
    );
    expect(JSON.parse(accepted(await story.admin('definitions/export', { id })).json).terms.tell).toEqual(tell);
    expect(await listed()).toMatchObject({ tell });
  });
});

it('imports another site’s setup with this site’s channel, and says what it leaves out', async () => {
  const itemWith = (name: string) => ({
    kind: 'definition',
    name: 'Order',
    value: telling({ people: [STRANGER, CLEO], channel: { id: 'C0OTHER', name } }),
    names: { [STRANGER]: 'Sam Stone' },
  });
  const importWith = async (name: string) => accepted(await story.admin('site/import', { item: itemWith(name) }));
  expect(JSON.stringify(await story.admin('site/preview', { item: itemWith('releases') }))).toContain(
    'posting in #releases',
  );

  expect((await importWith('releases')).notes.join()).toContain('no active account here: Sam Stone');
  await story.settle(1);
  const id = accepted(await story.admin('definitions/list')).find(({ name }) => name === 'Order')?.id;
  expect(await toldBy(id)).toEqual({ people: [CLEO], channel });
  expect((await importWith('releases')).outcome).toBe('same');

  expect((await importWith('elsewhere')).notes.join()).toContain('can’t find #elsewhere');
  expect(await toldBy(id)).toEqual({ people: [CLEO] });
});

describe('a person to tell who leaves', () => {
  it.each([
    ['a new person', [CLEO]],
    ['a person who is told already', [CLEO, DEV]],
  ])('blocks nothing, shows on their page, and can be replaced with %s', async (_, people) => {
    const id = await define({ people });
    const { id: approvalId } = await story.start('Order');
    story.sandbox.jira.setActive(CLEO, false);
    accepted(await save({ people, channel }, { id }));
    await story.settle(1);

    const role = { role: 'told', isNeeded: false };
    expect(accepted(await story.admin('person/approvals', { accountId: CLEO })).rows).toMatchObject([role]);
    expect(accepted(await story.admin('person/places', { accountId: CLEO })).definitions).toContainEqual(
      expect.objectContaining({ id, roles: [role] }),
    );

    const found = accepted(await story.admin('replacement/find', { person: CLEO }));
    const places = found.places.filter((place) => place.id === id || place.id === approvalId);
    accepted(
      await story.admin('replacement/start', { person: CLEO, to: DEV, reason: 'Left', places, requestId: 'request-1' }),
    );
    await story.settle(1);

    expect(await toldBy(id)).toEqual({ people: [DEV], channel });
    expect(toldByApproval()).toEqual({ people: [DEV] });
    expect(JSON.stringify(await story.admin('approvals/history', { approvalId }))).toContain('as a person to tell');
    expect(story.requests('ben')).toHaveLength(1);
  });

  it('is erased once their account is closed, and the definition can still be saved', async () => {
    const id = await define({ people: [CLEO, DEV] });
    await story.start('Order');

    story.sandbox.closeAccount(CLEO);
    for (let day = 0; day < 5; day += 1) {
      story.sandbox.clock.advance(DAY_MS);
      await story.settle(10);
    }

    const erased = { people: [expect.stringMatching(/^former:/), DEV] };
    expect([await toldBy(id), toldByApproval()]).toEqual([erased, erased]);
    expect(await save({ ...(await toldBy(id)), channel }, { id })).toMatchObject({ ok: true });
  });
});
