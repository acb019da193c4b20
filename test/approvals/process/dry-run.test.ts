import { describe, expect, it } from 'vitest';
import type { Definition } from '../../../src/approvals/core/definition';
import { createApproverLookup } from '../../../src/approvals/process/approver-lookup';
import { createDryRun } from '../../../src/approvals/process/dry-run';
import { type AccountId, toSlackTeamId } from '../../../src/base/shared/brand';
import { TransientError } from '../../../src/base/shared/errors';
import type { Delivery } from '../../../src/messaging/core/delivery';
import type { SubjectAccess } from '../../../src/site/subjects/access/access';
import { rule, delegations as rulesBy } from '../../site/people/given-delegations';
import {
  ADA,
  BEN,
  CLEO,
  deadline,
  definition,
  EVE,
  externalStep,
  groupStep,
  HOUR_MS,
  RITA,
  step,
  subjectState,
  terms,
  userStep,
} from '../../support/builders';
import { delegate } from '../../support/commands';
import { fakeClock, NO_CONFINEMENT, START } from '../../support/fake-ports';

type World = {
  readonly group?: readonly AccountId[];
  readonly gone?: readonly AccountId[];
  readonly down?: boolean;
  /** People who can't open the work item. */
  readonly ineligible?: readonly AccountId[];
};

function given({ group = [ADA, BEN, RITA], gone = [], down = false, ineligible = [] }: World = {}) {
  const clock = fakeClock();
  const noPeople = async () => ({ users: [], groups: [] });
  const approverLookup = createApproverLookup({
    access: { fetchAccess: async () => 'yes' },
    jira: { fetchEmails: async () => undefined, hasGroup: async () => true },
    clock,
    profiles: {
      findCustomers: async () => [],
      fetchActiveStatus: async (ids) => new Map(ids.map((id) => [id, !gone.includes(id)])),
    },
    lists: {
      async fetchMembers() {
        if (down) throw new TransientError('jira-503');
        return group;
      },
      fetchRoleActors: noPeople,
      fetchSpaceHolders: async () => ({ users: [ADA], groups: [], others: ['ALL_PRODUCT_ADMINS'] }),
    },
    delegations: { loadRules: async () => rulesBy([rule(ADA, [CLEO])]) },
  });
  const access: Pick<SubjectAccess, 'fetchAccess'> = {
    fetchAccess: async (_subject, id) => (ineligible.includes(id) ? 'no' : 'yes'),
  };
  const dryRun = createDryRun({
    markMissing: async (state) => state,
    confinement: NO_CONFINEMENT,
    clock,
    approverLookup,
    access,
  });
  return (what: Partial<Definition>, state = subjectState()) => dryRun(definition(what), state, RITA);
}

describe('a dry run', () => {
  it('lists the approvers of each step, and which steps run in parallel', async () => {
    const steps = [
      userStep([ADA]),
      groupStep({ exclude: ['requester'], together: true }),
      externalStep(['eve@partner.example']),
    ];

    const { steps: found, refused } = await given()({ steps });

    expect(refused).toBeUndefined();
    expect(found.map(({ group, people }) => [group, people])).toEqual([
      [1, [{ id: ADA, delegates: [delegate(CLEO)] }]],
      [
        1,
        [
          { id: ADA, delegates: [delegate(CLEO)] },
          { id: BEN, delegates: [] },
        ],
      ],
      [2, [{ id: EVE, delegates: [] }]],
    ]);
    expect(found[1]?.excluded).toEqual([{ id: RITA, because: 'requester' }]);
  });

  it('lists each step’s delivery mode, which defaults to the definition’s', async () => {
    const own: Delivery = { mode: 'channel' };
    const usual: Delivery = { mode: 'both', workspace: toSlackTeamId('T1') };
    const steps = [userStep([ADA]), step({ delivery: own })];

    const { steps: found } = await given()({ steps, terms: terms({ delivery: usual }) });
    const { steps: plain } = await given()({ steps });

    expect(found.map(({ delivery }) => delivery)).toEqual([usual, own]);
    expect(plain.map(({ delivery }) => delivery)).toEqual([undefined, own]);
  });

  it('names the approvers who cannot open the subject', async () => {
    const { steps: found } = await given({ ineligible: [BEN] })({ steps: [groupStep()] });

    expect(found[0]?.cannotOpen).toEqual([BEN]);
  });

  it('computes due times as if each step opened now', async () => {
    const steps = [userStep([ADA]), step({ deadline: deadline({ remindBeforeMinutes: [60] }) })];

    const { steps: found } = await given()({ steps });

    expect(found.map(({ clock }) => clock?.dueAt)).toEqual([undefined, START + 4 * HOUR_MS]);
  });

  it.each<[string, World, Partial<Definition>, string]>([
    ['no approvers are found', { group: [] }, { steps: [groupStep()] }, 'nobody-to-ask'],
    ['all approvers are inactive', { gone: [ADA, BEN, RITA] }, { steps: [groupStep()] }, 'nobody-active'],
    [
      'the quorum needs more approvers',
      {},
      { steps: [groupStep({ quorum: { type: 'number', pass: 4 } })] },
      'quorum-out-of-reach',
    ],
    [
      'a required approver is missing',
      {},
      { steps: [groupStep({ quorum: { type: 'named', people: [CLEO] } })] },
      'quorum-out-of-reach',
    ],
  ])('reports a deadlock when %s', async (_why, world, what, problem) => {
    const { steps } = await given(world)(what);

    expect(steps[0]?.problem).toBe(problem);
  });

  it('lists a left-out step without approvers', async () => {
    const steps = [step(), step({ when: { op: 'exists', fact: 'label' } })];

    const { steps: found } = await given()({ steps });

    expect(found[1]).toEqual({
      step: expect.objectContaining({ status: 'left-out' }),
      condition: expect.stringMatching(/^Only if Label isn’t empty\. Labels: empty, so .+ isn’t asked\.$/),
      group: 2,
      people: [],
      excluded: [],
    });
  });

  it('reports why the approval could not start', async () => {
    const nothing = await given()({ steps: [step({ when: { op: 'exists', fact: 'label' } })] });
    const elsewhere = await given()({ scope: { type: 'chosen', projects: ['SHOP'], spaces: [] } });

    expect([nothing.refused, elsewhere.refused]).toEqual(['no-step-applies', 'out-of-scope']);
    expect([nothing.steps, elsewhere.steps]).toEqual([[], []]);
  });

  it.each<[string, Partial<Definition>, object]>([
    ['is missing', {}, { defined: false, applies: false }],
    ['is true', { startWhen: { op: 'is', fact: 'status', values: ['Review'] } }, { defined: true, applies: true }],
    ['is false', { startWhen: { op: 'is', fact: 'status', values: ['Done'] } }, { defined: true, applies: false }],
  ])('reports that the condition for automatic starts %s', async (_what, what, expected) => {
    expect((await given()(what)).automatic).toEqual(expected);
  });

  it('warns of holders of a space permission whom Confluence does not list', async () => {
    const steps = [step({ asks: { type: 'space-permission', permission: 'administer-space' } })];
    const state = subjectState();

    const run = await given()({ steps }, { ...state, subject: { ...state.subject, kind: 'page' } });

    expect(run.steps).toMatchObject([{ people: [{ id: ADA }], problem: 'holders-unlisted' }]);
  });

  it('fails when the product does not respond', async () => {
    await expect(given({ down: true })({ steps: [groupStep()] })).rejects.toBeInstanceOf(TransientError);
  });
});
