import { expect, it } from 'vitest';
import { locate, to } from '../../static/app/src/frame/destinations';

it.each([
  ['jira', to.allApprovals({ space: 'jira:FIN' }), '/jira/apps/app/env/all/list/space=jira%3AFIN'],
  ['confluence', to.allApprovals(), '/wiki/apps/app/env/approvals/all/list'],
  ['confluence', to.pool('pool-1', 'on-call'), '/jira/apps/app/env/pools/pool-1/on-call'],
  ['confluence', to.replace('557058:lena'), '/jira/settings/apps/app/env/people/557058%3Alena/replace'],
] as const)('links from %s to %o', (product, destination, path) => {
  expect(locate(destination, { product, appPath: 'app/env' }).path).toBe(path);
});
