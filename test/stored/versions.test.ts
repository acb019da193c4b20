import { expect, it, onTestFinished } from 'vitest';
import { accepted } from '../support/story';
import { openNoticesSite } from './upgraded-site';

it('keeps the latest version of a definition from before, and still shows what was logged about the others', async () => {
  const site = await openNoticesSite();
  onTestFinished(() => site.close());
  const { id, version } = accepted(await site.admin('definitions/list')).find((row) => row.version > 1) ?? {};
  const { form } = accepted(await site.admin('definitions/get', { id }));
  const logged = accepted(await site.admin('definitions/versions', { id })).rows;

  accepted(await site.admin('definitions/save', { id, definition: { ...form, description: 'New' } }));

  const [saved, ...earlier] = accepted(await site.admin('definitions/versions', { id })).rows;
  expect(saved?.changes).toContainEqual(expect.objectContaining({ what: 'Description', after: 'New' }));
  expect(earlier).toEqual(logged);
  expect(earlier[0]).toMatchObject({ isKept: true, changes: expect.arrayContaining([expect.anything()]) });
  expect(earlier.at(-1)).toMatchObject({ version: 1, isKept: false, saved: { at: expect.any(Number) } });
  expect(accepted(await site.admin('definitions/get', { id, version })).form).toEqual(form);
  expect(await site.admin('definitions/get', { id, version: 1 })).toMatchObject({
    error: 'Version 1 is from before Baton kept versions, so it can’t be shown.',
  });
});
