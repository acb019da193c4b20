import type { AccountId } from '../../base/shared/brand';
import { err, ok, type Result } from '../../base/shared/result';
import { fingerprintOf, fingerprintWithSameScheme } from '../../site/subjects/content/fingerprint';
import type { SubjectState } from '../../site/subjects/core/model';
import { start } from '../core/commands/start';
import type { Definition } from '../core/definition';
import { askedAgainBy, leavesNoApprover } from '../core/editors/asking-editors';
import { editMarkOf, hasRead, mayVouch } from '../core/editors/vouching';
import type { Approval } from '../core/model';
import { restartRefusal } from '../core/offers/restart-check';
import { type CarriedOver, carriedOver } from '../core/steps/chosen';
import { hasSharedTurn, restartedBy, turnRequestIdOf, withPeopleOf } from '../core/turns/next-request';
import { restartsOnce } from '../core/verdict/follow-up';
import type { RefusalReason } from '../notify/words/refusals';
import { itemOf } from '../notify/words/status';
import { type EditorPreviewDeps, previewEditors } from '../process/editors/starting-editors';
import { resolveCommandRole } from '../process/read-fresh';
import { checkRestart, chooseRestartDueDate, type RequestDeps } from '../process/request';
import type { Roles } from '../process/roles';
import type { ApprovalUpkeep } from '../process/upkeep';
import { type Approvals, approvalId, type StartRequest } from '../store/approvals';
import type { StoredApproval } from '../store/store';
import { refusedText } from '../views/words';

/**
 * A restart replaces an approval with a new one, its successor. The successor's ID derives from a request ID, so calls
 * that use the same request ID start only one approval between them.
 */

export type RestartCause = Parameters<ApprovalUpkeep['handle']>[2];

export type RestartDeps = RequestDeps &
  EditorPreviewDeps & {
    approvals: Pick<Approvals, 'addImpliedWatch' | 'findStartRefusal'>;
    roles: Pick<Roles, 'fetchRole'>;
    upkeep: Pick<ApprovalUpkeep, 'handle' | 'recheckStart'>;
  };

/** `message` is ready to show. */
type RestartRefusal = { readonly code: string; readonly message: string };

type Restart = {
  readonly stored: StoredApproval;
  readonly state: SubjectState;
  readonly by: AccountId;
  /** The caller's idempotency key. */
  readonly request: string;
  readonly reason?: string;
  /** The edits that the caller had in view. Missing unless they ask in person. */
  readonly editMark?: string;
};

export const ALREADY_RESTARTED: RestartRefusal = {
  code: 'already-restarted',
  message: 'A newer request has already replaced this one. Use the newest one, or request a new approval.',
};

const editedAgain = ({ subject }: Approval): RestartRefusal => ({
  code: 'content-changed',
  message: `The ${itemOf(subject)} was edited again. Read the latest changes under Approvals, then request approval there.`,
});

const onlyInPerson = ({ subject }: Approval): RestartRefusal => ({
  code: 'no-approver-left',
  message: `An approver edited the ${itemOf(subject)}. Read the changes under Approvals, then request approval there.`,
});

/** Cancels the running approval and starts a new one with the current definition. */
export async function restart(
  deps: RestartDeps,
  { stored, state, by, request, reason, editMark }: Restart,
  cause: RestartCause,
): Promise<Result<StoredApproval, RestartRefusal>> {
  const { approvals, clock } = deps;
  const approval = stored.state;
  const nextRequester = restartedBy(approval, by, hasSeenEdits(approval, state, editMark));
  const { requester } = nextRequester;
  const refuse = (code: RefusalReason) => err({ code, message: refusedText(code, state.subject.kind) });
  const cancellation = { type: 'cancel', by: { id: by }, reason: 'restarted', comment: reason } as const;
  const role = await resolveCommandRole(deps.roles, approval, { ...cause, command: cancellation });
  const { requestId, successor } = await findSuccessor(deps, approval, request);
  // A repeated call skips the permission check, because an editor loses the right to restart by using it.
  const isRepeated = successor?.state.restart?.by === by;
  if (!isRepeated && restartRefusal(approval, { id: by, role }) === 'not-the-requester')
    return refuse('not-the-requester');
  if (successor) return successor.state.status === 'pending' ? ok(successor) : err(ALREADY_RESTARTED);
  const vouchingRefusal = refusalToVouch(approval, { by, editMark }, cause);
  if (vouchingRefusal !== undefined) return err(vouchingRefusal);

  const failedRequest = await loadFailedRequest(deps, approval);
  const checked = await checkRestart(deps, withPeopleOf(failedRequest, approval), state, nextRequester);
  // After a refusal, the button gives way to advice on every surface.
  if (!checked.ok) {
    await deps.upkeep.recheckStart(stored, state);
    return err({ code: 'cannot-restart', message: checked.error });
  }
  const { definition, carried } = checked.value;

  // Check this first, so that the running approval isn't canceled if the new one would be refused.
  const coRequesters = await checkStart(deps, definition, { ...carried, state, requester, requestId }, by);
  if (!coRequesters.ok) {
    await deps.upkeep.recheckStart(stored, state);
    return refuse(coRequesters.error);
  }
  const closed = approval.status === 'pending' ? await deps.upkeep.handle(stored, cancellation, cause) : ok(stored);
  if (!closed.ok) return refuse(closed.error.code);
  // Cancelling applies any waiting clicks first, and one of them may be an objection.
  const { objectors } = carriedOver(withPeopleOf(failedRequest, closed.value.state), definition, clock.now());

  const { correlation, token } = cause;
  // A script gets no date that it didn't ask for.
  const due = await chooseRestartDueDate(approval, carried, { now: clock.now(), renews: token === undefined });
  const begun = await approvals.begin(
    definition,
    {
      ...carried,
      ...coRequesters.value,
      objectors,
      due,
      restart: { by, reason: reason || undefined },
      state,
      requester,
      requestId,
      token,
      isScripted: token !== undefined,
    },
    correlation,
  );
  return begun.ok ? begun : refuse(begun.error);
}

/** No one vouches for an edit that Baton has missed. If that leaves the new approval stuck, its notice shows the edit. */
const hasSeenEdits = (approval: Approval, { content }: SubjectState, editMark: string | undefined): boolean =>
  editMark === editMarkOf(approval) &&
  hasRead(approval, fingerprintWithSameScheme(approval.basis, content, approval.terms.changes));

/** A person vouches only for what they have in view, and a script for nothing. */
function refusalToVouch(
  approval: Approval,
  { by, editMark }: Pick<Restart, 'by' | 'editMark'>,
  { token }: RestartCause,
): RestartRefusal | undefined {
  if (!mayVouch(approval, by)) return undefined;
  // A script may restart an open request, whose editors stay excluded.
  if (token !== undefined) return approval.status === 'pending' ? undefined : onlyInPerson(approval);
  return editMark === undefined || editMark === editMarkOf(approval) ? undefined : editedAgain(approval);
}

/**
 * Tries the start. If it is in someone else's name, also finds the editors who count as its requesters. That takes a
 * look at the subject's history, because Baton may have missed an edit.
 */
async function checkStart(
  deps: RestartDeps,
  definition: Definition,
  { state, requestId, ...request }: CarriedOver & Pick<StartRequest, 'state' | 'requester' | 'requestId'>,
  by: AccountId,
): Promise<Result<Pick<Approval, 'formerRequesters' | 'firstRequester' | 'passiveEditors'>, RefusalReason>> {
  const id = approvalId(state.subject, definition, requestId);
  const watching = await deps.approvals.addImpliedWatch(definition, state);
  const basis = fingerprintOf(state.content, watching.terms.changes);
  const started = start(watching, { ...state, ...request, id, basis, automatic: false }, deps.clock.now());
  if (!started.ok) return started;
  const refusal = await deps.approvals.findStartRefusal(definition, state.subject);
  if (refusal !== undefined) return err(refusal);
  const isPassiveEditor = request.passiveEditors?.some((editor) => editor.id === by);
  if (by === request.requester && !isPassiveEditor) return ok({});

  const preview = await previewEditors(deps, started.value.next, state);
  // The preview already counts its editors as requesters, but it is this restart that would exclude them.
  if (leavesNoApprover({ ...preview, formerRequesters: request.formerRequesters }, by)) return err('no-approver-left');
  const { formerRequesters, firstRequester, passiveEditors } = askedAgainBy(preview, by);
  return ok({ formerRequesters, firstRequester, passiveEditors });
}

/** A direct request can be restarted only once, so its request ID is the same for every call. */
const ownRequestIdOf = (former: Approval, request: string): string =>
  restartsOnce(former) ? `restart:${former.id}` : `restart:${former.id}:${request}`;

/** The possible IDs of the approval that this call starts in place of `former`. */
export const successorIds = (former: Approval, request: string): readonly Approval['id'][] =>
  [ownRequestIdOf(former, request), turnRequestIdOf(former)].map((requestId) =>
    approvalId(former.subject, former.definition, requestId),
  );

/**
 * Chooses the request ID. If other calls share that ID, also loads the successor that one of them has started.
 * - Usually, each call has its own ID, made from its idempotency key.
 * - After an edit, several people and Baton itself may each request approval again. They share the ID of that turn, so
 *   if Ana and Ben both do, only one approval starts. Once that has closed, a call can start another with its own ID.
 * - A direct request (`restartsOnce`) has one ID for all calls, and only a later shared turn gives it a new one. The
 *   successor is returned even if it has closed, so that the call is refused.
 */
async function findSuccessor(
  { approvals }: RestartDeps,
  former: Approval,
  request: string,
): Promise<{ readonly requestId: string; readonly successor?: StoredApproval }> {
  const load = (requestId: string) => approvals.load(approvalId(former.subject, former.definition, requestId));
  const ownRequestId = ownRequestIdOf(former, request);
  // A later turn to request approval begins after a failed request, or when a suspended approval resumes.
  const isFirstTurn = former.edited?.after === undefined && former.resumedAt === undefined;
  if (restartsOnce(former) && isFirstTurn) return { requestId: ownRequestId, successor: await load(ownRequestId) };
  if (!hasSharedTurn(former)) {
    const successor = restartsOnce(former) ? await load(ownRequestId) : undefined;
    return { requestId: ownRequestId, successor };
  }

  const requestId = turnRequestIdOf(former);
  const successor = await load(requestId);
  const mayStartAnother = successor !== undefined && successor.state.status !== 'pending' && !restartsOnce(former);
  return mayStartAnother ? { requestId: ownRequestId } : { requestId, successor };
}

/** The last request after this approval, if it didn't pass. The successor takes over its approvers and objectors. */
const loadFailedRequest = async ({ approvals }: RestartDeps, { listing }: Approval): Promise<Approval | undefined> =>
  listing?.failed && (await approvals.load(listing.failed.id))?.state;
