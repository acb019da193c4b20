import { splitSeen } from '../../base/shared/attachments/seen-files';
import { isExternal } from '../../base/shared/brand';
import { entryOf, readOrThrow } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import type { CommandSource, RefusedClick, UserAction } from '../../messaging/bridge/engine';
import { refusedBy } from '../../messaging/bridge/words';
import type { Notification } from '../../messaging/core/model';
import { requestRoundOf } from '../../messaging/core/replaced';
import { seenOf } from '../core/content/seen';
import type { DecisionAttempt } from '../core/deadlines/silence';
import type { Approval, Decision, DecisionKind } from '../core/model';
import { textIn } from '../core/person-command';
import { readersOf, roundOf } from '../core/steps/steps';
import { eventSequence } from '../notify/keys';
import type { BUTTONS, FORMS } from '../notify/slack/actions';
import { COMMENT, OPTIONS, PERSON, REASON, refused, SECOND_STEP } from '../notify/slack/answers';
import { bookmarkIn, isPublicForm, NO_TEXT, questionInForm, seenIn } from '../notify/slack/seen';
import { DECISION_KINDS, type SlackCommand, slackCommand } from '../schema/submission-schema';

/**
 * Turns a click or a submitted form into a command for the approval. It checks that the action fits the message that it
 * came from. Whether the person may take it is checked later.
 */

/** Parses a queued command. A decision without `seen` counts only if the content hasn't changed. */
export function queuedCommand(approval: Approval, queued: unknown): SlackCommand {
  return readOrThrow(slackCommand, { seen: seenIn(approval, {}), ...Object(queued) }, 'Slack command');
}

/** What the person typed for a queued command, if anything. */
export function queuedText(queued: unknown): string | undefined {
  const command = slackCommand.safeParse(queued).data;
  return command && textIn(command);
}

/** The decision that a button or form stands for. */
const kindOf = (action: string): DecisionKind | undefined =>
  DECISION_KINDS.find((kind) => action === kind || action === `decide-${kind}`);

/** The refusal for an action that its message doesn't offer. */
const NOT_OFFERED = err(refusedBy('message-unknown'));

type Handler = (action: UserAction, approval: Approval) => Result<SlackCommand, RefusedClick>;

/** `engine.ts` handles “Try again” and “Request again”, which aren't stored as clicks. */
const HANDLERS: Record<
  Exclude<CommandSource<typeof BUTTONS, typeof FORMS>, 'retry-action' | 'request-again'>,
  Handler
> = {
  approve: decisionHandler('approve'),
  reject: decisionHandler('reject'),
  'request-changes': decisionHandler('request-changes'),
  abstain: decisionHandler('abstain'),
  vote: decisionHandler('vote'),
  'decide-approve': decisionHandler('approve'),
  'decide-reject': decisionHandler('reject'),
  'decide-request-changes': decisionHandler('request-changes'),
  'decide-abstain': decisionHandler('abstain'),
  'decide-vote': decisionHandler('vote'),
  'reassign-approval': reassignment,
  'ask-question': question,
  'answer-question': answer,
  withdraw: withdrawal,
  remind: reminder,
};

/** Converts a click or a submitted form into a command. */
export const commandFor = (approval: Approval, action: UserAction): Result<SlackCommand, RefusedClick> =>
  entryOf(HANDLERS, action.action)?.(action, approval) ?? NOT_OFFERED;

/** A decision can come only from the dialog, a channel post, a request, or a reminder. That determines its round. */
function decisionHandler(kind: DecisionKind): Handler {
  return (action, approval) => {
    const { message } = action;
    if (countsForLatestRound(approval, action)) {
      const latestRound = readersOf(approval.steps[action.step] ?? { approvers: [] }).get(action.by);
      return ok(decision(approval, action, kind, latestRound));
    }
    if (message?.kind === 'channel-request') return channelDecision(approval, action, kind);
    if (message?.kind !== 'request' && message?.kind !== 'reminder') return NOT_OFFERED;
    const round = requestRoundOf(message);
    return round === undefined ? NOT_OFFERED : ok(decision(approval, action, kind, round));
  };
}

/** A dialog that shows the current content counts for the person's latest round, even one that began as they read. */
function countsForLatestRound(approval: Approval, action: UserAction): boolean {
  const bookmark = bookmarkIn(action);
  if (bookmark === undefined) return false;
  if (splitSeen(bookmark.seen).content === seenOf(approval)) return true;
  // The answer to a question has no round of its own. The decision is refused later, for its older content.
  return action.message?.topic === 'answer';
}

/** The answer to a question counts, because it leads back to the dialog. */
export const asksForDecision = ({ kind, topic }: Notification): boolean =>
  kind === 'request' || kind === 'reminder' || kind === 'channel-request' || topic === 'answer';

const UNDO_BLOCK = 'undo:';

/** An ephemeral answer can't be updated, so its Undo names its decision, and never undoes a later one. */
export const undoBlockId = ({ sequence }: Decision): string => `${UNDO_BLOCK}${sequence}`;

function withdrawal({ by, message, step, block }: UserAction, approval: Approval): Result<SlackCommand, RefusedClick> {
  if (message === undefined || !asksForDecision(message)) return NOT_OFFERED;
  const namesDecision = block?.startsWith(UNDO_BLOCK) === true;
  // The post in a channel has no Undo of its own.
  if (message.kind === 'channel-request' && !namesDecision) return NOT_OFFERED;
  const decisions = approval.steps[step]?.approvers.flatMap(({ decision }) => decision ?? []) ?? [];
  const isDecisionGone = namesDecision && !decisions.some((each) => undoBlockId(each) === block);
  if (!isDecisionGone) return ok({ type: 'withdraw', by, step });
  return err({
    ...refused('nothing-to-withdraw'),
    text: () => 'That decision no longer counts, so there’s nothing to undo.',
  });
}

/** A reminder can be sent from a request, from a notice, or from App Home, where there is no message. */
function reminder({ by, message, step: index }: UserAction): Result<SlackCommand, RefusedClick> {
  const mayRemind = message === undefined || message.kind === 'notice' || message.kind === 'request';
  return mayRemind && !isExternal(by) ? ok({ type: 'remind', by: { id: by }, step: index }) : NOT_OFFERED;
}

function question({ by, step, entries, seen }: UserAction): Result<SlackCommand, RefusedClick> {
  if (isExternal(by)) return NOT_OFFERED;
  const comment = entries?.get(COMMENT)?.text?.trim() ?? '';
  return ok({ type: 'ask', by, step, comment, isPublic: isPublicForm(seen) || undefined });
}

function answer({ by, message, step: index, entries, seen }: UserAction): Result<SlackCommand, RefusedClick> {
  const sequence = message?.topic === 'question' ? eventSequence(message) : questionInForm(seen);
  if (sequence === undefined || message?.hidden) return NOT_OFFERED;
  return ok({
    type: 'answer',
    by,
    step: index,
    question: sequence,
    comment: entries?.get(COMMENT)?.text ?? '',
  });
}

function reassignment({ by, step, team, entries }: UserAction): Result<SlackCommand, RefusedClick> {
  const user = entries?.get(PERSON)?.user;
  const reason = entries?.get(REASON)?.text?.trim();
  // Set if "Reassign anyway" is unchecked, so that a person with a say in another step is refused. Only the form for an
  // approval with several steps has that box.
  const asksFirst = entries?.get(SECOND_STEP)?.chosen.length === 0 || undefined;
  if (isExternal(by)) return NOT_OFFERED;
  if (user === undefined || team === undefined) {
    return err({ code: 'person-required', text: () => 'Choose a person.', forEveryone: false, input: PERSON });
  }
  return reason
    ? ok({ type: 'reassign-in-slack', by, step, team, user, reason, asksFirst })
    : err({ ...refused('reason-required'), input: REASON });
}

/**
 * Accepts a click on a channel message only if the message is from the step's latest round. The decision is then
 * recorded for the round in which the reader was asked.
 */
function channelDecision(
  approval: Approval,
  action: UserAction,
  kind: DecisionKind,
): Result<SlackCommand, RefusedClick> {
  const step = approval.steps[action.step];
  if (step === undefined || action.message === undefined) return NOT_OFFERED;
  if (action.message.round < roundOf(step)) return err(refused('asked-anew'));
  return ok(decision(approval, action, kind, readersOf(step).get(action.by)));
}

function decision(approval: Approval, action: UserAction, kind: DecisionKind, round?: number): SlackCommand {
  const { by, step: index, entries } = action;
  const { digest = NO_TEXT } = bookmarkIn(action) ?? {};
  return {
    type: 'decide',
    by,
    kind,
    via: 'slack',
    step: index,
    round,
    seen: seenIn(approval, action),
    read: digest === NO_TEXT ? undefined : digest,
    comment: entries?.get(COMMENT)?.text,
    isPublic: isPublicForm(action.seen) || undefined,
    options: kind === 'vote' ? optionsIn(action) : undefined,
  };
}

/** An invalid value becomes -1, which matches no option. */
const optionsIn = ({ entries }: UserAction): readonly number[] | undefined =>
  entries && (entries.get(OPTIONS)?.chosen ?? []).map((value) => (/^\d{1,3}$/.test(value) ? Number(value) : -1));

/** The decision that the person tried to make, if any, so that it can be noted when it is refused. */
export function attemptIn(action: UserAction): DecisionAttempt | undefined {
  const kind = kindOf(action.action);
  return kind && { by: action.by, kind, step: action.step, options: optionsIn(action) };
}
