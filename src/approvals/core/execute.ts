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
import type { ApprovalEvent } from './event';
import type { FreshApprovalFacts } from './fresh';
import type { Approval, CommandCaller } from './model';
import { type ApprovalPersonCommand, actorIdOf, asksFirst, type DirectCall } from './person-command';
import type { ApprovalRun } from './run';
import { hasSayIn } from './steps/replaceable';
import { areApproversHidden, isConsent, isEscalatedTo } from './steps/steps';
import type { ApprovalTransition } from './transition';

/** Applies a person's command. The approval must already be up to date with `fresh`. */
export function execute(
  { approval, now }: ApprovalRun,
  { command, receivedAt }: DirectCall,
  actor: VerifiedActor,
  fresh: FreshApprovalFacts,
): Result<ApprovalTransition, ApprovalRefusal> {
  const inPortal = portalRefusal(approval, command, fresh);
  if (inPortal !== undefined) return err(inPortal);
  const complete = withFacts(approval, command, fresh);
  if (!complete.ok) return complete;
  const decided = decide(approval, complete.value, { ...now, receivedAt });
  if (!decided.ok) return decided;

  const events = actsFromSeat(approval, complete.value) ? decided.value.events : [];
  const [seat] = events.flatMap((event) => seatUsedIn(event, actor.id) ?? []);
  const refusal = seat && seatRefusal(approval, seat, actor, fresh);
  if (refusal !== undefined) return err(refusal);
  if (asksFirst(command) && givesSeatInSecondStep(approval, complete.value, fresh)) return err('second-step');
  const files = filesInView(approval, command);
  if (isStale(approval, command, fresh) || !areFilesIntact(approval, files, fresh.reading))
    return err('content-changed');
  const { next } = decided.value;
  const isWatched = command.type === 'resubmit' || hasConsentAt(next, now.sequence);
  if (!isWatched) return decided;
  const noted = withFilesOfDecision(next, now.sequence, files);
  return ok({ ...decided.value, next: watchFiles(noted, files, fresh.reading) });
}

/** A reply in the portal counts only from the current reporter, and only while what they read is still asked. */
function portalRefusal(
  approval: Approval,
  command: ApprovalPersonCommand,
  { reading }: FreshApprovalFacts,
): ApprovalRefusal | undefined {
  const asked = 'portalAsk' in command ? command.portalAsk : undefined;
  if (asked === undefined) return undefined;
  if (reading === undefined) return 'subject-unreadable';
  if (reading.state.involved.reporter !== actorIdOf(command)) return 'not-allowed';
  return customerAsksOf(approval).some(({ sequence }) => sequence === asked) ? undefined : 'no-answer-needed';
}

function filesInView(approval: Approval, command: ApprovalPersonCommand): string {
  if (command.type === 'resubmit') return listedFilesMark(approval);
  return command.type === 'decide' ? seenFiles(approval, command) : '';
}

const hasConsentAt = ({ steps }: Approval, sequence: number): boolean =>
  steps.some((step) =>
    step.approvers.some(({ decision }) => decision?.sequence === sequence && isConsent(step, decision)),
  );

function actsFromSeat(approval: Approval, command: ApprovalCommand): boolean {
  if (command.type !== 'reassign' && command.type !== 'add-approver') return command.type !== 'replace';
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

function isStale(approval: Approval, command: ApprovalPersonCommand, { reading }: FreshApprovalFacts): boolean {
  if (command.type !== 'decide' && command.type !== 'close-vote') return false;
  if (command.read !== undefined && reading !== undefined) {
    if (command.read !== contentIn(approval, reading).digest) return true;
    // The page behind a link shows no fields.
    if (command.type === 'decide' && command.via === 'email') return false;
  }
  return !hasSeen(approval, { ...command, by: actorIdOf(command) });
}

const UNFIT = {
  inactive: 'person-inactive',
  'no-access': 'person-without-access',
  'access-unknown': 'person-unconfirmed',
} as const;

function withSuccessorChecked(
  command: Omit<Extract<ApprovalCommand, { type: 'replace' }>, 'involved'>,
  { reading, rights }: Pick<FreshApprovalFacts, 'reading' | 'rights'>,
): Result<ApprovalCommand, ApprovalRefusal> {
  if (reading === undefined) return err('subject-unreadable');
  const successor = rights.get(command.to) ?? err('access-unknown' as const);
  return successor.ok ? ok({ ...command, involved: reading.state.involved }) : err(UNFIT[successor.error]);
}

function withFacts(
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
      return reading === undefined ? err('subject-unreadable') : ok({ ...command, by: withRole(command.by) });
    case 'reassign-in-slack': {
      const { by, step, reason, user } = command;
      const to = chosen.get(user) ?? err('person-unknown' as const);
      if (!to.ok) return to;
      return ok({ type: 'reassign', by: { id: by }, step, from: by, to: to.value, active: true, reason });
    }
    case 'replace':
      return withSuccessorChecked({ ...command, by: withRole(command.by) }, { reading, rights });
    case 'decide':
      return ok({
        ...command,
        served: command.read === undefined ? undefined : reading?.content,
        verified: [...rights].flatMap(([id, found]) => (found.ok ? [id] : [])),
      });
    case 'reassign':
    case 'add-approver':
    case 'move-due-date':
    case 'remind':
    case 'cancel':
    case 'shelve':
      return ok({ ...command, by: withRole(command.by) });
    case 'answer':
      return ok({ ...command, role });
    case 'withdraw':
    case 'ask':
      return ok(command);
  }
}

type SeatRef = { readonly step: number; readonly holder: PersonId };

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
  const holder = seat.holder === actor.id ? ok(actor) : rights.get(seat.holder);
  if (!holder?.ok) return holder?.error === 'access-unknown' ? 'principal-unconfirmed' : 'principal-without-access';

  const step = steps[seat.step];
  const approver = step?.approvers.find(({ id }) => id === seat.holder);
  const staffing = lookups.find((each) => each.step === seat.step)?.staffing;
  if (step === undefined || approver === undefined || staffing === undefined) return undefined;
  const clock = 'clock' in step ? step.clock : undefined;
  if (approver.added !== undefined || isEscalatedTo({ clock }, approver)) return undefined;
  if (areApproversHidden(staffing.problem)) return 'membership-unknown';
  return [...staffing.people, ...staffing.excluded].some(({ id }) => id === approver.id)
    ? undefined
    : 'no-longer-asked';
}
