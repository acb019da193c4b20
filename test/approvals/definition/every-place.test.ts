import { describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import type { Definition } from '../../../src/approvals/core/definition';
import { mapDefinitionIds } from '../../../src/approvals/core/definition-ids';
import { peopleInDefinition } from '../../../src/approvals/core/steps/person-references';
import { substituteInDefinition } from '../../../src/approvals/core/steps/substitute';
import { conditionsIn } from '../../../src/approvals/core/table/definition-conditions';
import { checkDefinition } from '../../../src/approvals/definition/check-definition';
import { exportDefinition } from '../../../src/approvals/definition/definition-codec';
import { checkSpaceRights } from '../../../src/approvals/definition/space/check-rights';
import { fieldUsageOf, valueComparisonsOf } from '../../../src/approvals/definition/used-fields';
import { approverSource, definitionParts } from '../../../src/approvals/schema/definition-contract';
import { adaptToSite } from '../../../src/approvals/settings/files/adapt-to-site';
import { toAccountId, toDefinitionId } from '../../../src/base/shared/brand';
import { asRecord } from '../../../src/base/shared/parse';
import { namedPeople } from '../../../src/base/shared/steps/named-people';
import { withCodes } from '../../../src/features/privacy/core/accounts';
import type { References } from '../../../src/features/site-file/references';
import { accountsIn } from '../../../src/site/people/core/erasure';
import { condition } from '../../../src/site/subjects/conditions/condition-schema';
import { namedListValuesIn } from '../../../src/site/subjects/core/naming';

/**
 * Takes from the schema each place where a definition can name a person, a group, a role, or a value. For each, it builds
 * a definition that has one only there, and expects everything that looks for such names to find it.
 */

type Kind = 'person' | 'group' | 'role' | 'condition';
/** `value` is as little as the schema needs around the name. */
type Place = { readonly kind: Kind; readonly path: string; readonly value: unknown };
type Schema = z.core.$ZodType;

const PERSON = toAccountId('712020:aaaaaaaa-4f0b-4b51-9d2c-7c1e5a6b0000');
const OTHER = toAccountId('other');
const FIELD = 'customfield_10104';
const VALUES = { values: ['Sales'], valueIds: [{ name: 'Sales', id: '77' }] };
const NAMED = { id: 'there', name: 'Buyers' };

const definitionOf = (schema: Schema) => (schema as z.core.$ZodTypes)._zod.def;
const [peopleSource] = approverSource.def.options;
const account = peopleSource.shape.people.def.element;

/** The schemas that a wrapper or a union stands for. */
function variantsOf(schema: Schema): readonly Schema[] {
  const def = definitionOf(schema);
  if (def.type === 'union') return def.options;
  if (def.type === 'lazy') return [def.getter()];
  if (def.type === 'pipe') return [definitionOf(def.out).type === 'transform' ? def.in : def.out];
  return 'innerType' in def ? [def.innerType] : [];
}

/** The least that the schema accepts, with someone else in each place for a person. */
function fillerOf(schema: Schema, name = ''): unknown {
  const def = definitionOf(schema);
  if (schema === account) return OTHER;
  if (def.type === 'optional' || def.type === 'default' || def.type === 'prefault') return undefined;
  if (def.type === 'object')
    return Object.fromEntries(Object.entries(def.shape).map(([key, member]) => [key, fillerOf(member, key)]));
  if (def.type === 'array') return [fillerOf(def.element)];
  if (def.type === 'literal') return def.values[0];
  if (def.type === 'enum') return Object.values(def.entries)[0];
  if (def.type === 'number') return 1;
  const [first] = variantsOf(schema);
  if (first !== undefined) return fillerOf(first, name);
  return name === 'fact' ? `field:${FIELD}` : 'Text';
}

function placesIn(schema: Schema, path: string): readonly Place[] {
  const def = definitionOf(schema);
  if (schema === account) return [{ kind: 'person', path, value: PERSON }];
  if (schema === condition)
    return [{ kind: 'condition', path, value: { op: 'is', fact: `field:${FIELD}`, ...VALUES } }];
  if (def.type === 'array')
    return placesIn(def.element, `${path}[0]`).map((each) => ({ ...each, value: [each.value] }));
  if (def.type !== 'object') return variantsOf(schema).flatMap((variant) => placesIn(variant, path));

  const filler = asRecord(fillerOf(schema));
  if (filler.type === 'group') return [{ kind: 'group', path, value: { ...filler, groups: [NAMED] } }];
  if (filler.type === 'role') return [{ kind: 'role', path, value: { ...filler, role: NAMED } }];
  const own: readonly Place[] =
    'values' in filler ? [{ kind: 'condition', path, value: { ...filler, ...VALUES } }] : [];
  const inMembers = Object.entries(def.shape).flatMap(([key, member]) =>
    placesIn(member, path ? `${path}.${key}` : key).map((each) => ({
      ...each,
      value: { ...filler, [key]: each.value },
    })),
  );
  return [...own, ...inMembers];
}

const schema = z.object(definitionParts);
const PLACES = placesIn(schema, '');
const casesOf = (...kinds: readonly Kind[]): readonly (readonly [string, Definition])[] =>
  PLACES.filter(({ kind }) => kinds.includes(kind)).map(({ path, value }) => [
    path,
    { ...schema.parse(value), id: toDefinitionId('def-1'), version: 1, owner: OTHER },
  ]);

const replacing = (definition: Definition, text: string, by: string): Definition =>
  JSON.parse(JSON.stringify(definition).replaceAll(text, by));

function faultyPaths(definition: Definition): readonly string[] {
  const checked = checkDefinition(definition, { isTimeZone: () => true });
  return checked.ok ? [] : checked.error.map(({ field }) => field);
}

it('finds each kind of place, also inside a table', () => {
  expect(PLACES.map(({ kind, path }) => `${kind} ${path}`)).toEqual(
    expect.arrayContaining([
      'person steps[0].asks.rows[0].asks.people[0]',
      'person terms.tell.people[0]',
      'group steps[0].instead',
      'role steps[0].asks.otherwise',
      'condition steps[0].asks.rows[0]',
      'condition terms.approveWhen',
    ]),
  );
});

describe.each(casesOf('person'))('a person in %s', (path, definition) => {
  it('is checked', () => {
    expect(faultyPaths(replacing(definition, PERSON, ''))).toContain(path);
  });

  it('is among those to warn about', () => {
    expect(namedPeople(definition)).toContainEqual({ field: path.replace(/\[0\]$/, ''), accountId: PERSON });
  });

  it('has the definition on their page', () => {
    expect(peopleInDefinition(definition)).toContain(PERSON);
  });

  it('is replaced', () => {
    const replaced = substituteInDefinition(definition, { from: PERSON, to: toAccountId('successor') });
    expect(replaced).toEqual(replacing(definition, PERSON, 'successor'));
  });

  it('is reported and erased', () => {
    expect(accountsIn(definition)).toEqual([PERSON]);
    expect(JSON.stringify(schema.parse(withCodes(definition, { [PERSON]: 'former:1' })))).not.toContain(PERSON);
  });
});

describe.each(casesOf('group', 'role'))('a group or role in %s (%#)', (path, definition) => {
  it('is checked', () => {
    expect(faultyPaths(replacing(definition, NAMED.id, ''))).toContainEqual(expect.stringContaining(path));
  });

  it('is refused for a space’s admin who may not browse users', () => {
    expect(checkSpaceRights(definition, { allowsExternal: true, permissions: [] })).toMatchObject([{ field: path }]);
  });

  it('gets this site’s ID in an import', async () => {
    const references: Partial<References> = {
      notes: [],
      resolvePeopleAndFields: async (value) => value,
      findAbsentSpaces: async () => [],
      groups: async (groups) => groups.map((group) => ({ ...group, id: 'here' })),
      role: async (role) => ({ ...role, id: 'here' }),
    };
    const adapted = await adaptToSite(definition, references as References, { isOfSpace: false });
    expect(adapted).toEqual(replacing(definition, NAMED.id, 'here'));
  });
});

describe.each(casesOf('condition'))('a condition in %s', (path, definition) => {
  it('is listed with its path', () => {
    expect(conditionsIn(definition)).toMatchObject([{ path, condition: VALUES }]);
  });

  it('is checked', () => {
    expect(faultyPaths(replacing(definition, 'Sales', ''))).toContain(`${path}.values[0]`);
  });

  it('has its values looked up, and warned about', () => {
    expect(namedListValuesIn(definition, mapDefinitionIds)).toMatchObject([{ field: FIELD, names: ['Sales'] }]);
    expect(valueComparisonsOf(definition)).toMatchObject([VALUES]);
  });

  it('counts as a use of its field', () => {
    expect(fieldUsageOf(definition).used).toMatchObject([{ id: FIELD }]);
  });

  it('is exported without IDs', () => {
    expect(JSON.stringify(exportDefinition(definition))).not.toContain('"77"');
  });

  it('must not read comments in a space’s definition', () => {
    const faults = checkSpaceRights(replacing(definition, FIELD, 'comment'), { allowsExternal: true });
    expect(faults).toMatchObject([{ field: path }]);
  });
});
