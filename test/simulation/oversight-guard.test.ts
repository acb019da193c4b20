import type { Action } from './actions/action';
import { ADMIN, APP, ITEMS } from './cast';
import { showAllWorkItems } from './defects';
import { type Defect, isHandler, testDefects } from './guarding';
import { here, limit } from './happening';
import { remindMany, repeatOrder } from './oversight/lists';
import { replaceApprover } from './oversight/replacing';

type Request = { call: { functionKey: string; payload: Record<string, unknown> } };
type Answer = (request: Request) => Promise<unknown>;

/** Changes how the app answers one call of the pages. */
const answering =
  (functionKey: string, change: (request: Request, real: Answer) => Promise<unknown>): Defect['change'] =>
  ({ userResolver }) => ({
    userResolver(request: Request, ...rest: unknown[]) {
      const real: Answer = async (given) => (isHandler(userResolver) ? userResolver(given, ...rest) : undefined);
      return request.call.functionKey === functionKey ? change(request, real) : real(request);
    },
  });

const hideWorkItems: Action = {
  weight: 1,
  isPossible: () => true,
  async run(day) {
    for (const item of here(day, ITEMS)) limit(day, item, { users: [ADMIN, APP] });
  },
};

const counter = { requests: 0 };

const DEFECTS: readonly Defect[] = [
  {
    name: 'loses the tasks of a replacement',
    often: [replaceApprover],
    sign: /replacements: .* has not ended/,
    change: ({ runCommand }) => ({
      runCommand: (event: unknown, ...rest: unknown[]) =>
        isHandler(runCommand) && !JSON.stringify(event).includes('"type":"replacement"')
          ? runCommand(event, ...rest)
          : undefined,
    }),
  },
  {
    name: 'reports a definition as replaced without saving it',
    often: [replaceApprover],
    sign: /a definition still names them, and is not reported/,
    change: {
      async calls({ where, body, send }) {
        const isEdit =
          where.endsWith('/transaction') && /"version":2,"name":"\w+","state":"active","trigger"/.test(body);
        return isEdit ? new Response(null, { status: 204 }) : send();
      },
    },
  },
  {
    name: 'reminds again for a repeated request',
    often: [remindMany, repeatOrder, repeatOrder],
    sign: /orders: .* is carried out twice/,
    change: answering('all/remind', ({ call, ...request }, real) => {
      counter.requests += 1;
      const payload = { ...call.payload, requestId: `request-${counter.requests}` };
      return real({ ...request, call: { ...call, payload } });
    }),
  },
  {
    name: 'lists work items that the viewer may not see',
    often: [hideWorkItems],
    sign: /lists: .* and can't open it/,
    change: { calls: showAllWorkItems },
  },
  {
    name: 'leaves waiting approvals out of the list of open ones',
    sign: /lists: .* is missing/,
    change: answering('all/approvals', ({ call, ...request }, real) =>
      real({ ...request, call: { ...call, payload: { state: 'stuck' } } }),
    ),
  },
];

testDefects(DEFECTS.map((defect) => ({ ...defect, oversees: true })));
