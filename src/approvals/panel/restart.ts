import type { AccountId } from '../../base/shared/brand';
import { err, ok, type Result } from '../../base/shared/result';
import type { SubjectState } from '../../site/subjects/core/model';
import { may } from '../core/authority';
import { start } from '../core/commands/start';
import type { Approval } from '../core/model';
import { carriedOver } from '../core/steps/chosen';
import { hasSharedTurn, restartedBy, turnRequestIdOf, withPeopleOf } from '../core/turns/next-request';
import { restartsOnce } from '../core/verdict/follow-up';
import type { RefusalReason } from '../notify/words/refusals';
import { resolveCommandRole } from '../process/read-fresh';
import { checkRestart, type RequestDeps } from '../process/request';
import type { Roles } from '../process/roles';
import type { ApprovalUpkeep } from '../process/upkeep';
import { type Approvals, approvalId } from '../store/approvals';
import type { StoredApproval } from '../store/store';
import { refusedText } from '../views/words';

export type RestartCause = Parameters<ApprovalUpkeep['handle']>[2];

export type RestartDeps = RequestDeps & {
  approvals: Pick<Approvals, 'findStartRefusal'>;
  roles: Pick<Roles, 'fetchRole'>;
  upkeep: Pick<ApprovalUpkeep, 'handle'>;
};

/** `message` is ready to show. */
type RestartRefusal = { readonly code: string; readonly message: string };

type Restart = {
  readonly stored: StoredApproval;
  readonly state: SubjectState;
  readonly by: AccountId;
  readonly request: string;
  readonly reason?: string;
};

export const ALREADY_RESTARTED: RestartRefusal = {
  code: 'already-restarted',
  message: 'This request was already restarted. Restart the newest one, or request a new approval.',
};

const requestIdOf = (former: Approval, request: string): string =>
  restartsOnce(former) ? `restart:${former.id}` : `restart:${former.id}:${request}`;

/** The IDs that the approval can have which this request starts in place of `former`. */
export const successorIds = (former: Approval, request: string): readonly Approval['id'][] =>
  [requestIdOf(former, request), turnRequestIdOf(former)].map((each) =>
    approvalId(former.subject, former.definition, each),
  );

/** The ID to request with, and the approval that it has started if it can be used only once. */
async function findSuccessor(
  { approvals }: RestartDeps,
  former: Approval,
  request: string,
): Promise<{ readonly requestId: string; readonly successor?: StoredApproval }> {
  const load = (requestId: string) => approvals.load(approvalId(former.subject, former.definition, requestId));
  const own = requestIdOf(former, request);
  const isFirstTurn = former.edited?.after === undefined && former.resumedAt === undefined;
  if (restartsOnce(former) && isFirstTurn) return { requestId: own, successor: await load(own) };
  if (!hasSharedTurn(former)) return { requestId: own, successor: restartsOnce(former) ? await load(own) : undefined };

  const requestId = turnRequestIdOf(former);
  const successor = await load(requestId);
  const mayStartAnother = successor !== undefined && successor.state.status !== 'pending' && !restartsOnce(former);
  return mayStartAnother ? { requestId: own } : { requestId, successor };
}

const loadFailedRequest = async ({ approvals }: RestartDeps, { listing }: Approval): Promise<Approval | undefined> =>
  listing?.failed && (await approvals.load(listing.failed.id))?.state;

/** Cancels the running approval and starts a new one with the current definition. */
export async function restart(
  deps: RestartDeps,
  { stored, state, by, request, reason }: Restart,
  command: RestartCause,
): Promise<Result<StoredApproval, RestartRefusal>> {
  const { approvals, clock } = deps;
  const approval = stored.state;
  const { id: follows, basis } = approval;
  const next = restartedBy(approval, by);
  const { requester } = next;
  const refuse = (code: RefusalReason) => err({ code, message: refusedText(code, state.subject.kind) });
  const cancellation = { type: 'cancel', by: { id: by }, reason: 'restarted', comment: reason } as const;
  const role = await resolveCommandRole(deps.roles, approval, { ...command, command: cancellation });
  const { requestId, successor } = await findSuccessor(deps, approval, request);
  // An editor's right ends with their own request, which they may send twice.
  const isRepeated = successor?.state.restart?.by === by;
  if (!isRepeated && !may(approval, { id: by, role }, 'restart')) return refuse('not-the-requester');
  if (successor) return successor.state.status === 'pending' ? ok(successor) : err(ALREADY_RESTARTED);

  const failed = await loadFailedRequest(deps, approval);
  const checked = await checkRestart(deps, withPeopleOf(failed, approval), state, next);
  if (!checked.ok) return err({ code: 'cannot-restart', message: checked.error });
  const { definition, carried } = checked.value;

  // Check these first, so that the running approval isn't canceled if the new one would be refused.
  const tried = start(
    definition,
    { ...state, ...carried, id: follows, basis, requester, automatic: false },
    clock.now(),
  );
  if (!tried.ok) return refuse(tried.error);
  const refusal = await approvals.findStartRefusal(definition, state.subject);
  if (refusal !== undefined) return refuse(refusal);
  const closed = approval.status === 'pending' ? await deps.upkeep.handle(stored, cancellation, command) : ok(stored);
  if (!closed.ok) return refuse(closed.error.code);
  // Cancelling applies any waiting clicks first, and one of them may be an objection.
  const { objectors } = carriedOver(withPeopleOf(failed, closed.value.state), definition, clock.now());

  const { correlation, token } = command;
  const begun = await approvals.begin(
    definition,
    { ...carried, objectors, restart: { by, reason: reason || undefined }, state, requester, requestId, token },
    correlation,
  );
  return begun.ok ? begun : refuse(begun.error);
}
