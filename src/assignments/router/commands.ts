import type { Ports } from '../../base/ports';
import { delayClicks, pauseCheck } from '../../base/runtime/delayed-clicks';
import { retryOnConflict } from '../../base/runtime/document';
import type { Cause, CommandId } from '../../base/runtime/record';
import { isCheckDue, withoutSubmissions } from '../../base/runtime/stored-clicks';
import { causedBy, pendingCorrelation } from '../../base/runtime/tracing';
import type { AccountId, Instant } from '../../base/shared/brand';
import { inChunks, inParallelUpTo } from '../../base/shared/parallel';
import { err, ok, type Result } from '../../base/shared/result';
import type { WorkItem } from '../../clients/atlassian/jira/work-items';
import type { SlackIdentity } from '../../site/people/trust';
import type { VerifiedActor } from '../../site/subjects/core/rights';
import type { AssignmentCommand, AssignmentRefusal } from '../core/command';
import { execute } from '../core/execute';
import { type AssignmentTransition, begin, emit } from '../core/transition';
import type { Assignment } from '../schema/assignment-schema';
import type { AssignmentClick } from '../schema/event-schema';
import { resolveChosenAccount } from '../slack/queued-commands';
import { type ProcessedAssignment, type ResultsDeps, reportResults } from '../slack/results';
import type { Assignments } from '../store/assignments';
import type { StoredAssignment } from '../store/store';
import { type FreshFacts, type FreshFactsDeps, openFacts } from './fresh-facts';

/**
 * Handles every command from a person, such as accepting an offer: reads the facts, applies or refuses each command in
 * order, and writes once. A click in Slack waits in the record's `submitted` until the router calls `processClicks`.
 * The panel and the web API call `handle`.
 */

type Deps = FreshFactsDeps &
  ResultsDeps &
  Pick<Ports, 'clock' | 'log' | 'correlation'> & {
    assignments: Pick<Assignments, 'records' | 'wakeRouter'>;
    people: { trust: Pick<SlackIdentity, 'resolveAccount'> };
  };

/** A command from the panel or the web API, whose caller waits for the result. */
type Call = {
  readonly caller: VerifiedActor<AccountId>;
  readonly command: AssignmentCommand;
  readonly cause: CommandId;
};
type CommandResult = Result<StoredAssignment, AssignmentRefusal | 'not-found'>;
type Change = AssignmentTransition & { readonly cause: Cause };

/** A work item that was read while checking clicks, and had no changes that were new to Baton. */
type ClickRead = { readonly workItem: WorkItem; readonly at: Instant };
export type CheckedClicks = {
  /** The records after the check, including those that had no clicks. */
  readonly all: readonly StoredAssignment[];
  /** By assignment ID. The router reuses these reads when it writes the assignee. */
  readonly reads: ReadonlyMap<string, ClickRead>;
};

/** How many work items are read from Jira in one call. */
const MAX_CONCURRENT = 20;

export function createCommands(deps: Deps) {
  const { clock, log, correlation, assignments, people } = deps;
  const { records } = assignments;

  /** Applies or refuses the pending clicks of these records until time runs out. */
  async function processClicks(batch: readonly StoredAssignment[], isLate: () => boolean): Promise<CheckedClicks> {
    const reads = new Map<string, ClickRead>();
    const due = batch.filter((stored) => isCheckDue(stored, clock.now()));
    const processed = new Map<string, ProcessedAssignment>();
    for (const chunk of inChunks(MAX_CONCURRENT, due)) {
      const facts = openFacts(deps, chunk);
      const at = clock.now();
      await inParallelUpTo(MAX_CONCURRENT, chunk, async (stored) => {
        const checked = await causedBy(pendingCorrelation(stored), () => checkClicks(stored, facts));
        processed.set(stored.id, checked);
        const isReadReusable = checked.applied !== undefined && checked.stored.state.unread === undefined;
        if (!isReadReusable) return;
        const workItem = await facts.fetchWorkItem(stored.state);
        if (workItem !== undefined) reads.set(stored.id, { workItem, at });
      });
      if (isLate()) break;
    }

    // A record is paused after a failed check. Clicks that have arrived since then are marked as delayed too.
    const notDue = batch.filter((stored) => !due.includes(stored));
    await inParallelUpTo(MAX_CONCURRENT, notDue, async (stored) => {
      const marked = await delayClicks({ records, clock }, stored, stored.pausedUntil);
      if (marked !== undefined) processed.set(stored.id, marked);
    });
    await reportResults(deps, [...processed.values()]);
    return { all: batch.map((stored) => processed.get(stored.id)?.stored ?? stored), reads };
  }

  /** After a failed lookup or a write conflict, the clicks remain pending in the record, and `applied` is undefined. */
  async function checkClicks(before: StoredAssignment, facts: FreshFacts): Promise<ProcessedAssignment> {
    const decided = await decideClicks(before, facts).then(ok, err);
    if (!decided.ok) return (await pauseCheck({ ...deps, records }, before, decided.error)) ?? { stored: before };
    const { latest, changes, applied } = decided.value;
    const stored = await records.save(withoutSubmissions(before), changes, latest.at);
    return stored === undefined ? { stored: before } : { stored, applied };
  }

  /** Catches up with Jira, and then runs each click. `latest` is the transition that the next command starts from. */
  async function decideClicks({ state, sequence, submitted = [] }: StoredAssignment, facts: FreshFacts) {
    const at = clock.now();
    const firstCommandAt = submitted[0]?.receivedAt ?? at;
    let latest = await facts.applyFacts(begin(state, { at, sequence: sequence + 1 }), firstCommandAt);
    const changes: Change[] = [{ ...latest, cause: { correlation } }];
    const applied: AssignmentClick[] = [];
    for (const click of submitted) {
      const { command, actor } = await resolvePeople(click, latest.next, facts);
      const { refusal, ...transition } = execute(latest.next, { command, actor, receivedAt: click.receivedAt }, latest);
      if (refusal === undefined) applied.push({ ...click, command });
      latest = refusal === undefined ? transition : refuse(transition, click, refusal);
      changes.push({ ...latest, cause: { correlation: click.correlation, via: 'slack' } });
    }
    return { latest, changes, applied };
  }

  /** Finds the account of a Slack user whom the click names, and verifies the person who clicked. */
  async function resolvePeople({ command }: AssignmentClick, assignment: Assignment, facts: FreshFacts) {
    const resolved = await resolveChosenAccount(command, people.trust);
    // An error in place of the actor makes `execute` refuse the command.
    if (!resolved.ok) return { command, actor: resolved };
    return { command: resolved.value, actor: await facts.verifyActor(assignment, resolved.value) };
  }

  /** Runs the call after any pending clicks. If Jira doesn't respond, it throws and stores nothing. */
  function handle(id: string, call: Call): Promise<CommandResult> {
    const receivedAt = clock.now();
    return retryOnConflict<CommandResult>(`assignment ${id}`, async () => {
      const stored = await records.load(id);
      if (stored === undefined) return err('not-found');
      const isAlreadyApplied = stored.commands.includes(call.cause.id);
      if (!isAlreadyApplied) return tryCall(stored, call, receivedAt);
      await assignments.wakeRouter([id]);
      return ok(stored);
    });
  }

  /** Returns undefined if another write came first. */
  async function tryCall(
    before: StoredAssignment,
    { caller, command, cause }: Call,
    receivedAt: Instant,
  ): Promise<CommandResult | undefined> {
    const facts = openFacts(deps, [before]);
    const { latest, changes, applied } = await decideClicks(before, facts);
    const actor = await facts.verifyActor(latest.next, command, caller);
    const { refusal, ...transition } = execute(latest.next, { command, actor, receivedAt }, latest);
    // `transition.sequence` is the number of the next event. Events from facts or clicks are saved despite a refusal.
    const hasNoEvents = transition.sequence === before.sequence + 1;
    if (refusal !== undefined && hasNoEvents) return err(refusal);

    // The ID of a refused call isn't stored, or a retry of it would count as already applied.
    const callChange = { ...transition, cause: refusal === undefined ? cause : { correlation } };
    const stored = await records.save(withoutSubmissions(before), [...changes, callChange], transition.at);
    if (stored === undefined) return undefined;
    await assignments.wakeRouter([stored.id]);
    await reportResults(deps, [{ stored, applied }]);
    if (refusal !== undefined) return err(refusal);
    log.info('command-applied', {
      ...records.logFieldsOf(stored),
      command: command.type,
      ...cause,
      token: cause.token?.id,
    });
    return ok(stored);
  }

  return { handle, processClicks };
}

export type AssignmentCommands = ReturnType<typeof createCommands>;

const refuse = (
  transition: AssignmentTransition,
  submission: AssignmentClick,
  because: AssignmentRefusal,
): AssignmentTransition =>
  emit(transition, { type: 'assignment.refused', by: submission.command.by, because, submission });
