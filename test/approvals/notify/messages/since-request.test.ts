import { describe, expect, it } from 'vitest';
import { withEdit } from '../../../../src/approvals/core/content/record-edit';
import type { Approval } from '../../../../src/approvals/core/model';
import { inMail, inMention, noticeTo } from '../../../support/approval-messages';
import { BEN, changePolicy, decision, definition, fingerprint, terms, userStep } from '../../../support/builders';
import { observation } from '../../../support/commands';
import { later, replayed, startedApproval } from '../../../support/running-approvals';

const HEADING = 'Changed since the request';
const order = (euros: number, day = 1) => fingerprint({ summary: `Pay ${euros}`, description: `On day ${day}.` });
type Action = ReturnType<typeof order> | 'approve';

/** Rita requests an order of 150. */
function play(onChange: 'tell' | 'ask-again', ...actions: readonly Action[]): Approval {
  const defined = definition({
    steps: [userStep([BEN])],
    terms: terms({ changes: changePolicy({ onChange }), undoMinutes: 10 }),
  });
  let approval = startedApproval(defined, { basis: order(150) }).next;
  for (const [index, action] of actions.entries()) {
    const command = action === 'approve' ? decision(BEN) : observation(action);
    const { next, events } = replayed({ next: approval, events: [] }, [later(index + 1, command)]);
    approval = withEdit(approval, next, events);
  }
  expect(approval.status).toBe('approved');
  return approval;
}

const read = async (approval: Approval, reader = {}) => (await inMail(approval, noticeTo('outcome', reader))).text;

describe.each(['tell', 'ask-again'] as const)('the requester’s outcome under %s', (onChange) => {
  it.each([0, 8])('shows an edit that %i others followed', async (count) => {
    const others = Array.from({ length: count }, (_, day) => order(950, day + 2));
    expect(await read(play(onChange, order(950), ...others, 'approve'))).toMatch(/since the request.+150.+950/s);
  });

  it('shows no edit that was undone', async () => {
    expect(await read(play(onChange, order(950), order(150), 'approve'))).not.toContain(HEADING);
  });

  it('quotes nothing without access, or in a comment', async () => {
    const approval = play(onChange, order(950), 'approve');
    expect(await read(approval, { hidden: true })).not.toMatch(/950|Changed/);
    expect(inMention(approval, noticeTo('outcome'))).toBe(`Change approval: ${HEADING}. Approved by Ben.`);
  });
});

it('leaves out edits after the outcome', async () => {
  const text = await read(play('tell', order(950), 'approve', order(777)));
  expect(text).toContain('950');
  expect(text).not.toContain('777');
});

it('shows a changed field that the request shows, but doesn’t watch', async () => {
  const amount = (text: string) => [{ part: 'customfield_1', name: 'Amount', text }];
  const fields = { atStart: amount('150'), changed: { sequence: 2, values: amount('950') }, kept: {} };
  expect(await read({ ...play('tell', 'approve'), fields })).toMatch(/since the request.+Amount.+150.+950/s);
});
