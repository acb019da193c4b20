import { accountId } from '../../../sandbox/world/world';
import { taskOfNotice } from '../../../src/approvals/notify/notices';
import type { Topic } from '../../../src/approvals/notify/topics';
import type { Name } from '../../support/company';
import { asking, type Options, openPolicy, PAGE, type Policy } from '../edits/policy';
import { TURNS } from '../edits/turn-endings';
import { FAULT_ENDINGS } from './fault-notice-stories';
import { type Endings, followNotice } from './notice-story';

type Deed = (policy: Policy) => unknown;
/** `begin` follows Rita's request. `label` heads the notice to `who`. */
type Scene = { who: Name; label: string; options?: Options; begin: readonly Deed[] };

function endingsOf({ who, label, options, begin }: Scene, deeds: Record<string, Deed>): Endings {
  const storyOf = (deed: Deed) => async () => {
    const policy = await openPolicy(options);
    await policy.start();
    for (const each of begin) await each(policy);
    await policy.wait(2);
    const messages = () => policy.slackOf(who).conversations.flatMap((each) => each.messages);
    async function fulfill(): Promise<void> {
      await deed(policy);
      await policy.wait(2);
    }
    return { notice: followNotice(messages, label), fulfill };
  };
  return Object.fromEntries(Object.entries(deeds).map(([how, deed]) => [how, storyOf(deed)]));
}

/** One way for each turn, because `edits/turns.test.ts` plays them all. */
function turnEndingsOf(topic: string): Endings {
  const turn = TURNS.find(({ task }) => task === taskOfNotice({ topic }));
  const [how, deed] = turn?.endings.at(-1) ?? [];
  return turn && how && deed ? endingsOf(turn, { [how]: deed }) : {};
}

const [CLEO, RITA] = [accountId('cleo'), accountId('rita')];
const approve: Deed = (policy) => policy.decide('ben');
const edit: Deed = (policy) => policy.edit('dev', 950);
const undoEdit: Deed = (policy) => policy.edit('dev', 150);
const cancel: Deed = (policy) => policy.act('ada', 'cancel');
const trash: Deed = ({ sandbox }) => sandbox.confluence.trash(PAGE.id, CLEO);
const ask: Deed = (policy) => policy.act('ben', 'ask', { step: 0, comment: 'With breakfast?' });
const answer: Deed = async ({ act, newest }) =>
  act('rita', 'answer', { question: (await newest()).questions?.[0]?.id, comment: 'Yes' });

const ENDINGS: Partial<Record<Topic, Endings>> = {
  ...FAULT_ENDINGS,
  outcome: endingsOf(
    { who: 'rita', label: 'Cancelled', begin: [trash] },
    { 'the deleted page is restored': (policy) => policy.edit('cleo', 150) },
  ),
  'one-rejection': endingsOf(
    {
      who: 'rita',
      label: 'One approver said no',
      options: {
        step: { asks: asking('ben', 'eva', 'lea'), quorum: { type: 'number', pass: 2 } },
        terms: { undoMinutes: 10 },
      },
      begin: [(policy) => policy.decide('ben', 'reject')],
    },
    { 'the rejection is undone': (policy) => policy.call('ben', 'approvals/withdraw') },
  ),
  'vote-closable': endingsOf(
    {
      who: 'ana',
      label: 'Enough people have voted',
      options: {
        step: {
          asks: asking('ben', 'eva'),
          quorum: { type: 'any' },
          vote: { options: [{ name: 'Yes' }, { name: 'No' }], moderator: accountId('ana') },
          allow: {},
        },
      },
      begin: [(policy) => policy.decide('ben', 'vote', { options: [0] })],
    },
    {
      'the vote is undone': (policy) => policy.call('ben', 'approvals/withdraw'),
      'the last person votes': (policy) => policy.decide('eva', 'vote', { options: [0] }),
      'the page is edited': edit,
      'she closes it': (policy) => policy.act('ana', 'close-vote', { step: 0 }),
    },
  ),
  'question-reminder': endingsOf(
    {
      who: 'rita',
      label: 'Answer still needed',
      options: { step: { deadline: { dueInMinutes: 2_880, remindBeforeMinutes: [1_440] } } },
      begin: [ask, (policy) => policy.days(1)],
    },
    { 'the question is answered': answer, 'the asker decides': approve, 'the approval is cancelled': cancel },
  ),
  answer: endingsOf(
    { who: 'ben', label: 'Question answered', begin: [ask, answer] },
    {
      'the asker decides': approve,
      'the approval is cancelled': cancel,
      'the seat is reassigned': (policy) =>
        policy.act('ada', 'reassign', { step: 0, from: accountId('ben'), to: accountId('eva'), reason: 'Busy' }),
    },
  ),
  'content-changed': endingsOf(
    { who: 'ben', label: 'Content changed', options: { changes: { onChange: 'tell' } }, begin: [edit] },
    { 'the edit is undone': undoEdit },
  ),
  'asked-again': endingsOf(
    {
      who: 'rita',
      label: 'Content changed',
      options: { step: { asks: asking('ben', 'eva'), quorum: { type: 'all' } } },
      begin: [approve, edit],
    },
    { 'the page is edited again': (policy) => policy.edit('dev', 200) },
  ),
  // Its own person finds this turn only on their list, so the notice is that of a stand-in.
  'still-open': endingsOf(
    {
      who: 'ada',
      label: 'Outdated request still open',
      options: { changes: { onChange: 'mark' } },
      begin: [
        (policy) => policy.start('eva'),
        edit,
        ({ sandbox }) => sandbox.jira.setActive(RITA, false),
        (policy) => policy.days(2),
      ],
    },
    {
      'the request is cancelled': async ({ call, approvals }) =>
        call('ada', 'approvals/act', { approvalId: (await approvals())[1]?.id, action: { type: 'cancel' } }),
      'the edit is undone': undoEdit,
    },
  ),
  news: endingsOf(
    {
      who: 'lea',
      label: 'Approved',
      options: { terms: { tell: { people: [accountId('lea')] }, validity: { days: 1 } } },
      begin: [approve],
    },
    {
      'the page is edited': edit,
      'the page is deleted': trash,
      'the approval lapses': (policy) => policy.days(2),
      'a newer request is rejected': (policy) => policy.start().then(() => policy.decide('ben', 'reject')),
    },
  ),
};

export const approvalEndingsOf = (topic: string): Endings => ({ ...turnEndingsOf(topic), ...ENDINGS[topic as Topic] });
