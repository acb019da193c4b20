import type * as z from 'zod/mini';
import type { AdminApi, HelpApi, PortalApi, UserApi } from '../../src/app/contract';
import type { createActions } from '../../src/approvals/web-api/actions';
import type { approvalEndpoints } from '../../src/approvals/web-api/endpoints';
import type { createRouteAction } from '../../src/assignments/web-api/action';
import type { assignmentEndpoints } from '../../src/assignments/web-api/endpoints';
import type { Answer } from '../../src/base/shared/answer';
import type { errorAnswer } from '../../src/features/web-api/outcome';

type Calls = UserApi & AdminApi & HelpApi & PortalApi;
type Actions = ReturnType<typeof createActions> & { route: ReturnType<typeof createRouteAction> };
type Endpoints = typeof approvalEndpoints & typeof assignmentEndpoints;
type ValueOf<Given> = Given extends { ok: true; value: infer Value } ? Value : never;

/** The response types of all front-end calls, automation actions and web routes. `shapes.ts` reads this type. */
export type Answers = { 'any call': Answer<unknown>; 'web error': z.output<typeof errorAnswer> } & {
  [Name in keyof Calls]: ValueOf<ReturnType<Calls[Name]>>;
} & {
  [Name in keyof Actions as `action ${Name}`]: Awaited<ReturnType<Actions[Name]>>;
} & { [Each in Endpoints[keyof Endpoints] as `${Each['method']} ${Each['path']}`]: z.output<Each['output']> };
