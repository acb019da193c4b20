import { err, ok, type Result } from '../../../base/shared/result';
import type { SubjectKey } from './model';

/** A subject as entered by a person. A work item's `id` is its key. `host` is set if they used a link. */
export type Reference = SubjectKey & { readonly host?: string };

export type ReferenceProblem = 'none' | 'unknown-link' | 'blog-post';

type ReferenceResult = Result<Reference, ReferenceProblem>;

const KEY = /(?<![\p{L}\p{N}-])[a-z][a-z0-9_]{0,40}-\d{1,18}(?![\p{L}\p{N}])/giu;
const WHOLE_KEY = /^[a-z][a-z0-9_]*-\d{1,18}$/i;
const PAGE_ID = /^\d{1,19}$/;
const LINK = /https?:\/\/[^\s<>|"“”`]+|(?<![\w.-])[\w-]+(?:\.[\w-]+)+\/[^\s<>|"“”`]+/gi;
/** Slack writes a link as `<address|label>`, and a mention as `<@id|name>`. */
const SLACK_LABEL = /<([^<>|]*)\|[^<>]*>/g;

/**
 * Finds a work item or page in free text. Links take precedence over keys, and uppercase keys over lowercase ones,
 * which may be words such as "utf-8".
 */
export function findReference(typed: string): ReferenceResult {
  const text = typed.replace(SLACK_LABEL, ' $1 ').replaceAll('&amp;', '&');
  const links = (text.match(LINK) ?? []).map(fromLink);
  const linked = links.find((each) => each.ok || each.error === 'blog-post');
  if (linked !== undefined) return linked;

  const keys: readonly string[] =
    text
      .replace(LINK, ' ')
      .replace(/\p{Dash}/gu, '-')
      .match(KEY) ?? [];
  const key = keys.find((each) => each === each.toUpperCase()) ?? keys[0];
  return key === undefined ? (links[0] ?? err('none')) : ok({ kind: 'work-item', id: key.toUpperCase() });
}

function fromLink(link: string): ReferenceResult {
  const bare = link.replace(/[.,;:!?)\]'’*]+$/, '');
  const address = /^https?:/i.test(bare) ? bare : `https://${bare}`;
  if (!URL.canParse(address)) return err('unknown-link');
  const { host, pathname, searchParams } = new URL(address);
  const [first, ...rest] = pathname.split('/').filter(Boolean);
  const found = first === 'wiki' ? pageIn(rest, searchParams) : workItemIn([first, ...rest], searchParams);
  return found.ok ? ok({ ...found.value, host }) : found;
}

const JIRA_PATHS = ['browse', 'jira', 'issues', 'projects', 'secure', 'servicedesk', 'helpcenter'];

/** In a board or a search, `selectedIssue` is the work item that is open. The portal's list has `filter`. */
function workItemIn(path: readonly (string | undefined)[], query: URLSearchParams): ReferenceResult {
  const key = [query.get('selectedIssue'), path.at(-1), query.get('filter')].find((each) => WHOLE_KEY.test(each ?? ''));
  const isJira = JIRA_PATHS.includes(path[0] ?? '');
  return key && isJira ? ok({ kind: 'work-item', id: key.toUpperCase() }) : err('unknown-link');
}

function pageIn([area, name = '', type, ...rest]: readonly string[], query: URLSearchParams): ReferenceResult {
  if (area === 'spaces' && type === 'blog') return err('blog-post');
  const candidates = [
    area === 'x' ? idOfShortLink(name) : undefined,
    // An edit link has a word such as `edit-v2` before the ID. A title can be a number too, but comes after the ID.
    ...(area === 'spaces' && (type === 'pages' || type === 'history') ? rest.slice(0, 2) : []),
    ...['pageId', 'draftId', 'homepageId'].map((parameter) => query.get(parameter)),
  ];
  const id = candidates.find((each) => PAGE_ID.test(each ?? ''));
  return id ? ok({ kind: 'page', id }) : err('unknown-link');
}

/**
 * A short link holds the ID's bytes, lowest first, in Base64 with `-` for `/`, `_` for `+`, and no trailing zeros.
 * https://confluence.atlassian.com/confkb/how-to-programmatically-generate-the-tiny-link-of-a-confluence-page-956713432.html
 */
function idOfShortLink(code: string): string | undefined {
  if (!/^[\w-]{1,11}$/.test(code)) return undefined;
  const bytes = atob(code.replaceAll('-', '/').replaceAll('_', '+').padEnd(12, 'A'));
  return String([...bytes].reduceRight((id, byte) => id * 256n + BigInt(byte.charCodeAt(0)), 0n));
}
