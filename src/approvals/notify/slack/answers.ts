import { APP_COMMAND } from '../../../base/app-names';
import { isExternal, type PersonId } from '../../../base/shared/brand';
import { productOf, slackDate } from '../../../messaging/blocks/elements';
import { escapeMrkdwn } from '../../../messaging/blocks/limits';
import type { RefusedClick } from '../../../messaging/bridge/engine';
import type { Sentence } from '../../../messaging/core/inbox';
import type { ApprovalRefusal } from '../../core/command';
import type { Approval, ClosedApproval, ClosedStep, DecisionKind, Step } from '../../core/model';
import { hasLostSeat, hasOutsideSeat } from '../../core/steps/outsiders';
import { decisionOf } from '../../core/steps/seat';
import { deciderOf, isUndecided } from '../../core/steps/steps';
import { DECISION_LABEL } from '../../core/verdict/labels';
import { DECIDED } from '../../core/words';
import { changesText, refusalText, staleText } from '../words/refusals';

type ClickRefusal = ApprovalRefusal | 'not-found' | 'not-involved' | 'details-hidden';

export const WHERE_OUTSIDERS_DECIDE = 'Decide in your direct message from Baton, or use the link in your email.';
const NOT_INVOLVED = 'Only the requester and approvers can see these details.';

const NO_ACCESS = 'Baton shows the details only to people with access. Open the work item or page to see them.';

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

/**
 * `by` is the person who clicked. `seen` identifies the content they saw, and is set only after their access has been
 * confirmed.
 */
export type ClickContext = {
  readonly approval: Approval;
  readonly step: number;
  readonly by: PersonId;
  readonly seen?: string;
};
type NameOf = (id: PersonId) => string;

/** Block IDs of the form inputs. */
export const COMMENT = 'comment';
export const OPTIONS = 'options';
export const SECOND_STEP = 'second-step';
export const PERSON = 'person';
export const REASON = 'reason';

const MAX_NAMES = 2;

export function waitingFor(step: Step | undefined, nameOf: NameOf, except?: PersonId): string {
  return listNames(
    (step?.approvers ?? []).filter((each) => isUndecided(each) && each.id !== except).map(({ id }) => id),
    nameOf,
  );
}

function listNames(ids: readonly PersonId[], nameOf: NameOf): string {
  const names = ids.slice(0, MAX_NAMES).map(nameOf);
  const more = ids.length - names.length;
  if (more > 0) return `${names.join(', ')} and ${more} more`;
  return names.join(' and ');
}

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
  'unknown-option': OPTIONS,
  'one-option-only': OPTIONS,
};

export const refused = (code: ClickRefusal, about?: ClickContext, written?: string): RefusedClick => ({
  code,
  text: refusalSentence(code, about),
  forEveryone: FOR_EVERYONE.has(code),
  input: INPUT_BY_REFUSAL[code],
  isTemporary: code === 'too-many-clicks' || undefined,
  isStale: STALE.has(code) || undefined,
  written,
});

function refusalSentence(refusal: ClickRefusal, about?: ClickContext): Sentence {
  const said = about === undefined ? undefined : DETAILED_TEXTS[refusal]?.(about);
  if (about === undefined || said === undefined) return () => refusedText(refusal);
  const { approval, by } = about;
  const isOutsider = hasOutsideSeat(approval, by);
  if ((isOutsider || isExternal(by)) && hasLostSeat(approval, by)) return () => refusedText('no-longer-asked');
  if (!isOutsider) return said;
  if (approval.sharing?.isStopped || mayTellFormerMember(refusal, about)) return () => refusedText(refusal);
  return (nameOf, quote) => said((id) => (isExternal(id) ? 'an external approver' : nameOf(id)), quote);
}

const TELLS_OUTCOME: ReadonlySet<ClickRefusal> = new Set(['approval-closed', 'step-closed', 'step-expired']);

/** An answer can't wait for Jira, so it doesn't know whether an outsider is still in the step's group or role. */
function mayTellFormerMember(refusal: ClickRefusal, { approval, step: index }: ClickContext): boolean {
  const { asks, named } = approval.steps[index] ?? {};
  const mayAskGroup = asks?.type === 'group' || asks?.type === 'role' || (asks?.type === 'field' && !named);
  return mayAskGroup && TELLS_OUTCOME.has(refusal);
}

const DETAILED_TEXTS: Partial<Record<ClickRefusal, (about: ClickContext) => Sentence | undefined>> = {
  'already-decided': (about) => inStep(about, (step) => alreadyDecidedText(step, about.by)),
  'approval-closed': ({ approval }) => closedText(approval),
  'step-closed': (about) => inStep(about, closedStepText),
  'step-expired': (about) => inStep(about, expiredText),
  'no-longer-asked': (about) => inStep(about, (step) => leftText(step, about.by)),
  'not-an-approver': (about) => inStep(about, notApproverText),
  'no-access': ({ approval, by, step }) =>
    hasOutsideSeat(approval, by, step)
      ? () => `You can’t open this work item in Jira, so nothing was changed. ${WHERE_OUTSIDERS_DECIDE}`
      : undefined,
  'access-unknown':
    ({ approval }) =>
    () =>
      `${refusedText('access-unknown')} Decide in ${productOf(approval.subject)}.`,
  'content-changed': ({ approval, seen }) =>
    seen === undefined ? undefined : () => escapeMrkdwn(staleText(approval, seen), MAX_CHANGE_CHARS),
  'step-not-open': (about) => () => `${refusedText('step-not-open')}${changesFor(about)}`,
  'asked-anew': (about) => () => `${refusedText('asked-anew')}${changesFor(about)}`,
  outdated: (about) => (nameOf) => {
    const { requester, outdatedAt } = about.approval;
    return `The content changed${outdatedAt === undefined ? '' : ` (${slackDate(outdatedAt)})`}, so nobody can decide now.${changesFor(about)} ${nameOf(requester)} can restart the approval.`;
  },
};

const MAX_CHANGE_CHARS = 2_000;

const changesFor = ({ approval, seen }: ClickContext): string =>
  seen === undefined ? '' : ` ${escapeMrkdwn(changesText(approval, seen), MAX_CHANGE_CHARS)}`.trimEnd();

function inStep(
  { approval, step: index }: ClickContext,
  text: (step: Step) => Sentence | undefined,
): Sentence | undefined {
  const step = approval.steps[index];
  return step && text(step);
}

function alreadyDecidedText(step: Step, by: PersonId): Sentence | undefined {
  const own = decisionOf(step, by);
  if (own !== undefined) return () => `You already ${DECIDED[own.kind]} (${slackDate(own.at)}).`;
  const made = step.approvers.find(({ id }) => id === by)?.decision;
  return made && ((nameOf) => `${nameOf(made.by ?? by)} already decided for you (${slackDate(made.at)}).`);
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
  const last = steps
    .flatMap(({ approvers }) => approvers)
    .sort((one, other) => (other.decision?.sequence ?? 0) - (one.decision?.sequence ?? 0))[0];
  const isDecisive = last?.decision?.at === closedAt && DECIDED[last.decision.kind] === status;
  const decider = isDecisive ? deciderOf(last) : undefined;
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
    const who = listNames(asked, nameOf);
    const may = who === '' ? '' : ` Baton asked ${who}.`;
    return `You’re not an approver here.${may} Wrong account? Type \`${APP_COMMAND} link\` in any channel.`;
  };
}
