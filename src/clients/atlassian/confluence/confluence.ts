import type { Ports, ProductApi } from '../../../base/ports';
import { createCalls } from '../calls';
import { confluenceComments } from './comments';
import { createKnownSpaces } from './known-spaces';
import { confluenceLists } from './lists';
import { confluencePages } from './pages';
import { confluencePeople } from './people';
import { confluencePermissions } from './permissions';
import { confluenceProbes } from './probes';
import { confluenceProperties } from './properties';
import { confluenceRestrictions } from './restrictions';
import { confluenceSearch } from './search';
import { confluenceSpaces } from './spaces';

/**
 * Every call that Baton makes to Confluence. With `ports`, the spaces of pages are cached.
 * https://developer.atlassian.com/cloud/confluence/rest/v2/
 */
export function createConfluence(api: ProductApi, ports?: Pick<Ports, 'store' | 'clock'>) {
  const calls = createCalls('confluence', api);
  return {
    ...confluencePages(calls, ports && createKnownSpaces(ports)),
    ...confluenceComments(calls),
    ...confluenceProperties(calls, api),
    ...confluenceLists(calls),
    ...confluencePermissions(calls),
    ...confluenceProbes(calls),
    ...confluenceRestrictions(calls),
    ...confluenceSearch(calls),
    ...confluenceSpaces(calls),
    ...confluencePeople(calls),
  };
}

export type Confluence = ReturnType<typeof createConfluence>;
