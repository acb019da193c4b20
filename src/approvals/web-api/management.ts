import type * as z from 'zod/mini';
import { type AccountId, accountsAmong, isExternal, type PersonId, toExternalId } from '../../base/shared/brand';
import { ok } from '../../base/shared/result';
import { checkEmail } from '../../base/shared/shapes';
import type { Jira } from '../../clients/atlassian/jira/jira';
import { type ApiOutcome, fail } from '../../features/web-api/outcome';
import type { FindPerson } from '../../features/web-api/people';
import type { ResolvePerson } from '../../site/people/account-search';
import { withoutPlusTag } from '../../site/people/core/addresses';
import type { SubjectAccess } from '../../site/subjects/access/access';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { ApprovalRefusal } from '../core/command';
import type { Approval, Step } from '../core/model';
import { isPortalRequest } from '../core/steps/stand-in';
import { currentApprovers } from '../core/steps/steps';
import { reassignableIn } from '../core/steps/vacancies';
import { successorsOf } from '../core/verdict/verdict';
import { refusalText } from '../notify/words/refusals';
import { ALREADY_RESTARTED, type RestartCause, type RestartDeps, restart, successorIds } from '../panel/restart';
import type { Outsiders } from '../process/outsiders';
import type { StoredApproval } from '../store/store';
import type { ApprovalAnswer } from './answers';
import { approvalEndpoints as endpoints } from './endpoints';
import type { EndInput, reassignInput, remindInput } from './inputs';
import { NO_APPROVAL, type Operations, REQUESTER_SHUT_OUT, type ScriptCaller } from './operations';

type Deps = RestartDeps & {
  operations: Pick<Operations, 'findVisible' | 'isShutOut' | 'refreshAndAnswer'>;
  access: Pick<SubjectAccess, 'fetchAccess'>;
  loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
  isActive: (accountId: AccountId) => Promise<boolean>;
  findPerson: FindPerson;
  jira: Pick<Jira, 'fetchEmails'>;
  people: { resolvePerson: ResolvePerson };
  outsiders: Pick<Outsiders, 'findEligible' | 'fetchAccess'>;
};

/** `commandId` stays the same when a write is retried. */
type Write = { readonly caller: ScriptCaller; readonly commandId: string };
type Reassignment = z.output<typeof reassignInput>;
type SeatRef = { readonly from: PersonId; readonly step: number };
type RemindResult = { readonly approval: ApprovalAnswer; readonly reminded: readonly number[] };

export type Management = ReturnType<typeof createManagement>;

/** Reminds, reassigns and restarts for a token, with the rights of the admin who created it. */
export function createManagement(deps: Deps) {
  const { operations, upkeep, access, loadApprovals, isActive, findPerson, jira, people, outsiders, correlation } =
    deps;

  /** A record keeps the IDs of its commands, so a retry with the same ID applies nothing twice. */
  const causeOf = ({ caller: { token }, commandId }: Write, idSuffix = ''): RestartCause => ({
    id: `api:${commandId}${idSuffix}`,
    correlation,
    token,
  });

  async function remind(
    { approval, step }: z.output<typeof remindInput>,
    write: Write,
  ): Promise<ApiOutcome<RemindResult>> {
    const stored = await operations.findVisible(approval, write.caller);
    if (stored === undefined) return NO_APPROVAL;
    const { state, commands } = stored;
    if (step !== undefined) return step < state.steps.length ? remindSteps(stored, [step], write) : NO_STEP;
    // A retry also reports steps that were reminded in an earlier attempt and have since closed.
    const isWanted = (index: number): boolean =>
      state.steps[index]?.status === 'open' || commands.includes(causeOf(write, `:${index}`).id);
    return remindSteps(stored, [...state.steps.keys()].filter(isWanted), write);
  }

  async function remindSteps(
    loaded: StoredApproval,
    steps: readonly number[],
    write: Write,
  ): Promise<ApiOutcome<RemindResult>> {
    let stored = loaded;
    const reminded: number[] = [];
    let refusal: ApprovalRefusal | undefined;
    for (const index of steps) {
      const command = { type: 'remind', by: creatorOf(write), step: index } as const;
      const result = await upkeep.handle(stored, command, causeOf(write, `:${index}`));
      if (result.ok) {
        stored = result.value;
        reminded.push(index);
      } else refusal ??= result.error.code;
    }
    if (reminded.length > 0) return ok({ approval: await operations.refreshAndAnswer(stored.state), reminded });
    return refuse(endpoints.remindApprovers, refusal ?? whyNoStepIsOpen(stored.state));
  }

  async function reassign(input: Reassignment, write: Write): Promise<ApiOutcome<ApprovalAnswer>> {
    const stored = await operations.findVisible(input.approval, write.caller);
    if (stored === undefined) return NO_APPROVAL;
    const cause = causeOf(write);
    if (stored.commands.includes(cause.id)) return ok(await operations.refreshAndAnswer(stored.state));

    const seat = await findSeat(stored.state, input);
    if (!seat.ok) return seat;
    const to = await findSuccessor(stored.state, seat.value, input.to);
    if (!to.ok) return to;
    if (await isCreatorsAddress(to.value, write)) return refuse(endpoints.reassignApproval, 'token-creator');
    const command = { ...seat.value, by: creatorOf(write), to: to.value, active: true, reason: input.reason };
    const result = await upkeep.handle(stored, { type: 'reassign', ...command }, cause);
    return result.ok
      ? ok(await operations.refreshAndAnswer(result.value.state))
      : refuse(endpoints.reassignApproval, result.error.code);
  }

  async function findSeat(approval: Approval, { from: identifier, step }: Reassignment): Promise<ApiOutcome<SeatRef>> {
    if (step !== undefined && step >= approval.steps.length) return NO_STEP;
    if (!approval.steps.some(({ status }) => status === 'open'))
      return refuse(endpoints.reassignApproval, whyNoStepIsOpen(approval));
    const from = await findApprover(approval, identifier);
    if (!from.ok) return from;
    return step === undefined ? onlySeatOf(from.value, approval) : ok({ from: from.value, step });
  }

  async function findApprover({ steps }: Approval, identifier: string): Promise<ApiOutcome<PersonId>> {
    const approvers = steps.flatMap((step) => reassignableIn(step));
    const external = toExternalId(identifier.replace(/^mailto:/, ''));
    if (approvers.includes(external)) return ok(external);
    const members = accountsAmong(approvers);
    return findPerson(identifier, { field: 'from', described: 'approver', members });
  }

  /** Scripts run unattended, so they must not reassign a request to a person who can't decide on it. */
  async function findSuccessor(approval: Approval, seat: SeatRef, identifier: string): Promise<ApiOutcome<PersonId>> {
    const found = await findPerson(identifier, { field: 'to', described: 'active account', includes: isActive });
    const outsider = await resolveOutsider(approval, seat, personOrAddress(found, identifier));
    if (outsider !== undefined) return ok(outsider);
    if (!found.ok) return found;
    if ((await access.fetchAccess(approval.subject, found.value)) !== 'no') return found;
    const code = (await isActive(found.value)) ? 'person-without-access' : 'person-inactive';
    return refuse(endpoints.reassignApproval, code);
  }

  /** An outsider can't open the subject, but may decide in a step that allows it. Undefined if the person isn't one. */
  async function resolveOutsider(approval: Approval, seat: SeatRef, person?: PersonId): Promise<PersonId | undefined> {
    const step = approval.steps[seat.step];
    if (person === undefined || !step?.outsiders) return undefined;
    const { id } = await people.resolvePerson(person, { withCustomers: true });
    const isAllowed = (await outsiders.findEligible(approval, step, [id])).includes(id);
    return isAllowed && (await outsiders.fetchAccess(approval, id)) === 'outside' ? id : undefined;
  }

  /** A token must not give a seat to its own creator, not even as an address such as ann+test@example.com. */
  async function isCreatorsAddress(person: PersonId, { caller: { accountId } }: Write): Promise<boolean> {
    const creatorEmail = isExternal(person) ? (await jira.fetchEmails([accountId]))?.get(accountId) : undefined;
    return creatorEmail !== undefined && withoutPlusTag(toExternalId(creatorEmail)) === withoutPlusTag(person);
  }

  /** The requester of a portal request needs no access. */
  const requesterLacksAccess = async (
    approval: Approval,
    subject: Approval['subject'],
    { caller }: Write,
  ): Promise<boolean> => !isPortalRequest(approval) && operations.isShutOut(approval.requester, subject, caller);

  async function restartOne({ approval: id, reason }: EndInput, write: Write): Promise<ApiOutcome<ApprovalAnswer>> {
    const stored = await operations.findVisible(id, write.caller);
    const state = stored && (await write.caller.read(stored.state.subject));
    if (stored === undefined || state === undefined) return NO_APPROVAL;

    const onSubject = (await loadApprovals(state.subject)).map((record) => record.state);
    const idsOfThisRequest = successorIds(stored.state, write.commandId);
    const earlierAttempt = onSubject.find(
      (approval) => idsOfThisRequest.includes(approval.id) && approval.status === 'pending',
    );
    if (earlierAttempt !== undefined) return ok(await operations.refreshAndAnswer(earlierAttempt));
    // A script that restarts from an old ID would otherwise ask everyone twice.
    if (hasOpenSuccessor(stored.state, onSubject))
      return fail(409, ALREADY_RESTARTED.code, 'A newer approval of this kind is open. Restart that one instead.');
    if (await requesterLacksAccess(stored.state, state.subject, write)) return REQUESTER_SHUT_OUT;

    const result = await restart(
      deps,
      { stored, state, by: write.caller.accountId, request: write.commandId, reason },
      causeOf(write),
    );
    if (result.ok) return ok(await operations.refreshAndAnswer(result.value.state));
    return fail(409, toDocumentedCode(endpoints.restartApproval, result.error.code), result.error.message);
  }

  return { remind, reassign, restart: restartOne };
}

function hasOpenSuccessor(approval: Approval, onSubject: readonly Approval[]): boolean {
  const followUps = onSubject.filter(({ follows }) => follows === approval.id);
  return [...followUps, ...successorsOf(approval, onSubject)].some(({ status }) => status === 'pending');
}

/** The account that was found, or else the email address of a person who has none. */
function personOrAddress(found: ApiOutcome<AccountId>, identifier: string): PersonId | undefined {
  if (found.ok) return found.value;
  return found.error.code === 'person-unknown' && checkEmail('', identifier).length === 0
    ? toExternalId(identifier)
    : undefined;
}

const creatorOf = ({ caller }: Write) => ({ id: caller.accountId });

/** The seat of a deactivated approver is empty, but can still be reassigned. */
const isAwaitedIn = (step: Step, person: PersonId): boolean =>
  reassignableIn(step).includes(person) && !step.approvers.some(({ id, decision }) => id === person && decision);

function onlySeatOf(from: PersonId, { steps }: Approval): ApiOutcome<SeatRef> {
  const openSteps = [...steps.entries()].filter(([, { status }]) => status === 'open');
  const [firstIndex, secondIndex] = openSteps.flatMap(([index, step]) => (isAwaitedIn(step, from) ? [index] : []));
  if (secondIndex !== undefined) return SEVERAL_STEPS;
  if (firstIndex !== undefined) return ok({ from, step: firstIndex });
  const hasDecided = openSteps.some(([, step]) => currentApprovers(step).some(({ id }) => id === from));
  return refuse(endpoints.reassignApproval, hasDecided ? 'already-decided' : 'not-an-approver');
}

function whyNoStepIsOpen({ status, steps }: Approval): ApprovalRefusal {
  if (status !== 'pending') return 'approval-closed';
  return steps.some((step) => step.status === 'returned') ? 'step-returned' : 'step-not-open';
}

const NO_STEP = fail(400, 'invalid', 'step must be one of the approval’s steps, counting from 0', 'step');
const SEVERAL_STEPS = fail(400, 'ambiguous', 'Several open steps wait for this person. Send step.', 'step');

/** These replace the texts that address an approver. */
const MESSAGES: Partial<Record<ApprovalRefusal, string>> = {
  'step-not-open': 'The step isn’t open yet. Try again once its state is “open”.',
  'step-returned': 'Changes were requested, so the step waits until they are submitted.',
  'not-an-approver': 'This person isn’t an approver in an open step. Read the approval again.',
  'already-decided': 'This person has already decided.',
  'person-excluded': 'The step excludes this person, for example as the requester. Choose someone else.',
  'person-inactive': 'This account doesn’t exist or isn’t active. Choose someone else.',
  'person-without-access': 'This person can’t open the work item or page. Give them access, or choose someone else.',
};

const FIELDS: Partial<Record<ApprovalRefusal, string>> = {
  'not-an-approver': 'from',
  'already-decided': 'from',
  'already-asked': 'to',
  'decided-other-step': 'to',
  'person-excluded': 'to',
  'token-creator': 'to',
  'person-inactive': 'to',
  'person-without-access': 'to',
};

type EndpointWithConflicts = { readonly errors: { readonly 409: readonly string[] } };

const toDocumentedCode = ({ errors }: EndpointWithConflicts, code: string): string =>
  errors[409].includes(code) ? code : 'refused';

const refuse = (endpoint: EndpointWithConflicts, code: ApprovalRefusal): ApiOutcome<never> =>
  fail(
    409,
    toDocumentedCode(endpoint, code),
    MESSAGES[code] ?? refusalText(code, 'the work item or page'),
    FIELDS[code],
  );
