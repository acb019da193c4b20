import type { AccountId } from '../../base/shared/brand';
import { clockTime } from '../../base/time/instant';
import { resolveReaderZone } from '../../messaging/delivery/reader-zone';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { ClosedApproval } from '../core/model';
import { findArchivedDefinitions } from '../definition/archived';
import { type Byline, shownAsProvisional, toByline, toLozenge } from '../notify/subject/state-property';
import { subjectLabelOf } from '../notify/words/status';
import type { ApprovalServices } from '../services';

/**
 * The status lozenge of the panel. It shows the stored state of the approvals, or "Paused" if a decision or a deadline
 * is waiting for Atlassian's API quota. `moved` is the name of Atlassian's yellow lozenge.
 */
export async function loadLozenge(services: ApprovalServices, subject: SubjectKey, reader?: AccountId) {
  const { clock, quota, definitions, loadApprovals } = services;
  const stored = await loadApprovals(subject);
  const waitsForQuota = stored.some(
    ({ state, pausedUntil }) => state.status === 'pending' && pausedUntil !== undefined,
  );
  const pauseEnd = waitsForQuota ? await quota.pausedUntil() : undefined;
  if (pauseEnd !== undefined) {
    const timeZone = await resolveReaderZone(services, reader, 'cached');
    return { label: `Paused until ${clockTime(pauseEnd, timeZone)}`, type: 'moved' };
  }
  const approvals = stored.map(({ state }) => state);
  const archived = await findArchivedDefinitions(definitions, approvals);
  const lozenge = toLozenge(approvals, clock.now(), archived);
  const provisional = shownAsProvisional(approvals, clock.now(), archived);
  return lozenge && provisional
    ? { ...lozenge, label: await buildFinalAtLabel(services, provisional, reader) }
    : lozenge;
}

/** Runs at every view of a page, so it reads only the store. */
export async function loadByline(services: ApprovalServices, id: string, reader?: AccountId): Promise<Byline> {
  const { clock, definitions, loadApprovals } = services;
  const approvals = (await loadApprovals({ kind: 'page', id })).map(({ state }) => state);
  const archived = await findArchivedDefinitions(definitions, approvals);
  const byline = toByline(approvals, clock.now(), archived);
  const provisional = shownAsProvisional(approvals, clock.now(), archived);
  return provisional ? { ...byline, title: await buildFinalAtLabel(services, provisional, reader) } : byline;
}

const buildFinalAtLabel = async (
  services: ApprovalServices,
  approval: ClosedApproval,
  reader?: AccountId,
): Promise<string> =>
  `${subjectLabelOf(approval)}, final at ${clockTime(approval.finalAt, await resolveReaderZone(services, reader, 'cached'))}`;
