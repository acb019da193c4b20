import { defineCatalog, type ValuesOf } from '../../messaging/templates/catalog';
import { NOTICE_ENTRIES } from './default-texts/notices';
import { VARIABLES } from './default-texts/parts';
import { REQUEST_ENTRIES } from './default-texts/requests';

const ENTRIES = { ...REQUEST_ENTRIES, ...NOTICE_ENTRIES };

/** All messages about approvals, and how the admins' editor groups them. Their texts are in `default-texts/`. */
export const approvalCatalog = defineCatalog('approval', VARIABLES, ENTRIES, {
  isForPages: true,
  fields: ['priority', 'type', 'status', 'assignee', 'version', 'details'],
  followsTitlesOnly: true,
  main: [
    'request',
    'request-again',
    'request-external',
    'reminder',
    'changes-requested',
    'approved',
    'rejected',
    'outdated',
  ],
  variants: {
    request: {
      'request-automatic': 'Automatic start',
      'request-vote': 'Vote',
      'request-vote-automatic': 'Automatic vote',
      'request-delegate': 'To a delegate',
      'request-reassigned': 'Reassigned',
      'request-added': 'Added approver',
      'request-escalated': 'Escalated',
      'channel-request': 'In a channel',
      'request-hidden': 'Without access',
      'request-hidden-delegate': 'Delegate without access',
      'request-unconfirmed': 'Access unknown',
    },
    approved: { news: 'Told to others', 'news-vote': 'A vote, told to others' },
    'vote-ready': { 'vote-closable': 'Before everyone has voted' },
    rejected: { 'one-rejection': 'By one of several approvers' },
    outdated: {
      'request-outdated': 'To approvers',
      'outdated-approved': 'After the approval',
      'outdated-incomplete': 'Another step is needed',
    },
    'channel-progress': { 'channel-outcome': 'Outcome' },
    'customer-question': { 'customer-answered': 'The customer’s answer' },
    'customer-changes': { 'customer-resubmitted': 'The customer’s note', 'customer-changes-undone': 'Undone' },
    changed: {
      'changed-undecided': 'Before deciding',
      'changed-row': 'A table’s field',
      'changed-asked-again': 'Asked again',
      'changed-by-approver': 'By an approver',
    },
    'not-approved': { 'text-restored': 'Approved text restored' },
    'question-colleague': { question: 'From an external approver', 'question-reminder': 'Reminder' },
    overdue: { 'overdue-unanswered': 'With an open question' },
    'escalation-failed': { 'escalation-failed-unanswered': 'With an open question' },
    'answer-colleague': { answer: 'To an external approver' },
    'approver-no-access': { 'moderator-no-access': 'Moderator' },
    'not-delivered': { 'moderator-not-reached': 'Moderator' },
    'action-failed': { 'customer-not-told': 'Customer not told', 'reply-not-added': 'Customer’s reply not added' },
    'no-access': { 'cannot-check': 'After the approval', 'cannot-edit': 'Can’t edit the page' },
  },
  endStates: {
    request: {
      decided: 'After deciding',
      'decided-by-other': 'Someone else decided',
      'returned-by-reader': 'After requesting changes',
      returned: 'While changes are made',
      'step-closed': 'Step closed',
      'not-yet': 'Earlier step reopened',
      removed: 'No longer an approver',
      'removed-editor': 'Edited the content',
      reassigned: 'Reassigned to someone else',
      replaced: 'Replaced by a newer message',
      'channel-decided': 'All decided, in a channel',
      'channel-step-closed': 'Step closed, in a channel',
    },
    approved: { undone: 'Undone', 'news-hidden': 'No longer shown to others' },
    cancelled: { restored: 'Page restored', archived: 'Approval archived', deleted: 'Approval deleted' },
    'vote-ready': { 'closed-by-reader': 'After closing it', 'vote-not-ready': 'No longer to close' },
    'edit-waiting': { 'sent-for-approval': 'Sent for approval', 'edit-resolved': 'No action needed' },
    'question-colleague': {
      'question-answered': 'After answering',
      'question-answered-by': 'Someone else answered',
      'question-closed': 'No longer open',
    },
    'action-failed': { resolved: 'Any problem, once resolved' },
    stuck: { unstuck: 'No longer stuck' },
  },
});

export type MessageType = Parameters<typeof approvalCatalog.say>[0];
export type Values = ValuesOf<typeof VARIABLES>;
