import { OUTSIDERS, personOf } from './cast';
import { forgetting, misread } from './defects';
import { testDefects } from './guarding';

const EVERY_LINK = OUTSIDERS.map((who) => ({ step: 0, by: personOf(who), round: 0, at: Date.UTC(2100, 0) }));
const seesNoDeactivation = misread(/users\.info/, '"deleted":true', '"deleted":false');

testDefects([
  {
    name: 'takes an accepted email for one that arrived',
    stressesSilence: true,
    sign: /Asked: Ginkgo.* who were not reached/,
    change: { calls: forgetting('"steps":[', `"openedLinks":${JSON.stringify(EVERY_LINK)},"steps":[`) },
  },
  {
    name: 'takes the silence of a deactivated Slack user for consent',
    stressesSilence: true,
    sign: /Asked: Ivy.* who were not reached/,
    change: { calls: seesNoDeactivation },
  },
  {
    name: 'keeps posting to a linked user who is deactivated in Slack',
    stressesSilence: true,
    sign: /deactivated: .* more than a day after/,
    change: { calls: seesNoDeactivation },
  },
  {
    name: 'approves while a question is unanswered',
    stressesSilence: true,
    sign: /Asked: .* while a question was unanswered/,
    change: { calls: forgetting('"questions":[', '"forgotten":[') },
  },
  {
    name: 'lets silence approve what was sent back',
    stressesSilence: true,
    sign: /Heard: Juniper.* chose to request-changes/,
    change: { calls: forgetting('"rejectedBy":[', '"forgotten":[') },
  },
]);
