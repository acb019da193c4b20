import type { Ports } from '../../base/ports';
import { onDemand } from '../../base/shared/lazily';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import type { Profiles } from '../people/profiles';
import type { PinnedJira } from './reading/language';

type Deps = Pick<Ports, 'store' | 'clock' | 'globalPagePath'> & {
  jira: PinnedJira;
  confluence: Confluence;
  profiles: Profiles;
};

/** Services that read work items and pages and check who may open them. Each is loaded on its first call. */
export function createSubjectServices({ store, clock, globalPagePath, jira, confluence, profiles }: Deps) {
  const subjects = onDemand(async () => (await import('./subjects')).createSubjects({ store, jira, confluence }));
  const vocabulary = onDemand(async () =>
    (await import('./conditions/vocabulary')).createVocabulary({ store, clock, jira, confluence }),
  );
  const lists = onDemand(async () =>
    (await import('./access/people-lists')).createPeopleLists({ store, clock, jira, confluence }),
  );
  const access = onDemand(async () =>
    (await import('./access/access')).createSubjectAccess({ jira, confluence, lists }),
  );
  const rights = onDemand(async () => (await import('./access/rights')).createRights({ access, accounts: profiles }));
  const homes = onDemand(async () => (await import('./homes')).createHomes({ globalPagePath, jira, confluence }));
  const fieldList = onDemand(async () => (await import('./fields/field-list')).createFieldList({ store, clock, jira }));
  const { markMissing } = onDemand(async () => ({
    markMissing: (await import('./fields/missing-fields')).createMarkMissing({ store, clock, jira }),
  }));
  return { subjects, fieldList, markMissing, vocabulary, lists, access, rights, homes };
}

export type SubjectServices = ReturnType<typeof createSubjectServices>;
