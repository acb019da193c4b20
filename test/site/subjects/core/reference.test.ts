import { expect, it } from 'vitest';
import { findReference } from '../../../../src/site/subjects/core/reference';

const host = 'acme.atlassian.net';
const SITE = `https://${host}`;

it.each([
  'SHOP-12',
  '  shop-12  ',
  'approval for Shop-12, please',
  '`SHOP-12`',
  '*SHOP-12*.',
  '_SHOP-12_',
  '(SHOP‑12)',
  'the utf-8 fix in SHOP-12',
  'SHOP-12 and SHOP-13',
  '<@U0BEN|ben-2> shop-12',
  'SHOP-12, see https://docs.example/d/PLAN-4',
])('finds the key in “%s”', (text) => {
  expect(findReference(text)).toEqual({ ok: true, value: { kind: 'work-item', id: 'SHOP-12' } });
});

it.each([
  `${SITE}/browse/SHOP-12`,
  `${SITE}/browse/shop-12/?focusedCommentId=4#comment-4`,
  `<${SITE}/browse/SHOP-12|SHOP-99: another title>`,
  `<${SITE}/browse/SHOP-12>`,
  `OPS-1 blocks this (${SITE}/browse/SHOP-12).`,
  `${host}/browse/SHOP-12`,
  'HTTPS://ACME.atlassian.net/browse/SHOP-12',
  `${SITE}/jira/software/projects/SHOP/boards/1?assignee=x&amp;selectedIssue=SHOP-12`,
  `${SITE}/issues/SHOP-3?jql=key%3DSHOP-4&selectedIssue=SHOP-12`,
  `${SITE}/jira/servicedesk/projects/SHOP/queues/custom/1/SHOP-12`,
  `${SITE}/servicedesk/customer/portal/1/SHOP-12?created=true`,
  `${SITE}/servicedesk/customer/user/requests?filter=SHOP-12`,
  `${SITE}/helpcenter/staff/portal/1/SHOP-12`,
])('finds the work item in “%s”', (text) => {
  expect(findReference(text)).toEqual({ ok: true, value: { kind: 'work-item', id: 'SHOP-12', host } });
});

it.each([
  ['/spaces/POL/pages/50001', '50001'],
  ['/spaces/POL/pages/50001/Plan+for+SHOP-12?atlOrigin=abc#Scope', '50001'],
  ['/spaces/POL/pages/50001/2027', '50001'],
  ['/spaces/blog/pages/50001/blog', '50001'],
  ['/spaces/~712020ab/pages/edit-v2/50001?draftShareId=1', '50001'],
  ['/spaces/POL/history/50001/Policy', '50001'],
  ['/spaces/POL/overview?homepageId=50001', '50001'],
  ['/pages/viewpage.action?pageId=50001', '50001'],
  ['/pages/resumedraft.action?draftId=50001', '50001'],
  ['/x/UcM', '50001'],
  ['/x/AQAB', '65537'],
  ['/x/-_8', '61439'],
  ['/x/AQAAAAE', '4294967297'],
])('finds the page in /wiki%s', (path, id) => {
  expect(findReference(`please ${SITE}/wiki${path}`)).toEqual({ ok: true, value: { kind: 'page', id, host } });
});

it.each([
  ['', 'none'],
  ['the budget for 2026-10-16', 'none'],
  ['SHOP-', 'none'],
  [`${SITE}/wiki/spaces/POL/blog/2026/10/12/50009/SHOP-12`, 'blog-post'],
  [`${SITE}/wiki/spaces/POL/whiteboard/50009`, 'unknown-link'],
  [`${SITE}/wiki/x/`, 'unknown-link'],
  [`${SITE}/l/cp/Ab12Cd34`, 'unknown-link'],
  [`${SITE}/browse/SHOP`, 'unknown-link'],
  ['https://code.example/shop/tree/SHOP-12', 'unknown-link'],
  ['https://[', 'unknown-link'],
])('finds nothing in “%s”', (text, error) => {
  expect(findReference(text)).toEqual({ ok: false, error });
});
