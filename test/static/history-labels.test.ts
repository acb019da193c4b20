import { expect, it } from 'vitest';
import type { NotificationRow, NotificationView } from '../../src/app/contract';
import { noticeTypeOf as approvalNotice } from '../../src/approvals/notify/notices';
import { noticeTypeOf as workNotice } from '../../src/assignments/notify/notices';
import { scheduleNoticeTypeOf as onCallNotice } from '../../src/assignments/on-call/notify/notices';
import { CLOSING_EMAIL } from '../../src/messaging/core/model';
import {
  csvResultOf,
  firstRouteOf,
  recipientLabel,
  resultLineOf,
  shortTypeOf,
} from '../../static/app/src/settings/history/labels';
import { historyTexts } from '../../static/app/src/texts/history';

const ROW: NotificationView = {
  key: 'row-1',
  createdAt: 0,
  kind: 'notice',
  surface: 'email',
  status: 'sent',
  attempts: 1,
  subject: 'SHOP-1',
  approvalId: 'approval-1',
};

it.each<[string, Partial<NotificationRow>]>([
  ['Jira', { surface: 'comment', product: 'jira' }],
  ['Confluence', { surface: 'property', product: 'confluence' }],
  ['Jira', { surface: 'change', product: 'jira' }],
  ['#team', { surface: 'slack-channel', channel: 'team' }],
  ['Ben Castle', { recipient: 'ben' }],
])('names the destination "%s"', (label, row) => {
  expect(recipientLabel({ ...ROW, ...row }, () => 'Ben Castle')).toBe(label);
});

it.each<[string, Partial<NotificationView>]>([
  ['an approval', { topic: approvalNotice({ topic: CLOSING_EMAIL })?.label }],
  ['an offer', { label: workNotice({ topic: CLOSING_EMAIL })?.label }],
  ['a swap', { label: onCallNotice({ topic: CLOSING_EMAIL })?.label }],
])('calls the closing email of %s "Request closed"', (_what, row) => {
  expect(shortTypeOf({ ...ROW, ...row })).toBe('Request closed');
});

it.each<[string, Partial<NotificationRow>]>([
  ['SENT', {}],
  [
    'Asked in #team',
    { kind: 'request', status: 'suppressed', surface: 'slack-channel', askedIn: 'team', reason: 'Why.' },
  ],
  ['FAILED · Emailed instead · Why.', { status: 'fallen-back', reason: 'Why.' }],
  ['NOT SENT · Why.', { status: 'suppressed', reason: 'Why.' }],
])('gives a message in the timeline the result "%s"', (line, row) => {
  expect(resultLineOf({ ...ROW, ...row })).toBe(line);
});

it.each<[string, Partial<NotificationView>]>([
  ['Email', {}],
  ['Email', { status: 'dead' }],
  ['Direct message', { status: 'fallen-back' }],
  ['Direct message', { status: 'fallen-back', isMention: true }],
  ['Slack channel', { status: 'fallen-back', surface: 'slack-channel' }],
  ['', { status: 'suppressed' }],
])('names the route "%s" below a recipient', (route, row) => {
  expect(firstRouteOf({ ...ROW, ...row })).toBe(route);
});

it.each<[string, Partial<NotificationRow>]>([
  ['Asked in #team', { kind: 'request', status: 'suppressed', surface: 'slack-channel', askedIn: 'team' }],
  ['Not sent', { status: 'suppressed' }],
  ['Email instead', { status: 'fallen-back' }],
  ['Mentioned instead', { status: 'fallen-back', isMention: true }],
])('gives a message in the CSV file the result "%s"', (result, row) => {
  expect(csvResultOf({ ...ROW, ...row })).toBe(result);
});

it.each([
  [{ workspace: 'Lighthouse' }, 'Slack channel: #team, in the workspace Lighthouse.'],
  [{}, 'Slack channel: #team, in a removed workspace.'],
  [{ user: { id: 'U1' } }, 'Slack user: U1, in a removed workspace.'],
])('says where in Slack a message went: %j', (target, sentence) => {
  expect(historyTexts.detail.inSlack(target, 'team')).toBe(sentence);
});
