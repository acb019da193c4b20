import { readFileSync } from 'node:fs';

export const AS_SHIPPED = readFileSync('manifest.yml', 'utf8');

/** The one change that docs/guides/deploy.md asks for before a listing. */
export const FOR_MARKETPLACE = AS_SHIPPED.replace(/(licensing:\s+enabled:) false/, '$1 true');
