import type { Button, HomeView, KnownBlock, MrkdwnElement } from '@slack/types';
import { APP_COMMAND } from '../../../base/app-names';
import type { AccountId, Instant } from '../../../base/shared/brand';
import { isActiveAbsence } from '../../../site/people/core/absence';
import type { DelegationRule } from '../../../site/people/core/delegation';
import type { People } from '../../../site/people/core/model';
import { BACK, CHANGE, DELEGATE, DIGEST, END_DELEGATION, REFRESH, SETTINGS } from '../../blocks/actions';
import { delayText, progressBlock } from '../../blocks/click-progress';
import { deadlineText } from '../../blocks/deadline';
import {
  actions,
  context,
  header,
  label,
  mrkdwn,
  mrkdwnSection,
  nameOfSubject,
  personIn,
  plain,
  section,
  sentenceIn,
} from '../../blocks/elements';
import { clip, escapeMrkdwn, LIMITS } from '../../blocks/limits';
import { withMrkdwnLinks } from '../../blocks/links';
import type { SlackBehavior } from '../../core/delivery';
import { EMPTY_INBOX_TEXT, type Inbox, type OpenItem, type OpenTask, type Overview } from '../../core/inbox';
import type { Preferences } from '../../core/quiet';
import { changeBlocks } from '../../templates/changes';
import type { RequiredTrust } from '../clicks/senders';
import { NO_LIST_WITHOUT_LINK } from '../words';
import { availabilityText, ruleText } from './away-words';
import { digestText } from './digest';

export type HomeContent =
  | { readonly linked: false; readonly said?: string }
  | {
      readonly linked: true;
      /** The outcome of the last action, in mrkdwn. */
      readonly said?: string;
      readonly undo?: Button;
      /** Explains, in mrkdwn, that the titles are hidden because Atlassian's quota is used up. */
      readonly paused?: string;
      /** When that quota returns, if a click is waiting for it. */
      readonly pausedUntil?: Instant;
      readonly account: AccountId;
      readonly trust: RequiredTrust;
      readonly at: Instant;
      readonly inbox: Inbox;
      readonly overviews?: readonly Overview[];
      readonly delegations: readonly DelegationRule[];
      readonly preferences: Preferences | undefined;
      readonly people: People;
      readonly behavior: SlackBehavior;
    };

type LinkedContent = Extract<HomeContent, { linked: true }>;

export const SHOWN_TASKS = 20;
export const SHOWN_REQUESTS = 5;
const SHOWN_DELEGATIONS = 5;
const MAX_BLOCKS = 100;
const BLOCKS_PER_TASK = 3;
const EXTRA_BLOCKS_IF_STYLED = 2;
const DIVIDER: KnownBlock = { type: 'divider' };

/** Always renders the same page for the same content. */
export function renderHome(content: HomeContent): HomeView {
  const accessory = content.linked ? content.undo : undefined;
  const said = content.said === undefined ? [] : [{ ...mrkdwnSection(content.said), accessory }];
  const blocks = [...said, ...(content.linked ? personBlocks(content) : linkPromptBlocks())];
  // Only a page with very many items lacks the room for its dividers.
  return { type: 'home', blocks: blocks.length > MAX_BLOCKS ? blocks.filter((block) => block !== DIVIDER) : blocks };
}

const divided = (items: readonly (readonly KnownBlock[])[]): KnownBlock[] =>
  items.flatMap((blocks, index) => (index === 0 ? blocks : [DIVIDER, ...blocks]));

/** Rich text, because Slack would format the title in mrkdwn. */
const titleBlock = (item: OpenItem): KnownBlock => ({
  type: 'rich_text',
  elements: [
    {
      type: 'rich_text_section',
      elements: [{ type: 'text', text: clip(nameOf(item), LIMITS.sectionText), style: { bold: true } }],
    },
  ],
});

/** For a title that shares its block. mrkdwn has no escape for an asterisk, which would end the bold text early. */
function titleLine(item: OpenItem): string {
  const title = escapeMrkdwn(nameOf(item), 255).trim();
  return title.includes('*') ? title : `*${title}*`;
}

const linkPromptBlocks = (): KnownBlock[] => [
  header('Welcome to Baton'),
  mrkdwnSection(NO_LIST_WITHOUT_LINK),
  actions([button(REFRESH, 'Check again', 'again')]),
];

function personBlocks(content: LinkedContent): KnownBlock[] {
  const { tasks } = content.inbox;
  return [
    ...(content.paused === undefined ? [] : [mrkdwnSection(content.paused)]),
    header('Waiting for you'),
    ...(tasks.length === 0 ? [section(EMPTY_INBOX_TEXT)] : []),
    ...divided(limitStyledTasks(tasks.slice(0, SHOWN_TASKS)).map((task) => taskBlocks(task, content))),
    ...overflowBlocks(SHOWN_TASKS, tasks),
    ...requestBlocks(content),
    ...context([
      mrkdwn(`To request approval, type \`${APP_COMMAND} request\` and a work item’s key or a page’s link.`),
    ]),
    ...overviewBlocks(content),
    DIVIDER,
    ...awayBlocks(content),
    ...settingsBlocks(content),
  ];
}

/**
 * A task's `styled` holds its changes (`sections`) and its excerpt as rich text, which takes extra blocks. Those come
 * out of the room of the tasks that the page doesn't have: with 18 of 20 tasks, three can be styled. The tasks with the
 * most changes go first, and the others fall back to their plain lines.
 */
function limitStyledTasks(tasks: readonly OpenTask[]): readonly OpenTask[] {
  const spareBlocks = BLOCKS_PER_TASK * (SHOWN_TASKS - tasks.length);
  const keptStyles = tasks
    .flatMap((task) => task.styled ?? [])
    .sort((a, b) => b.sections.length - a.sections.length)
    .slice(0, Math.floor(spareBlocks / EXTRA_BLOCKS_IF_STYLED));
  return tasks.map((task) => ({ ...task, styled: keptStyles.find((styled) => styled === task.styled) }));
}

/** The title and the lines share one block, unless styled changes stand between them. */
function titleAndBodyBlocks(task: OpenTask, people: People): KnownBlock[] {
  const { styled, addresses = [] } = task;
  const lines = (styled ?? task).lines.map((line) => withMrkdwnLinks(sentenceIn(people, line), addresses));
  const changes = styled?.sections ?? [];
  const styledBlocks = changeBlocks(changes, people, styled?.excerpt, styled?.attachments);
  if (lines.length === 0) return [titleBlock(task), ...styledBlocks];
  if (changes.length > 0) return [titleBlock(task), ...styledBlocks, mrkdwnSection(lines.join('\n'))];
  return [mrkdwnSection([titleLine(task), ...lines].join('\n')), ...styledBlocks];
}

const overflowBlocks = (shown: number, all: readonly unknown[]): KnownBlock[] =>
  all.length > shown ? context([plain(`… and ${all.length - shown} more`, 50)]) : [];

const nameOf = ({ subject, title }: OpenItem): string => nameOfSubject(subject) || title;

const plainFact = (fact: string | undefined, maxChars: number) => (fact ? [plain(fact, maxChars)] : []);

function dueFacts({ dueAt, dueOn, isOverdue }: OpenTask, timeZone: string | undefined): MrkdwnElement[] {
  if (dueAt === undefined) return [];
  return [mrkdwn(`${isOverdue ? '*Overdue* since' : 'Due'} ${deadlineText({ dueAt, dueOn }, timeZone)}`)];
}

function requesterFacts({ requester }: OpenTask, { account, people }: LinkedContent): MrkdwnElement[] {
  if (requester === undefined) return [];
  return [mrkdwn(`Requested by ${requester === account ? 'you' : personIn(people, requester)}`)];
}

/** While a click on the task waits for its check, its progress takes the place of the buttons. */
function taskBlocks(task: OpenTask, content: LinkedContent): KnownBlock[] {
  const { account, people, preferences, behavior, pausedUntil } = content;
  const timeZone = preferences?.timeZone ?? people.get(account)?.timeZone;
  const { title, progress, inPlaceOf, buttons } = task;
  return [
    ...titleAndBodyBlocks(task, people),
    ...context([
      ...plainFact(title, 150),
      ...requesterFacts(task, content),
      ...plainFact(progress, 300),
      ...(inPlaceOf === undefined ? [] : [mrkdwn(`*Delegated to you* by ${personIn(people, inPlaceOf)}`)]),
      ...(task.facts === undefined ? [] : [mrkdwn(sentenceIn(people, task.facts))]),
      ...dueFacts(task, timeZone),
    ]),
    task.click === undefined
      ? { ...actions(buttons(behavior, timeZone)), block_id: task.blockId }
      : progressBlock(task.click, task.click.isDelayed && delayText(task.subject, pausedUntil)),
  ].filter((block) => block.type !== 'actions' || block.elements.length > 0);
}

const overviewBlocks = ({ overviews = [], people }: LinkedContent): KnownBlock[] =>
  overviews.flatMap(({ title, lines }) => [
    header(title),
    mrkdwnSection(lines.map((line) => sentenceIn(people, line)).join('\n')),
  ]);

function requestBlocks({ inbox: { requests }, behavior, people }: LinkedContent): KnownBlock[] {
  if (requests.length === 0) return [];
  return [
    header('Requested by you'),
    ...divided(
      requests
        .slice(0, SHOWN_REQUESTS)
        .map((request) => [
          titleBlock(request),
          ...context([
            ...plainFact(request.title, 150),
            ...plainFact(request.progress, 300),
            ...(request.waitingFor === undefined ? [] : [mrkdwn(sentenceIn(people, request.waitingFor))]),
          ]),
          actions(request.buttons(behavior)),
        ]),
    ),
    ...overflowBlocks(SHOWN_REQUESTS, requests),
  ];
}

function awayBlocks({ delegations, at, people, behavior }: LinkedContent): KnownBlock[] {
  const plannedOrPartialRules = delegations
    .filter((rule) => rule.until > at && !isActiveAbsence(rule, at))
    .sort((a, b) => a.from - b.from);
  const buttons = delegations.some((rule) => isActiveAbsence(rule, at))
    ? [button(END_DELEGATION, 'I’m back', BACK), button(DELEGATE, 'Change…', CHANGE)]
    : [button(DELEGATE, 'Set as away…', 'delegate')];
  return [
    header('Away'),
    mrkdwnSection(availabilityText(delegations, at, people)),
    behavior.actWithoutLogin
      ? actions(buttons)
      : section('You can change this under Baton’s My settings in Jira or Confluence.'),
    ...plannedOrPartialRules.slice(0, SHOWN_DELEGATIONS).map(
      (rule): KnownBlock => ({
        type: 'section',
        text: mrkdwn(ruleText(rule, at, people)),
        accessory: behavior.actWithoutLogin ? button(END_DELEGATION, 'Remove', rule.id) : undefined,
      }),
    ),
    ...overflowBlocks(SHOWN_DELEGATIONS, plannedOrPartialRules),
  ];
}

const TRUST: Record<RequiredTrust, string> = {
  verified: 'You confirmed that this Slack user is you.',
  admin: 'An admin linked this Slack user to your Atlassian account.',
  'email-match': `Baton found you by your email address. Type \`${APP_COMMAND} link\` in any channel to confirm that it is you.`,
};

function settingsBlocks({ preferences, trust }: LinkedContent): KnownBlock[] {
  const quiet = preferences?.quietHours;
  const zone = preferences === undefined ? '' : ` (${preferences.timeZone})`;
  return [
    header('Your settings'),
    section(quiet === undefined ? 'Quiet hours: none' : `Quiet hours: ${quiet.from} to ${quiet.to}${zone}`),
    mrkdwnSection(digestText(preferences).join('\n')),
    actions([button(SETTINGS, 'Quiet hours…', 'settings'), button(DIGEST, 'Daily digest…', 'digest')]),
    ...context([mrkdwn(TRUST[trust])]),
  ];
}

const button = (action: string, name: string, value: string): Button => ({
  type: 'button',
  action_id: action,
  text: label(name),
  value,
});
