import { Ajv } from 'ajv';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { Approval } from '../../../src/approvals/core/model';
import { waitingView } from '../../../src/approvals/notify/inbox';
import { toRequest, toTask } from '../../../src/approvals/slack/inbox';
import { PermanentError, TransientError } from '../../../src/base/shared/errors';
import type { OpenTask } from '../../../src/messaging/core/inbox';
import { UNTRACKED } from '../../../src/messaging/delivery/failures/outages';
import { createSlackSender } from '../../../src/messaging/delivery/sending/senders';
import { type DigestContent, groupedByDue, SHOWN_IN_DIGEST } from '../../../src/messaging/digest/content';
import { createDigestPost, renderDigest } from '../../../src/messaging/digest/slack';
import type { People } from '../../../src/site/people/core/model';
import { BEN, CLEO, DAY_MS, HOUR_MS, page, RITA, step, userStep } from '../../support/builders';
import { readContract } from '../../support/contracts';
import {
  approvalAfter,
  approvalOf,
  awaitedOf,
  inFull,
  namedOnly,
  peopleOf,
  resubmitTask,
} from '../../support/running-approvals';
import { NOW } from '../../support/slack-requests';
import { connected, connection } from '../bridge/given-bridge';
import { textsOf } from '../bridge/view-limits';

const LONGEST_TEMPLATE = 1_500;
const DAY_ENDS = NOW + 12 * HOUR_MS;

const item = (approval: Approval = approvalOf(), dueAt?: number): OpenTask => ({
  ...toTask(awaitedOf(approval), BEN),
  dueAt,
});

const content = (items: readonly OpenTask[], more: Partial<DigestContent> = {}): DigestContent => ({
  account: BEN,
  at: NOW,
  timeZone: 'UTC',
  ...groupedByDue(items, DAY_ENDS),
  requests: [],
  people: peopleOf([RITA, BEN, CLEO]),
  pageUrl: 'https://lighthouse.example/jira/apps?a=1&b=2',
  ...more,
});
const wordsOf = (items: readonly OpenTask[], more: Partial<DigestContent> = {}) =>
  textsOf(renderDigest(content(items, more)).blocks).join('\n');
const LONG = 'All of this has to change. '.repeat(40);
const called = (title: string) => approvalOf({ subject: { title } });

describe('the Slack message of a digest', () => {
  it('lists each task in one line, with its link, requester and deadline', () => {
    const text = wordsOf([item(approvalOf(), NOW)]);

    expect(text).toContain('<https://lighthouse.example/browse/OPS-1|OPS-1 · Open the new bridge>');
    expect(text).toMatch(/bridge>.*requested by <@U-rita>, due <!date\^\d+\^/);
  });

  it('groups tasks by deadline: today, later, none', () => {
    const text = wordsOf([
      item(called('Whenever')),
      item(called('Next week'), NOW + 7 * DAY_MS),
      item(called('This evening'), DAY_ENDS - 1),
      item(called('At midnight'), DAY_ENDS),
      item(called('In an hour'), NOW + HOUR_MS),
    ]);

    const places = [
      ...['*Due today*', 'In an hour', 'This evening'],
      ...['*Due later*', 'At midnight', 'Next week'],
      ...['*No deadline*', 'Whenever'],
    ].map((each) => text.indexOf(each));
    expect(places).not.toContain(-1);
    expect(places).toEqual([...places].sort((one, other) => one - other));
  });

  it('lists overdue tasks in a group of their own, before the others', () => {
    const late = { ...item(called('Late'), NOW - HOUR_MS), isOverdue: true };

    expect(wordsOf([item(called('Soon'), NOW + HOUR_MS), late])).toMatch(
      /\*Overdue\*.*Late.*overdue since.*\*Due today\*.*Soon/s,
    );
  });

  it('tells the requester to submit again, without the approver’s comment', () => {
    const items = [toTask(waitingView({ ...resubmitTask(), remark: 'Name the owner_of_v2.' }, 'yes'), RITA)];

    expect(wordsOf(items, { account: RITA })).toMatch(/bridge>.* Your turn: change it and submit again\.$/m);
    expect(JSON.stringify(renderDigest(content(items)))).not.toContain('Name the owner');
  });

  it('stays short enough for Slack with twenty long comments', () => {
    const returned = resubmitTask({ title: LONG });
    const tasks = Array.from({ length: 20 }, () => toTask(waitingView({ ...returned, remark: LONG }, 'yes'), RITA));

    expect(wordsOf(tasks, { account: RITA }).length + LONGEST_TEMPLATE).toBeLessThan(12_000);
  });

  it('leaves out empty groups', () => {
    expect(wordsOf([item()])).not.toContain('Due today');
  });

  it('names the person a delegate stands in for', () => {
    const delegated = approvalAfter([step({ asks: { type: 'user', people: [CLEO] } })], {
      type: 'staff',
      step: 0,
      staffing: { people: [{ id: CLEO, delegates: [{ id: BEN, until: Number.MAX_SAFE_INTEGER }] }], excluded: [] },
    });

    expect(wordsOf([item(delegated)])).toContain(', for <@U-cleo>');
    expect(wordsOf([item()])).not.toContain(', for ');
  });

  it('shows the twenty most urgent tasks and a count of the rest', () => {
    const many = Array.from({ length: 25 }, (_, n) => item(called(`Due ${n}.`), NOW + (25 - n) * HOUR_MS));

    const text = wordsOf(many);

    expect(text).toContain('… and 5 more');
    expect(text).toContain('Due 24.');
    expect(text).not.toContain('Due 4.');
  });

  it.each(['Due', '期限'.repeat(50)])('makes every listed task available to screen readers (%#)', (title) => {
    const many = Array.from({ length: 25 }, (_, n) => item(called(`No. ${n} ${title}`), NOW + n * HOUR_MS));

    const { text } = renderDigest(content(many));

    expect(text).toMatch(/^Waiting for you: 25 approvals\. OPS-1 No\. 0 .* and 5 more\.$/);
    expect(text.match(/OPS-1 No\. \d+/g)).toHaveLength(SHOWN_IN_DIGEST);
  });

  it.each([
    [1, '1 approval that you started'],
    [3, '3 approvals that you started'],
  ])('shows how many open approvals the reader started (%i)', (count, expected) => {
    const { text } = renderDigest(
      content([item()], { requests: Array.from({ length: count }, () => toRequest(inFull(approvalOf()))) }),
    );

    expect(text).toContain(expected);
  });

  it('has one button, which opens My work', () => {
    const { blocks } = renderDigest(content([item()]));

    expect(JSON.stringify(blocks).match(/"action_id":"[^"]+"/g)).toEqual(['"action_id":"open"']);
    expect(JSON.stringify(blocks)).toContain('"url":"https://lighthouse.example/jira/apps?a=1&b=2"');
  });
});

it.each([
  ['another approver has not decided', approvalOf(), true],
  ['only the requester has yet to decide', approvalOf({ steps: [userStep([RITA])] }), false],
  [
    'it is closed',
    { ...approvalOf(), status: 'approved', closedAt: NOW, finalAt: NOW, settled: true } as Approval,
    false,
  ],
])('reports whether an approval is waiting for others when %s', (_what, approval, expected) => {
  expect(toRequest(inFull(approval)).waitsForOthers).toBe(expected);
});

const schema = readContract('slack/known-block.schema.json');

describe.skipIf(schema === undefined)('every block', () => {
  const validate = new Ajv({ strict: false }).compile(z.looseObject({}).parse(schema ?? {}));

  it('is valid and within Slack’s limits for any names', async () => {
    const word = fc.string({ unit: 'binary', minLength: 1, maxLength: 255 });
    await fc.assert(
      fc.property(word, word, word, (name, title, person) => {
        const steps = [userStep([BEN, CLEO], { type: 'all' }, name)];
        const approvals = [
          approvalOf({ name, subject: { title }, steps }),
          approvalOf({ name, subject: page({ title }), steps }),
        ];
        const items = Array.from({ length: 30 }, (_, n) =>
          item(approvals[n % 2], n % 3 === 0 ? undefined : NOW + n * HOUR_MS),
        );
        const people: People = namedOnly(peopleOf([RITA, CLEO], { [RITA]: person, [CLEO]: person }));
        const { blocks, text } = renderDigest(
          content(items, { people, requests: [toRequest(inFull(approvals[0] ?? approvalOf()))] }),
        );

        expect(blocks.filter((block) => !validate(block))).toEqual([]);
        expect(blocks.length).toBeLessThanOrEqual(50);
        expect(items.length).toBeGreaterThan(SHOWN_IN_DIGEST);
        for (const each of textsOf(blocks)) expect(each.length).toBeLessThanOrEqual(3_000);
        expect(JSON.stringify(blocks)).not.toMatch(/\\ud[89a-f]/i);
        expect(text).toContain('Waiting for you: 30 approvals.');
      }),
      { numRuns: 50 },
    );
  });
});

describe('a digest sent to Slack', () => {
  const unused = () => Promise.reject(new Error('a digest is only posted'));
  const post = (people: People, secrets = connected) => {
    const posts: string[] = [];
    const texts: string[] = [];
    const send = createDigestPost(
      createSlackSender({
        outages: UNTRACKED,
        connections: { findByTeam: async (id) => secrets.connections.find((each) => each.team === id) },
        clientOf: () => ({
          update: unused,
          joinChannel: unused,
          async post(to, message) {
            posts.push(to);
            texts.push(...textsOf(message.blocks));
            return { channel: 'D1', ts: '1.1' };
          },
        }),
      }),
    );
    return { posts, texts, sent: send(content([item()], { people })) };
  };

  it('is a direct message to the reader', async () => {
    const { posts, sent } = post(
      new Map([[BEN, { accountId: BEN, slack: { type: 'user', team: connection.team, user: connection.botUser } }]]),
    );

    await sent;

    expect(posts).toEqual([connection.botUser]);
  });

  it('names people in another workspace without mentioning them', async () => {
    const elsewhere = peopleOf([RITA], { [RITA]: 'Rita Stone' });
    const here = peopleOf([BEN], {}, connection.team);
    const { texts, sent } = post(new Map([...elsewhere, ...here]));

    await sent;

    expect(texts.join()).toContain('requested by Rita Stone');
  });

  it.each([
    ['the person is not resolved', new Map(), new TransientError('person-not-resolved')],
    [
      'the Slack user lookup has to be retried later',
      new Map([[BEN, { accountId: BEN, slack: { type: 'unresolved', retryAfterMs: 5 } }]]),
      new TransientError('person-not-resolved', { retryAfterMs: 5 }),
    ],
    [
      'the person has no Slack user',
      new Map([[BEN, { accountId: BEN, slack: { type: 'none', reason: 'no-slack-user' } }]]),
      new PermanentError('no-slack-user'),
    ],
    [
      'the workspace is not connected',
      new Map([[BEN, { accountId: BEN, slack: { type: 'user', team: 'T0OTHER', user: 'U1' } }]]),
      new PermanentError('not-connected'),
    ],
  ])('fails if %s', async (_what, people, error) => {
    // The cast is needed because these maps use plain strings as IDs.
    const { posts, sent } = post(people as People);

    await expect(sent).rejects.toEqual(error);
    expect(posts).toEqual([]);
  });

  it('fails if the connection is revoked', async () => {
    const broken = {
      ...connected,
      connections: [{ ...connection, state: { status: 'revoked' as const, since: NOW } }],
    };
    const { sent } = post(
      new Map([[BEN, { accountId: BEN, slack: { type: 'user', team: connection.team, user: connection.botUser } }]]),
      broken,
    );

    await expect(sent).rejects.toEqual(new PermanentError('not-connected'));
  });
});
