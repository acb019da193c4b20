import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { createActions } from '../../../src/approvals/web-api/actions';
import { toApprovalId } from '../../../src/base/shared/brand';
import { ADA, BEN, CLEO, page, RITA } from '../../support/builders';
import { givenApi } from './given-api';

async function given({ isAdmin = false, blind = false } = {}) {
  const api = await givenApi();
  const read = blind ? async () => undefined : api.read;
  let rule = 0;
  const actionsNow = () => {
    rule += 1;
    return createActions({
      operations: api.operations,
      read,
      isAdmin: async () => isAdmin,
      correlation: `rule-${rule}`,
    });
  };
  return { ...api, actions: actionsNow(), actionsNow };
}

const INPUTS = { definition: 'Release', workItemKey: 'OPS-1', pageId: '', requester: null };
const idIn = (answer: object): string => ('approvalId' in answer ? String(answer.approvalId) : '');

it('starts an approval as the person whose connection the rule uses', async () => {
  const { actions, approvals } = await given();

  const answer = await actions.start(INPUTS, RITA);

  expect(answer).toEqual({
    approvalId: expect.stringMatching(/^apr-/),
    state: 'pending',
    definition: 'Release',
    holds: false,
    verdict: 'pending',
    outdated: false,
    changed: false,
    byRule: false,
  });
  expect(await approvals.load(toApprovalId(idIn(answer)))).toMatchObject({
    state: { requester: RITA, id: idIn(answer) },
  });
});

it('starts one approval per run or request ID', async () => {
  const { actionsNow } = await given();
  const runs = [INPUTS, INPUTS, { ...INPUTS, requestId: '17' }, { ...INPUTS, requestId: 17 }];

  const ids: string[] = [];
  for (const inputs of runs) ids.push(idIn(await actionsNow().start(inputs, RITA)));

  expect(new Set(ids).size).toBe(3);
  expect(ids[3]).toBe(ids[2]);
});

it.each([
  ['empty inputs', {}, 'definition'],
  ['an unknown definition', { ...INPUTS, definition: 'None' }, 'There is no approval definition'],
  ['another person as the requester', { ...INPUTS, requester: BEN }, 'Only an admin'],
  ['an input of the wrong type', { ...INPUTS, definition: {} }, 'cannot be read'],
  ['no inputs', undefined, 'cannot be read'],
])('stops the rule with an error when given %s', async (_what, inputs, words) => {
  const { actions, store } = await given();

  expect(await actions.start(inputs, RITA)).toEqual({ errors: [{ message: expect.stringContaining(words) }] });
  expect(store.all('approval').size).toBe(0);
});

it('lets an administrator start an approval for another person', async () => {
  const { actions } = await given({ isAdmin: true });

  expect(await actions.start({ ...INPUTS, requester: BEN }, RITA)).toMatchObject({ state: 'pending' });
});

it('refuses a call that has no acting user', async () => {
  const { actions } = await given();

  expect(await actions.start(INPUTS, undefined)).toMatchObject({ errors: [{}] });
});

it('lets only the requester or an administrator cancel', async () => {
  const { actions } = await given();
  const approvalId = idIn(await actions.start(INPUTS, RITA));

  expect(await actions.cancel({ approvalId }, BEN)).toMatchObject({
    errors: [{ message: expect.stringContaining('Only the requester') }],
  });
  expect(await actions.cancel({ approvalId }, RITA)).toMatchObject({ state: 'cancelled' });
});

it('hides approvals that the person may not see', async () => {
  const { started, operations, callerOf, actions } = await given({ blind: true });
  const approvalId = await started();

  const hidden = { errors: [{ message: 'There is no such approval.' }] };
  expect(await actions.read({ approvalId }, CLEO)).toEqual(hidden);
  expect(await actions.cancel({ approvalId }, RITA)).toEqual(hidden);
  expect(await operations.readFrom({ approval: approvalId }, callerOf(ADA))).toMatchObject({ ok: true });
});

it('reads the newest running approval', async () => {
  const { actionsNow, actions } = await given();
  const [old, young] = [await actionsNow().start(INPUTS, RITA), await actionsNow().start(INPUTS, RITA)];
  await actions.cancel({ approvalId: idIn(young) }, RITA);

  expect(await actions.read({ workItemKey: 'OPS-1' }, ADA)).toMatchObject({ approvalId: idIn(old), state: 'pending' });
  expect(await actions.read({ workItemKey: 'OPS-1', definition: 'release' }, ADA)).toMatchObject({
    approvalId: idIn(old),
  });
  expect(await actions.read({ approvalId: idIn(young) }, ADA)).toMatchObject({ state: 'cancelled' });
  expect(await actions.read({ workItemKey: 'OPS-1', definition: 'Other' }, ADA)).toMatchObject({ errors: [{}] });
  expect(await actions.read({ pageId: page().id }, ADA)).toMatchObject({ errors: [{}] });
});

it('returns an error instead of throwing for arbitrary inputs', async () => {
  const { actions } = await given();

  await fc.assert(
    fc.property(fc.anything(), fc.constantFrom('start', 'cancel', 'read'), async (inputs, name) => {
      expect(await actions[name as 'start'](inputs, RITA)).toMatchObject({ errors: [{}] });
    }),
  );
});
