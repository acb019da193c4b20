import type { Store } from '../../../base/ports';
import { DAY_MS } from '../../../base/shared/durations';
import type { SubjectKey } from '../../../site/subjects/core/model';
import { writeProperties } from '../../../site/subjects/properties';
import type { Subjects } from '../../../site/subjects/subjects';
import type { Approval } from '../../core/model';
import { tracksSubject } from '../../core/verdict/listing';
import type { StoredApproval } from '../../store/store';
import { SEARCH_PROPERTY, toSearchProperty } from './state-property';

type Deps = {
  store: Pick<Store, 'setMany'>;
  subjects: Pick<Subjects, 'putProperty'>;
  loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
};

export const PAGES_IN_USE = { key: 'pages:approved' } as const;
const TTL_SECONDS = (300 * DAY_MS) / 1_000;

/** Records that a page on the site has an approval. Other sites spend no REST points searching for such pages. */
export const notePagesInUse = (store: Deps['store']): Promise<void> =>
  store.setMany([{ ...PAGES_IN_USE, value: true }], TTL_SECONDS);

/** Writes the properties of pages that no approval event will update. */
export function createPageProperties(deps: Deps) {
  const { store, subjects, loadApprovals } = deps;
  const loadStates = async (page: SubjectKey): Promise<readonly Approval[]> =>
    (await loadApprovals(page)).map(({ state }) => state);

  return {
    /**
     * Only in format 2 and earlier, an approval's page can lack the searchable property. Runs only for the newest
     * approval, which covers the rest.
     */
    async addSearchProperty({ id, subject }: Approval): Promise<void> {
      const all = await loadStates(subject);
      if (all.at(-1)?.id !== id) return;
      if (all.some(tracksSubject)) await notePagesInUse(store);
      await writeProperties(subjects, subject, async () => ({
        [SEARCH_PROPERTY]: toSearchProperty(await loadStates(subject)),
      }));
    },
  };
}

export type PageProperties = ReturnType<typeof createPageProperties>;
