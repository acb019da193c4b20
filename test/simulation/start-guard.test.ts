import { it } from 'vitest';
import { handlers } from '../support/handlers';
import { misread, pretended, tampered } from './defects';
import { expectCaught } from './guarding';
import { editAndAsk, enterAmountLater, labelLargePage } from './starts/actions';
import { judgeStartDay } from './starts/day';

const IN_JIRA = /\/rest\/api\//;

it.for([
  {
    name: 'overlooks an amount that is entered after the label',
    sign: /Budget on .* never started/,
    tamper: misread(IN_JIRA, '"customfield_10103":50000', '"customfield_10103":500'),
    scenario: [enterAmountLater],
  },
  {
    name: 'starts although no step applies',
    sign: /Budget on .* started although it was not due/,
    tamper: misread(IN_JIRA, /"customfield_10103":500\b/g, '"customfield_10103":50000'),
    scenario: [enterAmountLater],
  },
  {
    name: 'tells no one of a refused start',
    sign: /never started, and no one was told/,
    tamper: pretended(/chat\.postMessage/, /2 MB/),
    scenario: [labelLargePage],
  },
  {
    name: 'tells a script that edited content holds',
    sign: /holds for edited content/,
    tamper: misread(/\/rest\/api\/|\/wiki\//, / as of \d+/g, ''),
    scenario: [editAndAsk],
  },
])('catches an app that $name', ({ sign, tamper, scenario }) =>
  expectCaught(sign, 1, (seed) => judgeStartDay(seed, { app: tampered(handlers, tamper), scenario })),
);
