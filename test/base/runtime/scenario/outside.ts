import { PermanentError, TransientError, UnknownOutcomeError } from '../../../../src/base/shared/errors';
import type { SlackMessage } from '../../../../src/messaging/core/model';
import type { DeliveryContext, Surfaces } from '../../../../src/messaging/delivery/sending/surfaces';
import { rule } from '../../../site/people/given-delegations';
import { crowd } from '../../../support/builders';
import type { Chance } from './chance';

/** Every group has these members, and every delegation lookup returns these rules. */
export const MEMBERS = crowd(3);
export const DELEGATIONS = crowd(1).map((person) => rule(person, crowd(5).slice(4)));

/** A message: its row, the sequence it shows, and whether it has buttons. */
export type SentMessage = { readonly row: string; readonly at: SlackMessage; shown: number; asks: boolean };

/** Everything that Baton has sent to other services. */
export type Outside = {
  readonly messages: SentMessage[];
  readonly mails: string[];
  readonly comments: string[];
  readonly properties: number[];
  readonly effects: string[];
  /** Rows whose response was lost. */
  readonly unseen: Set<string>;
  /** Rows that were permanently refused. */
  readonly refused: Set<string>;
};

export const emptyOutside = (): Outside => ({
  messages: [],
  mails: [],
  comments: [],
  properties: [],
  effects: [],
  unseen: new Set(),
  refused: new Set(),
});

const RETRY_AFTER_MS = 30_000;

/** Slack, Jira and the mail service, with injected failures. */
export function createOutsideSurfaces(outside: Outside, chance: Chance, turn: () => Promise<void>): Surfaces {
  async function call<T>({ row }: DeliveryContext, effect: () => T): Promise<T> {
    await turn();
    if (chance.occurs('transientRefusals')) {
      throw new TransientError('rate_limited', chance.random() < 0.5 ? { retryAfterMs: RETRY_AFTER_MS } : {});
    }
    if (chance.occurs('refusedForGood')) {
      outside.refused.add(row.key);
      throw new PermanentError('not_allowed');
    }
    if (!chance.occurs('unseen')) return effect();

    outside.unseen.add(row.key);
    if (chance.random() < 0.5) effect();
    throw new UnknownOutcomeError('no answer');
  }

  function messageOf({ row }: DeliveryContext) {
    const message = outside.messages.find(({ at }) => at.posted?.ts === row.slack?.posted?.ts);
    if (message === undefined) throw new PermanentError('message_not_found');
    return message;
  }

  return {
    draft: async () => undefined,
    post: (telling) =>
      call(telling, () => {
        const { slack } = telling.row;
        if (slack === undefined) throw new TransientError('person-not-resolved');
        const at = { ...slack, posted: { channel: 'D1', ts: `${outside.messages.length + 1}.0` } };
        outside.messages.push({
          row: telling.row.key,
          at,
          shown: telling.snapshot.sequence,
          asks: hasButtons(telling),
        });
        return at;
      }),
    update: (telling) =>
      call(telling, () => {
        const message = messageOf(telling);
        message.shown = telling.snapshot.sequence;
        message.asks = hasButtons(telling);
      }),
    reword: async () => undefined,
    retract: (telling) =>
      call(telling, () => {
        messageOf(telling).asks = false;
      }),
    email: (telling) => call(telling, () => void outside.mails.push(telling.row.key)),
    comment: (telling) =>
      call(telling, () => {
        if (telling.row.attempts > 1 && outside.comments.includes(telling.row.key)) return;
        outside.comments.push(telling.row.key);
      }),
    property: (telling) => call(telling, () => void outside.properties.push(telling.snapshot.sequence)),
    // Effects are idempotent.
    effect: (telling) => call(telling, () => void outside.effects.push(telling.row.key)),
  };
}

const hasButtons = ({ snapshot, row }: DeliveryContext) => snapshot.isAwaited(row);
