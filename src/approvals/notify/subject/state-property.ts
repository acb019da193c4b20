import { type AccountId, accountsAmong, type DefinitionId, type Instant } from '../../../base/shared/brand';
import { plural } from '../../../base/shared/format';
import { CLOSED_STATES, closedHeadingOf, type Tone } from '../../../base/shared/text/closed-states';
import type { Subject } from '../../../site/subjects/core/model';
import { hasChangedSinceDecision, isDeleted } from '../../core/approval';
import { isDirect } from '../../core/direct';
import type { Approval, ClosedApproval, PendingApproval } from '../../core/model';
import { tally } from '../../core/steps/quorum';
import { waitStateOf } from '../../core/turns/wait-state';
import { decidingStateOf } from '../../core/verdict/closed-state';
import {
  AS_RECORDED,
  type DecidingApproval,
  decidingApprovalsPerSeries,
  openAmong,
  overallVerdictOf,
} from '../../core/verdict/verdict';
import { renewingLabelOf, subjectLabelOf } from '../words/status';
import { HOLD_UP_LABELS } from '../words/wait-state';

/**
 * Sums up a subject's approvals for Jira and Confluence: as properties for JQL, CQL, and automation, as the lozenge on
 * a work item, and as the byline below a page's title. Stored properties use `AS_RECORDED` instead of the current time,
 * so they show a lapse only once it is recorded.
 */

/**
 * The states in JQL and CQL. 'provisional' (approved, but not final yet) counts as 'pending' there. An approved direct
 * request is 'accepted', so that it never passes for a definition's approval.
 */
export const SEARCH_STATES = [
  'approved',
  'accepted',
  'pending',
  'outdated',
  'lapsed',
  'rejected',
  'expired',
  'cancelled',
] as const;
type State = (typeof SEARCH_STATES)[number];

/** The states in which an edit matters. */
export const LIVE_STATES: readonly (State | 'none')[] = ['approved', 'accepted', 'pending'];

/** The archived definitions. Their series don't prevent a subject from showing as approved. */
type ArchivedDefinitionIds = readonly DefinitionId[];

/** JQL and automation find a subject's approvals by this key. */
export const PROPERTY = 'baton-approval';
/** CQL finds pages by this second property, because Confluence doesn't index a key with a hyphen. */
export const SEARCH_PROPERTY = 'baton_approval';

/** The scalar fields describe the subject's overall state. The lists cover all its series. */
type StateProperty = {
  readonly approval?: string;
  readonly definition?: string;
  readonly definitionId?: string;
  readonly state?: State;
  readonly step?: string;
  readonly startedAt?: string;
  readonly closedAt?: string;
  readonly states: readonly State[];
  readonly definitions: readonly string[];
  /** Names of definitions whose verdict holds. Rules rely on this list, so it never includes direct requests. */
  readonly approved: readonly string[];
  /** Approvers who have not decided in an open step. */
  readonly openApprovers: readonly AccountId[];
  readonly outdated: boolean;
};

/** Jira measures its size limit in characters, and Confluence documents no limit, so Baton counts bytes to be safe. */
const LIMIT_BYTES = 32_768;
/** Leaves room for the member that `environment.ts` adds. */
const MAX_BYTES = LIMIT_BYTES - 64;

type SubjectBadge = { readonly label: string; readonly tone: Tone };

/** What the lozenge and the byline say. For display only: JQL has fewer states. */
function badgeOf({ approval, renewal }: DecidingApproval, at: Instant): SubjectBadge {
  if (approval.status === 'pending') return openBadgeOf(approval);
  const closed = decidingStateOf(approval, at);
  const saysApproved = CLOSED_STATES[closed.state].counts || closed.state === 'provisional';
  if (saysApproved && approval.unreadable !== undefined)
    return { label: UNCHECKED_LABELS[approval.subject.kind], tone: 'warning' };
  const isRenewing = closed.state === 'approved' && renewal !== undefined;
  const label = isRenewing ? renewingLabelOf(approval) : closedHeadingOf(closed, subjectLabelOf(approval));
  return { label, tone: CLOSED_STATES[closed.state].tone };
}

const UNCHECKED_LABELS = { page: 'Baton can’t check this page', 'work-item': 'Baton can’t check this work item' };

function openBadgeOf(approval: PendingApproval): SubjectBadge {
  const { holdUp } = waitStateOf(approval);
  if (holdUp !== 'waiting') return { label: HOLD_UP_LABELS[holdUp], tone: 'warning' };
  if (hasChangedSinceDecision(approval)) return { label: 'Waiting, content changed', tone: 'warning' };
  return { label: HOLD_UP_LABELS.waiting, tone: 'waiting' };
}

/** The approval of which the lozenge and the byline say that it isn't final yet, until its time has come. */
export function shownAsProvisional(
  approvals: readonly Approval[],
  at: Instant,
  archived?: ArchivedDefinitionIds,
): ClosedApproval | undefined {
  const { state, approval } = overallVerdictOf(approvals, at, archived) ?? {};
  if (state !== 'provisional' || approval?.status !== 'approved' || approval.unreadable !== undefined) return undefined;
  return approval.finalAt > at ? approval : undefined;
}

/** A pending approval counts as outdated if no one can decide on it. */
function searchStateOf({ state, approval }: DecidingApproval): State {
  if (state === 'pending' && approval.outdatedAt !== undefined) return 'outdated';
  if (state === 'approved' && isDirect(approval.definition)) return 'accepted';
  return state === 'provisional' ? 'pending' : state;
}

/** Atlassian's names for the colors of a lozenge. */
const LOZENGE_TYPES: Record<Tone, string> = {
  good: 'success',
  bad: 'removed',
  warning: 'moved',
  waiting: 'inprogress',
  quiet: 'default',
};

/** The lozenge that Jira shows next to the issue context panel's label. */
export function toLozenge(approvals: readonly Approval[], at: Instant = AS_RECORDED, archived?: ArchivedDefinitionIds) {
  const verdict = overallVerdictOf(approvals, at, archived);
  if (verdict === undefined) return undefined;
  const { label, tone } = badgeOf(verdict, at);
  return { label, type: LOZENGE_TYPES[tone] };
}

export type Byline = { readonly title: string; readonly tooltip: string };

export function toByline(approvals: readonly Approval[], at: Instant, archived?: ArchivedDefinitionIds): Byline {
  const verdict = overallVerdictOf(approvals, at, archived);
  return {
    title: verdict ? bylineTitleOf(verdict, at) : 'Approvals',
    tooltip: verdict && !isDeleted(verdict.approval) ? nameOf(verdict) : 'Approvals of this page',
  };
}

/** For a page, the property also includes the byline's title and tooltip. */
export function toSubjectProperty(
  kind: Subject['kind'],
  approvals: readonly Approval[],
  archived?: ArchivedDefinitionIds,
) {
  const state = toStateProperty(approvals, archived);
  return kind === 'work-item' ? state : { ...state, ...toByline(approvals, AS_RECORDED, archived) };
}

/** The state for CQL. Unlike the byline, it reads `pending` until an approval is final. */
export function toSearchProperty(
  approvals: readonly Approval[],
  archived?: ArchivedDefinitionIds,
): { readonly state: State | 'none' } {
  const verdict = overallVerdictOf(approvals, AS_RECORDED, archived);
  return { state: verdict === undefined ? 'none' : searchStateOf(verdict) };
}

/** All properties that Baton keeps on a subject, by key. */
export const toSubjectProperties = (
  kind: Subject['kind'],
  approvals: readonly Approval[],
  archived?: ArchivedDefinitionIds,
): Readonly<Record<string, unknown>> => ({
  [PROPERTY]: toSubjectProperty(kind, approvals, archived),
  ...(kind === 'page' && { [SEARCH_PROPERTY]: toSearchProperty(approvals, archived) }),
});

function bylineTitleOf(verdict: DecidingApproval, at: Instant): string {
  const { label } = badgeOf(verdict, at);
  if (label !== HOLD_UP_LABELS.waiting) return label;
  const missing = verdict.approval.steps
    .filter(({ status }) => status === 'open')
    .map(tally)
    .reduce((sum, { needed, approved }) => sum + Math.max(0, needed - approved), 0);
  return missing === 0 ? label : `Waiting for ${plural(missing, '# approver', '# approvers')}`;
}

export function toStateProperty(approvals: readonly Approval[], archived?: ArchivedDefinitionIds): StateProperty {
  const overall = overallVerdictOf(approvals, AS_RECORDED, archived);
  const open = openAmong(approvals).map((approval): DecidingApproval => ({ approval, state: 'pending' }));
  const verdicts = decidingApprovalsPerSeries(approvals, AS_RECORDED);
  const notDeleted = [...open, ...verdicts].filter(({ approval }) => !isDeleted(approval));
  const holding = verdicts.filter(({ state, approval }) => state === 'approved' && !isDirect(approval.definition));
  return trimToLimit({
    ...(overall && factsOf(overall)),
    states: unique([...open, ...verdicts].map(searchStateOf)),
    definitions: unique(notDeleted.map(nameOf)),
    approved: unique(holding.map(nameOf)),
    openApprovers: unique(open.flatMap(({ approval }) => openApproversOf(approval))),
    outdated: overall?.approval.outdatedAt !== undefined,
  });
}

const nameOf = ({ approval }: DecidingApproval): string => approval.definition.name;

/** A deleted approval exposes only its state and its ID, which is used to detect copies of the subject. */
function factsOf(verdict: DecidingApproval) {
  const { approval } = verdict;
  const bare = { approval: approval.id, state: searchStateOf(verdict) };
  if (isDeleted(approval)) return bare;
  const running = approval.steps.find(({ status }) => status === 'open' || status === 'returned');
  return {
    ...bare,
    definition: approval.definition.name,
    definitionId: approval.definition.id,
    startedAt: new Date(approval.startedAt).toISOString(),
    step: running?.name,
    closedAt: approval.status === 'pending' ? undefined : new Date(approval.closedAt).toISOString(),
  };
}

function openApproversOf({ status, steps }: Approval): readonly AccountId[] {
  if (status !== 'pending') return [];
  return steps
    .filter((step) => step.status === 'open')
    .flatMap(({ approvers }) => approvers.filter(({ left, decision }) => left === undefined && decision === undefined))
    .flatMap(({ id }) => accountsAmong([id]));
}

/** Shortens the lists until the property fits. `approved` is shortened last, because gates rely on it. */
function trimToLimit(property: StateProperty): StateProperty {
  if (sizeOf(property) <= MAX_BYTES) return property;
  const list = (['openApprovers', 'definitions', 'approved'] as const).find((name) => property[name].length > 0);
  if (list === undefined) return property;
  return trimToLimit({ ...property, [list]: property[list].slice(0, Math.floor(property[list].length / 2)) });
}

const sizeOf = (property: StateProperty) => new TextEncoder().encode(JSON.stringify(property)).length;

const unique = <T>(items: readonly T[]): readonly T[] => [...new Set(items)];
