import type { SubjectKey } from '../../../site/subjects/core/model';

/**
 * Every notification belongs to a record, but a refused start and a run (starts on a space's existing pages) have no
 * approval. Their notices get made-up record IDs, which only tell delivery which page or space they are about.
 */

export const REFUSAL_PREFIX = 'ref-';
export const RUN_PREFIX = 'run-';

/** The record of the refused starts whose notices name no subject. */
export const UNNAMED_REFUSALS = `${REFUSAL_PREFIX}unnamed`;

export const refusalsOn = ({ id }: SubjectKey): string => `${REFUSAL_PREFIX}${id}`;

export const pageOf = (record: string): SubjectKey | undefined =>
  record === UNNAMED_REFUSALS ? undefined : { kind: 'page', id: record.slice(REFUSAL_PREFIX.length) };
