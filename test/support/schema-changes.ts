import type { $ZodType, $ZodTypes } from 'zod/v4/core';

/** Two values of a schema that differ in one member. */
export type Change = { readonly path: string; readonly before: unknown; readonly after: unknown };

type Samples = { readonly example: unknown; readonly changes: readonly Change[] };

const MAX_NESTED_CONDITIONS = 2;

/** Makes a change for every member, variant, and enum value of a schema, except in the members named in `skipped`. */
export function changesOf(schema: $ZodType, skipped: readonly string[]): readonly Change[] {
  function sample(current: $ZodType, path: string): Samples {
    const { def } = (current as $ZodTypes)._zod;
    switch (def.type) {
      case 'string':
        return among(path, ['one', 'other']);
      case 'number':
        return among(path, [1, 2]);
      case 'boolean':
        return among(path, [true, false]);
      case 'enum':
        return among(path, Object.values(def.entries));
      case 'literal':
        return among(path, def.values);
      case 'lazy':
        return sample(def.getter(), path);
      case 'pipe':
        // `optionalLazy` pipes anything into its schema.
        return sample(def.in._zod.def.type === 'unknown' ? def.out : def.in, path);
      case 'default':
      case 'prefault':
        return sample(def.innerType, path);
      case 'optional': {
        const { example, changes } = sample(def.innerType, path);
        return { example, changes: [{ path, before: undefined, after: example }, ...changes] };
      }
      case 'array': {
        const { example, changes } = sample(def.element, `${path}[]`);
        const added = { path, before: [], after: [example] };
        return { example: [example], changes: [added, ...inside(changes, (item) => [item])] };
      }
      case 'object':
        return sampleObject(def.shape, path);
      case 'union':
        return sampleUnion(def.options, path);
      default:
        throw new Error(`Teach this file the type ${def.type}, which ${path} has`);
    }
  }

  function sampleObject(shape: Readonly<Record<string, $ZodType>>, path: string): Samples {
    const members = Object.entries(shape)
      .filter(([name]) => !skipped.includes(name))
      .map(([name, member]) => ({ name, ...sample(member, `${path}.${name}`) }));
    const example = Object.fromEntries(members.map((member) => [member.name, member.example]));
    const changes = members.flatMap((member) =>
      inside(member.changes, (value) => ({ ...example, [member.name]: value })),
    );
    return { example, changes };
  }

  function sampleUnion(options: readonly $ZodType[], path: string): Samples {
    const isTooDeep = path.split('.of').length > MAX_NESTED_CONDITIONS;
    const usable = options.filter((option) => !(isTooDeep && 'of' in Object(option._zod.def).shape));
    const variants = usable.map((option, index) => sample(option, `${path}(${index})`));
    const { example, changes } = among(
      path,
      variants.map((variant) => variant.example),
    );
    return { example, changes: [...changes, ...variants.flatMap((variant) => variant.changes)] };
  }

  return sample(schema, '').changes;
}

const among = (path: string, values: readonly unknown[]): Samples => ({
  example: values[0],
  changes: values.flatMap((before, index) => values.slice(index + 1).map((after) => ({ path, before, after }))),
});

const inside = (changes: readonly Change[], wrap: (value: unknown) => unknown): readonly Change[] =>
  changes.map(({ path, before, after }) => ({ path, before: wrap(before), after: wrap(after) }));
