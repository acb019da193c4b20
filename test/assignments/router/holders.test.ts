import { describe, expect, it } from 'vitest';
import { measured } from '../../../bench/usage';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { berlin, SUPPORT_GROUP } from '../../support/help-desk';
import { ofType } from '../../support/service-desk';
import { accepted, PEOPLE } from '../../support/story';
import { ANA, BERT, DECLINE, EVA, givenDesk, LEA } from './given-desk';
import { givenShifts } from './given-shifts';

type Desk = Awaited<ReturnType<typeof givenDesk>>;

const ASSIGNEE_NEEDED = expect.stringMatching(/^Assignee needed/);

async function compare({ story }: Pick<Desk, 'story'>): Promise<void> {
  accepted(await story.admin('reconciliation/start'));
  await story.settle(2);
}

const LOSSES: readonly (readonly [string, (desk: Desk) => void])[] = [
  ['is deactivated', ({ jira }) => jira.setActive(ANA, false)],
  ['loses their license', ({ jira }) => jira.setLicense(ANA, false)],
  ['can no longer be assigned', ({ jira }) => jira.deny('SHOP', 'ASSIGNABLE_USER', [ANA])],
  ['can no longer browse the space', ({ jira }) => jira.hideProject('SHOP', [ANA])],
];

describe('the daily check', () => {
  it.each(LOSSES)('moves the work of a holder who %s, however they got it', async (_what, lose) => {
    const desk = await givenDesk({ pool: { people: [{ id: ANA }] } });
    const [unstarted, started, byHand] = [await desk.held(), await desk.held(), await desk.report()];
    const arrived = await desk.report({ assignee: { accountId: ANA } });
    await desk.jira.start(started, ANA);
    await desk.after(desk.jira.assign(byHand, ANA, EVA));
    await desk.pool({ people: [{ id: ANA }, { id: BERT }] }, desk.poolId);
    await desk.story.settle(20);
    await compare(desk);
    lose(desk);

    await compare(desk);

    expect([unstarted, byHand, arrived].map(desk.asked)).toEqual(['bert', 'bert', 'bert']);
    expect([desk.assignee(started), desk.state(started).escalation?.because]).toEqual(['ana', 'holder-gone']);
  });

  it.each([
    ['is deactivated', ({ jira }: Desk) => jira.setActive(ANA, false)],
    ['leaves the pool’s group', ({ jira }: Desk) => jira.setMembers(SUPPORT_GROUP.id, [BERT])],
  ])('acts within a day if a holder %s', async (_what, lose) => {
    const desk = await givenDesk({ pool: { people: [], groups: [SUPPORT_GROUP] }, rule: { needsAcceptance: false } });
    const id = await desk.report();
    lose(desk);

    await desk.story.hours(24);

    expect(desk.assignee(id)).toBe('bert');
  });

  it.each(LOSSES.slice(2))('asks the lead once while a holder %s, and no longer afterward', async (_what, lose) => {
    const desk = await givenDesk();
    const id = await desk.report({ assignee: { accountId: ANA } });
    await desk.after(desk.jira.start(id, ANA));
    lose(desk);
    await compare(desk);
    await desk.pool({ capacity: 7 }, desk.poolId);
    await compare(desk);
    expect([desk.told('lea'), desk.buttons('lea')]).toEqual([[ASSIGNEE_NEEDED], ['assign', 'take-over']]);
    desk.jira.deny('SHOP', 'ASSIGNABLE_USER', []);
    desk.jira.hideProject('SHOP', []);

    await compare(desk);

    expect(desk.buttons('lea')).toEqual([]);
  });

  it('logs that the holder is available again when they regain access', async () => {
    const desk = await givenDesk();
    const id = await desk.report({ assignee: { accountId: ANA } });
    await desk.after(desk.jira.start(id, ANA));
    desk.jira.hideProject('SHOP', [ANA]);
    await compare(desk);
    desk.jira.hideProject('SHOP', []);

    await compare(desk);

    const events = desk.story.stored('audit').map(({ value }) => Object(value.data).event);
    expect(events.filter((event) => event?.type === 'assignment.withdrawn')).toMatchObject([
      { because: 'holder-back' },
    ]);
  });

  it('leaves work alone if Baton may not look people up', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    desk.jira.letAppBrowseUsers(false);

    await compare(desk);

    expect([desk.state(id).holder?.id, desk.told('lea')]).toEqual([ANA, []]);
  });

  it('leaves work with its holders while their space is hidden from Baton', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    desk.jira.hideProject('SHOP', [APP_ACCOUNT.accountId]);
    await compare(desk);
    desk.jira.hideProject('SHOP', []);

    await desk.story.hours(2);

    expect([desk.state(id).postponed, desk.state(id).holder?.id]).toEqual([undefined, ANA]);
  });

  it('passes over a lead who was deactivated along with the holder', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    await desk.after(desk.jira.start(id, ANA));
    for (const person of [ANA, LEA]) desk.jira.setActive(person, false);

    await compare(desk);

    expect(desk.state(id).escalation?.to).toBe(PEOPLE.ada.accountId);
  });

  it('asks Jira about a person once, however much work they hold', async () => {
    async function questionsFor(count: number) {
      const desk = await givenDesk({ agents: ['ana'], pool: { capacity: 200 } });
      for (let n = 1; n <= count; n += 1) {
        await desk.create({ assignee: { accountId: ANA } });
        if (n % 20 === 0) await desk.sandbox.travel(1_000);
      }
      await desk.story.settle(5);
      const { invocations } = await measured(desk.sandbox, () => compare(desk));
      return invocations.flatMap(({ restCalls }) => restCalls.flatMap(({ label }) => label.split('/user/')[1] ?? []));
    }

    const [few, many] = [await questionsFor(2), await questionsFor(110)];

    expect([few, many]).toEqual(Array(2).fill(['viewissue/search', 'assignable/search']));
  }, 60_000);
});

describe('work that needs its holder again', () => {
  async function givenWaiting(fields: object = {}) {
    const desk = await givenShifts({ at: berlin(14, '10:00') });
    const id = await desk.held(fields);
    await desk.setStatus(id, 'In progress', 'ana');
    await desk.setStatus(id, 'Waiting for customer', 'ana');
    const asks = () => desk.count('bert', 'lea').reduce((sum, count) => sum + count);

    /** Returns how many messages the colleague and the lead get within an hour. */
    async function messagesAfter(act: () => Promise<unknown>): Promise<number> {
      const before = asks();
      await act();
      await desk.story.hours(1);
      return asks() - before;
    }
    return { ...desk, id, messagesAfter, reply: () => desk.setStatus(id, 'Waiting for support', 'eva') };
  }

  it.each([
    ['has not answered', false],
    ['has said that it can wait', true],
  ])('is brought up again when the customer replies, if its holder is away and the lead %s', async (_what, isKept) => {
    const desk = await givenWaiting();
    await desk.type('ana', 'away for 14 days');
    await desk.story.settle(15);
    if (isKept) accepted(await desk.act(desk.id, 'lea', { type: 'assign', to: ANA, reason: 'It can wait' }));
    await desk.to(16, '10:00');

    expect([await desk.messagesAfter(desk.reply), desk.buttons('lea')]).toEqual([1, ['assign', 'take-over']]);
  });

  it('is brought up again when it is unblocked while its holder is away', async () => {
    const desk = await givenWaiting();
    await desk.reply();
    await desk.after(desk.sandbox.jira.flag(desk.id, true, ANA));
    await desk.type('ana', 'away for 14 days');
    await desk.story.settle(15);

    expect(await desk.messagesAfter(() => desk.sandbox.jira.flag(desk.id, false, EVA))).toBe(1);
  });

  it('is offered again when it is unblocked, although the lead had let it wait past the end of a shift', async () => {
    const desk = await givenWaiting(ofType('problem'));
    await desk.to(14, '13:00');
    await desk.reply();
    await desk.after(desk.sandbox.jira.flag(desk.id, true, ANA));
    await desk.to(14, '14:01');
    await desk.act(desk.id, 'bert', DECLINE);
    accepted(await desk.act(desk.id, 'lea', { type: 'assign', to: ANA, reason: 'It is blocked' }));

    await desk.after(desk.sandbox.jira.flag(desk.id, false, EVA));

    expect(desk.asked(desk.id)).toBe('bert');
  });

  it.each([
    ['two hours', 14],
    ['two days', 16],
  ])('reaches the lead if its holder was deactivated %s before the reply', async (_when, day) => {
    const desk = await givenWaiting();
    desk.sandbox.jira.setActive(ANA, false);
    await desk.to(day, '12:00');

    expect([await desk.messagesAfter(desk.reply), desk.told('lea').at(-1)]).toEqual([1, ASSIGNEE_NEEDED]);
  });

  it('goes to a colleague if it is reopened while its holder is away', async () => {
    const desk = await givenWaiting();
    await desk.setStatus(desk.id, 'Resolved', 'ana');
    await desk.type('ana', 'away for 14 days');
    await desk.to(14, '15:00');

    await desk.reply();

    expect(desk.asked(desk.id)).toBe('bert');
  });

  it('disturbs no one else if its holder is there', async () => {
    const desk = await givenWaiting();

    expect(await desk.messagesAfter(desk.reply)).toBe(0);
  });
});
