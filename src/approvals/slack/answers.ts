import type { Sentence } from '../../delivery/core/inbox';
import type { PersonId } from '../../shared/brand';
import type { Refused } from '../../slack/engine';
import { shortNameOf, when } from '../../slack/ui/elements';
import { escapeMrkdwn } from '../../slack/ui/limits';
import type { Refusal } from '../core/command';
import type { Approval, Approver, DecisionKind, Step } from '../core/model';
import { decisionOf } from '../core/seat';
import { currentApprovers, deciderOf, isUndecided } from '../core/steps';
import { slackRefusalText } from '../notify/refusals';

type ClickRefusal = Refusal | 'not-found' | 'not-involved' | 'no-access';

const NOT_INVOLVED =
  'Only those who are asked, and who asked, see the details here. Open the work item or page to see what you may.';

const NO_ACCESS = 'Baton shows the details only to people with access. Open the work item or page to see them.';

export const PROCESSING = {
  message: 'Processing… Your decision is on its way; the message is updated when it is recorded.',
  home: 'Processing… Your decision is on its way; you see here what became of it.',
};
export const REMINDING = 'Your reminder is on its way. You are told when it went out.';

function refusedText(refusal: ClickRefusal): string {
  if (refusal === 'not-involved') return NOT_INVOLVED;
  return refusal === 'no-access' ? NO_ACCESS : slackRefusalText(refusal);
}

/** `by` is the person who clicked. */
export type About = { readonly approval: Approval; readonly step: number; readonly by: PersonId };
type NameOf = (id: PersonId) => string;

/** Block ids of the inputs in the form for a decision. */
export const COMMENT = 'comment';
export const OPTIONS = 'options';

type Done =
  | { readonly type: 'withdraw' }
  | { readonly type: 'remind' }
  | { readonly type: 'decide'; readonly kind: DecisionKind };

/** Each further name costs a read while the person waits. */
const NAMED = 2;

const DID: Record<DecisionKind, string> = {
  approve: 'You approved',
  reject: 'You rejected',
  'request-changes': 'You asked for changes to',
  abstain: 'You abstained on',
  vote: 'You voted on',
};

export function doneText(done: Done, { approval, step }: About): Sentence {
  const name = escapeMrkdwn(shortNameOf(approval.subject), 100);
  switch (done.type) {
    case 'remind':
      return (nameOf) =>
        `Reminded ${waitingFor(approval.steps[step], nameOf) || 'everybody who is asked'} about ${name}.`;
    case 'withdraw':
      return () =>
        `You took back what you decided on ${name}. ${approval.status === 'pending' ? 'You are asked again.' : OVER[approval.status]}`;
    case 'decide':
      return (nameOf) => `${DID[done.kind]} ${name}. ${nextText(approval, step, nameOf)}`;
  }
}

function nextText(approval: Approval, index: number, nameOf: NameOf): string {
  if (approval.status !== 'pending') return `${OVER[approval.status]}${undoText(approval)}`;
  if (approval.steps[index]?.status === 'returned') return 'The requester is told, and you are asked again afterwards.';

  const open = approval.steps.filter(({ status }) => status === 'open');
  const waiting = open.map((step) => waitingFor(step, nameOf)).filter((names) => names !== '');
  if (waiting.length > 0) return `Next: ${waiting.join(', and ')}.`;
  const reached = approval.steps.find(({ status }) => status === 'resolving');
  if (reached !== undefined) return `Next: step ${escapeMrkdwn(reached.name, 80)}.`;
  return 'The approval is still pending.';
}

const OVER: Record<Exclude<Approval['status'], 'pending'>, string> = {
  approved: 'The approval is complete.',
  rejected: 'The approval is rejected.',
  expired: 'The approval has expired.',
  cancelled: 'The approval was cancelled.',
};

const undoText = (approval: Approval): string =>
  approval.status !== 'pending' && !approval.settled && approval.finalAt > approval.closedAt
    ? ` You can take this back until ${when(approval.finalAt)}.`
    : '';

function waitingFor(step: Step | undefined, nameOf: NameOf): string {
  return listNames(
    (step?.approvers ?? []).filter(isUndecided).map(({ id }) => id),
    nameOf,
  );
}

function listNames(ids: readonly PersonId[], nameOf: NameOf): string {
  const names = ids.slice(0, NAMED).map(nameOf);
  const more = ids.length - names.length;
  if (more > 0) return `${names.join(', ')} and ${more} more`;
  return names.join(' and ');
}

/** Refusals that apply to every reader of a channel message. */
const FOR_EVERYONE: ReadonlySet<ClickRefusal> = new Set([
  'approval-closed',
  'asked-anew',
  'kind-not-offered',
  'outdated',
  'step-closed',
  'step-expired',
  'step-not-open',
  'step-returned',
]);

/** Refusals that can be corrected in the form, by block id. */
const AT_INPUT: Partial<Record<ClickRefusal, string>> = {
  'comment-required': COMMENT,
  'comment-too-long': COMMENT,
  'unknown-option': OPTIONS,
  'one-option-only': OPTIONS,
};

export const refused = (code: ClickRefusal, about?: About, written?: string): Refused => ({
  code,
  text: refusedWords(code, about),
  forEveryone: FOR_EVERYONE.has(code),
  input: AT_INPUT[code],
  written,
});

function refusedWords(refusal: ClickRefusal, about?: About): Sentence {
  const said = about === undefined ? undefined : DETAIL[refusal]?.(about);
  return said ?? (() => refusedText(refusal));
}

const DETAIL: Partial<Record<ClickRefusal, (about: About) => Sentence | undefined>> = {
  'already-decided': (about) => inStep(about, (step) => alreadyDecidedText(step, about.by)),
  'approval-closed': ({ approval }) => closedText(approval),
  'step-closed': (about) => inStep(about, closedStepText),
  'step-expired': (about) => inStep(about, expiredText),
  'no-longer-asked': (about) => inStep(about, (step) => leftText(step, about.by)),
  'not-an-approver': (about) => inStep(about, notApproverText),
  outdated:
    ({ approval: { outdatedAt, requester } }) =>
    (nameOf) =>
      `The content was changed${outdatedAt === undefined ? '' : ` ${when(outdatedAt)}`}, after the approval started, so nothing was recorded. ${nameOf(requester)} can start it again.`,
};

function inStep({ approval, step: index }: About, text: (step: Step) => Sentence | undefined): Sentence | undefined {
  const step = approval.steps[index];
  return step && text(step);
}

function alreadyDecidedText(step: Step, by: PersonId): Sentence | undefined {
  const own = decisionOf(step, by);
  if (own !== undefined) return () => `Your decision was recorded ${when(own.at)}, so nothing was changed.`;
  const place = step.approvers.find(({ id, decision }) => id === by && decision !== undefined);
  return place && decidedByText('This was decided for you', place);
}

const decidedByText =
  (what: string, approver: Approver): Sentence =>
  (nameOf) => {
    const decider = deciderOf(approver);
    const at = approver.decision === undefined ? '' : ` ${when(approver.decision.at)}`;
    return `${what}${decider === undefined ? '' : ` by ${nameOf(decider)}`}${at}, so nothing was changed.`;
  };

const lastDecided = (steps: readonly Step[]): Approver | undefined =>
  steps
    .flatMap(({ approvers }) => approvers)
    .filter(({ decision }) => decision !== undefined)
    .sort((one, other) => (other.decision?.sequence ?? 0) - (one.decision?.sequence ?? 0))[0];

const ENDED: Record<Exclude<Approval['status'], 'pending'>, string> = {
  approved: 'This approval was completed',
  rejected: 'This approval was rejected',
  expired: 'This approval expired',
  cancelled: 'This approval was cancelled',
};

function closedText(approval: Approval): Sentence | undefined {
  if (approval.status === 'pending') return undefined;
  const { status, closedAt } = approval;
  const last = status === 'approved' || status === 'rejected' ? lastDecided(approval.steps) : undefined;
  return last === undefined
    ? () => `${ENDED[status]} ${when(closedAt)}, so nothing was changed.`
    : decidedByText(ENDED[status], last);
}

function closedStepText(step: Step): Sentence | undefined {
  const last = lastDecided([step]);
  if (step.status === 'approved') return last && decidedByText('This step was approved', last);
  return step.status === 'rejected' ? last && decidedByText('This step was rejected', last) : undefined;
}

function expiredText(step: Step): Sentence | undefined {
  const due = 'clock' in step ? step.clock?.dueAt : undefined;
  return due === undefined
    ? undefined
    : () =>
        `The time for this decision was over ${when(due)}, so nothing was changed. The requester can start the approval again.`;
}

function leftText(step: Step, by: PersonId): Sentence | undefined {
  const left = step.approvers.find(({ id }) => id === by)?.left;
  if (left === undefined) return undefined;
  const { to, at, reason } = left;
  if (to !== undefined) return (nameOf) => `This was handed on to ${nameOf(to)} ${when(at)}, so nothing was changed.`;
  return reason === 'no-longer-named'
    ? () => `Since ${when(at)} you are no longer one of the approvers of this step, so nothing was changed.`
    : undefined;
}

function notApproverText(step: Step): Sentence {
  const asked = currentApprovers(step).map(({ id }) => id);
  return (nameOf) => {
    const who = listNames(asked, nameOf);
    const may = who === '' ? '' : ` ${who} can decide.`;
    return `You are not one of the approvers, so nothing was changed.${may} If you should be asked, tell the person who started it; if you are asked under another account, type \`/baton link\` in any channel.`;
  };
}
