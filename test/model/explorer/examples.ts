/** The example definitions as they ship, with their blanks filled in, and what the model takes each to say. */
import type { DefinitionDraft, Quorum, StepDefinition } from '../../../src/approvals/core/definition';
import { kindsOf } from '../../../src/approvals/core/scope';
import { GALLERY } from '../../../src/approvals/definition/gallery';
import * as build from '../../support/builders';
import { type Answers, fieldAnswers, filledIn } from '../../support/examples';
import type { EditKind } from '../company';
import type { Narrow } from '../narrow';
import type { Rule, StepSetup } from '../setups';
import { personOf } from './site';

const ANSWERS: Answers = {
  ...fieldAnswers([build.BEN]),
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

function peopleOf({ asks }: StepDefinition): Pick<StepSetup, 'asks' | 'from'> {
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
      return unknown('a table');
    case 'chosen':
      return unknown('people whom the requester chooses');
  }
}

function ruleOf(quorum: Quorum): Rule {
  if (quorum.type === 'any-of') return { anyOf: quorum.rules.map(ruleOf) };
  if (quorum.type === 'named') return { named: quorum.people.map(personOf) };
  return quorum.type === 'number' || quorum.type === 'percent' ? quorum : quorum.type;
}

function stepOf(step: StepDefinition): StepSetup {
  const { quorum, vote, exclude, allow, together, when, deadline } = step;
  if (when) unknown('a condition');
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

/** The model knows only one threshold. It has searches of its own for a table, a rule, and `instead`. */
const WITH_THREE_THRESHOLDS = 'purchase-by-department';

/** Each example on each kind of subject that it applies to. */
export const EXAMPLES = Object.fromEntries(
  GALLERY.filter(({ key }) => key !== WITH_THREE_THRESHOLDS).flatMap(({ key, ...example }) => {
    const draft: DefinitionDraft = filledIn(example, ANSWERS);
    return kindsOf(draft.scope).map((kind) => [`${key}/${kind}`, { ...setupOf(draft, kind === 'page'), draft }]);
  }),
);
