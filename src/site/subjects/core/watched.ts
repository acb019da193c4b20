import type { ContentPolicy } from './model';

const DEFAULT_PARTS = ['summary', 'description', 'title', 'body'];

/** A policy that names no parts watches the defaults. */
export const watchedParts = (parts: readonly string[]): readonly string[] =>
  parts.length === 0 ? DEFAULT_PARTS : parts;

/** The part for the files that a page lists with the macro Attachments. */
export const LISTED_FILES = 'listed-files';

/** The listed and the implied parts. A fingerprint says which other number fields it covers. */
export const allWatchedParts = ({ parts, implied }: ContentPolicy): readonly string[] => [
  ...watchedParts(parts),
  ...(implied?.parts ?? []),
];

export const watchesListedFiles = ({ parts, implied }: ContentPolicy): boolean =>
  implied !== undefined && watchedParts(parts).includes('body');
