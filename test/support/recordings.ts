import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

/*
 * The recordings come from these repositories on GitHub, under their licenses:
 * - Jira: DefectDojo/django-DefectDojo, atlassian/atlascode, apache/incubator-devlake, ctreminiom/go-atlassian,
 *   mattermost/mattermost-plugin-jira
 * - Confluence: ctreminiom/go-atlassian, ConductorOne/baton-confluence (unrelated), querypie/querypie-docs,
 *   highsource/confluence-to-markdown-converter, MacHu-GWU/atlas_doc_parser-project
 * - Revisions of policies: basecamp/policies, github/site-policy
 * - Slack: slack-ruby/slack-ruby-client
 */

const folder = resolve(import.meta.dirname, '../..', process.env.RECORDINGS_DIR || '../shared/recordings');

/** What a real site answered. `request` and `status` are null for content that isn't a whole answer. */
export type Recording<Body> = {
  readonly source: { readonly repo: string; readonly path: string };
  readonly request: string | null;
  readonly status: number | null;
  readonly body: Body;
  readonly headers?: Readonly<Record<string, string>>;
};

/** Tests that read recordings are skipped if this is true. */
export const lacksRecordings = process.env.REQUIRE_CONTRACTS !== 'true' && !existsSync(folder);

/** Returns an empty list if the recordings are absent and not required. */
export function readRecordings<Body = unknown>(name: string): readonly Recording<Body>[] {
  if (lacksRecordings) return [];
  const file = join(folder, `${name}.json`);
  if (!existsSync(file)) throw new Error(`The recording ${file} is missing. Set RECORDINGS_DIR to its folder.`);
  return JSON.parse(readFileSync(file, 'utf8'));
}

export const missingRecordingsNote = (): string | undefined =>
  lacksRecordings
    ? `Skipped the tests on recorded answers: ${folder} doesn't exist (see RECORDINGS_DIR in .env.example).`
    : undefined;
