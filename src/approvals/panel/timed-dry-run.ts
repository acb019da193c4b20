import { isTimeUp } from '../../base/runtime/time-left';
import type { AccountId } from '../../base/shared/brand';
import { unlessRefused } from '../../base/shared/errors';
import { lazilyFor } from '../../base/shared/lazily';
import type { Subject } from '../../site/subjects/core/model';
import { MAX_PEOPLE } from '../core/definition';
import { asUnchecked } from '../core/dry-run';
import type { Step } from '../core/model';
import { type ApproverLookup, createApproverLookup } from '../process/approver-lookup';
import { createDryRun, type DryRunner } from '../process/dry-run';
import type { ApprovalServices } from '../services';

/** Fits a dry run of up to 50 steps into one call. A step for which no time is left says so. */
export function createTimedDryRun(deps: ApprovalServices): DryRunner {
  const { clock, profiles, access } = deps;
  // The shared service is a proxy, whose methods can't be copied.
  const approverLookup = createApproverLookup(deps);

  return async (definition, ...request) => {
    const named = definition.steps.flatMap(({ asks }) => (asks.type === 'user' ? [asks.people] : []));
    // One lookup saves a call for each step.
    if (named.length > 1) await unlessRefused(profiles.fetchByIds(named.flat()));

    const unchecked = new Set<Step | undefined>();
    const lookUp: ApproverLookup['lookUp'] = async (approval, index, ...rest) => {
      const step = approval.steps[index];
      if (step?.asks.type === 'user' || !isTimeUp(clock)) return approverLookup.lookUp(approval, index, ...rest);
      unchecked.add(step);
      return undefined;
    };

    // Missing access is only a warning. No approval has more people than this, so the others go unchecked.
    let checksLeft = MAX_PEOPLE;
    const fetchAccess = lazilyFor(async (subject: Subject, id: AccountId) => {
      checksLeft -= 1;
      return checksLeft < 0 || isTimeUp(clock) ? 'unknown' : access.fetchAccess(subject, id);
    });

    const dryRun = createDryRun({ ...deps, approverLookup: { ...approverLookup, lookUp }, access: { fetchAccess } });
    const run = await dryRun(definition, ...request);
    return { ...run, steps: run.steps.map((each) => (unchecked.has(each.step) ? asUnchecked(each) : each)) };
  };
}
