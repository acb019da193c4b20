import { isFormer, toAccountId } from '../../../base/shared/brand';
import {
  type Condition,
  combine,
  compileDoubt,
  createFactReader,
  type FactCondition,
  holds,
  type Outcome,
} from '../../../site/subjects/core/condition';
import { isNeeded } from '../../../site/subjects/core/doubts';
import { aliasFact } from '../../../site/subjects/core/fact-fields';
import type { SubjectFacts } from '../../../site/subjects/core/model';
import { factsWithoutLabels, ownLabels } from '../content/own-writes';
import type { Terms } from '../definition';

/**
 * The "rule" is the condition of "Approve without asking if…". No one checks its result, so it needs evidence: an empty
 * or doubtful value is unknown, and so are several values that disagree. `not` leaves an unknown result unknown.
 */

/** Whether the terms have a rule, and the subject certainly meets it. */
export function meetsRule(terms: Terms, facts: SubjectFacts): boolean {
  const { approveWhen } = terms;
  if (approveWhen === undefined || !holds(approveWhen, facts)) return false;
  // A label from an earlier approval's action is no evidence, and doesn't disagree with the labels that people set.
  return provenOutcomeOf(approveWhen, factsWithoutLabels(facts, ownLabels(terms))) === true;
}

const provenOutcomeOf = (condition: Condition, facts: SubjectFacts): Outcome =>
  combine<SubjectFacts>(condition, (comparison) => (input) => evidenceFor(comparison, input))(facts);

/** What the subject proves about one comparison. Undefined if it proves nothing. */
export function evidenceFor(comparison: FactCondition, facts: SubjectFacts): Outcome {
  const read = createFactReader(facts);
  if (read(comparison.fact).length === 0 || compileDoubt(comparison)(read) !== undefined) return undefined;
  // One erased person matches any other.
  if (hasErasedPerson(facts, comparison.fact)) return undefined;
  // `isNeeded` is also true for a mismatch that proves nothing, as with a value that Jira doesn't have.
  if (!isNeeded(comparison, facts)) return false;
  return withEachValue(comparison.fact, facts).every((single) => holds(comparison, single)) || undefined;
}

export const hasErasedPerson = (facts: SubjectFacts, fact: string): boolean =>
  (facts[fact] ?? []).some((value) => isFormer(toAccountId(value)));

/** The facts as they would be if the field had only one of its values, with that value's ID and other spelling. */
function withEachValue(fact: string, facts: SubjectFacts): readonly SubjectFacts[] {
  const aliases = facts[aliasFact(fact)] ?? [];
  const names = (facts[fact] ?? []).filter((text) => !aliases.includes(text));
  if (names.length <= 1) return [facts];
  // The lists are in the same order. If one lacks an entry, no entry can be told to belong to a name.
  const entryFor = (list: readonly string[], index: number) =>
    list.length === names.length ? list.slice(index, index + 1) : [];
  return names.map((name, index) => ({
    ...facts,
    [fact]: [name, ...entryFor(aliases, index)],
    [`id:${fact}`]: entryFor(facts[`id:${fact}`] ?? [], index),
  }));
}
