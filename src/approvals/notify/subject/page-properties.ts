import { observeRefusal } from '../../../base/ledger/observations';
import { DAY_MS } from '../../../base/shared/durations';
import { describeError, PermanentError } from '../../../base/shared/errors';
import { asRecord } from '../../../base/shared/parse';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { SubjectKey } from '../../../site/subjects/core/model';
import { writeProperties } from '../../../site/subjects/properties';
import type { Approval } from '../../core/model';
import { tracksSubject } from '../../core/verdict/listing';
import type { StoredApproval } from '../../store/store';
import { type CopyDeps, correctCopy } from './copies';
import { PROPERTY, SEARCH_PROPERTY, toSearchProperty } from './state-property';

type Deps = CopyDeps & {
  confluence: Pick<Confluence, 'fetchPageProperty'>;
  loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
};

export const PAGES_IN_USE = { key: 'pages:approved' } as const;
const TTL_SECONDS = (300 * DAY_MS) / 1_000;

/** Records that a page on the site has an approval. Other sites spend no REST points searching for such pages. */
export const notePagesInUse = (store: Deps['store']): Promise<void> =>
  store.setMany([{ ...PAGES_IN_USE, value: true }], TTL_SECONDS);

/** Writes the properties of pages that no approval event will update. */
export function createPageProperties(deps: Deps) {
  const { store, log, confluence, subjects, loadApprovals } = deps;
  const loadStates = async (page: SubjectKey): Promise<readonly Approval[]> =>
    (await loadApprovals(page)).map(({ state }) => state);

  return {
    /**
     * For a page whose approvals predate the searchable property. Runs only for the newest approval, which covers the
     * rest.
     */
    async addSearchProperty({ id, subject }: Approval): Promise<void> {
      const all = await loadStates(subject);
      if (all.at(-1)?.id !== id) return;
      if (all.some(tracksSubject)) await notePagesInUse(store);
      await writeProperties(subjects, subject, async () => ({
        [SEARCH_PROPERTY]: toSearchProperty(await loadStates(subject)),
      }));
    },

    /**
     * A copy inherits the original's labels and properties, and keeps them if the copy event is lost. Returns whether the
     * page was corrected.
     */
    async correctIfCopy(page: SubjectKey): Promise<boolean> {
      try {
        const { approval } = asRecord(await confluence.fetchPageProperty(page.id, PROPERTY));
        if ((await loadStates(page)).some(({ id }) => id === approval)) return false;
        await correctCopy(deps, page, { approval });
        return true;
      } catch (error) {
        if (!(error instanceof PermanentError)) throw error;
        log.warn('copy-not-corrected', { page: page.id, ...describeError(error) });
        await observeRefusal(deps, 'copy-correction', error);
        return false;
      }
    },
  };
}

export type PageProperties = ReturnType<typeof createPageProperties>;
