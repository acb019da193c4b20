import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { openApi } from '../../support/api-client';
import { read } from '../../support/help-desk';
import { ACCEPT, ANA, BERT, CHLOE, EVA, givenDesk, LEA } from './given-desk';

type Desk = Awaited<ReturnType<typeof givenDesk>>;

const APP = APP_ACCOUNT.accountId;
const ASSIGN = 'jira:PUT /rest/api/3/issue/{id}/assignee';
const lost = (event: string) => ({ at: `event:avi:jira:${event}:issue`, kind: 'lost' }) as const;

describe('writing the assignee', () => {
  it('waits for Jira’s Retry-After time, and shows that the update is pending', async () => {
    const desk = await givenDesk();
    desk.sandbox.faults.add([{ at: ASSIGN, kind: 'rate-limited', retryAfterSeconds: 120 }]);
    const id = await desk.held();
    await desk.story.settle(1);
    expect([desk.assignee(id), desk.told('ana')]).toEqual([undefined, [expect.stringContaining('Updating Jira')]]);

    await desk.story.settle(1);

    expect([desk.assignee(id), desk.told('ana')]).toEqual([
      'ana',
      [expect.stringContaining('You’re now the assignee')],
    ]);
  });

  it('does not mistake its own timed-out write for a manual assignment', async () => {
    const desk = await givenDesk();
    const id = await desk.report();
    desk.sandbox.faults.add([{ at: ASSIGN, kind: 'timeout', effect: 'after' }]);
    await desk.call('ana', 'assignments/act', { action: ACCEPT, requestId: 'accept-1' }, id);
    await desk.sandbox.drain();

    await desk.act(id, 'lea', { type: 'assign', to: BERT });

    expect(desk.assignee(id)).toBe('bert');
  });

  it('keeps a manual assignment whose event was lost', async () => {
    const desk = await givenDesk();
    const id = await desk.report();
    desk.sandbox.faults.add([lost('updated')]);
    await desk.after(desk.jira.assign(id, EVA, EVA));

    await desk.act(id, 'ana', ACCEPT);

    expect([desk.assignee(id), desk.load('ana')]).toEqual(['eva', 0]);
  });

  it('gives the work item back to a person who took it between the read and the write', async () => {
    const desk = await givenDesk();
    const id = await desk.report();
    const { fetch } = desk.jira;
    desk.jira.fetch = async (request, caller) => {
      if (request.url.endsWith('/assignee')) {
        desk.jira.fetch = fetch;
        await desk.jira.assign(id, EVA, EVA);
      }
      return fetch(request, caller);
    };

    await desk.act(id, 'ana', ACCEPT);

    expect([desk.assignee(id), desk.load('ana'), desk.load('eva')]).toEqual(['eva', 0, 1]);
  });

  it('offers the work to the next person if Jira refuses the first, and skips the first from then on', async () => {
    const desk = await givenDesk();
    desk.jira.deny('SHOP', 'ASSIGNABLE_USER', [ANA]);

    expect(desk.asked(await desk.held())).toBe('bert');
    expect((await desk.notes(await desk.report())).ana).toBe('Can’t be assigned here');
  });

  it('still offers work to a person whom Jira refused for a different work item', async () => {
    const desk = await givenDesk({ agents: ['ana'] });
    desk.sandbox.faults.add([{ at: ASSIGN, kind: 'server-error', status: 400 }]);

    expect([await desk.held(), await desk.held()].map(desk.assignee)).toEqual([undefined, 'ana']);
  });

  it.each([
    [true, 'Baton started looking for someone else'],
    [false, 'went to .* instead'],
  ])('gives the lead Jira’s reason for refusing a person (needs acceptance: %s)', async (needsAcceptance, next) => {
    const desk = await givenDesk({ rule: { needsAcceptance } });
    desk.jira.deny('SHOP', 'ASSIGNABLE_USER', [ANA]);

    const id = await (needsAcceptance ? desk.held() : desk.report());

    const said = 'Jira said: “User \\[name\\] cannot be assigned issues.”';
    expect(desk.told('lea')).toEqual([
      expect.stringMatching(new RegExp(`couldn’t be assigned in SHOP.*${next}.*“Assignable user”.*${said}`, 's')),
    ]);
    expect(JSON.stringify(desk.audit(id))).not.toContain('Ana');

    await desk.after(desk.jira.close(id, EVA));
    expect(desk.told('lea')).toEqual([expect.stringMatching(/^No action needed/)]);
  });

  it('tells the person who released a work item that Jira kept the assignee', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    desk.sandbox.faults.add([{ at: ASSIGN, kind: 'server-error', status: 400 }]);

    await desk.after((await openApi(desk.story)).post(`/v1/assignments/${id}/release`, {}));

    expect(desk.assignee(id)).toBe('ana');
    expect(desk.story.messages('ada').map(({ text }) => text)).toEqual([
      expect.stringMatching(/^Assignee not removed.*stayed with Ana.*Choose another/s),
    ]);

    await desk.after(desk.jira.close(id, ANA));
    expect(desk.story.messages('ada').map(({ text }) => text)).toEqual([expect.stringMatching(/^No action needed/)]);
  });

  it('tells the lead about a refusal with an unexpected status', async () => {
    const desk = await givenDesk();
    desk.sandbox.faults.add([{ at: ASSIGN, kind: 'server-error', status: 422, times: 9 }]);

    await desk.held();

    expect(desk.told('lea')).toEqual([expect.stringMatching(/^Access needed/)]);
  });

  it('gives the lead Jira’s reason if Baton may not assign', async () => {
    const desk = await givenDesk();
    desk.jira.deny('SHOP', 'ASSIGN_ISSUES', [APP]);

    await desk.held();

    expect(desk.told('lea')).toEqual([expect.stringMatching(/“Assign issues” permission.*Jira said: “/s)]);
  });

  it.each([
    [undefined, 'went to you.'],
    [{ kind: 'rate-limited', at: ASSIGN, retryAfterSeconds: 120 }, 'went to you.'],
    [{ kind: 'server-error', at: ASSIGN, status: 403 }, 'went to you, but Jira didn’t let Baton'],
  ] as const)('emails the assignee only facts that won’t go out of date (%#)', async (fault, said) => {
    const desk = await givenDesk({ rule: { needsAcceptance: false } });
    await desk.story.admin('mechanism/save', { usual: 'email', allowed: ['slack', 'email'] });
    desk.sandbox.faults.add(fault ? [fault] : []);

    await desk.report();
    await desk.story.settle(3);

    const mails = desk.sandbox.mail.all().filter(({ subject }) => subject.startsWith('Assigned to you'));
    expect(mails.map(({ text }) => text)).toEqual([expect.stringContaining(said)]);
    expect(mails[0]?.text).not.toMatch(/now the assignee|Updating Jira|doesn’t show this yet/);
  });

  it('spreads many writes over time', async () => {
    const desk = await givenDesk({ pool: { capacity: 20 }, rule: { needsAcceptance: false } });
    const ids = await desk.reportMany(45);
    expect(ids.filter(desk.assignee).length).toBeLessThan(45);

    await desk.story.settle(1);

    expect(ids.filter(desk.assignee)).toHaveLength(45);
  });

  it('reports a missing permission once, and writes the assignee in the daily comparison', async () => {
    const desk = await givenDesk();
    desk.jira.deny('SHOP', 'ASSIGN_ISSUES', [APP]);
    const id = await desk.held();
    await desk.story.settle(20);
    expect(read((await desk.view(id))?.problem)).toContain('“Assign issues” permission');
    expect(desk.told('lea')).toEqual([expect.stringMatching(/^Access needed/)]);

    desk.jira.deny('SHOP', 'ASSIGN_ISSUES', []);
    await desk.story.hours(25);

    expect(desk.assignee(id)).toBe('ana');
  });

  describe('in a space where Baton may not assign', () => {
    const [OPEN, RESOLVED] = [expect.stringMatching(/^Access needed/), expect.stringMatching(/^No action needed/)];

    async function givenRefused(count: number) {
      const desk = await givenDesk();
      const allow = (isAllowed: boolean) => desk.jira.deny('SHOP', 'ASSIGN_ISSUES', isAllowed ? [] : [APP]);
      allow(false);
      const ids: string[] = [];
      while (ids.length < count) ids.push(await desk.held());
      const notices = () => desk.told('lea').filter((text) => /^(Access needed|No action needed)/.test(text));
      return { desk, allow, first: ids[0] ?? '', ids, notices };
    }

    it.each([
      ['assigns it to the person who accepted', (desk: Desk, id: string) => desk.story.assignItem(id, LEA, ANA)],
      ['assigns it to someone else', (desk: Desk, id: string) => desk.story.assignItem(id, LEA, CHLOE)],
      ['closes it', (desk: Desk, id: string) => desk.jira.close(id, LEA)],
    ])('resolves the notice only once Baton has assigned the other work, if the lead %s', async (_what, handle) => {
      const { desk, allow, first, ids, notices } = await givenRefused(2);

      await desk.after(handle(desk, first));
      await desk.story.settle(20);
      expect(notices()).toEqual([OPEN]);

      allow(true);
      await desk.story.hours(25);
      expect([desk.assignee(ids[1] ?? ''), notices()]).toEqual(['bert', [RESOLVED]]);
    });

    it('resolves the notice with new work, and reports a new refusal on the same day', async () => {
      const { desk, allow, first, notices } = await givenRefused(1);
      await desk.after(desk.story.assignItem(first, LEA, ANA));

      allow(true);
      await desk.held();
      expect(notices()).toEqual([RESOLVED]);

      allow(false);
      await desk.held();
      await desk.held();
      expect(notices()).toEqual([RESOLVED, OPEN]);
    });
  });

  describe('in a status that denies it', () => {
    const DENIED = { denied: ['ASSIGN_ISSUES'] } as const;
    const IN_STATUS = /not on this work item in its status/;

    it.each(['arrives', 'is lost'])('names the status, and writes in the next one, whose event %s', async (event) => {
      const desk = await givenDesk();
      desk.jira.setStrictness('SHOP', { statuses: { 'To do': DENIED } });
      const id = await desk.held();
      const problem = read((await desk.view(id))?.problem);
      expect([problem, ...desk.told('lea')]).toEqual([
        expect.stringMatching(IN_STATUS),
        expect.stringMatching(IN_STATUS),
      ]);
      expect([problem, ...desk.told('lea'), ...desk.told('ana')].join()).not.toMatch(/Give Baton|doesn’t have/);

      if (event === 'is lost') desk.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
      await desk.after(desk.jira.start(id, ANA));
      await desk.story.settle(event === 'is lost' ? 90 : 1);

      expect([desk.assignee(id), (await desk.view(id))?.problem]).toEqual(['ana', undefined]);
      expect(desk.told('lea')).toEqual([expect.stringMatching(/^No action needed/)]);
    });

    it('tries once in a status that denies it too, and not after other edits', async () => {
      const desk = await givenDesk();
      desk.jira.setStrictness('SHOP', { statuses: { 'To do': DENIED, 'In review': DENIED } });
      const id = await desk.held();
      desk.sandbox.faults.add([{ at: ASSIGN, kind: 'delay', delayMs: 1, times: 9 }]);

      await desk.story.editItem(id, ANA, { summary: 'Another title' });
      await desk.after(desk.jira.start(id, ANA));
      await desk.story.hours(2);

      expect(desk.sandbox.faults.list()).toMatchObject([{ times: 8 }]);
      expect(desk.told('lea')).toEqual([expect.stringMatching(IN_STATUS)]);
    });

    it('keeps the notice while another work item waits in that status', async () => {
      const desk = await givenDesk();
      desk.jira.setStrictness('SHOP', { statuses: { 'To do': DENIED } });
      const [first, second] = [await desk.held(), await desk.held()];

      await desk.after(desk.jira.start(first, ANA));
      await desk.story.settle(1);
      expect([desk.assignee(first), desk.told('lea')]).toEqual(['ana', [expect.stringMatching(IN_STATUS)]]);

      await desk.after(desk.jira.start(second, BERT));
      await desk.story.settle(1);
      expect(desk.told('lea')).toEqual([expect.stringMatching(/^No action needed/)]);
    });

    it('names no cause if Jira doesn’t answer the question', async () => {
      const desk = await givenDesk();
      desk.jira.setStrictness('SHOP', { statuses: { 'To do': DENIED } });
      await desk.report();
      desk.sandbox.faults.add([{ at: 'jira:GET /rest/api/3/mypermissions', kind: 'server-error' }]);

      await desk.press('ana', 'accept');

      expect(desk.told('lea')).toEqual([expect.stringMatching(/can check whether.*also in this work item’s status/)]);
    });
  });
});

describe('access', () => {
  it('skips a person who may not see the work item', async () => {
    const desk = await givenDesk();
    const id = await desk.create();
    await desk.after(desk.jira.restrict(id, { users: [APP, BERT, EVA] }, EVA));

    expect([desk.asked(id), desk.told('ana'), (await desk.notes(id)).ana]).toEqual([
      'bert',
      [],
      'Can’t open this work item',
    ]);
  });

  it('notices within a day that a person was given access', async () => {
    const desk = await givenDesk({ agents: ['ana'], rule: { needsAcceptance: false } });
    desk.jira.hideProject('SHOP', [ANA]);
    const id = await desk.report();
    expect(desk.told('lea')).toEqual([expect.stringContaining('can open this work item')]);
    desk.jira.hideProject('SHOP', []);

    await desk.story.hours(28);

    expect(desk.assignee(id)).toBe('ana');
  });

  it('does not store an erased account again when Jira still returns it', async () => {
    const desk = await givenDesk({ agents: ['ana'] });
    const id = await desk.held();
    desk.sandbox.closeAccount(ANA);

    await desk.story.hours(4 * 24);

    expect(JSON.stringify(desk.state(id))).not.toContain(ANA);
  });

  it('does not store an erased reporter again for a rule that excludes or prefers by reporter', async () => {
    const desk = await givenDesk({ agents: ['ana', 'bert'], rule: { excludesReporter: true, prefer: ['reporter'] } });
    const id = await desk.report({}, 'bert');
    expect(JSON.stringify(desk.state(id))).toContain(BERT);
    desk.sandbox.closeAccount(BERT);
    await desk.story.hours(4 * 24);

    await desk.story.editItem(id, EVA, { priority: { name: 'Highest' } });
    await desk.story.settle(31);

    expect(JSON.stringify(desk.state(id))).not.toContain(BERT);
  });

  it('does not show a new title to a person who can no longer browse the space', async () => {
    const desk = await givenDesk();
    const id = await desk.report();
    desk.jira.hideProject('SHOP', [ANA]);
    await desk.story.editItem(id, EVA, { summary: 'Card data leaked' });

    await desk.story.settle(31);

    expect(desk.told('ana')).toEqual([expect.not.stringContaining('leaked')]);
  });

  it('withdraws the offer from a person who loses access', async () => {
    const desk = await givenDesk();
    const id = await desk.report();

    await desk.after(desk.jira.restrict(id, { users: [APP, BERT, EVA] }, EVA));

    expect([desk.asked(id), desk.buttons('ana')]).toEqual(['bert', []]);
  });

  it.each(['shadow', 'off'])(
    'waits to replace a holder who lost access until the pool is switched from "%s" to "on"',
    async (position) => {
      const desk = await givenDesk();
      const id = await desk.held();
      await desk.after(desk.story.admin('pools/switch', { id: desk.poolId, position }));
      await desk.after(desk.jira.restrict(id, { users: [APP, BERT, EVA] }, EVA));
      expect(desk.audit(id).filter(({ type }) => type === 'assignment.rejected')).toHaveLength(1);

      await desk.after(desk.story.admin('pools/switch', { id: desk.poolId, position: 'on' }));

      expect(desk.asked(id)).toBe('bert');
    },
  );

  it('takes work away from a holder who lost access while routing was off', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    await desk.after(desk.story.admin('routing/switch', { space: 'SHOP', isOn: false }));
    await desk.after(desk.jira.restrict(id, { users: [APP, BERT, EVA] }, EVA));

    await desk.after(desk.story.admin('routing/switch', { space: 'SHOP', isOn: true }));

    expect(desk.asked(id)).toBe('bert');
  });

  it.each(['access', 'their place in the pool'])(
    'routes again if the holder loses %s during a failed hand-over',
    async (what) => {
      const desk = await givenDesk();
      const id = await desk.held();
      await desk.act(id, 'ana', { type: 'reassign', to: EVA, reason: 'Knows vouchers' });
      if (what === 'access') await desk.after(desk.jira.restrict(id, { users: [APP, BERT, EVA] }, EVA));
      else await desk.pool({ people: [{ id: BERT }] }, desk.poolId);

      await desk.act(id, 'eva', { type: 'reassign' });

      expect(desk.asked(id)).toBe('bert');
    },
  );

  it('pauses while Baton cannot see the work item, and resumes when it can', async () => {
    const desk = await givenDesk();
    const id = await desk.report();
    desk.jira.restrict(id, { users: [ANA, EVA] }, EVA);
    await desk.story.settle(40);
    expect([desk.asked(id), desk.buttons('ana'), desk.state(id).closed]).toEqual([undefined, [], undefined]);

    await desk.after(desk.jira.restrict(id, undefined, EVA));

    expect(desk.asked(id)).toBe('bert');
  });

  it.each(['work item', 'space'])('withdraws the offer when its %s is deleted', async (what) => {
    const desk = await givenDesk();
    const id = await desk.report();

    await desk.after(what === 'space' ? desk.jira.deleteProject('SHOP', LEA) : desk.jira.delete(id, LEA));

    expect([desk.buttons('ana'), desk.load('ana')]).toEqual([[], 0]);
  });
});

describe('events', () => {
  it('finds a new work item within an hour if its event is lost', async () => {
    const desk = await givenDesk({ rule: { needsAcceptance: false } });
    desk.sandbox.faults.add([lost('created')]);
    const id = await desk.report();

    await desk.story.settle(61);

    expect(desk.assignee(id)).toBe('ana');
  });

  it('finds a reopened work item even if its event is lost and Forge skips hourly runs', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    await desk.after(desk.jira.close(id, ANA));
    await desk.story.settle(61);
    desk.sandbox.faults.add([lost('updated')]);
    await desk.jira.reopen(id, EVA);

    await desk.after(desk.sandbox.clock.advance(3 * 3_600_000));

    expect(desk.load('ana')).toBe(1);
  });

  it('frees the capacity of a deleted work item within a day if its event is lost', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    desk.sandbox.faults.add([lost('deleted')]);
    desk.jira.delete(id, LEA);

    await desk.story.hours(27);

    expect(desk.load('ana')).toBe(0);
  });

  it('ignores an event that arrives after a newer one', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    desk.sandbox.faults.add([{ ...lost('updated'), kind: 'delay', delayMs: 60_000 }]);
    await desk.after(desk.jira.assign(id, EVA, EVA));
    await desk.after(desk.jira.assign(id, BERT, EVA));

    await desk.story.settle(2);

    expect(['ana', 'eva', 'bert'].map(desk.load)).toEqual([0, 0, 1]);
  });
});
