import { PAGE_OWNER } from '../cast';
import { asksEditors } from '../plan';
import { REQUEST_AGAIN } from '../slack-message';
import type { Edit } from '../world-log';
import { type Command, commandsOn, rolesOf } from './commands';
import { hasQuorum, maySilenceApprove } from './complete';
import { editorsBehind, editsBetween, formerOf, lastingEditsOf, writersOf } from './edits';
import { type Applied, type Observed, observedOn, type Passed, passedSteps } from './observed';

/**
 * A step that excludes the last editor excludes everyone who really wrote. So does one that excludes the requester,
 * unless she has vouched for the editor. An editor who asks again never has that excuse. Where a step still asks
 * its editors, they may consent, but it never passes because of that.
 */
export function approvalsOfOwnEdits(observed: Observed): string[] {
  const isAskedAnyway = ({ by, approver, step }: Applied) => by === approver && asksEditors(observed.plan.steps[step]);
  return [
    ...observed.applied
      .filter((each) => each.kind === 'approve' && !isAskedAnyway(each) && isExcludedEditor(observed, each))
      .map(({ by, step }) => `${by} approves their own edit in step ${step}`),
    ...passedSteps(observed)
      .filter((passed) => asksEditors(observed.plan.steps[passed.index]) && restsOnEditors(observed, passed))
      .map(({ index }) => `step ${index} has passed on an editor’s consent`),
    ...commandsOn(observed)
      .filter((command) => usesEditorSeat(observed, command))
      .map(({ by, type }) => `${by} may ${type} after their own edit`),
  ];
}

/** Whether the step lacks its quorum if each editor abstains who consented: in person, by a delegate, or by silence. */
function restsOnEditors(observed: Observed, passed: Passed): boolean {
  const { index, step } = passed;
  const silenceApproves = maySilenceApprove(observed, passed);
  const approvers = step.approvers.map((seat) => {
    const { id, decision, decidedAt, options = [] } = seat;
    const objects = step.vote?.options.some(({ name, rejects }) => rejects && options.includes(name));
    const consents = decision === undefined ? silenceApproves : ['approve', 'vote'].includes(decision) && !objects;
    const { poll } =
      observed.applied.find((each) => each.step === index && each.approver === id && each.decidedAt === decidedAt) ??
      passed;
    return consents && isExcludedEditor(observed, { by: id, step: index, poll }) ? { id, decision: 'abstain' } : seat;
  });
  const passes = (counted: Passed) => hasQuorum(observed, counted, () => silenceApproves);
  return passes(passed) && !passes({ ...passed, step: { ...step, approvers } });
}

/** An editor's seat is only for their own answer. */
function usesEditorSeat(observed: Observed, command: Command): boolean {
  const { type, by, step, at, isConfirmed } = command;
  const poll = observed.polls.findLast((each) => each.at <= at);
  if (!isConfirmed || poll === undefined || !['reassign', 'add-approver'].includes(type)) return false;
  const hasOtherRole = rolesOf(observed, command, false).length > 0;
  return asksEditors(observed.plan.steps[step]) && !hasOtherRole && isExcludedEditor(observed, { by, step, poll });
}

type Act = Pick<Applied, 'by' | 'step' | 'poll'>;

function isExcludedEditor(observed: Observed, decision: Act): boolean {
  const { by, step, poll } = decision;
  const { exclude = [] } = observed.plan.steps[step] ?? {};
  const isPage = observed.plan.place.kind === 'page';
  if (isPage && exclude.includes('last-editor') && editorsAt(observed, poll.readFrom).includes(by)) return true;
  if (!exclude.includes('requester') || observed.plan.terms.onChange === 'ignore') return false;
  return (
    hasUnacceptedEdit(observed, decision) ||
    (isPage && hasAskedAsEditor(observed, decision)) ||
    (editorsBehind(observed).includes(by) && !hasVoucher(observed, decision))
  );
}

/** Whether the person has changed the text, and its requester hasn't asked or submitted again since. */
function hasUnacceptedEdit(observed: Observed, { by, poll }: Act): boolean {
  const edit = lastingEditsOf(observed, poll.readFrom).findLast((each) => [each.by, each.coWriter].includes(by));
  if (edit === undefined) return false;
  const { requester = '' } = poll;
  const wasRestarted = edit.at <= (observed.polls[0]?.at ?? 0) && restartersOf(observed).includes(requester);
  const wasSubmitted = commandsOn(observed).some(
    (each) => each.type === 'resubmit' && each.by === requester && edit.at <= each.at && each.readFrom <= poll.at,
  );
  return !wasRestarted && !wasSubmitted;
}

/** Those since the approved text or, if the page was never approved, since the last change before the first request. */
function editorsAt(observed: Observed, at: number): readonly string[] {
  const { day, plan, changes } = observed;
  const series = plan.direct ? [observed] : observedOn(day).filter((each) => each.plan === plan);
  const polls = series.flatMap((each) => each.polls);
  const wasApproved = polls.some((poll) => poll.state === 'approved' && poll.readFrom < at);
  const firstStart = Math.min(...polls.map((poll) => poll.at));
  const isFirst = !wasApproved && !plan.direct && firstStart <= at;
  if (isFirst) {
    const lastChange = onlyChanges(editsBetween(observed, 0, firstStart)).at(-1);
    return writersOf([lastChange, ...onlyChanges(editsBetween(observed, firstStart, at)).slice(1)]);
  }
  const whileOpen = changes
    .filter(({ before, after }) => before.state === 'pending' && after.state === 'pending')
    .flatMap(({ before, after }) =>
      onlyChanges(editsBetween(observed, before.at, Math.min(after.readFrom, at))).slice(1),
    );
  return [...editorsBehind(observed), ...writersOf(whileOpen)];
}

/** Publishing the same content again makes no editor. The first edit is kept, because its predecessor is unknown. */
const onlyChanges = (edits: readonly (Edit | undefined)[]): readonly (Edit | undefined)[] =>
  edits.filter((edit, index) => index === 0 || edit?.uploader !== undefined || edit?.text !== edits[index - 1]?.text);

/** Everyone who may have restarted the approval that this one follows. */
export function restartersOf(observed: Observed): readonly string[] {
  const { day, plan, polls } = observed;
  const [former, start] = [formerOf(observed), polls[0]];
  if (former === undefined || start === undefined) return [];
  const restarts = commandsOn(former).filter(({ type, readFrom }) => type === 'restart' && readFrom <= start.at);
  const clicks = day.clicks.filter(
    ({ click, sentAt }) => click.action === REQUEST_AGAIN && click.on.plan === plan.name && sentAt <= start.at,
  );
  return [...new Set([...restarts.map(({ by }) => by), ...clicks.map(({ click }) => click.handle)])];
}

/** Whether someone has asked or submitted again who was the requester before the edit, or owns the page and didn't edit. */
function hasVoucher(observed: Observed, { by, poll }: Act): boolean {
  const submitters = commandsOn(observed).filter(({ type, readFrom }) => type === 'resubmit' && readFrom <= poll.at);
  const { requester = '' } = poll;
  if (requester === by || ![...restartersOf(observed), ...submitters.map((each) => each.by)].includes(requester))
    return false;
  if (requester === PAGE_OWNER && !editorsBehind(observed).includes(requester)) return true;
  const earlier = observedOn(observed.day).flatMap(({ plan, polls }) => (plan === observed.plan ? polls : []));
  return earlier.some(
    (each) =>
      each.requester === requester && writersOf(editsBetween(observed, each.readFrom, poll.at).slice(1)).includes(by),
  );
}

function hasAskedAsEditor(observed: Observed, { by, poll }: Act): boolean {
  const restarters = restartersOf(observed);
  if (restarters.length === 1 && restarters.includes(by) && editorsBehind(observed).includes(by)) return true;
  return commandsOn(observed).some(
    (command) =>
      command.type === 'resubmit' &&
      command.by === by &&
      command.isConfirmed &&
      command.at < poll.readFrom &&
      editorsAt(observed, command.readFrom).includes(by),
  );
}
