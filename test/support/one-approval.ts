import { applyFacts } from '../../src/approvals/core/apply-facts';
import type { ApprovalCommand } from '../../src/approvals/core/command';
import type { Definition } from '../../src/approvals/core/definition';
import type { Approval } from '../../src/approvals/core/model';
import { applyAll, eventsOf, startRun } from '../../src/approvals/core/run';
import { computeClock } from '../../src/approvals/process/deadline-times';
import type { PersonId } from '../../src/base/shared/brand';
import { fingerprintOf } from '../../src/site/subjects/content/fingerprint';
import type { SubjectState } from '../../src/site/subjects/core/model';
import { MINUTE_MS, subjectState } from './builders';
import { staffing } from './commands';
import { START } from './fake-ports';
import { startedApproval } from './running-approvals';

/** One approval on the pure core, with a subject that can be edited. Times are minutes after the start. */
export function oneApproval(definition: Definition, first: SubjectState = subjectState()) {
  const contentOf = (state: SubjectState) => fingerprintOf(state.content, definition.terms.changes);
  const started = startedApproval(definition, { ...first, basis: contentOf(first) });
  let run = startRun({ state: started.next, sequence: started.events.length }, START);
  let state = first;
  const now = () => run.now.at;

  return {
    approval: (): Approval => run.approval,
    content: () => contentOf(state),
    events: () => eventsOf(run).map(({ type }) => type),
    at(minutes: number) {
      run = { ...run, now: { ...run.now, at: START + minutes * MINUTE_MS } };
      return this;
    },
    /** Throws if a command is refused. */
    do(...commands: readonly ApprovalCommand[]) {
      for (const command of commands) {
        const after = applyAll(run, [command]);
        if (after === run) throw new Error(`refused: ${command.type}`);
        run = after;
      }
      return this;
    },
    /** Changes the subject, and lets Baton read it. */
    read(change: Partial<SubjectState> = {}) {
      state = { ...state, ...change };
      run = applyFacts(run, { state, content: contentOf(state), isMinor: false });
      return this;
    },
    edit(description: string) {
      return this.read({ content: { parts: { ...state.content.parts, description } } });
    },
    async lookUp(people: Parameters<typeof staffing>[0], step = 0) {
      const open = run.approval.steps[step];
      run = applyAll(run, [staffing(people, { step, clock: open && (await computeClock(run.approval, open, now())) })]);
      return this;
    },
    /** The people who have a seat in a step. */
    asked: (step = 0): readonly PersonId[] =>
      run.approval.steps[step]?.approvers.flatMap(({ id, left }) => (left ? [] : [id])) ?? [],
  };
}
