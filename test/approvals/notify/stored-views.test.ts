import { describe, expect, it } from 'vitest';
import { approvalView, redactIfOutside } from '../../../src/approvals/notify/hidden';
import { waitingView } from '../../../src/approvals/notify/inbox';
import { approvalCodec } from '../../../src/approvals/store/store';
import { assignmentView } from '../../../src/assignments/core/view';
import { assignmentCodec } from '../../../src/assignments/store/store';
import { toExternalId } from '../../../src/base/shared/brand';
import { readLines } from '../../stored/fixtures';

/** The compiler checks what a view removes. These tests check what it replaces with a value of the same type. */

const lines = ['busy', 'notices', 'running', 'upgrade', 'waiting'].flatMap((name) => readLines(`${name}.jsonl`));
const rowsOf = (entity: string) =>
  lines.flatMap((line) => ('entity' in line && line.entity === entity ? [line.value] : []));
const approvals = rowsOf('approval').map((row) => approvalCodec.parse(row).state);
const assignments = rowsOf('assignment').map((row) => assignmentCodec.parse(row).state);

describe.each(['no', 'unknown'] as const)('stored records, if access is "%s"', (access) => {
  it('removes the names of an approval’s subject', () => {
    expect(new Set(approvals.map(({ subject }) => subject.kind))).toEqual(new Set(['page', 'work-item']));
    for (const approval of approvals) {
      const { key, title, containerName, url } = approvalView(approval, access).subject;
      expect([key, containerName]).toEqual(['', undefined]);
      expect(title).toMatch(/^a (page|work item)( you can’t open)?$/);
      expect(url).not.toMatch(/\/pages\/\d+\//);
    }
  });

  it('hides the approval of a task', () => {
    for (const approval of approvals) {
      for (const [index, step] of approval.steps.entries()) {
        const task = waitingView({ type: 'follow-up', approval, index, step, since: 0, text: '' }, access);
        expect(task.approval).toEqual(approvalView(approval, access));
      }
    }
  });

  it('removes the title of an assignment', () => {
    expect(assignments).not.toEqual([]);
    for (const each of assignments) expect(JSON.stringify(assignmentView(each, access))).not.toContain(each.item.title);
  });
});

it('leaves a reader from outside only the number of included pages', () => {
  const body = { hash: 'abc', excerpt: 'Salaries', included: { titles: ['Bonuses'], count: 1 } };
  for (const approval of approvals) {
    const including = { ...approval, changed: undefined, basis: { ...approval.basis, parts: { body } } };
    const { basis } = redactIfOutside(including, { recipient: toExternalId('eve@example.com') });
    expect(basis.parts).toEqual({ body: { hash: '', excerpt: '', included: { titles: [], count: 1 } } });
  }
});
