const DEFAULT_PARTS = ['summary', 'description', 'title', 'body'];

/** A policy that names no parts watches the defaults. */
export const watchedParts = (parts: readonly string[]): readonly string[] =>
  parts.length === 0 ? DEFAULT_PARTS : parts;
