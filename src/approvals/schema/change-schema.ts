import * as z from 'zod/mini';
import { anyNumber, anyText, optionalLazy, optionalText } from '../../base/runtime/schema-parts';
import { toApprovalId, toPersonId } from '../../base/shared/brand';
import { definedTerms } from './definition-contract';
import { fingerprint } from './fingerprint-schema';

/**
 * The definition's policy for edits. The start adds `implied` where it is needed, and nothing changes it. An
 * approval without it watches and shares only the listed `parts`. `ContentPolicy` explains it.
 */
export const watchPolicy = z.extend(definedTerms.shape.changes.def.innerType, {
  implied: z.optional(z.object({ parts: z.array(anyText), numbers: z.array(anyText), salt: optionalText })),
});

/** One changed part of a subject, such as a field. `ContentChange` explains the values of `extent`. */
export const change = z.object({
  part: anyText,
  name: optionalText,
  before: anyText,
  after: anyText,
  extent: z.optional(z.enum(['passage', 'passages', 'structure', 'unquoted'])),
});

export const fieldValues = z.lazy(() =>
  z.array(
    z.object({
      /** The ID of a field, `project` or `space`. */
      part: anyText,
      name: optionalText,
      /** The value as it is displayed, with one line per entry of a list. Long values are truncated. */
      text: anyText,
      ids: z.optional(z.array(anyText)),
      /** Only in format 2 and earlier, a rich text can lack it. See `fields/legacy-values.ts`. */
      isRichText: z.optional(z.boolean()),
      /** Checksums of the email addresses that were erased from `text`. */
      erased: z.optional(z.array(anyText)),
    }),
  ),
);

/**
 * Each baseline is earlier content of the subject, with the differences between it and the present content. An approval
 * by rule has none. Only in format 2 and earlier, others can lack them until the content changes.
 */
export const baselines = optionalLazy(() => z.array(z.lazy(baseline)));

function baseline() {
  const person = z.pipe(anyText, z.transform(toPersonId));
  const people = z.array(person);
  /** What a piece of text refers to, such as a file or another page. */
  const target = z.object({
    file: optionalText,
    title: optionalText,
    space: optionalText,
    id: optionalText,
    day: optionalText,
    anchor: optionalText,
  });
  const piece = z.object({ target: z.optional(target), text: anyText, mark: z.optional(z.enum(['removed', 'added'])) });
  /** One change in a long text, with a few words around it. `ChangedLine` explains the members. */
  const line = z.object({
    where: anyText,
    label: optionalText,
    pieces: z.array(piece),
    rank: anyNumber,
    sum: optionalText,
    isCut: z.optional(z.boolean()),
    isReplacement: z.optional(z.boolean()),
  });
  const earlierRequest = {
    id: z.pipe(anyText, z.transform(toApprovalId)),
    at: anyNumber,
    policy: z.prefault(watchPolicy, {}),
    /** The labels that Baton added for that approval. */
    labels: z.array(anyText),
    fields: fieldValues,
  };
  const approved = z.object({
    ...earlierRequest,
    /** The first few who approved, and the number of the rest. */
    by: people,
    others: anyNumber,
    /** Set if votes alone passed it. */
    isVote: z.optional(z.literal(true)),
    /** The approvers of a direct request for whom this is the last content that they approved. */
    readers: people,
    /** The files that came after one of its approvers had decided. */
    lateFiles: z.optional(z.array(z.object({ after: person, id: anyNumber, name: anyText }))),
  });
  return z.object({
    content: fingerprint,
    /** Set if the content is that of an earlier approval. */
    approved: z.optional(approved),
    /** Set instead if nothing was approved yet, and the content is what was last rejected, at the time `at`. */
    rejected: z.optional(z.object(earlierRequest)),
    /** The digest of the content that the baseline was compared with. */
    to: anyText,
    /** The digest of the content that was read. It differs from `to` after an edit that the approval ignores. */
    read: anyText,
    changes: z.array(change),
    /** The changed parts that are long texts. `lines` has the five most important of their `count` changes. */
    texts: z.array(anyText),
    lines: z.array(line),
    count: anyNumber,
    /** Checksums of the next few lines, so that a change since two baselines is counted once. */
    next: z.array(anyText),
    /** Why the changes of a long text aren't among the lines. */
    gap: z.optional(z.enum(['unknown', 'too-much'])),
    /** Whether the page's version still had this content. */
    isVerified: z.boolean(),
  });
}
