import { describe, expect, it } from 'vitest';
import { CLAIM_MS, takeClaim } from '../../../src/base/runtime/claim';
import { withClickedMessage } from '../../../src/messaging/core/clicked';
import type { DeliveryProgress, Notification, Operation } from '../../../src/messaging/core/model';
import { type NextAction, nextAction, nextDueAt } from '../../../src/messaging/core/next-action';
import {
  giveUpRoute,
  markClaimed,
  markDelivered,
  markFailed,
  revive,
  settleExpiredClaim,
  suppress,
  WHEN_CONNECTED,
  withSlackUser,
  withWantedSequence,
} from '../../../src/messaging/core/progress';
import { ADA, EVE, notification, personInSlack, personOutsideSlack, slackMessage } from '../../support/builders';
import { START } from '../../support/fake-ports';

const AT = START + 1_000;
const CLAIM_EXPIRED = START + CLAIM_MS;
const posted = slackMessage();
const waitsForMail: DeliveryProgress = { status: 'pending', fallback: 'no-slack-user' };
const mailed: DeliveryProgress = { status: 'fallen-back', reason: 'no-slack-user' };
const dead: DeliveryProgress = { status: 'dead', reason: 'no-email' };
const suppressed: DeliveryProgress = { status: 'suppressed', reason: 'settled-before-sent' };
const sent: DeliveryProgress = { status: 'sent' };
const updated: DeliveryProgress = { status: 'updated' };
const withoutRecipient = (more: Partial<Notification> = {}): Notification => {
  const { recipient: _, ...row } = notification(more);
  return row;
};
const held = (doing: Operation, more: Partial<Notification> = {}) =>
  notification({ attempts: 1, ...more, claim: takeClaim(doing, START) });
const act = (doing: Operation): NextAction => ({ type: 'act', doing });
const NOTHING: NextAction = { type: 'nothing' };

describe('the next action for a row', () => {
  it.each<[string, Notification, NextAction]>([
    ['posts a new request', notification(), act('post')],
    ['posts a new reminder', notification({ kind: 'reminder', round: 1 }), act('post')],
    ['posts a new notice', notification({ kind: 'notice', topic: 'outcome', round: 5 }), act('post')],
    ['emails a request to an external approver', notification({ recipient: EVE }), act('email')],
    ['emails a reminder to an external approver', notification({ recipient: EVE, kind: 'reminder' }), act('email')],
    ['applies a new effect', withoutRecipient({ kind: 'effect' }), act('effect')],
    ['writes a new comment', withoutRecipient({ kind: 'outcome-comment' }), act('comment')],
    ['writes a new property', withoutRecipient({ kind: 'state-property' }), act('property')],
    ['sends an email if Slack cannot be used', notification({ progress: waitsForMail }), act('email')],
    ['waits until the next attempt is due', notification({ retryAt: AT + 1 }), NOTHING],
    ['repeats an attempt that is due', notification({ retryAt: AT }), act('post')],
    ['is busy while the row is claimed', held('post'), { type: 'busy' }],
    ['leaves an up-to-date message alone', notification({ progress: sent, slack: posted, shown: 2 }), NOTHING],
    ['updates an outdated message', notification({ progress: sent, slack: posted, shown: 1 }), act('update')],
    ['updates a message again', notification({ progress: updated, slack: posted, shown: 1 }), act('update')],
    ['updates a message found after an email', notification({ progress: mailed, slack: posted }), act('update')],
    ['sends no second email after a fallback', notification({ progress: mailed }), NOTHING],
    [
      'writes an outdated property again',
      withoutRecipient({ kind: 'state-property', progress: sent }),
      act('property'),
    ],
    ['writes a comment once', withoutRecipient({ kind: 'outcome-comment', progress: sent }), NOTHING],
    ['applies an effect once', withoutRecipient({ kind: 'effect', progress: sent }), NOTHING],
    ['updates a reminder', notification({ kind: 'reminder', progress: sent, slack: posted }), act('update')],
    [
      'updates a notice that requests an action',
      notification({ kind: 'notice', topic: 'vote-turn', isKept: true, progress: sent, slack: posted }),
      act('update'),
    ],
    [
      'leaves any other notice as it was sent',
      notification({ kind: 'notice', progress: sent, slack: posted }),
      NOTHING,
    ],
    ['sends no second email to an external approver', notification({ recipient: EVE, progress: sent }), NOTHING],
    ['leaves a suppressed row alone', notification({ progress: suppressed }), NOTHING],
    ['leaves a failed row alone', notification({ progress: dead }), NOTHING],
  ])('%s', (_name, row, next) => {
    expect(nextAction(row, AT)).toEqual(next);
  });

  it.each<[string, Notification, number | undefined]>([
    ['is due when its claim expires', held('post'), START + CLAIM_MS],
    ['is due at the time of its next attempt', notification({ retryAt: AT }), AT],
    [
      'is never due if there is nothing left to deliver',
      notification({ progress: sent, slack: posted, shown: 2 }),
      undefined,
    ],
  ])('tells the sweep that a row %s', (_name, row, due) => {
    expect(nextDueAt(row)).toBe(due);
  });
});

describe('an expired claim', () => {
  it.each<[string, Notification, Partial<Notification>]>([
    [
      'on a post leads to an email',
      held('post'),
      { progress: { status: 'pending', fallback: 'answer-not-seen' }, attempts: 0, retryAt: CLAIM_EXPIRED },
    ],
    [
      'on an email marks the row as failed',
      held('email', { progress: waitsForMail }),
      { progress: { status: 'dead', reason: 'answer-not-seen' } },
    ],
    [
      'on an email to an external approver marks the row as failed',
      held('email', { recipient: EVE }),
      { progress: { status: 'dead', reason: 'answer-not-seen' } },
    ],
    [
      'on a reminder leads to an email',
      held('post', { kind: 'reminder' }),
      { progress: { status: 'pending', fallback: 'answer-not-seen' } },
    ],
    [
      'on an effect leads to a retry',
      held('effect', { kind: 'effect' }),
      { progress: { status: 'pending' }, attempts: 1, retryAt: CLAIM_EXPIRED + 5_000 },
    ],
    [
      'on an update leads to a retry',
      held('update', { progress: sent, slack: posted }),
      { progress: sent, attempts: 1, retryAt: CLAIM_EXPIRED + 5_000 },
    ],
    [
      'on a comment leads to a retry',
      held('comment', { kind: 'outcome-comment' }),
      { progress: { status: 'pending' }, attempts: 1, retryAt: CLAIM_EXPIRED + 5_000 },
    ],
    [
      'on a property leads to a retry',
      held('property', { kind: 'state-property' }),
      { progress: { status: 'pending' }, retryAt: CLAIM_EXPIRED + 5_000 },
    ],
  ])('%s', (_name, row, expected) => {
    const settled = settleExpiredClaim(row, CLAIM_EXPIRED);

    expect(settled).toMatchObject(expected);
    expect(settled.claim).toBeUndefined();
  });

  it('is settled only after its deadline', () => {
    const [busy, free] = [held('post'), notification()];

    expect(settleExpiredClaim(busy, CLAIM_EXPIRED - 1)).toBe(busy);
    expect(settleExpiredClaim(free, CLAIM_EXPIRED)).toBe(free);
  });
});

describe('a claim', () => {
  it('counts as an attempt and lasts a minute', () => {
    expect(markClaimed(notification(), 'post', AT)).toMatchObject({
      attempts: 1,
      claim: { doing: 'post', until: AT + CLAIM_MS },
    });
  });
});

describe('a delivery', () => {
  it.each<[string, DeliveryProgress, DeliveryProgress]>([
    ['marks a posted row as sent', { status: 'pending' }, sent],
    ['keeps the reason for an email', waitsForMail, mailed],
    ['marks a sent message as updated', sent, updated],
    ['keeps an updated message as updated', updated, updated],
    ['keeps the fallback after an update', mailed, mailed],
    ['leaves a failed row failed', dead, dead],
    ['leaves a suppressed row suppressed', suppressed, suppressed],
  ])('%s', (_name, before, after) => {
    const row = markDelivered(held('post', { progress: before, attempts: 4 }), { shown: 7, asks: false });

    expect(row).toMatchObject({ progress: after, shown: 7, asks: false, attempts: 0 });
    expect(row.claim).toBeUndefined();
  });

  it('keeps the location of the message', () => {
    expect(markDelivered(held('post'), { shown: 2, asks: true, slack: posted }).slack).toEqual(posted);
    expect(markDelivered(held('update', { slack: posted }), { shown: 2, asks: true }).slack).toEqual(posted);
  });
});

describe('a failure', () => {
  it('does not count as an attempt if it is a rate limit', () => {
    const row = markFailed(held('post', { attempts: 3 }), { type: 'later', dueAt: AT + 9, failed: false }, AT);

    expect(row).toMatchObject({ progress: { status: 'pending' }, attempts: 2, retryAt: AT + 9 });
  });

  it('keeps the attempt count and the route if it is temporary', () => {
    const row = markFailed(held('post', { attempts: 3 }), { type: 'later', dueAt: AT + 9, failed: true }, AT);

    expect(row).toMatchObject({ progress: { status: 'pending' }, attempts: 3, retryAt: AT + 9 });
    expect(row.claim).toBeUndefined();
  });

  it.each<[string, Notification, DeliveryProgress]>([
    ['makes a post fall back to email', held('post'), { status: 'pending', fallback: 'not_allowed' }],
    ['marks an email as failed', held('email', { progress: waitsForMail }), { status: 'dead', reason: 'not_allowed' }],
    [
      'marks a comment as failed',
      withoutRecipient({ kind: 'outcome-comment' }),
      { status: 'dead', reason: 'not_allowed' },
    ],
    [
      'marks an email to an external approver as failed',
      held('email', { recipient: EVE }),
      { status: 'dead', reason: 'not_allowed' },
    ],
    ['marks an effect as failed', withoutRecipient({ kind: 'effect' }), { status: 'dead', reason: 'not_allowed' }],
  ])('that is permanent %s', (_name, row, progress) => {
    expect(markFailed(row, { type: 'give-up', reason: 'not_allowed' }, AT)).toMatchObject({ progress });
  });

  it('keeps both reasons if the post and the fallback email fail', () => {
    const mailNext = giveUpRoute(held('post'), 'channel_not_found', AT);

    expect(nextAction(mailNext, AT)).toEqual(act('email'));
    expect(giveUpRoute(mailNext, 'jira-404', AT).progress).toEqual({
      status: 'dead',
      reason: 'jira-404',
      fallback: 'channel_not_found',
    });
  });

  describe('of an update', () => {
    const updating = (more: Partial<Notification> = {}) => held('update', { progress: sent, slack: posted, ...more });
    const isOver = { asks: false };

    it.each<[string, Notification, string, NextAction]>([
      ['replaces a message whose request is still open', updating(), 'edit_window_closed', act('post')],
      ['replaces a message with outdated buttons', updating(isOver), 'edit_window_closed', act('post')],
      ['replaces a deleted message whose request is still open', updating(), 'message_not_found', act('post')],
      ['does not replace a deleted message whose request is obsolete', updating(isOver), 'message_not_found', NOTHING],
      [
        'sends an email after three replacements',
        updating({ lost: [1, 2, 3].map((ts) => ({ channel: 'D1', ts: `${ts}` })) }),
        'edit_window_closed',
        act('email'),
      ],
    ])('%s', (_name, row, reason, next) => {
      expect(nextAction(markFailed(row, { type: 'give-up', reason }, AT), AT)).toEqual(next);
    });

    it.each(['not-connected', 'token_revoked', 'account_inactive'])('waits for a new connection after %s', (reason) => {
      const row = markFailed(updating({ shown: 1 }), { type: 'give-up', reason }, AT);

      expect(row.progress).toEqual({ status: 'dead', reason });
      expect(nextDueAt(row)).toBe(WHEN_CONNECTED);
      expect(nextAction(row, AT)).toEqual(NOTHING);
      expect(nextAction({ ...row, retryAt: AT }, AT)).toEqual(act('update'));
      expect(markDelivered(markClaimed(row, 'update', AT), { shown: 2, asks: false }).progress).toEqual(updated);
    });

    it('is retried for longer than a failed post if Slack is down', () => {
      const row = markFailed(updating({ attempts: 8 }), { type: 'give-up', reason: 'too-many-attempts' }, AT);

      expect(row).toMatchObject({ progress: sent, slack: posted, retryAt: AT + 640_000 });
    });
  });

  it.each<Operation>(['post', 'email', 'update', 'comment', 'property', 'effect'])(
    'releases the claim for the operation "%s"',
    (doing) => {
      for (const verdict of [
        { type: 'unknown' },
        { type: 'give-up', reason: 'x' },
        { type: 'later', dueAt: AT, failed: true },
      ] as const) {
        expect(markFailed(held(doing), verdict, AT).claim).toBeUndefined();
      }
    },
  );
});

describe('a message found through a click', () => {
  it.each<[string, DeliveryProgress, DeliveryProgress]>([
    ['cancels a pending email', { status: 'pending', fallback: 'answer-not-seen' }, sent],
    ['keeps a fallback that was sent', mailed, mailed],
    ['marks a failed row as sent', dead, sent],
    [
      'treats an unconfirmed email as a fallback that may have been sent',
      { status: 'dead', reason: 'answer-not-seen' },
      { status: 'fallen-back', reason: 'answer-not-seen' },
    ],
  ])('%s', (_name, before, after) => {
    const row = withClickedMessage(notification({ progress: before }), posted);

    expect(row).toMatchObject({ progress: after, slack: posted });
    expect(nextAction(row, AT)).toEqual(act('update'));
  });

  it('takes precedence over the expired claim on its row', () => {
    const row = settleExpiredClaim(withClickedMessage(held('post', { wanted: 9 }), posted), CLAIM_EXPIRED);

    expect(nextAction(row, CLAIM_EXPIRED + 5_000)).toEqual(act('update'));
  });
});

describe('a suppressed row', () => {
  const mailNext = notification({ progress: { status: 'pending', fallback: 'answer-not-seen' }, attempts: 2 });

  it('keeps its fallback reason', () => {
    expect(suppress(mailNext, 'settled-before-sent').progress).toEqual({
      status: 'suppressed',
      reason: 'settled-before-sent',
      fallback: 'answer-not-seen',
    });
    expect(suppress(notification(), 'x').progress).toEqual({ status: 'suppressed', reason: 'x' });
  });

  it.each<[string, Notification, Operation]>([
    ['a post', notification(), 'post'],
    ['the email that was to follow an unconfirmed post', mailNext, 'email'],
    ['an email to an external approver', notification({ recipient: EVE }), 'email'],
  ])('continues with %s when it is revived', (_way, row, doing) => {
    expect(nextAction(revive(suppress(row, 'settled-before-sent')), AT)).toEqual(act(doing));
  });

  it('is the only kind of row that can be revived', () => {
    const row = notification({ progress: dead });

    expect(revive(row)).toBe(row);
  });
});

describe('the result of a Slack user lookup', () => {
  const pair = { team: 'T1', user: 'U-ada' };

  it('is stored before the post', () => {
    expect(withSlackUser(notification(), personInSlack(ADA)).slack).toEqual(pair);
  });

  it('leads straight to an email if the person is not in Slack', () => {
    expect(withSlackUser(notification(), personOutsideSlack(ADA)).progress).toEqual(waitsForMail);
  });

  it.each<[string, Notification]>([
    ['a person who is not yet resolved', notification()],
    ['a sent message', notification({ progress: sent, slack: posted })],
    ['a person who will be emailed', notification({ progress: waitsForMail })],
    ['a comment', withoutRecipient({ kind: 'outcome-comment' })],
    ['an external approver', notification({ recipient: EVE })],
  ])('changes nothing for %s', (name, row) => {
    const person = name.endsWith('resolved') ? undefined : personInSlack(ADA);

    expect(withSlackUser(row, person)).toBe(row);
  });
});

it('retries a refused property write for a month, and again when its record changes', () => {
  let row = withoutRecipient({ kind: 'state-property' });
  let at = START;
  for (let tries = 0; tries < 100 && nextDueAt(row) !== undefined; tries += 1) {
    at = Math.max(at, row.retryAt);
    row = giveUpRoute(markClaimed(row, 'property', at), 'jira-404', at);
  }

  expect(Math.ceil((at - START) / 86_400_000)).toBe(30);
  expect(nextAction(withWantedSequence(row, row.wanted + 1), at)).toEqual(act('property'));
});

it('writes a newer state at once after a failed attempt, but waits if Jira only asked it to', () => {
  const claimed = markClaimed(withoutRecipient({ kind: 'state-property' }), 'property', START);
  const nextAfter = (failed: boolean) => {
    const row = markFailed(claimed, { type: 'later', dueAt: START + 60_000, failed }, START);
    return nextAction(withWantedSequence(row, row.wanted + 1), START);
  };

  expect([nextAfter(true), nextAfter(false)]).toEqual([act('property'), { type: 'nothing' }]);
});
