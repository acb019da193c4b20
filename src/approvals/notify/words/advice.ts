import { type AccountId, isExternal, type PersonId } from '../../../base/shared/brand';
import { list } from '../../../base/shared/format';
import { peopleText, type TextWithPeople } from '../../../base/shared/text/with-people';
import { may } from '../../core/authority';
import { isDirect } from '../../core/direct';
import { contactOf } from '../../core/editors/edit-state';
import { passiveEditorsOf } from '../../core/editors/passive-editors';
import { awaitsCancelling, vouchersFor } from '../../core/editors/vouching';
import type { Approval, DeadlockReason, Step } from '../../core/model';
import { type Fix, fixOffer } from '../../core/offers/fixes';
import { restartOffer } from '../../core/offers/offers';
import { isVetoed } from '../../core/steps/quorum';
import { areApproversHidden, currentApprovers } from '../../core/steps/steps';
import { reassignableIn } from '../../core/steps/vacancies';
import { deactivatedIn } from '../../core/steps/waiting';
import { lastCheckOf } from '../../core/turns/passing-on';
import type { ApprovalTurn } from '../../core/turns/turn';
import type { Fixer } from '../../core/words';

/**
 * All advice that depends on the reader's rights is chosen here, and no default template has any. It names the button
 * that helps, or a person to ask. The record doesn't say who is an admin today, or whose notice
 * has arrived, so the advice claims neither.
 */

const FIX_LABELS: Record<Fix, string> = {
  'add-approver': 'Add an approver',
  reassign: 'Reassign',
  'close-vote': 'Close vote',
  restart: 'Restart',
  cancel: 'Cancel approval',
};

/** Undefined if the definition or a permission has to change first. */
export function fixOfStuckStep(approval: Approval, step: Step, reason: DeadlockReason): Fix | undefined {
  if (awaitsCancelling(approval, step)) return 'cancel';
  if (isVetoed(step)) return approval.startObstacle === undefined ? 'restart' : 'cancel';
  if (reason === 'no-moderator') return 'close-vote';
  if (areApproversHidden(reason) || reason === 'too-many-people' || reason === 'too-many-permissions') return undefined;
  return fixOfSeats(approval, step, reason);
}

function fixOfSeats(approval: Approval, step: Step, reason: DeadlockReason): Fix {
  // An added approver doesn't make up for a person whom the quorum names, or who keeps a seat but can't decide.
  const needsSameSeat = step.quorum.type === 'named' || currentApprovers(step).some(({ ineligible }) => ineligible);
  // The space admin who started a run may add a person only if there is no seat to reassign.
  const isVacancyInRun = approval.runBy !== undefined && deactivatedIn(step).length > 0;
  const prefersSeat = reason !== 'tie' && (needsSameSeat || isVacancyInRun);
  return prefersSeat && reassignableIn(step).length > 0 ? 'reassign' : 'add-approver';
}

/** The people who can get a step moving by vouching for an approver's edit. While there is one, no admin is needed. */
export const availableVouchers = (approval: Approval, step: Step): readonly AccountId[] =>
  approval.startObstacle === undefined
    ? vouchersFor(approval, step).filter((id) => isAvailableToAsk(approval, id))
    : [];

type FixInStep = { readonly fix: Fix | undefined; readonly step: number };

/** Whether the reader's part in the approval gives them the button. An admin's role takes a lookup, so it doesn't count. */
export function fixerOf(approval: Approval, reader: PersonId | undefined, { fix, step }: FixInStep): Fixer {
  if (reader === undefined || isExternal(reader) || fix === undefined) return 'admin';
  return fixOffer(approval, { id: reader }, { fix, step }) ? 'reader' : 'admin';
}

export function adviceOnFix(
  approval: Approval,
  reader: PersonId | undefined,
  { fix, step }: FixInStep,
): TextWithPeople | undefined {
  if (reader === undefined || isExternal(reader)) return undefined;
  if (fix === undefined) return whichAdminToAsk(approval, reader);
  const label = FIX_LABELS[fix];
  if (fixOffer(approval, { id: reader }, { fix, step })) return [`Select ${label} under Approvals.`];
  if (reader !== approval.definition.owner) return whichAdminToAsk(approval, reader);
  return [`If you’re an admin, select ${label} under Approvals.`];
}

/** Without a period. Baton hears of no change to a person's access, and checks it again for a reminder. */
export const howToLetIn = (shutOutCause?: string): string =>
  shutOutCause === undefined ? 'Give them access and send a reminder' : 'Have that undone';

/** What a notice can suggest. No one has to do these. */
const OPTIONS = {
  remind: 'send a reminder',
  reassign: 'reassign the approval',
  'add-approver': 'add an approver',
  'close-vote': 'close the vote',
  cancel: 'cancel the request',
  'retry-in-history': 'try again in Baton’s History',
  'check-health': 'check Health in Baton’s settings',
};

export type NoticeOption = keyof typeof OPTIONS;

/** One sentence for the options that the reader has, and one for the others. A `hidden` reader is told no name. */
export function adviceOnOptions(
  approval: Approval,
  { recipient: reader, hidden }: { readonly recipient?: PersonId; readonly hidden?: boolean },
  options: readonly NoticeOption[],
): readonly TextWithPeople[] {
  if (reader === undefined || isExternal(reader)) return [];
  const isOwn = (option: NoticeOption): boolean => {
    // These two are in Baton's settings, for admins.
    if (option === 'retry-in-history' || option === 'check-health') return false;
    // Only the right counts, because the hour between two reminders passes while the notice stays.
    if (option === 'remind') return may(approval, { id: reader }, 'remind');
    return approval.steps.some((_, step) => fixOffer(approval, { id: reader }, { fix: option, step }));
  };
  const [own, others] = [options.filter(isOwn), options.filter((option) => !isOwn(option))];
  return [
    ...(own.length === 0 ? [] : [[`Under Approvals, you can ${optionsText(own)}.`]]),
    ...(others.length === 0 ? [] : [whichAdminCan(approval, { reader, hidden }, optionsText(others))]),
  ];
}

const optionsText = (options: readonly NoticeOption[]): string =>
  list(
    options.map((option) => OPTIONS[option]),
    { conjunction: 'or' },
  );

function whichAdminCan(
  approval: Approval,
  { reader, hidden }: { reader: PersonId; hidden?: boolean },
  action: string,
): TextWithPeople {
  const person = hidden ? undefined : knownAdminFor(approval, reader);
  if (person !== undefined) return [`To ${action}, ask `, { person }, ', who owns the definition, or another admin.'];
  const mayBeAdmin = reader === approval.definition.owner && !isDirect(approval.definition);
  return [mayBeAdmin ? `If you’re an admin, you can ${action}.` : `An admin can ${action}.`];
}

/** The owner saved the definition as an admin. That of a direct request is only its requester. */
function knownAdminFor(approval: Approval, reader: PersonId): AccountId | undefined {
  const { owner } = approval.definition;
  return isDirect(approval.definition) || owner === reader || !isAvailableToAsk(approval, owner) ? undefined : owner;
}

export function whichAdminToAsk(approval: Approval, reader: PersonId): TextWithPeople | undefined {
  const person = knownAdminFor(approval, reader);
  return person && ['Ask ', { person }, ', who owns the definition, or another admin.'];
}

/** For a reader who has no Request again. A successor has no rights in the old approval, but can start a new one. */
export function adviceWithoutRestart(approval: Approval, { who, passed }: ApprovalTurn): TextWithPeople | undefined {
  if (passed !== undefined) return passed.to === 'successor' ? ['Select Request approval under Approvals.'] : undefined;
  const vouchers = passiveEditorsOf(approval).flatMap(({ voucher }) => voucher ?? []);
  const people = [...new Set([...vouchers, contactOf(approval), approval.requester])].filter(
    (id) => restartOffer(approval, { id }) && isAvailableToAsk(approval, id),
  );
  return people.length === 0 ? whichAdminToAsk(approval, who) : askToRequestAgain(people);
}

export const askToRequestAgain = (people: readonly AccountId[]): TextWithPeople => [
  'Ask ',
  ...peopleText(people, { conjunction: 'or' }),
  ' to request it again.',
];

const isAvailableToAsk = (approval: Approval, person: PersonId): boolean =>
  lastCheckOf(approval, person)?.obstacle === undefined &&
  !approval.steps.some((step) => deactivatedIn(step).includes(person));
