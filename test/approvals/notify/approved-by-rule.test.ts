import { describe, expect, it } from 'vitest';
import { approvalView, redactIfOutside } from '../../../src/approvals/notify/hidden';
import { slackView } from '../../../src/approvals/notify/slack/view';
import { byRuleText, rulePreviewText } from '../../../src/approvals/notify/words/rule';
import { inChannel, inComment, inMail, inMention, inSlack, inThread, noticeTo } from '../../support/approval-messages';
import { BEN, EVE } from '../../support/builders';
import { approvedByRule, order, SMALL } from '../../support/rules';
import { wordsOf } from '../../support/slack-reading';

const approval = approvedByRule();
const OUTCOME = noticeTo('outcome');

describe('an approval by rule', () => {
  it.each([
    ['the requester in Slack', () => inSlack(approval, OUTCOME)],
    ['the requester by email', () => inMail(approval, OUTCOME)],
    ['an approver who had been asked', () => inSlack(approval)],
  ])('names its condition to %s', async (_, render) => {
    expect(JSON.stringify(await render())).toContain('Approved by rule: Amount is below 500.');
  });

  it.each([
    ['a channel', () => inChannel(approval)],
    ['a thread', () => inThread(approval)],
    ['the outcome’s comment', () => inComment(approval)],
    ['a mention on a page', () => inMention(approval, OUTCOME)],
    ['an external approver', () => byRuleText(redactIfOutside(approval, { recipient: EVE }))],
    ['an approver without Jira', () => byRuleText(redactIfOutside(approval, { recipient: BEN, outside: true }))],
    ['a reader without access', () => inMail(approval, { ...OUTCOME, hidden: true })],
    ['Slack under Titles only', () => byRuleText(slackView(approvalView(approval, 'yes'), { titlesOnly: true }))],
  ])('keeps its condition from %s', async (_, render) => {
    const text = JSON.stringify(await render());
    expect(text).toMatch(/approved by rule/i);
    expect(text).not.toMatch(/Amount|below 500/);
  });

  it('says that it was renewed once it lapses, because the renewal sent no message', () => {
    const lapsed = { ...approval, validUntil: 1, validity: 'lapsed', listing: { isRenewed: true } };
    expect(wordsOf(inSlack(lapsed, OUTCOME))).toContain('A newer one replaced it.');
  });
});

it.each([
  ['applies', order(300), 'Approved by rule: Amount is below 500. No one will be asked.'],
  [
    'not-met',
    order(4_000),
    'No approval is needed if Amount is below 500. That doesn’t apply here, because Amount is 4000.',
  ],
  ['not-met', order(), 'because Amount is empty.'],
  ['not-met', { ...order(), facts: { 'field:amount': ['1', '900'] } }, '(all values must agree).'],
  ['not-met', { ...order(), facts: { 'field:amount': ['a lot'] } }, 'because Baton can’t be sure about Amount.'],
  ['objection', order(300), 'because an earlier request was rejected'],
  ['request-open', order(300), 'because another request is still open.'],
])('a preview with the result "%s" says why (%#)', (result, source, text) => {
  expect(rulePreviewText(SMALL, result, source)).toContain(text);
});
