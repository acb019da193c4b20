import { describe, expect, it } from 'vitest';
import { takeClaim } from '../../../src/base/runtime/claim';
import { toSlackTeamId, toSlackUserId } from '../../../src/base/shared/brand';
import { TOLD_IN_CHANNEL } from '../../../src/messaging/core/channel/membership';
import { markMisdelivered } from '../../../src/messaging/core/misdelivered';
import type { Notification } from '../../../src/messaging/core/model';
import { nextAction } from '../../../src/messaging/core/next-action';
import { markDelivered, markFailed, withSlackUser } from '../../../src/messaging/core/progress';
import { ADA, notification, slackMessage } from '../../support/builders';
import { START } from '../../support/fake-ports';

const AT = START + 1_000;
const sent = notification({ progress: { status: 'sent' }, slack: slackMessage(), shown: 1, wanted: 1 });
const adaAs = (user: string) => ({
  accountId: ADA,
  slack: { type: 'user', team: toSlackTeamId('T1'), user: toSlackUserId(user) } as const,
});
const retracting = (row: Notification): Notification => ({
  ...markMisdelivered(row, AT),
  claim: takeClaim('retract', AT),
});
const retracted = (row: Notification) => markDelivered(retracting(row), { shown: 1, asks: true });

describe('a request that went to the wrong Slack user', () => {
  it('is retracted, and then sent to the right user', () => {
    expect(nextAction(markMisdelivered(sent, AT), AT)).toEqual({ type: 'act', doing: 'retract' });

    const next = withSlackUser(retracted(sent), adaAs('U-right'));

    expect(next.slack).toEqual({ team: 'T1', user: 'U-right' });
    expect(nextAction(next, AT)).toEqual({ type: 'act', doing: 'post' });
  });

  it('is sent to the right user even if it cannot be retracted', () => {
    const next = markFailed(retracting(sent), { type: 'give-up', reason: 'message_not_found' }, AT);

    expect(nextAction(withSlackUser(next, adaAs('U-right')), AT)).toEqual({ type: 'act', doing: 'post' });
  });

  it('is still retracted after an update that was in progress', () => {
    const updating = { ...markMisdelivered(sent, AT), claim: takeClaim('update' as const, AT) };

    expect(nextAction(markDelivered(updating, { shown: 2, asks: true }), AT)).toEqual({
      type: 'act',
      doing: 'retract',
    });
  });

  it('reuses its old message if that user turns out to be the right one', () => {
    const next = withSlackUser(retracted(sent), adaAs('U-ada'));

    expect(next).toMatchObject({ slack: slackMessage(), former: [] });
    expect(nextAction(next, AT)).toEqual({ type: 'act', doing: 'update' });
  });

  it('is not sent to a recipient who already got an email', () => {
    const mailed = { ...sent, progress: { status: 'fallen-back', reason: 'answer-not-seen' } as const };

    expect(nextAction(withSlackUser(retracted(mailed), adaAs('U-right')), AT)).toEqual({ type: 'nothing' });
  });

  it('is sent to the right user if the wrong one was considered notified through the channel', () => {
    const { posted: _, ...pair } = slackMessage();
    const inChannel = notification({ progress: { status: 'suppressed', reason: TOLD_IN_CHANNEL }, slack: pair });

    const next = withSlackUser(markMisdelivered(inChannel, AT), adaAs('U-right'));

    expect(next).toMatchObject({ directly: 'linked-since', slack: { user: 'U-right' } });
    expect(nextAction(next, AT)).toEqual({ type: 'act', doing: 'post' });
  });

  it('is left unchanged before any message is posted', () => {
    expect(markMisdelivered(notification(), AT)).toEqual(notification());
  });
});
