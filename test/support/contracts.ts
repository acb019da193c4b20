import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

/*
 * Where the files in `CONTRACTS_DIR` are published. The tests expect copies that are trimmed to what Baton uses.
 * - `atlassian/jira-v3*.openapi.json`: `developer.atlassian.com/cloud/jira/platform/swagger-v3.v3.json`
 * - `atlassian/confluence-v2*.openapi.json`: `developer.atlassian.com/cloud/confluence/openapi-v2.v3.json`
 * - `atlassian/confluence-v1*.openapi.json`: `developer.atlassian.com/cloud/confluence/swagger.v3.json`
 * - `atlassian/operations-index.json`: Nowhere. It lists the operations, responses, and scopes of the documents above
 * - `atlassian/forge-events/`: The examples and payload tables in Forge's events reference, written out as JSON schemas
 * - `slack/methods.json`: Slack's method reference, as collected in `github.com/slack-ruby/slack-api-ref`
 * - `slack/rate_limit_tiers.json`: `metadata/web-api/` in `github.com/slackapi/java-slack-sdk`
 * - `slack/known-block.schema.json`: The type `KnownBlock` of the npm package `@slack/types`, as a JSON schema
 */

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
