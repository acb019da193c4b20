import { type RefusedAnswer, refused } from '../../../base/shared/answer';
import type { Administrator } from '../../../base/shared/brand';
import { unlessRefusedOrTransient } from '../../../base/shared/errors';
import { CONNECT_CONFLUENCE } from '../../../base/shared/known-states';
import { err, ok, type Result } from '../../../base/shared/result';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Subject, SubjectState } from '../../../site/subjects/core/model';
import { findReference, type Reference, type ReferenceProblem } from '../../../site/subjects/core/reference';
import type { Subjects } from '../../../site/subjects/subjects';
import type { TrialSuggestion } from '../../views/editor-contract';
import { NO_SUCH_SUBJECT } from '../../views/words';
import { CANNOT_OPEN } from './trial-result';

export type TrialSubjectDeps = {
  subjects: Pick<Subjects, 'read' | 'readAsViewer'>;
  jira: Pick<Jira, 'searchWorkItems'>;
  confluence: Pick<Confluence, 'isConnected' | 'searchPagesAsUser'>;
};

const PAGE_ID = /^\d{1,19}$/;

const NOT_UNDERSTOOD: Record<ReferenceProblem, string> = {
  none: 'Enter a key such as SHOP-1, or paste a link.',
  'unknown-link':
    'Baton can’t tell which work item or page this link opens. Open it, and copy the address from your browser.',
  'blog-post': 'Blog posts can’t be approved. Paste the link to a page.',
};

const NOT_FOUND: Record<Subject['kind'], string> = {
  ...NO_SUCH_SUBJECT,
  page: 'Confluence shows you no page at this address. Check that the page is published, and that you can open it.',
};

const refuse = (reason: string): Result<never, RefusedAnswer> => err(refused(reason, 'key'));

/** Reads the work item or page that the admin has entered. Both they and Baton must be able to open it. */
export async function fetchTrialSubject(
  { subjects, confluence }: TrialSubjectDeps,
  typed: string,
  siteUrl: string | undefined,
): Promise<Result<SubjectState, RefusedAnswer>> {
  const reference = PAGE_ID.test(typed) ? ok<Reference>({ kind: 'page', id: typed }) : findReference(typed);
  if (!reference.ok) return refuse(NOT_UNDERSTOOD[reference.error]);
  const { kind, id, host } = reference.value;
  const ownHost = siteUrl && new URL(siteUrl).host;
  if (host && ownHost && host !== ownHost) return refuse(`This link leads to another site. Paste one from ${ownHost}.`);

  const shown = await subjects.readAsViewer({ kind, id }, siteUrl);
  if (shown === undefined) {
    const lacksConfluence = kind === 'page' && !(await confluence.isConnected());
    return refuse(lacksConfluence ? CONNECT_CONFLUENCE : NOT_FOUND[kind]);
  }
  const state = await subjects.read(shown.subject);
  return state === undefined ? refuse(CANNOT_OPEN[kind]) : ok(state);
}

/** Suggests the admin's own work, because the test leaves a comment on it. */
export async function suggestTrialSubjects(
  { jira, confluence }: TrialSubjectDeps,
  { accountId, siteUrl }: Administrator,
): Promise<TrialSuggestion> {
  const jql = `reporter = "${accountId}" ORDER BY created DESC`;
  const cql = `creator = "${accountId}" ORDER BY created DESC`;
  // One product's failure must not cost the other's suggestion.
  const [inJira, isConnected] = await Promise.all([
    unlessRefusedOrTransient(jira.searchWorkItems({ jql, fields: ['summary'], limit: 1, as: 'asUser' })),
    unlessRefusedOrTransient(confluence.isConnected()),
  ]);
  // If Confluence fails to answer, a test on a page is all the more useful.
  const hasConfluence = isConnected !== false;
  const inConfluence = hasConfluence
    ? await unlessRefusedOrTransient(confluence.searchPagesAsUser({ cql, limit: 1 }))
    : undefined;
  const page = inConfluence?.pages[0];
  return { key: inJira?.items[0]?.key, pageUrl: page && siteUrl && `${siteUrl}${page.url}`, hasConfluence };
}
