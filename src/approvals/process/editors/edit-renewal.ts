import type { AccountId } from '../../../base/shared/brand';
import { SKIP_CACHE } from '../../../base/shared/durations';
import type { Quota } from '../../../clients/atlassian/quota';
import { NEW_WORK_POINTS, nextHour } from '../../../clients/atlassian/share';
import type { SubjectState } from '../../../site/subjects/core/model';
import {
  awaitsEditRenewal,
  editRenewalAt,
  faultOfEditors,
  renewalRequestersOf,
  renewsEdits,
} from '../../core/editors/edit-renewal';
import type { Approval, EditRenewalFault } from '../../core/model';
import { takenOverBy, turnRequestIdOf, withPeopleOf } from '../../core/turns/next-request';
import { renewalOf } from '../../core/verdict/follow-up';
import { seriesOf } from '../../core/verdict/verdict';
import type { StoredApproval } from '../../store/store';
import type { Process } from '../process';
import { type RenewalDeps, toRenewalFault } from '../renewal';
import { type MarkDeps, markSeries } from '../series-marks';
import { type EditorDeps, isMember } from './page-editors';

/**
 * A definition can send an approved page back to its approvers after an edit. The old approval holds the time of that
 * "edit renewal", and this file starts the new approval when it is due. If it can't, it records why, and people have to
 * request one.
 */

export type EditRenewalDeps = RenewalDeps & EditorDeps & MarkDeps & { quota: Pick<Quota, 'loadRoom' | 'spend'> };

/** What an edited page costs in REST points until its approvers have been asked. */
const POINTS_PER_PAGE = 45;

/** Does nothing unless the renewal is due. The caller queues the relay. */
export async function renewAfterEdit(
  deps: EditRenewalDeps,
  process: Process,
  loaded: StoredApproval,
): Promise<StoredApproval> {
  const { clock, quota, approvals } = deps;
  const isDue = ({ state }: StoredApproval) => clock.now() >= (editRenewalAt(state) ?? Number.POSITIVE_INFINITY);
  const endRenewal = (stored: StoredApproval, because?: EditRenewalFault) =>
    approvals.note(stored, { type: 'end-edit-renewal', renewAt: loaded.state.edited?.renewAt, because });
  if (!isDue(loaded)) return loaded;
  const current = await updateListing(deps, loaded);
  if (!awaitsEditRenewal(current.state)) return endRenewal(current);

  // How many more starts fit into this hour's free allowance, and into the site's share of REST points.
  const { free, shared } = await quota.loadRoom('starts');
  const isShareSpent = free + shared === 0;
  if (isShareSpent) {
    // `routineAfter` keeps the renewal from being due before that time.
    const state = { ...current.state, routineAfter: nextHour(clock.now()) };
    return (await approvals.records.save({ ...current, state }, [], clock.now())) ?? current;
  }

  // The read may find an edit whose event was lost, which moves the renewal or ends the need for it.
  const { stored, state } = await readForRenewal(deps, process, current);
  if (!isDue(stored)) return stored;
  if (!awaitsEditRenewal(stored.state)) return endRenewal(stored);
  const because =
    state === undefined ? 'subject-gone' : await startRenewal(deps, stored.state, state).catch(toRenewalFault);
  // `starts: 1` already counts the points of an ordinary start.
  await quota.spend({ starts: 1, points: POINTS_PER_PAGE - NEW_WORK_POINTS.starts });
  if (because !== undefined) deps.log.warn('renewal-failed', { record: stored.id, reason: because });
  // Without the new request in its listing, the approval would ask people to make one.
  return endRenewal(await updateListing(deps, stored), because);
}

/** Also asks whether the subject's space is archived, which suspends the approval, and so ends the renewal. */
async function readForRenewal(deps: EditRenewalDeps, process: Process, current: StoredApproval): ReturnType<Process> {
  const read = await process(current, { reads: true });
  const state = read.state && (await deps.subjects.confirmArchive(read.state));
  const isNews = state !== undefined && state.archive !== read.state?.archive;
  return isNews ? process(read.stored, { reads: true }) : { ...read, state };
}

/** Updates the approval's `listing`, its notes about the subject's other approvals, and returns the reloaded record. */
export async function updateListing(deps: EditRenewalDeps, stored: StoredApproval): Promise<StoredApproval> {
  const onSubject = (await deps.loadApprovals(stored.state.subject)).map(({ state }) => state);
  if (await deps.marks.areStale(onSubject)) await markSeries(deps, onSubject);
  return (await deps.approvals.load(stored.state.id)) ?? stored;
}

async function startRenewal(
  deps: EditRenewalDeps,
  approval: Approval,
  state: SubjectState,
): Promise<EditRenewalFault | undefined> {
  const definition = await deps.definitions.load(approval.definition.id);
  if (definition === undefined) return 'definition-archived';
  if (!renewsEdits(definition)) return 'switched-off';
  const onSubject = (await deps.loadApprovals(approval.subject)).map((record) => record.state);
  const failedRequest = onSubject.find(({ id }) => id === approval.listing?.failed?.id);
  const inherited = renewalOf(withPeopleOf(failedRequest, approval), definition, state, deps.clock.now());
  if (!inherited.ok) return inherited.error;
  const fault = approval.edited && faultOfEditors(approval, approval.edited, definition.steps);
  if (fault !== undefined) return fault;
  const requester = await findRequester(deps, approval);
  if (requester === undefined) return 'no-member';
  if (seriesOf(onSubject, approval).some(({ status }) => status === 'pending')) return 'request-open';

  const request = {
    ...inherited.value,
    ...takenOverBy(approval, requester),
    state,
    requestId: turnRequestIdOf(approval),
    afterEdit: 'renewal',
    automatic: true,
    isBulk: true,
  } as const;
  const begun = await deps.approvals.begin(definition, request, deps.correlation);
  return begun.ok ? undefined : begun.error;
}

/** The first candidate who is still a licensed user. An editor may have left since their edit. */
async function findRequester(deps: EditRenewalDeps, approval: Approval): Promise<AccountId | undefined> {
  for (const id of renewalRequestersOf(approval)) if (await isMember(deps, id, SKIP_CACHE)) return id;
  return undefined;
}
