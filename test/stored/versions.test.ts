import { expect, it, onTestFinished } from 'vitest';
import { entriesOf } from '../support/audit-export';
import { accepted } from '../support/story';
import { openAskingSite } from './upgraded-site';

it('keeps the latest version of a definition from before, and still shows what was logged about the others', async () => {
  const site = await openAskingSite();
  onTestFinished(() => site.close());
  const { id } =
    accepted(await site.admin('definitions/list', { archived: true })).find(({ name }) => name === 'Retired') ?? {};
  const { form } = accepted(await site.admin('definitions/get', { id }));

  accepted(await site.admin('definitions/archive', { id, archived: false }));

  expect(accepted(await site.admin('definitions/versions', { id })).rows).toMatchObject([
    { version: 3, isKept: true, changes: [{ what: '', before: 'archived', after: 'active' }] },
    { version: 2, isKept: true, changes: [{ what: 'Definition Retired', before: 'active', after: 'archived' }] },
    { version: 1, isKept: false, saved: { at: expect.any(Number) } },
  ]);
  expect(accepted(await site.admin('definitions/get', { id, version: 2 })).form).toEqual(form);
  expect(await site.admin('definitions/get', { id, version: 1 })).toMatchObject({
    error: 'Version 1 is from before Baton kept versions, so it can’t be shown.',
  });
  expect((await entriesOf(site, {})).map(({ text }) => text)).toContain('Definition Retired: active → archived');
});
