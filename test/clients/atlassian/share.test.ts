import { expect, it } from 'vitest';
import { createShare } from '../../../src/clients/atlassian/share';
import { givenApp } from '../../support/given-app';

it.each([
  [true, undefined, 300],
  [false, undefined, 4_000],
  [true, 500, 50],
])('with licensing %s and the variable %s, has room to route %i more work items', async (isOn, sitePoints, shared) => {
  const share = createShare({ ...(await givenApp().app.services()), hasLicensing: async () => isOn }, { sitePoints });

  expect(await share.roomFor('routing')).toEqual({ free: 50, shared });
});

it('counts concurrent starts, and charges only for those after the first 50', async () => {
  const share = createShare(await givenApp().app.services(), { sitePoints: 100 });

  await Promise.all(Array.from({ length: 52 }, () => share.spend({ starts: 1 })));

  expect(await share.roomFor('starts')).toEqual({ free: 0, shared: 3 });
});
