import { enterToken } from './actions/slack-app';
import { APP } from './cast';
import { dropped, forgetting, misread, pretended, rewritten, showAllWorkItems, twice } from './defects';
import { testDefects } from './guarding';
import { acceptAtOnce, declineAtOnce } from './routing/actions/answers';
import { writeLate } from './routing/actions/drift';
import { close, tamper } from './routing/actions/jira';
import { addOverride, answerSwap, requestSwap } from './routing/actions/schedules';
import { poolInShadow, spaceInShadow } from './routing/actions/teams';
import { SKILL } from './routing/plan';
import {
  assignOutsidePool,
  chooseEmail,
  create,
  hideFromPool,
  raisePriority,
  revokeToken,
  routeAgainByApi,
  waitAnHour,
} from './routing/steps';

testDefects([
  {
    name: 'ignores capacities',
    scenario: { pool: { people: ['ben'], capacity: 1 }, steps: [create, create] },
    sign: /who has \d+ of \d+ already/,
    change: { calls: forgetting('"capacity":', '"capacity":1') },
  },
  {
    name: 'treats everyone as skilled',
    scenario: { rule: { skills: [SKILL] }, steps: [create] },
    sign: /who lacks the skill/,
    change: { calls: forgetting('"skills":[],"share', '"skills":["Payments"],"share') },
  },
  {
    name: 'forgets whom it has asked',
    scenario: { pool: { people: ['ben'] }, steps: [create, declineAtOnce] },
    sign: /who has had their turn in this round/,
    change: { calls: forgetting(/"asked":\[[^\]]*\]/g, '"asked":[]') },
  },
  {
    name: 'never frees up capacity',
    scenario: { steps: [create, close] },
    sign: /the open work of \w+ is/,
    change: { calls: forgetting(/"counted":\[[^\]]*\]/g, '"counted":[]') },
  },
  {
    name: 'reverts every manual assignment',
    scenario: { rule: { needsAcceptance: false }, steps: [create, assignOutsidePool] },
    sign: /a person chose .* in Jira, and the assignee is/,
    change: { calls: forgetting('"takesBack":false', '"takesBack":true') },
  },
  {
    name: 'ignores the end of a shift',
    scenario: {
      pool: { shifts: { ben: { from: 2 * 60, to: 9 * 60 }, cleo: { from: 9 * 60, to: 20 * 60 } } },
      steps: [create],
    },
    sign: /offers: .* who is off duty/,
    change: { calls: forgetting(/"from":"02:00","to":"[^"]+"/g, '"from":"00:00","to":"23:59"') },
  },
  {
    name: 'never tells the lead of waiting work',
    scenario: {
      pool: { people: ['ben'], shifts: { ben: { from: 20 * 60, to: 22 * 60 } } },
      rule: { acceptMinutes: 30 },
      steps: [create],
    },
    sign: /forgotten: .* is with no one, and no one has heard of it/,
    change: { calls: forgetting(/"escalateAt":\d+/g, `"escalateAt":${Date.UTC(2030, 0)}`) },
  },
  {
    name: 'leaves an incident with an assignee who has gone home',
    scenario: {
      pool: { people: ['ben'], shifts: { ben: { from: 2 * 60, to: 9 * 60 } } },
      hasIncidentPool: true,
      steps: [create, acceptAtOnce, raisePriority],
    },
    sign: /forgotten: .* is past its time with ben/,
    change: { calls: forgetting(/"from":"02:00","to":"[^"]+"/g, '"from":"00:00","to":"23:59"') },
  },
  {
    name: 'leaves the lead’s questions off My work',
    scenario: { rule: { skills: [SKILL] }, steps: [create] },
    sign: /ending: .* has no holder \(lacks-skill\)/,
    change: { calls: misread(/query/, '"topic":"escalation"', '"topic":"assigned"') },
  },
  {
    name: 'does not write the assignee',
    scenario: { steps: [create, acceptAtOnce] },
    sign: /the assignee is \w+, and the holder is|has no choice in Jira behind it/,
    change: { calls: dropped(/\/assignee$/, /accountId/) },
  },
  {
    name: 'writes a wrong state to the work item',
    scenario: { steps: [create, acceptAtOnce] },
    sign: /its property is/,
    change: { calls: rewritten('"state":"claimed"', '"state":"routed"') },
  },
  {
    name: 'never compares its records with Jira',
    scenario: { steps: [create, acceptAtOnce, tamper] },
    sign: /its property is (undefined|\{"state":"closed"\})/,
    change: () => ({ runDaily: () => ({ statusCode: 204 }) }),
  },
  {
    name: 'emails an offer twice',
    scenario: { steps: [chooseEmail, create] },
    sign: /mails about work to/,
    change: { calls: twice(/\/notify$/) },
  },
  {
    name: 'posts an offer twice',
    scenario: { steps: [create] },
    sign: /asks: \S+ is in Slack 2 times/,
    change: { calls: twice(/chat\.postMessage$/) },
  },
  {
    name: 'loses an offer',
    scenario: { steps: [create] },
    sign: /messages about work to/,
    change: { calls: pretended(/chat\.postMessage$/, /Work offered/) },
  },
  {
    name: 'leaves the buttons on an offer that ended',
    scenario: { steps: [create, declineAtOnce] },
    sign: /is obsolete, and still has buttons/,
    change: { calls: pretended(/chat\.update$/, /Offer ended/) },
  },
  {
    name: 'shows work items to all people',
    scenario: { rule: { acceptMinutes: 60 }, steps: [create, hideFromPool, waitAnHour] },
    sign: /who may not see it, is told the title/,
    change: { calls: showAllWorkItems },
  },
  {
    name: 'forgets idempotency keys',
    scenario: { steps: [create, routeAgainByApi, routeAgainByApi] },
    sign: /scripts: .* took effect twice/,
    change: { calls: forgetting(/"expiresAt":\d+,"leasedUntil"/g, '"expiresAt":0,"leasedUntil"') },
  },
  {
    name: 'routes in a space in shadow mode',
    scenario: { steps: [spaceInShadow, create] },
    sign: /although a switch is not on/,
    change: { calls: forgetting('"isShadow":true', '"isShadow":false') },
  },
  {
    name: 'routes to a pool in shadow mode',
    scenario: { steps: [poolInShadow, create] },
    sign: /although a switch is not on/,
    change: { calls: forgetting('"position":"shadow"', '"position":"on"') },
  },
  {
    name: 'ignores overrides of a schedule',
    scenario: { rule: { strategy: 'on-call' }, steps: [addOverride, create] },
    sign: /who is off shift/,
    change: { calls: forgetting(/"overrides":\[[^\]]*\]/g, '"overrides":[]') },
  },
  {
    name: 'leaves the buttons on a swap request that ended',
    scenario: { steps: [requestSwap, answerSwap] },
    sign: /schedules: .* still has buttons/,
    change: { calls: pretended(/chat\.update$/, /Swap /) },
  },
  {
    name: 'treats its own late write as a manual assignment',
    // The step does nothing if it picks the present assignee, so it runs twice.
    scenario: { steps: [create, acceptAtOnce, writeLate, writeLate] },
    sign: /has no choice in Jira behind it/,
    change: { calls: misread(/changelog/, APP, 'another-app') },
  },
  {
    name: 'leaves messages stale after Slack is connected again',
    scenario: { steps: [create, revokeToken, close, enterToken] },
    sign: /is obsolete, and still has buttons/,
    change: {
      calls: (call) => (call.body.includes('updates-late') ? rewritten('asg-', 'asg-0')(call) : call.send()),
    },
  },
]);
