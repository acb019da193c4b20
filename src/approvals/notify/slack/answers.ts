import { APP_COMMAND } from '../../../base/app-names';
import { isExternal, type PersonId } from '../../../base/shared/brand';
import { kindOf } from '../../../base/shared/steps/source-kinds';
import { peopleText } from '../../../base/shared/text/with-people';
import { slackDate } from '../../../messaging/blocks/elements';
import { escapeMrkdwn } from '../../../messaging/blocks/limits';
import { AN_EXTERNAL_APPROVER } from '../../../messaging/blocks/unnamed';
import type { RefusedClick } from '../../../messaging/bridge/engine';
import type { Sentence } from '../../../messaging/core/inbox';
import { unknownAccessText } from '../../../site/subjects/core/view';
import type { ApprovalRefusal } from '../../core/command';
import type { Approval, ClosedApproval, ClosedStep, DecisionKind, Step } from '../../core/model';
import { hasLostSeat, hasOutsideSeat } from '../../core/steps/outsiders';
import { decisionOf } from '../../core/steps/seat';
import { deciderOf, isUndecided } from '../../core/steps/steps';
import { DECISION_LABEL } from '../../core/verdict/labels';
import { DECIDED } from '../../core/words';
import { changesText, refusalText, staleText } from '../words/refusals';
import type { ViewForSlack } from './view';

/**
 * What Baton answers when it refuses a click in Slack. A `Sentence` is a function that returns the text once it is
 * given a way to name people.
 */

type ClickRefusal = ApprovalRefusal | 'not-found' | 'not-involved' | 'details-hidden';

export const WHERE_OUTSIDERS_DECIDE = 'Decide in your direct message from Baton, or use the link in your email.';
const NOT_INVOLVED = 'Only the requester and approvers can see these details here. Open the work item or page instead.';

const NO_ACCESS = 'Baton shows the details only to people with access. Ask for access to the work item or page first.';

/** The answer to an undo of a decision that was still waiting for its check. */
export const undoneText =
  (kind: DecisionKind): Sentence =>
  () =>
    `Your decision “${DECISION_LABEL[kind]}” is undone and won’t count. You can decide again.`;

function refusedText(refusal: ClickRefusal): string {
  if (refusal === 'not-found') return 'Baton can’t find this approval. Check in Jira or Confluence.';
  if (refusal === 'not-involved') return NOT_INVOLVED;
  return refusal === 'details-hidden' ? NO_ACCESS : refusalText(refusal, 'this item');
}

/** `by` is the person who clicked. */
export type ClickContext = {
  readonly approval: Approval;
  readonly step: number;
  readonly by: PersonId;
  /** With this, a refusal names the changes since the content `seen`. Set it only for a person with confirmed access. */
  readonly since?: { readonly seen: string; readonly view: ViewForSlack<Approval> };
};
type NameOf = (id: PersonId) => string;

/** Block IDs of the form inputs. */
export const COMMENT = 'comment';
export const OPTIONS = 'options';
export const SECOND_STEP = 'second-step';
export const PERSON = 'person';
export const REASON = 'reason';

export const namesInSlack = (ids: readonly PersonId[], nameOf: NameOf): string =>
  peopleText(ids, { serialComma: false })
    .map((part) => (typeof part === 'string' ? part : nameOf(part.person)))
    .join('');

/** Refusals that apply to every reader of a channel message. */
const FOR_EVERYONE: ReadonlySet<ClickRefusal> = new Set([
  'approval-closed',
  'asked-anew',
  'content-changed',
  'kind-not-offered',
  'outdated',
  'step-closed',
  'step-expired',
  'step-not-open',
  'step-returned',
]);

/** Refusals that an edit can cause. */
const STALE: ReadonlySet<ClickRefusal> = new Set(['asked-anew', 'content-changed', 'outdated', 'step-not-open']);

/** Maps refusals that can be corrected in the form to the block ID of their input. */
const INPUT_BY_REFUSAL: Partial<Record<ClickRefusal, string>> = {
  'comment-required': COMMENT,
  'comment-too-long': COMMENT,
  'question-required': COMMENT,
  'question-too-long': COMMENT,
  'unknown-option': OPTIONS,
  'one-option-only': OPTIONS,
  'second-step': SECOND_STEP,
};

/** With `click`, the text can give names and times. `written` is what the person typed, which isn't recorded. */
export const refused = (code: ClickRefusal, click?: ClickContext, written?: string): RefusedClick => ({
  code,
  text: refusalSentence(code, click),
  forEveryone: FOR_EVERYONE.has(code),
  input: INPUT_BY_REFUSAL[code],
  isTemporary: code === 'too-many-clicks' || undefined,
  isStale: STALE.has(code) || undefined,
  written,
});

/** Prefers the detailed text, but limits what external approvers and outsiders learn from it. */
function refusalSentence(refusal: ClickRefusal, click?: ClickContext): Sentence {
  const generic: Sentence = () => refusedText(refusal);
  if (click === undefined) return generic;
  const detailed = DETAILED_TEXTS[refusal]?.(click);
  if (detailed === undefined) return generic;

  const { approval, by } = click;
  const isOutsider = hasOutsideSeat(approval, by);
  if ((isOutsider || isExternal(by)) && hasLostSeat(approval, by)) return () => refusedText('no-longer-asked');
  if (!isOutsider) return detailed;
  if (approval.sharing?.isStopped || couldLeakOutcome(refusal, click)) return generic;
  // An external approver's name is their email address, which an outsider isn't shown.
  return (nameOf, quote) => detailed((id) => (isExternal(id) ? AN_EXTERNAL_APPROVER : nameOf(id)), quote);
}

const TELLS_OUTCOME: ReadonlySet<ClickRefusal> = new Set(['approval-closed', 'step-closed', 'step-expired']);

/**
 * Whether the detailed text could reveal the outcome to an outsider who has left the step's group or role. An answer
 * can't wait for Jira to confirm that they are still a member.
 */
function couldLeakOutcome(refusal: ClickRefusal, { approval, step: index }: ClickContext): boolean {
  const { asks, named } = approval.steps[index] ?? {};
  const kind = asks && kindOf(asks);
  const mayAskGroup = kind?.found === 'members' || (kind?.followsField === true && !named);
  return mayAskGroup && TELLS_OUTCOME.has(refusal);
}

const DETAILED_TEXTS: Partial<Record<ClickRefusal, (click: ClickContext) => Sentence | undefined>> = {
  'already-decided': (click) => inStep(click, (step) => alreadyDecidedText(step, click.by)),
  'approval-closed': ({ approval }) => closedText(approval),
  'step-closed': (click) => inStep(click, closedStepText),
  'step-expired': (click) => inStep(click, expiredText),
  'no-longer-asked': (click) => inStep(click, (step) => leftText(step, click.by)),
  'not-an-approver': (click) => inStep(click, notApproverText),
  'no-access': ({ approval, by, step }) =>
    hasOutsideSeat(approval, by, step)
      ? () => `You can’t open this work item in Jira, so nothing was changed. ${WHERE_OUTSIDERS_DECIDE}`
      : undefined,
  'access-unknown':
    ({ approval }) =>
    () =>
      unknownAccessText(approval.subject),
  'content-changed': ({ since }) => since && (() => escapeMrkdwn(staleText(since.view, since.seen), MAX_CHANGE_CHARS)),
  'step-not-open': (click) => () => `${refusedText('step-not-open')}${changesFor(click)}`,
  'asked-anew': (click) => () => `${refusedText('asked-anew')}${changesFor(click)}`,
  outdated: (click) => (nameOf) => {
    const { requester, outdatedAt } = click.approval;
    return `The content changed${outdatedAt === undefined ? '' : ` (${slackDate(outdatedAt)})`}, so nobody can decide now.${changesFor(click)} ${nameOf(requester)} can request approval again.`;
  },
};

const MAX_CHANGE_CHARS = 2_000;

const changesFor = ({ since }: ClickContext): string =>
  since === undefined ? '' : ` ${escapeMrkdwn(changesText(since.view, since.seen), MAX_CHANGE_CHARS)}`.trimEnd();

function inStep(
  { approval, step: index }: ClickContext,
  text: (step: Step) => Sentence | undefined,
): Sentence | undefined {
  const step = approval.steps[index];
  return step && text(step);
}

function alreadyDecidedText(step: Step, by: PersonId): Sentence | undefined {
  const ownDecision = decisionOf(step, by);
  if (ownDecision !== undefined)
    return () => `You already ${DECIDED[ownDecision.kind]} (${slackDate(ownDecision.at)}).`;
  const delegateDecision = step.approvers.find(({ id }) => id === by)?.decision;
  return (
    delegateDecision &&
    ((nameOf) => `${nameOf(delegateDecision.by ?? by)} already decided for you (${slackDate(delegateDecision.at)}).`)
  );
}

const closedText = (approval: Approval): Sentence | undefined =>
  approval.status === 'pending'
    ? undefined
    : tooLateText(approval, approval.steps, `the approval ${ENDED[approval.status]}`);

const closedStepText = (step: Step): Sentence | undefined =>
  'closedAt' in step ? tooLateText(step, [step], 'this step closed') : undefined;

/**
 * Names a person only if their approval or rejection closed the step or approval. A vote or a deadline names no one.
 */
function tooLateText(
  { status, closedAt }: ClosedApproval | ClosedStep,
  steps: readonly Step[],
  otherwise: string,
): Sentence {
  const lastToDecide = steps
    .flatMap(({ approvers }) => approvers)
    .sort((one, other) => (other.decision?.sequence ?? 0) - (one.decision?.sequence ?? 0))[0];
  const isDecisive = lastToDecide?.decision?.at === closedAt && DECIDED[lastToDecide.decision.kind] === status;
  const decider = isDecisive ? deciderOf(lastToDecide) : undefined;
  return (nameOf) =>
    `Too late: ${decider === undefined ? otherwise : `${nameOf(decider)} ${status} this`} (${slackDate(closedAt)}).`;
}

const ENDED: Record<Exclude<Approval['status'], 'pending'>, string> = {
  approved: 'closed',
  rejected: 'closed',
  expired: 'expired',
  cancelled: 'was cancelled',
};

function expiredText(step: Step): Sentence | undefined {
  const due = 'clock' in step ? step.clock?.dueAt : undefined;
  return due === undefined ? undefined : () => `Too late: the deadline was ${slackDate(due)}.`;
}

function leftText(step: Step, by: PersonId): Sentence | undefined {
  const left = step.approvers.find(({ id }) => id === by)?.left;
  if (left === undefined) return undefined;
  const { to, at } = left;
  return (nameOf) =>
    `You’re no longer an approver here (since ${slackDate(at)}).${to === undefined ? '' : ` It was reassigned to ${nameOf(to)}.`}`;
}

function notApproverText(step: Step): Sentence {
  const asked = step.approvers.filter(isUndecided).map(({ id }) => id);
  return (nameOf) => {
    const who = namesInSlack(asked, nameOf);
    const askedSentence = who === '' ? '' : ` Baton asked ${who}.`;
    return `You’re not an approver here.${askedSentence} Wrong account? Type \`${APP_COMMAND} link\` in any channel.`;
  };
}
