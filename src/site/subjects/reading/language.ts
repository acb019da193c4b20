import * as z from 'zod/mini';
import type { Ports, ProductApi, ProductRequest } from '../../../base/ports';
import { definePinnedDocument } from '../../../base/runtime/define-document';
import { toAccountId } from '../../../base/shared/brand';
import { lazily } from '../../../base/shared/lazily';
import { createJira, type Jira } from '../../../clients/atlassian/jira/jira';
import { createDailyCache } from '../daily-cache';

export const languageDocument = definePinnedDocument({
  entity: 'lease',
  key: 'jira-language',
  schema: z.object({ v: z.literal(1), language: z.optional(z.string()) }),
  initial: async ({ jira }: Pick<Ports, 'store'> & { jira: Jira }) =>
    ({ v: 1, language: await jira.fetchOwnLanguage('asApp') }) as const,
});

const SITE_URL = { key: 'site:url' };
const OWN_ACCOUNT = { key: 'site:own-account' };
export const JIRA_REFS = [languageDocument.ref, SITE_URL, OWN_ACCOUNT];

/** Paths whose responses contain names of types, statuses, priorities or resolutions. */
const TRANSLATED =
  /^rest\/api\/3\/(issue\/[^/]+(\/transitions|\/editmeta)?|search\/jql|priority|project\/.+\/statuses)$/;

export type PinnedJira = Jira & { pinnedLanguage(): Promise<string | undefined> };

/**
 * Creates a Jira client whose responses are always in the same language, whoever the caller is: the language of Baton's
 * account at first use. Forcing English instead would break the names and fingerprints that non-English sites have
 * stored. `readRows` returns rows that include `JIRA_REFS`.
 */
export function createPinnedJira(
  { store, clock, jira: api }: Pick<Ports, 'store' | 'clock' | 'jira'>,
  readRows: () => Promise<ReadonlyMap<string, unknown>>,
): PinnedJira {
  const pinnedLanguage = lazily(async () => {
    const stored = languageDocument.from(await readRows()) ?? (await languageDocument.load({ store, jira }));
    return stored.data.language;
  });

  const jira: Jira = createJira(inPinnedLanguage(api, pinnedLanguage));
  const cached = createDailyCache({ store: { ...store, getMany: readRows }, clock });
  return {
    ...jira,
    pinnedLanguage,
    fetchFields: lazily(jira.fetchFields),
    fetchSiteUrl: lazily(() => cached(SITE_URL.key, z.string(), jira.fetchSiteUrl)),
    fetchOwnAccount: lazily(async () => toAccountId(await cached(OWN_ACCOUNT.key, z.string(), jira.fetchOwnAccount))),
  };
}

export function inPinnedLanguage(api: ProductApi, pinnedLanguage: PinnedJira['pinnedLanguage']): ProductApi {
  async function pin(request: ProductRequest): Promise<ProductRequest> {
    const { method, path, language } = request;
    if (language !== undefined || method === 'PUT' || !TRANSLATED.test(path.join('/'))) return request;
    return { ...request, language: await pinnedLanguage() };
  }

  return {
    asApp: async (request) => api.asApp(await pin(request)),
    asUser: async (request) => api.asUser(await pin(request)),
  };
}
