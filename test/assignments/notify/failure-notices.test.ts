import { expect, it } from 'vitest';
import { planFailureNotices } from '../../../src/assignments/notify/planning/failure-notices';
import { toAccountId } from '../../../src/base/shared/brand';
import { notification } from '../../support/builders';

const routing = (lead: string, ...standIns: string[]) => ({
  lead: toAccountId(lead),
  standIns: standIns.length === 0 ? undefined : standIns.map(toAccountId),
});

it.each([
  ['the lead, if a member wasn’t reached', [routing('lea')], ['lea']],
  ['the stand-in of an absent lead', [routing('lea', 'bert')], ['bert']],
  ['the other stand-ins, if one wasn’t reached', [routing('lea', 'ana', 'bert')], ['bert']],
  ['the absent lead, if the only stand-in wasn’t reached', [routing('lea', 'ana')], ['lea']],
  ['each lead of a bundle once', [routing('lea', 'ana'), routing('lea'), routing('max'), undefined], ['lea', 'max']],
])('notifies %s', (_who, routings, told) => {
  const progress = { status: 'dead', reason: 'reader-without-access' } as const;
  const failed = notification({ recipient: toAccountId('ana'), asks: true, progress });

  expect(planFailureNotices(routings, failed).map(({ recipient }) => recipient)).toEqual(told);
});
