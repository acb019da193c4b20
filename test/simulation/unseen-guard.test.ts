import { it } from 'vitest';
import { handlers } from '../support/handlers';
import { misread, rewritten, type Tamper, tampered } from './defects';
import { expectCaught } from './guarding';
import { judgeUnseenDay } from './unseen-day';

const DAYS = 2;

/** The walk through Baton's pages starts at the key `page:`. Every page's key sorts before `page;`, so it finds none. */
const startingAfterAllPages: Tamper = rewritten('"page:"', '"page;"');

const DEFECTS: readonly { name: string; sign: RegExp; tamper: Tamper }[] = [
  {
    name: 'never reads a page that the search left out',
    sign: /restricted page still says/,
    tamper: startingAfterAllPages,
  },
  {
    name: 'forgets whose address it looked up',
    sign: /leaver’s mailbox was asked/,
    tamper: rewritten('"addressOwner"', '"forgotten"'),
  },
  {
    name: 'can’t read a list of people that has a deleted account',
    sign: /beside a deleted account/,
    tamper: misread(/\/user\/bulk/, /"values"(?=:\[(null|.*\},null)[,\]])/g, '"unreadable"'),
  },
];

it.for(DEFECTS)('catches an app that $name', ({ sign, tamper }) =>
  expectCaught(sign, DAYS, (seed) => judgeUnseenDay(seed, tampered(handlers, tamper))),
);
