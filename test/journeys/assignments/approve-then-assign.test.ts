import { describe, expect, it } from 'vitest';
import type { SiteItem } from '../../../src/app/contract';
import type { LoadView } from '../../../src/assignments/team-load/contract';
import { ACCEPT, BERT, EVA, givenDesk, LEA } from '../../assignments/router/given-desk';
import { berlin, OFFICE_HOURS, read, slackUser } from '../../support/help-desk';
import { accepted, type Place, step, TEAM } from '../../support/story';

const isApproved = (id: string) => ({ op: 'is', fact: `approval:${id}`, values: ['approved'] });
const untilApproved = (id: string) => ({
  name: 'Approval first',
  notYet: true,
  when: { op: 'not', of: isApproved(id) },
});
const MARK = { terms: { changes: { onChange: 'mark' } } };

/** Work items wait until Ben has approved "Spending". */
async function givenApproval(more: Record<string, unknown> = MARK, { pool = {}, rule = {} } = {}) {
  const desk = await givenDesk({ pool });
  const definition = await desk.story.define('Spending', [step(['ben'])], more);
  await desk.rules([untilApproved(definition), { pool: desk.poolId, ...rule }]);
  const at = (id: string): Place => ({ kind: 'work-item', id });
  const start = (id: string) => desk.after(desk.story.start('Spending', { place: at(id) }));
  const decide = async (id: string, decision: 'approve' | 'reject') =>
    accepted(await desk.after(desk.story.decide('ben', decision, { place: at(id), comment: 'Checked' })));
  return {
    ...desk,
    definition,
    at,
    start,
    decide,
    async approved() {
      const id = await desk.report();
      await start(id);
      await decide(id, 'approve');
      return id;
    },
    rename: (id: string, summary: string) => desk.after(desk.jira.edit(id, { fields: { summary } }, EVA)),
    waitsFor: async (id: string) => read((await desk.view(id))?.details[0]),
  };
}

describe('approve, then assign', () => {
  it('offers the work item only once the approval is approved, and says what it waits for', async () => {
    const desk = await givenApproval();
    const id = await desk.report();
    expect(await desk.waitsFor(id)).toBe('The approval “Spending” hasn’t been started.');
    await desk.start(id);
    expect([await desk.waitsFor(id), desk.told('ana')]).toEqual(['The approval “Spending” is still pending.', []]);

    await desk.decide(id, 'approve');

    expect(desk.asked(id)).toBe('ana');
    expect(read((await desk.view(id))?.explanation?.summary)).toContain('waited for the approval “Spending” until');
    await desk.act(id, 'ana', ACCEPT);
    expect(desk.assignee(id)).toBe('ana');
  });

  it('doesn’t offer a rejected work item, even if another approval passes or routing is requested', async () => {
    const desk = await givenApproval();
    await desk.story.define('Other', [step(['ben'])]);
    const id = await desk.report();
    await desk.story.start('Other', { place: desk.at(id) });
    await desk.decide(id, 'approve');
    await desk.start(id);
    await desk.decide(id, 'reject');

    await desk.act(id, 'eva', { type: 'route-again' });
    await desk.story.hours(30);

    expect([await desk.waitsFor(id), desk.told('ana'), desk.told('lea')]).toEqual([
      'The approval “Spending” was rejected.',
      [],
      [expect.stringMatching(/^Work not approved.*The approval “Spending” was rejected/s)],
    ]);
  });

  it('tells a lead who submits Assign… in Slack that the work item was rejected meanwhile', async () => {
    const desk = await givenApproval(MARK, { rule: { skills: ['Cobol'] } });
    const id = await desk.approved();
    await desk.press('lea', 'assign');
    accepted(await desk.after(desk.story.act('ada', { type: 'restart' }, desk.at(id))));
    await desk.decide(id, 'reject');

    const answer = await desk.submit('lea', { who: `person:${BERT}` });

    const seen = desk.sandbox.slack.open({ team: TEAM, user: slackUser('lea') });
    expect(JSON.stringify([answer, seen])).toContain('The approval “Spending” was rejected');
    expect(desk.assignee(id)).toBeUndefined();
  });

  it('lists in Team load the 25 oldest waiting work items, if the viewer can open them', async () => {
    const desk = await givenApproval();
    const rejected = await desk.report();
    await desk.start(rejected);
    await desk.decide(rejected, 'reject');
    await desk.reportMany(25);
    await desk.story.settle(1);
    const notYet = async () => accepted(await desk.call<LoadView>('lea', 'load/now', { pool: desk.poolId })).notYet;

    const listed = await notYet();
    expect([listed?.count, listed?.items.length]).toEqual([26, 25]);
    expect(listed?.items[0]).toMatchObject({
      id: rejected,
      view: { warning: 'The approval “Spending” was rejected.' },
    });

    desk.jira.hideProject('SHOP', [LEA]);
    expect(await notYet()).toMatchObject({ count: 26, items: [] });
  });

  it('waits while the approval can be undone', async () => {
    const desk = await givenApproval({ terms: { undoMinutes: 5 } });
    const id = await desk.approved();
    expect(desk.asked(id)).toBeUndefined();

    await desk.story.settle(11);

    expect(desk.asked(id)).toBe('ana');
  });

  it('withdraws the offer while the approval is outdated, and offers again when the edit is undone', async () => {
    const desk = await givenApproval();
    const id = await desk.approved();

    await desk.rename(id, 'Buy two laptops');
    expect([desk.buttons('ana'), await desk.waitsFor(id)]).toEqual([[], 'The approval “Spending” is outdated.']);

    await desk.rename(id, 'Voucher is applied twice');
    expect(desk.asked(id)).toBeDefined();
  });

  it('notices when a field change outdates the approval, even if no rule tests that field', async () => {
    const desk = await givenApproval({ terms: { changes: { onChange: 'mark', parts: ['priority'] } } });
    const id = await desk.approved();
    const setPriority = (name: string) => desk.after(desk.jira.edit(id, { fields: { priority: { name } } }, EVA));

    await setPriority('High');
    expect(desk.asked(id)).toBeUndefined();

    await setPriority('Medium');
    expect(desk.asked(id)).toBeDefined();
  });

  it('keeps the offer during a valid approval’s restart until the restart is rejected, matching the workflow rule', async () => {
    const desk = await givenApproval();
    const id = await desk.approved();
    accepted(await desk.after(desk.story.act('ada', { type: 'restart' }, desk.at(id))));
    expect(desk.asked(id)).toBe('ana');

    await desk.decide(id, 'reject');

    expect([desk.asked(id), desk.buttons('ana')]).toEqual([undefined, []]);
  });

  it('withdraws the offer when the approval is deleted', async () => {
    const desk = await givenApproval();
    const id = await desk.approved();

    accepted(await desk.after(desk.story.act('ada', { type: 'delete' }, desk.at(id))));

    expect([desk.asked(id), desk.buttons('ana')]).toEqual([undefined, []]);
  });

  it('withdraws the offer when the approval lapses', async () => {
    const validity = { days: 1, renewDaysBefore: 0 };
    const desk = await givenApproval({ terms: { validity } }, { rule: { acceptMinutes: 3_000 } });
    const id = await desk.approved();

    await desk.story.hours(25);
    await desk.story.settle(1);

    expect([desk.asked(id), desk.buttons('ana')]).toEqual([undefined, []]);
  });

  it.each(['Slack', 'Jira'])('refuses an acceptance in %s after an edit whose event was lost', async (place) => {
    const desk = await givenApproval();
    const id = await desk.approved();
    desk.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
    await desk.rename(id, 'Buy two laptops');

    const answer = place === 'Slack' ? await desk.press('ana', 'accept') : await desk.act(id, 'ana', ACCEPT);

    expect(JSON.stringify(answer)).toContain('needs approval first');
    expect([desk.assignee(id), desk.asked(id), desk.load('ana')]).toEqual([undefined, undefined, 0]);
  });

  it('refuses an acceptance and reroutes the work if a missed edit outdated its approval', async () => {
    const desk = await givenApproval();
    const intake = await desk.pool({ name: 'Intake', people: [{ id: BERT }] });
    const id = await desk.approved();
    await desk.rules([{ when: isApproved(desk.definition), pool: desk.poolId }, { pool: intake }]);
    desk.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
    await desk.rename(id, 'Buy two laptops');

    await desk.act(id, 'ana', ACCEPT);

    expect([desk.assignee(id), desk.asked(id)]).toEqual([undefined, 'bert']);
  });

  it('withdraws an offer that was passed on to a colleague when the approval becomes outdated', async () => {
    const desk = await givenApproval();
    const id = await desk.approved();
    await desk.act(id, 'ana', { type: 'reassign', to: BERT });

    await desk.rename(id, 'Buy two laptops');

    expect(desk.asked(id)).toBeUndefined();
  });

  it('assigns nothing early if the approval starts automatically at creation', async () => {
    const startWhen = { op: 'contains', fact: 'field:summary', values: ['LAPTOP'] };
    const desk = await givenApproval({ startWhen }, { rule: { needsAcceptance: false } });
    const id = await desk.report({ summary: 'Two laptops for support' });
    await desk.story.hours(9);
    expect([desk.assignee(id), desk.told('lea')]).toEqual([
      undefined,
      [expect.stringMatching(/^Work still waiting.* for the approval “Spending”\. Open it to see what it needs\./s)],
    ]);
    expect(await desk.waitsFor(id)).toContain('is still pending');

    await desk.decide(id, 'approve');

    expect(desk.assignee(id)).toBe('ana');
  });

  it('routes the work item no matter where the approval’s relay crashes', async () => {
    const desk = await givenApproval(MARK, { pool: { capacity: 100 } });
    for (let atCall = 1; ; atCall += 3) {
      const id = await desk.report();
      await desk.start(id);
      const from = desk.sandbox.invocations().length;
      desk.sandbox.faults.add([
        { at: 'function:run-relay', kind: 'death', atCall, effect: atCall % 2 ? 'before' : 'after' },
      ]);
      await desk.decide(id, 'approve');
      const relay = desk.sandbox
        .invocations()
        .slice(from)
        .find((each) => each.function === 'run-relay');
      await desk.story.settle(12);

      expect(desk.asked(id), `death at call ${atCall}`).toBeDefined();
      await desk.after(desk.jira.close(id, EVA));
      if (relay?.outcome !== 'died') return expect(atCall).toBeGreaterThan(3);
    }
  }, 120_000);

  it('tells the lead once if no approval has started within a working day', async () => {
    const desk = await givenApproval(MARK, { pool: { hours: OFFICE_HOURS } });
    const id = await desk.report();
    await desk.until(berlin(15, '09:20'));
    expect(desk.told('lea')).toEqual([]);

    await desk.until(berlin(15, '09:40'));
    await desk.rename(id, 'Buy two laptops');
    await desk.story.hours(50);

    expect(desk.told('lea')).toEqual([expect.stringContaining('nobody had started the approval “Spending”')]);
  });

  it('leaves the assignment alone for an approval that no rule tests', async () => {
    const desk = await givenApproval();
    await desk.story.define('Other', [step(['ben'])]);
    const id = await desk.report();
    await desk.story.settle(10);
    const row = () => desk.story.stored('assignment').find(({ key }) => key === `asg-${id}`)?.value;
    const before = row();

    await desk.story.start('Other', { place: desk.at(id) });
    await desk.decide(id, 'approve');

    expect(row()).toEqual(before);
  });
});

describe('rules that test an approval', () => {
  it.each([
    ['is unknown', undefined, 'an approval definition of this site'],
    ['is only for pages', { type: 'chosen', projects: [], spaces: ['DOCS'] }, 'only for pages'],
    ['is for another space', { type: 'chosen', projects: ['OPS'], spaces: [] }, 'applies in SHOP'],
  ])('are refused if the definition %s', async (_, scope, problem) => {
    const desk = await givenDesk();
    const id = scope ? await desk.story.define('Policy', [step(['ben'])], { scope }) : 'def/none';
    const table = { rules: [untilApproved(id), { name: 'All', pool: desk.poolId, strategy: 'round-robin' }] };

    const saved = await desk.story.admin('routing/save', { space: 'SHOP', version: 1, table });

    expect(saved).toMatchObject({ ok: false, error: expect.stringContaining(problem) });
  });

  it('are refused if they ask for any state but "approved"', async () => {
    const desk = await givenApproval();
    const when = { ...isApproved(desk.definition), values: ['pending'] };
    const table = {
      rules: [
        { name: 'Pending', when, notYet: true },
        { name: 'All', notYet: true },
      ],
    };

    const { faults } = accepted(await desk.story.admin('routing/check', { space: 'SHOP', table }));

    expect(faults).toMatchObject([{ field: 'rules[0].when.values' }]);
  });

  it('appear on Health once the definition is archived', async () => {
    const desk = await givenApproval();
    expect(accepted(await desk.story.admin('health/names'))).toEqual([]);

    accepted(await desk.story.admin('definitions/archive', { id: desk.definition, archived: true }));

    expect(accepted(await desk.story.admin('health/names'))).toMatchObject([
      { kind: 'routing', name: 'SHOP', lostApprovals: [{ name: 'Spending' }] },
    ]);
  });

  it('name the definition in the site file, and use its ID on the importing site', async () => {
    const from = await givenApproval();
    const { items }: { items: SiteItem[] } = JSON.parse(accepted(await from.story.admin('site/export')).json);
    const item = items.find(({ kind }) => kind === 'routing');
    const to = await givenDesk({ seed: 2 });
    expect(accepted(await to.story.admin('site/preview', { item })).missing).toEqual([
      { kind: 'definition', name: 'Spending' },
    ]);
    const id = await to.story.define('Spending', [step(['ben'])]);
    await to.story.settle(1);

    expect(accepted(await to.story.admin('site/import', { item })).outcome).toBe('changed');

    const { table } = accepted(await to.story.admin('routing/get', { space: 'SHOP' }));
    expect([id === from.definition, table.rules[0]]).toMatchObject([false, untilApproved(id)]);
  });

  it('are back-tested with the approvals as they are today', async () => {
    const desk = await givenApproval();
    const id = await desk.approved();
    const { table } = accepted(await desk.story.admin('routing/get', { space: 'SHOP' }));

    const { changes } = accepted(await desk.story.admin('routing/test', { space: 'SHOP', table }));

    expect(changes).toMatchObject([{ key: desk.jira.workItem(id)?.key, rule: 1 }]);
  });
});

describe('the time to start of approved work', () => {
  async function givenAccepted(terms = {}) {
    const desk = await givenApproval({ terms: { ...MARK.terms, ...terms } }, { rule: { startMinutes: 30 } });
    const id = await desk.approved();
    await desk.story.settle('undoMinutes' in terms ? 11 : 0);
    await desk.act(id, 'ana', ACCEPT);
    const reminded = () =>
      ['ana', 'lea'].filter((name) => desk.told(name).some((text) => /^Work not started/.test(text)));
    return { ...desk, id, reminded };
  }

  it('pauses while the approval is outdated, and then resumes', async () => {
    const { id, ...desk } = await givenAccepted();
    await desk.story.settle(20);
    await desk.rename(id, 'Buy two laptops');
    await desk.story.hours(2);
    await desk.rename(id, 'Voucher is applied twice');
    await desk.story.settle(5);
    expect(desk.reminded()).toEqual([]);

    await desk.story.settle(8);

    expect(desk.reminded()).toEqual(['ana']);
  });

  it('doesn’t escalate to the lead if the approval is rejected after the reminder', async () => {
    const { id, ...desk } = await givenAccepted();
    await desk.story.settle(35);
    accepted(await desk.after(desk.story.act('ada', { type: 'restart' }, desk.at(id))));
    await desk.decide(id, 'reject');

    await desk.story.hours(2);

    expect(desk.reminded()).toEqual(['ana']);
  });

  it('resumes once a new approval can no longer be undone', async () => {
    const { id, ...desk } = await givenAccepted({ undoMinutes: 5 });
    await desk.rename(id, 'Buy two laptops');
    accepted(await desk.after(desk.story.act('ada', { type: 'restart' }, desk.at(id))));
    await desk.decide(id, 'approve');
    await desk.story.settle(32);
    expect(desk.reminded()).toEqual([]);

    await desk.story.settle(12);

    expect(desk.reminded()).toEqual(['ana']);
  });
});
