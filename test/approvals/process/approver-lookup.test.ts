import { describe, expect, it } from 'vitest';
import type { ApproverSource, StepDefinition } from '../../../src/approvals/core/definition';
import type { Approval, PendingApproval } from '../../../src/approvals/core/model';
import { createApproverLookup } from '../../../src/approvals/process/approver-lookup';
import { type AccountId, type PersonId, toAccountId } from '../../../src/base/shared/brand';
import type { DelegationRule } from '../../../src/site/people/core/delegation';
import type { PeopleField } from '../../../src/site/subjects/core/model';
import { rule, delegations as rulesBy } from '../../site/people/given-delegations';
import {
  ADA,
  BEN,
  CLEO,
  crowd,
  DAY_MS,
  deadline,
  definition,
  EVE,
  groupStep,
  HOUR_MS,
  MINUTE_MS,
  OLGA,
  page,
  RITA,
  step,
  subjectState,
  terms,
  userStep,
  workItem,
} from '../../support/builders';
import { stepClock } from '../../support/commands';
import { fakeClock, START } from '../../support/fake-ports';
import { approver, closedApproval, pendingApproval } from '../../support/running-approvals';

type World = {
  readonly groups?: Readonly<Record<string, readonly AccountId[]>>;
  readonly roles?: Readonly<Record<string, PeopleField>>;
  readonly spaces?: Readonly<Record<string, PeopleField>>;
  readonly gone?: readonly PersonId[];
  /** Accounts missing from the product. */
  readonly unknown?: readonly PersonId[];
  readonly rules?: readonly DelegationRule[];
};

/** Records each call to the product and the store. */
function givenLookup({ groups = {}, roles = {}, spaces = {}, gone = [], unknown = [], rules = [] }: World = {}) {
  const calls: string[] = [];
  const called = <T>(call: string, answer: T): Promise<T> => {
    calls.push(call);
    return Promise.resolve(answer);
  };
  const noPeople: PeopleField = { users: [], groups: [] };
  const approverLookup = createApproverLookup({
    access: { fetchAccess: async () => 'yes' },
    jira: { fetchEmails: async () => undefined, hasGroup: async () => true },
    clock: fakeClock(),
    profiles: {
      findCustomers: async () => [],
      fetchActiveStatus: (ids) =>
        called(
          `active ${ids.join(' ')}`,
          new Map(ids.filter((id) => !unknown.includes(id)).map((id) => [id, !gone.includes(id)])),
        ),
    },
    lists: {
      fetchMembers: (group, limit) =>
        called(`group ${group}`, (groups[group]?.length ?? 0) > limit ? undefined : (groups[group] ?? [])),
      fetchRoleActors: (project, role) => called(`role ${project} ${role}`, roles[`${project} ${role}`] ?? noPeople),
      fetchSpaceHolders: (space, may) => called(`space ${space} ${may}`, spaces[`${space} ${may}`] ?? noPeople),
    },
    delegations: { loadRules: (people) => called(`rules ${people.join(' ')}`, rulesBy(rules)) },
  });
  return { calls, ...approverLookup };
}

const approvalOf = (...steps: readonly StepDefinition[]): PendingApproval => pendingApproval(steps);

async function asked(world: World, approval: Approval, state = subjectState()) {
  const command = await givenLookup(world).lookUp(approval, 0, state);
  return command?.staffing;
}

const idsOf = (people: readonly { readonly id: PersonId }[] = []) => people.map(({ id }) => id);

describe('approver lookup', () => {
  const world: World = {
    groups: { 'g-1': [ADA, BEN], 'g-2': [BEN, CLEO] },
    roles: { 'OPS r-1': { users: [OLGA], groups: ['g-1'] } },
    spaces: { 'HR delete-page': { users: [CLEO, OLGA], groups: ['g-2'] } },
  };
  const onPage = subjectState({ subject: page() });
  const fields = { 'field-1': { users: [CLEO], groups: ['g-1', 'g-2'] } };

  const groups = ['g-1', 'g-2'].map((id) => ({ id, name: id }));
  const field = (id: string) => ({ type: 'field', field: { id, name: 'Approvers' } }) as const;
  const role = { type: 'role', role: { id: 'r-1', name: 'Administrators' } } as const;
  const permission = { type: 'space-permission', permission: 'delete-page' } as const;
  const onWorkItem = subjectState({ peopleFields: fields });

  it.each<[string, ApproverSource, typeof onPage, readonly PersonId[]]>([
    ['users', { type: 'user', people: [BEN, ADA] }, onWorkItem, [BEN, ADA]],
    ['external addresses', { type: 'external', emails: [' Eve@Partner.example'] }, onWorkItem, [EVE]],
    ['groups', { type: 'group', groups }, onWorkItem, [ADA, BEN, CLEO]],
    ['a field', field('field-1'), onWorkItem, [CLEO, ADA, BEN]],
    ['an empty field', field('field-2'), onWorkItem, []],
    ['a role', role, onWorkItem, [OLGA, ADA, BEN]],
    ['a role (none on a page)', role, subjectState({ subject: page({ container: 'OPS' }) }), []],
    ['a space permission', permission, onPage, [CLEO, OLGA, BEN]],
    [
      'a space permission (none on a work item)',
      permission,
      subjectState({ subject: workItem({ container: 'HR' }) }),
      [],
    ],
  ])('finds the approvers when the step names %s', async (_name, asks, state, people) => {
    const staffing = await asked(world, approvalOf(step({ asks })), state);

    expect(idsOf(staffing?.people)).toEqual(people);
    expect(staffing?.problem).toBe(people.length === 0 ? 'nobody-to-ask' : undefined);
  });

  it('leaves out inactive and unknown accounts', async () => {
    const approval = approvalOf(userStep([ADA, BEN, CLEO]));

    const staffing = await asked({ gone: [ADA], unknown: [BEN] }, approval);

    expect(idsOf(staffing?.people)).toEqual([CLEO]);
    expect(staffing?.excluded).toEqual([
      { id: ADA, because: 'inactive' },
      { id: BEN, because: 'inactive' },
    ]);
  });

  it('leaves out people excluded by the definition', async () => {
    const approval = approvalOf(groupStep({ exclude: ['requester', 'last-editor'] }));
    const state = subjectState({ involved: { 'last-editor': BEN } });

    const staffing = await asked({ groups: { 'g-1': [RITA, ADA, BEN] } }, approval, state);

    expect(idsOf(staffing?.people)).toEqual([ADA]);
  });

  it('lists only active delegates', async () => {
    const rules = [rule(ADA, [BEN, CLEO, EVE])];

    const staffing = await asked({ rules, gone: [BEN] }, approvalOf(userStep([ADA])));

    expect(idsOf(staffing?.people[0]?.delegates)).toEqual([CLEO, EVE]);
  });
});

describe('an approver added by hand', () => {
  const withAdded = (more: Parameters<typeof approver>[1] = {}) => {
    const approval = approvalOf(userStep([ADA]));
    const added = approver(CLEO, { added: 'by-hand', ...more });
    return { ...approval, steps: approval.steps.map((each) => ({ ...each, approvers: [...each.approvers, added] })) };
  };

  it('is found together with their delegates', async () => {
    const staffing = await asked({ rules: [rule(CLEO, [OLGA])] }, withAdded());

    expect(idsOf(staffing?.people)).toEqual([CLEO, ADA]);
    expect(idsOf(staffing?.people[0]?.delegates)).toEqual([OLGA]);
  });

  it('is reported as inactive if their account is deactivated', async () => {
    expect((await asked({ gone: [CLEO] }, withAdded()))?.excluded).toEqual([{ id: CLEO, because: 'inactive' }]);
  });

  it('is not found after they have reassigned their request', async () => {
    const staffing = await asked({}, withAdded({ left: { reason: 'reassigned', at: START } }));

    expect(idsOf(staffing?.people)).toEqual([ADA]);
  });
});

describe('the size limit', () => {
  it.each([
    ['accepts 100 people per approval', 40, undefined],
    ['selects no approvers if the total would exceed 100', 41, 'too-many-people'],
  ])('%s', async (_name, members, problem) => {
    const approval = approvalOf(groupStep(), userStep(crowd(60)));
    const people = Array.from({ length: members }, (_, n) => toAccountId(`member-${n}`));

    const staffing = await asked({ groups: { 'g-1': people } }, approval);

    expect(staffing?.problem).toBe(problem);
    expect(staffing?.people).toHaveLength(problem === undefined ? members : 0);
  });

  it('includes approvers who have decided but are no longer found', async () => {
    const approval = approvalOf(groupStep());
    const decision = { kind: 'approve', at: START, via: 'slack', sequence: 3, commented: false, basis: '' } as const;
    const steps = approval.steps.map((each) => ({ ...each, approvers: [approver(CLEO, { decision }), approver(BEN)] }));

    const staffing = await asked({ groups: { 'g-1': crowd(100) } }, { ...approval, steps });

    expect(staffing?.problem).toBe('too-many-people');
  });

  it('accepts the same 100 people in a repeated lookup', async () => {
    const approval = approvalOf(groupStep());
    const steps = approval.steps.map((each) => ({ ...each, approvers: crowd(100).map((id) => approver(id)) }));

    const staffing = await asked({ groups: { 'g-1': crowd(100) } }, { ...approval, steps });

    expect(staffing?.people).toHaveLength(100);
  });

  it('reads no further groups once they add up to more than 1,000 people', async () => {
    const everyone = crowd(5_000);
    const named = Array.from({ length: 20 }, (_, n) => ({ id: `g-${n}`, name: `Team ${n}` }));
    const groups = Object.fromEntries(named.map(({ id }, n) => [id, everyone.slice(250 * n, 250 * (n + 1))]));
    const { calls, lookUp } = givenLookup({ groups });
    const approval = approvalOf({ ...groupStep(), asks: { type: 'group', groups: named }, exclude: ['requester'] });

    const command = await lookUp(approval, 0, subjectState());

    expect(command?.staffing).toMatchObject({
      people: [],
      problem: 'too-many-people',
      ineligible: [{ because: 'requester' }],
    });
    expect(calls).toHaveLength(5);
  });

  it('skips the account check for more than 1,000 people', async () => {
    const { calls, lookUp } = givenLookup({ groups: { 'g-1': crowd(5_000) } });

    const command = await lookUp(approvalOf(groupStep()), 0, subjectState());

    expect(command?.staffing).toEqual({ people: [], excluded: [], problem: 'too-many-people' });
    expect(calls).toEqual(['group g-1']);
  });
});

describe('the lookup', () => {
  it('checks all accounts in one request, delegates included', async () => {
    const { calls, lookUp } = givenLookup({ groups: { 'g-1': [ADA, BEN] }, rules: [rule(ADA, [CLEO, EVE])] });

    await lookUp(approvalOf(groupStep()), 0, subjectState());

    expect(calls).toEqual([
      'group g-1',
      'rules ada ben',
      'rules cleo mailto:eve@partner.example',
      'active ada ben cleo',
    ]);
  });

  it('reads a group once for all steps, roles and fields', async () => {
    const { calls, lookUp } = givenLookup({
      groups: { 'g-1': [ADA] },
      roles: { 'OPS r-1': { users: [], groups: ['g-1'] } },
    });
    const role = step({ asks: { type: 'role', role: { id: 'r-1', name: 'Reviewers' } }, together: true });
    const approval = approvalOf(groupStep(), { ...groupStep(), together: true }, role, role);

    await Promise.all(approval.steps.map((_, index) => lookUp(approval, index, subjectState())));

    expect(calls.filter((call) => !call.startsWith('active') && !call.startsWith('rules')).sort()).toEqual([
      'group g-1',
      'role OPS r-1',
    ]);
  });

  it('repeats a failed call instead of caching the failure', async () => {
    let failures = 1;
    const approverLookup = createApproverLookup({
      jira: { fetchEmails: async () => undefined, hasGroup: async () => true },
      clock: fakeClock(),
      profiles: {
        findCustomers: async () => [],
        fetchActiveStatus: async (ids) => new Map(ids.map((id) => [id, true])),
      },
      lists: {
        fetchMembers: async () => (failures-- > 0 ? Promise.reject(new Error('503')) : [ADA]),
        fetchRoleActors: () => Promise.reject(new Error('not asked')),
        fetchSpaceHolders: () => Promise.reject(new Error('not asked')),
      },
      delegations: { loadRules: async () => new Map() },
    });
    const lookUp = () => approverLookup.lookUp(approvalOf(groupStep()), 0, subjectState());

    await expect(lookUp()).rejects.toThrow('503');
    expect(idsOf((await lookUp())?.staffing.people)).toEqual([ADA]);
  });

  it('makes no call for a closed or missing step', async () => {
    const { calls, lookUp } = givenLookup();

    expect(await lookUp(closedApproval(), 0, subjectState())).toBeUndefined();
    expect(await lookUp(approvalOf(userStep([ADA])), 7, subjectState())).toBeUndefined();
    expect(calls).toEqual([]);
  });
});

describe('the step clock', () => {
  const due = deadline({ remindBeforeMinutes: [60], escalate: [{ afterMinutes: 120, to: OLGA }] });
  const office = {
    timeZone: 'Europe/Berlin',
    hours: [1, 2, 3, 4, 5].map((day) => ({ day, from: '09:00', to: '12:00' })),
    holidays: [],
  };
  const clockOf = async (approval: Approval) => (await givenLookup().lookUp(approval, 0, subjectState()))?.clock;

  it('is undefined without a deadline', async () => {
    expect(await clockOf(approvalOf(userStep([ADA])))).toBeUndefined();
  });

  it('starts when the step opens', async () => {
    const approval = approvalOf({ ...userStep([ADA]), deadline: due });
    const opened = START - 30 * MINUTE_MS;
    const steps = approval.steps.map((each) => (each.status === 'open' ? { ...each, openedAt: opened } : each));

    expect(await clockOf({ ...approval, steps })).toEqual({
      dueAt: opened + 4 * HOUR_MS,
      onExpiry: 'expire',
      remindAt: [opened + 3 * HOUR_MS],
      reminded: 0,
      escalations: [{ at: opened + 2 * HOUR_MS, to: OLGA }],
      escalated: 0,
    });
  });

  it('starts now if the step is not open yet', async () => {
    expect((await clockOf(approvalOf(groupStep({ deadline: due }))))?.dueAt).toBe(START + 4 * HOUR_MS);
  });

  it('uses working hours, and schedules reminders backward from the due time', async () => {
    const whole = definition({ steps: [{ ...userStep([ADA]), deadline: due }], terms: terms({ calendar: office }) });

    // The step opens on Monday at 10:00 in Berlin, with two working hours left that day.
    expect(await clockOf(pendingApproval(whole))).toMatchObject({
      dueAt: START + DAY_MS + HOUR_MS,
      remindAt: [START + DAY_MS],
      escalations: [{ at: START + 2 * HOUR_MS }],
    });
  });

  it('is kept by later lookups', async () => {
    const approval = approvalOf({ ...userStep([ADA]), deadline: due });
    const known = stepClock({ dueAt: START + 99, reminded: 1 });
    const steps = approval.steps.map((each) => (each.status === 'open' ? { ...each, clock: known } : each));

    expect(await clockOf({ ...approval, steps })).toEqual(known);
  });
});
