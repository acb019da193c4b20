import { outdates } from '../../core/content/outdated';
import { isShelvedOrSuspended } from '../../core/editors/edit-state';
import type { FieldSource } from '../../core/fields/fields';
import type { Approval, RenewalFault } from '../../core/model';
import { isRequestedAgainByBaton, stopsMeetingRule } from '../../core/rule/watch-rule';
import { renewalOf } from '../../core/verdict/follow-up';
import { seriesOf, successorsOf } from '../../core/verdict/verdict';
import type { StoredApproval } from '../../store/store';
import { chooseRequester, type RenewalDeps, toRenewalFault } from '../renewal';

/**
 * An approval by rule that started by itself has no one who would notice that it is outdated. So Baton requests approval
 * again, once. If it can't, the requester gets the usual notice.
 */

/** The event stays in the outbox until the request has started, because nothing else would start it. */
export const isRuleRequestDue = ({ state, outbox }: StoredApproval): boolean =>
  isRequestedAgainByBaton(state) && outbox.some(({ event }) => outdates(event));

/** Whether Baton is about to make that request, so that the same edit must not start another. */
export function awaitsRuleRequest(stored: StoredApproval, source: FieldSource): boolean {
  if (!isRequestedAgainByBaton(stored.state)) return false;
  return isRuleRequestDue(stored) || stopsMeetingRule(stored.state, source);
}

/** Safe to repeat. */
export async function requestAfterRule(deps: RenewalDeps, { id, state }: StoredApproval): Promise<void> {
  const obstacle = await tryToStart(deps, state).catch(toRenewalFault);
  if (obstacle !== undefined) deps.log.warn('renewal-failed', { record: id, reason: obstacle });
}

async function tryToStart(deps: RenewalDeps, approval: Approval): Promise<RenewalFault | undefined> {
  if (approval.status !== 'approved' || isShelvedOrSuspended(approval)) return undefined;
  const onSubject = (await deps.loadApprovals(approval.subject)).map(({ state }) => state);
  const isOpen = seriesOf(onSubject, approval).some(({ status }) => status === 'pending');
  if (isOpen || successorsOf(approval, onSubject).length > 0) return undefined;

  const [definition, state] = await Promise.all([
    deps.definitions.load(approval.definition.id),
    deps.subjects.read(approval.subject),
  ]);
  if (definition === undefined) return 'definition-archived';
  if (state === undefined) return 'subject-gone';
  const inherited = renewalOf(approval, definition, state, deps.clock.now());
  if (!inherited.ok) return inherited.error;

  const { requester } = await chooseRequester(deps, approval, definition.owner);
  // Without `follows`, because it renews nothing: the outdated approval has ended for good.
  const request = {
    state,
    requester,
    chosen: inherited.value.chosen,
    requestId: `rule:${approval.id}`,
    automatic: true,
  };
  const begun = await deps.approvals.begin(definition, request, deps.correlation);
  return begun.ok ? undefined : begun.error;
}
