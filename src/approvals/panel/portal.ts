import { type Answer, answered, refused } from '../../base/shared/answer';
import type { AccountId, DefinitionId } from '../../base/shared/brand';
import { asRecord, parseOrThrow } from '../../base/shared/parse';
import type { WorkItem } from '../../clients/atlassian/jira/work-items';
import { isClosedAfter } from '../../site/subjects/core/closure';
import type { SubjectKey } from '../../site/subjects/core/model';
import { toWorkItemState } from '../../site/subjects/reading/work-item';
import type { ApprovalRefusal } from '../core/command';
import { appliesTo } from '../core/content/trigger';
import { customerAsksOf, type OpenAsk, openAsksOf } from '../core/customer-asks';
import type { Definition } from '../core/definition';
import { type Approval, MAX_COMMENT_CHARS } from '../core/model';
import type { ApprovalPersonCommand } from '../core/person-command';
import { waitStateOf } from '../core/turns/wait-state';
import { decidedByOf } from '../core/verdict/closed-state';
import { type DecidingApproval, decidingApprovalsPerSeries, openAmong, seriesOf } from '../core/verdict/verdict';
import type { ApprovalServices } from '../services';
import { entryRef, parseEntry, type SubjectEntry } from '../store/subject-index';
import { waitingRef, waitingToStart } from '../store/waiting-row';
import type { PortalEntry, PortalStatus } from '../views/contract';
import { portalReplyInput } from '../views/inputs';

/**
 * What the reporter of a request sees of its approvals in the Jira Service Management portal, and their replies. An
 * "ask" here is an approver's question or request for changes that the reporter can reply to.
 */

/** The visitor, and the key of the request that they have open. Both come from Forge's context. */
export type PortalVisit = { readonly key: string; readonly viewer: AccountId };

/** A request whose reporter is the visitor. The portal shows only the approvals of `shownDefinitions`. */
type OwnRequest = {
  readonly subject: SubjectKey;
  readonly item: WorkItem;
  readonly shownDefinitions: readonly DefinitionId[];
};

const VISIBLE_CHARACTER = /[^\s\p{Cf}]/u;
const NOTHING: PortalStatus = { approvals: [] };

const NOT_REPORTER = 'Only the person this request is for can reply.';
const TOO_LATE = 'This no longer needs a reply. Reload the page to see what has changed.';
const REFUSALS: Partial<Record<ApprovalRefusal, string>> = {
  'not-allowed': NOT_REPORTER,
  'no-answer-needed': TOO_LATE,
};

export async function readPortalStatus(services: ApprovalServices, visit: PortalVisit): Promise<PortalStatus> {
  const request = await fetchOwnRequest(services, visit);
  return request === undefined ? NOTHING : loadStatus(services, request);
}

/** Answers a question or submits again, and returns the status after that. */
export async function replyInPortal(
  services: ApprovalServices,
  visit: PortalVisit,
  payload: unknown,
): Promise<Answer<PortalStatus>> {
  const { id, text: typed, requestId } = parseOrThrow(portalReplyInput, payload, 'input');
  const request = await fetchOwnRequest(services, visit);
  if (request === undefined) return refused(NOT_REPORTER);
  const text = typed.trim();
  if (!VISIBLE_CHARACTER.test(text)) return refused('Write your reply first.', 'text');
  if (text.length > MAX_COMMENT_CHARS)
    return refused(`Shorten your reply to ${MAX_COMMENT_CHARS.toLocaleString('en-US')} characters.`, 'text');

  const stored = (await services.loadApprovals(request.subject)).find(({ state }) => id.startsWith(`${state.id}:`));
  if (stored === undefined || !isShown(stored.state, request)) return refused(TOO_LATE);
  const commandId = `portal:${visit.viewer}:${id}:${requestId}`;
  const isAlreadyApplied = stored.commands.includes(commandId);
  if (!isAlreadyApplied) {
    const ask = customerAsksOf(stored.state).find((openAsk) => askIdOf(stored.state, openAsk) === id);
    if (ask === undefined) return refused(TOO_LATE);
    const cause = { id: commandId, correlation: services.correlation, proof: 'reporter-in-portal' } as const;
    const result = await services.upkeep.handle(stored, toCommand(ask, visit.viewer, text), cause);
    if (!result.ok) return refused(REFUSALS[result.error.code] ?? 'Your reply can’t be sent now. Try again later.');
  }
  return answered(await loadStatus(services, request));
}

const askIdOf = ({ id }: Approval, { sequence }: OpenAsk): string => `${id}:${sequence}`;

const toCommand = ({ type, step, sequence }: OpenAsk, by: AccountId, comment: string): ApprovalPersonCommand =>
  type === 'question'
    ? { type: 'answer', by, question: sequence, comment, portalAsk: sequence }
    : { type: 'resubmit', by: { id: by }, step, comment, portalAsk: sequence };

const isShown = ({ terms, definition }: Approval, { shownDefinitions }: OwnRequest): boolean =>
  terms.portal === true && shownDefinitions.includes(definition.id);

/**
 * Undefined unless the visitor is the reporter. Reads as the app, because Forge can't make calls for an account without
 * a license.
 */
async function fetchOwnRequest(
  { jira, portalSection }: ApprovalServices,
  { key, viewer }: PortalVisit,
): Promise<OwnRequest | undefined> {
  const shownDefinitions = (await portalSection.listShownDefinitions()) ?? [];
  if (shownDefinitions.length === 0) return undefined;
  const item = await jira.fetchWorkItemAsApp(key);
  if (item === undefined || asRecord(item.fields.reporter).accountId !== viewer) return undefined;
  return { subject: { kind: 'work-item', id: item.id }, item, shownDefinitions };
}

async function loadStatus(services: ApprovalServices, request: OwnRequest): Promise<PortalStatus> {
  const { clock, store, queries } = services;
  const { subject, shownDefinitions } = request;
  const rows = await store.getMany([entryRef(subject), waitingRef(subject)]);
  const entry = parseEntry(rows.get(entryRef(subject).key));
  const stored = await queries.loadMany(entry.approvals);
  const approvals = stored.map(({ state }) => state);
  const decidingApprovals = decidingApprovalsPerSeries(approvals, clock.now()).filter(({ approval }) =>
    isShown(approval, request),
  );
  // An approval that should have started, but was refused, shows as stuck instead of its definition's last result.
  const refusals = refusedStartsIn(entry, approvals, decidingApprovals).filter(({ definition }) =>
    shownDefinitions.includes(definition),
  );
  const unstartedDefinitions = (
    await Promise.all(refusals.map((refusal) => loadDefinitionIfDue(services, request, refusal)))
  ).flat();
  const entries = await Promise.all(
    decidingApprovals
      .filter(({ approval }) => !unstartedDefinitions.some(({ id }) => id === approval.definition.id))
      .map(withoutUndoableRejection)
      .map((deciding) => entryIfClosed(deciding, request) ?? buildEntry(services, deciding, approvals)),
  );
  return {
    isStartWaiting: waitingToStart(subject, rows, stored).some((id) => shownDefinitions.includes(id)) || undefined,
    approvals: [
      ...unstartedDefinitions.map(({ name }): PortalEntry => ({ name, state: 'pending', isStuck: true })),
      ...entries,
    ],
  };
}

/** The customer hears of a rejection once it is final. */
const withoutUndoableRejection = ({ approval, state }: DecidingApproval): DecidingApproval =>
  approval.status === 'rejected' && !approval.settled ? { approval, state: 'pending' } : { approval, state };

const IS_WAITING: Record<DecidingApproval['state'], boolean> = {
  pending: true,
  provisional: true,
  outdated: true,
  lapsed: true,
  approved: false,
  rejected: false,
  expired: false,
  cancelled: false,
};

/** A request that has been resolved waits for no one, although its approval can stay open. */
function entryIfClosed({ approval, state }: DecidingApproval, { item }: OwnRequest): PortalEntry | undefined {
  if (!IS_WAITING[state] || !isClosedAfter(approval, toWorkItemState(item, ''))) return undefined;
  return { name: approval.definition.name, state, isRequestClosed: true };
}

/** The starts that were refused, unless an approval has started since, or an earlier one still holds. */
const refusedStartsIn = (
  { starts }: SubjectEntry,
  approvals: readonly Approval[],
  decidingApprovals: readonly DecidingApproval[],
): SubjectEntry['starts'] =>
  starts.filter(({ isRefused, definition: id, at }) => {
    if (!isRefused) return false;
    const hasStartedSince = approvals.some(({ definition, startedAt }) => definition.id === id && startedAt >= at);
    if (hasStartedSince) return false;
    return !decidingApprovals.some(({ approval, state }) => approval.definition.id === id && state === 'approved');
  });

/** The definition of a refused start, unless it has stopped applying or the request has been closed since. */
async function loadDefinitionIfDue(
  { definitions }: ApprovalServices,
  { item }: OwnRequest,
  { definition: id, at }: SubjectEntry['starts'][number],
): Promise<readonly Definition[]> {
  const definition = await definitions.load(id);
  const state = toWorkItemState(item, '');
  if (definition === undefined || isClosedAfter({ startedAt: at }, state)) return [];
  return appliesTo(definition, 'work-item', state.facts) ? [definition] : [];
}

async function buildEntry(
  { remarks }: ApprovalServices,
  { approval, state }: DecidingApproval,
  approvals: readonly Approval[],
): Promise<PortalEntry> {
  // The ask comes from the series' open approval, which may be a renewal of the one that still holds.
  const [open] = openAmong(seriesOf(approvals, approval));
  const [ask] = open === undefined ? [] : customerAsksOf(open);
  if (open === undefined || ask === undefined) return toPortalEntry({ approval, state });
  const text = (await remarks.loadComments(open.id)).get(ask.sequence) ?? '';
  return { name: approval.definition.name, state, asks: { id: askIdOf(open, ask), type: ask.type, text } };
}

/** For an approval with nothing to reply to. A customer gets its verdict, and doesn't learn of a tolerated edit. */
export function toPortalEntry({ approval, state }: DecidingApproval): PortalEntry {
  const by = decidedByOf(approval);
  const isStuck = awaitsServiceTeam({ approval, state }) || undefined;
  return { name: approval.definition.name, state, by: by === 'people' ? undefined : by, isStuck };
}

/** Whether only the service team can move the approval on. Assumes that none of its open asks is for the customer. */
function awaitsServiceTeam({ approval, state }: DecidingApproval): boolean {
  if (approval.status !== 'pending') return state === 'outdated' || state === 'lapsed';
  const { holdUp } = waitStateOf(approval);
  return (holdUp !== 'waiting' && holdUp !== 'overdue') || openAsksOf(approval).length > 0;
}
