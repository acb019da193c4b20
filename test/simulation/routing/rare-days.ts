import type { Action } from '../actions/action';
import { sendToSlack } from '../actions/messages';
import { enterToken } from '../actions/slack-app';
import { catchUp } from '../catch-up';
import { replaceMember } from '../oversight/replacing';
import { acceptAtOnce, declineAtOnce, press, pressStale } from './actions/answers';
import { decideApproval, requestApproval } from './actions/approvals';
import { customerReplies, deactivateOnCall, endShift, raiseHeld } from './actions/attention';
import { writeLate } from './actions/drift';
import { close, emptyAssignee, move, remove, sendBack, startAccepted, startOffered, tamper } from './actions/jira';
import { addOverride, removeOverride } from './actions/schedules';
import { writeByApi } from './actions/scripts';
import { leaveOrJoin, poolInShadow, spaceInShadow, spaceOff } from './actions/teams';
import { STATUS } from './plan';
import type { Scenario, Step } from './scenario';
import {
  assignOutsidePool,
  awayForAWeek,
  create,
  handOver,
  hideFromPool,
  raisePriority,
  releaseByApi,
  revokeToken,
  routeAgainByApi,
  waitAnHour,
} from './steps';

/** A scenario for situations that random days seldom reach. `lines` are their names in the tally. */
type RareDay = Scenario & { readonly lines: readonly string[] };

const ifPossible = (action: Action): Step => ({
  run: async (day) => (action.isPossible(day) ? action.run(day) : undefined),
});

const accept = ifPossible(acceptAtOnce);

/** The promises for approvals attribute a decision to its call only while calls are held. */
const requestAndDecide: Step = {
  async run(day) {
    day.stage.scheduler.hold();
    for (const action of [requestApproval, decideApproval]) {
      await ifPossible(action).run(day);
      await catchUp(day);
    }
    await day.stage.calm();
  },
};

const TWO_SHIFTS = { shifts: { ben: { from: 120, to: 510 }, cleo: { from: 510, to: 1_200 } } };

const RARE_DAYS: readonly RareDay[] = [
  {
    lines: ['unattended work that moved', 'end of an assignee’s shift'],
    pool: TWO_SHIFTS,
    rule: { needsAcceptance: false, startMinutes: 60 },
    steps: [create, ifPossible(endShift)],
  },
  {
    lines: ['pool asked to take over unattended work', 'priority of held work raised'],
    pool: TWO_SHIFTS,
    hasIncidentPool: true,
    steps: [create, accept, ifPossible(endShift), ifPossible(raiseHeld), accept],
  },
  {
    lines: ['person on call asked again', 'rest of a rotation asked', 'deactivated person on call'],
    rule: { strategy: 'on-call', acceptMinutes: 30 },
    steps: [create, waitAnHour, ifPossible(deactivateOnCall)],
  },
  {
    lines: ['reply of a customer to held work'],
    pool: TWO_SHIFTS,
    rule: { startMinutes: 60 },
    waitingStatus: STATUS.inReview,
    steps: [create, accept, ...[startAccepted, endShift, customerReplies].map(ifPossible)],
  },
  {
    lines: ['reply of a customer while the assignee is away'],
    pool: { people: ['ben'] },
    waitingStatus: STATUS.inReview,
    steps: [create, accept, ifPossible(startAccepted), awayForAWeek('ben'), waitAnHour, ifPossible(customerReplies)],
  },
  {
    lines: ['offer accepted by starting the work'],
    rule: { strategy: 'on-call', acceptMinutes: 30 },
    steps: [create, ifPossible(startOffered), create, waitAnHour, ifPossible(startOffered)],
  },
  { lines: ['lead told of work that isn’t ready'], needsTriage: true, steps: [create] },
  {
    lines: ['holder told of another pool', 'accepted offer', 'declined offer', 'hand-over'],
    hasIncidentPool: true,
    steps: [create, ifPossible(declineAtOnce), accept, raisePriority, handOver, accept],
  },
  {
    lines: ['work that a rule handed over'],
    hasIncidentPool: true,
    rule: { handsOver: true },
    steps: [create, accept, raisePriority, accept],
  },
  {
    lines: ['held work that waits for a customer', 'repair of a property'],
    waitingStatus: STATUS.inReview,
    steps: [create, accept, ifPossible(startAccepted), ifPossible(sendBack), tamper],
  },
  { lines: ['work of a person who left the pool', 'deleted work item'], steps: [create, leaveOrJoin, remove] },
  { lines: ['work of a person who lost access'], steps: [create, hideFromPool] },
  { lines: ['repair of a stale message'], steps: [create, revokeToken, close, enterToken] },
  {
    lines: ['removed override', 'override by its own person', 'choice of a person who covers a shift'],
    rule: { strategy: 'on-call' },
    steps: [addOverride, create, ifPossible(removeOverride), accept],
  },
  {
    lines: ['change of an assignment by a script', 'click on a stale button'],
    steps: [create, create, ...[press, press, writeByApi, writeByApi, pressStale, pressStale].map(ifPossible)],
  },
  {
    lines: ['delegate asked for an absent lead', 'lead told of an absent holder'],
    pool: { people: ['ben'], lead: 'finn' },
    steps: [create, accept, create, accept, create, awayForAWeek('finn', 'hugo'), awayForAWeek('ben')],
  },
  {
    lines: ['choice after an approval'],
    needsApproval: true,
    steps: [requestAndDecide, accept],
  },
  { lines: ['release by a script', 'idempotency key of another request'], steps: [create, accept, releaseByApi] },
  { lines: ['lead asked about an emptied assignee'], steps: [create, accept, ifPossible(emptyAssignee)] },
  { lines: ['repair after a late write'], steps: [create, accept, ifPossible(writeLate), ifPossible(writeLate)] },
  { lines: ['moved work item'], hasSecondSpace: true, steps: [create, create, ifPossible(move), ifPossible(move)] },
  { lines: ['work whose routing was turned off'], steps: [create, create, spaceOff] },
  {
    lines: ['choice in a space in shadow mode', 'work that a switch paused'],
    rule: { name: 'All work in SHOP', acceptMinutes: 30 },
    steps: [create, spaceInShadow, create, waitAnHour],
  },
  { lines: ['choice in a pool in shadow mode'], steps: [create, poolInShadow, create] },
  {
    lines: ['offer that moved on after a shift'],
    pool: TWO_SHIFTS,
    steps: [create, create, waitAnHour],
  },
  {
    lines: ['person replaced in a rotation'],
    rule: { strategy: 'on-call' },
    steps: [create, accept, replaceMember, create, accept],
  },
  { lines: ['offer sent to Slack after an outage'], steps: [revokeToken, create, enterToken, sendToSlack] },
  { lines: ['override that a rule takes back'], rule: { takesBack: true }, steps: [create, accept, assignOutsidePool] },
  { lines: ['repeated idempotency key'], steps: [create, routeAgainByApi, routeAgainByApi] },
];

/** Returns a scenario for one of the missing lines of the tally, if there is one. */
export const rareDayFor = (missing: readonly string[]): Scenario | undefined =>
  RARE_DAYS.find(({ lines }) => lines.some((line) => missing.some((each) => each.startsWith(`${line}:`))));
