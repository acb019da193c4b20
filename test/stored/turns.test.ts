import { expect, it } from 'vitest';
import { editRenewalAt } from '../../src/approvals/core/editors/edit-renewal';
import { plan } from '../../src/approvals/notify/planning/plan';
import { approvalCodec } from '../../src/approvals/store/store';
import { createNotificationStore } from '../../src/messaging/delivery/store';
import { readLines } from './fixtures';

const FORMATS = ['site', 'upgrade', 'running', 'busy', 'notices', 'asking', 'editing'];
const LATER = Date.parse('2030-01-01');

/** The approvals whose events were all relayed before the upgrade, each with its notices. */
function readSite(name: string) {
  const lines = readLines(`${name}.jsonl`);
  const rowsOf = (entity: string) => lines.filter((line) => line.entity === entity);
  const rows = rowsOf('notification').map(({ key, value }) => createNotificationStore({}).parse(key, value));
  return rowsOf('approval')
    .map(({ value }) => approvalCodec.parse(value))
    .filter(({ outbox }) => outbox.length === 0)
    .map(({ state, id }) => ({
      state,
      notices: rows.filter(({ record, kind }) => record === id && kind === 'notice'),
    }));
}

const noticesAfter = (state, type: string, stored) =>
  plan(state, [{ sequence: 999, at: LATER, event: { type, step: 0 } }], stored).created.filter(
    ({ kind }) => kind === 'notice',
  );

it.each(FORMATS)('plans no notice and no renewal at the next event of the approvals in %s.jsonl', (name) => {
  const site = readSite(name);
  // Retention may have deleted the notices of a closed approval.
  const planned = site.flatMap(({ state, notices }) =>
    noticesAfter(state, 'line.changed', state.status === 'pending' ? notices : []).map(
      ({ topic }) => `${state.subject.title}: ${topic}`,
    ),
  );

  expect(site).not.toEqual([]);
  expect(planned).toEqual([]);
  expect(site.flatMap(({ state }) => editRenewalAt(state) ?? [])).toEqual([]);
});

it('hands an earlier request for changes to delivery when it is answered, so that it is resolved', () => {
  const { state, notices } = readSite('notices').find((each) => each.state.steps[0]?.status === 'returned');

  expect(noticesAfter(state, 'step.resubmitted', notices)).toContainEqual(
    notices.find(({ topic }) => topic === 'changes-requested'),
  );
});
