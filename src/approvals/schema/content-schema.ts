import * as z from 'zod/mini';
import {
  anyNumber,
  anyText,
  optionalLazy,
  optionalNumber,
  optionalText,
  optionalTrue,
} from '../../base/runtime/schema-parts';
import { baselines, change, fieldValues } from './change-schema';
import { account, index, instant, optionalInstant } from './common-schema';
import { fileList, fingerprint } from './fingerprint-schema';
import { uncheckedStep } from './step-schema';

/** What an approval stores about its subject's content. `approval-schema.ts` puts the groups together. */

const texts = z.array(anyText);
const fields = optionalLazy(() =>
  z.object({
    atStart: fieldValues,
    /** Only in format 2 and earlier, if `fields` came late: the first sequence whose messages show the fields. */
    shownFrom: optionalNumber,
    /** Set while the values differ from the initial ones. `sequence` identifies the latest change. */
    changed: z.optional(z.object({ sequence: anyNumber, values: fieldValues })),
    /** The values when approvers were last asked again, and their changes since the round before. */
    round: z.optional(z.object({ values: fieldValues, changes: z.array(change) })),
    /** The values that were approved. Set the first time they change after approval. */
    atClose: z.optional(fieldValues),
    /** What `changed.sequence` was for those values. It is set and cleared with them. */
    revisionAtClose: optionalNumber,
    /**
     * The left-out steps, and the empty fields that they are left out for. Each read sets it while the approval is
     * pending. Only in format 2 and earlier, a closed approval can have left-out steps without it.
     */
    leftOut: z.optional(z.array(z.object({ step: index, emptyParts: texts }))),
    /** The facts that stay frozen once the approval is approved. */
    kept: z.record(anyText, texts),
  }),
);

/**
 * The content under approval, and its edits. The start sets `basis`, and `observe` compares each read with it.
 * - An edit sets `changed`, and a revert clears it.
 * - Asking again, or submitting again, makes the edited content the `basis` and clears `changed`.
 * - The other members are history, so they stay when `changed` is cleared.
 */
export const comparedContent = {
  /** The content that the approvers are asked about. */
  basis: fingerprint,
  /**
   * The differences from `basis` that Baton has seen. `digest` identifies the latest content.
   * Only in format 2 and earlier, `content` can be missing.
   */
  changed: optionalLazy(() =>
    z.object({
      at: instant,
      digest: anyText,
      version: optionalNumber,
      changes: z.array(change),
      content: z.optional(fingerprint),
    }),
  ),
  /**
   * The changes that caused the approvers to be asked again, and the digest and page version before them.
   * Only in format 2 and earlier, `from` can be missing.
   */
  askedAgain: z.optional(
    z.object({ at: instant, changes: z.array(change), from: optionalText, fromVersion: optionalNumber }),
  ),
  /**
   * The latest edits. `from` identifies the content that requests showed before the edit. `by` is set only if Baton
   * knows that one person made all of it.
   */
  edits: z.optional(
    z.array(
      z.object({ from: anyText, fromVersion: optionalNumber, changes: z.array(change), by: z.optional(account) }),
    ),
  ),
  /** The latest page version that was a major edit but left the watched content unchanged. */
  unchangedIn: optionalNumber,
  baselines,
};

/**
 * The subject's files and field values. The start sets all but `addedFiles`, and later reads update them. `unchecked`
 * grows, except that an entry about an empty field ends when the field is filled in, and all of a step's do when it
 * leaves. An undo drops `fields.atClose` but keeps `addedFiles`, which a pending approval can therefore have.
 */
export const filesAndFields = {
  /** The files at the last read while pending, and those that an approved approval doesn't cover. */
  attachments: fileList,
  addedFiles: fileList,
  /** Field values that are shown as details or used by step conditions. Omitted if there are none. */
  fields,
  unchecked: optionalLazy(() => z.array(z.object(uncheckedStep()))),
};

/**
 * Whether the approval still covers its subject. Reads set each member, and clear it when its cause is gone. Only an
 * approved approval has `missingSteps` or `hasOtherReporter`, so an undo drops them.
 *
 * `outdatedAt` needs `changed` or `missingSteps`, and either is enough. `changed` also occurs without `outdatedAt`: if
 * edits are only reported, or while a step is returned.
 */
export const standing = {
  /** When the approval became outdated, because its content changed or steps are missing. */
  outdatedAt: optionalInstant,
  /**
   * The steps that an approved approval lacks: left-out steps whose conditions are now true, and steps approved by
   * people from one of the subject's former spaces, or for a former reporter. Omitted if there are none.
   */
  missingSteps: z.optional(z.array(index)),
  /** Set while an approved approval's `reporter` isn't the work item's. */
  hasOtherReporter: optionalTrue,
};
