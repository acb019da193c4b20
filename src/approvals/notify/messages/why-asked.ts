import type { PersonId } from '../../../base/shared/brand';
import { list } from '../../../base/shared/format';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import type { Approval, ExcludedPerson, Step } from '../../core/model';
import { isInsteadSeat } from '../../core/steps/quorum';
import type { Seat } from '../../core/steps/seat';
import { currentApprovers } from '../../core/steps/steps';
import { authorsForReserve } from '../../core/whom-to-ask/reserve';
import { namesFor } from './message';

/** Explains a request that its reader wouldn't expect. It names people and steps, so it isn't for outside readers. */
export const whyAskedNotes = (approval: Approval, seat: Seat, reader: PersonId): readonly Phrase[] => [
  ...insteadNotes(approval, seat, reader),
  ...secondStepNotes(approval, seat, reader),
];

function insteadNotes(approval: Approval, { index, step, approver }: Seat, reader: PersonId): readonly Phrase[] {
  if (!isInsteadSeat(step, approver)) return [];
  const who = approver.id === reader ? phrase`You’re` : phrase`${{ person: approver.id }} is`;
  const people = withOwnWorkIn(step, authorsForReserve(approval, index));
  if (people.length === 0) return [phrase`${who} asked because this step has too few other approvers.`];
  const alone = currentApprovers(step).some(({ id }) => people.includes(id)) ? ' alone' : '';
  return [phrase`${who} asked because ${namesFor(reader, people)} can’t approve their own work${alone}.`];
}

const NOT_OWN_WORK: readonly ExcludedPerson['because'][] = ['inactive', 'earlier-deciders'];

/** The step's own approvers who have requested, written, or edited the subject, or who work on it. */
function withOwnWorkIn(step: Step, authors: readonly ExcludedPerson[]): readonly PersonId[] {
  const excluded = step.excluded.filter(({ because }) => !NOT_OWN_WORK.includes(because));
  const stillAsked = currentApprovers(step).filter(
    ({ id, isEditor }) => isEditor || authors.some((author) => author.id === id),
  );
  const isOwnApprover = (person: PersonId): boolean =>
    !step.approvers.some(({ id, isInstead }) => id === person && isInstead);
  return [...excluded, ...stillAsked].map(({ id }) => id).filter(isOwnApprover);
}

/** Without it, a second request about the same subject looks like a duplicate of the first. */
function secondStepNotes({ steps }: Approval, { index, step, approver }: Seat, reader: PersonId): readonly Phrase[] {
  const hasApproved = ({ status, approvers }: Step): boolean =>
    status === 'approved' &&
    approvers.some(({ id, decision }) => id === reader && decision?.kind === 'approve' && decision.by === undefined);
  const earlier = steps.slice(0, index).filter(hasApproved);
  if (approver.id !== reader || earlier.length === 0) return [];
  return [[`You approved as ${list(earlier.map(({ name }) => name))}. You are also asked as ${step.name}.`]];
}
