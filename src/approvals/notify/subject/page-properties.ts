import { DAY_MS, MINUTE_MS } from '../../../base/shared/durations';
import { describeError, PermanentError } from '../../../base/shared/errors';
import { inParallel } from '../../../base/shared/parallel';
import { asRecord } from '../../../base/shared/parse';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Quota } from '../../../clients/atlassian/quota';
import type { SubjectKey } from '../../../site/subjects/core/model';
import { writeProperties } from '../../../site/subjects/properties';
import type { Approval } from '../../core/model';
import type { StoredApproval } from '../../store/store';
import { type CopyDeps, correctCopy } from './copies';
import { PROPERTY, SEARCH_PROPERTY, toSearchProperty } from './state-property';

type Deps = CopyDeps & {
  quota: Pick<Quota, 'yieldIfLow'>;
  confluence: Pick<Confluence, 'searchPages' | 'pageProperty'>;
  storedOn: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
};

const APPROVED_PAGES = { key: 'pages:approved' } as const;
const TTL_SECONDS = (300 * DAY_MS) / 1_000;
/** Covers a daily run that was skipped. */
const SEARCHED_MS = 2 * DAY_MS;
const LIMIT = 50;
const MAX_RESULTS = 500;

/** Records that the site has an approved page. Sites without one spend no REST points searching for copies. */
export const noteApprovedPage = (store: Deps['store']): Promise<void> =>
  store.setMany([{ ...APPROVED_PAGES, value: true }], TTL_SECONDS);

/** Writes the properties of pages that no approval event will update. */
export function createPageProperties(deps: Deps) {
  const { store, log, quota, confluence, subjects, storedOn } = deps;
  const approvalsOn = async (page: SubjectKey): Promise<readonly Approval[]> =>
    (await storedOn(page)).map(({ state }) => state);

  async function correctIfCopy(page: SubjectKey): Promise<void> {
    if (toSearchProperty(await approvalsOn(page)).state === 'approved') return;
    try {
      const { approval } = asRecord(await confluence.pageProperty(page.id, PROPERTY));
      await correctCopy(deps, page, { approval });
    } catch (error) {
      if (!(error instanceof PermanentError)) throw error;
      log.warn('copy-not-corrected', { page: page.id, ...describeError(error) });
    }
  }

  return {
    /**
     * For a page whose approvals predate the searchable property. Runs only for the newest approval, which covers the
     * rest.
     */
    async addSearchProperty({ id, subject }: Approval): Promise<void> {
      const all = await approvalsOn(subject);
      if (all.at(-1)?.id !== id) return;
      await quota.yieldIfLow();
      if (all.some(({ status }) => status === 'approved')) await noteApprovedPage(store);
      await writeProperties(subjects, subject, async () => ({
        [SEARCH_PROPERTY]: toSearchProperty(await approvalsOn(subject)),
      }));
    },

    /** A copy inherits the original's labels and properties, and keeps them if the copy event is lost. */
    async correctMissedCopies(): Promise<void> {
      if (!(await store.getMany([APPROVED_PAGES])).has(APPROVED_PAGES.key)) return;
      await noteApprovedPage(store);
      await quota.yieldIfLow();
      const cql = `batonPageState = approved AND created >= now("-${SEARCHED_MS / MINUTE_MS}m")`;
      const ids: string[] = [];
      let cursor: string | undefined;
      // All results are read first, because a correction removes its page from them.
      do {
        const found = await confluence.searchPages({ cql, limit: LIMIT, cursor });
        ids.push(...found.pages.map(({ id }) => id));
        cursor = found.cursor;
      } while (cursor !== undefined && ids.length < MAX_RESULTS);
      if (cursor !== undefined) deps.log.warn('missed-events-not-searched', { code: 'too-many-copies' });
      await inParallel(1, ids, (id) => correctIfCopy({ kind: 'page', id }));
    },
  };
}

export type PageProperties = ReturnType<typeof createPageProperties>;
