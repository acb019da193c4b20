import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

const folder = resolve(import.meta.dirname, '../..', process.env.CONTRACTS_DIR || '../shared/contracts');
const isRequired = process.env.REQUIRE_CONTRACTS === 'true';

/** Each vendor's folder is either complete or absent, so checking that the folder exists is enough. */
const missingVendors = ['atlassian', 'slack'].filter((vendor) => !existsSync(join(folder, vendor)));

/** Reads a vendor's API specification. Returns undefined if that vendor's files are absent and not required. */
export function readContract(path: string): unknown | undefined {
  if (!isRequired && missingVendors.some((vendor) => path.startsWith(`${vendor}/`))) return undefined;
  const file = join(folder, path);
  if (!existsSync(file)) throw new Error(`The contract ${file} is missing. Set CONTRACTS_DIR to the contracts folder.`);
  return JSON.parse(readFileSync(file, 'utf8'));
}

export function missingContractsNote(): string | undefined {
  if (isRequired || missingVendors.length === 0) return undefined;
  return `Skipped the tests against the vendors' API contracts: ${folder} has no ${missingVendors.join(' or ')} folder (see CONTRACTS_DIR in .env.example).`;
}

/** Slack methods that `slack/methods.json` does not describe. Only their rate limits can be checked. */
export const UNDESCRIBED_METHODS: readonly string[] = [
  'team.profile.get',
  'users.profile.get',
  'usergroups.create',
  'usergroups.disable',
  'usergroups.enable',
  'usergroups.users.update',
];
