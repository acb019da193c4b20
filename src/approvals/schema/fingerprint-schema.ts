import * as z from 'zod/mini';
import { optionalLazy, optionalTrue } from '../../base/runtime/schema-parts';
import { SCHEMES } from '../../site/subjects/core/model';

/**
 * Hashes of a subject's content, by which Baton notices edits. `digest` covers all of it, and `parts` has each watched
 * part, such as a field. This is the stored form of `Fingerprint` in `site/subjects/core/model.ts`, which explains the
 * members. Change both together.
 */
export const fingerprint = z.object({
  digest: z.string(),
  version: z.optional(z.number()),
  renumbered: z.optional(z.number()),
  parts: z.record(
    z.string(),
    z.object({
      hash: z.string(),
      name: z.optional(z.string()),
      textHash: z.optional(z.string()),
      excerpt: z.string(),
      isUnquoted: optionalTrue,
      included: optionalLazy(() => z.object({ titles: z.array(z.string()), count: z.number() })),
      valueIds: z.optional(z.array(z.string())),
      passages: z.optional(z.array(z.string())),
    }),
  ),
  files: z.optional(z.record(z.string(), z.string())),
  bodyHash: z.optional(z.string()),
  laterFiles: z.optional(z.object({ mark: z.string(), suffix: z.string() })),
  excusedFiles: z.optional(z.array(z.number())),
  numbers: z.optional(z.record(z.string(), z.string())),
  scheme: z.optional(z.enum(SCHEMES)),
  formerDigest: z.optional(z.string()),
  formatted: z.optional(z.boolean()),
});

/** A work item's files. `mark` stands for all of them, and only the newest are named. */
export const fileList = optionalLazy(() =>
  z.object({ mark: z.string(), count: z.number(), named: z.array(z.object({ id: z.number(), name: z.string() })) }),
);
