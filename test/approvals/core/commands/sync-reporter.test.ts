import { expect, it } from 'vitest';
import { applyFacts } from '../../../../src/approvals/core/apply-facts';
import type { Approval } from '../../../../src/approvals/core/model';
import { startRun } from '../../../../src/approvals/core/run';
import { requestedFor } from '../../../../src/approvals/core/steps/reporter';
import {
  ADA,
  BEN,
  CLEO,
  decision,
  definition,
  RITA,
  step,
  subjectState,
  terms,
  userStep,
} from '../../../support/builders';
import { START } from '../../../support/fake-ports';
import { oneApproval } from '../../../support/one-approval';

const MANAGER = step({ asks: { type: 'manager', field: 'Manager' } });
const inPortal = (...steps: readonly (typeof MANAGER)[]) =>
  oneApproval(definition({ steps, terms: terms({ portal: true }) }));

/** Ben approves before any reporter is noted, as in a record from before the upgrade. */
async function readAfterUpgrade(story: ReturnType<typeof inPortal>, reporter: typeof RITA): Promise<Approval> {
  (await story.lookUp([BEN])).do(decision(BEN));
  const reading = { state: subjectState({ involved: { reporter } }), content: story.content(), isMinor: false };
  return applyFacts(startRun({ state: story.approval(), sequence: 9 }, START), reading).approval;
}

it('leaves an approval that closed before the upgrade as it is', async () => {
  const approval = await readAfterUpgrade(inPortal(MANAGER), CLEO);
  expect([approval.status, approval.outdatedAt]).toEqual(['approved', undefined]);
});

it.each([
  [RITA, 'approved'],
  [CLEO, 'resolving'],
])(
  'keeps the consent in an older open approval only if its requester is the reporter (%s)',
  async (reporter, status) => {
    const approval = await readAfterUpgrade(inPortal(MANAGER, userStep([ADA])), reporter);
    expect(approval.steps[0]?.status).toBe(status);
  },
);

it('asks no manager if there is no reporter, and counts a first reporter as a change', async () => {
  const story = inPortal(MANAGER).read({ involved: {} });
  expect(requestedFor(story.approval(), subjectState({ involved: {} }))).toBeUndefined();

  (await story.lookUp([BEN])).do(decision(BEN)).read();
  expect(story.approval().outdatedAt).toBeUndefined();
  expect(story.read({ involved: { reporter: CLEO } }).approval().outdatedAt).toBeDefined();
});
