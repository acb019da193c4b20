import schema from '@atlaskit/adf-schema/json-schema/v1/full.json' with { type: 'json' };

/** A document in the Atlassian Document Format: https://developer.atlassian.com/cloud/jira/platform/apis/document/structure/ */
export type Adf = { version: 1; type: 'doc'; content: AdfNode[] };
export type AdfNode = {
  type: string;
  text?: string;
  content?: AdfNode[];
  attrs?: Record<string, unknown>;
  marks?: AdfMark[];
};
export type AdfMark = { type: string; attrs?: Record<string, unknown> };

/** The keywords of JSON Schema that Atlassian's schema uses. A full validator would add to the time of every start. */
type Rule = Partial<{
  $ref: string;
  anyOf: Rule[];
  allOf: Rule[];
  enum: unknown[];
  type: string;
  minimum: number;
  maximum: number;
  minLength: number;
  pattern: string;
  items: Rule | Rule[];
  minItems: number;
  maxItems: number;
  properties: Record<string, Rule | undefined>;
  required: string[];
  additionalProperties: boolean;
}>;

const DEFINITIONS = new Map<string, Rule>(
  Object.entries(schema.definitions).map(([name, rule]) => [`#/definitions/${name}`, rule]),
);

/** Returns undefined if the value isn't ADF. */
export const parseAdf = (value: unknown): Adf | undefined => (fits(value, schema) ? (value as Adf) : undefined);

function fits(value: unknown, rule: Rule = {}): boolean {
  if (rule.$ref !== undefined) return fits(value, DEFINITIONS.get(rule.$ref));
  return (
    (rule.type === undefined || (value !== null && rule.type === (Array.isArray(value) ? 'array' : typeof value))) &&
    (rule.enum?.includes(value) ?? true) &&
    (rule.anyOf?.some((each) => fits(value, each)) ?? true) &&
    (rule.allOf?.every((each) => fits(value, each)) ?? true) &&
    fitsDetails(value, rule)
  );
}

function fitsDetails(value: unknown, rule: Rule): boolean {
  const { pattern = '', items, properties = {}, required = [], additionalProperties = true } = rule;
  if (typeof value === 'number') return isWithin(value, rule.minimum, rule.maximum);
  if (typeof value === 'string') return isWithin(value.length, rule.minLength) && new RegExp(pattern).test(value);
  if (typeof value !== 'object' || value === null) return true;
  if (Array.isArray(value)) {
    const fitsItem = (each: unknown, index: number) => fits(each, Array.isArray(items) ? items[index] : items);
    return isWithin(value.length, rule.minItems, rule.maxItems) && value.every(fitsItem);
  }
  const members = new Map(Object.entries(value).filter(([, each]) => each !== undefined));
  return (
    required.every((name) => members.has(name)) &&
    (additionalProperties || [...members.keys()].every((name) => Object.hasOwn(properties, name))) &&
    Object.entries(properties).every(([name, each]) => !members.has(name) || fits(members.get(name), each))
  );
}

const isWithin = (value: number, min = -Infinity, max = Infinity) => value >= min && value <= max;
