import { expect, it } from 'vitest';
import type { ScheduleView } from '../../../src/assignments/settings/on-call/contract';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  RETURN_POLICY,
  SHOP_1_NAME,
  type Story,
  step,
} from '../../support/story';

const SUPPLIER = 'signatory@supplier.example';
const RIVAL = 'rival@other.example';
const ANY = { quorum: { type: 'any' } };

const external = (...emails: string[]) => step([], { asks: { type: 'external', emails } });
const mailsTo = (story: Story, address: string) => story.sandbox.mail.all().filter(({ to }) => to.address === address);
const titlesOf = (mails: readonly { subject: string }[]) => mails.map(({ subject }) => subject.split(':')[0]);
const titlesTo = (story: Story, who: PersonName) => titlesOf(story.mailsTo(who));

async function started(steps: readonly object[], terms: object = {}): Promise<Story> {
  const story = await openStory();
  await story.define('Contract', steps, { terms });
  await story.start('Contract');
  return story;
}

async function approveAs(story: Story, address: string): Promise<void> {
  const link = /https:\S+\/public\/\S+/.exec(mailsTo(story, address)[0]?.text ?? '')?.[0] ?? '';
  const page = await (await story.sandbox.webTrigger(link, { method: 'GET' })).text();
  const basis = /name="basis" value="([^"]+)"/.exec(page)?.[1];
  await story.sandbox.webTrigger(link, { body: `decision=approve&basis=${basis}` });
  await story.sandbox.drain();
}

it('tells a supplier who approved that Legal rejected, without comments, other addresses or a link', async () => {
  const story = await started([{ ...external(SUPPLIER, RIVAL), name: 'Suppliers' }, step(['cleo'], { name: 'Legal' })]);
  await approveAs(story, SUPPLIER);
  await approveAs(story, RIVAL);
  expect(mailsTo(story, SUPPLIER)).toHaveLength(1);

  await story.decide('cleo', 'reject', 'Their terms are too weak.');
  await story.hours(3);

  const [, closing, ...more] = mailsTo(story, SUPPLIER);
  expect(more).toEqual([]);
  expect(closing?.subject).toMatch(/^Rejected: /);
  expect(closing?.text).toMatch(/Cleo Dale: Rejected on .* \(Legal\)/);
  expect(JSON.stringify(closing)).not.toMatch(/too weak|rival@|https:/);
});

it('waits until the outcome can no longer be undone, and writes only to people who were asked by email', async () => {
  const story = await started([step(['ben', 'dev'], ANY)], { undoMinutes: 5 });
  await story.decide('ben', 'approve');
  await story.withdraw('ben');
  await story.decide('dev', 'reject', 'Agreed.');
  await story.decide('ben', 'reject', 'Too late in the year.');
  expect(titlesTo(story, 'dev')).toEqual(['Approval requested']);

  await story.settle(20);

  expect(titlesTo(story, 'dev')).toEqual(['Approval requested', 'Rejected']);
  expect(story.mailsTo('dev')[1]?.text).toMatch(
    /> Too late in the year.\n> \(Ben Castle rejected\).*Ben Castle: Rejected on .* UTC/s,
  );
  expect(story.mailsTo('ben')).toEqual([]);
});

it.each([
  ['approve', 1, 'Approved'],
  ['approve', 2, 'Approved'],
  ['reject', 1, 'Rejected'],
] as const)(
  'sends a closing email after "%s" even if the requests for %i later round(s) were never sent',
  async (kind, rounds, title) => {
    const terms = { quorum: { type: 'any', fail: 1 }, allow: { requestChanges: true } };
    const story = await started([step(['ben', 'dev'], terms)], { undoMinutes: 5 });
    const at = 'jira:POST /rest/api/3/issue/{id}/notify';
    story.sandbox.faults.add([{ at, kind: 'rate-limited', retryAfterSeconds: 60, times: rounds }]);
    for (let round = 0; round < rounds; round += 1) {
      accepted(await story.decide('ben', 'request-changes', 'Add the price.'));
      accepted(await story.act('ada', { type: 'resubmit', step: 0 }));
    }
    accepted(await story.decide('ben', kind, 'That settles it.'));

    await story.settle(20);

    expect(titlesTo(story, 'dev')).toEqual(['Approval requested', title]);
  },
);

it('sends one closing email to a person who was asked in two steps', async () => {
  const story = await started([step(['dev'], { name: 'First' }), step(['dev', 'ben'], { name: 'Second' })]);

  for (const who of ['dev', 'dev', 'ben'] as const) await story.decide(who, 'approve');
  await story.settle();

  expect(titlesTo(story, 'dev')).toEqual(['Approval requested', 'Approval requested', 'Approved']);
});

it.each([
  ['at once if the step stays closed', 'tell', 'No decision needed'],
  ['with the outcome if a change could reopen the step', 'ask-again', 'Approved'],
])('notifies an approver that their step was decided without them: %s', async (_when, onChange, title) => {
  const steps = [step(['ben', 'dev'], { ...ANY, name: 'First' }), step(['cleo'], { name: 'Second' })];
  const story = await started(steps, { changes: { onChange } });

  await story.decide('ben', 'approve');
  await story.decide('cleo', 'approve');
  await story.settle();

  expect(titlesTo(story, 'dev')).toEqual(['Approval requested', title]);
});

it('notifies a replaced approver at once, and not again unless they get a new request', async () => {
  const story = await started([step(['dev'])]);
  const reassign = async (from: PersonName, to: PersonName) => {
    const people = { from: PEOPLE[from].accountId, to: PEOPLE[to].accountId };
    accepted(await story.act(from, { type: 'reassign', step: 0, ...people, reason: 'On leave' }));
    await story.settle(1);
  };

  await reassign('dev', 'ben');
  expect(titlesTo(story, 'dev')).toEqual(['Approval requested', 'Reassigned']);
  await reassign('ben', 'dev');
  await story.cancel('ada');
  await story.settle();

  expect(titlesTo(story, 'dev').slice(2)).toEqual(['Approval requested', 'Cancelled']);
});

it.each(['email', 'both'])(
  'sends a closing email to a person who chose %s, and notifies the requester once',
  async (usual) => {
    const story = await openStory();
    accepted(await story.admin('mechanism/save', { usual, allowed: ['slack', 'email', 'both'] }));
    await story.define('Contract', [step(['ada', 'ben', 'cleo'], ANY)]);
    await story.start('Contract');

    await story.decide('cleo', 'approve');
    await story.settle();

    for (const who of ['ada', 'ben'] as const) {
      expect(story.mailsTo(who).map(({ subject }) => subject)).toEqual([
        `Approval requested: ${SHOP_1_NAME}`,
        `Approved: ${SHOP_1_NAME}`,
      ]);
    }
  },
);

it('adds no comment to a page for a person who was asked by a mention', async () => {
  const story = await openStory({ prepare: false });
  await story.define('Contract', [step(['ben', 'dev'], ANY)]);
  await story.start('Contract', { place: RETURN_POLICY });

  await story.decide('ben', 'approve', { place: RETURN_POLICY });
  await story.settle();

  expect(JSON.stringify(story.stored('notification'))).not.toContain('closing-email');
});

it.each([
  ['email', 'cancelled', ['Swap requested', 'Swap cancelled']],
  ['both', 'cancelled', ['Swap requested', 'Swap cancelled']],
  ['email', 'ignored', ['Swap requested', 'Swap request expired']],
  ['email', 'declined', ['Swap requested']],
  ['slack', 'cancelled', []],
])('sends a closing email for a swap request only if needed (sent by %s, %s)', async (usual, answer, titles) => {
  const story = await openStory();
  accepted(await story.admin('mechanism/save', { usual, allowed: ['slack', 'email', 'both'] }));
  const [ben, cleo] = [PEOPLE.ben.accountId, PEOPLE.cleo.accountId];
  const pool = { name: 'Platform', lead: PEOPLE.ada.accountId, people: [{ id: ben }, { id: cleo }] };
  const { id: poolId } = accepted(await story.admin('pools/save', { pool }));
  const layers = [{ people: [ben], start: '2020-01-06', handOver: '09:00' }];
  await story.admin('schedule/save', { poolId, rotation: { timeZone: 'UTC', layers } });
  const [from, until] = [1, 2].map((hours) =>
    new Date(story.sandbox.clock.now() + hours * 3_600_000).toISOString().slice(0, 16),
  );
  const { swaps } = accepted(
    await story.own<ScheduleView>('schedule/request-swap', 'ben', { poolId, person: cleo, from, until }),
  );
  await story.settle(1);

  if (answer !== 'ignored') {
    const by = answer === 'cancelled' ? 'ben' : 'cleo';
    accepted(await story.own('schedule/answer-swap', by, { poolId, id: swaps[0]?.id, answer }));
  }
  await story.hours(4);

  const mails = story.sandbox.mail.all().filter(({ to }) => to.address?.startsWith('cleo'));
  expect(titlesOf(mails).filter((title) => title?.startsWith('Swap'))).toEqual(titles);
});

it('tells a delegate who was asked by email when the absence ends, and nothing more at the outcome', async () => {
  const story = await started([step(['ben'])]);
  const from = story.sandbox.clock.now();
  const absence = { from, until: from + 3_600_000, definitions: 'all', to: [PEOPLE.dev.accountId] };
  accepted(await story.own('delegations/save', 'ben', absence));
  await story.settle(5);
  expect(story.mailsTo('dev')).toHaveLength(1);

  await story.hours(2);
  expect(titlesTo(story, 'dev').slice(1)).toEqual(['No decision needed']);
  expect(story.mailsTo('dev')[1]?.text).toMatch(
    /no longer decide for Ben Castle\. Your time as their delegate has ended.*If you become their delegate again/s,
  );

  await story.decide('ben', 'approve');
  await story.hours(1);
  expect(story.mailsTo('dev')).toHaveLength(2);
});
