import { describe, expect, it } from 'vitest';
import { createOwnLinkCalls } from '../../../src/features/linked-accounts/own-link';
import type { SlackMember } from '../../../src/site/people/core/model';
import { NOWHERE, viewer } from '../../approvals/panel/given-user-api';
import { member } from '../../site/people/given-directory';
import { givenLinks, pairOf } from '../../site/people/given-links';
import { ADA, BEN } from '../../support/builders';
import { START } from '../../support/fake-ports';

const AS_ADA = viewer({ accountId: ADA, place: NOWHERE });
const AS_BEN = viewer({ accountId: BEN, place: NOWHERE });
const LINKED = { user: 'UADA', workspace: 'Lighthouse', trust: 'verified', since: START };

type Options = { isRevoked?: boolean; slack?: Partial<SlackMember> };

function given({ isRevoked, slack }: Options = {}) {
  const { links, codes } = givenLinks();
  const people = {
    links,
    codes,
    fetchMember: async () => (slack === undefined ? undefined : member('cleo@lighthouse.example', slack)),
    profiles: { fetchByIds: async () => new Map([[ADA, { accountId: ADA, name: 'Ada Castle', active: true }]]) },
    workspaceNames: async () => new Map([['T1', 'Lighthouse']]),
  };
  const connections = { loadDefault: async () => (isRevoked ? undefined : {}) };
  return { calls: createOwnLinkCalls({ people, connections }), codes };
}

it('links the viewer when they enter a code', async () => {
  const { calls, codes } = given();
  const { code } = await codes.issue(pairOf('UADA'));

  expect(await calls['link/get'](AS_ADA, undefined)).toEqual({ ok: true, value: { slackConnected: true } });
  expect(await calls['link/enter'](AS_ADA, { code })).toEqual({
    ok: true,
    value: { slackConnected: true, link: LINKED },
  });
  expect(await calls['link/get'](AS_ADA, undefined)).toEqual({
    ok: true,
    value: { slackConnected: true, link: LINKED },
  });
  expect(await calls['link/get'](AS_BEN, undefined)).toEqual({ ok: true, value: { slackConnected: true } });
});

describe('before a code is entered', () => {
  const cleo = { fullName: 'Cleo Lindqvist', name: 'cleo', picture: 'https://avatars.slack-edge.com/cleo.png' };

  it.each([
    ['a person with a different name', cleo, { calledHere: 'Ada Castle' }],
    ['the viewer', { ...cleo, fullName: 'Ada Castle' }, {}],
  ])('shows who owns the code when the owner is %s', async (_who, slack, more) => {
    const { calls, codes } = given({ slack });
    const { code } = await codes.issue(pairOf('UCLEO'));

    expect(await calls['link/look'](AS_ADA, { code })).toEqual({
      ok: true,
      value: { name: slack.fullName, handle: 'cleo', workspace: 'Lighthouse', picture: cleo.picture, ...more },
    });
    expect(await calls['link/get'](AS_ADA, undefined)).toEqual({ ok: true, value: { slackConnected: true } });
  });

  it('refuses the code if its owner is not found in Slack', async () => {
    const { calls, codes } = given();
    const { code } = await codes.issue(pairOf('UCLEO'));

    expect(await calls['link/look'](AS_ADA, { code })).toMatchObject({ ok: false, field: 'code' });
  });
});

it('reports a wrong code as an error on the code field', async () => {
  expect(await given().calls['link/enter'](AS_ADA, { code: 'WRONG' })).toEqual({
    ok: false,
    error: expect.stringContaining('/baton link'),
    field: 'code',
  });
});

it('removes only the viewer’s own link', async () => {
  const { calls, codes } = given();
  await calls['link/enter'](AS_ADA, { code: (await codes.issue(pairOf('UADA'))).code });

  expect(await calls['link/remove'](AS_BEN, undefined)).toMatchObject({ ok: false });
  expect(await calls['link/remove'](AS_ADA, { accountId: BEN })).toEqual({ ok: true, value: { slackConnected: true } });
});

it('reports that Slack is not connected if no workspace works', async () => {
  const { calls } = given({ isRevoked: true });

  expect(await calls['link/get'](AS_ADA, undefined)).toEqual({ ok: true, value: { slackConnected: false } });
});
