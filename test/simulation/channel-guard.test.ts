import { clickInChannel } from './actions/channels';
import { start } from './actions/panel';
import { CHANNELS, slackOf } from './cast';
import { delegatingTo, misread, pretended } from './defects';
import { testDefects } from './guarding';

const TO_CHANNEL = new RegExp(`channel=(${CHANNELS.map(({ id }) => id).join('|')})`);
const members = ['ben', 'cleo', 'eve', 'finn', 'hugo'].map((handle) => `"${slackOf(handle)}"`);

testDefects([
  {
    name: 'treats everyone as a member of the channel',
    sign: /counts as told of step .*, and is not in it/,
    change: { calls: misread(/members$/, '"members":[', `"members":[${members},`) },
  },
  {
    name: 'fails to post a request in a channel',
    sign: /0 messages in channels, and/,
    change: { calls: pretended(/chat\.postMessage$/, TO_CHANNEL) },
  },
  {
    name: 'posts twice in a channel',
    sign: /messages in channels, and|its end is said in \w+ 2 times/,
    change: {
      async calls(call) {
        const answer = await call.send();
        if (/chat\.postMessage$/.test(call.where) && TO_CHANNEL.test(call.body)) await call.send();
        return answer;
      },
    },
  },
  {
    name: 'does not update its messages in a channel',
    sign: /channels: .* in \w+: still has buttons/,
    change: { calls: pretended(/chat\.update$/, TO_CHANNEL) },
  },
  {
    name: 'does not post the outcome in the thread',
    sign: /its end is said in \w+ 0 times/,
    change: { calls: pretended(/chat\.postMessage$/, /thread_ts=/) },
  },
  {
    name: 'does not reply to a decision in the thread',
    often: [start, clickInChannel],
    sign: /the decision of \S+ in step \d+ has no reply/,
    change: { calls: pretended(/chat\.postMessage$/, /thread_ts=/) },
  },
  {
    name: 'lets any member of a channel decide',
    often: [start, clickInChannel],
    sign: /ada decides in step \d+ for \w+, without a delegation/,
    change: { calls: delegatingTo('ada') },
  },
]);
