import * as z from 'zod/mini';
import { type AccountId, toAccountId, toDefinitionId } from '../../base/shared/brand';
import { isSameName } from '../../base/shared/names';
import type { ApiOutcome } from '../../features/web-api/outcome';
import { textOrNumber } from '../../features/web-api/shapes';
import type { SubjectKey, SubjectState } from '../../site/subjects/core/model';
import { isDirect } from '../core/direct';
import type { ApprovalAnswer } from './answers';
import type { Operations, ScriptCaller } from './operations';

/** The output that later steps of an automation rule can use. */
type ActionOutput = {
  readonly approvalId: string;
  readonly state: string;
  readonly definition: string;
  readonly holds: boolean;
  readonly verdict: string;
  readonly outdated: boolean;
  readonly changed: boolean;
  readonly byRule: boolean;
};
/** Errors stop the rule and appear in its audit log. */
type ActionAnswer = ActionOutput | { readonly errors: readonly { readonly message: string }[] };

type Deps = {
  operations: Operations;
  /** Reads as the person whose connection the rule uses. */
  read: (subject: SubjectKey) => Promise<SubjectState | undefined>;
  isAdmin: () => Promise<boolean>;
  correlation: string;
};

/** An empty field arrives as an empty string or not at all. */
const optionalText = z.pipe(
  z.nullish(textOrNumber()),
  z.transform((text) => (text === null || text === undefined || text.trim() === '' ? undefined : text.trim())),
);
const inputs = z.object({
  definition: optionalText,
  workItemKey: optionalText,
  pageId: optionalText,
  approvalId: optionalText,
  requester: optionalText,
  requestId: optionalText,
  note: optionalText,
  reason: optionalText,
});
type Inputs = z.infer<typeof inputs>;

/**
 * Actions for Atlassian Automation. The inputs come from the payload, and the acting person comes from the context.
 * https://developer.atlassian.com/platform/forge/manifest-reference/modules/automation-action/
 */
export function createActions({ operations, read, isAdmin, correlation }: Deps) {
  const action =
    (work: (fields: Inputs, caller: ScriptCaller) => Promise<ActionAnswer>) =>
    async (payload: unknown, accountId: string | undefined): Promise<ActionAnswer> => {
      if (accountId === undefined) return errors('Choose a connection for this action: it acts as a person.');
      const parsed = inputs.safeParse(payload);
      if (!parsed.success) return errors('The inputs of this action cannot be read. Open its form and save it again.');
      return work(parsed.data, callerOf(toAccountId(accountId)));
    };

  const maySee: ScriptCaller['maySee'] = async (subject) => (await read(subject)) !== undefined;
  const callerOf = (accountId: AccountId): ScriptCaller => ({
    accountId,
    isAdmin,
    maySee,
    read,
    proof: 'read-as-person',
  });

  async function start(fields: Inputs, caller: ScriptCaller): Promise<ActionAnswer> {
    const { definition, requester, note, requestId = correlation } = fields;
    const input = {
      definition,
      subject: subjectOf(fields),
      requestId,
      requester,
      note,
    };
    const started = await operations.startFrom(input, caller);
    return !started.ok && started.error.code === 'approvers-missing' ? errors(NEEDS_PEOPLE) : toAnswer(started);
  }

  const cancel = async ({ approvalId, reason }: Inputs, caller: ScriptCaller): Promise<ActionAnswer> =>
    toAnswer(await operations.cancelFrom({ approval: approvalId, reason }, caller));

  /** Returns the newest running approval or, if none is running, the newest one overall. */
  async function readNewest(fields: Inputs, caller: ScriptCaller): Promise<ActionAnswer> {
    const { approvalId, definition } = fields;
    const input = approvalId === undefined ? { subject: subjectOf(fields) } : { approval: approvalId };
    const found = await operations.readFrom(input, caller);
    if (!found.ok) return errors(found.error.message);
    const matching =
      definition === undefined
        ? preferDefinitions(found.value)
        : found.value.filter((approval) => hasDefinition(approval, definition));
    const chosen = matching.find(({ state }) => state === 'pending') ?? matching[0];
    return chosen === undefined ? errors('There is no such approval here.') : toOutput(chosen);
  }

  return { start: action(start), cancel: action(cancel), read: action(readNewest) };
}

const NEEDS_PEOPLE = 'This definition asks people chosen by the requester, so a rule can’t start it. Use another one.';

/** A direct request matches only by ID, so that it can't pass for a definition that has the same name. */
const hasDefinition = (approval: ApprovalAnswer, wanted: string) =>
  approval.definition.id === wanted || (isByDefinition(approval) && isSameName(approval.definition.name, wanted));

const isByDefinition = ({ definition }: ApprovalAnswer): boolean => !isDirect({ id: toDefinitionId(definition.id) });

/** A requester picks the approvers of a direct request, so it answers for a subject only if no definition was used. */
const preferDefinitions = (approvals: readonly ApprovalAnswer[]): readonly ApprovalAnswer[] =>
  approvals.some(isByDefinition) ? approvals.filter(isByDefinition) : approvals;

const subjectOf = ({ workItemKey, pageId }: Inputs) =>
  pageId === undefined ? { kind: 'work-item', key: workItemKey } : { kind: 'page', id: pageId };

const toAnswer = (outcome: ApiOutcome<ApprovalAnswer>): ActionAnswer =>
  outcome.ok ? toOutput(outcome.value) : errors(outcome.error.message);

/** The output has no `final`, so an approval that can still be undone is reported as pending, as in JQL. */
const toOutput = ({
  approval,
  state,
  final,
  definition,
  holds,
  verdict,
  outdated,
  changed,
  byRule,
}: ApprovalAnswer): ActionOutput => ({
  approvalId: approval,
  state: state === 'approved' && !final ? 'pending' : state,
  definition: definition.name,
  holds,
  verdict: verdict.state,
  outdated,
  changed,
  byRule,
});

const errors = (message: string): ActionAnswer => ({ errors: [{ message }] });
