import type { Actor } from '../../atlassian/people';
import { RequestError } from '../../atlassian/rest';
import { NotEmulatedError } from '../../twin';
import { refuse } from '../errors';
import type { WorkItemRecord } from '../records';
import type { JiraSite } from '../site';
import { changedTest } from './changed';
import { type Condition, malformed, type Operand, type Operator, parseJql } from './jql';
import { type Comparable, fold, type Term } from './term';
import { createTerms } from './terms';

type Test = (item: WorkItemRecord) => boolean;
export type Query = { matches: Test; compare: (a: WorkItemRecord, b: WorkItemRecord) => number };

/** The default order is newest first. */
const BY_AGE: Query['compare'] = (a, b) => Number(b.id) - Number(a.id);

export function createQueries(site: JiraSite) {
  const termOf = createTerms(site);

  function compile(condition: Condition, actor: Actor): Test {
    switch (condition.type) {
      case 'changed':
        return changedTest(site, condition);
      case 'not': {
        const inner = compile(condition.of, actor);
        return (item) => !inner(item);
      }
      case 'and':
      case 'or': {
        const [left, right] = [compile(condition.left, actor), compile(condition.right, actor)];
        return condition.type === 'and' ? (item) => left(item) && right(item) : (item) => left(item) || right(item);
      }
      case 'clause': {
        const { field, operator, operands } = condition;
        const term = termOf(field);
        if (!term.operators.includes(operator)) {
          throw refuse(400, `The operator '${operator}' is not supported by the '${field}' field.`);
        }
        return testOf(term, operator, operands, actor);
      }
    }
  }

  function testOf(term: Term, operator: Operator, operands: readonly Operand[], actor: Actor): Test {
    const withEmpty = operands.some(({ type }) => type === 'empty');
    const expected = allValuesOf(term, operands, actor);
    if ((operator === 'is' || operator === 'is not') && !withEmpty) {
      throw malformed(`The operator '${operator}' takes EMPTY or NULL only.`);
    }
    const isEmpty: Test = (item) => withEmpty && term.values(item).length === 0;
    const wanted = new Set(expected);
    const isMatch: Test = (item) => isEmpty(item) || term.values(item).some((value) => wanted.has(value));

    switch (operator) {
      case '=':
      case 'in':
      case 'is':
        return isMatch;
      // `!=` doesn't match empty fields.
      case '!=':
      case 'not in':
      case 'is not':
        return (item) => term.values(item).length > 0 && !isMatch(item);
      case '~':
        return (item) => term.values(item).some((value) => expected.every((words) => hasWords(value, words)));
      case '!~':
        return (item) => term.values(item).every((value) => !expected.every((words) => hasWords(value, words)));
      case '<':
      case '<=':
      case '>':
      case '>=':
        return (item) => term.values(item).some((value) => expected.some((limit) => isInRange(operator, value, limit)));
    }
  }

  /** Jira's refusal names every value of a list that doesn't exist. */
  function allValuesOf(term: Term, operands: readonly Operand[], actor: Actor): readonly Comparable[] {
    const errorMessages: unknown[] = [];
    const values = operands.flatMap((operand) => {
      try {
        return valuesOf(term, operand, actor);
      } catch (error) {
        if (!(error instanceof RequestError)) throw error;
        errorMessages.push(...Object(error.body).errorMessages);
        return [];
      }
    });
    if (errorMessages.length > 0) throw new RequestError(400, { errorMessages, errors: {} });
    return values;
  }

  function valuesOf(term: Term, operand: Operand, actor: Actor): readonly Comparable[] {
    switch (operand.type) {
      case 'empty':
        return [];
      case 'value':
        return [term.parse(operand.text, actor)];
      case 'function':
        if (term.type !== 'user') throw new NotEmulatedError(`JQL function ${operand.name}`);
        return peopleOf(fold(operand.name), operand.args[0] ?? '', actor).map(fold);
    }
  }

  function peopleOf(name: string, argument: string, actor: Actor): readonly string[] {
    if (name === 'currentuser') return [actor.accountId];
    if (name !== 'membersof') throw new NotEmulatedError(`JQL function ${name}`);
    const group = site.groups.named(argument) ?? site.groups.find(argument);
    if (group === undefined) throw refuse(400, `Function 'membersOf' can not find the group '${argument}'.`);
    return group.members;
  }

  return (text: string, actor: Actor): Query => {
    const { where, orderBy } = parseJql(text);
    if (where === undefined) {
      throw refuse(400, 'Unbounded JQL queries are not allowed here. Please add a search restriction to your query.');
    }
    const orders = orderBy.map(({ field, descending }) => {
      const { rank } = termOf(field);
      if (rank === undefined) throw new NotEmulatedError(`JQL order by ${field}`);
      return (a: WorkItemRecord, b: WorkItemRecord) => (descending ? -1 : 1) * compareRanks(rank(a), rank(b));
    });
    const compare: Query['compare'] = (a, b) => orders.map((each) => each(a, b)).find((n) => n !== 0) ?? BY_AGE(a, b);
    return { matches: compile(where, actor), compare };
  };
}

function isInRange(operator: '<' | '<=' | '>' | '>=', value: Comparable, limit: Comparable): boolean {
  const order = compareRanks(value, limit);
  if (order === 0) return operator === '<=' || operator === '>=';
  return order < 0 ? operator.startsWith('<') : operator.startsWith('>');
}

function compareRanks(a: Comparable, b: Comparable): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

/**
 * Some of the words that Jira leaves out of its index and ignores in a search, so that `the*` doesn't find "the".
 * https://support.atlassian.com/jira-software-cloud/docs/search-syntax-for-text-fields/
 */
const STOP_WORDS = ['a', 'and', 'for', 'in', 'not', 'of', 'on', 'or', 'the', 'to', 'with'];

function hasWords(value: Comparable, words: Comparable): boolean {
  const present = wordsOf(value, /[\p{L}\p{N}]+/gu);
  const wanted = wordsOf(words, /[\p{L}\p{N}]+\*?/gu);
  const isPresent = (word: string): boolean =>
    present.some((each) => (word.endsWith('*') ? each.startsWith(word.slice(0, -1)) : each === word));
  return wanted.length > 0 && wanted.every(isPresent);
}

const wordsOf = (text: Comparable, word: RegExp): string[] =>
  (fold(String(text)).match(word) ?? []).filter((each) => !STOP_WORDS.includes(each));
