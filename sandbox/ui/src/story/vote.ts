import { hrefOf } from '../places';
import { inSlack } from './paths';
import {
  type ApprovalRef,
  type Chapter,
  hasDecided,
  isReported,
  messagesTo,
  only,
  openingOf,
  outcome,
  requestStep,
  type SandboxView,
  type Step,
} from './progress';

const WITHOUT_PAST = { definition: 'Release date', subject: 'SHOP-1' };

const VOTERS = [
  { name: 'Ada', news: 'This definition asks in its own channel, #releases, and mentions each voter.' },
  { name: 'Ben', news: 'A reply in the thread counts Ada’s vote.' },
  { name: 'Cleo', news: 'Each reply says how many have voted.' },
];

/** If the site's past has no opening for the vote, as in the smaller worlds, the vote is in direct messages. */
export function voteChapter(sandbox: SandboxView): Chapter {
  const approval = openingOf(sandbox, 'vote') ?? WITHOUT_PAST;
  const votes = VOTERS.map(({ name, news }): Step => {
    const thread = threadSeenBy(sandbox, name, approval);
    const toChannel = thread === undefined ? [] : [inSlack(name, /^# releases/)];
    return {
      title: thread === undefined ? `${name} has a vote.` : news,
      hint: `Select “Vote…” in ${name}’s Slack, and choose a day.`,
      path: [
        ...toChannel,
        inSlack(name, /^Thursday/, approval.definition),
        inSlack(name, /^Vote/, approval.definition),
      ],
      done: thread?.hasOwnVote || hasDecided(sandbox, name, approval),
    };
  });
  return {
    id: 'vote',
    title: sandbox.past === undefined ? 'A vote' : 'A vote in a channel',
    href: hrefOf(approval.subject),
    involves: only(...VOTERS.map(({ name }) => name)),
    steps: [
      requestStep(sandbox, approval, 'The team has to pick a day.'),
      ...votes,
      outcome('The votes are in.', 'Slack, the panel, and a comment have the result.', isReported(sandbox, approval)),
    ],
  };
}

/** A channel's post keeps its buttons until everyone has voted, so the replies tell who has. */
function threadSeenBy(sandbox: SandboxView, name: string, approval: ApprovalRef): { hasOwnVote: boolean } | undefined {
  const screen = sandbox.screens.find(only(name));
  if (screen === undefined) return undefined;
  const inChannels = screen.conversations.flatMap(({ kind, messages }) => (kind === 'channel' ? messages : []));
  const post = messagesTo(sandbox, name, approval).findLast(
    (message) => inChannels.includes(message) && (message.threadTs ?? message.ts) === message.ts,
  );
  if (post === undefined) return undefined;
  const replies = inChannels.filter(({ ts, threadTs }) => threadTs === post.ts && ts !== post.ts);
  return { hasOwnVote: replies.some(({ text }) => text.includes(screen.user.name) && text.includes('voted')) };
}
