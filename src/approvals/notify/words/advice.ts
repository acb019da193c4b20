import { type AccountId, isExternal, type PersonId } from '../../../base/shared/brand';
import { peopleText, type TextWithPeople } from '../../../base/shared/text/with-people';
import { may, mayRestart, type Power } from '../../core/authority';
import { isDirect } from '../../core/direct';
import type { Approval, DeadlockReason, Step } from '../../core/model';
import { isVetoed } from '../../core/steps/quorum';
import { areApproversHidden, currentApprovers } from '../../core/steps/steps';
import { reassignableIn } from '../../core/steps/vacancies';
import { deactivatedIn } from '../../core/steps/waiting';
import { contactOf } from '../../core/turns/edit-state';
import { lastCheckOf } from '../../core/turns/passing-on';
import { passiveEditorsOf } from '../../core/turns/passive-editors';
import type { ApprovalTurn } from '../../core/turns/turn';
import { vouchersFor } from '../../core/turns/vouching';

/**
 * Advice names the button that helps, or a person to ask. The record doesn't say who is an admin today, or whose notice
 * has arrived, so the advice claims neither.
 */

/** The buttons that get an approval moving again. Only Baton's pages have them. */
export const FIXES = {
  'add-approver': { label: 'Add an approver', power: 'add' },
  reassign: { label: 'Reassign', power: 'reassign' },
  'close-vote': { label: 'Close vote', power: 'close-vote' },
  restart: { label: 'Restart', power: 'restart' },
  cancel: { label: 'Cancel approval', power: 'cancel' },
} satisfies Record<string, { label: string; power: Power }>;

export type Fix = keyof typeof FIXES;

/** Undefined if the definition or a permission has to change first. */
export function fixOfStuckStep(approval: Approval, step: Step, reason: DeadlockReason): Fix | undefined {
  if (isVetoed(step)) return approval.startObstacle === undefined ? 'restart' : 'cancel';
  if (reason === 'no-moderator') return 'close-vote';
  if (areApproversHidden(reason) || reason === 'too-many-people' || reason === 'too-many-permissions') return undefined;
  // An added approver doesn't make up for a person whom the quorum names, or who keeps a seat but can't decide.
  const needsSameSeat = step.quorum.type === 'named' || currentApprovers(step).some(({ barred }) => barred);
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

export function adviceOnFix(approval: Approval, reader: PersonId | undefined, fix?: Fix): TextWithPeople | undefined {
  if (reader === undefined || isExternal(reader)) return undefined;
  if (fix === undefined) return whichAdminToAsk(approval, reader);
  const { label, power } = FIXES[fix];
  if (may(approval, { id: reader }, power)) return [`Select ${label} under Approvals.`];
  if (reader !== approval.definition.owner) return whichAdminToAsk(approval, reader);
  return [`If you’re an admin, select ${label} under Approvals.`];
}

/** The owner saved the definition as an admin. That of a direct request is only its requester. */
export function knownAdminFor(approval: Approval, reader: PersonId): AccountId | undefined {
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
    (id) => mayRestart(approval, { id }) && isAvailableToAsk(approval, id),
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

/** Rewords a remedy for a reader who has its button. */
export const addressedToFixer = (text: string): string =>
  text
    .replace(/(An|A Jira) admin can/, 'You can')
    .replace('an admin can', 'you can')
    .replace('the requester can restart', 'you can restart')
    .replace('ask an admin to ', '');
