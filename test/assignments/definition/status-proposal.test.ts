import { expect, it } from 'vitest';
import { proposeStatusMap } from '../../../src/assignments/definition/status-proposal';
import { jiraRouting } from '../../../src/clients/atlassian/jira/routing';

it('proposes a translated status by its English name', async () => {
  const statusCategory = { key: 'indeterminate' };
  const statuses = [
    { id: '1', name: 'Warten auf Kunde', untranslatedName: 'Waiting for customer', statusCategory },
    { id: '2', name: 'Warten auf Support', untranslatedName: 'Waiting for support', statusCategory },
  ];
  const jira = jiraRouting({ asAppIfFound: async () => [{ statuses }] });

  expect(proposeStatusMap({ projectTypeKey: 'service_desk' }, await jira.fetchStatuses('HELP'))).toEqual({
    1: 'waiting',
  });
});
