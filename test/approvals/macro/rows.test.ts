import { expect, it } from 'vitest';
import { toAdf } from '../../../src/approvals/macro/export';
import { rowsOf } from '../../../src/approvals/macro/rows';
import { pageStatement } from '../../../src/approvals/macro/view';
import { type PersonId, toAccountId, toExternalId } from '../../../src/base/shared/brand';
import { range } from '../../../src/base/shared/range';
import { ADA, userStep } from '../../support/builders';
import { approver, pendingApproval } from '../../support/running-approvals';

function rowsAsking(people: readonly PersonId[]) {
  const pending = pendingApproval([userStep([ADA])]);
  const steps = pending.steps.map((each) => ({ ...each, approvers: people.map((id) => approver(id)) }));
  return rowsOf({ ...pending, steps }, pending.basis.digest);
}

it('counts the undecided people of a large group instead of listing them', () => {
  const rows = rowsAsking(range(1, 40).map((number) => toAccountId(`person-${number}`)));

  expect(rows.map(({ person, decision }) => [person, decision])).toEqual([[undefined, 'Waiting (40 people)']]);
});

it('exports an external approver by address, and never an account ID in place of a name', () => {
  const rows = rowsAsking([toExternalId('eve@supplier.example'), toAccountId('former:1'), ADA]);

  const exported = JSON.stringify(toAdf([{ ...pageStatement('Waiting'), rows }], { names: new Map() }, 0));

  expect(exported).toMatch(/"eve@supplier.example".*"Former user".*"Unknown person"/);
});
