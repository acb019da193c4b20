import { start } from './actions/panel';
import { click } from './actions/slack';
import { forgetting, pretended, twice } from './defects';
import { testDefects } from './guarding';

testDefects([
  {
    name: 'answers a click twice',
    often: [start, click],
    sign: /answers: .* gets several answers/,
    change: { calls: twice(/hooks\.slack\.com/) },
  },
  {
    name: 'doesn’t confirm a decision',
    often: [start, click],
    sign: /answers: .* gets no answer/,
    change: { calls: pretended(/hooks\.slack\.com/, /"ephemeral".*You approved/) },
  },
  {
    name: 'doesn’t replace the progress with the result',
    often: [start, click],
    sign: /answers: .* is left saying "Saving/,
    change: { calls: pretended(/chat\.update$/, /You approved/) },
  },
  {
    name: 'sends a message for each approval of a bulk action',
    hasBursts: true,
    sign: /many at once: .* gets \d+ messages/,
    change: { calls: forgetting(/"listTries":\d/g, '"listTries":9') },
  },
]);
