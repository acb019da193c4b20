import { it } from 'vitest';
import { handlers } from '../support/handlers';
import { pretended, type Tamper, tampered } from './defects';
import { expectCaught } from './guarding';
import type { Plan } from './obstacles/approval';
import { judgeObstacleDay } from './obstacles/day';
import { NO_EDITS } from './obstacles/obstacles';

const APPROVAL = { kind: 'work-item', requester: 'dora', obstacle: NO_EDITS, outcome: 'approved' } as const;

/** Once Jira has refused a property, Baton takes that answer for good. */
function neverTryingAgain(): Tamper {
  const refused = new Set<string>();
  return async ({ where, body, send }) => {
    if (!where.includes('/properties/') || body === '') return send();
    if (refused.has(where)) return Response.json({}, { status: 403 });
    const answer = await send();
    if (answer.status === 403) refused.add(where);
    return answer;
  };
}

/** Baton goes on without waiting for a label, which lands after the move. */
function labelingLate(): Tamper {
  const held: (() => Promise<Response>)[] = [];
  return async ({ where, body, send }) => {
    if (body.includes('"labels":[{"add"')) {
      held.push(send);
      return new Response(null, { status: 204 });
    }
    const answer = await send();
    if (where.endsWith('/transitions') && body !== '') await held.pop()?.();
    return answer;
  };
}

const DEFECTS: readonly { name: string; sign: RegExp; tamper: () => Tamper; scenario: Plan }[] = [
  {
    name: 'never tries a refused mark again',
    sign: /the property is untrue a day after the obstacle/,
    tamper: neverTryingAgain,
    scenario: { ...APPROVAL, comes: 'before the outcome is final', actions: ['label'] },
  },
  {
    name: 'lets an action overtake an earlier one',
    sign: /Baton wrote .*move, label, and not .*label, move/,
    tamper: labelingLate,
    scenario: { ...APPROVAL, comes: 'before an edit', actions: ['label', 'move'] },
  },
  {
    name: 'leaves Try again on a notice that has ended',
    sign: /after a new request: buttons: retry-action is refused with "Too late/,
    tamper: () => pretended(/chat\.update/, /No action needed/),
    scenario: { ...APPROVAL, comes: 'before the outcome is final', actions: ['priority'] },
  },
];

it.for(DEFECTS)('catches an app that $name', ({ sign, tamper, scenario }) =>
  expectCaught(sign, 1, (seed) => judgeObstacleDay(seed, { app: tampered(handlers, tamper()), scenario })),
);
