import * as z from 'zod/mini';
import { NotConnectedError } from '../../base/shared/errors';
import { nameKey } from '../../base/shared/names';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { NamedSubject, ViewerNames } from '../../site/subjects/access/viewer-names';
import { findReference } from '../../site/subjects/core/reference';
import type { SubjectMatch, SubjectMatches } from './contract';

type Deps = {
  names: Pick<ViewerNames, 'find'>;
  jira: Pick<Jira, 'searchWorkItems'>;
  confluence: Pick<Confluence, 'findPagesOnSiteAsUser'>;
};

export const findInput = z.object({ text: z.string().check(z.trim(), z.minLength(1), z.maxLength(1_000)) });

/** For each product. Every match costs a REST point. */
const MAX_MATCHES = 20;
const MAX_TITLE_CHARS = 255;
const NOTHING: SubjectMatches = { matches: [], isCut: false };

/** Finds work items and pages by key, ID, link or title. Returns only matches that the viewer can open. */
export async function findSubjects(deps: Deps, text: string): Promise<SubjectMatches> {
  const parsed = findReference(text);
  const reference = parsed.ok ? parsed.value : undefined;
  const subject = await (reference ? deps.names.find(reference.id) : findPageById(deps, text));
  const exactMatches = subject === undefined ? [] : [toMatch(subject)];
  const isLink = reference?.host !== undefined || /^https?:\/\//i.test(text);
  const isOnlyKeyOrId = subject !== undefined && !/\s/.test(text);
  // Any other text is also searched as a title, which can look like a key, as "ISO-27001" does, or begin with one.
  if (isLink || isOnlyKeyOrId) return { matches: exactMatches, isCut: false };

  const words = nameKey(text).slice(0, MAX_TITLE_CHARS);
  const titleSearches = await Promise.all([findWorkItemsByTitle(deps, words), findPagesByTitle(deps, words)]);
  const titleMatches = titleSearches
    .flatMap(({ matches }) => matches)
    .filter(({ query }) => query !== exactMatches[0]?.query);
  return { matches: [...exactMatches, ...titleMatches], isCut: titleSearches.some(({ isCut }) => isCut) };
}

/** Tries a number as a page ID. Without Confluence the search goes on, because a summary may hold the number. */
async function findPageById({ names }: Deps, text: string): Promise<NamedSubject | undefined> {
  try {
    return /^\d+$/.test(text) ? await names.find(text) : undefined;
  } catch (error) {
    if (error instanceof NotConnectedError) return undefined;
    throw error;
  }
}

/** Leaves out all that has a meaning in JQL. Jira indexes "2.4" and "don't" as one word each. */
const WORD = /[\p{L}\p{M}\p{N}]+(?:['’._][\p{L}\p{M}\p{N}]+)*/gu;

/** `text` must be lowercase, because AND, OR and NOT are operators in capitals. */
async function findWorkItemsByTitle({ jira }: Deps, text: string): Promise<SubjectMatches> {
  const words = text.match(WORD);
  if (words === null) return NOTHING;
  // Jira ignores a word such as "the" only if it has no wildcard, so whole words are tried too.
  const whole = words.join(' ');
  const jql = `summary ~ "${whole}" OR summary ~ "${whole}*" OR summary ~ "${words.join('* ')}*" ORDER BY updated DESC`;
  const { items, cursor } = await jira.searchWorkItems({ jql, fields: ['summary'], limit: MAX_MATCHES, as: 'asUser' });
  return {
    matches: items.map(({ id, key, fields }) => toMatch({ kind: 'work-item', id, key, title: String(fields.summary) })),
    isCut: cursor !== undefined,
  };
}

async function findPagesByTitle({ confluence }: Deps, text: string): Promise<SubjectMatches> {
  const { pages, cursor } = await confluence.findPagesOnSiteAsUser(text, MAX_MATCHES);
  return {
    matches: pages.map(({ id, title, url }) => ({
      ...toMatch({ kind: 'page', id, key: '', title }),
      spaceKey: /\/spaces\/([^/]+)/.exec(url)?.[1],
    })),
    isCut: cursor !== undefined,
  };
}

const toMatch = ({ kind, id, key, title }: NamedSubject): SubjectMatch => ({
  kind,
  name: `${key} ${title}`.trim(),
  query: key || id,
});
