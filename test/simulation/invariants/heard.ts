import { passedInSilence } from './asked';
import { hasUndone } from './commands';
import { type Applied, decisionsIn, isSameDecision, type Observed, type Passed, passedSteps } from './observed';
import { allSeriesOf } from './series';

/**
 * Silence passes no step that someone has rejected or sent back, in any round or request of its series, unless they
 * have undone that or approved since, or people have passed the step since.
 */
export const heard = (observed: Observed): string[] =>
  passedInSilence(observed).flatMap((passed) =>
    couldSilentChangeIt(observed, passed)
      ? standingObjections(observed, passed).map(
          ({ by, kind }) => `step ${passed.index} has passed by silence, after ${by} chose to ${kind}`,
        )
      : [],
  );

/** A vote, or a step that only needs everyone's answer, can pass even if the silent say no. The explorer tries those. */
function couldSilentChangeIt({ plan }: Observed, { index, step }: Passed): boolean {
  const { quorum } = plan.steps[index] ?? {};
  const rules = quorum?.type === 'any-of' ? quorum.rules : [quorum];
  return step.vote === undefined && rules.every((rule) => rule?.type !== 'all-responded');
}

function standingObjections({ day, plan, id }: Observed, { index, poll }: Passed): readonly Applied[] {
  const { approvals = [] } =
    allSeriesOf(day, plan, poll).find((series) => series.approvals.some((each) => each.id === id)) ?? {};
  const decisions = approvals.flatMap(({ applied }) => applied).filter(({ step }) => step === index);
  const passedByPeople = approvals
    .flatMap(passedSteps)
    .filter((passed) => passed.index === index && passed.step.closedBecause !== 'expiry');
  const hasEnded = ({ by, poll: { at } }: Applied) =>
    decisions.some((later) => later.by === by && later.kind === 'approve' && later.poll.at >= at) ||
    passedByPeople.some((passed) => passed.poll.at >= at);
  return approvals.flatMap((approval) =>
    approval.applied
      .filter(({ step, kind }) => step === index && (kind === 'reject' || kind === 'request-changes'))
      // The deadline can't know of an objection that was made while it read the series.
      .filter((objection) => objection.poll.at < poll.readFrom)
      .filter((objection) => !hasEnded(objection) && !mayBeUndone(approval, objection)),
  );
}

function mayBeUndone(observed: Observed, objection: Applied): boolean {
  const cleared = observed.polls
    .slice(observed.polls.indexOf(objection.poll))
    .find((poll) => !decisionsIn(poll).some((each) => isSameDecision(each, objection)));
  return cleared !== undefined && hasUndone(observed, objection.by, cleared.at);
}
