import { err, ok } from '../../base/shared/result';
import { type ApiRoute, route } from '../../features/web-api/endpoint';
import { type ApiOutcome, fail, refusalIfMissingScope } from '../../features/web-api/outcome';
import { type ApiToken, toTokenUse } from '../../features/web-api/tokens';
import type { TokenVisibility } from '../../features/web-api/visibility';
import type { SubjectKey, SubjectState } from '../../site/subjects/core/model';
import type { Definitions } from '../definition/definitions';
import type { StoredApproval } from '../store/store';
import type { ApprovalAnswer, Comments } from './answers';
import { pageOfDefinitions } from './definitions';
import { approvalEndpoints as endpoints } from './endpoints';
import type { FilterInput, SubjectInput } from './inputs';
import type { ApprovalLister } from './listing';
import type { Management } from './management';
import type { Operations, ScriptCaller } from './operations';

type Deps = {
  operations: Operations;
  management: Management;
  listAcross: ApprovalLister;
  definitions: Pick<Definitions, 'list'>;
  loadComments: (stored: StoredApproval) => Promise<Comments>;
  visibility: TokenVisibility;
  /** Reads as the app. */
  read: (subject: SubjectKey) => Promise<SubjectState | undefined>;
};

/**
 * The web API for approvals. A token acts on behalf of the admin who created it, but it can never approve or reject.
 */
export function createApprovalsApi(deps: Deps): readonly ApiRoute[] {
  const { operations, management, listAcross, definitions, loadComments, visibility, read } = deps;

  function callerOf(token: ApiToken, maySee: ScriptCaller['maySee']): ScriptCaller {
    return {
      accountId: token.createdBy,
      token: toTokenUse(token),
      isAdmin: async () => true,
      maySee,
      async read(subject) {
        const state = await read(subject);
        return state !== undefined && (await maySee(state.subject)) ? state : undefined;
      },
    };
  }
  /** A write checks the access of the token's creator anew, whereas a read accepts a cached answer. */
  const callerForWrite = (token: ApiToken): ScriptCaller =>
    callerOf(token, (subject) => visibility.checkNow(token, subject));
  /** Only reads return comments, because a write's response is stored for repeated calls. */
  const callerForRead = (token: ApiToken): ScriptCaller => ({
    ...callerOf(token, async (subject) => (await visibility.checkCached(token, [subject])).includes(true)),
    loadComments: token.scopes.includes('approvals:comments') ? loadComments : undefined,
  });

  async function listAll(filter: FilterInput, token: ApiToken): ReturnType<ApprovalLister> {
    const refusal = refusalIfMissingScope('approvals:list', token);
    if (refusal === undefined) return listAcross(filter, token, callerForRead(token));
    // A call without any parameter has more likely forgotten its subject than the scope.
    return Object.keys(filter).length === 0 ? NO_SUBJECT : refusal;
  }

  async function listOnSubject(
    subject: SubjectInput,
    filter: FilterInput,
    token: ApiToken,
  ): ReturnType<ApprovalLister> {
    const field = subject.kind === 'page' ? 'page' : 'workItem';
    const [extraParameter] = Object.keys(filter);
    if (extraParameter !== undefined)
      return fail(400, 'invalid', `${extraParameter} must not be sent with ${field}`, extraParameter);
    const found = await operations.readFrom({ subject }, callerForRead(token));
    return found.ok ? ok({ approvals: found.value }) : err({ ...found.error, field });
  }

  return [
    route(endpoints.startApproval, async (input, { token, commandId }) =>
      toWriteOutcome(await operations.startFrom({ ...input, requestId: commandId }, callerForWrite(token))),
    ),
    route(endpoints.listApprovals, async ({ workItem, page, ...filter }, { token }) => {
      if (page !== undefined && workItem !== undefined)
        return fail(400, 'invalid', 'Send either workItem or page.', 'page');
      if (page !== undefined) return listOnSubject({ kind: 'page', id: page }, filter, token);
      return workItem === undefined
        ? listAll(filter, token)
        : listOnSubject({ kind: 'work-item', key: workItem }, filter, token);
    }),
    route(endpoints.readApproval, async ({ approval }, { token }) =>
      toApprovalBody(await operations.readOne(approval, callerForRead(token))),
    ),
    route(endpoints.cancelApproval, async (input, { token }) =>
      toWriteOutcome(await operations.cancelFrom(input, callerForWrite(token))),
    ),
    route(endpoints.requestApproval, async (input, { token, commandId }) =>
      toWriteOutcome(await operations.requestDirectly(input, callerForWrite(token), commandId)),
    ),
    route(endpoints.remindApprovers, async (input, { token, commandId }) => {
      const result = await management.remind(input, { caller: callerForWrite(token), commandId });
      return result.ok ? ok({ status: 'completed' as const, ...result.value }) : result;
    }),
    route(endpoints.reassignApproval, async (input, { token, commandId }) =>
      toWriteOutcome(await management.reassign(input, { caller: callerForWrite(token), commandId })),
    ),
    route(endpoints.restartApproval, async (input, { token, commandId }) =>
      toWriteOutcome(await management.restart(input, { caller: callerForWrite(token), commandId })),
    ),
    route(endpoints.listDefinitions, async ({ cursor }) => ok(pageOfDefinitions(await definitions.list(), cursor))),
  ];
}

const NO_SUBJECT = fail(
  400,
  'invalid',
  'Send either workItem or page. Listing all approvals needs the scope approvals:list.',
  'workItem',
);

const toApprovalBody = (outcome: ApiOutcome<ApprovalAnswer>): ApiOutcome<{ approval: ApprovalAnswer }> =>
  outcome.ok ? ok({ approval: outcome.value }) : outcome;

/** A write is only `accepted` while Baton still looks up the approvers of a step. */
function toWriteOutcome(
  outcome: ApiOutcome<ApprovalAnswer>,
): ApiOutcome<{ status: 'accepted' | 'completed'; approval: ApprovalAnswer }> {
  if (!outcome.ok) return outcome;
  const approval = outcome.value;
  const isResolving = approval.state === 'pending' && approval.steps.some(({ state }) => state === 'resolving');
  return ok({ status: isResolving ? 'accepted' : 'completed', approval });
}
