import type * as z from 'zod/mini';
import type { createActions } from '../../src/approvals/web-api/actions';
import type { approvalEndpoints } from '../../src/approvals/web-api/endpoints';
import type { createRouteAction } from '../../src/assignments/web-api/action';
import type { assignmentEndpoints } from '../../src/assignments/web-api/endpoints';
import type { errorAnswer } from '../../src/features/web-api/outcome';

type Actions = ReturnType<typeof createActions> & { route: ReturnType<typeof createRouteAction> };
type Endpoints = typeof approvalEndpoints & typeof assignmentEndpoints;

/** What programs get from the automation actions and the web API. `shapes.ts` reads this type. */
export type Answers = { 'web error': z.output<typeof errorAnswer> } & {
  [Name in keyof Actions as `action ${Name}`]: Awaited<ReturnType<Actions[Name]>>;
} & { [Each in Endpoints[keyof Endpoints] as `${Each['method']} ${Each['path']}`]: z.output<Each['output']> };
