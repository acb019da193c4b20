import { type Instant, isExternal, type PersonId } from '../../base/shared/brand';
import { peopleText, type TextWithPeople } from '../../base/shared/text/with-people';
import { type Notification, ownTopicOf } from '../../messaging/core/model';
import { may, mayRestart } from '../core/authority';
import { questionAt } from '../core/commands/questions';
import { isDirect } from '../core/direct';
import type { Approval, Step } from '../core/model';
import { isVetoed } from '../core/steps/quorum';
import { awaitedIn, awaitsModerator, isEveryoneAway } from '../core/steps/vote';
import type { ApprovalTurn, TurnTask } from '../core/turns/turn';
import { HOW_TO_GIVE_ACCESS, instructionFor } from '../core/turns/turn-rules';
import { mayVouch } from '../core/turns/vouching';
import { stuckCauseIn } from '../core/turns/wait-state';
import { editRemedyText, remedyText, VETO_REMEDY } from '../core/words';
import { approverIndex } from './keys';
import {
  adviceOnFix,
  adviceWithoutRestart,
  askToRequestAgain,
  availableVouchers,
  type Fix,
  fixOfStuckStep,
} from './words/advice';
import { meantForText, passedOnTask } from './words/passed-on';
import { obstacleText } from './words/renewal';
import { itemOf } from './words/status';
import { namedCauseOf } from './words/wait-state';

/** Words the items of a person's list that ask for something other than a decision or a new submission. */

export type ListedFollowUp = {
  /** Undefined for a fault of delivery, which the approval's record doesn't know of. */
  readonly turn?: TurnTask;
  readonly since: Instant;
  /** What to do. It names no one and quotes nothing, so every reader gets it. */
  readonly text: string;
  /** The reason, without a period. Only for a reader who can open the subject. */
  readonly cause?: TextWithPeople;
  /** What ends the turn, if the reader can do it from the list. To `vouch` is to restart after reading the changes. */
  readonly action?: 'answer' | 'restart' | 'vouch' | 'cancel';
  readonly needsAdmin?: boolean;
  /** The button that helps if there is no `action`. The reader may lack the right to use it. */
  readonly fix?: Fix;
  /** The person who can't act, and whom a Jira admin can replace everywhere. */
  readonly toReplace?: PersonId;
  /** A sentence that names that button, or whom to ask. Only for a reader who can open the subject. */
  readonly advice?: TextWithPeople;
};

/** Undefined if the turn isn't on its person's list. */
export function followUpOfTurn(approval: Approval, turn: ApprovalTurn, step: Step): ListedFollowUp | undefined {
  const { task, since, passed } = turn;
  const opening = passed ? passedOnTask(approval, turn) : instructionFor(approval, task);
  if (opening === undefined) return undefined;
  const details = passed ? passedOnDetails(approval, turn, step) : detailsOf(approval, turn, step);
  if (details === undefined) return undefined;
  const { remedy, ...rest } = details;
  const advice = rest.fix || rest.needsAdmin ? adviceOnFix(approval, turn.who, rest.fix) : undefined;
  return { turn: task, since, text: remedy === undefined ? opening : `${opening} ${remedy}`, advice, ...rest };
}

/** `remedy` follows the words that all turns of a kind share, and `text` replaces them. */
type Details = Partial<Omit<ListedFollowUp, 'turn' | 'since'>> & { readonly remedy?: string };

/** Undefined if the step can go on without this turn. */
function detailsOf(approval: Approval, turn: ApprovalTurn, step: Step): Details | undefined {
  const { task, who, key } = turn;
  if (task === 'unblock') return stuckDetails(approval, step, who);
  if (task === 'cover-absence') return absenceDetails(approval, step);
  if (task === 'cancel-needless') return { action: 'cancel', cause: [needlessText(approval)] };
  if (task === 'lift-hold') return { needsAdmin: approval.subject.kind === 'work-item' };
  if (task === 'replace-outdated' || task === 'revise') return restartDetails(approval, turn);
  const asker = task === 'answer' ? questionAt(approval, key)?.by : undefined;
  return asker === undefined ? {} : { action: 'answer', cause: [{ person: asker }, ' is waiting for your answer'] };
}

const needlessText = ({ listing }: Approval): string =>
  listing?.replacedBy === undefined ? 'The page was archived' : 'A newer request has replaced it';

/** A step whose escalation failed isn't stuck, because its approvers can still decide. */
function stuckDetails(approval: Approval, step: Step, reader: PersonId): Details | undefined {
  const stuck = stuckCauseIn(approval, step);
  if (stuck === undefined) return undefined;
  const cause = namedCauseOf(approval, { holdUp: 'stuck', cause: stuck });
  if (approval.listing?.replacedBy !== undefined && reader === approval.requester)
    return { cause, action: 'cancel', remedy: 'A newer request has replaced it, so you can cancel it.' };
  if (stuck.editors.length > 0 && approval.startObstacle === undefined && mayVouch(approval, reader))
    return { cause, action: 'vouch', remedy: 'Read the changes. If you agree with them, request approval again.' };
  const vouchers = availableVouchers(approval, step);
  if (vouchers.length > 0)
    return { cause, remedy: editRemedyText(approval, step, reader), advice: askToRequestAgain(vouchers) };
  const fix = fixOfStuckStep(approval, step, stuck.reason);
  if (isVetoed(step)) return { cause, fix, remedy: VETO_REMEDY };
  if (isDirect(approval.definition) && reader === approval.requester)
    return { cause, fix, remedy: 'Choose someone else.' };
  return { cause, fix, needsAdmin: true, remedy: remedyText(stuck.reason, step.asks) };
}

function absenceDetails(approval: Approval, step: Step): Details | undefined {
  if (!isEveryoneAway(approval, step)) return undefined;
  const away = awaitedIn(approval, step);
  return {
    cause: [...peopleText(away), ` ${away.length === 1 ? 'isn’t' : 'aren’t'} available`],
    fix: awaitsModerator(approval, step) ? 'close-vote' : 'reassign',
    remedy: `Wait for their return, or ${askSomeoneElse(approval)}.`,
  };
}

const askSomeoneElse = ({ definition }: Approval): string =>
  isDirect(definition) ? 'choose someone else' : 'ask an admin to choose someone else';

function restartDetails(approval: Approval, turn: ApprovalTurn): Details {
  const { who: reader, task, passed } = turn;
  const obstacle = obstacleText(approval);
  if (obstacle !== undefined) return { ...withoutRestart(approval, reader), cause: [obstacle.replace(/\.$/, '')] };
  if (mayVouch(approval, reader)) return { action: 'vouch' };
  if (!isExternal(reader) && mayRestart(approval, { id: reader })) return { action: 'restart' };
  const advice = adviceWithoutRestart(approval, turn);
  if (passed) return { advice };
  const text =
    task === 'revise'
      ? 'Your turn: the edit wasn’t approved. Edit the page, or have someone else request approval again.'
      : 'Your turn: the approval is outdated. Have someone else request approval again.';
  return { text, advice };
}

/** A request under another definition leaves this one open, so only cancelling ends it. */
function withoutRestart(approval: Approval, reader: PersonId): Details {
  const text = 'Your turn: a new approval is needed, but it can’t start.';
  if (approval.status !== 'pending') return { text };
  return !isExternal(reader) && may(approval, { id: reader }, 'cancel')
    ? { text: `${text} If this request can’t go on, cancel it.`, action: 'cancel' }
    : { text: `${text} If this request can’t go on, an admin can cancel it.`, needsAdmin: true, fix: 'cancel' };
}

/** A stand-in has no right to do the requester's task, so their way out is a new requester. */
function passedOnDetails(approval: Approval, turn: ApprovalTurn, step: Step): Details {
  const cause = meantForText(approval, turn);
  if (turn.task === 'lift-hold' || turn.task === 'allow-check')
    return { cause, remedy: HOW_TO_GIVE_ACCESS[approval.subject.kind] };
  // Only a closed approval has successors, and a new request ends each of its other turns.
  if (turn.passed?.to === 'successor') return { remedy: 'A new request is needed.', ...restartDetails(approval, turn) };
  if (turn.task === 'cancel-needless')
    return { cause, needsAdmin: true, fix: 'cancel', remedy: 'An admin can cancel it.' };
  const stuck = turn.task === 'unblock' ? stuckDetails(approval, step, turn.who) : undefined;
  // In a small team, everyone may be an approver, and so unfit to be the requester.
  const orRestart =
    approval.status === 'pending' && approval.startObstacle === undefined ? ', or restart the approval' : '';
  const remedy = `A Jira admin can name someone else in Baton’s settings, under People${orRestart}.`;
  return stuck ?? { cause, remedy, needsAdmin: true, toReplace: turn.passed?.from };
}

/** For a notice that the step waits for a person who can't open the subject, or whom Baton couldn't reach. */
export function followUpOfFault(approval: Approval, notice: Notification, step: Step): ListedFollowUp {
  const topic = ownTopicOf(notice);
  const isAboutModerator = topic === 'moderator-no-access' || topic === 'moderator-not-reached';
  const isUnreached = topic === 'not-delivered' || topic === 'moderator-not-reached';
  const person = isAboutModerator ? step.vote?.moderator : step.approvers[approverIndex(notice) ?? -1]?.id;
  const problem = isUnreached ? 'didn’t get the request' : `couldn’t open this ${itemOf(approval.subject)}`;
  const remedy = isUnreached ? 'Contact them' : 'Give them access and send a reminder';
  const otherwise = isAboutModerator ? 'ask an admin to close the vote' : askSomeoneElse(approval);
  const fix = isAboutModerator ? 'close-vote' : 'reassign';
  return {
    fix,
    advice: adviceOnFix(approval, notice.recipient, fix),
    since: notice.createdAt,
    text: `Your turn: ${isAboutModerator ? 'the moderator' : 'an approver'} ${problem}. ${remedy}, or ${otherwise}.`,
    cause: person && ['The approval is waiting for ', { person }],
  };
}
