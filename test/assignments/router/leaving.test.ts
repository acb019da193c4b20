import { describe, expect, it } from 'vitest';
import type { Answer, PoolView } from '../../../src/app/contract';
import { confirming } from '../../support/confirming';
import { account, berlin, SUPPORT_GROUP } from '../../support/help-desk';
import { utcDay } from '../../support/spread-team';
import { accepted } from '../../support/story';
import { ANA, BERT, CHLOE } from './given-desk';
import { DEV, FINN, givenNight, HIGHEST, MONDAY, type Night } from './given-night';

const named = (...ids: readonly string[]) => ({ people: ids.map((id) => ({ id })) });
const WITHOUT_ANA = named(BERT, CHLOE);
const NO_BACKUP = 'Where no backup steps in, nobody is on call, and the lead is asked about urgent work.';

const effectsIn = (answer: Answer<unknown>) => (answer.ok ? undefined : answer.effects);

async function save(night: Night, id: string, changes: object, more: object = {}) {
  const { version, draft } = accepted(await night.story.admin('pools/get', { id }));
  return night.call<PoolView>('lea', 'pools/save', { id, version, pool: { ...draft, ...changes }, ...more });
}

const removeAna = async (night: Night) =>
  accepted(await confirming((shown) => save(night, night.incidents, WITHOUT_ANA, shown)));

async function held(night: Night, by: string, fields: object = {}): Promise<string> {
  const id = await night.report(fields);
  accepted(await night.act(id, by, { type: 'accept' }));
  return id;
}

describe('removing the person on call', () => {
  it('says what it will do, changes nothing until that is confirmed, and then does it', async () => {
    const night = await givenNight();
    const [unstarted, started] = [await held(night, 'ana', HIGHEST), await held(night, 'ana', HIGHEST)];
    await night.after(night.story.move(night.state(started).item.key, ANA, '11'));
    const offered = await night.report(HIGHEST);

    const confirmed = effectsIn(await night.after(save(night, night.incidents, WITHOUT_ANA)));
    expect(confirmed).toEqual([
      'Baton takes 1 unstarted work item back from Ana, and routes it again. Jira keeps its assignee until someone else has it.',
      'That includes 1 urgent work item, which can wake someone, like a new one.',
      '1 started work item stays with Ana, and the lead is asked who continues.',
      '1 open offer to Ana ends, and Baton looks for someone else.',
      'Ana is on call now.',
      'Ana has 2 on-call shifts in the next four weeks. Until you change the schedule, their shifts count as those of someone who is away.',
      NO_BACKUP,
    ]);
    expect([night.state(unstarted).holder?.id, night.asked(offered)]).toEqual([ANA, 'ana']);

    accepted(await save(night, night.incidents, WITHOUT_ANA, { confirmed }));
    await night.sandbox.travel(60_000);
    expect(
      [unstarted, started, offered].map((id) => [night.state(id).holder?.id, night.state(id).escalation?.to]),
    ).toEqual([
      [undefined, account('lea')],
      [ANA, account('lea')],
      [undefined, account('lea')],
    ]);
  });

  it('pages the lead at once for the work that it takes back, and then the rest of the rotation', async () => {
    const night = await givenNight();
    await held(night, 'ana', HIGHEST);

    expect(await night.messagesOf(() => removeAna(night), 1)).toHaveProperty('lea');
    expect(await night.messagesOf(() => undefined, 11)).toHaveProperty('bert');
  });

  it('pages for new work in the emptied shift as it does while that person is away', async () => {
    const [left, away] = [await givenNight(), await givenNight()];
    await left.after(removeAna(left));
    const absence = { id: away.incidents, person: ANA, backOn: utcDay(berlin(MONDAY + 1, '12:00')) };
    accepted(await away.after(away.call('lea', 'pools/set-away', absence)));
    const pagedIn = (night: Night) => night.messagesOf(() => night.report(HIGHEST), 25);

    const paged = await pagedIn(left);
    expect(Object.keys(paged)).toEqual(['bert', 'chloe', 'lea']);
    expect(paged).toEqual(await pagedIn(away));
  });

  it('asks again if the effects have changed since they were shown', async () => {
    const night = await givenNight();
    const confirmed = effectsIn(await save(night, night.incidents, WITHOUT_ANA));
    await held(night, 'ana', HIGHEST);

    expect(await save(night, night.incidents, WITHOUT_ANA, { confirmed })).toMatchObject({
      error: expect.stringContaining('have changed'),
      effects: expect.arrayContaining([expect.stringContaining('1 unstarted work item')]),
    });
  });

  it('doesn’t warn of a gap where a backup steps in', async () => {
    const night = await givenNight();
    const layers = [ANA, BERT].map((id) => ({ people: [id], start: '2026-12-16', handOver: '09:00' }));
    const rotation = { timeZone: 'Europe/Berlin', layers };
    accepted(await night.story.admin('schedule/save', { poolId: night.incidents, rotation }));

    expect(effectsIn(await save(night, night.incidents, WITHOUT_ANA))).toEqual([
      'Ana is on call now.',
      expect.stringContaining('Ana has 1 on-call shift'),
    ]);
  });

  it('wakes no one in an import, whose preview says that urgent work stays', async () => {
    const night = await givenNight();
    const id = await held(night, 'ana', HIGHEST);
    const { items } = JSON.parse(accepted(await night.story.admin('site/export')).json);
    const exported = items.find(({ kind, name }: Record<string, string>) => kind === 'pool' && name === 'Incidents');
    const item = { ...exported, value: { ...exported.value, ...WITHOUT_ANA } };

    expect(accepted(await night.story.admin('site/preview', { item })).notes).toContain(
      '1 urgent work item stays with Ana, because an import wakes no one.',
    );
    expect(await night.messagesOf(() => night.story.admin('site/import', { item }), 30)).toEqual({ lea: 1 });
    expect(night.told('lea').at(-1)).toMatch(/gap|nobody is on call/i);
    expect(accepted(await night.story.admin('pools/get', { id: night.incidents })).size).toBe(2);
    expect(night.state(id).holder?.id).toBe(ANA);
  });
});

describe('other changes of a pool', () => {
  const BY_DAY = { at: berlin(MONDAY, '10:00') };
  const takenFrom = (name: string) => [
    `Baton takes 1 unstarted work item back from ${name}, and routes it again. Jira keeps its assignee until someone else has it.`,
  ];

  it('need no confirmation if those who leave have no work from the pool, and no shifts', async () => {
    const night = await givenNight(BY_DAY);
    await held(night, 'finn');
    await night.report({ assignee: { accountId: DEV } });

    expect(await save(night, night.support, named(FINN))).toMatchObject({ ok: true });
  });

  it('count the work of those who leave with a group', async () => {
    const night = await givenNight({ ...BY_DAY, support: { ...named(DEV), groups: [SUPPORT_GROUP] } });
    await held(night, 'ana');

    expect(effectsIn(await save(night, night.support, { groups: [] }))).toEqual(takenFrom('Ana'));
  });

  it.each<[string, (night: Night) => Promise<Answer<unknown>>]>([
    ['a save', (night) => save(night, night.support, named(DEV))],
    [
      'Replace everywhere',
      (night) => {
        const places = [{ kind: 'pool', id: night.support }];
        return night.story.admin('replacement/start', {
          person: ANA,
          to: DEV,
          places,
          reason: 'Moves',
          requestId: 'request-1',
        });
      },
    ],
  ])('keep the settings of a member whose name %s removes, but who stays through a group', async (_, removeName) => {
    const ana = { id: ANA, skills: ['Finnish'], capacity: 4, sharePercent: 50 };
    const night = await givenNight({ support: { people: [ana, { id: DEV }], groups: [SUPPORT_GROUP] } });
    accepted(await night.after(removeName(night)));

    const { draft } = accepted(await night.story.admin('pools/get', { id: night.support }));
    expect(draft?.people).toContainEqual({ ...ana, viaGroup: true });
  });

  it('are announced by Replace everywhere', async () => {
    const night = await givenNight(BY_DAY);
    await held(night, 'finn');
    const handover = { person: FINN, to: CHLOE, places: [{ kind: 'pool', id: night.support }] };

    expect(accepted(await night.story.admin('replacement/check', handover))).toMatchObject([
      { effects: takenFrom('Finn') },
    ]);
  });

  it('are confirmed again by Replace everywhere if they have changed since its preview', async () => {
    const night = await givenNight(BY_DAY);
    const id = await held(night, 'finn');
    const places = [{ kind: 'pool', id: night.support, effects: [] }];
    const input = { person: FINN, to: CHLOE, places, reason: 'Moves', requestId: 'request-1' };
    const start = (more = {}) => night.after(night.story.admin('replacement/start', { ...input, ...more }));

    const confirmed = effectsIn(await start());
    expect(confirmed).toEqual([`Support: ${takenFrom('Finn').join(' ')}`]);
    expect(night.state(id).holder?.id).toBe(FINN);

    accepted(await start({ confirmed }));
    await night.sandbox.travel(60_000);
    expect(night.state(id).holder?.id).toBeUndefined();
  });

  it('need no second confirmation in Replace everywhere if they are as shown, or the call is a repeat', async () => {
    const night = await givenNight(BY_DAY);
    await held(night, 'finn');
    const input = { person: FINN, to: CHLOE, reason: 'Moves', requestId: 'request-1' };
    const start = (effects: readonly string[]) =>
      night.story.admin('replacement/start', { ...input, places: [{ kind: 'pool', id: night.support, effects }] });

    const { id } = accepted(await start(takenFrom('Finn')));
    expect(accepted(await start([]))).toMatchObject({ id });
  });

  it('are reported by Refresh members', async () => {
    const night = await givenNight({ ...BY_DAY, support: { people: [], groups: [SUPPORT_GROUP] } });
    const id = await held(night, 'ana');
    const refresh = async () => accepted(await night.after(night.story.admin('pools/refresh', { id: night.support })));
    expect((await refresh()).effects).toEqual([]);
    night.sandbox.jira.setMembers(SUPPORT_GROUP.id, [BERT]);

    expect((await refresh()).effects).toEqual(takenFrom('Ana'));
    await night.sandbox.travel(60_000);
    expect(night.state(id).holder?.id).toBeUndefined();
  });

  it('count only the offers that outlast a change of the rules, when the pool is archived at once', async () => {
    const night = await givenNight(BY_DAY);
    const sent = await night.report();
    accepted(await night.act(sent, 'lea', { type: 'reassign', pool: night.incidents, reason: 'Theirs' }));
    const routed = await night.report(HIGHEST);
    const asked = night.asked(sent);
    const { space } = accepted(await night.story.admin('routing/get', { space: night.state(sent).item.space }));
    const table = { rules: [{ name: 'Routine', strategy: 'round-robin', ...night.table.routine }] };
    accepted(await night.story.admin('routing/save', { space: space?.key, version: space?.version, table }));

    const confirmed = effectsIn(await night.story.admin('pools/archive', { id: night.incidents }));
    expect(confirmed?.[0]).toMatch(/^1 offer stays open/);
    accepted(await night.story.admin('pools/archive', { id: night.incidents, confirmed }));
    await night.sandbox.travel(60_000);
    expect([night.asked(sent), night.state(routed).routing?.pool]).toEqual([asked, night.support]);
  });

  it('say what archiving does to the work and shifts that earlier rules left behind', async () => {
    const night = await givenNight(BY_DAY);
    const id = await held(night, 'ana', HIGHEST);
    await night.rules([night.table.routine]);
    const archive = (more = {}) => night.after(night.story.admin('pools/archive', { id: night.incidents, ...more }));

    const confirmed = effectsIn(await archive());
    expect(confirmed).toEqual([
      '1 work item stays with its assignee.',
      'The on-call schedule ends, with 5 shifts in the next four weeks.',
    ]);
    accepted(await archive({ confirmed }));
    expect(night.state(id).holder?.id).toBe(ANA);
  });
});
