import type { ProductApi } from '../../../base/ports';
import { createCalls } from '../calls';
import { jiraComments } from './comments';
import { jiraGroups } from './groups';
import { jiraLists } from './lists';
import { jiraNames } from './names';
import { jiraPeople } from './people';
import { jiraPickers } from './pickers';
import { jiraProbes } from './probes';
import { jiraRouting } from './routing';
import { jiraWorkItemEdits } from './work-item-edits';
import { jiraWorkItems } from './work-items';

/** Every call that Baton makes to Jira. https://developer.atlassian.com/cloud/jira/platform/rest/v3/ */
export function createJira(api: ProductApi) {
  const calls = createCalls('jira', api);
  return {
    ...jiraWorkItems(calls),
    ...jiraWorkItemEdits(calls),
    ...jiraComments(calls),
    ...jiraPeople(calls),
    ...jiraGroups(calls),
    ...jiraPickers(calls),
    ...jiraLists(calls),
    ...jiraNames(calls),
    ...jiraProbes(calls),
    ...jiraRouting(calls),
  };
}

export type Jira = ReturnType<typeof createJira>;
