import assert from 'node:assert/strict';
import { openApi } from '../../../support/api-client';
import { nameOf } from '../../../support/help-desk';
import { PEOPLE } from '../../../support/story';
import { ROUTED_SPACES } from '../site';
import type { Trial } from '../trial';
import { GROUPS, PAGES, STAFF } from '../world';
import { assertAllAsked, stepAsking } from './checks';

const HUNDRED = GROUPS[5].members;
const ADDRESSES = HUNDRED.map((id) => `${nameOf(id)}@lighthouse.example`);
const PAGE = { kind: 'page', id: PAGES[250].id };

const LISTS = [
  'approvals',
  'approvals?state=open&order=newest',
  'approvals?state=open&q=Handbook 7',
  `approvals?state=open&approver=${PEOPLE.ben.accountId}`,
  'approvals?state=open&space=confluence:WIKI3',
  `approvals?page=${PAGES[0].id}`,
  'definitions',
  'pools',
  'assignments?list=offered',
];

/** The routes of the web API. */
export const WEB_API_TRIALS: readonly Trial[] = [
  {
    name: 'the lists of the web API',
    covers: ['GET /v1/approvals', 'GET /v1/definitions', 'GET /v1/pools', 'GET /v1/assignments'],
    async play(site) {
      const api = await openApi(site);
      for (const list of LISTS) assert.equal((await api.get(`/v1/${list}`)).outcome, '200', list);
    },
  },
  {
    name: 'a direct request to 100 addresses through the web API',
    covers: ['POST /v1/direct-requests'],
    async play(site) {
      const api = await openApi(site);
      assert.equal((await api.post('/v1/direct-requests', { subject: PAGE, approvers: ADDRESSES })).error, undefined);
      await site.settle(4);
      assertAllAsked(site, HUNDRED);
    },
  },
  {
    name: 'an approval by 100 people that a script starts and manages',
    covers: [
      'POST /v1/approvals',
      'GET /v1/approvals/{id}',
      ...['remind', 'reassign', 'restart', 'cancel'].map((action) => `POST /v1/approvals/{id}/${action}`),
    ],
    async play(site) {
      const api = await openApi(site);
      await site.define('Everyone', [stepAsking([], { asks: { type: 'chosen' } })]);
      // The person who takes over a place is the hundredth.
      const start = { definition: 'Everyone', subject: PAGE, chosen: [{ step: 0, people: ADDRESSES.slice(0, 99) }] };
      const { approval, error } = await api.post('/v1/approvals', start);
      assert.equal(error, undefined);
      await site.sandbox.drain();
      const path = `/v1/approvals/${approval.approval}`;
      assert.equal((await api.get(path)).error, undefined);
      assert.equal((await api.post(`${path}/remind`, {})).error, undefined);
      assert.equal(
        (await api.post(`${path}/reassign`, { from: HUNDRED[0], to: STAFF[1], reason: 'Moved' })).error,
        undefined,
      );
      const restarted = await api.post(`${path}/restart`, {});
      assert.equal((await api.post(`/v1/approvals/${restarted.approval.approval}/cancel`, {})).error, undefined);
    },
  },
  {
    name: 'work that a script routes to a pool of 180',
    covers: ['POST /v1/assignments'],
    async prepare({ sandbox, createItem }) {
      sandbox.faults.add([{ at: 'event:*', kind: 'lost' }]);
      await createItem(STAFF[0], { project: { key: ROUTED_SPACES[0].key }, summary: 'Unreported' });
    },
    async play(site) {
      const { key: workItem } = site.sandbox.jira.workItems().find(({ summary }) => summary === 'Unreported') ?? {};
      assert.equal((await (await openApi(site)).post('/v1/assignments', { workItem })).error, undefined);
    },
  },
];
