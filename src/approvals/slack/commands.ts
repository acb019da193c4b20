import * as z from 'zod/mini';
import { askingOf } from '../../delivery/core/replaced';
import { isExternal, toAccountId, toPersonId } from '../../shared/brand';
import { err, ok, type Result } from '../../shared/result';
import type { Refused, UserAction } from '../../slack/engine';
import { refusedBy } from '../../slack/words';
import { DECISION_KINDS } from '../approval-schema';
import type { Approval, DecisionKind } from '../core/model';
import { readersOf, roundOf } from '../core/steps';
import { ANSWER, DECIDE, REMIND, WITHDRAW } from './actions';
import { COMMENT, OPTIONS, refused } from './answers';

const step = z.number();
const person = z.pipe(z.string(), z.transform(toPersonId));

/** Commands from Slack in their queue format. */
export const slackCommand = z.lazy(() =>
  z.discriminatedUnion('type', [
    z.object({
      type: z.literal('decide'),
      by: person,
      kind: z.enum(DECISION_KINDS),
      via: z.literal('slack'),
      step,
      round: z.optional(z.number()),
      seen: z.optional(z.string()),
      comment: z.optional(z.string()),
      options: z.optional(z.array(z.number())),
    }),
    z.object({ type: z.literal('answer'), by: person, step, question: z.number(), comment: z.string() }),
    z.object({ type: z.literal('withdraw'), by: person, step }),
    z.object({
      type: z.literal('remind'),
      by: z.object({ id: z.pipe(z.string(), z.transform(toAccountId)), admin: z.literal(false) }),
      step,
    }),
  ]),
);
export type SlackCommand = z.output<typeof slackCommand>;

/** The decision that a button or form stands for. */
export const kindOf = (action: string): DecisionKind | undefined =>
  DECISION_KINDS.find((kind) => action === kind || action === `${DECIDE}${kind}`);

/** Only a request or reminder can be decided. Reminding also works from a notice, and from App Home, where there is no message. */
export function commandFor(approval: Approval, action: UserAction): Result<SlackCommand, Refused> {
  const { action: id, by, message, step: index } = action;
  const kind = kindOf(id);
  if (id === ANSWER) return answer(action);
  if (id === REMIND) return reminder(action);
  if (message?.kind === 'channel-request') return kind === undefined ? unknown : inChannel(approval, action, kind);
  if (message?.kind !== 'request' && message?.kind !== 'reminder') return unknown;
  if (id === WITHDRAW) return ok({ type: 'withdraw', by, step: index });
  const round = askingOf(message);
  return kind === undefined || round === undefined ? unknown : ok(decision(action, kind, round));
}

function reminder({ by, message, step: index }: UserAction): Result<SlackCommand, Refused> {
  const mayRemind = message === undefined || message.kind === 'notice' || message.kind === 'request';
  return mayRemind && !isExternal(by) ? ok({ type: 'remind', by: { id: by, admin: false }, step: index }) : unknown;
}

function answer({ by, message, step: index, entries }: UserAction): Result<SlackCommand, Refused> {
  if (message?.topic !== 'question' || message.hidden) return unknown;
  return ok({ type: 'answer', by, step: index, question: message.round, comment: entries?.get(COMMENT)?.text ?? '' });
}

const unknown = err(refusedBy('message-unknown'));

/** A message in a channel is for the latest request to the step; each reader answers their own. */
function inChannel({ steps }: Approval, action: UserAction, kind: DecisionKind): Result<SlackCommand, Refused> {
  const asked = steps[action.step];
  if (asked === undefined || action.message === undefined) return unknown;
  if (action.message.round < roundOf(asked)) return err(refused('asked-anew'));
  return ok(decision(action, kind, readersOf(asked).get(action.by)));
}

function decision({ by, step: index, entries, seen }: UserAction, kind: DecisionKind, round?: number): SlackCommand {
  const chosen = entries?.get(OPTIONS)?.chosen ?? [];
  return {
    type: 'decide',
    by,
    kind,
    via: 'slack',
    step: index,
    round,
    seen,
    comment: entries?.get(COMMENT)?.text,
    // An invalid value becomes an option that no vote has.
    options:
      entries !== undefined && kind === 'vote'
        ? chosen.map((value) => (/^\d{1,3}$/.test(value) ? Number(value) : -1))
        : undefined,
  };
}
