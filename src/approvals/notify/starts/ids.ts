import type { SubjectKey } from '../../../site/subjects/core/model';

/** These records aren't stored. An ID only tells delivery which page or space its notices are about. */
export const REFUSAL_PREFIX = 'ref-';
export const RUN_PREFIX = 'run-';

/** The record of the refused starts whose notices name no subject. */
export const UNNAMED_REFUSALS = `${REFUSAL_PREFIX}unnamed`;

export const refusalsOn = ({ id }: SubjectKey): string => `${REFUSAL_PREFIX}${id}`;

export const pageOf = (record: string): SubjectKey | undefined =>
  record === UNNAMED_REFUSALS ? undefined : { kind: 'page', id: record.slice(REFUSAL_PREFIX.length) };
