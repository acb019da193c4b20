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
export const factNamesOf = (field: string): readonly string[] => [`field:${field}`, FACT_OF.get(field) ?? []].flat();
