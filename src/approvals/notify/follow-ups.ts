import type { Instant, PersonId } from '../../base/shared/brand';
import { peopleText, type TextWithPeople } from '../../base/shared/text/with-people';
import { type Notification, ownTopicOf } from '../../messaging/core/model';
import { ARCHIVE_NAMES } from '../../site/subjects/core/archives';
import { questionAt } from '../core/commands/questions';
import { isDirect } from '../core/direct';
import { awaitsCancelling, mayVouch } from '../core/editors/vouching';
import type { Approval, Step } from '../core/model';
import type { Fix } from '../core/offers/fixes';
import { requestAgainOffer } from '../core/offers/offers';
import { isVetoed } from '../core/steps/quorum';
import { awaitedIn, awaitsModerator, isEveryoneAway } from '../core/steps/vote';
import type { ApprovalTurn, TurnTask } from '../core/turns/turn';
import { instructionFor } from '../core/turns/turn-rules';
import { stuckCauseIn } from '../core/turns/wait-state';
import {
  cancelReplacedText,
  canText,
  editRemedyText,
  type Fixer,
  HOW_TO_GIVE_ACCESS,
  remedyText,
  vetoRemedyText,
} from '../core/words';
import { approverIndex } from './keys';
import {
  adviceOnFix,
  adviceWithoutRestart,
  askToRequestAgain,
  availableVouchers,
  fixerOf,
  fixOfStuckStep,
  howToLetIn,
} from './words/advice';
import { meantForText, passedOnTask } from './words/passed-on';
import { obstacleText } from './words/renewal';
import { shutOutCause } from './words/shut-out';
import { itemOf } from './words/status';
import { namedCauseOf } from './words/wait-state';

/** Words the items of a person's list that ask for something other than a decision or a new submission. */

export type ListedFollowUp = {
  /** Undefined for a fault of delivery, which the approval's record doesn't know of. */
  readonly turn?: TurnTask;
  readonly since: Instant;
  /** What to do. It names no one and quotes nothing, so every reader gets it. */
  readonly text: string;
  /** The same for a reader who turns out to be an admin, and so has the button. */
  readonly textForFixer?: string;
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
  const { remedy, text = opening, ...rest } = details;
  const fixInStep = { fix: rest.fix, step: turn.step };
  const advice = rest.fix || rest.needsAdmin ? adviceOnFix(approval, turn.who, fixInStep) : undefined;
  return { turn: task, since, ...textsOf(text, remedy, fixerOf(approval, turn.who, fixInStep)), advice, ...rest };
}

/** A function if its words depend on who has the button. */
type Remedy = string | ((fixer: Fixer) => string);

/** `text` replaces the words that all turns of a kind share, and `remedy` follows them. */
type Details = Partial<Omit<ListedFollowUp, 'turn' | 'since' | 'textForFixer'>> & { readonly remedy?: Remedy };

function textsOf(
  opening: string,
  remedy: Remedy | undefined,
  fixer: Fixer,
): Pick<ListedFollowUp, 'text' | 'textForFixer'> {
  if (remedy === undefined) return { text: opening };
  if (typeof remedy === 'string') return { text: `${opening} ${remedy}` };
  return { text: `${opening} ${remedy(fixer)}`, textForFixer: `${opening} ${remedy('reader')}` };
}

const orElse =
  (first: string, action: string) =>
  (fixer: Fixer): string =>
    `${first}, or ${fixer === 'reader' ? action : `ask an admin to ${action}`}.`;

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

function needlessText(approval: Approval): string {
  const archive = approval.listing?.replacedBy === undefined ? approval.subjectArchive : undefined;
  return archive === undefined ? 'A newer request has replaced it' : `The ${ARCHIVE_NAMES[archive]} was archived`;
}

/** A step whose escalation failed isn't stuck, because its approvers can still decide. */
function stuckDetails(approval: Approval, step: Step, reader: PersonId): Details | undefined {
  const stuck = stuckCauseIn(approval, step);
  if (stuck === undefined) return undefined;
  const cause = namedCauseOf(approval, { holdUp: 'stuck', cause: stuck });
  if (approval.listing?.replacedBy !== undefined && reader === approval.requester)
    return { cause, action: 'cancel', remedy: cancelReplacedText('reader') };
  if (awaitsCancelling(approval, step)) return { cause, fix: 'cancel', needsAdmin: true, remedy: cancelReplacedText };
  if (stuck.editors.length > 0 && mayVouch(approval, reader) && requestAgainOffer(approval, reader))
    return { cause, action: 'vouch', remedy: 'Read the changes. If you agree with them, request approval again.' };
  const vouchers = availableVouchers(approval, step);
  if (vouchers.length > 0)
    return { cause, remedy: editRemedyText(approval, step, reader), advice: askToRequestAgain(vouchers) };
  const fix = fixOfStuckStep(approval, step, stuck.reason);
  if (isVetoed(step)) return { cause, fix, remedy: (fixer) => vetoRemedyText(approval, fixer) };
  if (isDirect(approval.definition) && reader === approval.requester)
    return { cause, fix, remedy: 'Choose someone else.' };
  return {
    cause,
    fix,
    needsAdmin: true,
    remedy: (fixer) => remedyText(stuck.reason, step.asks, fixer, approval.startObstacle),
  };
}

function absenceDetails(approval: Approval, step: Step): Details | undefined {
  if (!isEveryoneAway(approval, step)) return undefined;
  const away = awaitedIn(approval, step);
  return {
    cause: [...peopleText(away), ` ${away.length === 1 ? 'isn’t' : 'aren’t'} available`],
    fix: awaitsModerator(approval, step) ? 'close-vote' : 'reassign',
    remedy: orElse('Wait for their return', 'choose someone else'),
  };
}

function restartDetails(approval: Approval, turn: ApprovalTurn): Details {
  const { who: reader, task, passed } = turn;
  const obstacle = obstacleText(approval);
  if (obstacle !== undefined) return { ...withoutRestart(approval, turn), cause: [obstacle.replace(/\.$/, '')] };
  if (requestAgainOffer(approval, reader)) return { action: mayVouch(approval, reader) ? 'vouch' : 'restart' };
  const advice = adviceWithoutRestart(approval, turn);
  if (passed) return { advice };
  const text =
    task === 'revise'
      ? 'Your turn: the edit wasn’t approved. Edit the page, or have someone else request approval again.'
      : 'Your turn: the approval is outdated. Have someone else request approval again.';
  return { text, advice };
}

/** A request under another definition leaves this one open, so only cancelling ends it. */
function withoutRestart(approval: Approval, { who: reader, step }: ApprovalTurn): Details {
  const text = 'Your turn: a new approval is needed, but it can’t start.';
  if (approval.status !== 'pending') return { text };
  if (fixerOf(approval, reader, { fix: 'cancel', step }) === 'reader')
    return { text, remedy: 'If this request can’t go on, cancel it.', action: 'cancel' };
  const remedy = (fixer: Fixer) =>
    `If this request can’t go on, ${fixer === 'reader' ? 'you' : 'an admin'} can cancel it.`;
  return { text, remedy, needsAdmin: true, fix: 'cancel' };
}

/** A stand-in has no right to do the requester's task, so their way out is a new requester. */
function passedOnDetails(approval: Approval, turn: ApprovalTurn, step: Step): Details {
  const cause = meantForText(approval, turn);
  if (turn.task === 'lift-hold' || turn.task === 'allow-check')
    return { cause, remedy: HOW_TO_GIVE_ACCESS[approval.subject.kind] };
  // Only a closed approval has successors, and a new request ends each of its other turns.
  if (turn.passed?.to === 'successor') {
    const details = restartDetails(approval, turn);
    return details.text === undefined ? { remedy: 'A new request is needed.', ...details } : details;
  }
  if (turn.task === 'cancel-needless')
    return { cause, needsAdmin: true, fix: 'cancel', remedy: (fixer) => canText(fixer, 'cancel it') };
  const stuck = turn.task === 'unblock' ? stuckDetails(approval, step, turn.who) : undefined;
  // In a small team, everyone may be an approver, and so unfit to be the requester.
  const orRestart =
    approval.status === 'pending' && approval.startObstacle === undefined ? ', or restart the approval' : '';
  const remedy = (fixer: Fixer) =>
    canText(fixer, `name someone else in Baton’s settings, under People${orRestart}`, 'A Jira admin');
  return stuck ?? { cause, remedy, needsAdmin: true, toReplace: turn.passed?.from };
}

/** For a notice that the step waits for a person who can't open the subject, or whom Baton couldn't reach. */
export function followUpOfFault(approval: Approval, notice: Notification, step: Step): ListedFollowUp {
  const topic = ownTopicOf(notice);
  const isAboutModerator = topic === 'moderator-no-access' || topic === 'moderator-not-reached';
  const isUnreached = topic === 'not-delivered' || topic === 'moderator-not-reached';
  const person = isAboutModerator ? step.vote?.moderator : step.approvers[approverIndex(notice) ?? -1]?.id;
  const problem = isUnreached ? 'didn’t get the request' : `couldn’t open this ${itemOf(approval.subject)}`;
  const cause = isAboutModerator ? undefined : shutOutCause(approval, step, person);
  const accessRemedy = cause ? `${cause} keeps them out. ${howToLetIn(cause)}` : howToLetIn();
  const remedy = isUnreached ? 'Contact them' : accessRemedy;
  const otherwise = isAboutModerator ? 'close the vote' : 'choose someone else';
  const fix = isAboutModerator ? 'close-vote' : 'reassign';
  const opening = `Your turn: ${isAboutModerator ? 'the moderator' : 'an approver'} ${problem}.`;
  return {
    fix,
    advice: adviceOnFix(approval, notice.recipient, { fix, step: notice.step }),
    since: notice.createdAt,
    ...textsOf(opening, orElse(remedy, otherwise), fixerOf(approval, notice.recipient, { fix, step: notice.step })),
    cause: person && ['The approval is waiting for ', { person }],
  };
}
