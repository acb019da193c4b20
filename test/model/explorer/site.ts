/** The site around the core: its definition, its subject, and the facts that Baton reads there. */
import { JIRA_ADMIN } from '../../../src/approvals/core/authority';
import { stepClockOf } from '../../../src/approvals/core/deadlines/clock';
import type { ApproverSource, Definition, StepDefinition } from '../../../src/approvals/core/definition';
import { directDefinition } from '../../../src/approvals/core/direct';
import type { StaffCommand, SubjectReading } from '../../../src/approvals/core/fresh';
import type { AdminRole, Approval, Step, StepClock } from '../../../src/approvals/core/model';
import { chosenFor } from '../../../src/approvals/core/steps/chosen';
import { addressProblem, mayBecomeOutsider } from '../../../src/approvals/core/steps/outsiders';
import { staffingOf } from '../../../src/approvals/core/steps/staffing';
import { isReplacedIn } from '../../../src/approvals/core/steps/succession';
import { type PersonId, toAccountId, toExternalId } from '../../../src/base/shared/brand';
import { MINUTE_MS } from '../../../src/base/shared/durations';
import type { DelegationRule } from '../../../src/site/people/core/delegation';
import { fingerprintOf } from '../../../src/site/subjects/content/fingerprint';
import * as build from '../../support/builders';
import { at } from '../memory';
import { type Content, IN_FIELD, type Person, ROLE, type Setup, type Space, type StepSetup } from '../setups';

export const LABEL = 'signed';
const SPACE_IDS: Record<Space, string> = { HOME: '1', OTHER: '2' };

const DOMAIN = 'lighthouse.example';
const PAT = toExternalId(`pat@${DOMAIN}`);
const ADDRESSES: Partial<Record<Person, PersonId>> = { eve: build.EVE, pat: PAT };
export const idOf = (person: Person): PersonId => ADDRESSES[person] ?? toAccountId(person);
export const personOf = (id: PersonId): Person => {
  if (id === PAT) return 'pat';
  return id === build.EVE ? 'eve' : (id as Person);
};

/** What is true outside Baton. `rules` are Ben's absences. */
export type Facts = {
  readonly at: number;
  readonly content: Content;
  readonly space: Space;
  readonly rules: readonly DelegationRule[];
  readonly isBenGone: boolean;
  readonly hasOliAccess: boolean;
  readonly isSecured: boolean;
};

function askedBy({ asks }: StepSetup): ApproverSource {
  if (asks === 'field') return { type: 'field', field: { id: 'customfield_1', name: 'Manager email' } };
  if (asks === 'role') return { type: 'role', role: { id: '1', name: 'Role' } };
  return asks.includes('eve')
    ? { type: 'external', emails: [build.EVE] }
    : { type: 'user', people: asks.map(toAccountId) };
}

function stepOf(step: StepSetup, { mayAskRequester }: Setup): StepDefinition {
  const { quorum, together = false, when, deadline, escalateAfter: afterMinutes } = step;
  const escalate = afterMinutes === undefined ? [] : [{ afterMinutes, to: toAccountId('tom') }];
  return build.step({
    asks: askedBy(step),
    outsiders: step.asks === 'field' ? { domains: [DOMAIN] } : undefined,
    quorum: { type: quorum },
    together,
    when: when && { op: 'is', fact: 'field:summary', values: [when] },
    exclude: mayAskRequester ? [] : ['requester'],
    deadline: deadline && build.deadline({ dueInMinutes: deadline.after, onExpiry: deadline.does, escalate }),
  });
}

function definitionOf(setup: Setup): Definition {
  const { isDirect, steps, onChange, undo = 0, validDays, scope, belongsToSpace } = setup;
  const request = { requester: build.RITA, mustApprove: 'everyone', people: 2 } as const;
  if (isDirect) return directDefinition({ details: [], watched: [], version: 1 }, request);
  return build.definition({
    steps: steps.map((step) => stepOf(step, setup)),
    terms: build.terms({
      changes: build.changePolicy({ onChange }),
      undoMinutes: undo,
      validity:
        validDays === undefined ? undefined : { days: validDays, renewDaysBefore: setup.neverRenews ? undefined : 1 },
      onApproved: [{ type: 'add-label', label: LABEL }],
    }),
    scope: scope ? { type: 'chosen', projects: [scope], spaces: [] } : { type: 'global' },
    space: belongsToSpace && scope && { product: 'jira', id: SPACE_IDS[scope], key: scope, name: scope },
  });
}

/** Every minute counts, so no calendar is needed. */
function clockOf({ due }: Approval, step: Step, now: number): StepClock | undefined {
  const isAsked = step.status === 'open' && step.nextRequest === undefined;
  if (isAsked && step.clock !== undefined) return step.clock;
  if (due) return { dueAt: due.at, onExpiry: 'wait', remindAt: [], reminded: 0, escalations: [], escalated: 0 };
  const { deadline } = step;
  const after = (minutes: number) => (isAsked ? step.openedAt : now) + minutes * MINUTE_MS;
  return deadline && stepClockOf(deadline, after, (minutes) => after(deadline.dueInMinutes - minutes));
}

export function createSite(setup: Setup) {
  const definition = definitionOf(setup);
  const readingsIn = (space: Space, more = {}): Record<Content, SubjectReading> => {
    const readingOf = (summary: Content): SubjectReading => {
      const state = build.subjectState({
        subject: build.workItem({ container: space, containerId: SPACE_IDS[space] }),
        facts: { project: [space], 'field:summary': [summary], ...more },
        content: { parts: { summary } },
      });
      return { state, content: fingerprintOf(state.content, definition.terms.changes), isMinor: false };
    };
    return { small: readingOf('small'), large: readingOf('large') };
  };
  const readings = { HOME: readingsIn('HOME'), OTHER: readingsIn('OTHER') };
  const level = { 'field:security': ['Staff'] };
  const secured = { HOME: readingsIn('HOME', level), OTHER: readingsIn('OTHER', level) };
  const read = ({ space, content, isSecured }: Pick<Facts, 'space' | 'content' | 'isSecured'>): SubjectReading =>
    (isSecured ? secured : readings)[space][content];

  function roleOf(facts: Facts, by: Person): AdminRole | undefined {
    if (by !== 'sam' || facts.space !== 'OTHER') return by === 'ada' ? JIRA_ADMIN : undefined;
    const { subject } = read(facts).state;
    return { type: 'space-admin', subject, scope: definition.scope, allowsExternal: setup.belongsToSpace === true };
  }

  function namedIn(facts: Facts, approval: Approval, index: number): readonly PersonId[] {
    const { asks } = at(setup.steps, index);
    if (asks === 'field')
      return [idOf(IN_FIELD[facts.content])].filter((id) => !addressProblem(approval, at(approval.steps, index), id));
    return setup.isDirect ? chosenFor(approval, index) : (asks === 'role' ? ROLE[facts.space] : asks).map(idOf);
  }

  function lookUp(facts: Facts, approval: Approval, index: number): StaffCommand {
    const step = at(approval.steps, index);
    const added = step.approvers.filter((each) => each.added && !each.left).map(({ id }) => id);
    const named = namedIn(facts, approval, index).filter((id) => !isReplacedIn(step, id));
    const people = [...added, ...named].map((id) => ({ id, active: id !== build.BEN || !facts.isBenGone }));
    const staffing = staffingOf(
      { people },
      {
        exclude: step.exclude,
        requester: approval.requester,
        involved: {},
        delegations: new Map([[build.BEN, facts.rules]]),
        definition: definition.id,
        at: facts.at,
        room: 100,
      },
    );
    const outside = step.outsiders && [idOf('oli'), PAT].filter((id) => mayBecomeOutsider(approval, step, id));
    return {
      type: 'staff',
      step: index,
      staffing: outside ? { ...staffing, outside } : staffing,
      clock: clockOf(approval, step, facts.at),
    };
  }

  return { definition, read, roleOf, lookUp };
}
