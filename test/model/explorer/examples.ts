/** The example definitions as they ship, with their blanks filled in, and what the model takes each to say. */
import type { ApproverSource, DefinitionDraft, Quorum, StepDefinition } from '../../../src/approvals/core/definition';
import { kindsOf } from '../../../src/approvals/core/scope';
import { GALLERY } from '../../../src/approvals/definition/gallery';
import type { Condition } from '../../../src/site/subjects/core/condition';
import * as build from '../../support/builders';
import { type Answers, filledIn } from '../../support/examples';
import { type Department, type EditKind, LARGE_AMOUNT, type Person, SMALL_AMOUNT, THRESHOLDS } from '../company';
import { at } from '../memory';
import type { Narrow } from '../narrow';
import type { Rule, StepSetup } from '../setups';
import { AMOUNT_FIELD, DEPARTMENT_FIELD } from './definition';
import { personOf } from './site';

const ANSWERS: Answers = {
  'number-field': `field:${AMOUNT_FIELD}`,
  'list-field': `field:${DEPARTMENT_FIELD}`,
  // Rita requests, so no one is left for Support.
  rows: [
    { values: ['Sales'], asks: { type: 'user', people: ['sam'] } },
    { values: ['Support'], asks: { type: 'user', people: [build.RITA] } },
  ],
  people: [build.BEN, build.CLEO],
  person: 'tom',
  groups: [{ id: '1', name: 'Group' }],
  emails: [build.EVE],
  domains: ['lighthouse.example'],
  projects: ['HOME'],
  spaces: ['HOME'],
};

function unknown(what: string): never {
  throw new Error(`Tell the explorer how to play an example with ${what}`);
}

const listedIn = (source: ApproverSource): Person[] =>
  source.type === 'user'
    ? source.people.map(personOf)
    : unknown(`a ${source.type} in a table, or for when no one is left`);

function peopleOf({ asks }: StepDefinition): Pick<StepSetup, 'asks' | 'rows' | 'from'> {
  switch (asks.type) {
    case 'user':
      return { asks: asks.people.map(personOf) };
    case 'external':
      return { asks: ['eve'] };
    case 'group':
      return { asks: ['ben', 'cleo'], from: 'group' };
    case 'role':
    case 'space-permission':
      return { asks: 'role' };
    case 'field':
    case 'manager':
    case 'page-owner':
      return { asks: ['ben'] };
    case 'table':
      return {
        rows: asks.rows.map((row) => ({ values: row.values as Department[], asks: listedIn(row.asks) })),
        asks: listedIn(asks.otherwise),
      };
    case 'chosen':
      return unknown('people whom the requester chooses');
  }
}

function ruleOf(quorum: Quorum): Rule {
  if (quorum.type === 'any-of') return { anyOf: quorum.rules.map(ruleOf) };
  if (quorum.type === 'named') return { named: quorum.people.map(personOf) };
  return quorum.type === 'number' || quorum.type === 'percent' ? quorum : quorum.type;
}

/** The editor puts even one comparison into a group. */
const withoutGroup = (condition: Condition): Condition =>
  condition.op === 'all' && condition.of.length === 1 ? at(condition.of, 0) : condition;

function conditionOf(when: Condition): StepSetup['when'] {
  const names = Object.keys(THRESHOLDS) as (keyof typeof THRESHOLDS)[];
  return names.find((name) => when.op === 'at-least' && when.value === THRESHOLDS[name]) ?? unknown('this condition');
}

/** The model's rule takes the small amount, and no other. */
function approveWhenOf(approveWhen: Condition): Narrow['approveWhen'] {
  const isForSmall =
    approveWhen.op === 'below' && approveWhen.value > SMALL_AMOUNT && approveWhen.value <= LARGE_AMOUNT;
  return isForSmall ? 'below' : unknown('this rule');
}

function stepOf(step: StepDefinition): StepSetup {
  const { quorum, vote, exclude, allow, together, when, instead, deadline } = step;
  return {
    ...peopleOf(step),
    quorum: ruleOf(quorum),
    fail: quorum.fail,
    vote: vote && { tie: vote.tie, moderator: vote.moderator && personOf(vote.moderator) },
    excludes: exclude,
    forbids: [
      ...(allow.requestChanges ? [] : ['request-changes' as const]),
      ...(allow.abstain ? [] : ['abstain' as const]),
    ],
    together,
    when: when && conditionOf(withoutGroup(when)),
    instead: instead && listedIn(instead),
    deadline: deadline && { after: deadline.dueInMinutes, does: deadline.onExpiry },
    escalateAfter: deadline?.escalate[0]?.afterMinutes,
  };
}

/** Whatever an example says, a minor edit counts: otherwise the author would decide whether their own edit does. */
function ignoredBy({ terms: { changes } }: DefinitionDraft): EditKind[] {
  if (changes.parts.length > 0) unknown('watched fields of its own');
  return [
    'field',
    ...(changes.ignoreWhitespace ? ['spaces' as const] : []),
    ...(changes.files ? [] : ['file' as const]),
  ];
}

const setupOf = (draft: DefinitionDraft, isPage: boolean): Narrow => ({
  steps: draft.steps.map(stepOf),
  approveWhen: draft.terms.approveWhen && approveWhenOf(withoutGroup(draft.terms.approveWhen)),
  onChange: draft.terms.changes.onChange,
  renewsAfterEdit: draft.terms.changes.renew,
  ignores: ignoredBy(draft),
  undo: draft.terms.undoMinutes,
  validDays: draft.terms.validity?.days,
  renewDaysBefore: draft.terms.validity?.renewDaysBefore,
  scope: draft.scope.type === 'chosen' ? 'HOME' : undefined,
  isPage,
  plays: ['approve', 'reject', 'request-changes', 'abstain', 'resubmit', 'close-vote', 'undo', 'edit', 'wait'],
  edits: isPage ? ['title', 'minor', 'spaces'] : ['title', 'spaces', 'field', 'file'],
  depth: 2,
  most: 1,
});

/** The amount and the department choose a purchase's steps, so it begins with each amount, and both are edited. */
const purchasesOf = (setup: Narrow): [name: string, setup: Narrow][] =>
  ([undefined, 'small', 'large', 'huge'] as const).map((kind) => [
    `${kind ?? 'empty'}-amount`,
    {
      ...setup,
      opening: kind && [{ do: 'edit', kind }],
      departments: [['Sales'], ['Support'], ['Sales', 'Legal']],
      edits: ['title', 'small', 'large', 'huge'],
      plays: [...setup.plays, 'set-department'],
    },
  ]);

/** Each example on each kind of subject that it applies to. */
export const EXAMPLES = Object.fromEntries(
  GALLERY.flatMap(({ key, ...example }) => {
    const draft: DefinitionDraft = filledIn(example, ANSWERS);
    const variants = draft.terms.approveWhen
      ? purchasesOf(setupOf(draft, false))
      : kindsOf(draft.scope).map((kind) => [kind, setupOf(draft, kind === 'page')] as const);
    return variants.map(([name, setup]) => [`${key}/${name}`, { ...setup, draft }]);
  }),
);
