import { it } from 'vitest';
import { handlers } from '../support/handlers';
import { type Tamper, tampered } from './defects';
import { judgeExistingDay } from './existing-day';
import { expectCaught } from './guarding';

const DAYS = 25;

const DEFECTS: readonly { name: string; sign: RegExp; tamper: Tamper }[] = [
  {
    name: 'overlooks the approvals that a page already has',
    sign: /started twice/,
    tamper: ({ body, send }) => send(body.replace(/"approvals":\[[^\]]*\]/, '"approvals":[]')),
  },
  {
    name: 'drops a page from its run',
    sign: /never started/,
    tamper: ({ body, send }) => send(body.replace(/"left":\["\d+",/, '"left":[')),
  },
];

it.for(DEFECTS)('catches an app that $name', ({ sign, tamper }) =>
  expectCaught(sign, DAYS, (seed) => judgeExistingDay(seed, tampered(handlers, tamper))),
);
