import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { accountId } from '../../../sandbox/world/world';
import { type Checkout, openCheckout } from '../../support/checkout';
import { wordsOf } from '../../support/slack-reading';
import { LOS_ANGELES, officeHoursIn, spreadWorld } from '../../support/spread-team';
import { accepted, step } from '../../support/story';

const [TOM, SAM, DEV] = [accountId('tom'), accountId('sam'), accountId('dev')];
const BERLIN = 'Europe/Berlin';
const WEDNESDAY = Date.parse('2026-10-14T00:00-07:00');
const FROM_BERLIN = { definitions: 'all', to: [], timeZone: BERLIN };

/** It is Monday, October 12, at noon in Berlin. */
let story: Checkout;
beforeEach(async () => {
  story = await openCheckout({ world: spreadWorld });
});
afterEach(() => story.sandbox.close());

const member = async (person: string) =>
  accepted(await story.call('ada', 'pools/get', { id: story.pool })).members.find(({ id }) => id === person);
const absencesOf = async (name: string) => accepted(await story.call(name, 'delegations/list'));
const setAway = (by: string, backOn: string, person = TOM) =>
  story.call(by, 'pools/set-away', { id: story.pool, person, backOn });
const saveAsAdmin = (input: object, person = TOM) =>
  story.admin('person/save-absence', { accountId: person, ...input });

describe('a day that is entered for a person', () => {
  it.each<[string, () => Promise<unknown>]>([
    [
      'a lead on the pool’s page',
      () => story.editPool({ lead: accountId('lena') }).then(() => setAway('lena', '2026-10-14')),
    ],
    ['an admin on the pool’s page', () => setAway('ada', '2026-10-14')],
    ['an admin under People', () => saveAsAdmin({ ...FROM_BERLIN, lastDay: '2026-10-13' })],
    ['the person', () => story.call('tom', 'delegations/save', { ...FROM_BERLIN, lastDay: '2026-10-13' })],
  ])('is their day, if %s enters it from Berlin', async (_, enter) => {
    await enter();

    expect(await member(TOM)).toMatchObject({ status: 'away', backAt: WEDNESDAY, timeZone: LOS_ANGELES });
    story.sandbox.clock.advance(Date.parse('2026-10-13T15:30-07:00') - story.sandbox.clock.now());
    expect(await member(TOM)).toMatchObject({ status: 'away' });
  });

  it('begins and ends at their midnight when the clocks change in between', async () => {
    await saveAsAdmin({ ...FROM_BERLIN, firstDay: '2026-10-26', lastDay: '2026-11-01' });

    expect(await absencesOf('tom')).toMatchObject([
      { from: Date.parse('2026-10-26T00:00-07:00'), until: Date.parse('2026-11-02T00:00-08:00') },
    ]);
  });

  it('counts in the form’s zone, or the pool’s, if their own is unknown', async () => {
    await story.editPool({ people: [{ id: DEV }], hours: officeHoursIn('Asia/Tokyo') });
    await setAway('ada', '2026-10-14', DEV);
    await saveAsAdmin({ ...FROM_BERLIN, firstDay: '2026-10-20', lastDay: '2026-10-20' }, DEV);

    expect((await absencesOf('dev')).map(({ until }) => until)).toEqual(
      ['2026-10-14T00:00+09:00', '2026-10-21T00:00+02:00'].map(Date.parse),
    );
  });

  it('stays where it is when it is saved again, even after the person has moved', async () => {
    const days = { firstDay: '2026-10-12', lastDay: '2026-10-13' };
    const saved = accepted(await saveAsAdmin({ ...FROM_BERLIN, ...days }));
    await story.call('tom', 'quiet-hours/save', { from: '03:00', to: '04:00', timeZone: 'Asia/Tokyo' });
    await story.settle(5);

    expect(accepted(await saveAsAdmin({ ...FROM_BERLIN, ...days, id: saved[0]?.id }))).toEqual(saved);
  });

  it.each(['2026-10-12', '2026-02-30', '0000-01-01', '9999-12-31', 'soon'])(
    'refuses %s as a first day back',
    async (day) => {
      expect(await setAway('ada', day)).toMatchObject({ ok: false, field: 'backOn' });
    },
  );

  it('reads as the same day for a requester in another zone', async () => {
    await story.own('quiet-hours/save', 'ben', { from: '03:00', to: '04:00', timeZone: 'Asia/Tokyo' });
    await story.define('Ben alone', [step(['ben'])]);
    await story.own('delegations/save', 'ben', { ...FROM_BERLIN, lastDay: '2026-10-20' });
    await story.start('Ben alone');
    await story.settle(2);
    await story.openHome('ben');

    expect(story.slackOf('ada').join()).toContain('Not available, back on Oct 21, 2026.');
    expect(wordsOf(story.home('ben'))).toContain('First day back: Wed, Oct 21.');
  });
});

it('says when each member who is off hours is back, after any absence', async () => {
  const people = [
    { id: TOM, hours: officeHoursIn(LOS_ANGELES) },
    { id: accountId('ines'), hours: officeHoursIn('Asia/Tokyo') },
    { id: SAM },
  ];
  accepted(await story.editPool({ people, hours: officeHoursIn('America/New_York') }));
  expect(await member(TOM)).toMatchObject({ status: 'off-shift', backAt: Date.parse('2026-10-12T09:00-07:00') });

  await saveAsAdmin({ ...FROM_BERLIN, firstDay: '2026-10-13', lastDay: '2026-10-14' }, accountId('ines'));
  expect(await member(accountId('ines'))).toMatchObject({ backAt: Date.parse('2026-10-15T09:00+09:00') });
  const asColleague = accepted(await story.call('sam', 'pools/get', { id: story.pool }));
  expect(asColleague.members.flatMap(({ backAt }) => backAt ?? [])).toEqual([]);
});
