import { it } from 'vitest';
import { handlers } from '../support/handlers';
import { forgetting, misread, type Tamper, tampered } from './defects';
import { expectCaught } from './guarding';
import { judgeValuesDay } from './values-day';

const DAYS = 40;

const withoutSavedIds = forgetting(/"valueIds":\[[^\]]*\]/g, '"valueIds":[]');

const DEFECTS: readonly { name: string; sign: RegExp; tamper: Tamper }[] = [
  { name: 'compares components only by name', sign: /went to the wrong pool/, tamper: withoutSavedIds },
  { name: 'compares options only by name', sign: /needless step|without its step/, tamper: withoutSavedIds },
  {
    name: 'takes a name that exists nowhere for a false condition',
    sign: /approved without its step/,
    tamper: misread(/\/jql\/parse/, /"(errors|warnings)":/g, '"unread":'),
  },
];

it.for(DEFECTS)('catches an app that $name', ({ sign, tamper }) =>
  expectCaught(sign, DAYS, (seed) => judgeValuesDay(seed, tampered(handlers, tamper))),
);
