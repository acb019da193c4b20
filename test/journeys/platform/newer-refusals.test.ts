import { expect, it } from 'vitest';
import type { EntityName } from '../../../src/base/ports';
import { asRecord } from '../../../src/base/shared/parse';
import { restore } from '../../stored/fixtures';
import { openApi } from '../../support/api-client';
import { productEdits } from '../../support/product-edits';
import { openStory, PEOPLE, RETURN_POLICY, type Story, step } from '../../support/story';

const UPGRADE = /A newer version of Baton wrote .* An admin must upgrade Baton/;
const FINISH = '21';

/** Gives the matching rows a format that Baton doesn't know. */
async function raise({ sandbox }: Story, entity: EntityName, keys = /./): Promise<void> {
  const rows = sandbox.kvs.dumpEntity(sandbox.world.site.installationId, entity).filter(({ key }) => keys.test(key));
  expect(rows).not.toEqual([]);
  const inNewerFormat = (value: unknown) => ({
    ...asRecord(value),
    data: { ...asRecord(asRecord(value).data), v: 99 },
  });
  await restore(
    sandbox,
    rows.map(({ key, value }) => ({ entity, key, value: inNewerFormat(value) })),
  );
}

it('writes the formats that older versions refuse', async () => {
  const story = await openStory();
  await story.start('Release approval');

  const formatsOf = (entity: EntityName, keys: RegExp) =>
    new Set(story.stored(entity).flatMap(({ key, value }) => (keys.test(key) ? [asRecord(value.data).v] : [])));
  expect(formatsOf('definition', /^def-[^#]+$/)).toEqual(new Set([3]));
  expect(formatsOf('notification', /./)).toEqual(new Set([4]));
  expect(formatsOf('subject', /^work-item:/)).toEqual(new Set([2]));
  expect(formatsOf('subject', /^definitions:(manual|automatic)/)).toEqual(new Set([3]));
});

it.each([
  ['approval', /./],
  ['subject', /^work-item:/],
] as const)('keeps the workflow rule closed, and refuses scripts, if the %s is newer', async (entity, keys) => {
  const story = await openStory();
  const definitionId = await story.define('Budget', [step(['ben'])]);
  const validator = { module: 'approval-gate', configuration: { definitionId } };
  story.sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, [validator]);
  await story.start('Budget');
  await story.decide('ben', 'approve');
  await story.settle(20);
  const { id } = await story.approval();
  const api = await openApi(story);

  await raise(story, entity, keys);

  expect(await productEdits(story.sandbox).move('SHOP-1', PEOPLE.dev.accountId, FINISH)).toMatch(UPGRADE);
  expect((await api.get(`/v1/approvals/${id}`)).error?.message).toMatch(UPGRADE);
  expect(await api.get('/v1/approvals')).toMatchObject({ outcome: '200', approvals: [] });
});

it('refuses a click on a newer notification', async () => {
  const story = await openStory();
  await story.start('Release approval');
  await raise(story, 'notification');

  expect((await story.press('ben', 'approve')).told).toMatch(UPGRADE);
  expect(story.stored('approval')).toMatchObject([{ value: { data: { approval: { status: 'pending' } } } }]);
});

it('refuses the emailed link of a newer approval', async () => {
  const story = await openStory();
  await story.start('Supplier contract', { place: RETURN_POLICY });
  const mail = story.sandbox.mail.all().findLast(({ to }) => to.address === 'signatory@supplier.example');
  const [link = ''] = /https:\S+\/public\/\S+/.exec(mail?.text ?? '') ?? [];
  await raise(story, 'approval');

  const response = await story.sandbox.webTrigger(link, { method: 'GET' });

  expect(await response.text()).toMatch(UPGRADE);
});

it('offers the other definitions, and neither reuses the name of a newer one nor exports without it', async () => {
  const story = await openStory();
  const id = await story.define('Budget', [step(['ben'])]);
  const offered = async () => (await story.panel()).definitions.map(({ name }) => name);
  const others = (await offered()).filter((name) => name !== 'Budget');
  await raise(story, 'definition', new RegExp(id));
  const before = story.stored('definition');

  expect(others).not.toEqual([]);
  expect(await offered()).toEqual(others);
  await expect(story.define('Budget', [step(['cleo'])])).rejects.toThrow(UPGRADE);
  expect(await story.admin('site/export')).toMatchObject({ ok: false, error: expect.stringMatching(UPGRADE) });
  expect(story.stored('definition')).toEqual(before);
});
