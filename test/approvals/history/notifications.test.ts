import { describe, expect, it } from 'vitest';
import type { Approval } from '../../../src/approvals/core/model';
import { createApprovalHistory } from '../../../src/approvals/history/notifications';
import { BEN, decision, definition, notification, page, terms, userStep } from '../../support/builders';
import { approvalOf, played, storedOf } from '../../support/running-approvals';

const given = (approvals: readonly Approval[] = []) =>
  createApprovalHistory({
    queries: { loadListed: async (ids) => approvals.filter(({ id }) => ids.includes(id)).map(storedOf) },
  });

const aboutOf = async (row = notification(), ...approvals: readonly Approval[]) =>
  (await given(approvals).describe([row])).get(row.key);

describe('describing a notification', () => {
  it('names the approval’s definition', async () => {
    expect(await aboutOf(notification(), approvalOf())).toMatchObject({ definitionName: 'Release' });
  });

  it('names a page by its title', async () => {
    const onPage = { ...approvalOf(), subject: page({ title: 'Return policy' }) };

    expect(await aboutOf(notification(), onPage)).toMatchObject({ subject: 'Return policy' });
  });

  it('names a notice’s topic even if its approval is missing', async () => {
    expect(await aboutOf(notification({ kind: 'notice', topic: 'deadlock' }))).toMatchObject({
      topic: 'a stuck step',
    });
  });

  it('names the change that an effect makes', async () => {
    const effects = terms({
      onApproved: [
        { type: 'add-label', label: 'a' },
        { type: 'transition', to: 'Done' },
      ],
    });
    const { next } = played(definition({ steps: [userStep([BEN])], terms: effects }), decision(BEN));

    expect(await aboutOf(notification({ kind: 'effect', round: 1 }), next)).toMatchObject({
      topic: 'transition to Done',
    });
  });
});
