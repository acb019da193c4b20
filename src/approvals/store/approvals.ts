import { createHash, createHmac } from 'node:crypto';
import type { Ports } from '../../base/ports';
import { type CommandId, correlationAfter, createRecords } from '../../base/runtime/record';
import { storeClick } from '../../base/runtime/stored-clicks';
import type { ClickedRow } from '../../base/runtime/submission';
import { taskBody } from '../../base/runtime/task';
import { noteOnReceipt } from '../../base/runtime/tracing';
import { type AccountId, type ApprovalId, type Instant, toApprovalId } from '../../base/shared/brand';
import { MAX_DELAY_SECONDS } from '../../base/shared/durations';
import { describeError } from '../../base/shared/errors';
import { err, ok, type Result } from '../../base/shared/result';
import { type Subject, type SubjectKey, type SubjectState, subjectRef } from '../../site/subjects/core/model';
import type { MarkMissing } from '../../site/subjects/fields/missing-fields';
import type { ApprovalCommand, ApprovalRefusal } from '../core/command';
import type { NewApproval, StartRefusal } from '../core/commands/start';
import type { OpenedLink } from '../core/deadlines/opened-links';
import type { DecisionAttempt } from '../core/deadlines/silence';
import type { Definition } from '../core/definition';
import type { Approval, CommandCaller, StartObstacle } from '../core/model';
import type { ApprovalClick } from '../core/person-command';
import type { CarriedOver } from '../core/steps/chosen';
import { refusalEvent, submit } from '../core/submit';
import type { Definitions } from '../definition/definitions';
import type { Confinement } from '../definition/space/confinement';
import { approvalCodec, createApprovalQueries, type StoredApproval } from './store';
import type { SubjectIndex } from './subject-index';
import type { readTask } from './tasks';

/**
 * Starts approvals and stores clicks, both of which are safe to repeat. Nothing here applies a decision: only `process`
 * does, after it has read fresh facts. A click loads this file while Slack is waiting, so code that a click doesn't
 * need is imported where it is used.
 */

type Deps = Pick<Ports, 'store' | 'clock' | 'queue' | 'log' | 'isLicensed' | 'correlation' | 'wait'> & {
  subjectIndex: Pick<SubjectIndex, 'register' | 'load'>;
  baselines: { initialize(approval: Approval, state: SubjectState): Promise<Approval> };
  markMissing: MarkMissing;
  linkKey: { load(): Promise<string> };
  definitions: Pick<Definitions, 'addShownIds'>;
  confinement: Pick<Confinement, 'findStartRefusal'>;
};

/** Repeating a request with the same `requestId` returns the same approval. */
export type StartRequest = CarriedOver & {
  readonly state: SubjectState;
  readonly requester: AccountId;
  readonly requestId: string;
  readonly automatic?: boolean;
  /** The admin whose run over a space's existing pages starts the approval. */
  readonly runBy?: AccountId;
  readonly isBulk?: CommandId['isBulk'];
  /** The person or app whose change started the approval. */
  readonly changedBy?: AccountId;
  readonly token?: CommandId['token'];
  /** Set if an automation rule or a script asks in the requester's name. */
  readonly isScripted?: boolean;
};

/** Internal commands that need no fresh facts and can't approve anything. */
type InternalCommand =
  | Extract<ApprovalCommand, { type: 'plan-prompts' | 'note-requester' | 'note-renewal-attempt' | 'stop-loop' }>
  | Extract<ApprovalCommand, { type: 'end-edit-renewal' | 'suspend' }>
  | Extract<ApprovalCommand, { type: 'note-closed'; archive: string }>
  /** Only for a closed approval that isn't approved, and whose subject is back. */
  | { readonly type: 'note-access'; readonly isReadable: true }
  | {
      readonly type: 'cancel';
      readonly by: { readonly type: 'system' };
      readonly reason: 'subject-deleted' | 'overruled' | 'edit-undone';
    }
  | { readonly type: 'cancel'; readonly by: CommandCaller; readonly reason: 'subject-deleted' };

/** `approval` is the state that the click was checked against. */
type SubmitResult = {
  readonly approval: StoredApproval['state'];
  readonly refusal?: ApprovalRefusal;
  readonly isRepeated?: true;
  /** An earlier click that was still waiting for its check, and that this one replaces. */
  readonly replaced?: ApprovalClick;
  /** Set if the click only undid `replaced`, which leaves nothing to check. */
  readonly isDone?: boolean;
};

export function createApprovals(deps: Deps) {
  const { store, clock, queue, log, isLicensed, subjectIndex } = deps;
  const records = createRecords({ store, clock, codec: approvalCodec });

  /** Creates the approval and queues its relay, which asks the approvers. */
  async function begin(
    saved: Definition,
    { state, requestId, automatic = false, token, isBulk, ...requestDetails }: StartRequest,
    correlation: string,
  ): Promise<Result<StoredApproval, StartRefusal>> {
    const { fingerprintOf } = await import('../../site/subjects/content/fingerprint');
    const { start } = await import('../core/commands/start');
    const { meetsRule } = await import('../core/rule/evidence');
    const definition = await addImpliedWatch(await addShownIds(saved, state), state);
    const { subject, facts, content } = await deps.markMissing(state, definition);
    const id = approvalId(subject, definition, requestId);
    const basis = fingerprintOf(content, definition.terms.changes);
    const { isClosed, archive, owner, creator, involved } = state;
    const about = { subject, facts, content, isClosed, archive, owner, creator, involved };
    const input = { ...requestDetails, ...about, id, basis, automatic };
    const started = start(definition, input, clock.now());
    if (!started.ok) return started;
    const refusal = await findStartRefusal(definition, subject);
    // A refusal only stops a new approval. A repeated request still gets the one that it started.
    if (refusal !== undefined && (await records.load(id)) === undefined) return err(refusal);

    const first = meetsRule(definition.terms, facts) ? await startWithRule(definition, input) : started;
    if (!first.ok) return first;
    const next = await deps.baselines.initialize(first.value.next, state);
    // The index comes first, so that a crash can't leave an approval that its subject doesn't list.
    await subjectIndex.register(subject, id);
    const { stored, repeated } = await records.create(
      id,
      { id: requestId, correlation, token, isBulk },
      { ...first.value, next },
    );
    await queueRelay(id);
    if (repeated) noteOnReceipt({ outcome: 'duplicate' });
    return ok(stored);
  }

  /** Lists the approval first, so that it finds every start that came before it, and every later start finds it. */
  async function startWithRule(definition: Definition, input: NewApproval) {
    const { start } = await import('../core/commands/start');
    const { loadAfterEarlierStarts } = await import('./racing-starts');
    await subjectIndex.register(input.subject, input.id);
    const queries = createApprovalQueries(store);
    const onSubject = await loadAfterEarlierStarts({ ...deps, queries }, input.subject, input.id);
    return start(definition, { ...input, onSubject }, clock.now());
  }

  /** Anyone can be asked from outside later, so every work item gets a salt. A page has no fields to hide. */
  async function addImpliedWatch(definition: Definition, state: SubjectState): Promise<Definition> {
    const { withImpliedWatch } = await import('../core/content/watch-policy');
    const salt = state.subject.kind === 'page' ? undefined : await loadSalt(state.subject);
    return withImpliedWatch(definition, state, salt);
  }

  /** The same for all approvals of a work item, so that their digests can be compared. */
  async function loadSalt({ id }: Subject): Promise<string> {
    return createHmac('sha256', await deps.linkKey.load())
      .update(`baton-salt:${id}`)
      .digest('base64url');
  }

  /** Keeps the ID of a named value that the work item has, so that the condition survives the value's rename. */
  async function addShownIds(definition: Definition, { facts }: SubjectState): Promise<Definition> {
    const { withShownIds } = await import('../../site/subjects/core/naming');
    const { mapDefinitionIds } = await import('../core/definition-ids');
    const completed = withShownIds(definition, mapDefinitionIds, [facts]);
    if (completed !== undefined) await deps.definitions.addShownIds(definition.id, facts);
    return completed ?? definition;
  }

  /** Every start needs a license. A definition that belongs to a space must also stay within that space's limits. */
  async function findStartRefusal(definition: Definition, subject: Subject): Promise<StartRefusal | undefined> {
    if (!(await isLicensed())) return 'not-licensed';
    if (definition.space === undefined) return undefined;
    return deps.confinement.findStartRefusal(definition, subject);
  }

  /** Stores a click. The caller queues its check. */
  async function submitClick(loaded: StoredApproval, click: ApprovalClick, attempts?: number): Promise<SubmitResult> {
    const result = await storeClick({ records, clock }, loaded, { click, attempts, admit: admitClick(click) });
    const { state: approval } = result;
    switch (result.status) {
      case 'repeated':
        return { approval, isRepeated: true };
      case 'refused':
        return { approval, refusal: result.refusal };
      case 'full':
        return { approval, refusal: 'too-many-clicks' };
      case 'stored':
        return { approval, replaced: result.admitted.replaced, isDone: !result.admitted.submitted.includes(click) };
    }
  }

  /** Applies an internal command, without queuing the relay. Returns the record unchanged if there is nothing to do. */
  async function note(
    stored: StoredApproval,
    command: InternalCommand,
    id = `${command.type}:${stored.version}`,
  ): Promise<StoredApproval> {
    const { decide } = await import('../core/decide');
    const cause = { id, correlation: correlationAfter(stored, deps.correlation) };
    const applied = await records.change(stored.id, cause, (state, now) => decide(state, command, now), {
      current: stored,
    });
    return applied?.ok ? applied.value.stored : stored;
  }

  /**
   * Records a decision that was refused before it was stored, so that silence doesn't pass the step. The next sweep
   * updates its requests.
   */
  async function noteRefused(stored: StoredApproval, attempt: DecisionAttempt, receivedAt: Instant): Promise<void> {
    const { refuseObjection } = await import('../core/deadlines/silence');
    const cause = { id: `objection:${attempt.by}:${receivedAt}`, correlation: deps.correlation };
    const noteIfNew = (state: Approval) => {
      const noted = refuseObjection(state, attempt, receivedAt);
      return noted.next === state ? err('unchanged') : ok(noted);
    };
    await records.change(stored.id, cause, noteIfNew, { current: stored });
  }

  /** Records why a new request would be refused, or that it no longer would, and has the messages updated. */
  async function noteStartObstacle(
    stored: StoredApproval,
    obstacle: StartObstacle | undefined,
  ): Promise<StoredApproval> {
    const { changeStartObstacle } = await import('../core/turns/sync-turns');
    const noted = await records.retryUntilSaved(stored, async (current) => {
      if (current.state.startObstacle === obstacle) return current;
      const cause = { correlation: correlationAfter(current, deps.correlation) };
      return records.save(
        current,
        [{ ...changeStartObstacle(current.state, obstacle, clock.now()), cause }],
        clock.now(),
      );
    });
    if (noted !== stored && noted.outbox.length > 0) await queueRelay(stored.state.id);
    return noted;
  }

  /** Records that an external approver has opened their link, if a deadline may take their silence for consent. */
  async function noteOpened(stored: StoredApproval, link: OpenedLink): Promise<StoredApproval> {
    const { noteOpenedLink } = await import('../core/deadlines/opened-links');
    return records.retryUntilSaved(stored, async (current) => {
      const state = noteOpenedLink(current.state, link, clock.now());
      return state === current.state ? current : records.save({ ...current, state }, [], clock.now());
    });
  }

  /** A failure is only logged: the change is already stored, and the next sweep relays it. */
  async function queueRelay(id: ApprovalId, at?: Instant): Promise<void> {
    const delaySeconds = at && Math.min(MAX_DELAY_SECONDS, Math.ceil((at - clock.now()) / 1_000));
    try {
      await queue.push('relay', { id }, delaySeconds);
    } catch (error) {
      log.warn('relay-not-queued', { record: id, ...describeError(error) });
    }
  }

  /** Makes approvals reread their subject. A failure is only logged, because the caller already has its answer. */
  async function queueRead(ids: readonly ApprovalId[]): Promise<void> {
    if (ids.length === 0) return;
    try {
      await queue.push('commands', taskBody<typeof readTask>({ type: 'read-subject', approvals: [...ids] }));
    } catch (error) {
      log.warn('upkeep-failed', { record: ids[0], ...describeError(error) });
    }
  }

  return {
    queueRead,
    begin,
    addImpliedWatch,
    findStartRefusal,
    submit: submitClick,
    /**
     * Queues the relay for a stored click. Unlike `queueRelay`, it names the clicked message, and throws on failure.
     */
    queueCheck: (id: ApprovalId, clicked?: ClickedRow): Promise<void> => queue.push('relay', { id, clicked }),
    note,
    noteRefused,
    noteOpened,
    noteStartObstacle,
    queueRelay,
    records,
    load: records.load,
  };
}

/** Tells `storeClick` whether a click may join the waiting ones, and which clicks leave that list. */
const admitClick = (click: ApprovalClick) => (approval: StoredApproval['state'], waiting: readonly ApprovalClick[]) => {
  const result = submit(approval, waiting, click);
  if (!result.ok) return result;
  const { submitted, replaced } = result.value;
  // The replaced click leaves the waiting list, and so does an undo whose only effect was to cancel that click.
  const removedClicks = [...waiting, click].filter((candidate) => !submitted.includes(candidate));
  const changes = removedClicks.map((cause) => ({
    next: approval,
    events: cause === replaced ? [refusalEvent(cause, 'replaced')] : [],
    cause,
  }));
  return ok({ submitted, changes, replaced });
};

const ID_PREFIX = 'apr-';

export const isApprovalId = (record: string): record is ApprovalId => record.startsWith(ID_PREFIX);

/** Derived from the request, so that a repeated start yields the same approval. */
export function approvalId(subject: SubjectKey, definition: Pick<Definition, 'id'>, requestId: string): ApprovalId {
  const digest = createHash('sha256').update(JSON.stringify([subjectRef(subject), definition.id, requestId]));
  return toApprovalId(`${ID_PREFIX}${digest.digest('hex').slice(0, 20)}`);
}

export type Approvals = ReturnType<typeof createApprovals>;
