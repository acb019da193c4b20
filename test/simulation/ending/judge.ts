import type { Approval, Step } from '../../../src/approvals/core/model';
import { turnsOf } from '../../../src/approvals/core/turns/turns';
import { handleOf } from '../cast';
import { canOpen } from './access';
import { isColleague, type Site } from './site';
import { count } from './tally';

/** Only the judges of the ending read Baton's records. */

type Stored = { readonly sequence: number; readonly approval: Approval };

const storedOn = ({ sandbox: { kvs, world } }: Site): readonly Stored[] =>
  kvs.dumpEntity(world.site.installationId, 'approval').map(({ value }) => (value as { data: Stored }).data);

export const approvalsOn = (site: Site): readonly Approval[] => storedOn(site).map(({ approval }) => approval);

export const isOpen = ({ status }: Approval): boolean => status === 'pending';

/** Grows with everything that happens to an approval. */
export const progressOn = (site: Site): number => storedOn(site).reduce((sum, { sequence }) => sum + sequence, 0);

/** Counts how the approvals have ended, and returns the broken promises. `before` has them as the day left them. */
export function judgeApprovals(site: Site, before: readonly Approval[]): readonly string[] {
  const closedBefore = before.filter((approval) => !isOpen(approval)).map(({ id }) => id);
  const approvals = approvalsOn(site).filter(({ id }) => !closedBefore.includes(id));
  return approvals.flatMap((approval) => {
    const broken = [
      ...(isOpen(approval) ? judgeOpen(site, approval) : judgeEnded(site, approval, before)),
      ...(tookAdminForEdit(site, approval) ? ['needed an admin after an approver’s edit'] : []),
    ];
    return broken.map((text) => `ending: ${approval.definition.name} ${approval.id.slice(0, 8)} ${text}`);
  });
}

function judgeOpen(site: Site, approval: Approval): readonly string[] {
  const cause = site.beyondRepair.get(approval.id);
  if (cause === undefined || !approval.steps.some(lacksPeople)) return [`never ends: ${describe(site, approval)}`];
  count(site, `listed, but beyond repair: ${cause}`);
  return [];
}

/** A step that stays stuck although people were added to it needs something else, unless it is tied or still short. */
function lacksPeople(step: Step): boolean {
  if (step.status !== 'open' || step.deadlock === undefined) return false;
  return (
    isShortOfPeople(step) || step.deadlock.reason === 'tie' || step.approvers.every(({ added }) => added !== 'by-hand')
  );
}

/** Whether a rule counts heads, or needs a seat that no one can answer for. Filling a seat doesn't lift a rejection. */
function isShortOfPeople({ quorum, approvers, places = 0 }: Step): boolean {
  const seated = approvers.filter(
    ({ left, ineligible, decision, onTop, added }) =>
      !left && (decision || !ineligible) && !onTop && added !== 'escalation',
  );
  const rejecters = seated.filter(({ decision }) => decision?.kind === 'reject').map(({ id }) => id);
  const isSeated = (person: string): boolean => seated.some(({ id }) => id === person);
  return (quorum.type === 'any-of' ? quorum.rules : [quorum]).some((rule) => {
    if (rule.type === 'named') return !rule.people.every(isSeated) && !rule.people.some((id) => rejecters.includes(id));
    if (rule.type === 'any') return seated.length === 0;
    return rule.type === 'number' || (seated.length < places && rejecters.length === 0);
  });
}

function judgeEnded(site: Site, approval: Approval, before: readonly Approval[]): readonly string[] {
  const reason = approval.status === 'cancelled' ? ` (${approval.cancelled})` : '';
  count(site, 'approval that ended');
  count(site, `approval that ended: ${approval.status}${reason}`);
  const earlier = before.find(({ id }) => id === approval.id);
  if (approval.status === 'approved' && isVetoed(site, approval)) return ['was approved despite a rejection'];
  if (isGivenUp(site, approval)) return ['was cancelled, although it was needed and could have gone on'];
  return countExpiredSteps(approval) > countExpiredSteps(earlier) ? ['was decided by a deadline'] : [];
}

const isVetoed = ({ rejections }: Site, { id, steps }: Approval): boolean =>
  rejections.some(({ approvalId, step }) => approvalId === id && needsEveryone(steps[step]));

/** With a higher `fail`, one rejection leaves the step open for an admin or an escalation. */
const needsEveryone = (step: Step | undefined): boolean => step?.quorum.type === 'all' && (step.quorum.fail ?? 1) === 1;

function isGivenUp(site: Site, { cancelled, definition, subject, startedAt, id }: Approval): boolean {
  const isArchived = subject.kind === 'page' && site.sandbox.confluence.page(subject.id)?.status === 'archived';
  if (isArchived || site.unrestartable.has(id)) return false;
  const isNewer = (other: Approval) =>
    other.id !== id &&
    other.definition.id === definition.id &&
    other.subject.id === subject.id &&
    other.startedAt >= startedAt;
  return cancelled?.startsWith('by-') === true && !approvalsOn(site).some(isNewer);
}

const countExpiredSteps = (approval: Approval | undefined): number =>
  approval?.steps.filter((step) => 'because' in step && step.because === 'expiry').length ?? 0;

/** Where a step excludes only the requester, the person who first asked can vouch for an approver's edit. */
function tookAdminForEdit(site: Site, { id, steps, requester, firstRequester = requester }: Approval): boolean {
  return site.staffedByAdmin.some(({ approval: shown, step, place }) => {
    if (shown.id !== id || steps[step]?.exclude.join() !== 'requester') return false;
    const { deadlock = '', approvers = [] } = shown.steps[step] ?? {};
    // Vouching brings back no one who has left the company.
    const areAllActive = approvers.every((each) => !hasLeft(site, each.id));
    return /edited the (page|work item)/.test(deadlock) && areAllActive && canOpen(site, firstRequester, place);
  });
}

const hasLeft = ({ sandbox }: Site, person: string): boolean =>
  sandbox.jira.directory().people.some(({ accountId, active }) => accountId === person && !active);

function describe(site: Site, approval: Approval): string {
  const { subject, steps, outdatedAt, subjectClosedAt } = approval;
  const turns = turnsOf(approval).map(({ task, who }) => `${task} by ${handleOf(who)}${obstacleOf(who)}`);
  function obstacleOf(who: string): string {
    if (!isColleague(site, who)) return ' (no list)';
    return canOpen(site, who, subject) ? '' : ' (no access)';
  }
  return [
    `${subjectClosedAt === undefined ? '' : 'closed '}${subject.kind}${outdatedAt === undefined ? '' : ', outdated'}`,
    `steps: ${steps.map((step) => (step.status === 'open' && step.deadlock?.reason) || step.status).join(', ')}`,
    `turns: ${[...new Set(turns)].join(', ') || 'none'}`,
  ].join('; ');
}
