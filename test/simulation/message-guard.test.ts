import type { Action } from './actions/action';
import { editApprovedPage, requestAgainInSlack } from './actions/edits';
import { reviewLine } from './actions/lists';
import { commentInChannel, requestChanges, sendToSlack } from './actions/messages';
import { approveInARow, undoOutcome } from './actions/outcomes';
import { start } from './actions/panel';
import { requestMany } from './bursts';
import { APP, accountOf, ITEMS, PEOPLE } from './cast';
import { approveEditedPage } from './day';
import { forgetting, pretended, showAllWorkItems, tampered } from './defects';
import { testDefects } from './guarding';
import { here, limit } from './happening';
import type { Plan } from './plan';
import type { Scenario } from './routing/scenario';

/** On most days, Dev and Gail have no Slack user, so a refused email leaves them unasked. */
const askingByEmail = (plan: Plan): Plan => ({
  ...plan,
  requester: 'ada',
  steps: plan.steps.map((step) => ({
    ...step,
    asks: { type: 'user', people: ['dev', 'gail'] },
    quorum: { type: 'all' },
    deadline: undefined,
  })),
});

/** Asks several people directly about one work item, so that a restriction is likely to affect one of them. */
const askingInSlack = (plan: Plan): Plan => ({
  ...plan,
  place: ITEMS[0] ?? plan.place,
  terms: { ...plan.terms, delivery: undefined },
  steps: [
    {
      name: 'first',
      together: false,
      asks: { type: 'user', people: ['ben', 'cleo', 'eve', 'finn'] },
      quorum: { type: 'all' },
      allow: { requestChanges: true, abstain: false },
      comment: 'never',
      exclude: [],
    },
  ],
});

const hideFromBen: Action = {
  weight: 1,
  isFree: true,
  isPossible: () => true,
  async run(day) {
    const users = [APP, ...PEOPLE.filter((handle) => handle !== 'ben').map(accountOf)];
    for (const place of here(day, ITEMS)) limit(day, place, { users });
  },
};

/** The first three requests go singly, and the others as a list. */
const REVIEW_IN_LIST: Scenario = {
  steps: [{ run: (day) => requestMany(day, day.stage.random.pick(day.stage.plans), 8) }, reviewLine],
};

testDefects([
  {
    name: 'goes on asking for a request that was made',
    stressesEdits: true,
    scenario: { steps: [{ run: approveEditedPage }, editApprovedPage, requestAgainInSlack] },
    sign: /done: .* still asks \w+ to request approval/,
    change: { calls: pretended(/chat\.update$/, /Sent for approval/) },
  },
  {
    name: 'leaves an outdated approval headed Approved',
    stressesEdits: true,
    scenario: { steps: [{ run: approveEditedPage }, editApprovedPage] },
    sign: /headings: .* reads "Approved" to \w+, and does not count/,
    change: { calls: pretended(/chat\.update$/, /Approval outdated/) },
  },
  {
    name: 'leaves an undone outcome headed Approved',
    often: [start, approveInARow, undoOutcome],
    replan: (plan) => ({ ...plan, terms: { ...plan.terms, undoMinutes: 30 } }),
    sign: /headings: .* reads "Approved" to \w+, and (is pending|that outcome was undone)/,
    change: { calls: pretended(/chat\.update$/, /Undone: /) },
  },
  {
    name: 'never updates a list',
    scenario: REVIEW_IN_LIST,
    replan: askingInSlack,
    sign: /list to \w+: the line of .* is open, and its reader has nothing to decide/,
    change: { calls: pretended(/chat\.update$/, /"line \d/) },
  },
  {
    name: 'tells no one that an approver wasn’t reached',
    often: [start],
    replan: askingByEmail,
    sign: /failures: \w+ wasn’t reached by \S+, and no one was told/,
    change: { calls: pretended(/chat\.postMessage$/, /Request not delivered/) },
  },
  {
    name: 'repeats a post after internal_error',
    stressesMessages: true,
    often: [start],
    sign: /messages on \w+ to|stands in Slack \d times/,
    change: {
      async calls(call) {
        const answer = await call.send();
        const isUnknown = /chat\.postMessage$/.test(call.where) && /internal_error/.test(await answer.clone().text());
        return isUnknown ? call.send() : answer;
      },
    },
  },
  {
    name: 'sends a request to Slack again after an outage',
    stressesMessages: true,
    often: [sendToSlack],
    replan: askingInSlack,
    sign: /send to Slack: \S+ is in Slack \d times/,
    change: ({ adminResolver }) => tampered({ adminResolver }, forgetting('"posted":{', '"forgotten":{')),
  },
  {
    name: 'shows details and notes to people who may not see the subject',
    stressesMessages: true,
    often: [start, hideFromBen, requestChanges],
    replan: askingInSlack,
    sign: /details: \w+, who may not see it, gets/,
    change: { calls: showAllWorkItems },
  },
  {
    name: 'shows comments in channels although the site forbids it',
    stressesMessages: true,
    often: [commentInChannel],
    sign: /comments: \w+ gets a comment, which the site forbids/,
    change: { calls: forgetting('"commentsInChannels":false', '"commentsInChannels":true') },
  },
  {
    name: 'sends content to Slack although the site has Titles only',
    stressesMessages: true,
    sign: /titles only: Slack gets/,
    change: { calls: forgetting('"titlesOnly":true', '"titlesOnly":false') },
  },
]);
