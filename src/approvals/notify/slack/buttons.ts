import type { ActionsBlock, Button, ConfirmationDialog } from '@slack/types';
import type { Instant } from '../../../base/shared/brand';
import { dayAndTime } from '../../../base/time/instant';
import { CHECK_ACCESS } from '../../../messaging/blocks/actions';
import { label, menuOf, plain, productOf, shortNameOf } from '../../../messaging/blocks/elements';
import type { ButtonType } from '../../../messaging/bridge/engine';
import { canDecideInSlack, type SlackBehavior } from '../../../messaging/core/delivery';
import { DEFAULT_BEHAVIOR } from '../../../messaging/workspaces/model';
import type { Subject } from '../../../site/subjects/core/model';
import { isDecisionOffered, needsComment } from '../../core/commands/checks';
import type { DecisionKind, Step } from '../../core/model';
import type { ActionOffer, StepToDecide, UndoOffer } from '../../core/offers/offers';
import { DECISION_LABEL } from '../../core/verdict/labels';
import type { Listing } from '../../core/verdict/series';
import { CONFIRM_TITLE, confirmText } from '../words/changed';
import { itemOf } from '../words/status';
import { BUTTONS, type ButtonId } from './actions';

/**
 * The buttons of approval messages. `token` is the value that Slack sends back with a click. It identifies the
 * notification, or else the approval and its step.
 */

/** In display order. */
const DECISIONS: readonly DecisionKind[] = ['approve', 'vote', 'request-changes', 'reject', 'abstain'];

const OPEN = 'open';
const SCREEN_READER_CHARS = 75;

/** Whether the decision needs a choice of options or a comment. A request for changes always asks which ones. */
const needsForm = (step: Step, kind: DecisionKind): boolean =>
  kind === 'vote' || kind === 'request-changes' || needsComment(step, kind);

/** The actions that a message offers, besides opening the subject and the details. */
export type OfferedActions = {
  readonly decide?: StepToDecide;
  /** Set if the content has changed since the reader was asked. */
  readonly isChanged?: boolean;
  /** Set if the "Read and decide" dialog has changes to show. */
  readonly hasChanges?: boolean;
  /** The other approvals of the subject that a rejection would overrule. */
  readonly ends?: Listing['ends'];
  /** The reader's time zone, because Slack doesn't format times in a confirmation. */
  readonly timeZone?: string;
  readonly reassign?: ActionOffer<'reassign'>;
  readonly ask?: ActionOffer<'ask'>;
  /** For a reader from outside, who asks on the page behind their link. */
  readonly askViaLink?: ActionOffer<'ask-via-link'>;
  readonly answer?: ActionOffer<'answer'>;
  /** Leads from a notice back to the request, in the "Read and decide" dialog. */
  readonly review?: StepToDecide;
  readonly undo?: UndoOffer;
  readonly remind?: ActionOffer<'remind'>;
  readonly retry?: ActionOffer<'retry-action'>;
  /** `isEarly` is set if Baton would request approval by itself later. */
  readonly restart?: ActionOffer<'request-again'> & { readonly endsEarlier: boolean; readonly isEarly?: boolean };
  readonly checkAccess?: boolean;
  /** Leaves only the link to the subject. */
  readonly isLinkOnly?: boolean;
  /** An outsider can only decide and undo. */
  readonly outside?: true;
  /** The link to the message that replaces this one. */
  readonly newer?: string;
};

/** The buttons always have the same order: the decisions, the link to the subject, and a menu with the rest. */
export function messageButtons(
  subject: Subject,
  token: string,
  {
    decide: step,
    isChanged,
    ends,
    timeZone,
    reassign,
    ask,
    answer,
    review,
    undo,
    remind,
    retry,
    restart,
    newer,
    isLinkOnly,
    outside,
  }: OfferedActions,
  behavior: SlackBehavior = DEFAULT_BEHAVIOR,
): ActionsBlock['elements'] {
  if (newer !== undefined) return [{ type: 'button', action_id: 'newer', text: label('Go to message'), url: newer }];
  if (!behavior.actionButtons) return [approvalLink(subject)];
  if (isLinkOnly) return [openButton(subject)];
  const details = button('view', token, `View the approval of ${shortNameOf(subject)}`);
  const offered = DECISIONS.filter((kind) => step !== undefined && isDecisionOffered(step, kind));
  if (!canDecideInSlack(behavior))
    return [...offered.map((kind) => decisionLink(subject, kind)), openButton(subject), details];

  const toButton = (kind: DecisionKind): Button =>
    decisionButton(subject, {
      kind,
      token,
      opensForm: step !== undefined && needsForm(step, kind),
      isChanged,
      ends,
      timeZone,
    });
  const buttonIf = (offer: ActionOffer<string> | undefined, id: ButtonId): Button[] =>
    offer ? [button(id, token)] : [];
  const undoButtons = undo ? [undoButton(subject, token)] : [];
  const forms = [...commentButtons(step, token), ...buttonIf(ask, 'ask-question')];
  if (outside) return [...offered.map(toButton), ...undoButtons, ...menuIfAny(forms)];
  // With the details, these can fill all five options of a menu.
  const menuItems = [...forms, ...buttonIf(reassign, 'reassign-approval')];
  return [
    ...offered.map(toButton),
    ...buttonIf(answer, 'answer-question'),
    ...(review ? [{ ...reviewButton(subject, token, behavior), text: label('Review and decide') }] : []),
    ...undoButtons,
    ...buttonIf(retry, 'retry-action'),
    ...(restart ? [restartButton(subject, token, restart)] : []),
    ...(remind ? [remindButton(subject, token, remind)] : []),
    openButton(subject),
    menuItems.length === 0 ? details : menuOf([...menuItems, details]),
  ];
}

const menuIfAny = (buttons: readonly Button[]): ActionsBlock['elements'] =>
  buttons.length === 0 ? [] : [menuOf(buttons)];

/** Only the ways to decide, as in an outsider's request, and to ask a question if that is offered. */
export const decisionButtons = (subject: Subject, token: string, offers: OfferedActions): ActionsBlock['elements'] =>
  messageButtons(subject, token, { ...offers, outside: true });

/** The button that opens the dialog, if the reader could decide there, and the site lets Slack have the text. */
export function readButtons(
  subject: Subject,
  token: string,
  { decide, hasChanges }: OfferedActions,
  behavior: SlackBehavior,
): Button[] {
  if (decide === undefined || !canDecideInSlack(behavior) || behavior.titlesOnly) return [];
  const text = `${BUTTONS.read.label} ${hasChanges ? 'changes' : itemOf(subject)}`;
  return [{ ...button('read', token, `${text}: ${shortNameOf(subject)}`), text: label(text) }];
}

/** If a comment is required, the decision's own button opens the form. */
const commentButtons = (step: Step | undefined, token: string): readonly Button[] =>
  (['approve', 'reject'] as const)
    .filter((kind) => step && isDecisionOffered(step, kind) && !needsForm(step, kind))
    .map((kind) => button(`${kind}-with-comment`, token));

/** Renders a button handled by the approval engine. Screen readers announce `description`. */
export function button(id: ButtonId, token: string, description?: string): Button {
  const { label: text, style }: ButtonType = BUTTONS[id];
  return {
    type: 'button',
    action_id: id,
    text: label(text),
    value: token,
    accessibility_label: description && plain(description, SCREEN_READER_CHARS).text,
    style,
  };
}

/** The bridge handles clicks on this button. */
export const checkAccessButton = (token: string): Button => ({
  type: 'button',
  action_id: CHECK_ACCESS,
  text: label('Check again'),
  value: token,
});

export const undoButton = (subject: Subject, token: string): Button =>
  button('withdraw', token, `Undo your decision on ${shortNameOf(subject)}`);

/** Opens the dialog from a list, or the subject if people have to sign in before they decide. */
export const reviewButton = (subject: Subject, token: string, behavior: SlackBehavior): Button => ({
  ...(canDecideInSlack(behavior) ? button('read', token, `Review ${shortNameOf(subject)}`) : openButton(subject)),
  text: label('Review'),
});

export const remindButton = (subject: Subject, token: string, _offer: ActionOffer<'remind'>): Button =>
  button('remind', token, `Remind everyone who hasn’t decided on ${shortNameOf(subject)}`);

export function restartButton(
  subject: Subject,
  token: string,
  { endsEarlier, isEarly }: NonNullable<OfferedActions['restart']>,
): Button {
  const base = button(
    'request-again',
    token,
    `Request approval of ${shortNameOf(subject)} ${isEarly ? 'now' : 'again'}`,
  );
  if (isEarly) return { ...base, text: label('Request now') };
  const warning = endsEarlier ? ' The earlier approval, which still counts, ends at once.' : '';
  const confirm = {
    title: label('Request again?'),
    text: label(`A new approval asks everyone about the content as it is now.${warning}`),
    confirm: label(BUTTONS['request-again'].label),
    deny: label('Cancel'),
  };
  return { ...base, confirm };
}

/** Links to the subject, where people sign in before they decide. */
const decisionLink = (subject: Subject, kind: DecisionKind): Button => ({
  type: 'button',
  action_id: `${kind}-link`,
  text: label(DECISION_LABEL[kind]),
  url: subject.url,
  accessibility_label: plain(
    `${DECISION_LABEL[kind]} ${shortNameOf(subject)} in ${productOf(subject)}`,
    SCREEN_READER_CHARS,
  ).text,
});

export const approvalLink = (subject: Subject): Button => ({
  ...openButton(subject),
  text: label('View approval'),
  accessibility_label: plain(`View approval of ${shortNameOf(subject)} in ${productOf(subject)}`, SCREEN_READER_CHARS)
    .text,
});

export const decisionPageButton = (url: string): Button => ({
  type: 'button',
  action_id: OPEN,
  text: label('Review and decide'),
  style: 'primary',
  url,
});

export const approvalPageButton = (url: string): Button => ({
  type: 'button',
  action_id: OPEN,
  text: label('Open the approval'),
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
  {
    kind,
    token,
    opensForm,
    isChanged,
    ends,
    timeZone,
  }: OfferedActions & { kind: DecisionKind; token: string; opensForm: boolean },
): Button {
  const base = button(opensForm ? `${kind}-form` : kind, token, `${DECISION_LABEL[kind]} ${shortNameOf(subject)}`);
  // A form already serves as a confirmation.
  if (opensForm) return base;
  if (kind === 'approve' && isChanged) return { ...base, confirm: changedDialog(subject) };
  return kind === 'reject' ? { ...base, confirm: rejectDialog(subject, ends, timeZone) } : base;
}

const changedDialog = (subject: Subject): ConfirmationDialog => ({
  title: label(CONFIRM_TITLE),
  text: label(confirmText(subject)),
  confirm: label(DECISION_LABEL.approve),
  deny: label('Cancel'),
});

export const endsText = (
  { count, startedAt }: NonNullable<Listing['ends']>,
  formatTime: (at: Instant) => string,
): string =>
  `A rejection also ends the approval from ${formatTime(startedAt)}${count > 1 ? `, and ${count - 1} more` : ''}.`;

/** Guards against an accidental click. */
const rejectDialog = (subject: Subject, ends: Listing['ends'], timeZone = 'UTC'): ConfirmationDialog => ({
  title: label('Reject?'),
  text: plain(
    `${ends ? endsText(ends, (at) => dayAndTime(at, timeZone)) : `You’re about to reject ${shortNameOf(subject)}.`} The requester can see your decision.`,
    300,
  ),
  confirm: label('Reject'),
  deny: label('Cancel'),
  style: 'danger',
});
