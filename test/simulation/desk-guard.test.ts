import { it } from 'vitest';
import { handlers } from '../support/handlers';
import { type Tamper, tampered } from './defects';
import { judgeDeskDay } from './desk/day';
import { expectCaught } from './guarding';

const DAYS = 25;

/** Changes what the app reads about work items. */
const misreading =
  (from: RegExp, to: string): Tamper =>
  async ({ where, send }) => {
    const response = await send();
    return where.includes('/rest/api/') && response.status === 200
      ? new Response((await response.text()).replace(from, to), response)
      : response;
  };

it.for([
  { name: 'quotes another number field', sign: / reads 987654103/, tamper: misreading(/TEXT102/g, '$& 987654103') },
  { name: 'overlooks edits', sign: /without an entitled decision/, tamper: misreading(/TEXT\d+/g, 'TEXT102') },
])('catches an app that $name', ({ sign, tamper }) =>
  expectCaught(sign, DAYS, (seed) => judgeDeskDay(seed, tampered(handlers, tamper))),
);
