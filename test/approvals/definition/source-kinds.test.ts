import { describe, expect, it } from 'vitest';
import { needsSubject } from '../../../src/approvals/core/deadlines/due';
import type { ApproverSource, Scope, StepDefinition } from '../../../src/approvals/core/definition';
import { hasExternalApprovers } from '../../../src/approvals/core/owning-space';
import { needsPeople } from '../../../src/approvals/core/steps/chosen';
import { needsLookup } from '../../../src/approvals/core/steps/steps';
import { haveSameApprovers } from '../../../src/approvals/core/table/values';
import { renewalWarnings } from '../../../src/approvals/definition/check/renewal';
import { checkWithinScope } from '../../../src/approvals/definition/check/scope';
import { checkStep } from '../../../src/approvals/definition/check/step';
import { checkSpaceRights } from '../../../src/approvals/definition/space/check-rights';
import { definedStep } from '../../../src/approvals/schema/definition-contract';
import { canRenewEdits } from '../../../src/base/shared/steps/edit-renewal';
import { kindOf, SOURCE_TYPES, type SourceKind } from '../../../src/base/shared/steps/source-kinds';
import { withAddressCodes } from '../../../src/features/privacy/core/addresses';
import { isSourceOffered } from '../../../static/app/src/settings/definitions/offered';
import { ADA, BEN, CLEO, decision, definition, step, subjectState, terms, userStep } from '../../support/builders';
import { oneApproval } from '../../support/one-approval';
import { draft, draftStep, draftTerms } from './drafts';

const ADDRESS = 'eve@partner.example';
const NAMED = { id: '7', name: 'Leads' };

/** One of each type, except for a table, which no approval has. */
const SOURCES: readonly ApproverSource[] = [
  { type: 'user', people: [BEN, CLEO] },
  { type: 'group', groups: [NAMED] },
  { type: 'field', field: { id: 'customfield_1', name: 'Approvers' } },
  { type: 'role', role: NAMED },
  { type: 'space-permission', permission: 'create-page' },
  { type: 'chosen' },
  { type: 'page-owner' },
  { type: 'external', emails: [ADDRESS, 'finn@partner.example'] },
  { type: 'manager', field: 'Manager' },
];

const SCOPES = {
  'work-item': { type: 'chosen', projects: ['SHOP'], spaces: [] },
  page: { type: 'chosen', projects: [], spaces: ['POL'] },
} satisfies Record<string, Scope>;

const sourcesWith = (hasFact: (kind: SourceKind) => boolean): readonly ApproverSource[] =>
  SOURCES.filter((asks) => hasFact(kindOf(asks)));

const faultsOf = (more: Partial<StepDefinition>): readonly string[] =>
  checkStep('step', draftStep(more), () => true).map(({ field }) => field);

it('has a row for each type of the schema, and no other', () => {
  const inSchema = definedStep.shape.asks.def.options.flatMap(({ shape }) => shape.type.def.values);

  expect(SOURCE_TYPES.toSorted()).toEqual(inSchema.toSorted());
});

it('has an example of each type', () => {
  expect([...SOURCES.map(({ type }) => type), 'table'].toSorted()).toEqual(SOURCE_TYPES.toSorted());
});

describe.each(SOURCES)('$type', (asks) => {
  const kind = kindOf(asks);
  const defined = draftStep({ asks });

  it('is looked up unless its people are listed, with the subject if it needs that', () => {
    const [started] = oneApproval(definition({ steps: [userStep([BEN])] })).approval().steps;

    expect(needsLookup(step({ asks }))).toBe(kind.found !== 'listed');
    expect(started && needsSubject({ ...started, asks })).toBe(kind.needsSubject);
  });

  it.each([
    ['work-item', 'jira'],
    ['page', 'confluence'],
  ] as const)('is accepted and offered for a %s, unless it works only on the other kind', (subject, onlyIn) => {
    const works = (kind.onlyOn ?? subject) === subject;

    expect(checkWithinScope(draft({ scope: SCOPES[subject], steps: [defined] })).length === 0).toBe(works);
    expect(isSourceOffered(kind, { api: 'definitions', allowsExternal: true, onlyIn })).toBe(works);
  });

  it('is offered for a scope with both kinds of subject', () => {
    expect(isSourceOffered(kind, { api: 'definitions', allowsExternal: true })).toBe(true);
  });

  it('can need two approvals, unless it is one person', () => {
    expect(faultsOf({ asks, quorum: { type: 'number', pass: 2 } })).toEqual(
      kind.isOnePerson ? ['step.quorum.pass'] : [],
    );
  });

  it('refuses a named quorum if it is one person, or chosen', () => {
    const faults = faultsOf({ asks, quorum: { type: 'named', people: [BEN] } });

    expect(faults.includes('step.quorum.type')).toBe(kind.isOnePerson || kind.isChosen);
  });

  it('needs people from the requester only if it is chosen', () => {
    expect(needsPeople(defined, subjectState().subject)).toBe(kind.isChosen);
  });

  it('is restricted only if it is external', () => {
    const restrictions = [
      hasExternalApprovers({ steps: [defined] }),
      !canRenewEdits([defined]),
      checkSpaceRights(draft({ steps: [defined] }), { allowsExternal: false }).length > 0,
      !isSourceOffered(kind, { api: 'space-definitions', allowsExternal: false }),
    ];

    expect(restrictions).toEqual(restrictions.map(() => kind.isExternal));
  });

  it('has no address left after an erasure', () => {
    expect(JSON.stringify(withAddressCodes(asks, { [`mailto:${ADDRESS}`]: 'former:1' }))).not.toContain(ADDRESS);
  });

  it('differs from a source of the same type with another ID', () => {
    const json = JSON.stringify(asks);
    const other = json.replace(/"id":"/, '"id":"other-');

    expect(haveSameApprovers(asks, JSON.parse(other))).toBe(other === json);
  });
});

describe.each(sourcesWith(({ followsRequester }) => followsRequester))('$type, who follows the requester', (asks) => {
  const inPortal = () => oneApproval(definition({ steps: [step({ asks })], terms: terms({ portal: true }) }));

  it('is never the requester or the reporter, even if the definition excludes no one', () => {
    const [started] = oneApproval(definition({ steps: [step({ asks, exclude: [] })] })).approval().steps;

    expect(started?.exclude).toEqual(['requester', 'reporter']);
  });

  it('is looked up again for a new reporter', async () => {
    const story = await inPortal()
      .read({ involved: { reporter: ADA } })
      .lookUp([BEN]);

    expect(story.read({ involved: { reporter: CLEO } }).approval().steps[0]?.status).toBe('resolving');
  });

  it('has not approved for a new reporter', async () => {
    const story = await inPortal()
      .read({ involved: { reporter: ADA } })
      .lookUp([BEN]);
    story.do(decision(BEN)).read({ involved: { reporter: CLEO } });

    expect(story.approval().outdatedAt).toBeDefined();
  });
});

it.each(sourcesWith(({ isOnePerson, onlyOn }) => isOnePerson && onlyOn !== 'work-item'))(
  'warns that a renewal is stuck if $type, who is one person, edits the page',
  (asks) => {
    const changes = { ...draftTerms().changes, onChange: 'ask-again', renew: true } as const;
    const steps = [draftStep({ asks, exclude: ['last-editor'] })];

    expect(renewalWarnings({ scope: SCOPES.page, steps, terms: draftTerms({ changes }) })).toHaveLength(1);
  },
);

it.each(sourcesWith(({ found, onlyOn }) => found === 'members' && onlyOn !== 'page'))(
  'refuses $type, which lists members, to a space’s admin who may not browse users',
  (asks) => {
    const faults = checkSpaceRights(draft({ steps: [draftStep({ asks })] }), { allowsExternal: true, permissions: [] });

    expect(faults).toMatchObject([{ field: 'steps[0].asks' }]);
  },
);
