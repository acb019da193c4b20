import { it } from 'vitest';
import { z } from 'zod';
import { handlers } from '../support/handlers';
import { pretended, type Tamper, tampered } from './defects';
import { judgeCalmDay } from './figures/calm-day';
import { expectCaught } from './guarding';

const DEFECTS: readonly { name: string; sign: RegExp; tamper: Tamper }[] = [
  {
    name: 'never sends the lead’s summary',
    sign: /figures: Support: the summary of \S+: it is missing/,
    tamper: pretended(/chat\.postMessage$/, /Team summary/),
  },
  {
    name: 'overlooks one unrouted work item',
    sign: /figures: Billing on \S+: unrouted in SHOP: routable is 1, not 2/,
    tamper: withoutOldWork,
  },
];

/** Leaves the day's first work item, which predates routing, out of each search. */
async function withoutOldWork(call: Parameters<Tamper>[0]): Promise<Response> {
  const answer = await call.send();
  if (!call.where.includes('/search/jql') || !answer.ok) return answer;
  const page = searchPage.parse(await answer.json());
  return Response.json({ ...page, issues: page.issues.filter((each) => !JSON.stringify(each).includes('Ticket101')) });
}

const searchPage = z.looseObject({ issues: z.array(z.unknown()) });

it.for(DEFECTS)('catches an app that $name', ({ sign, tamper }) =>
  expectCaught(sign, 1, (seed) => judgeCalmDay(seed, { app: tampered(handlers, tamper) })),
);
