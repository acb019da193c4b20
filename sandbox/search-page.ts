import { z } from 'zod';
import { FLAGGED } from './jira/fields/catalog';
import type { Sandbox } from './model';
import { escapeHtml, layout, toPage } from './slack/pages';

const TITLE = 'Work items';

const workItem = z.object({
  key: z.string(),
  fields: z.object({
    summary: z.string(),
    status: z.object({ name: z.string() }),
    [FLAGGED]: z.array(z.unknown()).nullish(),
  }),
});
const results = z.object({ issues: z.array(workItem), isLast: z.boolean() });

/** Stands in for Jira's search page, and lists what the viewer finds with the query. */
export async function searchPage(
  jira: Sandbox['jira'],
  siteUrl: string,
  { jql = '', accountId = '' }: Record<string, string | undefined>,
): Promise<Response> {
  const request = new Request(`${siteUrl}/rest/api/3/search/jql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ jql, fields: ['summary', 'status', FLAGGED], maxResults: 100 }),
  });
  const response = await jira.fetch(request, { type: 'user', accountId });
  const content = response.ok ? listOf(results.parse(await response.json())) : '<p>Jira refused this search.</p>';
  return toPage(layout(TITLE, `<h1>${TITLE}</h1><p><code>${escapeHtml(jql)}</code></p>${content}`), response.status);
}

function listOf({ issues, isLast }: z.infer<typeof results>): string {
  if (issues.length === 0) return '<p>No work items match.</p>';
  return `<ul>${issues.map(rowOf).join('')}</ul>${isLast ? '' : `<p>These are the first ${issues.length}.</p>`}`;
}

function rowOf({ key, fields }: z.infer<typeof workItem>): string {
  const link = `<a href="/#${escapeHtml(key)}">${escapeHtml(`${key} ${fields.summary}`)}</a>`;
  const flag = fields[FLAGGED]?.length ? ' · <strong>Flagged</strong>' : '';
  return `<li>${link} · ${escapeHtml(fields.status.name)}${flag}</li>`;
}
