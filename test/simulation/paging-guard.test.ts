import { it } from 'vitest';
import { handlers } from '../support/handlers';
import { forgetting, pretended, rewritten, type Tamper, tampered } from './defects';
import { expectCaught } from './guarding';
import { judgeNights } from './paging/day';
import type { Opening } from './paging/openings';

/** Work that someone has passed on is stored as if its paging had run down. */
const restingAfterReassignment: Tamper = (call) =>
  call.body.includes('"cause":"asked"') ? rewritten('"state":"unanswered"', '"state":"quiet"')(call) : call.send();

/** The audit log doesn't say that the work was for the person on call. */
const loggingAsOrdinaryWork: Tamper = (call) =>
  call.body.includes('"audit"') ? forgetting('"isOnCall":true', '"wasOnCall":true')(call) : call.send();

const DEFECTS: readonly (Opening & { name: string; sign: RegExp; tamper: Tamper })[] = [
  {
    name: 'stops paging after a reassignment',
    sign: /silence: urgent work has no yes, and no one is asked/,
    tamper: restingAfterReassignment,
    steps: ['names a colleague'],
  },
  {
    name: 'keeps an unanswered incident from the lead',
    sign: /silence: .* the lead isn’t reached/,
    tamper: pretended(/chat\.postMessage$/, /Assignee needed/),
    steps: [],
  },
  {
    name: 'forgets a yes',
    sign: /needless page: /,
    tamper: forgetting('"yes":{', '"former":{'),
    steps: ['accepts'],
  },
  {
    name: 'times an incident in working hours',
    sign: /figures: Platform: total: toAccept.medianSeconds is 1, not \d{3}/,
    tamper: loggingAsOrdinaryWork,
    steps: ['names a colleague', 3, 'accepts'],
    plan: { start: 'Saturday night' },
  },
];

it.for(DEFECTS)('catches an app that $name', ({ sign, tamper, steps, plan }) =>
  expectCaught(sign, 1, (seed) => judgeNights(seed, { app: tampered(handlers, tamper), scenario: { steps, plan } })),
);
