import { describe, expect, it } from 'vitest';
import { accepted, type Place, step } from '../../support/story';
import { ANA } from './given-desk';
import { DEV, givenNight, HIGHEST, MEDIUM } from './given-night';

const WITH_DEV = { ...HIGHEST, assignee: { accountId: DEV } };

/** Ben decides on the approval "Emergency". The tables `once` and `unless` page for work that has it, or lacks it. */
async function givenEmergency() {
  const night = await givenNight();
  const definition = await night.story.define('Emergency', [step(['ben'])], {
    terms: { changes: { onChange: 'mark' } },
  });
  const isApproved = { op: 'is', fact: `approval:${definition}`, values: ['approved'] };
  const isNotApproved = { op: 'not', of: isApproved };
  const { urgent, routine } = night.table;
  const at = (id: string): Place => ({ kind: 'work-item', id });
  const start = (id: string) => night.after(night.story.start('Emergency', { place: at(id) }));
  const once = [{ notYet: true, when: isNotApproved }, urgent, routine];
  const unless = [{ ...urgent, when: { op: 'all', of: [urgent.when, isNotApproved] } }, routine];

  return {
    ...night,
    at,
    once,
    unless,
    async approve(id: string) {
      await start(id);
      accepted(await night.after(night.story.decide('ben', 'approve', { place: at(id) })));
    },
    /** Gives a work item from before routing these fields, while no rule tests them. */
    async older(fields: object) {
      const found = night.jira.workItems().find((each) => each.key.startsWith('SHOP') && each.statusCategory === 'new');
      const id = found?.id ?? '';
      await night.edit(id, { assignee: null });
      await night.rules([routine]);
      await night.edit(id, fields);
      return id;
    },
  };
}

describe('an approval that makes work urgent', () => {
  it('pages its assignee, then the person on call, and stops when it no longer holds', async () => {
    const night = await givenEmergency();
    await night.rules(night.once);
    const id = await night.report(WITH_DEV);

    expect(await night.messagesOf(() => night.approve(id), 45)).toMatchObject({
      ana: expect.any(Number),
      lea: expect.any(Number),
    });

    await night.edit(id, { summary: 'Restart every server' });
    expect(await night.messagesOf(() => {}, 30)).toEqual({});

    const undoEdit = () => night.edit(id, { summary: 'Voucher is applied twice' });
    expect(await night.messagesOf(undoEdit, 11)).toHaveProperty('ana');
  });

  it.each([
    ['has an assignee', WITH_DEV],
    ['has none', HIGHEST],
  ])('pages for work from before routing that %s', async (_what, fields) => {
    const night = await givenEmergency();
    const id = await night.older(fields);
    await night.rules(night.once);

    expect(await night.messagesOf(() => night.approve(id), 11)).toHaveProperty('ana');
  });

  it('wakes no one for work that was approved before the rules, if it is only requested again', async () => {
    const night = await givenEmergency();
    const id = await night.older(HIGHEST);
    await night.approve(id);
    await night.rules(night.once);

    const restart = async () => accepted(await night.story.act('ada', { type: 'restart' }, night.at(id)));
    expect(await night.messagesOf(restart, 11)).toEqual({});
  });
});

it('pages for work that is urgent once its approval stops holding', async () => {
  const night = await givenEmergency();
  const older = await night.older(HIGHEST);
  await night.approve(older);
  await night.rules(night.unless);

  await night.edit(older, { summary: 'Restart every server' });

  expect(night.asked(older)).toBe('ana');
});

describe('a click on Accept that Baton checks only after a later edit', () => {
  type Emergency = Awaited<ReturnType<typeof givenEmergency>>;

  /** The router doesn't run until all three have happened: the `change`, the click, and an edit of the priority. */
  async function acceptLate(night: Emergency, id: string, change: () => unknown) {
    const person = night.asked(id) ?? 'no one';
    night.sandbox.faults.add([{ at: 'queue:deliver:*', kind: 'delay', delayMs: 120_000, times: 100 }]);
    await change();
    await night.press(person, 'accept');
    await night.edit(id, MEDIUM);
    night.sandbox.faults.clear();
    await night.story.settle(5);
    return night.audit(id).flatMap(({ type }) => /accepted|refused/.exec(String(type)) ?? []);
  }

  describe.each([
    ['has no assignee', HIGHEST, undefined],
    ['is another person’s', WITH_DEV, 'dev'],
    ['is already theirs', { ...HIGHEST, assignee: { accountId: ANA } }, 'ana'],
  ])('for work that %s', (_what, fields, assignee) => {
    async function givenApproved() {
      const night = await givenEmergency();
      await night.rules(night.once);
      const id = await night.report(fields);
      await night.approve(id);
      return { night, id };
    }

    it('counts if nothing else has changed', async () => {
      const { night, id } = await givenApproved();

      expect(await acceptLate(night, id, () => {})).toEqual(['accepted']);
    });

    it('is refused if the approval was outdated before the click', async () => {
      const { night, id } = await givenApproved();
      const outdate = () => night.edit(id, { summary: 'Restart every server' });

      expect([await acceptLate(night, id, outdate), night.assignee(id)]).toEqual([['refused'], assignee]);
    });
  });

  it('is refused if new rules asked for an approval before the click', async () => {
    const night = await givenEmergency();
    const [notYet = {}] = night.once;
    const urgent = { ...night.table.urgent, name: 'Urgent' };
    await night.rules([urgent, night.table.routine]);
    const id = await night.report(HIGHEST);
    const publish = () => night.rules([notYet, urgent, night.table.routine]);

    expect([await acceptLate(night, id, publish), night.assignee(id)]).toEqual([['refused'], undefined]);
  });
});
