import { decideWithoutAccess } from './actions/access';
import { editConditions } from './actions/facts';
import { approveInARow, clickStale, decideInForm, editApproved, waitForDeadline } from './actions/outcomes';
import { start } from './actions/panel';
import { click } from './actions/slack';
import { AMOUNT } from './cast';
import { dropped, forgetting, misread, pretended, showAllWorkItems, tampered } from './defects';
import { testDefects } from './guarding';
import type { Plan, PlannedStep } from './plan';
import { WHEN_LARGE } from './plans';

const WORK_ITEM = /\/rest\/api\/3\/issue\//;
const missesEdits = misread(WORK_ITEM, /Version \d of /g, '');
const missesAmounts = misread(WORK_ITEM, new RegExp(`"${AMOUNT.id}":\\d+`, 'g'), `"${AMOUNT.id}":${AMOUNT.first}`);

const MANAGER: PlannedStep = {
  name: 'first',
  together: false,
  asks: { type: 'user', people: ['ben', 'cleo'] },
  quorum: { type: 'any' },
  allow: { requestChanges: false, abstain: false },
  comment: 'never',
  exclude: [],
};

/** Turns the plan into a purchase: one decision approves a small amount and adds a label. */
const asPurchase = (plan: Plan): Plan => ({
  ...plan,
  steps: plan.place.kind === 'page' ? [MANAGER] : [MANAGER, { ...MANAGER, name: 'second', when: WHEN_LARGE }],
  terms: { ...plan.terms, undoMinutes: 0, onChange: 'mark', effects: true },
});

testDefects([
  {
    name: 'accepts decisions from people who cannot open the subject',
    often: [start, decideWithoutAccess],
    sign: /Entitled: .* without access/,
    change: { calls: showAllWorkItems },
  },
  {
    name: 'applies a click on a stale message',
    often: [start, clickStale],
    sign: /Seen: .* on content that they were not shown/,
    change: { calls: missesEdits },
  },
  {
    name: 'keeps using the first amount it read',
    often: [start, editConditions, approveInARow],
    replan: asPurchase,
    sign: /Complete: .* is approved without its \w+ step/,
    change: { calls: missesAmounts },
  },
  {
    name: 'treats a request that was never posted as delivered',
    often: [waitForDeadline],
    sign: /Asked: .* who were not reached/,
    change: { calls: pretended(/chat\.postMessage$/, /./) },
  },
  {
    name: 'takes back a decision that it has shown',
    often: [start, approveInARow],
    sign: /Final: .* showed a decision/,
    change: ({ runRelay }) => tampered({ runRelay }, forgetting('"decision":{', '"forgotten":{')),
  },
  {
    name: 'opens the gate for content that has changed',
    often: [start, approveInARow, editApproved],
    replan: asPurchase,
    sign: /Current: .* opens the gate/,
    change: ({ approvalGate }) => tampered({ approvalGate }, missesEdits),
  },
  {
    name: 'leaves its label on an outdated approval',
    often: [start, approveInARow, editApproved],
    replan: asPurchase,
    sign: /Current: .* keeps its label/,
    change: { calls: dropped(WORK_ITEM, /"remove"/) },
  },
  {
    name: 'loses a click that it has stored',
    often: [start, click],
    sign: /Answered: .* neither applied nor refused/,
    change: { calls: forgetting('"submitted":[', '"forgotten":[') },
  },
  {
    name: 'does not return the comment of a refused decision',
    often: [start, decideInForm],
    sign: /Answered: .* is lost/,
    change: { calls: pretended(/(chat\.postMessage|views\.update)$/, /Remark \d+/) },
  },
]);
