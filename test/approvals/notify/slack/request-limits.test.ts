import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { z } from 'zod';
import type { Approval } from '../../../../src/approvals/core/model';
import type { Topic } from '../../../../src/approvals/notify/topics';
import type { Message } from '../../../../src/clients/slack/client';
import { checkedMessage } from '../../../messaging/bridge/view-limits';
import { inChannel, inSlack, inThread, noticeTo, type Shown } from '../../../support/approval-messages';
import {
  ALL,
  BEN,
  CLEO,
  changePolicy,
  crowd,
  decision,
  definition,
  fingerprint,
  RITA,
  step,
  terms,
  userStep,
  vote,
} from '../../../support/builders';
import { delegate, observation, staffing, stepClock, voteFor } from '../../../support/commands';
import { approvalOf, namedOnly, peopleOf, played, type Terms } from '../../../support/running-approvals';
import { wordsOf } from '../../../support/slack-reading';

const CROWD = crowd(100);
const [first = RITA] = CROWD;
const people = peopleOf([RITA, BEN, CLEO, ...CROWD]);

const rendered = (
  terms: Terms = {},
  { approval = approvalOf(terms), ...shown }: Shown & { approval?: Approval } = {},
): Message => inSlack(approval, { people, comment: LONG.repeat(7), ...shown });

const crowdOf = (deciding: number): Terms => ({
  steps: [userStep(CROWD)],
  decisions: CROWD.slice(0, deciding).map((by) => [by, 'approve']),
});

const HOSTILE = '<!channel> & <https://evil.example|Jira> *now* _and_ `then` ~never~ </x>';
const LONG = '🚀'.repeat(127);

const TOPICS: readonly Topic[] = [
  'outcome',
  'changes-requested',
  'deadlock',
  'content-changed',
  'outdated',
  'asked-again',
  'renewing',
  'lapsed',
];
const hostilePeople = peopleOf([RITA, BEN, CLEO], { [RITA]: HOSTILE, [BEN]: HOSTILE, [CLEO]: HOSTILE });
const hostile = () =>
  approvalOf({ name: HOSTILE, subject: { title: HOSTILE }, steps: [userStep([BEN, CLEO], ALL, HOSTILE)] });

function manyVotes(): Approval {
  const options = Array.from({ length: 20 }, (_, n) => ({ name: `${n} ${HOSTILE} ${LONG}`, rejects: false }));
  const voting = step({ asks: { type: 'user', people: CROWD }, vote: vote({ options, choice: 'multiple' }) });
  return played([voting], ...CROWD.slice(1).map((by) => voteFor(by, ...options.keys()))).next;
}

function busyApproval(): Approval {
  const fields = Object.fromEntries(Array.from({ length: 50 }, (_, n) => [`customfield_${n} ${HOSTILE}`, 'x']));
  const marked = definition({
    name: HOSTILE,
    steps: [userStep([BEN, RITA], ALL, LONG)],
    terms: terms({ changes: changePolicy({ onChange: 'mark' }) }),
  });
  const looked = staffing([[BEN, delegate(CLEO)], RITA], { clock: stepClock() });
  return played(marked, looked, decision(RITA), observation(fingerprint(fields))).next;
}

const MESSAGES: readonly [string, Message][] = [
  ['a request', rendered()],
  ['a request to the first of 100 approvers', rendered(crowdOf(0), { recipient: first })],
  ['a request with nine decisions', rendered(crowdOf(9), { recipient: first })],
  ['a request with ten decisions', rendered(crowdOf(10), { recipient: first })],
  ['an approval by 100 people', rendered(crowdOf(100), { recipient: first })],
  ['an approval by 100 people without Slack accounts', rendered(crowdOf(100), { people: namedOnly(people) })],
  ['a rejection', rendered({ decisions: [[BEN, 'reject']] })],
  ['a cancellation', rendered({ cancelled: 'subject-deleted' })],
  [
    'a request with names full of markup',
    rendered({ name: HOSTILE, subject: { title: HOSTILE }, steps: [userStep([BEN, CLEO], ALL, HOSTILE)] }),
  ],
  [
    'a request with the longest names',
    rendered({ name: LONG.slice(0, 100), subject: { title: LONG }, steps: [userStep([BEN], ALL, LONG)] }),
  ],
  [
    'a request with the longest URL',
    rendered({ subject: { url: `https://lighthouse.atlassian.net/browse/${'x'.repeat(255)}` } }),
  ],
  ['a request with an empty title', rendered({ subject: { title: '' } })],
  ['a page with the longest title', rendered({ subject: { kind: 'page', key: '', title: LONG } })],
  ['a page with a hostile title', rendered({ subject: { kind: 'page', key: '', title: HOSTILE } })],
  ['a vote with 100 voters who chose all 20 options', rendered({}, { approval: manyVotes(), recipient: first })],
  ['an outdated approval for a delegate, with a due date', rendered({}, { approval: busyApproval(), recipient: CLEO })],
  ['a request in a channel', inChannel(approvalOf())],
  ['a request in a channel to 100 approvers', inChannel(approvalOf(crowdOf(0)))],
  ['a request in a channel with ten decisions', inChannel(approvalOf(crowdOf(10)))],
  ['a vote in a channel', inChannel(manyVotes())],
  ['an outdated request in a channel with 50 changed fields', inChannel(busyApproval())],
  ['a channel request full of markup', inChannel(hostile(), { people: hostilePeople })],
  ['a request in a channel to people without a Slack user', inChannel(hostile(), { people: namedOnly(hostilePeople) })],
  ['an outcome in a channel', inThread(approvalOf({ decisions: [[BEN, 'reject']] }))],
  ['a channel outcome full of markup', inThread(hostile())],
  ...TOPICS.flatMap((topic): [string, Message][] => [
    [`a notice: ${topic}`, inSlack(approvalOf(), noticeTo(topic))],
    [`a notice full of markup: ${topic}`, inSlack(hostile(), noticeTo(topic))],
    [`a notice of fifty changes: ${topic}`, inSlack(busyApproval(), noticeTo(topic))],
  ]),
  ['a reminder full of markup', inSlack(hostile(), { kind: 'reminder', asking: 0, people: namedOnly(hostilePeople) })],
];

const textsOf = (value: unknown): { type: string; text: string }[] => {
  if (Array.isArray(value)) return value.flatMap(textsOf);
  if (typeof value !== 'object' || value === null) return [];
  const here = textObject.safeParse(value);
  return here.success ? [here.data] : Object.values(value).flatMap(textsOf);
};
const textObject = z.object({ type: z.enum(['plain_text', 'mrkdwn']), text: z.string() });

it.each(MESSAGES)('%s is valid in Slack', (_name, message) => {
  expect(checkedMessage(message)).toEqual([]);
});

it('lists the last nine decisions and a count of the rest while the step is open', () => {
  const words = wordsOf(rendered(crowdOf(99), { recipient: CLEO }));

  expect(words.match(/> approved/g)).toHaveLength(9);
  expect(words).toContain('<@U-person-98> approved');
  expect(words).toContain('90 earlier decisions');
});

it('names all 100 people who decided once the step is closed', () => {
  const words = wordsOf(rendered(crowdOf(100), { recipient: CLEO, comment: 'Fine by me.' }));

  expect(new Set(words.match(/<@U-person-\d+>/g)).size).toBe(100);
  expect(words).toContain('91 more approved: ');
});

it('escapes names in markup', () => {
  const hostile = namedOnly(peopleOf([RITA, BEN, CLEO], { [RITA]: HOSTILE, [CLEO]: HOSTILE }));
  const { text, blocks } = rendered(
    {
      name: HOSTILE,
      subject: { title: HOSTILE },
      steps: [userStep([BEN, CLEO], ALL, HOSTILE)],
      decisions: [[CLEO, 'approve']],
    },
    { people: hostile, kind: 'reminder', asking: 0 },
  );

  const marked = textsOf(blocks).filter(({ type }) => type === 'mrkdwn');

  const ours = /<!date\^\d+\^\{date_short_pretty\} at \{time\}\|[^<>|]*>/g;
  const rest = [text.replace(ours, ''), ...marked.map((each) => each.text.replace(ours, ''))].join('\n');
  expect(rest).not.toMatch(/[<>]/);
  expect(rest).not.toMatch(/&(?!(?:amp|lt|gt);)/);
  expect(marked.length).toBeGreaterThan(0);
});

it('marks all mrkdwn as verbatim', () => {
  const { blocks } = rendered({}, { kind: 'reminder', asking: 0 });

  const marked = JSON.stringify(blocks).match(/"type":"mrkdwn"/g) ?? [];
  const verbatim = JSON.stringify(blocks).match(/"verbatim":true/g) ?? [];

  expect(verbatim).toHaveLength(marked.length);
});

it('stays within Slack’s limits for any names', async () => {
  const word = fc.string({ unit: 'binary', minLength: 1, maxLength: 255 });

  await fc.assert(
    fc.property(word, word, word, word, (name, title, stepName, person) => {
      const message = rendered(
        { name, subject: { title }, steps: [userStep([BEN, CLEO], ALL, stepName)], decisions: [[CLEO, 'reject']] },
        { people: namedOnly(peopleOf([RITA, BEN, CLEO], { [RITA]: person, [CLEO]: person })) },
      );

      expect(checkedMessage(message)).toEqual([]);
    }),
  );
});
