import { it } from 'vitest';
import { handlers } from '../support/handlers';
import { chooseOwn } from './actions/mechanism';
import { answerOnPanel, askQuestion, readAfterEdits } from './actions/outsiders';
import { start } from './actions/panel';
import { edit } from './actions/products';
import { replay } from './actions/replay';
import { OUTSIDERS } from './cast';
import { forgetting, misread, pretended, shownEverything, tampered } from './defects';
import { expectCaught, testDefects } from './guarding';
import { judgeWeek } from './hours/week';

testDefects([
  {
    name: 'ignores a preference for email',
    often: [chooseOwn],
    sign: /is in Slack, unasked|has no copy by email/,
    change: { calls: forgetting(/"mechanism":"\w+"/g, '"mechanism":"slack"') },
  },
  {
    name: 'replays nothing',
    sign: /was missed, and is not sent again/,
    change: ({ adminResolver }) =>
      tampered({ adminResolver }, forgetting('"progress":{', '"unanswered":true,"progress":{')),
  },
  {
    name: 'replays messages that were already delivered',
    often: [replay],
    sign: /mails on \w+ to/,
    change: ({ adminResolver }) =>
      tampered(
        { adminResolver },
        forgetting('"progress":{"status":"fallen-back"', '"progress":{"status":"dead","fallback":"none"'),
      ),
  },
  {
    name: 'drops the events that a receiver fails to accept',
    sign: /webhooks: .* never arrived/,
    change: {
      async calls(call) {
        const answer = await call.send();
        return call.where.includes('deploys.example') ? new Response(null, { status: 204 }) : answer;
      },
    },
  },
  {
    name: 'keeps notifications forever',
    sign: /of a closed record is still there/,
    change: { calls: forgetting('"days":30', '"days":300') },
  },
  {
    name: 'shows removed text to every external approver',
    often: [start, edit, readAfterEdits],
    replan: (plan) => ({
      ...plan,
      terms: { ...plan.terms, onChange: 'tell' },
      steps: plan.steps.map((step) => ({
        ...step,
        quorum: { type: 'all' },
        asks: { type: 'external', people: OUTSIDERS },
      })),
    }),
    sign: /and was never shown it/,
    change: { calls: shownEverything },
  },
  {
    name: 'leaves the button on an answered question',
    often: [start, askQuestion, answerOnPanel],
    sign: /needs no answer, and still has its button/,
    change: { calls: pretended(/chat\.update$/, /asked a question/) },
  },
]);

const WEEKS = 1;

it.for([
  {
    name: 'takes every reader to be in Berlin',
    sign: /arrived outside working hours/,
    calls: misread(/./, /America\/Los_Angeles|Asia\/Tokyo/g, 'Europe/Berlin'),
  },
  {
    name: 'drops a reminder that has waited',
    sign: /never arrived/,
    calls: forgetting(
      /"progress":\{"status":"pending"\}(?=.*"waitsFor":"quiet-hours")/g,
      '"progress":{"status":"sent"}',
    ),
  },
])('catches an app that $name', ({ sign, calls }) =>
  expectCaught(sign, WEEKS, (seed) => judgeWeek(seed, tampered(handlers, calls))),
);
