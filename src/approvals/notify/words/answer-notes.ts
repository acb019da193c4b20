import type { PersonId } from '../../../base/shared/brand';
import type { Phrase } from '../../../messaging/core/phrase';
import { phrase } from '../../../messaging/templates/phrase';
import { awaitsAnswer, questionsIn } from '../../core/commands/questions';
import { standingObjectionIn } from '../../core/deadlines/objections';
import { blockingObjectionIn } from '../../core/deadlines/silence';
import type { Approval, OpenStep } from '../../core/model';
import type { Seat } from '../../core/steps/seat';
import { currentApprovers, isUndecided } from '../../core/steps/steps';
import { duePhrase } from './due';
import { itemOf } from './status';
import { addedVoteText } from './vote-result';

/**
 * Tells a person who is asked what their answer, or their silence, counts for. Every surface that asks takes these
 * sentences from here, and shows them outside its template.
 */

export type NoteOptions = {
  /** For a surface that shows the due date next to the notes. */
  readonly omitsDate?: boolean;
  /** An email is never updated, so it ignores obstacles that can pass before the deadline. */
  readonly isEmail?: boolean;
  /** Set if the reader's access wasn't confirmed. Their silence counts only if they have access at the deadline. */
  readonly isHidden?: boolean;
  readonly isOutside?: boolean;
};

export function answerNotes(
  approval: Approval,
  seat: Seat,
  reader: PersonId,
  options: NoteOptions = {},
): readonly Phrase[] {
  const { step, approver } = seat;
  const principal = approver.id === reader ? undefined : { person: approver.id };
  // Only people who can open the subject learn who edited it.
  const namesEditor = approver.isEditor && !options.isHidden && !options.isOutside;
  const item = itemOf(approval.subject);
  const editorNotes = namesEditor ? [phrase`${principal ?? 'You'} edited this ${item}, so ${editorLimit(step)}.`] : [];
  const addedNote = addedVoterNote(seat, reader);
  const notes = addedNote === undefined ? editorNotes : [...editorNotes, [addedNote]];

  const due = silenceDeadline(approval, step, options);
  if (due === undefined) return notes;
  // An email is never updated, and the objection may be taken back.
  if (standingObjectionIn(step) !== undefined) return options.isEmail ? notes : [...notes, expiryNote(step, due)];
  const silence = principal ? phrase`neither you nor ${principal} ${verbOf(step)}s` : `you don’t ${verbOf(step)}`;
  return [...notes, phrase`If ${silence} by ${due}, ${effectForSeat(approval, seat, options)}.`];
}

/** Undefined unless an approver has added the seat to a vote. */
export function addedVoterNote({ step, approver }: Seat, reader: PersonId): string | undefined {
  if (!approver.onTop || step.vote === undefined) return undefined;
  const added = approver.id === reader ? 'you' : 'the person for whom you vote';
  return `An approver added ${added}, so ${addedVoteText(step, 'your')}.`;
}

/** For a channel, which has many readers and isn't told who edited. */
export function answerNotesForAll(approval: Approval, step: OpenStep): readonly Phrase[] {
  const due = silenceDeadline(approval, step, {});
  const isObjected = standingObjectionIn(step) !== undefined;
  const effect = effectOfSilence(step, hasObstacle(approval, step));
  const note =
    due &&
    (isObjected ? expiryNote(step, due) : phrase`If you’re asked and don’t ${verbOf(step)} by ${due}, ${effect}.`);
  const notes = note ? [note] : [];
  if (!step.approvers.some((approver) => approver.isEditor && isUndecided(approver))) return notes;
  const ifSilent = due && !isObjected ? ', and your silence leaves the decision to the others' : '';
  return [...notes, [`If you edited this ${itemOf(approval.subject)}, ${editorLimit(step)}${ifSilent}.`]];
}

/** Replaces the promise that silence approves, which the reader may have seen before someone objected. */
function expiryNote(step: OpenStep, due: Phrase): Phrase {
  if (step.vote !== undefined) return phrase`Without enough votes by ${due}, this request can expire.`;
  const expires = blockingObjectionIn(step) === undefined ? 'can expire' : 'expires';
  return phrase`Without enough approvals by ${due}, this request ${expires}.`;
}

const verbOf = ({ vote }: OpenStep): string => (vote === undefined ? 'answer' : 'vote');

const editorLimit = ({ vote }: OpenStep): string =>
  vote === undefined ? 'it also needs a colleague’s approval' : 'your vote counts only for an option that rejects';

/** Undefined unless silence approves. A round that waits for edits to stop has no date yet. */
function silenceDeadline(approval: Approval, step: OpenStep, { omitsDate }: NoteOptions): Phrase | undefined {
  if ((step.clock ?? step.deadline)?.onExpiry !== 'approve') return undefined;
  const dueAt = omitsDate || step.nextRequest ? undefined : step.clock?.dueAt;
  return duePhrase(approval, dueAt) ?? ['the deadline'];
}

function effectForSeat(approval: Approval, { step, approver }: Seat, { isEmail, isHidden }: NoteOptions): string {
  const hasOthers = currentApprovers(step).some(({ isEditor }) => !isEditor);
  if (approver.isEditor) return hasOthers ? 'the others decide without you' : 'the approval expires';
  // An escalation's approver is outside the quorum.
  if (approver.added === 'escalation' && step.vote === undefined) return 'the others’ silence can count as approval';
  const mayHaveTooLittleTime = approver.called !== undefined || approver.added !== undefined;
  return effectOfSilence(step, isHidden || mayHaveTooLittleTime || (!isEmail && hasObstacle(approval, step)));
}

/** Silence is never a vote for an option. */
function effectOfSilence({ vote }: OpenStep, isUncertain: boolean): string {
  const approves = isUncertain ? 'that can count as approval' : 'that counts as approval';
  return vote === undefined ? approves : `the votes cast by then decide. If nobody votes, ${approves}`;
}

/** Whether something would keep silence from approving if the deadline were now. */
const hasObstacle = (approval: Approval, step: OpenStep): boolean =>
  approval.subjectClosedAt !== undefined ||
  approval.unreadable !== undefined ||
  step.deadlock !== undefined ||
  questionsIn(approval, approval.steps.indexOf(step)).some((question) => awaitsAnswer(approval, question));
