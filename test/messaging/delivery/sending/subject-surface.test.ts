import { describe, expect, it } from 'vitest';
import type { Approval } from '../../../../src/approvals/core/model';
import { snapshotOf } from '../../../../src/approvals/notify/snapshot';
import { createTexts } from '../../../../src/approvals/notify/texts';
import { TransientError } from '../../../../src/base/shared/errors';
import type { Notification } from '../../../../src/messaging/core/model';
import { createSubjectSurface } from '../../../../src/messaging/delivery/sending/subject-surface';
import { notification, terms } from '../../../support/builders';
import { closedApproval, pendingApproval } from '../../../support/running-approvals';

/** Each read of a subject's approvals returns the next of `states`; the last one repeats. */
function given(...states: readonly (readonly Approval[])[]) {
  const written: unknown[][] = [];
  const write = async (...what: unknown[]) => void written.push(what);
  const surface = createSubjectSurface({ comment: write, putProperty: write, apply: write });
  let reads = 0;
  const textsOf = createTexts({
    loadUnreached: async () => [],
    fetchSiteTitle: async () => undefined,
    loadFieldNames: async () => ({}),
    directory: { find: async () => new Map() },
    definitions: { find: async () => undefined },
    loadAddedLabels: async () => [],
    loadPortalReply: async () => undefined,
    loadUndone: async () => [],
    loadComments: async () => new Map(),
    buildDecisionLink: () => Promise.reject(new Error('no email is sent')),
    async approvalsOf() {
      reads += 1;
      return states[Math.min(reads, states.length) - 1] ?? [];
    },
  });
  const context = (approval: Approval, more: Partial<Notification> = {}) => ({
    snapshot: snapshotOf(approval, 1, textsOf(approval, 1)),
    row: notification(more),
    people: new Map(),
  });
  return { surface, written, context };
}

const { key } = notification();

it('writes the outcome as a comment, marked with the notification’s key', async () => {
  const { surface, written, context } = given();
  const approval = closedApproval();

  await surface.comment(context(approval, { attempts: 2 }));

  expect(written).toEqual([[approval.subject, expect.anything(), { record: 'apr-1', marker: key, mayExist: true }]]);
  expect(JSON.stringify(written)).toContain('Change approval: approved');
});

describe('effect', () => {
  const approval = closedApproval({
    terms: terms({
      onApproved: [
        { type: 'add-label', label: 'approved' },
        { type: 'transition', to: 'Done' },
      ],
    }),
  });

  it('applies the effect named by the row', async () => {
    const { surface, written, context } = given();

    await surface.effect(context(approval, { round: 1, attempts: 1 }));

    expect(written).toEqual([
      [
        approval.subject,
        { type: 'transition', to: 'Done' },
        {
          marker: key,
          mayExist: false,
          outcome: 'approved',
          start: { startedAt: approval.startedAt },
          after: [{ type: 'add-label', label: 'approved' }],
        },
      ],
    ]);
  });

  it('refuses if the outcome was withdrawn', async () => {
    const { surface, written, context } = given();

    await expect(surface.effect(context(pendingApproval()))).rejects.toMatchObject({ code: 'outcome-taken-back' });
    expect(written).toEqual([]);
  });
});

describe('property', () => {
  const [pending, approved] = [[pendingApproval()], [closedApproval()]];
  const { subject } = closedApproval();

  it('writes once when nothing changes in the meantime', async () => {
    const { surface, written, context } = given(approved);

    await surface.property(context(closedApproval()));

    expect(written).toEqual([
      [subject, 'baton-approval', expect.objectContaining({ state: 'approved', approved: ['Change approval'] })],
    ]);
  });

  it('writes again when the state changed during the write', async () => {
    const { surface, written, context } = given(pending, approved);

    await surface.property(context(closedApproval()));

    expect(written.map(([, , value]) => value)).toMatchObject([{ state: 'pending' }, { state: 'approved' }]);
  });

  it('leaves the write to a later attempt when the state keeps changing', async () => {
    const { surface, written, context } = given(pending, approved, pending, approved, pending);

    await expect(surface.property(context(closedApproval()))).rejects.toThrow(TransientError);
    expect(written).toHaveLength(3);
  });
});
