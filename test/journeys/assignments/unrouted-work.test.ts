import { afterEach, describe, expect, it } from 'vitest';
import type { BatchView, UnroutedPreview, UnroutedView } from '../../../src/assignments/unrouted/contract';
import { APP_ID } from '../../support/atlassian-twins';
import { account, berlin, nameOf, OFFICE_HOURS, openHelpDesk } from '../../support/help-desk';
import { accepted } from '../../support/story';

const space = 'WARE';
const IN_SPACE = { project: { key: space }, issuetype: { name: 'Task' } };

let desk: Awaited<ReturnType<typeof openHelpDesk>>;
let pool: string;
afterEach(() => desk.sandbox.close());

/** Creates unassigned work items, and then turns routing on. */
async function givenExisting(count: number, draft: object = {}): Promise<readonly string[]> {
  desk = await openHelpDesk({ log: () => undefined });
  pool = await desk.pool(draft);
  const ids: string[] = [];
  for (let n = 1; n <= count; n += 1) {
    ids.push(await desk.create({ ...IN_SPACE, labels: ['old'] }));
    // Jira limits the writes in each second.
    if (n % 20 === 0) await desk.sandbox.travel(1_000);
  }
  await desk.sandbox.travel(60 * 60_000);
  await publish();
  return ids;
}

/** The last rule is off, so that the sandbox's own work items aren't routed. */
const publish = (...first: object[]) =>
  desk.rules([...first, { pool, when: { op: 'is', fact: 'label', values: ['old'] } }, { pool, mode: 'off' }], {
    space,
  });

const count = async (by = 'lea') => accepted(await desk.call<UnroutedView>(by, 'unrouted/count', { pool })).spaces[0];
const preview = async () => accepted(await desk.call<UnroutedPreview>('lea', 'unrouted/preview', { space, pool }));
const start = (ids: readonly string[], by = 'lea') => desk.call<BatchView>(by, 'unrouted/start', { space, pool, ids });
const progress = async () => accepted(await desk.call<BatchView | null>('lea', 'unrouted/progress', { space, pool }));
const isKnown = (id: string) => desk.story.stored('assignment').some(({ key }) => key === `asg-${id}`);

describe('work that existed before routing was turned on', () => {
  it('is counted, previewed, and routed as the preview said', async () => {
    const ids = await givenExisting(5);
    expect(await count()).toMatchObject({ space, routable: 5, isCut: false, mayRoute: true });
    const { items } = await preview();
    expect(items.map(({ to }) => nameOf(to))).toEqual(['ana', 'bert', 'chloe', 'ana', 'bert']);
    expect(ids.some(isKnown)).toBe(false);

    accepted(await desk.after(start(ids)));

    expect(items.map(({ id }) => desk.asked(id))).toEqual(items.map(({ to }) => nameOf(to)));
    expect(await progress()).toMatchObject({ state: 'done', total: 5, routed: 5, skipped: 0 });
    expect(await count()).toMatchObject({ routable: 0 });
  });

  it('is previewed with people’s current load and, at night, for the next shift', async () => {
    await givenExisting(3, { capacity: 1, hours: OFFICE_HOURS });
    const taken = await desk.report({ ...IN_SPACE, labels: ['old'] });
    await desk.act(taken, 'ana', { type: 'accept' });
    await desk.until(berlin(14, '22:00'));

    expect((await preview()).items.map(({ to, obstacle }) => nameOf(to) ?? obstacle)).toEqual([
      'bert',
      'chloe',
      'Waits until someone is available',
    ]);
  });

  it('stays unassigned if a person released it, before or after the preview', async () => {
    const ids = await givenExisting(3);
    const [early = '', late = ''] = ids;
    async function release(id: string): Promise<void> {
      await desk.after(desk.sandbox.jira.assign(id, account('eva'), account('eva')));
      await desk.after(desk.sandbox.jira.assign(id, undefined, account('eva')));
    }
    await release(early);
    expect(await count()).toMatchObject({ routable: 2, released: 1 });

    desk.sandbox.faults.add([{ at: 'queue:deliver:commands', kind: 'lost' }]);
    accepted(await start(ids));
    await release(late);
    expect(await progress()).toMatchObject({ state: 'running', routed: 0 });
    await desk.story.hours(2);

    expect([early, late].map((id) => desk.state(id))).toMatchObject([{ released: {} }, { released: {} }]);
    expect(desk.audit(ids[2] ?? '')[0]).toMatchObject({ type: 'assignment.requested', by: account('lea') });
  });

  it('is neither shown to nor routed by a person who can’t open it', async () => {
    const ids = await givenExisting(2);
    const [secret = '', plain] = ids;
    await desk.after(desk.sandbox.jira.restrict(secret, { users: [APP_ID, account('eva')] }, account('eva')));

    expect((await preview()).items.map(({ id }) => id)).toEqual([plain]);
    expect(accepted(await desk.after(start(ids)))).toMatchObject({ total: 1 });
    expect(isKnown(secret)).toBe(false);
  });

  it('can be routed only by the lead, and only where the rules name the lead’s pool', async () => {
    const ids = await givenExisting(1);
    expect(await count('ana')).toMatchObject({ routable: 1, mayRoute: false });
    expect(await start(ids, 'ana')).toMatchObject({ ok: false });
    expect(await desk.call('eva', 'unrouted/count', { pool })).toMatchObject({ ok: false });
    expect(await desk.call('lea', 'unrouted/preview', { space })).toMatchObject({ ok: false });

    await publish({
      pool: await desk.pool({ name: 'Other', lead: account('eva') }),
      when: { op: 'exists', fact: 'label' },
    });

    expect(await count()).toMatchObject({ routable: 0 });
    expect(await start(ids)).toMatchObject({ ok: false });
  });

  it('is neither counted nor routed until the quota resets, if it is nearly used up', async () => {
    const ids = await givenExisting(2);
    desk.sandbox.quota.leave(1_000);
    accepted(await desk.after(start(ids)));

    expect(await desk.call('lea', 'unrouted/count', { pool })).toMatchObject({
      value: { heldUntil: expect.any(Number) },
    });
    expect(await progress()).toMatchObject({ state: 'running', routed: 0, waitsUntil: expect.any(Number) });
    await desk.story.hours(1);
    expect(ids.every(isKnown)).toBe(true);
  });

  it('is routed in pages until routing is turned off, and a truncated count is flagged', async () => {
    const ids = await givenExisting(101);
    expect(await count()).toMatchObject({ isCut: true });

    accepted(await start(ids));
    await desk.sandbox.travel(1_000);
    expect(await progress()).toMatchObject({ state: 'running', total: 101, routed: 50 });
    expect(accepted(await start(ids))).toMatchObject({ state: 'running', total: 101 });
    expect(await start(ids.slice(60))).toMatchObject({ error: expect.stringContaining('still routing') });
    await desk.after(desk.story.admin('routing/switch', { space, isOn: false }));

    expect(await progress()).toMatchObject({ state: 'stopped', routed: 50 });
    expect(ids.filter(isKnown)).toHaveLength(50);
  }, 60_000);
});
