import { describe, expect, it } from 'vitest';
import { toSlackTeamId } from '../../../../src/base/shared/brand';
import { BEN } from '../../../support/builders';
import { clickPayload, MESSAGE, PERSON } from '../../../support/slack-requests';
import {
  connected,
  connection,
  entered,
  givenBridge,
  member,
  type Setting,
  submission,
  team,
  user,
} from '../given-bridge';

const SHOPS = toSlackTeamId('T0SHOPS01');
/** Every payload claims the same organization, because only the stored ones may count. */
const enterprise = { id: 'E1' };
const fromShops = (id = PERSON) => ({ team: { id: SHOPS }, user: { id, team_id: SHOPS }, enterprise });

function given(ofHead: string | undefined, ofShops: string | undefined, setting: Setting = {}) {
  const connections = [
    { ...connection, enterprise: ofHead },
    { ...connection, team: SHOPS, isDefault: false, enterprise: ofShops },
  ];
  return givenBridge({ secrets: { ...connected, connections }, links: {}, ...setting });
}

describe.each([
  ['a click in a direct message', clickPayload()],
  [
    'a form',
    submission('decide-approve', { comment: { comment: entered.text('Fine.') } }, { app_installed_team_id: SHOPS }),
  ],
])('%s that Slack reports under another workspace', (_what, payload) => {
  it('counts within the organization', async () => {
    const { send, handled, did } = given('E1', 'E1');

    await send({ ...payload, ...fromShops() });

    expect(handled).toMatchObject([{ what: { type: 'decide', by: BEN } }]);
    expect(did).not.toContain('ask slack');
  });

  it.each<[string, Parameters<typeof given>, string]>([
    ['from a colleague', ['E1', 'E1'], 'U0CLEO001'],
    ['from another organization', ['E1', 'E2'], PERSON],
    ['from a workspace without an organization', ['E1', undefined], PERSON],
    ['if neither workspace has an organization', [undefined, undefined], PERSON],
    ['if the message’s workspace doesn’t trust the person', ['E1', 'E1', { trustedOnlyIn: SHOPS }], PERSON],
    ['if the site asks for more trust', ['E1', 'E1', { mayAct: ['verified'] }], PERSON],
  ])('is refused %s', async (_when, site, id) => {
    const { send, handled } = given(...site);

    await send({ ...payload, ...fromShops(id) });

    expect(handled).toEqual([]);
  });
});

it('doesn’t let the person’s own workspace vouch for a click that the message’s workspace refuses', async () => {
  const person = member({ team: SHOPS, enterprise: { ...enterprise, user, teams: [team, SHOPS] } });
  const { click, handled } = givenBridge({ person, trustedOnlyIn: SHOPS });

  await click({ ...fromShops(), team: { id: team } });

  expect(handled).toEqual([]);
});

it.each([
  ['E1', 1],
  ['E2', 0],
  [undefined, 0],
])('in a channel of E1, takes the approver’s ID from organization %s for %i decisions', async (ofShops, decisions) => {
  const slack = { team, channel: { id: MESSAGE.channel, name: 'releases' }, posted: MESSAGE };
  const { click, handled } = given('E1', ofShops, {
    row: { kind: 'channel-request', recipient: undefined, slack },
    links: { [PERSON]: { account: BEN, trust: 'admin' } },
    knownOnlyIn: team,
    person: member({ team: SHOPS }),
  });

  await click({ ...fromShops(), team: { id: team } });

  expect(handled).toHaveLength(decisions);
});
