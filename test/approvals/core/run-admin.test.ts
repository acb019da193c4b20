import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { roleForGivingSeat } from '../../../src/approvals/core/authority';
import type { AdminRole, Step } from '../../../src/approvals/core/model';
import { isExternal, type PersonId, toExternalId } from '../../../src/base/shared/brand';
import { type Request, rolesFor } from '../../model/rights';
import { ADA, BEN, RITA, workItem } from '../../support/builders';
import { approvalOf } from '../../support/running-approvals';

const APPROVAL = approvalOf();
const SPACE = { product: 'confluence', id: '1', key: 'POL', name: 'Policies' } as const;

const withState = (step: Step, stuck: Request['stuck']): Step =>
  step.status === 'open' && stuck
    ? { ...step, deadlock: { reason: 'nobody-active', since: 0 }, approvers: stuck === 'empty' ? [] : step.approvers }
    : step;

const situations = fc.record({
  runBy: fc.constantFrom(RITA, ADA, undefined),
  stuck: fc.constantFrom(undefined, 'empty', 'with-seats'),
  power: fc.constantFrom('add', 'reassign'),
  to: fc.constantFrom<PersonId>(BEN, RITA, toExternalId('eve@partner.example')),
  isSpaceAdmin: fc.boolean(),
  isInScope: fc.boolean(),
  belongsToSpace: fc.boolean(),
});

it('lets the admin of a run give a seat exactly where the model does', async () => {
  const agrees = fc.property(situations, ({ power, to, isSpaceAdmin, ...facts }) => {
    const definition = { ...APPROVAL.definition, space: facts.belongsToSpace ? SPACE : undefined };
    const steps = APPROVAL.steps.map((each) => withState(each, facts.stuck));
    const role: AdminRole = {
      type: 'space-admin',
      subject: workItem(),
      scope: facts.isInScope ? { type: 'global' } : { type: 'chosen', projects: [], spaces: ['ENG'] },
      allowsExternal: true,
    };
    const by = { id: RITA, role: isSpaceAdmin ? role : undefined };
    const expected = rolesFor(
      { id: RITA, hasAccess: true, isJiraAdmin: false, isSpaceAdmin },
      { ...facts, requester: RITA, isDirect: false, spacesMayAskAddresses: true },
      { do: power, from: ADA, to, isAddress: isExternal(to) },
    );

    expect(roleForGivingSeat({ ...APPROVAL, definition, steps, runBy: facts.runBy }, by, power, to, 0).ok).toBe(
      expected.length > 0,
    );
  });
  await fc.assert(agrees, { numRuns: 3_000 });
});
