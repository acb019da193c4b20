import * as z from 'zod/mini';

/**
 * An optional member whose schema is built only once a value is present, which shortens a cold start.
 * `z.optional(z.lazy(…))` doesn't do that: it builds the inner schema to find out whether it has a default.
 */
export const optionalLazy = <T extends z.ZodMiniType>(build: () => T) => z.optional(z.pipe(z.unknown(), z.lazy(build)));
