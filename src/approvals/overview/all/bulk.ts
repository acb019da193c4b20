import { createHash } from 'node:crypto';
import type { Clock } from '../../../base/ports';
import { isTimeUp } from '../../../base/runtime/time-left';
import type { AccountId, ApprovalId, PersonId } from '../../../base/shared/brand';
import { describeError, OutOfTimeError, PausedError } from '../../../base/shared/errors';
import { failureText } from '../../../base/shared/known-states';
import { lazily } from '../../../base/shared/lazily';
import { inParallelUpTo } from '../../../base/shared/parallel';
import { MAX_SINGLE_MESSAGES } from '../../../messaging/core/model';
import { describePause, type ReaderZoneDeps } from '../../../messaging/delivery/reader-zone';
import type { SubjectAccess } from '../../../site/subjects/access/access';
import type { ShownSubject } from '../../../site/subjects/core/model';
import type { Subjects } from '../../../site/subjects/subjects';
import type { Viewer } from '../../../site/subjects/viewer';
import type { ApprovalRefusal } from '../../core/command';
import type { Approval } from '../../core/model';
import { tryCommand } from '../../core/offers/try-command';
import { exclusionReason } from '../../core/steps/steps';
import { reassignableSeat } from '../../core/steps/vacancies';
import { stageOf } from '../../core/verdict/listing';
import { resolveCommandRole } from '../../process/read-fresh';
import type { Roles } from '../../process/roles';
import type { ApprovalUpkeep } from '../../process/upkeep';
import type { Approvals } from '../../store/approvals';
import type { StoredApproval } from '../../store/store';
import type { BulkResult } from './contract';
import { reassignCommands, remindCommands, type StepCommand, type Successor } from './offers';
import { toApprovalRow } from './row-view';
import { NOT_FOUND, type Skip, skipFor } from './skips';

export type BulkDeps = ReaderZoneDeps & {
  clock: Clock;
  correlation: string;
  approvals: Pick<Approvals, 'load'>;
  subjects: Pick<Subjects, 'readAsViewer'>;
  access: Pick<SubjectAccess, 'fetchAccess'>;
  upkeep: Pick<ApprovalUpkeep, 'handle'>;
  roles: Pick<Roles, 'fetchRole'>;
};

/** What to do to one approval. It becomes one command for each open step. */
type Action = {
  readonly approvalId: ApprovalId;
  readonly type: 'remind' | 'reassign';
  /** Part of the commands' IDs. It stays the same when a call is repeated, and differs between actions. */
  readonly name: string;
  /** The person who gets a seat. */
  readonly to?: AccountId;
  /** Set if there are so many actions that a person's messages are sent as one list. */
  readonly isBulk?: boolean;
  commandsOn(approval: Approval): readonly StepCommand[];
};

/** `refusal` is undefined if the command was applied, in this call or an earlier one. */
type Attempt = { readonly stored: StoredApproval; readonly step: number; readonly refusal?: ApprovalRefusal };

/** The 25 approvals of a call take three rounds. */
const MAX_CONCURRENT = 9;

/** Applies the panel's commands to many approvals, each with its own permissions. Create one instance per call. */
export function createBulkActions(deps: BulkDeps, viewer: Viewer, requestId: string) {
  const { clock, log, correlation, approvals, subjects, access, upkeep, roles } = deps;
  const { accountId: id } = viewer;

  async function run(action: Action): Promise<BulkResult> {
    const { approvalId } = action;
    const loaded = await approvals.load(approvalId);
    const isListed = loaded !== undefined && stageOf(loaded.state) !== 'unlisted';
    const shown = isListed ? await subjects.readAsViewer(loaded.state.subject, viewer.siteUrl) : undefined;
    if (loaded === undefined || shown === undefined) return { approvalId, outcome: 'skipped', ...NOT_FOUND };

    const attempts = await attemptOpenSteps(action, loaded, shown);
    const { state, commands } = attempts.at(-1)?.stored ?? loaded;
    const row = toApprovalRow(state, {
      subject: { ...shown.subject, version: shown.version },
      viewer: id,
      at: clock.now(),
    });
    // The record keeps the IDs of its commands, so a repeated call also sees what an earlier one did.
    const isDoneInAnyStep = commands.some((commandId) => commandId.startsWith(commandIdPrefixOf(action)));
    const isOwnRequest = id === state.requester;
    const skip = skipOf(action, state, attempts, isOwnRequest);
    if (!isDoneInAnyStep) return { approvalId, outcome: 'skipped', ...skip, row };
    // The new approver can be accepted in one step and refused in another.
    if (skip.because === 'other-person') return { approvalId, outcome: 'done', ...skip, row };
    return { approvalId, outcome: 'done', row };
  }

  const commandIdPrefixOf = ({ name }: Action): string => `list:${id}:${requestId}:${name}:`;

  /** Steps that run at the same time each get a command of their own. */
  async function attemptOpenSteps(action: Action, loaded: StoredApproval, { subject }: ShownSubject) {
    const lacksAccess = lazily(
      async () => action.to !== undefined && (await access.fetchAccess(subject, action.to)) === 'no',
    );

    /** Avoids reading the facts for a command that is sure to be refused. Checks the new approver last. */
    async function predictRefusal(approval: Approval, command: StepCommand): Promise<ApprovalRefusal | undefined> {
      const role = await resolveCommandRole(roles, approval, { command: { ...command, by: { id } }, present: subject });
      const refusal = tryCommand(approval, { ...command, by: { id, role } }, clock.now());
      // A viewer who may not fill a deactivated approver's seat gets `not-an-approver`, which would mislead them here.
      if (refusal === 'not-an-approver' && isEmptySeat(approval, command)) return 'not-allowed';
      if (refusal !== undefined) return refusal;
      return (await lacksAccess()) ? 'person-without-access' : undefined;
    }

    async function attempt(stored: StoredApproval, command: StepCommand): Promise<Attempt> {
      const { step } = command;
      const cause = {
        id: `${commandIdPrefixOf(action)}${step}`,
        correlation,
        isBulk: action.isBulk,
        // The subject was just read as the viewer, which proves that they can open it.
        proof: 'read-as-person',
        present: subject,
      } as const;
      if (stored.commands.includes(cause.id)) return { stored, step };
      const refusal = await predictRefusal(stored.state, command);
      if (refusal !== undefined) return { stored, step, refusal };
      const result = await upkeep.handle(stored, { ...command, by: { id } }, cause);
      if (result.ok) return { stored: result.value, step };
      return { stored: { ...stored, state: result.error.approval }, step, refusal: result.error.code };
    }

    const attempts: Attempt[] = [];
    for (const command of action.commandsOn(loaded.state)) {
      attempts.push(await attempt(attempts.at(-1)?.stored ?? loaded, command));
    }
    return attempts;
  }

  /** One approval's failure doesn't stop the others, or hide what was done to them. */
  async function runOrReport(action: Action): Promise<BulkResult> {
    if (isTimeUp(clock)) {
      const text = failureText(new OutOfTimeError(), 'Try again.', correlation);
      return { approvalId: action.approvalId, outcome: 'failed', text };
    }
    try {
      return await run(action);
    } catch (error) {
      log.warn('upkeep-failed', { record: action.approvalId, ...describeError(error) });
      const text =
        error instanceof PausedError
          ? await describePause(deps, id, error.until)
          : failureText(error, 'Try again.', correlation);
      return { approvalId: action.approvalId, outcome: 'failed', text };
    }
  }

  /** An approval that is listed twice gets only one result. */
  function runAll(actions: readonly Action[]): Promise<readonly BulkResult[]> {
    const byApproval = new Map(actions.map((action) => [action.approvalId, action]));
    const isBulk = actions.length > MAX_SINGLE_MESSAGES;
    return inParallelUpTo(MAX_CONCURRENT, [...byApproval.values()], (action) => runOrReport({ ...action, isBulk }));
  }

  return {
    remind: (ids: readonly ApprovalId[]) =>
      runAll(ids.map((approvalId) => ({ approvalId, type: 'remind', name: 'remind', commandsOn: remindCommands }))),

    /** The successor must have an active account. */
    reassign: (seats: readonly { approvalId: ApprovalId; from: PersonId }[], successor: Successor) =>
      runAll(
        seats.map(({ approvalId, from }) => ({
          approvalId,
          type: 'reassign',
          name: `reassign:${hashOf(`${from} ${successor.to}`)}`,
          to: successor.to,
          commandsOn: (approval) => reassignCommands(approval, from, successor),
        })),
      ),
  };
}

const isEmptySeat = ({ steps }: Approval, command: StepCommand): boolean =>
  command.type === 'reassign' &&
  steps.some((step, index) => index === command.step && reassignableSeat(step, command.from));

/** Records store command IDs, so an ID must not contain an external approver's address. */
const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 12);

/** The most informative refusal among an approval's steps. */
function skipOf({ type, to }: Action, approval: Approval, attempts: readonly Attempt[], isOwnRequest: boolean): Skip {
  const skips = attempts.flatMap(({ step: index, refusal }) => {
    const step = approval.steps[index];
    if (refusal === undefined || step === undefined) return [];
    const remindedAt = 'remindedAt' in step ? step.remindedAt : undefined;
    return skipFor(type, approval, {
      refusal,
      remindedAt,
      isOwnRequest,
      exclusion: to && exclusionReason(approval, step, to),
    });
  });
  return skips.find(({ because }) => because !== 'not-waiting') ?? skips[0] ?? skipFor(type, approval, {});
}
