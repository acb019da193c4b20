import {
  type ButtonTable,
  COMMAND,
  type FormDeclaration,
  LASTING_COMMAND,
  OBJECTING_COMMAND,
  opensForm,
  slackButtons,
} from '../../../messaging/bridge/engine';
import { DECISION_LABEL } from '../../core/verdict/labels';

// Every request from Slack loads this file, so it imports no schema and no handler.

const READING = { title: 'Read and decide', isReadOnly: true, isSlow: true, isDialog: true } as const;

/** Each of these shows the "Read and decide" dialog at another position. `approvals/slack/reading/` renders it. */
export const READING_FORMS = {
  read: READING,
  'read-text': READING,
  'read-changes': READING,
  'read-previous': READING,
  'read-next': READING,
} satisfies Record<string, FormDeclaration>;

/** Keyed by callback ID. `forms.ts` renders each form, and `commands.ts` reads the submitted ones. */
export const FORMS = {
  'decide-approve': { title: DECISION_LABEL.approve },
  'decide-reject': { title: DECISION_LABEL.reject, mayObject: true },
  'decide-request-changes': { title: DECISION_LABEL['request-changes'], mayObject: true },
  'decide-abstain': { title: DECISION_LABEL.abstain },
  'decide-vote': { title: DECISION_LABEL.vote, mayObject: true },
  'reassign-approval': { title: 'Reassign approval' },
  'ask-question': { title: 'Ask a question', progress: 'Sending your question… You can close this.' },
  'answer-question': { title: 'Answer question', isSlow: true },
  details: { title: 'Approval', isReadOnly: true, isSlow: true },
  'own-decision': { title: 'Your decision', isReadOnly: true, isDialog: true },
} satisfies Record<string, FormDeclaration>;
export type FormId = keyof typeof FORMS;

/** Keyed by action ID. Each decision has two buttons: one decides immediately, and one opens a form. */
export const BUTTONS = {
  approve: { label: DECISION_LABEL.approve, style: 'primary', action: COMMAND },
  reject: { label: DECISION_LABEL.reject, style: 'danger', action: OBJECTING_COMMAND },
  'request-changes': { label: DECISION_LABEL['request-changes'], action: OBJECTING_COMMAND },
  abstain: { label: DECISION_LABEL.abstain, action: COMMAND },
  vote: { label: DECISION_LABEL.vote, style: 'primary', action: OBJECTING_COMMAND },
  'approve-form': { label: `${DECISION_LABEL.approve}…`, style: 'primary', action: opensForm('decide-approve') },
  'reject-form': { label: `${DECISION_LABEL.reject}…`, style: 'danger', action: opensForm('decide-reject') },
  'request-changes-form': {
    label: `${DECISION_LABEL['request-changes']}…`,
    action: opensForm('decide-request-changes'),
  },
  'abstain-form': { label: `${DECISION_LABEL.abstain}…`, action: opensForm('decide-abstain') },
  'vote-form': { label: `${DECISION_LABEL.vote}…`, style: 'primary', action: opensForm('decide-vote') },
  'approve-with-comment': { label: 'Approve with a comment…', action: opensForm('decide-approve') },
  'reject-with-comment': { label: 'Reject with a comment…', action: opensForm('decide-reject') },
  view: { label: 'View details', action: opensForm('details') },
  'own-decision': { label: 'View your decision', action: opensForm('own-decision') },
  'reassign-approval': { label: 'Reassign…', action: opensForm('reassign-approval') },
  'ask-question': { label: 'Ask a question…', action: opensForm('ask-question') },
  'answer-question': { label: 'Answer…', style: 'primary', action: opensForm('answer-question') },
  withdraw: { label: 'Undo', action: COMMAND },
  'retry-action': { label: 'Try again', style: 'primary', action: LASTING_COMMAND },
  'request-again': { label: 'Request again', style: 'primary', action: LASTING_COMMAND },
  remind: { label: 'Remind', action: COMMAND },
  read: { label: 'Read', action: opensForm('read') },
  'next-request': { label: 'Next request', style: 'primary', action: opensForm('read') },
  'read-text': { label: 'Whole text', action: opensForm('read-text') },
  'read-changes': { label: 'Changes', action: opensForm('read-changes') },
  'read-previous': { label: 'Previous', action: opensForm('read-previous') },
  'read-next': { label: 'Next', action: opensForm('read-next') },
} satisfies ButtonTable<FormId | keyof typeof READING_FORMS>;
export type ButtonId = keyof typeof BUTTONS;

// The first dialog is the one in which a list's forms show their result.
export const approvalButtons = slackButtons('apr-', BUTTONS, { ...READING_FORMS, ...FORMS });
