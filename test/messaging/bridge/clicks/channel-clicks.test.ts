import { describe, expect, it } from 'vitest';
import type { Approval } from '../../../../src/approvals/core/model';
import { APP_COMMAND } from '../../../../src/base/app-names';
import { toSlackTeamId, toSlackUserId } from '../../../../src/base/shared/brand';
import type { LinkedAccount } from '../../../../src/messaging/bridge/clicks/senders';
import type { Notification } from '../../../../src/messaging/core/model';
import { BEN, CLEO, fingerprint, RITA, step, userStep } from '../../../support/builders';
import { asker, delegate, resubmission, staffing } from '../../../support/commands';
import { approvalAfter, approvalOf } from '../../../support/running-approvals';
import { wordsOf } from '../../../support/slack-reading';
import { button, MESSAGE, NOW, PERSON, TEAM, TOKEN } from '../../../support/slack-requests';
import { BEN_LINKED, connected, connection, entered, givenBridge, member, type Setting, team } from '../given-bridge';

const channel = { id: MESSAGE.channel, name: 'releases' };
const { recipient: _, ...row }: Partial<Notification> = {
  kind: 'channel-request',
  slack: { team, channel, posted: MESSAGE },
};
const linked = (account: LinkedAccount['account']): Setting['links'] => ({ [PERSON]: { ...BEN_LINKED, account } });
const given = ({ row: more, ...setting }: Setting = {}) =>
  givenBridge({ ...setting, row: { ...row, recipient: undefined, ...more } });
const press = (action: string) => ({ actions: [button({ action_id: action })] });
const resubmitted = () =>
  approvalAfter(
    [userStep([BEN, CLEO])],
    { type: 'decide', by: BEN, kind: 'request-changes', via: 'slack' },
    resubmission(asker(RITA), fingerprint()),
  );
const UNCONFIRMED: Partial<Notification> = {
  slack: { team, channel },
  progress: { status: 'fallen-back', reason: 'answer-not-seen' },
};

describe('a click on a message in a channel', () => {
  it('records the decision for the Slack user’s linked account', async () => {
    const { check, click, handled, told } = given();

    await click();
    await check();

    expect(handled).toMatchObject([{ what: { type: 'decide', by: BEN, kind: 'approve', step: 0, round: 0 } }]);
    expect(told).toEqual(['You approved OPS-1.']);
  });

  it('records a delegate’s decision on behalf of the approver', async () => {
    const approval = approvalAfter([userStep([CLEO])], staffing([[CLEO, delegate(BEN, NOW + 1)]]));
    const { check, click, present } = given({ approval });

    await click();
    await check();

    expect(present().steps[0]?.approvers[0]?.decision).toMatchObject({ kind: 'approve', by: BEN });
  });

  it.each<[string, object]>([
    ['in a shared channel', {}],
    ['in an organization-wide channel', { enterprise: { id: 'E1' } }],
  ])('is accepted from a colleague in another connected workspace, %s', async (_where, more) => {
    const retail = { ...connection, team: toSlackTeamId('T0RETAIL1'), isDefault: false };
    const enterprise = { id: 'E1', user: toSlackUserId(PERSON), teams: [team, retail.team] };
    const { click, handled } = given({
      secrets: { ...connected, connections: [connection, retail] },
      knownOnlyIn: retail.team,
      person: member({ team: retail.team, enterprise }),
    });

    await click({ user: { id: PERSON, team_id: retail.team }, ...more });

    expect(handled).toMatchObject([{ what: { type: 'decide', by: BEN } }]);
  });

  describe('by a person who is only in a second connected workspace', () => {
    const retail = { ...connection, team: toSlackTeamId('T0RETAIL1'), isDefault: false };
    const fromRetail = { user: { id: PERSON, team_id: retail.team } };
    const inOrganization = { ...fromRetail, enterprise: { id: 'E1' } };
    const underRetail = { ...fromRetail, team: { id: retail.team } };
    const givenRetail = (setting: Setting = {}) =>
      given({
        secrets: { ...connected, connections: [connection, retail] },
        knownOnlyIn: retail.team,
        person: member({ team: retail.team }),
        ...setting,
      });

    it.each<[string, object]>([
      ['the channel’s workspace is part of an organization', inOrganization],
      ['Slack reports it under their own workspace', underRetail],
    ])('counts if %s', async (_when, payload) => {
      const { click, handled } = givenRetail();

      await click(payload);

      expect(handled).toMatchObject([{ what: { type: 'decide', by: BEN } }]);
    });

    it.each<[string, Setting, object]>([
      ['their match isn’t trusted', { mayAct: ['verified'] }, inOrganization],
      ['they are deactivated there', { person: member({ team: retail.team, deleted: true }) }, inOrganization],
      ['their workspace isn’t connected', { secrets: connected }, inOrganization],
      [
        'it comes from another channel',
        { row: { slack: { team, channel: { id: 'C-other', name: 'other' }, posted: MESSAGE } } },
        underRetail,
      ],
    ])('is refused if %s', async (_when, setting, payload) => {
      const { click, handled } = givenRetail(setting);

      await click(payload);

      expect(handled).toEqual([]);
    });

    it('is refused if their account match is trusted only in the channel’s workspace', async () => {
      const { click, handled } = givenRetail({ trustedOnlyIn: team });

      await click(inOrganization);

      expect(handled).toEqual([]);
    });
  });

  it('is accepted after the channel ID has changed', async () => {
    const { click, handled } = given({
      row: { slack: { team, channel, posted: { ...MESSAGE, channel: 'G0BEFORE1' } } },
    });

    await click();

    expect(handled).toMatchObject([{ what: { type: 'decide', by: BEN } }]);
  });

  it('looks up the account once', async () => {
    const { click, did } = given();

    await click();

    // Finding the account takes at most two reads, in addition to the usual reads for checking who may act.
    expect(did.filter((each) => ['read', 'account', 'link', 'load'].includes(each))).toEqual(['read', 'account']);
  });

  it.each<[string, Setting, string]>([
    ['is not an approver', { links: linked(RITA) }, 'You’re not an approver here. Baton asked <@U-ben> and <@U-cleo>.'],
    ['is unknown', { links: {} }, `Type \`${APP_COMMAND} link\` in any channel to link it.`],
    ['has decided already', { approval: approvalOf({ decisions: [[BEN, 'approve']] }) }, 'You already approved'],
    ['has no trusted account link', { mayAct: ['verified'] }, 'Only people with a linked account'],
  ])('changes neither the approval nor the message if the person %s', async (_who, setting, text) => {
    const { click, present, told, did } = given(setting);
    const before = present();

    await click();

    expect(present()).toEqual(before);
    expect(told).toEqual([expect.stringContaining(text)]);
    expect(did).not.toContain('refresh');
  });

  it('updates the message if the approval has already ended', async () => {
    const { click, told, did } = given({ approval: approvalOf({ decisions: [[CLEO, 'reject']] }) });

    await click();

    expect(told).toEqual([expect.stringContaining('Too late: <@U-cleo> rejected')]);
    expect(did).toContain('refresh');
  });

  it('is refused if a newer request has replaced that message', async () => {
    const again = resubmitted();
    const old = given({ approval: again });
    const present = given({ approval: again, row: { round: 1 } });

    await old.click();
    await present.click();

    expect(old.handled).toEqual([]);
    expect(old.told).toEqual([expect.stringContaining('a newer request')]);
    expect(present.handled).toMatchObject([{ what: { round: 1 } }]);
  });

  it.each<[string, Notification['slack'], string]>([
    ['another message', { team, channel, posted: { ...MESSAGE, ts: '9.9' } }, MESSAGE.channel],
    ['another channel', { team, channel: { ...channel, id: 'C-other' } }, MESSAGE.channel],
    ['a row without a channel', undefined, MESSAGE.channel],
  ])('records no decision if its token belongs to %s', async (_what, slack) => {
    const { click, handled } = given({ row: { slack } });

    await click();

    expect(handled).toEqual([]);
  });

  it('stores the message’s location if Slack never confirmed the post', async () => {
    const { click, written, handled } = given({ row: UNCONFIRMED });

    await click();

    expect(written).toMatchObject([{ slack: { team, channel, posted: MESSAGE }, shown: 0 }]);
    expect(handled).toHaveLength(1);
  });

  it.each<[string, Setting]>([
    ['a newer request has replaced it', { approval: resubmitted() }],
    ['the person has no trusted account link', { mayAct: ['verified'] }],
  ])('stores the location of an unconfirmed message even if %s', async (_why, setting) => {
    const { click, written, handled } = given({ ...setting, row: UNCONFIRMED });

    await click();

    expect(written[0]).toMatchObject({ slack: { team, channel, posted: MESSAGE }, shown: 0 });
    expect(handled).toEqual([]);
  });

  it('updates an unconfirmed message at once if a newer request has replaced it', async () => {
    const { click, did } = given({ approval: resubmitted(), row: UNCONFIRMED });

    await click();

    expect(did).toContain('refresh');
  });

  it('cannot withdraw a decision or send a reminder', async () => {
    const decided = approvalOf({ decisions: [[BEN, 'approve']] });
    const { click, handled } = given({ approval: decided });

    await click(press('withdraw'));
    await click(press('remind'));

    expect(handled).toEqual([]);
  });
});

describe('a form opened from a channel', () => {
  const voting: Approval = approvalOf({ steps: [step({ asks: { type: 'user', people: [BEN] }, comment: 'always' })] });

  it('opens for an approver and records their decision when submitted', async () => {
    const { click, shown, submit, handled } = given({ approval: voting });

    await click(press('approve-form'));
    await submit('decide-approve', { comment: { comment: entered.text('Fine.') } });

    expect(shown[0]).toMatchObject({ callback_id: 'decide-approve' });
    expect(handled).toMatchObject([{ what: { by: BEN, comment: 'Fine.' } }]);
  });

  it('tells a non-approver that they cannot decide, and changes nothing', async () => {
    const { click, shown, submit, present } = given({ approval: voting, links: linked(RITA) });

    await click(press('approve-form'));
    await submit('decide-approve', { comment: { comment: entered.text('Fine.') } });

    expect(wordsOf({ blocks: shown[0]?.blocks ?? [] })).toContain('You’re not an approver');
    expect(present()).toEqual(voting);
  });

  it.each([
    ['an approver', BEN, true],
    ['the requester', RITA, true],
    ['another person', CLEO, false],
  ])('shows the details only to participants (opened by %s)', async (_who, account, sees) => {
    const { click, drain, shown } = given({ approval: voting, links: linked(account) });

    await click(press('view'));
    await drain();

    const words = wordsOf({ blocks: shown[0]?.blocks ?? [] });
    expect(words.includes('Only the requester and approvers')).toBe(!sees);
  });
});

describe('the recipient of a direct message', () => {
  it.each<[string, Setting['links'], boolean]>([
    ['may decide without a link', {}, true],
    [
      'may not decide if the Slack user is linked to another account',
      { [PERSON]: { account: CLEO, trust: 'admin' } },
      false,
    ],
    [
      'may not decide if the account is linked to another Slack user',
      { U0OTHER01: { account: BEN, trust: 'verified' } },
      false,
    ],
    ['may decide with their own link', { [PERSON]: { account: BEN, trust: 'verified' } }, true],
  ])('%s', async (_claim, links, decides) => {
    const { click, handled, told } = givenBridge({ links });

    await click();

    expect(handled).toHaveLength(decides ? 1 : 0);
    if (!decides) expect(told).toEqual([expect.stringContaining(`Type \`${APP_COMMAND} link\``)]);
  });
});

it('matches each person in the channel by their own account link', async () => {
  const other = toSlackUserId('U0CLEO001');
  const { click, handled } = given({ links: { [PERSON]: BEN_LINKED, [other]: { account: CLEO, trust: 'verified' } } });

  await click({ user: { id: other, team_id: TEAM } });

  expect(handled).toMatchObject([{ what: { by: CLEO } }]);
  expect(TOKEN).not.toContain(other);
});
