import { expect, it } from 'vitest';
import { extendDeadlines } from '../../../../src/approvals/core/deadlines/extend';
import { type Readers, timeToObject } from '../../../../src/approvals/core/deadlines/time-to-object';
import { startRun } from '../../../../src/approvals/core/run';
import type { PersonId } from '../../../../src/base/shared/brand';
import type { DelegationRule } from '../../../../src/site/people/core/delegation';
import {
  ADA,
  BEN,
  CLEO,
  changePolicy,
  deadline,
  decision,
  definition,
  MINUTE_MS,
  step,
  terms,
} from '../../../support/builders';
import { delegate, TICK, withdrawal } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { oneApproval } from '../../../support/one-approval';

const minute = (minutes: number) => START + minutes * MINUTE_MS;
const away = (from: number, until: number, more: Partial<DelegationRule> = {}): DelegationRule => ({
  id: 'dlg-1',
  person: ADA,
  from: minute(from),
  until: minute(until),
  definitions: 'all',
  to: [],
  createdAt: START,
  createdBy: ADA,
  ...more,
});
const reader = (arrived: number | undefined, ...rules: DelegationRule[]) => ({
  arrivedAt: arrived === undefined ? undefined : minute(arrived),
  rules,
});

/** Ada and Ben have 100 minutes. */
const asked = (people: Parameters<ReturnType<typeof oneApproval>['lookUp']>[0] = [ADA, BEN]) => {
  const steps = [step({ deadline: deadline({ dueInMinutes: 100, onExpiry: 'approve' }) })];
  return oneApproval(definition({ steps, terms: terms({ changes: changePolicy({ onChange: 'mark' }) }) })).lookUp(
    people,
  );
};
const sharesOf = (story: Awaited<ReturnType<typeof asked>>, readers: Record<PersonId, ReturnType<Readers['get']>>) =>
  Object.fromEntries(timeToObject(story.approval(), 0, new Map(Object.entries(readers)) as unknown as Readers));

it.each([
  ['the whole round', reader(0), 1],
  ['the time after the request arrived', reader(98), 0.02],
  ['nothing if the request didn’t arrive', reader(undefined), undefined],
  ['nothing if it arrived at the deadline', reader(100), undefined],
  ['no time away', reader(0, away(-50, 20), away(10, 30), away(90, 900)), 0.6],
  ['the time away from only one pool', reader(0, away(0, 100, { pools: ['desk'] })), 1],
])('counts %s', async (_name, ada, share) => {
  expect(sharesOf(await asked(), { [ADA]: ada })[ADA]).toBe(share);
});

it.each([
  ['adds to the approver’s', reader(40), 1],
  ['ends with their own absence', reader(40, away(50, 100)), 0.7],
  ['doesn’t count without a request', reader(undefined), 0.6],
])('a delegate’s time %s', async (_name, cleo, share) => {
  const story = await asked([[ADA, delegate(CLEO, minute(80))], BEN]);

  expect(sharesOf(story, { [ADA]: reader(0, away(40, 80, { to: [CLEO] })), [CLEO]: cleo })[ADA]).toBe(share);
});

it.each([
  ['leaves the deadline where it is', { since: minute(0), until: minute(20) }, 55, 0.45],
  ['moves the deadline by less than its length', { since: minute(0), until: minute(60) }, 90, 0.45],
  ['moves the deadline by more than its length', { since: minute(90), until: minute(100) }, 0, 1],
])(
  'measures the time to object against at least the planned duration after a pause that %s',
  async (_name, pause, arrived, share) => {
    const story = await asked();
    if (pause.since > minute(50)) story.at(50).do(TICK);
    const { approval } = extendDeadlines(startRun({ state: story.approval(), sequence: 9 }, START), pause);

    expect(timeToObject(approval, 0, new Map([[ADA, reader(arrived)]])).get(ADA)).toBe(share);
  },
);

it('credits a delegate’s time to only one approver, and never to an approver who has lost access', async () => {
  const story = await asked([
    [ADA, delegate(CLEO)],
    [BEN, delegate(CLEO)],
  ]);
  const absent = reader(0, away(0, 100, { to: [CLEO] }));

  expect(sharesOf(story, { [ADA]: absent, [BEN]: absent, [CLEO]: reader(0) })).toEqual({ [ADA]: 1, [BEN]: 0 });
  expect(sharesOf(story, { [CLEO]: reader(0) })).toEqual({});
});

it('excludes every period during which the approval was outdated', async () => {
  const story = await asked();
  for (let at = 0; at < 60; at += 5)
    story
      .at(at)
      .edit('Pay 50,000.')
      .at(at + 5)
      .edit('On Monday.');

  expect(sharesOf(story, { [ADA]: reader(0) })[ADA]).toBe(0.4);
});

it('excludes the time when Baton couldn’t read the subject', async () => {
  const story = (await asked()).at(10).do({ type: 'note-access', isReadable: false }).at(90).read();

  expect(sharesOf(story, { [ADA]: reader(0) })[ADA]).toBe(0.2);
});

it('doesn’t count time toward the round while the step is returned', async () => {
  const story = (await asked())
    .at(50)
    .do(TICK)
    .at(90)
    .do(decision(BEN, 'request-changes', 'More.'))
    .at(5_000)
    .do(withdrawal(BEN));

  expect(sharesOf(story, { [ADA]: reader(0), [BEN]: reader(80) })).toEqual({ [ADA]: 1, [BEN]: 0.2 });
});
