import { expect, it } from 'vitest';
import { chooseTransition } from '../../../../src/site/subjects/core/writes/transitions';

const DONE = { id: '2', name: 'Done' };
const toDone = (name: string, isAvailable?: boolean) => ({ name, to: DONE, isAvailable });
const SEND_BACK = { name: 'Send back', to: { id: '1', name: 'To do' } };
const MOVE = { type: 'transition', to: 'Done' } as const;

it.each([
  ['the only way', [SEND_BACK, toDone('Finish')], {}, 'Finish'],
  [
    'the way that is named after its status, beside a hidden one',
    [toDone('Abandon', false), toDone('Done')],
    {},
    'Done',
  ],
  [
    'a way that the action names, whatever it is called',
    [toDone('Finish', false), toDone('Abandon')],
    { via: 'Abandon' },
    'Abandon',
  ],
  ['the way that is named after its status', [toDone('Abandon'), toDone('done ')], {}, 'done '],
  ['the way that the action names', [toDone('Done'), toDone('Sign off')], { via: 'sign\u00a0OFF' }, 'Sign off'],
  ['a way to a status that was renamed', [toDone('Abandon'), toDone('Done')], { to: 'Fertig', ids: ['2'] }, 'Done'],
  ['a way to the status, and not one without a status', [{ name: 'Done' }, toDone('Finish')], {}, 'Finish'],
])('takes %s', (_what, all, action, name) => {
  expect(chooseTransition(all, { ...MOVE, ...action }, 'approved')).toMatchObject({ ok: true, value: { name } });
});

it.each([
  ['no-such-transition', [SEND_BACK], {}, []],
  ['no-such-via', [SEND_BACK, toDone('Finish')], { via: 'Send back' }, ['Finish']],
  ['transition-hidden', [toDone('Finish', false)], {}, ['Finish']],
  ['transition-hidden', [toDone('Finish', false), toDone('Abandon')], { via: 'Finish' }, ['Finish']],
  [
    'several-transitions',
    [toDone('Abandon'), toDone('Finish'), toDone('Done', false)],
    {},
    ['Abandon', 'Finish', 'Done'],
  ],
  ['several-transitions', [toDone('Finish', false), toDone('Archive')], {}, ['Finish', 'Archive']],
  ['several-transitions', [toDone('Finish'), toDone('Finish')], { via: 'Finish' }, ['Finish', 'Finish']],
])('takes none, because of %s, among %j', (obstacle, all, action, names) => {
  expect(chooseTransition(all, { ...MOVE, ...action }, 'approved')).toMatchObject({
    error: { obstacle, among: names.map((name) => ({ name })) },
  });
});

it.each([
  ...[
    'Won’t Do',
    "WON'T FIX",
    'Close as duplicate',
    'Not approved',
    'Cancel request',
    'Ablehnen',
    'Rejeté',
    'Não fazer',
  ].map((name) => [name, 'approved', 'rejected'] as const),
  ...['Approve', 'Sign off', 'Approve cancellation', 'Genehmigen'].map(
    (name) => [name, 'rejected', 'approved'] as const,
  ),
])('doesn’t take “%s” if the outcome is %s, even as the only way', (name, contradicted, fitting) => {
  expect(chooseTransition([toDone(name)], MOVE, contradicted)).toMatchObject({
    error: { obstacle: 'transition-contradicts', among: [{ name }] },
  });
  expect(chooseTransition([toDone(name)], MOVE, fitting).ok).toBe(true);
});

it.each([
  ['Won’t Do', 'Won’t Do'],
  ['Cancel', 'Cancelled'],
  ['Approve', 'Approved'],
  ['Finish', 'Done'],
  ['Back to approval', 'Waiting'],
  ['Notify finance', 'Ordered'],
])('takes “%s” as the only way to %s after either outcome', (name, status) => {
  const choose = (outcome: 'approved' | 'rejected') =>
    chooseTransition([{ name, to: { name: status } }], { ...MOVE, to: status }, outcome).ok;

  expect([choose('approved'), choose('rejected')]).toEqual([true, true]);
});

it('takes one of several ways after a rejection only if the action names it', () => {
  const all = [toDone('Done'), toDone('Won’t Do')];

  expect(chooseTransition(all, MOVE, 'rejected')).toMatchObject({ error: { obstacle: 'several-transitions' } });
  expect(chooseTransition(all, { ...MOVE, via: 'Done' }, 'rejected')).toMatchObject({ value: { name: 'Done' } });
});
