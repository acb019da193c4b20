import * as z from 'zod/mini';
import type { CommandId } from '../../base/runtime/record';
import { toAccountId } from '../../base/shared/brand';
import { readOrThrow } from '../../base/shared/parse';
import { err, ok } from '../../base/shared/result';
import { shortNameOf } from '../../messaging/blocks/elements';
import { escapeMrkdwn } from '../../messaging/blocks/limits';
import type { ClickOutcome } from '../../messaging/bridge/engine';
import { isRequestAgainDue } from '../core/offers/restart-check';
import { listingsInSeries } from '../core/verdict/series';
import { restart } from '../panel/restart';
import type { ApprovalServices } from '../services';
import type { StoredApproval } from '../store/store';

/** `notice` identifies the clicked notice. Each starts one approval at most, however often it is clicked. */
const command = z.object({
  by: z.pipe(z.string(), z.transform(toAccountId)),
  notice: z.number(),
  editMark: z.optional(z.string()),
});

const REFUSALS = {
  'no-access': 'Baton couldn’t confirm that you can open the work item or page. Ask for access, and try again.',
  'already-restarted': 'Approval was already requested again.',
  unchanged: 'This approval no longer needs to be requested again.',
};

const refuse = (code: string, text: string): ClickOutcome =>
  err({ code, text: () => escapeMrkdwn(text), forEveryone: false });
const refuseAs = (code: keyof typeof REFUSALS): ClickOutcome => refuse(code, REFUSALS[code]);

/** Answers a click on "Request again", which restarts the approval. */
export async function requestAgain(
  services: ApprovalServices,
  stored: StoredApproval,
  queued: unknown,
  cause: CommandId,
): Promise<ClickOutcome> {
  const { by, notice, editMark } = readOrThrow(command, queued, 'command to request again');
  const { state: approval } = stored;
  const state = await services.subjects.read(approval.subject);
  if (state === undefined || !(await services.rights.checkRights(state.subject, by)).ok) return refuseAs('no-access');
  const onSubject = (await services.loadApprovals(approval.subject)).map((each) => each.state);
  // The listing says whether a newer approval replaces this one. The stored copy can be a few seconds behind.
  const listed = { ...approval, listing: listingsInSeries(onSubject)(approval) };
  const isReplaced = listed.listing.replacedBy !== undefined;
  // An earlier run may have stopped between cancelling this approval and starting the next.
  const isHalfDone = approval.status === 'cancelled' && approval.cancelled === 'restarted' && !isReplaced;
  if (!isRequestAgainDue(listed, by) && !isHalfDone) return refuseAs(isReplaced ? 'already-restarted' : 'unchanged');

  const result = await restart(services, { stored, state, by, request: `slack:${notice}`, editMark }, cause);
  if (!result.ok) return refuse(result.error.code, result.error.message);
  if (result.value.state.status === 'cancelled') return refuseAs('already-restarted');
  return ok({ text: () => `You requested approval of ${escapeMrkdwn(shortNameOf(state.subject), 100)} again.` });
}
