import { it } from 'vitest';
import { handlers } from '../support/handlers';
import { RELEASES } from '../support/story';
import { misread, showAllWorkItems, type Tamper, tampered } from './defects';
import { expectCaught } from './guarding';
import { judgeNewsDay, NEW_TEXT } from './telling/news-day';
import { judgeQuestionDay } from './telling/question-day';
import { TEXT } from './telling/site';

type Defect = { readonly name: string; readonly sign: RegExp; readonly tamper: Tamper };

const DAYS = 3;

/** Posts a copy of each direct message with a question in the sandbox's channel. */
const repeatingInChannel: Tamper = async ({ where, body, send }) => {
  const copy = new URLSearchParams(body);
  if (where.endsWith('chat.postMessage') && body.includes('Query')) {
    copy.set('channel', RELEASES);
    await send(copy.toString());
  }
  return send();
};

const OF_QUESTIONS: readonly Defect[] = [
  { name: 'repeats a question in a channel', sign: /words reached a channel/, tamper: repeatingInChannel },
];

const OF_NEWS: readonly Defect[] = [
  { name: 'tells people without checking their access', sign: /that they can’t open/, tamper: showAllWorkItems },
  {
    name: 'overlooks an edit before it tells others',
    sign: /approval that didn’t hold/,
    tamper: misread(/\/(issue|pages)\b/, NEW_TEXT, TEXT),
  },
];

it.for(OF_QUESTIONS)('catches an app that $name', ({ sign, tamper }) =>
  expectCaught(sign, DAYS, (seed) => judgeQuestionDay(seed, tampered(handlers, tamper))),
);

it.for(OF_NEWS)('catches an app that $name', ({ sign, tamper }) =>
  expectCaught(sign, DAYS, (seed) => judgeNewsDay(seed, tampered(handlers, tamper))),
);
