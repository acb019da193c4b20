import { describe, expect, it } from 'vitest';
import { DIRECT, DIRECT_NAME } from '../../../../src/approvals/core/direct';
import type { Approval } from '../../../../src/approvals/core/model';
import { approvalCatalog } from '../../../../src/approvals/notify/catalog';
import { CLOSING_EMAIL } from '../../../../src/messaging/core/model';
import { renderSlackMessage } from '../../../../src/messaging/templates/slack';
import { inChannel, inMail, inMention, inSlack } from '../../../support/approval-messages';
import { BEN, CLEO, EVE, RITA, userStep } from '../../../support/builders';
import { delegate, staffing } from '../../../support/commands';
import { approvalOf, DEV, played } from '../../../support/running-approvals';
import { wordsOf } from '../../../support/slack-reading';

const NOTE = 'The *quote* is <b>attached</b>.\n\n@here Thanks';
const withNote = (approval: Approval): Approval => ({ ...approval, note: { by: RITA, comment: NOTE } });
const asDirect = (approval: Approval): Approval => ({
  ...approval,
  definition: { ...approval.definition, id: DIRECT, name: DIRECT_NAME },
  chosen: [{ step: 0, people: [BEN, CLEO] }],
});

describe('the requester’s note', () => {
  const approval = withNote(approvalOf());

  it('is shown as typed, before the description', async () => {
    const blocks = JSON.stringify(inSlack(approval).blocks);
    const { text, html } = await inMail(approval);

    expect(blocks).toContain('{"type":"text","text":" The *quote* is <b>attached</b>."}');
    expect(text).toContain('Note: The *quote* is <b>attached</b>.\n@here Thanks');
    expect(html).not.toContain('<b>attached');
    for (const each of [blocks, text]) expect(each).toMatch(/Thanks.*On Monday/s);
  });

  it('reaches no channel, page comment, external approver or reader without access', async () => {
    const external = withNote(played([userStep([BEN])], staffing([BEN, EVE])).next);
    const all = [
      inChannel(approval),
      inMention(approval),
      inSlack(approval, { hidden: true }),
      await inMail(approval, { hidden: true }),
      inSlack(external, { recipient: EVE }),
      await inMail(external, { recipient: EVE }),
    ];

    expect(JSON.stringify(all)).not.toMatch(/attached|Also asked/);
  });
});

it('doesn’t tell a delegate that the approver they stand in for was also asked', () => {
  const { next } = played([userStep([BEN, CLEO])], staffing([[BEN, delegate(DEV)], CLEO]));

  expect(wordsOf(inSlack(next, { recipient: DEV }))).toContain('Also asked: Cleo ·');
});

describe('a direct request', () => {
  it('has no name in an email or a page comment', async () => {
    const approval = asDirect(approvalOf());

    expect(JSON.stringify([await inMail(approval), inMention(approval)])).not.toContain(DIRECT_NAME);
  });

  it('once no answer is needed, shows who was asked and when, but only to readers with access', () => {
    const approval = asDirect(approvalOf({ decisions: [[CLEO, 'reject']] }));

    expect(wordsOf(inSlack(approval))).toMatch(/ · Rita asked you and Cleo \(<!date/);
    expect(wordsOf(inSlack(approval, { hidden: true }))).not.toContain('Cleo');
  });

  it('doesn’t tell an external approver who else was asked', async () => {
    const approval = asDirect(played([userStep([BEN, CLEO])], staffing([BEN, EVE])).next);

    const { text } = await inMail(approval, { kind: 'notice', topic: CLOSING_EMAIL, recipient: EVE });

    expect(text).not.toContain('Cleo');
  });
});

describe('details in Slack', () => {
  function fieldsFor(...values: readonly string[]) {
    const fields = values.map((value) => ({ label: ['Amount'], value: [value] }));
    const content = { ...approvalCatalog.say('request', {}), review: { remarks: [], changes: [], fields } };
    const { blocks } = renderSlackMessage(content, { row: { recipient: BEN }, people: new Map() });
    return blocks.flatMap((block) => ('fields' in block ? [block.fields] : []));
  }

  it('appear as fields with bold labels, ten per block', () => {
    const sections = fieldsFor(...Array.from({ length: 11 }, () => 'R&D <5'));

    expect(sections.map((each) => each?.length)).toEqual([10, 1]);
    expect(sections[1]).toEqual([{ type: 'mrkdwn', text: '*Amount*\nR&amp;D &lt;5', verbatim: true }]);
  });

  it.each(['2 *or* 3', 'a_b_c', '> 500', ':tada:', '<!channel>'])('show “%s” as plain text', (value) => {
    expect(fieldsFor(value)).toEqual([[{ type: 'plain_text', text: `Amount\n${value}`, emoji: false }]]);
  });
});
