import type { PersonId } from '../../base/shared/brand';
import { err, ok, type Result } from '../../base/shared/result';
import type { VerifiedActor } from '../../site/subjects/core/rights';
import type { ApprovalCommand, ApprovalRefusal } from './command';
import { giverRoleOf } from './commands/manage-approvers';
import { areFilesIntact, contentIn, listedFilesMark, watchFiles } from './content/attachments';
import { withFilesOfDecision } from './content/late-files';
import { hasSeen, seenFiles } from './content/seen';
import { customerAsksOf } from './customer-asks';
import { decide } from './decide';
import { withoutIdleEditor } from './editors/last-editor';
import type { ApprovalEvent } from './event';
import type { FreshApprovalFacts } from './fresh';
import type { Approval, CommandCaller } from './model';
import { type ApprovalPersonCommand, actorIdOf, asksFirst, type DirectCall } from './person-command';
import type { ApprovalRun } from './run';
import { keepsSeat } from './steps/merge-approvers';
import { hasSayIn } from './steps/replaceable';
import { areApproversHidden, isConsent } from './steps/steps';
import type { ApprovalTransition } from './transition';

/**
 * Applies a person's command. The approval must already be up to date with `fresh`. Some checks follow `decide`,
 * because only its events say which seat was used. It is pure, so a refusal simply discards its result.
 */
export function execute(
  { approval, now }: ApprovalRun,
  { command, receivedAt }: DirectCall,
  actor: VerifiedActor,
  fresh: FreshApprovalFacts,
): Result<ApprovalTransition, ApprovalRefusal> {
  const replyRefusal = portalRefusal(approval, command, fresh);
  if (replyRefusal !== undefined) return err(replyRefusal);
  const fullCommand = completeCommand(approval, command, fresh);
  if (!fullCommand.ok) return fullCommand;
  const decided = decide(approval, fullCommand.value, { ...now, receivedAt });
  if (!decided.ok) return decided;
  const { next, events } = decided.value;

  const seat = actsFromSeat(approval, fullCommand.value) ? firstSeatUsedIn(events, actor.id) : undefined;
  const refusal = seat && seatRefusal(approval, seat, actor, fresh);
  if (refusal !== undefined) return err(refusal);
  // A form sends `asksFirst` until its user confirms that the new approver may have a say in two steps.
  const needsConfirmation = asksFirst(command) && givesSeatInSecondStep(approval, fullCommand.value, fresh);
  if (needsConfirmation) return err('second-step');

  const filesMark = filesInView(approval, command);
  if (isAboutStaleContent(approval, command, fresh)) return err('content-changed');
  // A file that the person was shown must not have been removed or replaced since. A new one is fine.
  if (!areFilesIntact(approval, filesMark, fresh.reading)) return err('content-changed');

  // Say Ben approves with a.pdf attached. `withFilesOfDecision` notes that in his decision, so that a later b.pdf
  // shows as added after it. If the definition watches files, `watchFiles` makes removing or replacing a.pdf an edit.
  const startsWatchingFiles = command.type === 'resubmit' || hasConsentAt(next, now.sequence);
  if (!startsWatchingFiles) return decided;
  const withDecidedFiles = withFilesOfDecision(next, now.sequence, filesMark);
  return ok({ ...decided.value, next: watchFiles(withDecidedFiles, filesMark, fresh.reading) });
}

/** A reply in the portal counts only from the current reporter, and only while what they read is still asked. */
function portalRefusal(
  approval: Approval,
  command: ApprovalPersonCommand,
  { reading }: FreshApprovalFacts,
): ApprovalRefusal | undefined {
  const askSequence = 'portalAsk' in command ? command.portalAsk : undefined;
  if (askSequence === undefined) return undefined;
  if (reading === undefined) return 'subject-unreadable';
  if (reading.state.involved.reporter !== actorIdOf(command)) return 'not-allowed';
  return customerAsksOf(approval).some(({ sequence }) => sequence === askSequence) ? undefined : 'no-answer-needed';
}

/** A short string that identifies the attachments that the person was shown. Empty if none needs a check. */
function filesInView(approval: Approval, command: ApprovalPersonCommand): string {
  if (command.type === 'resubmit') return listedFilesMark(approval);
  return command.type === 'decide' ? seenFiles(approval, command) : '';
}

/** Whether the event with this sequence was an approval, or a vote for an option that doesn't reject. */
const hasConsentAt = ({ steps }: Approval, sequence: number): boolean =>
  steps.some((step) =>
    step.approvers.some(({ decision }) => decision?.sequence === sequence && isConsent(step, decision)),
  );

/** False if the caller changes the approvers as an admin or requester, for which they need no seat of their own. */
function actsFromSeat(approval: Approval, command: ApprovalCommand): boolean {
  if (command.type === 'replace') return false;
  if (command.type !== 'reassign' && command.type !== 'add-approver') return true;
  const giver = giverRoleOf(approval, command);
  return giver.ok && giver.value === 'approver';
}

function givesSeatInSecondStep(
  { steps }: Approval,
  command: ApprovalCommand,
  { ahead = [] }: FreshApprovalFacts,
): boolean {
  if (command.type !== 'reassign') return false;
  const isAskedLater = ahead.some(({ staffing }) => staffing.people.some(({ id }) => id === command.to));
  return isAskedLater || steps.some((step, index) => index !== command.step && hasSayIn(step, command.to));
}

/**
 * A decision must be about the current content. `command.seen` identifies what Ben's request showed, and `hasSeen`
 * compares it with the record. If he opened the whole text in a dialog or behind a link, `command.read` is its digest.
 * That must match the subject as just read, even after an edit that the approval ignores.
 */
function isAboutStaleContent(
  approval: Approval,
  command: ApprovalPersonCommand,
  { reading }: FreshApprovalFacts,
): boolean {
  if (command.type !== 'decide' && command.type !== 'close-vote') return false;
  if (command.read !== undefined && reading !== undefined) {
    if (command.read !== contentIn(approval, reading).digest) return true;
    // Beyond the text, only fields could be stale, and the page behind an email's link shows none.
    if (command.type === 'decide' && command.via === 'email') return false;
  }
  return !hasSeen(approval, { ...command, by: actorIdOf(command) });
}

export const SUCCESSOR_REFUSALS = {
  inactive: 'person-inactive',
  'no-access': 'person-without-access',
  'access-unknown': 'person-unconfirmed',
} as const;

function withSuccessorChecked(
  approval: Approval,
  command: Omit<Extract<ApprovalCommand, { type: 'replace' }>, 'involved'>,
  { reading, rights }: Pick<FreshApprovalFacts, 'reading' | 'rights'>,
): Result<ApprovalCommand, ApprovalRefusal> {
  if (reading === undefined) return err('subject-unreadable');
  const successor = rights.get(command.to) ?? err('access-unknown' as const);
  if (!successor.ok) return err(SUCCESSOR_REFUSALS[successor.error]);
  return ok({ ...command, involved: withoutIdleEditor(approval, reading.state) });
}

/** Adds what a surface can't be trusted to supply, such as the caller's admin role and the subject's content. */
function completeCommand(
  approval: Approval,
  command: ApprovalPersonCommand,
  fresh: FreshApprovalFacts,
): Result<ApprovalCommand, ApprovalRefusal> {
  const { reading, chosen, rights, role } = fresh;
  const withRole = ({ id }: CommandCaller): CommandCaller => ({ id, role });
  switch (command.type) {
    case 'resubmit':
      return reading === undefined
        ? err('subject-unreadable')
        : ok({
            ...command,
            by: withRole(command.by),
            seen: contentIn(approval, reading),
            baselines: reading.baselines,
          });
    case 'close-vote':
    case 'remove-approver':
      // Both can close a step, which takes a fresh read of the subject.
      return reading === undefined ? err('subject-unreadable') : ok({ ...command, by: withRole(command.by) });
    case 'reassign-in-slack': {
      const { by, step, reason, user } = command;
      // `chosen` has the account of the Slack user picked in the form, or a refusal, as for an inactive account.
      const to = chosen.get(user) ?? err('person-unknown' as const);
      if (!to.ok) return to;
      return ok({ type: 'reassign', by: { id: by }, step, from: by, to: to.value, active: true, reason });
    }
    case 'replace':
      return withSuccessorChecked(approval, { ...command, by: withRole(command.by) }, { reading, rights });
    case 'decide':
      return ok({
        ...command,
        // If the person read the whole text, the decision records that content, which can be newer than the record's.
        served: command.read === undefined ? undefined : reading?.content,
        // The people whose access is confirmed. A delegate of several approvers decides for one of these.
        verified: [...rights].flatMap(([id, found]) => (found.ok ? [id] : [])),
      });
    case 'reassign':
    case 'add-approver':
    case 'move-due-date':
    case 'remind':
    case 'cancel':
    case 'shelve': // Archives, deletes, or restores the approval.
      return ok({ ...command, by: withRole(command.by) });
    case 'answer':
      return ok({ ...command, role });
    case 'withdraw':
    case 'ask':
      return ok(command);
  }
}

type SeatRef = { readonly step: number; readonly holder: PersonId };

const firstSeatUsedIn = (events: readonly ApprovalEvent[], actor: PersonId): SeatRef | undefined =>
  events.flatMap((event) => seatUsedIn(event, actor) ?? [])[0];

/** The approver's seat used by the command that caused this event, if any. */
function seatUsedIn(event: ApprovalEvent, actor: PersonId): SeatRef | undefined {
  const { type } = event;
  if (type === 'decision.made' || type === 'decision.withdrawn')
    return { step: event.step, holder: event.inPlaceOf ?? actor };
  return type === 'approver.added' || type === 'approver.reassigned' ? { step: event.step, holder: actor } : undefined;
}

/**
 * The record keeps listing an approver after they have decided, or when their group or role can't be read. So being
 * listed is not enough: the approver must still have access and still be named by the step.
 */
function seatRefusal(
  { steps }: Approval,
  seat: SeatRef,
  actor: VerifiedActor,
  { rights, lookups }: FreshApprovalFacts,
): ApprovalRefusal | undefined {
  // If Dev decides as Ben's delegate, Ben is the seat's holder, or "principal", and needs access too.
  const holder = seat.holder === actor.id ? ok(actor) : rights.get(seat.holder);
  if (!holder?.ok) return holder?.error === 'access-unknown' ? 'principal-unconfirmed' : 'principal-without-access';

  const step = steps[seat.step];
  const approver = step?.approvers.find(({ id }) => id === seat.holder);
  const staffing = lookups.find((lookup) => lookup.step === seat.step)?.staffing;
  // There may be no lookup to check against, as when the definition lists the approver by name and excludes no one.
  if (step === undefined || approver === undefined || staffing === undefined) return undefined;
  if (keepsSeat(step, approver, staffing)) return undefined;
  return areApproversHidden(staffing.problem) ? 'membership-unknown' : 'no-longer-asked';
}
