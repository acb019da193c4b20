import { describe, expect, it } from 'vitest';
import { editorsInChangelog } from '../../../src/approvals/core/editors/work-item-editors';
import type { Approval } from '../../../src/approvals/core/model';
import { restartedBy } from '../../../src/approvals/core/turns/next-request';
import type { AccountId } from '../../../src/base/shared/brand';
import { HOUR_MS } from '../../../src/base/shared/durations';
import type { WorkItemHistory } from '../../../src/clients/atlassian/jira/work-items';
import { BEN, CLEO, RITA, userStep } from '../../support/builders';
import { approvalAfter } from '../../support/running-approvals';

type Change = WorkItemHistory['changes'][number];

const approval = approvalAfter([{ ...userStep([BEN]), exclude: ['requester'] }]);

/** A change of the summary, this long after the request. */
function change(by: AccountId | undefined, afterMs: number, more: Partial<Change> = {}, field = 'summary'): Change {
  const logged = { field, fieldId: field, fieldtype: 'jira' };
  const items = [{ field, logged, from: '', to: '', fromText: '500', toText: '9500' }];
  return { id: String(afterMs), at: approval.startedAt + afterMs, by, items, ...more };
}

const editorsIn = (changes: readonly Change[], isComplete = true) =>
  editorsInChangelog({ isComplete, changes }, { approval, parts: ['summary'], files: [] });

describe('a work item’s changelog', () => {
  it.each<[string, Change[], AccountId[]]>([
    ['everyone since the request, the last one last', [change(CLEO, 2), change(BEN, 1)], [BEN, CLEO]],
    ['no one from before the request', [change(CLEO, 1), change(BEN, -1)], [CLEO]],
    ['an edit that raced with the start', [change(BEN, -1)], [BEN]],
    ['no one for a value that changed without an entry', [change(BEN, -HOUR_MS)], []],
    ['no app, but the person before it', [change(CLEO, 2, { isByApp: true }), change(BEN, 1)], [BEN]],
    ['no one who changed another field', [change(CLEO, 2), change(BEN, 1, {}, 'assignee')], [CLEO]],
  ])('names %s', (_who, changes, ids) => {
    expect(editorsIn(changes)).toMatchObject({ ids, isComplete: true });
  });

  it('is incomplete if it is cut after the request, or an edit has no author', () => {
    expect(editorsIn([change(BEN, 1)], false).isComplete).toBe(false);
    expect(editorsIn([change(BEN, 1), change(CLEO, -1)], false).isComplete).toBe(true);
    expect(editorsIn([change(undefined, 1)]).isComplete).toBe(false);
  });
});

describe('the definition’s owner, who stands in for a portal customer', () => {
  const { owner } = approval.definition;
  const editedBy = (...editors: AccountId[]): Approval => ({
    ...approval,
    ownerStandsIn: true,
    editors: editors.map((id) => ({ id })),
    formerRequesters: editors,
    passiveEditors: editors.map((id) => ({ id, voucher: RITA })),
  });

  it('accepts the only approver’s edit, and the customer stays the requester', () => {
    expect(restartedBy(editedBy(BEN), owner, true)).toMatchObject({ requester: RITA, formerRequesters: [] });
  });

  it('accepts no edit after editing too', () => {
    expect(restartedBy(editedBy(BEN, owner), owner, true).formerRequesters).toEqual([BEN, owner]);
  });
});
