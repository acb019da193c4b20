import * as z from 'zod/mini';
import type { Condition } from '../core/condition';

const text = z.string();
/** This site's IDs for the names that are stored next to them. */
export const ids = z.optional(z.array(text.check(z.regex(/^\d{1,20}$/, 'must be an ID in Jira'))));
/** Like `ids`, but for space keys. See `SpaceIds`. */
export const spaceIds = z.optional(
  z.record(text, z.nullable(text.check(z.regex(/^\d{1,20}$/, 'must be the ID of a space')))),
);
export const listValue = z.strictObject({ name: text, id: text });
/** The IDs of options, components, and the like, each with the name that stands for it. */
export const valueIds = z.optional(z.array(listValue));
const unconfirmed = z.optional(z.array(text));
/** The values that an `is` comparison or a row of a table names, with what Baton has found out about them. */
export const namedValues = { values: z.array(text), ids, valueIds, spaceIds, unconfirmed };
const questions = () =>
  [
    z.strictObject({ op: z.literal('is'), fact: text, ...namedValues }),
    z.strictObject({ op: z.literal('contains'), fact: text, values: z.array(text) }),
    z.strictObject({ op: z.literal('exists'), fact: text }),
    z.strictObject({ op: z.enum(['at-least', 'above', 'below']), fact: text, value: z.number('must be a number') }),
  ] as const;
export const MAX_DEPTH = 5;
const nestedTooDeep = z.custom<Condition>(() => false, `must be nested at most ${MAX_DEPTH} deep`);

/** Not recursive, so that deeply nested input cannot exhaust the stack. */
function conditionUpTo(depth: number): z.ZodMiniType<Condition> {
  const part = depth > 1 ? conditionUpTo(depth - 1) : nestedTooDeep;
  return z.discriminatedUnion('op', [
    ...questions(),
    z.strictObject({ op: z.enum(['all', 'any']), of: z.array(part) }),
    z.strictObject({ op: z.literal('not'), of: part }),
  ]);
}

/** A condition as it is stored and edited. */
export const condition = z.lazy(() => conditionUpTo(MAX_DEPTH));
