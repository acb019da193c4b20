import type { SubjectFacts } from './model';

/**
 * Conditions test *facts*, which are named lists of values. A Jira field is the fact `field:<id>`. What else Baton
 * knows about a fact is in extra facts with a prefix, such as `id:status` for the ID of the status.
 */

/** The fields that conditions can also refer to by a short name. */
export const FACT_OF = new Map([
  ['issuetype', 'type'],
  ['status', 'status'],
  ['labels', 'label'],
  ['priority', 'priority'],
]);

/** The field that a fact comes from. Undefined for the project and the space. */
export const fieldOf = (fact: string): string | undefined =>
  fact.startsWith('field:') ? fact.slice('field:'.length) : [...FACT_OF].find(([, name]) => name === fact)?.[0];

/** The names by which conditions can refer to a field. */
const factNamesOf = (field: string): readonly string[] => [`field:${field}`, FACT_OF.get(field) ?? []].flat();

/** A field's values and their IDs, under each of its names. */
export const fieldFacts = (field: string, values: readonly string[], ids?: readonly string[]): SubjectFacts =>
  Object.fromEntries(factNamesOf(field).flatMap((fact) => [[fact, values], ...(ids ? [[`id:${fact}`, ids]] : [])]));

/** Holds "value" if Baton can't understand all of the value, and "number" if a number in it may mean something else. */
export const unknownFact = (fact: string): string => `unknown:${fact}`;

/** Has a value if the work item can't have the fact's field. Only the steps of open approvals ask for this. */
export const missingFact = (fact: string): string => `missing:${fact}`;

/** Has a value if the fact's field is an empty number or date. */
export const emptyFact = (fact: string): string => `empty:${fact}`;

/** Lists the names, or for an `id:` fact the IDs, that steps test but Jira doesn't have. Only steps ask for this. */
export const goneFact = (fact: string): string => `gone:${fact}`;

/** Lists the fact's values that only repeat another one, such as a language's code or a group's ID. */
export const aliasFact = (fact: string): string => `alias:${fact}`;
