import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const projectRoot = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const folder = process.env.CONTRACTS_DIR ?? join(projectRoot, '..', 'shared', 'contracts');

/** An official document as JSON, or undefined if the documents are missing; in CI they are required. */
export function readContract(path: string): unknown | undefined {
  const file = join(folder, path);
  if (existsSync(file)) return JSON.parse(readFileSync(file, 'utf8'));
  if (process.env.CI === 'true') throw new Error(`the contract ${path} is missing; set CONTRACTS_DIR to its folder`);
  process.stderr.write(`skipped: the contract ${path} is not in CONTRACTS_DIR\n`);
  return undefined;
}

/** Slack methods that `slack/methods.json` does not describe. Only their rate limits can be checked. */
export const UNDESCRIBED_METHODS: readonly string[] = ['usergroups.create', 'usergroups.users.update'];
