import type { AccountId } from '../../base/shared/brand';
import type { Subject } from '../../site/subjects/core/model';
import type {
  Ask,
  AssignedItem,
  Assignment,
  Demand,
  Holder,
  HolderSearch,
  Page,
  Routing,
} from '../schema/assignment-schema';
import type { ChoiceReason, WorkProgress } from './codes';
import { isPaged, isUnanswered } from './urgent/state';

/**
 * Questions about an assignment, whose members are explained in `schema/assignment-schema.ts`. A "page" is an on-call
 * offer that stays open without a deadline. An ask's `round` is the number that identifies its message.
 *
 * A search begins in the phase `due`, in which the router has to choose. It then becomes `offered` (to a person),
 * `suggested` (the lead has to confirm a person), `waiting` (no one can take the work), or `deferred` (a rule holds it
 * back). A declined or expired offer makes it `due` again, and a new holder ends it. A rule that needs no acceptance
 * assigns the work without an offer.
 */

/** The states of an assignment, as they appear in JQL and the audit log. */
export const STATES = ['unassigned', 'routed', 'claimed', 'in-progress', 'blocked', 'reassigned', 'closed'] as const;
export type State = (typeof STATES)[number];

export type Offer = Extract<HolderSearch['phase'], { type: 'offered' }>;

export type DeferredPhase = Extract<HolderSearch['phase'], { type: 'deferred' }>;

export const ASSIGNMENT_PREFIX = 'asg-';

export const assignmentId = (workItemId: string): string => `${ASSIGNMENT_PREFIX}${workItemId}`;

export const spaceKeyOf = ({ key }: Pick<AssignedItem, 'key'>): string => key.slice(0, key.lastIndexOf('-'));

export const subjectOf = ({ item, siteUrl }: Assignment): Subject => ({
  kind: 'work-item',
  id: item.id,
  key: item.key,
  title: item.title,
  url: new URL(`/browse/${encodeURIComponent(item.key)}`, siteUrl).href,
  container: spaceKeyOf(item),
});

/** `unstarted` work, such as a request that was created in an in-progress status, still counts as to-do. */
export function progressOf({ item: { progress, isFlagged }, unstarted }: Assignment): WorkProgress {
  if (progress === 'closed' || progress === 'waiting') return progress;
  if (isFlagged) return 'blocked';
  return progress === 'in-progress' && unstarted !== undefined ? 'to-do' : progress;
}

/** Whether the work item is waiting for a customer or a supplier. */
export const waitsForOthers = ({ item }: Assignment): boolean => item.progress === 'waiting';

export const offerOf = ({ search }: Assignment): Offer | undefined =>
  search?.phase.type === 'offered' ? search.phase : undefined;

export const pagesIn = ({ search }: Pick<Assignment, 'search'>): readonly Page[] => search?.paging?.pages ?? [];

export const pageFor = (assignment: Assignment, person: AccountId): Page | undefined =>
  pagesIn(assignment).find(({ to }) => to === person);

/** Whether the person has the open offer, or can still accept an on-call offer. */
export const isOfferedTo = (assignment: Assignment, person: AccountId): boolean =>
  offerOf(assignment)?.to === person || pageFor(assignment, person) !== undefined;

/** Whether the open offer becomes a page after its time to accept. Relief that was passed on by name doesn't. */
export const outlastsDeadline = (assignment: Assignment): boolean =>
  isUnanswered(assignment) || (isPaged(assignment) && offerOf(assignment)?.why !== 'named');

/** False for a person who was chosen by name, or is asked as the assignee. They needn't be a member of the pool. */
export const isFromPool = (why: ChoiceReason | undefined): boolean => why !== 'named' && why !== 'assignee';

export const isOfferedOffDuty = (assignment: Assignment): boolean => offerOf(assignment)?.isResting === true;

/** Set while a rule tells the work item to wait. */
export const deferralOf = ({ search }: Pick<Assignment, 'search'>): DeferredPhase | undefined =>
  search?.phase.type === 'deferred' ? search.phase : undefined;

/** Whether the work item is waiting for a person, or is deferred by its rule. */
export const isWaiting = ({ search }: Pick<Assignment, 'search'>): boolean =>
  search?.phase.type === 'waiting' || search?.phase.type === 'deferred';

/** The person to whom the work item is offered, or who is suggested for it. */
export const nomineeOf = ({ search }: Assignment): AccountId | undefined =>
  search !== undefined && 'to' in search.phase ? search.phase.to : undefined;

/** Whether the holder still has to be written to Jira as the assignee. */
export const hasPendingWrite = ({ write }: Assignment): boolean => write !== undefined && write.status !== 'done';

/** Whether Jira accepted Baton's own write of the holder, which shows that Baton may assign. */
export const isWrittenByBaton = ({ write }: Assignment): boolean => write?.status === 'done' && !write.isFound;

/** Jira answered 403, so only a new status, or a comparison with Jira, writes the assignee again. */
export const isWriteRefused = ({ write }: Assignment): boolean =>
  write?.status === 'forbidden' && write.retryAt === undefined;

/** Whether the work item was moved to an in-progress status while someone held it. A flag alone doesn't count. */
export const hasBegun = ({ item: { progress }, unstarted }: Assignment): boolean =>
  unstarted === undefined && progress !== 'to-do' && progress !== 'closed';

/** Like `hasBegun`, but false if the work item has no holder now. */
export const isStarted = (assignment: Assignment): boolean => assignment.holder !== undefined && hasBegun(assignment);

/** Whether Baton assigned the work without acceptance, and it hasn't started. */
export const canMoveWithoutConsent = (assignment: Assignment): boolean =>
  !hasBegun(assignment) &&
  assignment.holder?.by === undefined &&
  assignment.asks.some(({ kind, round }) => kind === 'assigned' && round === assignment.holder?.round);

/** Whether routing has stopped because the work item or its space is archived. */
export const isArchived = ({ withdrawn }: Pick<Assignment, 'withdrawn'>): boolean =>
  withdrawn === 'archived' || withdrawn === 'space-archived';

/** Whether the work item is archived, or routing is off in its space. It then takes no capacity, and no commands. */
export const isStopped = ({ withdrawn }: Pick<Assignment, 'withdrawn'>): boolean =>
  withdrawn === 'turned-off' || isArchived({ withdrawn });

/** Whether a switch or a rule's mode has paused routing for the work item. It resumes once both allow it again. */
export const isPaused = ({ routing, withdrawn }: Assignment): boolean =>
  routing !== undefined && (withdrawn === 'shadow' || withdrawn === 'no-rule');

/** Whether a person removed the assignee of routed work in Jira, and no one has decided yet what becomes of it. */
export const isEmptied = ({ released, routing, withdrawn }: Assignment): boolean =>
  released?.isInJira === true && routing !== undefined && !isStopped({ withdrawn });

/** Whether the assignee was removed in Jira, and Baton has followed the work item's edits ever since. */
export const isFollowedRemoval = (released: Assignment['released']): boolean =>
  released?.isInJira === true && !released.isOnlyListed;

/** Whether the lead can let the removal of the assignee stand. That also ends the paging of urgent work. */
export const mayStayUnassigned = (assignment: Assignment): boolean =>
  isEmptied(assignment) || (assignment.search?.cause === 'emptied' && isUnanswered(assignment));

/** Whether this round's question about emptied work is only on the lead's lists, and isn't sent. */
export const isOnlyListed = ({ escalation, released }: Assignment, round: number): boolean =>
  escalation?.round === round && escalation.because === 'emptied' && released?.isOnlyListed === true;

export function stateOf(assignment: Assignment): State {
  const { closed, holder, search } = assignment;
  const offer = offerOf(assignment);
  if (closed !== undefined) return 'closed';
  if (holder === undefined) return offer === undefined ? 'unassigned' : 'routed';
  // Paging for a yes reassigns nothing.
  if (offer !== undefined && offer.to !== holder.id && search?.cause !== 'urgent') return 'reassigned';
  const progress = progressOf(assignment);
  if (progress === 'waiting') return 'blocked';
  return progress === 'to-do' ? 'claimed' : progress;
}

/**
 * Whether the work item is unrestricted and unchanged since messages showed it, so access need not be checked again.
 */
export const canSkipAccessCheck = ({ item, isRenamed, isAccessUnknown }: Assignment): boolean =>
  item.security === undefined && !isRenamed && !isAccessUnknown;

export const asksSince = (asks: readonly Ask[], sequence: number): readonly Ask[] =>
  asks.filter(({ round }) => round >= sequence);

/** The people who declined their latest offer for the work item, in any search. */
export const declinersOf = ({ asks }: Assignment): readonly AccountId[] => {
  const latestOffers = new Map(asks.filter(({ kind }) => kind === 'offer').map((ask) => [ask.to, ask]));
  return [...latestOffers.values()].flatMap(({ to, declinedAt }) => (declinedAt === undefined ? [] : [to]));
};

/** Whether this round's message is still waiting for an answer. */
export const isAwaited = ({ search, escalation }: Assignment, { round }: Pick<Ask, 'round'>): boolean =>
  escalation?.round === round ||
  pagesIn({ search }).some((page) => page.round === round) ||
  (search !== undefined && 'round' in search.phase && search.phase.round === round);

/**
 * The leads' last request to choose an assignee, if Baton has gone on searching without their answer and still nobody
 * holds the work. Nothing waits for these asks, but their readers can still assign from them.
 */
export function standingEscalationsOf(assignment: Assignment): readonly Ask[] {
  const { asks, holder, search, closed, escalation, routing } = assignment;
  const needsAssignee = holder === undefined && search !== undefined && closed === undefined;
  if (!needsAssignee || escalation !== undefined) return [];
  const last = asks.findLast(({ kind }) => kind === 'escalation');
  // After a change of the work item, another rule may apply, which the question wasn't about.
  if (last?.endedBy !== undefined) return [];
  // A lead who has gone away is still in charge, and no event would remove their buttons.
  const inCharge = [routing?.lead, ...leadsOf(routing)];
  return asks.filter(({ round, to, isRepeated }) => round === last?.round && !isRepeated && inCharge.includes(to));
}

export const isStandingEscalation = (assignment: Assignment, round: number, reader: AccountId | undefined): boolean =>
  standingEscalationsOf(assignment).some((ask) => ask.round === round && ask.to === reader);

/** Whether the work is for the person on call. For misplaced work, the rule that matches now decides. */
export const isOnCallWork = ({ holder, routing }: Assignment): boolean =>
  (holder?.belongsTo ?? routing)?.isOnCall === true;

/** Where misplaced work belongs, as long as its holder can hand it over. */
export function misplacementOf({ holder, search, closed, withdrawn }: Assignment): Holder['belongsTo'] {
  if (closed !== undefined || isStopped({ withdrawn })) return undefined;
  const isBeingReassigned = search !== undefined && search.cause !== 'unattended';
  return isBeingReassigned ? undefined : holder?.belongsTo;
}

/** Whether the ask ended without its recipient's answer, and without the work item going to them. */
export const hasLapsed = (assignment: Assignment, ask: Ask): boolean =>
  ask.kind !== 'assigned' &&
  ask.kind !== 'misplaced' &&
  ask.kind !== 'relieved' &&
  !ask.isRepeated &&
  !ask.isAnswered &&
  !isAwaited(assignment, ask) &&
  assignment.holder?.id !== ask.to;

/** The people whose load includes the work item. */
export const peopleCountedFor = (assignment: Assignment): readonly AccountId[] =>
  waitsForOthers(assignment) ? [] : holderAndNominee(assignment);

/** The people who hold the work item or are asked to take it. During a hand-over, there are two. */
export function holderAndNominee(assignment: Assignment): readonly AccountId[] {
  const { closed, postponed, holder, withdrawn } = assignment;
  if (closed !== undefined || postponed?.isHidden || isStopped({ withdrawn })) return [];
  return [...new Set([holder?.id, nomineeOf(assignment)])].filter((id) => id !== undefined);
}

/** Whether the stored loads count the work item for exactly the people who should have it in theirs. */
export function isLoadCurrent(assignment: Assignment): boolean {
  if (hasOutdatedShadowLoad(assignment)) return false;
  const { counted } = assignment;
  const expected = peopleCountedFor(assignment);
  return expected.length === counted.length && expected.every((id) => counted.includes(id));
}

/**
 * A choice of shadow mode counts while the work would take capacity, and has no real assignee. The one whom the live
 * rule would have replaced isn't real, unless they start the work.
 */
export function hasOutdatedShadowLoad(assignment: Assignment): boolean {
  const { shadowLoad, holder, search, closed, postponed } = assignment;
  if (shadowLoad === undefined) return false;
  if (closed !== undefined || postponed?.isHidden || isStopped(assignment) || waitsForOthers(assignment)) return true;
  const hasRealAssignee = holder !== undefined && (holder.id !== shadowLoad.replaces || isStarted(assignment));
  return hasRealAssignee || search !== undefined;
}

/** Larger than any instant, so that priority counts first. */
const URGENCY_MS = 1e13;
/** Moves SLA times back by decades, so that they sort before the creation time of all work without an SLA. */
const SLA_LEAD_MS = 1.5e12;

/** The sort key for waiting work, lowest first: by priority, then by the nearest running SLA, then by age. */
export function queueRankOf({ createdAt }: AssignedItem, demand: Demand | undefined): number {
  const sla = demand?.brief?.sla;
  return (demand?.urgency ?? 0) * URGENCY_MS + (sla === undefined ? createdAt : sla.dueAt - SLA_LEAD_MS);
}

/** The people who get the lead's questions and notices. */
export const leadsOf = (routing: Pick<Routing, 'lead' | 'standIns'> | undefined): readonly AccountId[] =>
  routing === undefined ? [] : (routing.standIns ?? [routing.lead]);

/** The fields included in every log line about an assignment. `ruleVersion` is null until a rule has matched. */
export const logFieldsOf = ({ item, routing }: Assignment) => ({
  workItem: item.id,
  ruleVersion: routing?.table ?? null,
});

/** Whether an offer, a suggestion or an escalation is open. */
export const isAsking = (assignment: Assignment): boolean =>
  nomineeOf(assignment) !== undefined || assignment.escalation !== undefined || pagesIn(assignment).length > 0;
