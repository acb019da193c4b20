import { delayClicks, pauseCheck } from '../../base/ledger/delayed-clicks';
import { retryOnConflict } from '../../base/ledger/document';
import type { Cause, CommandId } from '../../base/ledger/record';
import { isCheckDue, withoutSubmissions } from '../../base/ledger/stored-clicks';
import { causedBy, pendingCorrelation } from '../../base/ledger/tracing';
import type { Ports } from '../../base/ports';
import type { AccountId, Instant } from '../../base/shared/brand';
import { inChunks, inParallel } from '../../base/shared/parallel';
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
  readonly all: readonly StoredAssignment[];
  readonly reads: ReadonlyMap<string, ClickRead>;
};

/** How many work items are read from Jira in one call. */
const MAX_CONCURRENT = 20;

/** Handles every command from a person: reads the facts, applies or refuses each command in order, and writes once. */
export function createCommands(deps: Deps) {
  const { clock, log, correlation, assignments, people } = deps;
  const { records } = assignments;

  async function lookUp({ command }: AssignmentClick, assignment: Assignment, facts: FreshFacts) {
    const named = await resolveChosenAccount(command, people.trust);
    return named.ok
      ? { command: named.value, actor: await facts.verifyActor(assignment, named.value) }
      : { command, actor: named };
  }

  /** `last` is the transition that the next command starts from. */
  async function decideClicks({ state, sequence, submitted = [] }: StoredAssignment, facts: FreshFacts) {
    const at = clock.now();
    let last = await facts.applyFacts(begin(state, { at, sequence: sequence + 1 }), submitted[0]?.receivedAt ?? at);
    const changes: Change[] = [{ ...last, cause: { correlation } }];
    const applied: AssignmentClick[] = [];
    for (const click of submitted) {
      const { command, actor } = await lookUp(click, last.next, facts);
      const { refusal, ...t } = execute(last.next, { command, actor, receivedAt: click.receivedAt }, last);
      if (refusal === undefined) applied.push({ ...click, command });
      last = refusal === undefined ? t : refuse(t, click, refusal);
      changes.push({ ...last, cause: { correlation: click.correlation, via: 'slack' } });
    }
    return { last, changes, applied };
  }

  /** After a write conflict, the clicks remain pending in the record, so the router processes it again. */
  async function checkClicks(before: StoredAssignment, facts: FreshFacts): Promise<ProcessedAssignment> {
    const decided = await decideClicks(before, facts).then(ok, err);
    if (!decided.ok) return (await pauseCheck({ ...deps, records }, before, decided.error)) ?? { stored: before };
    const { last, changes, applied } = decided.value;
    const stored = await records.save(withoutSubmissions(before), changes, last.at);
    return stored === undefined ? { stored: before } : { stored, applied };
  }

  /** Applies or refuses the pending clicks of these records until time runs out. Returns the updated records. */
  async function processClicks(all: readonly StoredAssignment[], isLate: () => boolean): Promise<CheckedClicks> {
    const reads = new Map<string, ClickRead>();
    const due = all.filter((stored) => isCheckDue(stored, clock.now()));
    const processed = new Map<string, ProcessedAssignment>();
    for (const some of inChunks(MAX_CONCURRENT, due)) {
      const [facts, at] = [openFacts(deps, some), clock.now()];
      await inParallel(MAX_CONCURRENT, some, async (each) => {
        const checked = await causedBy(pendingCorrelation(each), () => checkClicks(each, facts));
        processed.set(each.id, checked);
        if (checked.applied === undefined || checked.stored.state.unread !== undefined) return;
        const workItem = await facts.fetchWorkItem(each.state);
        if (workItem !== undefined) reads.set(each.id, { workItem, at });
      });
      if (isLate()) break;
    }
    await inParallel(
      MAX_CONCURRENT,
      all.filter((each) => !due.includes(each)),
      async (each) => {
        const marked = await delayClicks({ records, clock }, each, each.pausedUntil);
        if (marked !== undefined) processed.set(each.id, marked);
      },
    );
    await reportResults(deps, [...processed.values()]);
    return { all: all.map((each) => processed.get(each.id)?.stored ?? each), reads };
  }

  /** Returns undefined if another write came first. */
  async function tryCall(
    before: StoredAssignment,
    { caller, command, cause }: Call,
    receivedAt: Instant,
  ): Promise<CommandResult | undefined> {
    const facts = openFacts(deps, [before]);
    const { last, changes, applied } = await decideClicks(before, facts);
    const actor = await facts.verifyActor(last.next, command, caller);
    const { refusal, ...t } = execute(last.next, { command, actor, receivedAt }, last);
    const all = [...changes, { ...t, cause: refusal === undefined ? cause : { correlation } }];
    if (refusal !== undefined && t.sequence === before.sequence + 1) return err(refusal);

    const stored = await records.save(withoutSubmissions(before), all, t.at);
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

  /** Processes pending clicks first. If Jira doesn't respond, it throws and stores nothing. */
  function handle(id: string, call: Call): Promise<CommandResult> {
    const receivedAt = clock.now();
    return retryOnConflict<CommandResult>(`assignment ${id}`, async () => {
      const stored = await records.load(id);
      if (stored === undefined) return err('not-found');
      if (!stored.commands.includes(call.cause.id)) return tryCall(stored, call, receivedAt);
      await assignments.wakeRouter([id]);
      return ok(stored);
    });
  }

  return { handle, processClicks };
}

export type AssignmentCommands = ReturnType<typeof createCommands>;

const refuse = (
  t: AssignmentTransition,
  submission: AssignmentClick,
  because: AssignmentRefusal,
): AssignmentTransition => emit(t, { type: 'assignment.refused', by: submission.command.by, because, submission });
