import * as z from 'zod/mini';

// Each schema takes time to build, so the large ones that a click needs in a cold process share their common parts.
export const anyText = z.string();
export const anyNumber = z.number();
export const optionalText = z.optional(anyText);
export const optionalNumber = z.optional(anyNumber);
export const optionalTrue = z.optional(z.literal(true));
const anything = z.unknown();

/**
 * An optional member whose schema is built only once a value is present, which shortens a cold start.
 * `z.optional(z.lazy(…))` doesn't do that: it builds the inner schema to find out whether it has a default.
 */
export const optionalLazy = <T extends z.ZodMiniType>(build: () => T) => z.optional(z.pipe(anything, z.lazy(build)));
