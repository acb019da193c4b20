import type { ActionsBlock, Button, ConfirmationDialog } from '@slack/types';
import { DEFAULT_BEHAVIOR, type SlackBehavior } from '../../slack/connections/model';
import { DELEGATE } from '../../slack/ui/actions';
import { label, menuOf, plain, productOf, shortNameOf } from '../../slack/ui/elements';
import { LIMITS } from '../../slack/ui/limits';
import type { Subject } from '../../subjects/core/model';
import { isOffered, needsComment } from '../core/commands/cast';
import { DECISION_LABEL } from '../core/labels';
import type { DecisionKind, Step } from '../core/model';
import { FORM, REMIND, VIEW, WITHDRAW } from './actions';

/** In display order; `action_id` is the kind of decision. */
const ORDER: readonly DecisionKind[] = ['approve', 'vote', 'reject', 'request-changes', 'abstain'];
const STYLE: Partial<Record<DecisionKind, 'primary' | 'danger'>> = {
  approve: 'primary',
  vote: 'primary',
  reject: 'danger',
};

const OPEN = 'open';

/** Whether the decision needs a choice of options or a comment. */
const needsForm = (step: Step, kind: DecisionKind): boolean => kind === 'vote' || needsComment(step, kind);

type More = {
  /** Whether the approval still runs. */
  readonly view?: boolean;
  /** Whether the reader is an approver, not a delegate, and so may delegate. */
  readonly delegate?: boolean;
  /** Whether the reader's decision can be taken back. */
  readonly takeBack?: boolean;
  readonly behavior?: SlackBehavior;
};

/** Without a step, only the link to the subject is left. */
export function requestButtons(
  subject: Subject,
  token: string,
  step: Step | undefined,
  { view = false, delegate = false, takeBack = false, behavior = DEFAULT_BEHAVIOR }: More = {},
): ActionsBlock['elements'] {
  if (!behavior.actionButtons) return [viewButton(subject, token, 'View approval')];
  const offered = step === undefined ? [] : ORDER.filter((kind) => isOffered(step, kind));
  const here = behavior.actWithoutLogin;
  const first = [
    ...offered.map((kind) =>
      here ? decisionButton(subject, { kind, token, form: isForm(step, kind) }) : decisionLink(subject, kind),
    ),
    ...(takeBack && here ? [takeBackButton(subject, token)] : []),
  ];
  const more = [
    ...(view ? [viewButton(subject, token, 'View')] : []),
    ...(delegate && here ? [delegateButton(subject, token)] : []),
  ];
  const isCrowded = more.length > 1 && first.length + more.length + 1 > LIMITS.buttonsInRow;
  return isCrowded ? [...first, openButton(subject), menuOf(more)] : [...first, ...more, openButton(subject)];
}

const isForm = (step: Step | undefined, kind: DecisionKind) => step !== undefined && needsForm(step, kind);

const viewButton = (subject: Subject, token: string, text: string): Button => ({
  type: 'button',
  action_id: VIEW,
  text: label(text),
  value: token,
  accessibility_label: plain(`View the approval of ${shortNameOf(subject)}`, 75).text,
});

const delegateButton = (subject: Subject, token: string): Button => ({
  type: 'button',
  action_id: DELEGATE,
  text: label('Delegate…'),
  value: token,
  accessibility_label: plain(`Let someone decide on ${shortNameOf(subject)} and all else in your place`, 75).text,
});

const takeBackButton = (subject: Subject, token: string): Button => ({
  type: 'button',
  action_id: WITHDRAW,
  text: label('Take back'),
  value: token,
  accessibility_label: plain(`Take back your decision on ${shortNameOf(subject)}`, 75).text,
});

export const remindButton = (subject: Subject, token: string): Button => ({
  type: 'button',
  action_id: REMIND,
  text: label('Remind'),
  value: token,
  accessibility_label: plain(`Remind those who have not decided on ${shortNameOf(subject)}`, 75).text,
});

/** Links to the subject, where people sign in before they decide. */
const decisionLink = (subject: Subject, kind: DecisionKind): Button => ({
  type: 'button',
  action_id: `${kind}-link`,
  text: label(DECISION_LABEL[kind]),
  url: subject.url,
  accessibility_label: plain(`${DECISION_LABEL[kind]} ${shortNameOf(subject)} in ${productOf(subject)}`, 75).text,
});

export const decisionPageButton = (url: string): Button => ({
  type: 'button',
  action_id: OPEN,
  text: label('Review and decide'),
  style: 'primary',
  url,
});

export function openButton(subject: Subject): Button {
  return {
    type: 'button',
    action_id: OPEN,
    text: label(`Open in ${productOf(subject)}`),
    url: subject.url,
    accessibility_label: `Open ${plain(shortNameOf(subject), 50).text} in ${productOf(subject)}`,
  };
}

function decisionButton(
  subject: Subject,
  { kind, token, form }: { kind: DecisionKind; token: string; form: boolean },
): Button {
  const style = STYLE[kind];
  return {
    type: 'button',
    action_id: form ? `${kind}${FORM}` : kind,
    text: label(form ? `${DECISION_LABEL[kind]}…` : DECISION_LABEL[kind]),
    value: token,
    accessibility_label: plain(`${DECISION_LABEL[kind]} ${shortNameOf(subject)}`, 75).text,
    style,
    ...(kind === 'reject' && !form ? { confirm: rejectDialog(subject) } : {}),
  };
}

/** Guards against a mistaken click. With a form, the reason is confirmation enough. */
const rejectDialog = (subject: Subject): ConfirmationDialog => ({
  title: label('Reject this?'),
  text: plain(`${shortNameOf(subject)} will be rejected. This ends your part in the approval.`, 300),
  confirm: label('Reject'),
  deny: label('Keep it open'),
  style: 'danger',
});
