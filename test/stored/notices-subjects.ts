import { SERVICE_SPACE, withCustomer } from '../../sandbox/world/service-desk';
import type { World } from '../../sandbox/world/world';
import { account, worldWith } from '../support/help-desk';
import type { Story } from '../support/story';

const company = withCustomer(worldWith(['ana', 'bert', 'eva', 'gus', 'hal', 'ida', 'lea']));

/** Ana and Bert take work, and Lea leads them. Eva edits pages, Gus leaves the company, and Hal is away. */
export const NOTICES_WORLD: World = {
  ...company,
  projects: [...company.projects, SERVICE_SPACE, { id: '10030', key: 'OPS', name: 'Operations' }],
};

/** With these, the daily check has more than the 100 assignments that fit on one page. Never change their content. */
export async function createRoutineWork({ sandbox }: Story): Promise<void> {
  const ida = account('ida');
  const fields = { project: { key: 'WARE' }, issuetype: { name: 'Task' }, assignee: { accountId: ida } };
  sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 1_000 }]);
  for (let n = 1; n <= 92; n += 1) await sandbox.jira.create({ ...fields, summary: `Shelf ${n}` }, ida);
  sandbox.faults.clear();
}
