import type { AccountId, Instant } from '../../base/shared/brand';
import { HOUR_MS } from '../../base/shared/durations';
import { describeError, TransientError, UnreadableError, unlessRefused } from '../../base/shared/errors';
import { lazilyFor } from '../../base/shared/lazily';
import { holds } from '../../site/subjects/core/condition';
import type { Subject, SubjectFacts } from '../../site/subjects/core/model';
import { pageFacts } from '../../site/subjects/reading/confluence-page';
import { join, startCql } from '../core/content/condition-jql';
import type { Definition } from '../core/definition';
import type { OwningSpace } from '../core/owning-space';
import { seriesIdOf, verdictOf } from '../core/verdict/verdict';
import type { ApprovalServices } from '../services';
import { approvalId } from '../store/approvals';
import type { StoredApproval } from '../store/store';
import { entryRef, parseEntry } from '../store/subject-index';
import type { ExistingPreview } from './contract';
import { forecastStarts } from './forecast';
import type { ExistingRun, PageSkipCause } from './stored-run';

/**
 * Decides which of a space's existing pages get an approval: first for the admin's preview, and again when the run (see
 * `stored-run.ts`) reaches each page. A page qualifies if it meets the definition's start condition, and has no open
 * approval or standing decision by that definition.
 */

const PREVIEW_SIZE = 250;

const meetsCondition = ({ startWhen }: Definition, facts: SubjectFacts): boolean =>
  startWhen === undefined || holds(startWhen, facts);

function needsApproval({ id }: Definition, onPage: readonly StoredApproval[], at: Instant): boolean {
  const series = onPage.map(({ state }) => state).filter((approval) => seriesIdOf(approval) === id);
  const { state, open } = verdictOf(series, at);
  return open === undefined && state !== 'approved' && state !== 'provisional' && state !== 'rejected';
}

/** The pages that qualify, among those that the viewer can open. */
export async function previewPages(
  services: ApprovalServices,
  definition: Definition,
  space: OwningSpace,
  viewer: AccountId,
  cursor?: string,
): Promise<ExistingPreview> {
  const { store, clock, confluence, queries } = services;
  const { startWhen } = definition;
  // In a query, `true` stands for every page, and `false` for none.
  const condition = startWhen === undefined || startCql({ scope: { type: 'global' }, startWhen });
  const cql = join('AND', [`space = ${JSON.stringify(space.key)}`, condition]);
  if (cql === false) return { pages: [], forecasts: [] };
  const found = await confluence.searchPagesAsUser({
    cql: `${cql} ORDER BY created DESC`,
    limit: PREVIEW_SIZE,
    cursor,
  });
  const matching = found.pages.filter((page) => meetsCondition(definition, pageFacts(page)));
  const entries = await store.getMany(matching.map(({ id }) => entryRef({ kind: 'page', id })));
  const approvals = await queries.loadMany([...entries.values()].flatMap((entry) => parseEntry(entry).approvals));
  const pages = matching.filter(({ id }) => {
    const onPage = approvals.filter(({ state }) => state.subject.id === id);
    return needsApproval(definition, onPage, clock.now());
  });
  return {
    pages: pages.map(({ id, title, url, owner }) => ({ id, title, url, owner })),
    forecasts: await forecastStarts(
      services,
      definition,
      viewer,
      pages.map((page) => ({ ...page, spaceId: space.id })),
    ),
    cursor: found.cursor,
  };
}

/** What the pages of one day have in common. With `isBulk`, an approver's requests are sent as one list. */
type Portion = { spaceId: string; run: ExistingRun; definition: Definition; isBulk: boolean };

type PageOutcome = 'started' | PageSkipCause;

/** Starts a page's approval if the page still qualifies. It counts as started if this run has done so earlier. */
async function startPage(services: ApprovalServices, portion: Portion, id: string): Promise<PageOutcome> {
  const { clock, correlation, loadApprovals, subjects, access, approvals } = services;
  const { spaceId, run, definition, isBulk } = portion;
  const page = { kind: 'page', id } as const;
  const requestId = `existing:${run.startedAt}`;
  const state = await unlessRefused(subjects.read(page));
  const checkAccess = lazilyFor(async (subject: Subject) => (await access.fetchAccess(subject, run.by)) === 'yes');
  // The run's admin must be able to open the page. For the owner of a space's definition, `begin` checks that anyway.
  const beginChecksAccess = definition.space !== undefined && definition.owner === run.by;
  const isAvailable =
    state?.subject.containerId === spaceId && (beginChecksAccess || (await checkAccess(state.subject)));
  // Read last, so that a request that was made during the checks counts.
  const onPage = await loadApprovals(page);
  const isAlreadyStarted = onPage.some((stored) => stored.id === approvalId(page, definition, requestId));
  if (isAlreadyStarted) return 'started';
  if (!isAvailable) return 'unavailable';

  // Any other reason would tell the admin something about a page that they can't open.
  const skipFor = async (reason: PageSkipCause): Promise<PageSkipCause> =>
    (await checkAccess(state.subject)) ? reason : 'unavailable';
  if (state.archive !== undefined) return skipFor('archived');
  if (!meetsCondition(definition, state.facts)) return skipFor('condition');
  if (!needsApproval(definition, onPage, clock.now())) return skipFor('has-approval');
  const request = { state, requester: run.by, runBy: run.by, requestId, automatic: true, isBulk };
  const begun = await approvals.begin(definition, request, correlation);
  if (begun.ok) return 'started';
  return skipFor(begun.error === 'no-step-applies' ? 'no-step' : 'refused');
}

const mayBeCausedByPage = (error: unknown): boolean =>
  error instanceof UnreadableError ||
  (error instanceof TransientError && error.message.startsWith('confluence ') && error.retryAfterMs === undefined);

/**
 * Says whether the page's approval was started, or why not. A failure is normally thrown, so that the task is
 * tried again. Once the portion is an hour late, a page that fails twice in a row is skipped, so that it can't block the
 * run. An outage skips no pages, because the caller fails earlier, when it reads the space.
 */
export async function startOrSkip(services: ApprovalServices, portion: Portion, id: string): Promise<PageOutcome> {
  const isLate = services.clock.now() >= (portion.run.nextAt ?? 0) + HOUR_MS;
  const start = (): Promise<PageOutcome> => startPage(services, portion, id);
  if (!isLate) return start();
  const retryOnce = (error: unknown): Promise<PageOutcome> =>
    mayBeCausedByPage(error) ? start() : Promise.reject(error);
  try {
    return await start().catch(retryOnce);
  } catch (error) {
    if (!mayBeCausedByPage(error)) throw error;
    services.log.warn('run-page-skipped', describeError(error));
    return 'failed';
  }
}
