import { isCustomField } from '../../../site/subjects/core/changelog';
import { type Condition, type FactCondition, idsNamedBy, spacesNamedBy } from '../../../site/subjects/core/condition';
import { fieldOf } from '../../../site/subjects/core/fact-fields';
import { jqlNameOf, quote, quoteUnlessId } from '../../../site/subjects/core/jql';
import { isTranslated } from '../../../site/subjects/core/naming';
import { type NamedSpaces, spacesOf } from '../../../site/subjects/core/spaces';
import type { Definition } from '../definition';
import { isFactOf, spacesIn } from '../scope';

/**
 * Turns a definition's start condition into a search. The search may find too much, but never too little, so whatever
 * JQL can't express matches everything.
 */

/** A clause, or `true` to match everything, or `false` to match nothing. */
export type Jql = string | boolean;

const MATCH_ALL = true;
const MATCH_NONE = false;

/**
 * Jira refuses a search that names a hidden project, a missing option, or an operator that a custom field lacks. A
 * `lenient` clause avoids all three, and so matches more work items.
 */
export type Precision = 'strict' | 'lenient';

/** A clause that matches at least the work items to which the definition applies. */
export function startJql({ scope, startWhen }: Pick<Definition, 'scope' | 'startWhen'>, precision: Precision): Jql {
  if (startWhen === undefined || (scope.type === 'chosen' && scope.projects.length === 0)) return MATCH_NONE;
  const searchesEverywhere = scope.type === 'global' || precision === 'lenient';
  const projects = searchesEverywhere ? MATCH_ALL : oneOf('project', idsOf(spacesIn(scope, 'work-item')));
  // A "fact" is what a condition tests. One that only pages have is never true of a work item.
  const factClause = (condition: FactCondition): Jql =>
    isFactOf('work-item', condition.fact) ? factJql(condition, precision) : MATCH_NONE;
  return join('AND', [projects, clauseOf(startWhen, factClause)]);
}

/**
 * The equivalent for pages. CQL joins and quotes clauses like JQL. It identifies spaces only by key, but accepts former
 * keys too.
 */
export function startCql({ scope, startWhen }: Pick<Definition, 'scope' | 'startWhen'>): Jql {
  if (startWhen === undefined) return MATCH_NONE;
  const spaces = scope.type === 'global' ? MATCH_ALL : quotedOneOf('space', scope.spaces);
  return join('AND', [spaces, clauseOf(startWhen, factCql)]);
}

export function join(operator: 'AND' | 'OR', parts: readonly Jql[]): Jql {
  if (operator === 'OR' && parts.includes(MATCH_ALL)) return MATCH_ALL;
  if (operator === 'AND' && parts.includes(MATCH_NONE)) return MATCH_NONE;
  const clauses = [...new Set(parts)].filter((part) => typeof part === 'string');
  if (clauses.length > 1) return `(${clauses.join(` ${operator} `)})`;
  return clauses[0] ?? (operator === 'AND' ? MATCH_ALL : MATCH_NONE);
}

function clauseOf(condition: Condition, factClause: (condition: FactCondition) => Jql): Jql {
  switch (condition.op) {
    case 'all':
    case 'any':
      return join(
        condition.op === 'all' ? 'AND' : 'OR',
        condition.of.map((each) => clauseOf(each, factClause)),
      );
    // A clause may match too much, so its negation could match too little.
    case 'not':
      return MATCH_ALL;
    case 'is':
    case 'contains':
    case 'exists':
    case 'at-least':
    case 'above':
    case 'below':
      return factClause(condition);
  }
}

const OPERATORS = { 'at-least': '>=', above: '>', below: '<' };

function factJql(condition: FactCondition, precision: Precision): Jql {
  const field = fieldOf(condition.fact) ?? condition.fact;
  const name = jqlNameOf(field);
  if (name === undefined) return MATCH_ALL;
  const exists = `${name} is not EMPTY`;
  switch (condition.op) {
    // JQL's text search matches whole words, so it would miss some of the work items.
    case 'contains':
    case 'exists':
      return exists;
    case 'is':
      // Jira translates the names of types, statuses, priorities, and resolutions, so saved IDs are preferred.
      if (isTranslated(field)) return oneOf(name, condition.ids ?? condition.values);
      // Labels are free text, so there is no missing option for Jira to refuse.
      return precision === 'strict' || field === 'labels' ? oneOf(name, valuesOf(condition)) : exists;
    case 'at-least':
    case 'above':
    case 'below':
      // None of the built-in fields that `jqlNameOf` knows holds a number.
      if (precision === 'lenient' || !isCustomField(field)) return exists;
      return `${name} ${OPERATORS[condition.op]} ${quote(String(condition.value))}`;
  }
}

const idsOf = (named: NamedSpaces): readonly string[] =>
  spacesOf(named).map(({ container, containerId }) => containerId ?? container);

/** A value matches by its name or, after a rename, by its saved ID. Spaces go by ID, because keys can be reused. */
function valuesOf(condition: Extract<Condition, { op: 'is' }>): readonly string[] {
  const spaces = spacesNamedBy(condition);
  return spaces ? idsOf(spaces) : [...condition.values, ...idsNamedBy(condition)];
}

function factCql(condition: FactCondition): Jql {
  if (!isFactOf('page', condition.fact)) return MATCH_NONE;
  // A page's facts are `label` and `space`, which are also CQL's names. Only exact values narrow the search.
  if (condition.op !== 'is') return MATCH_ALL;
  // Confluence stores labels in lowercase.
  const values = condition.fact === 'label' ? condition.values.map((each) => each.toLowerCase()) : condition.values;
  return quotedOneOf(condition.fact, values);
}

const quotedOneOf = (name: string, values: readonly string[]): Jql => inClause(name, values.map(quote));

const oneOf = (name: string, values: readonly string[]): Jql => inClause(name, values.map(quoteUnlessId));

const inClause = (name: string, literals: readonly string[]): Jql =>
  literals.length === 0 ? MATCH_NONE : `${name} in (${literals.join(', ')})`;
