import { beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { validateAdf } from '../../support/adf-schema';
import { buttonsOf, choicesOf, wordsOf } from '../../support/slack-reading';
import { openStory, PEOPLE, SHOP_1_NAME, type Story, step } from '../../support/story';

const { ada, ben, cleo } = PEOPLE;
const APPROVERS = ['ben', 'cleo'] as const;
const MINUTE_MS = 60_000;

describe('an approval by two people in Slack', () => {
  let story: Story;
  let requests: ReturnType<Story['message']>[];
  let firstClick: Awaited<ReturnType<Story['press']>>;
  let afterFirstClick: Record<(typeof APPROVERS)[number], ReturnType<Story['message']>>;

  /** Ben approves a minute after the start, Cleo a minute after Ben. */
  beforeAll(async () => {
    story = await openStory();
    await story.start('Release approval');
    requests = APPROVERS.map(story.message);
    story.sandbox.clock.advance(MINUTE_MS - 1_000);
    firstClick = await story.press('ben', 'approve');
    afterFirstClick = { ben: story.message('ben'), cleo: story.message('cleo') };
    story.sandbox.clock.advance(MINUTE_MS - 1_000);
    await story.press('cleo', 'approve');
  });

  it('sends each approver the subject, the requester, an excerpt, a link and three buttons', () => {
    for (const message of requests) {
      for (const words of [
        'Release approval',
        'SHOP-1 Release checkout 2.4 on Thursday',
        `<@${ada.slack}>`,
        'New payment page, tested on staging.',
        '0 of 2 approvals',
      ]) {
        expect(wordsOf(message)).toContain(words);
      }
      const buttons = buttonsOf(message);
      expect(buttons[0]).toMatchObject({ action_id: 'read', text: { text: 'Read work item' } });
      expect(buttons[1]).toMatchObject({ action_id: 'approve', text: { text: 'Approve' } });
      expect(buttons[2]).toMatchObject({ action_id: 'reject', confirm: { title: { text: 'Reject?' } } });
      expect(buttons.map(({ url }) => url)).toContain('https://lighthouse.atlassian.net/browse/SHOP-1');
    }
  });

  it('shows a decision in every message without waiting for the sweep', () => {
    expect(firstClick).toMatchObject({ status: 200, body: '', ran: { 'relay-consumer': 1 } });
    expect(firstClick.told).toBe('You approved SHOP-1.');
    expect(choicesOf(afterFirstClick.ben)).toEqual([]);
    expect(wordsOf(afterFirstClick.ben)).toContain('You approved');
    expect(choicesOf(afterFirstClick.cleo)).toEqual(['approve', 'reject']);
    expect(wordsOf(afterFirstClick.cleo)).toContain('1 of 2 approvals');
  });

  it('shows the outcome in every message and removes the buttons', () => {
    const at = (minutesAgo: number) => `<!date^${(story.sandbox.clock.now() - minutesAgo * MINUTE_MS) / 1_000}^`;
    for (const [reader, own, other] of [
      ['ben', `You approved (${at(1)}`, `<@${cleo.slack}> approved (${at(0)}`],
      ['cleo', `You approved (${at(0)}`, `<@${ben.slack}> approved (${at(1)}`],
    ] as const) {
      const message = story.message(reader);
      expect(story.messages(reader)).toHaveLength(1);
      expect(choicesOf(message)).toEqual([]);
      expect(message.text).toMatch(
        /^Approved: .+ 2 of 2 approvals\. (You|Ben Castle) approved .+ (Cleo Dale|You) approved /,
      );
      for (const words of [`Approved: ${SHOP_1_NAME}`, own, other]) {
        expect(wordsOf(message)).toContain(words);
      }
    }
  });

  it('writes one comment and one property on the work item and sends no email', () => {
    expect(story.comments()).toHaveLength(1);
    const comment = JSON.stringify(story.comments()[0]?.body);
    for (const words of [
      'Release approval: approved',
      'Ada Brook',
      'Ben Castle',
      'in Slack on Oct 12, 2026, 8:02 AM UTC',
    ]) {
      expect(comment).toContain(words);
    }
    expect(story.property()).toMatchObject({ state: 'approved', definition: 'Release approval' });
    expect(story.sandbox.mail.all()).toEqual([]);
  });

  it('writes the comment in valid Atlassian Document Format', () => {
    expect(validateAdf(story.comments()[0]?.body), JSON.stringify(validateAdf.errors)).toBe(true);
  });

  it('shows the decisions in the panel', async () => {
    const { approvals } = await story.panel('ben');

    expect(approvals).toMatchObject([
      {
        definitionName: 'Release approval',
        state: 'approved',
        requester: ada.accountId,
        closedAt: story.sandbox.clock.now(),
        may: { remind: [], reassign: [], addTo: [], cancel: false },
        steps: [
          {
            state: 'approved',
            needed: 2,
            approvers: [
              { id: ben.accountId, decision: { kind: 'approve', via: 'slack' }, notice: { status: 'updated' } },
              { id: cleo.accountId, decision: { kind: 'approve', via: 'slack' }, notice: { status: 'updated' } },
            ],
          },
        ],
      },
    ]);
  });

  it('records in the audit log who did what, when, from where and in which invocation', () => {
    const start = story.sandbox.clock.now() - 2 * MINUTE_MS;
    const entries = story.audited().map(({ actor, at, data }) => {
      const { event, correlation } = z.looseObject({ event: z.looseObject({}), correlation: z.string() }).parse(data);
      return { actor, minute: (Number(at) - start) / MINUTE_MS, correlation, ...event };
    });

    expect(entries).toMatchObject([
      { type: 'approval.started', actor: ada.accountId, minute: 0, subject: '10001', definitionVersion: 1 },
      { type: 'step.opened', actor: 'system', minute: 0, step: 0 },
      { type: 'decision.made', actor: ben.accountId, minute: 1, kind: 'approve', via: 'slack' },
      { type: 'decision.made', actor: cleo.accountId, minute: 2, kind: 'approve', via: 'slack' },
      { type: 'step.closed', actor: 'system', minute: 2, status: 'approved' },
      { type: 'approval.closed', actor: cleo.accountId, minute: 2, outcome: 'approved' },
      { type: 'approval.settled', actor: 'system', minute: 2, outcome: 'approved' },
    ]);
    const correlations = entries.map(({ correlation }) => correlation);
    expect(new Set(correlations).size).toBe(3);
    expect(new Set(correlations.slice(3)).size).toBe(1);
  });

  it('leaves no notification pending', async () => {
    const rows = await story.history();

    expect(rows.map(({ kind, status }) => `${kind} ${status}`).sort()).toEqual([
      'notice sent',
      'outcome-comment sent',
      'request updated',
      'request updated',
      'state-property updated',
    ]);
    expect(story.stored('approval')[0]?.value).toMatchObject({ owedSince: 0, data: { owed: [] } });
  });
});

it('starts one approval when the same request arrives twice', async () => {
  const story = await openStory();

  const first = await story.start('Release approval', { id: 'one-intended-start' });
  const second = await story.start('Release approval', { id: 'one-intended-start' });

  expect(second.id).toBe(first.id);
  expect(story.messages('ben')).toHaveLength(1);
});

it('ends at the first rejection when everyone must approve', async () => {
  const story = await openStory();
  await story.start('Release approval');

  const { told } = await story.press('ben', 'reject');

  expect(told).toBe('You rejected SHOP-1.');
  expect(choicesOf(story.message('cleo'))).toEqual([]);
  expect(wordsOf(story.message('cleo'))).toContain(`• <@${ben.slack}> rejected`);
  expect(JSON.stringify(story.comments())).toContain(': rejected');
  expect(story.property()).toMatchObject({ state: 'rejected' });
});

it('accepts one decision per person, whether in Slack or in the panel', async () => {
  const story = await openStory();
  await story.start('Release approval');
  await story.decide('ben', 'approve', 'Checked on staging.');

  const again = await story.decide('ben', 'reject');

  expect(again).toEqual({ ok: false, error: 'Your decision is already recorded.' });
  expect(choicesOf(story.message('ben'))).toEqual([]);
  expect((await story.approval('cleo')).steps[0]?.approvers[0]?.decision).toMatchObject({
    kind: 'approve',
    via: 'jira',
    comment: 'Checked on staging.',
  });
});

it('opens parallel steps together, and the next step after both are approved', async () => {
  const story = await openStory();
  await story.define('Three steps', [
    step(['ben'], { name: 'Security' }),
    step(['cleo'], { name: 'Finance', together: true }),
    step(['ben', 'ada'], { name: 'Head', quorum: { type: 'any' } }),
  ]);
  await story.start('Three steps');

  await story.press('cleo', 'approve');
  expect(story.messages('ada')).toEqual([]);
  await story.press('ben', 'approve');

  expect(story.messages('ben').map(choicesOf)).toEqual([[], ['approve', 'reject']]);
  expect(story.property()).toMatchObject({ state: 'pending', step: 'Head' });
  await story.press('ada', 'approve');
  expect(story.messages('ben').map(choicesOf)).toEqual([[], []]);
  expect(story.property()).toMatchObject({ state: 'approved' });
});

it('records a decision with the comment from the Slack form', async () => {
  const story = await openStory();
  await story.define('With a reason', [step(['ben', 'cleo'], { comment: 'always' })]);
  await story.start('With a reason');

  await story.press('ben', 'reject-form');
  await story.submit('ben', { comment: 'Not on a Friday.' });

  expect(story.whispers('ben')).toEqual([expect.stringContaining('You rejected SHOP-1.')]);
  expect(choicesOf(story.message('ben'))).toEqual([]);
  expect((await story.approval()).steps[0]?.approvers[0]).toMatchObject({
    decision: { kind: 'reject', comment: 'Not on a Friday.' },
  });
});
