import { expect, it } from 'vitest';
import { formBlocks, formView } from '../../../src/approvals/slack/request/view';

const steps = Array.from({ length: 50 }, () => ({ name: 'Review', isChosen: true, text: '' }));
const blocksWith = (length: number) =>
  formBlocks({
    heading: 'SHOP-1',
    allowsDirect: true,
    definitions: Array.from({ length }, (_, n) => ({ id: `d${n}`, name: `D${n}` })),
    selected: { id: 'd0', name: 'D0', steps },
  });

it('mentions Slack’s limit only if definitions are left out', () => {
  expect(JSON.stringify(blocksWith(106))).toContain('only 100 of the 106 definitions');
  expect(JSON.stringify(blocksWith(100))).not.toContain('only 100');
});

it('marks the first faults of 50 steps, and counts the rest', () => {
  const faults = Object.fromEntries(steps.map((_, n) => [`chosen.${49 - n}`, 'Choose someone else.']));
  const state = { subject: { kind: 'page', id: '1' }, definitionId: 'd0', kept: {} } as const;

  const { blocks } = formView(blocksWith(1), state, {}, { faults });

  expect(blocks).toHaveLength(65);
  expect(JSON.stringify(blocks)).toMatch(/There are 40 more.*problem:chosen\.0/);
});
