import type { TokenUse } from '../../base/runtime/outbox';
import { type AccountId, type ApprovalId, toDefinitionId } from '../../base/shared/brand';
import { CONNECT_CONFLUENCE } from '../../base/shared/known-states';
import { isSameName } from '../../base/shared/names';
import { inParallel, inParallelUpTo } from '../../base/shared/parallel';
import { err, ok } from '../../base/shared/result';
import { loadWallClock } from '../../base/time/wall-clock';
import { type ApiFailure, type ApiOutcome, fail, invalid } from '../../features/web-api/outcome';
import type { FindPerson } from '../../features/web-api/people';
import type { SubjectAccess } from '../../site/subjects/access/access';
import type { AccessProof } from '../../site/subjects/access/rights';
import type { Subject, SubjectKey, SubjectState } from '../../site/subjects/core/model';
import { OVER_PAGE_LIMITS } from '../../site/subjects/core/model';
import type { Subjects } from '../../site/subjects/subjects';
import { isDeleted, isTrial } from '../core/approval';
import type { EnteredChoices } from '../core/check-request';
import type { StartRefusal } from '../core/commands/start';
import { type Definition, looksLikeId, MAX_PEOPLE } from '../core/definition';
import { DIRECT, isDirect } from '../core/direct';
import type { Approval } from '../core/model';
import { inScope } from '../core/scope';
import { withRowLabels } from '../core/table/labels';
import { scriptVerdictOf } from '../core/verdict/for-scripts';
import type { Definitions } from '../definition/definitions';
import type { RefreshApprovals } from '../events/current-approvals';
import { approvalView } from '../notify/hidden';
import { type RequestDeps, type RequestRefusal, requestApproval } from '../process/request';
import type { ApprovalUpkeep } from '../process/upkeep';
import type { Approvals } from '../store/approvals';
import type { StoredApproval } from '../store/store';
import { type ApprovalAnswer, type Comments, toApprovalAnswer } from './answers';
import { approvalInput, type DirectInput, endInput, type SubjectInput, startInput, subjectInput } from './inputs';

/**
 * Starts, cancels, and reads approvals for automation rules and for scripts, which have a token. The operations named
 * `…From` parse their own input. What the caller may not see is reported as missing, and an approval is compared with
 * its subject before a read says that it holds.
 */

/** The account that a call runs as, and its permissions. */
export type ScriptCaller = {
  readonly accountId: AccountId;
  readonly token?: TokenUse;
  /** Why the caller's access needs no further check: a rule reads as its person. */
  readonly proof?: AccessProof;
  readonly maySee: (subject: Subject) => Promise<boolean>;
  /** Jira admins can start approvals on behalf of others. */
  readonly isAdmin: () => Promise<boolean>;
  /** Undefined if the subject does not exist or the caller may not see it. Also accepts the key of a work item. */
  readonly read: (subject: SubjectKey) => Promise<SubjectState | undefined>;
  /** Only for a caller who may read the comments on decisions. */
  readonly loadComments?: (stored: StoredApproval) => Promise<Comments>;
};

type Deps = RequestDeps & {
  refreshApprovals: RefreshApprovals;
  subjects: Pick<Subjects, 'read'>;
  definitions: Pick<Definitions, 'load' | 'list' | 'listEvery' | 'resolve'>;
  approvals: Pick<Approvals, 'begin' | 'load'>;
  upkeep: Pick<ApprovalUpkeep, 'handle'>;
  /** Oldest first. */
  loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
  access: Pick<SubjectAccess, 'fetchAccess'>;
  isActive: (accountId: AccountId) => Promise<boolean>;
  findPerson: FindPerson;
  hasConfluence: () => Promise<boolean>;
  correlation: string;
};

export type Operations = ReturnType<typeof createOperations>;

export function createOperations(deps: Deps) {
  const { definitions, approvals, upkeep, loadApprovals, isActive, findPerson, hasConfluence, correlation } = deps;

  async function explainMissingSubject({ kind }: SubjectInput): Promise<ApiOutcome<never>> {
    if (kind === 'work-item') return NO_WORK_ITEM;
    return (await hasConfluence()) ? NO_PAGE : NO_CONFLUENCE;
  }

  async function startFrom(rawInput: unknown, caller: ScriptCaller): Promise<ApiOutcome<ApprovalAnswer>> {
    const input = startInput.safeParse(rawInput);
    if (!input.success) return invalid(input.error);

    const { definition: idOrName, subject, requester: requesterRef = caller.accountId, requestId, note } = input.data;
    const [found, state] = await Promise.all([findDefinition(idOrName), caller.read(toSubjectKey(subject))]);
    if (!found.ok) return found;
    if (state === undefined) return explainMissingSubject(subject);
    if (!inScope(found.value.scope, state.subject)) return OUT_OF_SCOPE;
    const people = await findPeople(requesterRef, input.data.chosen, caller, state.subject);
    if (!people.ok) return people;
    const { requester, chosen } = people.value;

    const begun = await requestApproval(deps, {
      state,
      requester,
      requestId: `api:${requestId}`,
      definition: found.value,
      input: { definitionId: found.value.id, note, chosen },
      token: caller.token,
      isScripted: true,
    });
    return begun.ok ? ok(await refreshAndAnswer(begun.value.state)) : err(toFailure(begun.error[0]));
  }

  async function requestDirectly(
    { subject, approvers, requester: requesterRef, ...rest }: DirectInput,
    caller: ScriptCaller,
    requestId: string,
  ): Promise<ApiOutcome<ApprovalAnswer>> {
    if (rest.timeZone !== undefined && !(await loadWallClock()).isTimeZone(rest.timeZone)) return NO_TIME_ZONE;
    const state = await caller.read(toSubjectKey(subject));
    if (state === undefined) return explainMissingSubject(subject);
    const people = await findPeople(
      requesterRef ?? caller.accountId,
      [{ step: 0, people: approvers }],
      caller,
      state.subject,
    );
    if (!people.ok) return withApproversField(people.error);

    const begun = await requestApproval(deps, {
      state,
      requester: people.value.requester,
      requestId: `api:${requestId}`,
      input: { ...rest, definitionId: DIRECT, chosen: people.value.chosen },
      token: caller.token,
    });
    return begun.ok ? ok(await refreshAndAnswer(begun.value.state)) : withApproversField(toFailure(begun.error[0]));
  }

  async function findPeople(
    requesterRef: string,
    choices: EnteredChoices | undefined,
    caller: ScriptCaller,
    subject: Subject,
  ): Promise<ApiOutcome<{ requester: AccountId; chosen: EnteredChoices }>> {
    const requester = await findRequester(requesterRef, caller);
    if (!requester.ok) return requester;
    if (await isShutOut(requester.value, subject, caller)) return REQUESTER_SHUT_OUT;
    const chosen = await findChosen(choices ?? []);
    return chosen.ok ? ok({ requester: requester.value, chosen: chosen.value }) : chosen;
  }

  /** Whether a request would be made in the name of someone who can't open its subject. */
  async function isShutOut(requester: AccountId, subject: Subject, { accountId }: ScriptCaller): Promise<boolean> {
    // The caller's own access was checked when the subject was read.
    if (requester === accountId) return false;
    return (await deps.access.fetchAccess(subject, requester)) === 'no';
  }

  /** Turns email addresses and Slack IDs into accounts. An address without an account is refused. */
  async function findChosen(choices: EnteredChoices): Promise<ApiOutcome<EnteredChoices>> {
    // Skip the lookups if the list is too long. Starting the approval refuses it anyway.
    if (choices.flatMap(({ people }) => people).length > MAX_PEOPLE) return ok(choices);
    const found: EnteredChoices[number][] = [];
    for (const { step, people } of choices) {
      const lookupRules = { field: `chosen.${step}`, described: 'active account', includes: isActive };
      const accounts = await inParallelUpTo(SEARCHES_AT_ONCE, people, (person) => findPerson(person, lookupRules));
      const failed = accounts.find((account) => !account.ok);
      if (failed !== undefined) return failed;
      found.push({ step, people: accounts.flatMap((account) => (account.ok ? [account.value] : [])) });
    }
    return ok(found);
  }

  async function cancelFrom(rawInput: unknown, caller: ScriptCaller): Promise<ApiOutcome<ApprovalAnswer>> {
    const input = endInput.safeParse(rawInput);
    if (!input.success) return invalid(input.error);

    const { approval: id, reason } = input.data;
    const stored = await findVisible(id, caller);
    if (stored === undefined) return NO_APPROVAL;
    const { accountId, token, proof } = caller;
    const present = await fetchSubjectIfNeeded(caller, stored.state);
    const cause = { id: `api:cancel:${id}`, correlation, token, proof, present };
    const result = await upkeep.handle(stored, { type: 'cancel', by: { id: accountId }, comment: reason }, cause);
    if (result.ok) return ok(await refreshAndAnswer(result.value.state));
    const { code, approval } = result.error;
    if (code === 'not-the-requester') return NOT_YOURS;
    if (code !== 'approval-closed') return NO_APPROVAL;
    // Canceling is idempotent: it succeeds for an approval that is already canceled.
    if (approval.status === 'cancelled') return ok(await refreshAndAnswer(approval));
    return fail(409, code, 'The approval is already over, so nothing was cancelled.');
  }

  /** A rule runs as a person, whose role depends on the space that the subject is in now. */
  async function fetchSubjectIfNeeded(
    caller: ScriptCaller,
    { requester, subject }: Approval,
  ): Promise<Subject | undefined> {
    const needsRole = caller.token === undefined && caller.accountId !== requester;
    return needsRole ? (await caller.read(subject))?.subject : undefined;
  }

  async function readOne(id: ApprovalId, caller: ScriptCaller): Promise<ApiOutcome<ApprovalAnswer>> {
    const stored = await findVisible(id, caller);
    return stored === undefined
      ? NO_APPROVAL
      : ok(await refreshAndAnswer(stored.state, await caller.loadComments?.(stored)));
  }

  /** Newest first. */
  async function readFrom(rawInput: unknown, caller: ScriptCaller): Promise<ApiOutcome<readonly ApprovalAnswer[]>> {
    const input = parseRead(rawInput);
    if (!input.success) return invalid(input.error);
    if ('approval' in input.data) {
      const answer = await readOne(input.data.approval, caller);
      return answer.ok ? ok([answer.value]) : answer;
    }
    const { subject } = input.data;
    const state = await caller.read(toSubjectKey(subject));
    if (state === undefined) return explainMissingSubject(subject);
    const stored = await loadApprovals(state.subject);
    const isShown = (approval: Approval) => !isDeleted(approval) && !isTrial(approval);
    // A script has just read the subject as the app. A rule read it as its person, who may see more than Baton does.
    const stateAsApp = caller.token === undefined ? undefined : state;
    const onSubject = await refreshIfHolding(stored, isShown, stateAsApp);
    return ok(
      await inParallel(onSubject.filter(isShown).reverse(), async (approval) => {
        const record = stored.find(({ id }) => id === approval.id);
        return storedAnswerOf(approval, onSubject, record && (await caller.loadComments?.(record)));
      }),
    );
  }

  /** Nothing needs to be hidden here, because a caller without access is told that the approval doesn't exist. */
  const storedAnswerOf = (approval: Approval, onSubject: readonly Approval[], comments?: Comments): ApprovalAnswer =>
    toApprovalAnswer(
      withRowLabels(approvalView(approval, 'yes')),
      scriptVerdictOf(approval, onSubject, deps.clock.now()),
      comments,
    );

  async function refreshAndAnswer(approval: Approval, comments?: Comments): Promise<ApprovalAnswer> {
    const onSubject = await refreshIfHolding(await loadApprovals(approval.subject), ({ id }) => id === approval.id);
    if (approval.status === 'pending') return storedAnswerOf(approval, onSubject, comments);
    const refreshed = onSubject.find(({ id }) => id === approval.id) ?? approval;
    return storedAnswerOf(refreshed, onSubject, comments);
  }

  /**
   * Returns all approvals of a subject. If an answer would say that one holds, they are first compared with the
   * subject, as in the workflow rule, in case Baton missed an edit. If Baton can't read the subject, the approved ones
   * are reported as outdated. `stateAsApp` saves that read.
   */
  async function refreshIfHolding(
    stored: readonly StoredApproval[],
    isInAnswer: (approval: Approval) => boolean,
    stateAsApp?: SubjectState,
  ): Promise<readonly Approval[]> {
    const onSubject = stored.map(({ state }) => state);
    const at = deps.clock.now();
    const holding = onSubject.filter(isInAnswer).find((approval) => {
      const { holds, verdict } = scriptVerdictOf(approval, onSubject, at);
      return holds || verdict.holds;
    });
    if (holding === undefined) return onSubject;
    const state = stateAsApp ?? (await deps.subjects.read(holding.subject));
    if (state !== undefined) return deps.refreshApprovals(state, stored);
    return onSubject.map((approval) =>
      approval.status === 'approved' ? { ...approval, outdatedAt: approval.outdatedAt ?? at } : approval,
    );
  }

  /** Undefined for an approval that the caller may not see. */
  async function findVisible(id: ApprovalId, caller: ScriptCaller): Promise<StoredApproval | undefined> {
    const stored = await approvals.load(id);
    if (stored === undefined || isDeleted(stored.state)) return undefined;
    return (await caller.maySee(stored.state.subject)) ? stored : undefined;
  }

  async function findDefinition(idOrName: string): Promise<ApiOutcome<Definition>> {
    if (isDirect({ id: toDefinitionId(idOrName) })) return NO_DIRECT;
    const byId = looksLikeId(idOrName) ? await definitions.load(toDefinitionId(idOrName)) : undefined;
    if (byId !== undefined) return ok(byId);
    const hasName = ({ name }: Definition): boolean => isSameName(name, idOrName);
    const readable = (await definitions.list()).filter(hasName);
    // A definition in a newer format must be refused, and not reported as missing.
    const [listed, another] = readable.length > 0 ? readable : (await definitions.listEvery()).filter(hasName);
    if (another !== undefined) {
      return fail(400, 'ambiguous', 'Several definitions have this name. Use the id instead.', 'definition');
    }
    if (listed !== undefined) return ok(await definitions.resolve(listed));
    return fail(
      404,
      'no-definition',
      `There is no approval definition with the ID or name “${idOrName}”.`,
      'definition',
    );
  }

  async function findRequester(requesterRef: string, caller: ScriptCaller): Promise<ApiOutcome<AccountId>> {
    if (requesterRef !== caller.accountId && !(await caller.isAdmin())) {
      return fail(403, 'not-allowed', 'Only an admin can start an approval for someone else.', 'requester');
    }
    const found = await findPerson(requesterRef, {
      field: 'requester',
      described: 'active account',
      includes: isActive,
    });
    if (!found.ok) return found;
    return (await isActive(found.value))
      ? ok(found.value)
      : fail(400, 'requester-unknown', 'This account does not exist or is not active.', 'requester');
  }

  return {
    startFrom,
    requestDirectly,
    cancelFrom,
    readFrom,
    readOne,
    findVisible,
    findDefinition,
    isShutOut,
    refreshAndAnswer,
    storedAnswerOf,
  };
}

const REFUSED: Record<StartRefusal, string> = {
  'page-too-large': `The page has ${OVER_PAGE_LIMITS}, so nothing was started.`,
  'no-step-applies': 'No step of this definition applies to the subject, so nothing was started.',
  'outside-space': 'This definition belongs to another space than the subject, so nothing was started.',
  'owner-without-access':
    'This definition belongs to a space, and Baton can’t confirm that its owner can open the subject, so nothing was started.',
  'external-not-allowed':
    'This definition belongs to a space and names external approvers, which a Jira admin hasn’t allowed, so nothing was started.',
  'not-licensed': 'This site has no active license for Baton, so nothing was started.',
};

const isStartRefusal = (code: string): code is StartRefusal => Object.hasOwn(REFUSED, code);

function toFailure({ code, message, field }: RequestRefusal): ApiFailure {
  if (isStartRefusal(code)) return { status: 409, code, message: REFUSED[code] };
  if (code === 'direct-off') return { status: 409, code, message };
  return { status: 400, code, message, field: field === 'definitionId' ? 'definition' : field };
}

/** A direct request has one step, whose people arrive as `approvers`. */
const withApproversField = (failure: ApiFailure): ApiOutcome<never> =>
  err(failure.field === 'chosen.0' ? { ...failure, field: 'approvers' } : failure);

/** A request can name 100 people by email address, and finding one can take six calls in a row. */
const SEARCHES_AT_ONCE = 20;

const toSubjectKey = (subject: SubjectInput): SubjectKey => ({
  kind: subject.kind,
  id: subject.kind === 'page' ? subject.id : subject.key.toUpperCase(),
});

const NO_TIME_ZONE = fail(400, 'invalid', 'timeZone must be a time zone, such as Europe/Berlin', 'timeZone');
export const NO_APPROVAL = fail(404, 'no-approval', 'There is no such approval.', 'approval');
const NO_DIRECT = fail(
  404,
  'no-definition',
  'A direct request isn’t a definition. Use a definition, or send POST /v1/direct-requests from a script.',
  'definition',
);
export const REQUESTER_SHUT_OUT = fail(
  400,
  'requester-without-access',
  'The requester can’t open the work item or page. Give them access, or request in someone else’s name.',
  'requester',
);
const NOT_YOURS = fail(403, 'not-allowed', 'Only the requester of an approval or an admin can cancel it.');
const OUT_OF_SCOPE = fail(
  400,
  'out-of-scope',
  'This definition is not meant for the project or space of the subject.',
  'definition',
);

const NO_WORK_ITEM = fail(404, 'no-subject', 'There is no such work item, or it may not be read.', 'subject.key');
const NO_PAGE = fail(404, 'no-subject', 'There is no such page, or it may not be read.', 'subject.id');
const NO_CONFLUENCE = fail(404, 'no-subject', CONNECT_CONFLUENCE, 'subject.id');

/**
 * Parses a request for one approval or for all approvals of a subject. It picks the schema first, so that errors refer
 * only to the variant that the caller intended.
 */
function parseRead(rawInput: unknown) {
  const namesApproval = typeof rawInput === 'object' && rawInput !== null && 'approval' in rawInput;
  return namesApproval ? approvalInput.safeParse(rawInput) : subjectInput.safeParse(rawInput);
}
