import { expect, it } from 'vitest';
import { handlers } from '../support/handlers';
import { type Tamper, tampered } from './defects';
import { judgeExistingDay } from './existing-day';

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

it.for(DEFECTS)('catches an app that $name', async ({ sign, tamper }) => {
  const { broken } = await judgeExistingDay(1, tampered(handlers, tamper));

  expect(broken.join('\n')).toMatch(sign);
});
