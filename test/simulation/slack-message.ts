import type { Sandbox } from '../../sandbox/sandbox';
import type { SlackMessage } from '../../sandbox/slack/slack';
import { paragraphsOf } from '../support/slack-reading';
import { CHANNELS, membersOf, slackOf, TEAM, TEAMS } from './cast';
import type { Plan } from './plan';
import { DIRECT } from './requests';

type SeenButton = { readonly id: string; readonly value: string };

/** A message from the app, as a person sees it in Slack. */
export type SeenMessage = {
  /** True if the message mentions neither its subject nor its approval. */
  readonly isHidden: boolean;
  readonly plan: string;
  /** Empty if the approval has one step. */
  readonly step: string;
  readonly headline: string;
  readonly handle: string;
  readonly team: string;
  readonly channel: string;
  readonly ts: string;
  /** Set for a line of a list. */
  readonly blockId?: string;
  readonly postedAt: number;
  /** The number of log entries that the message shows; zero for notices. */
  readonly shown: number;
  /** The buttons that make a decision. */
  readonly choices: readonly SeenButton[];
  /** The IDs of all the message's buttons. */
  readonly buttons: readonly string[];
  /** The value of the message's buttons, which the app uses to find the notification row. */
  readonly token: string | undefined;
  /** Returns every version of the message's text, oldest first. */
  versions(): readonly Version[];
};

/** The full text of a message, including links, and the time from which it was shown. */
export type Version = { readonly from: number; readonly text: string };

const isOfApp = ({ ephemeralTo, botId }: SlackMessage) => ephemeralTo === undefined && botId !== undefined;
const isInChannel = ({ channel }: Pick<SlackMessage, 'channel'>) => CHANNELS.some(({ id }) => id === channel);

export const ABOUT_WORK =
  /^(Work offered|Urgent |SLA at risk|Work still waiting|Work not approved|Asked again|(Work|Approval) not started|While you’re away|Work item moved|Work items? changed|(Offer|Suggestion) ended|No action needed|Routing stopped|Assigne[de] |Reassigned|Taken over|Swap |(Still|Not) assigned|[^:.]*\bon.call)/i;
const isAboutWork = ({ history, text }: SlackMessage): boolean => ABOUT_WORK.test(history[0]?.text ?? text);

/** The direct messages about approvals. */
export const messagesIn = (sandbox: Sandbox): readonly SeenMessage[] =>
  readAll(sandbox, (each) => !isInChannel(each) && !isAboutWork(each));

/** The messages about assignments and shifts, including those in channels. */
export const workMessagesIn = (sandbox: Sandbox): readonly SeenMessage[] => readAll(sandbox, isAboutWork);

const readAll = (sandbox: Sandbox, isMeant: (message: SlackMessage) => boolean): readonly SeenMessage[] =>
  TEAMS.flatMap((team) => {
    const messages = sandbox.slack.messages(team).filter((each) => isOfApp(each) && isMeant(each));
    const direct = messages.filter((each) => !isInChannel(each));
    const owners = ownersOf(sandbox, team, new Set(direct.map(({ channel }) => channel)));
    return messages.map((message) => read(message, owners.get(message.channel) ?? 'nobody'));
  });

/** What a message says while a click on it waits. */
export const PROGRESS = /(Saving|Undoing|Sending) (your|<@\w+>’s) \w+…/;

/** The warning that the store hasn't taken a click. Its answer is still to come. */
export const NOT_SAVED = /Baton hasn’t saved your decision yet/;

/** Returns the app's buttonless replies to one person: ephemeral messages and plain direct messages. */
export function answersTo(sandbox: Sandbox, team: string, handle: string): readonly SlackMessage[] {
  const user = slackOf(handle, team);
  const direct = sandbox.slack.open({ team, user }).conversations.find(({ kind }) => kind === 'dm')?.id;
  return sandbox.slack
    .messages(team)
    .filter((each) => each.ephemeralTo === user || (each.channel === direct && isPlain(each)))
    .filter(({ text }) => !NOT_SAVED.test(text));
}

const isPlain = ({ blocks, history, text }: SlackMessage): boolean =>
  history.length === 0 && !HIDDEN.test(text) && blocks.every(({ type }) => type !== 'actions');

/** Returns the step's name as messages show it: empty unless the plan has several steps. */
export const stepNameIn = ({ steps }: Plan, index: number): string =>
  steps.length > 1 ? (steps[index]?.name ?? '') : '';

/** A reply in the thread of a channel message. */
export type SeenReply = Pick<SlackMessage, 'team' | 'channel' | 'ts' | 'threadTs' | 'postedAt' | 'text'>;

/** Returns the app's messages in channels. Unlike direct messages, they don't belong to any one person. */
export function inChannels(sandbox: Sandbox): {
  readonly requests: readonly SeenMessage[];
  readonly replies: readonly SeenReply[];
} {
  const all = sandbox.slack.messages(TEAM).filter((each) => isOfApp(each) && isInChannel(each) && !isAboutWork(each));
  return {
    requests: all.filter(({ threadTs }) => threadTs === undefined).map((message) => read(message, 'nobody')),
    replies: all.filter(({ threadTs }) => threadTs !== undefined),
  };
}

/** Cached, because the owner of a direct message channel never changes. */
const known = new WeakMap<Sandbox, Map<string, ReadonlyMap<string, string>>>();

function ownersOf(sandbox: Sandbox, team: string, channels: ReadonlySet<string>): ReadonlyMap<string, string> {
  const teams = known.get(sandbox) ?? new Map<string, ReadonlyMap<string, string>>();
  known.set(sandbox, teams);
  const before = teams.get(team);
  if (before !== undefined && [...channels].every((channel) => before.has(channel))) return before;

  const here = new Set(
    sandbox.slack
      .workspaces()
      .find(({ teamId }) => teamId === team)
      ?.members.map(userOf),
  );
  const found = new Set(before?.values());
  const added = membersOf(team)
    .filter((handle) => here.has(slackOf(handle, team)) && !found.has(handle))
    .flatMap((handle) => {
      const { conversations } = sandbox.slack.open({ team, user: slackOf(handle, team) });
      return conversations.filter(({ kind }) => kind === 'dm').map(({ id }) => [id, handle] as const);
    });
  const owners = new Map([...(before ?? []), ...added]);
  teams.set(team, owners);
  return owners;
}

const userOf = ({ userId }: { userId: string }) => userId;

export const clickable = (messages: readonly SeenMessage[]) => messages.filter(({ choices }) => choices.length > 0);

/** Matches the placeholder for a subject that the reader may not see, or whose access is unknown. */
export const HIDDEN = /^[^:]+: an? (page|work item)\b/;

export const REQUEST_AGAIN = 'request-again';

const KINDS = ['approve', 'reject', 'request-changes', 'abstain', 'vote'];
export const kindOfChoice = (id: string) => id.replace(/-form$/, '');

/** The small print of a direct request has no name. It is empty, or begins with one of these. */
const NO_DEFINITION = /^$|^\d| asked|^(Can be undone until|Requested by|You can undo|Saving|Undoing|Sending)/;

function read(message: SlackMessage, handle: string): SeenMessage {
  const texts = message.blocks.flatMap(textsOf);
  const [title = ''] = texts;
  const at = title.indexOf(': ');
  const [smallPrint = ''] = message.blocks.filter(({ type }) => type === 'context').flatMap(textsOf);
  const facts = smallPrint.split(' · ');
  // A page's space and version come first.
  const named = facts[facts.findIndex((fact) => /^Version \d+$/.test(fact)) + 1];
  const buttons = message.blocks.flatMap(buttonsOf);
  const ids = buttons.map(({ id }) => id);
  const isAboutOneApproval =
    /^(?!Team summary|Waiting for you).*: /.test(title) &&
    (ids.includes('open') || ids.includes('newer')) &&
    !ids.includes('check-access');
  // A request has no buttons while it shows a click's progress, but it keeps its tally.
  const beginsWithTally = title.startsWith('Approval requested: ') && /^\d+ (of \d+ )?approval/.test(named ?? '');
  const isDirect = beginsWithTally || (isAboutOneApproval && NO_DEFINITION.test(named ?? ''));
  const [plan = '', step = ''] = isDirect ? [DIRECT.name] : (named?.split(', step ') ?? []);
  const shown = message.blocks.flatMap(({ block_id }) => /^(?:actions|reminder)-(\d+)/.exec(block_id)?.[1] ?? [])[0];
  const choices = buttons.filter(({ id }) => KINDS.includes(kindOfChoice(id)) || id === 'withdraw');
  return {
    isHidden: HIDDEN.test(title),
    shown: Number(shown ?? 0),
    headline: title.slice(0, at),
    plan,
    step,
    handle,
    team: message.team,
    channel: message.channel,
    ts: message.ts,
    postedAt: message.postedAt,
    choices,
    buttons: ids,
    token: buttons.find(({ value }) => value !== '')?.value,
    versions: () => versionsOf(message),
  };
}

function versionsOf({ postedAt, history, text, blocks }: SlackMessage): readonly Version[] {
  const begins = [postedAt, ...history.map(({ until }) => until)];
  return [...history, { text, blocks }].map((each, index) => ({
    from: begins[index] ?? postedAt,
    text: `${each.text} ${JSON.stringify(each.blocks)}`,
  }));
}

function textsOf(block: Record<string, unknown>): string[] {
  if (block.type === 'rich_text') return paragraphsOf(block);
  const elements = block.type === 'context' && Array.isArray(block.elements) ? block.elements : [block.text];
  return elements.flatMap((each: unknown) => textOf(each) ?? []);
}

function textOf(value: unknown): string | undefined {
  const text = typeof value === 'object' && value !== null && 'text' in value ? value.text : undefined;
  return typeof text === 'string' ? text : undefined;
}

function buttonsOf(block: Record<string, unknown>): SeenButton[] {
  if (block.type !== 'actions' || !Array.isArray(block.elements)) return [];
  return block.elements.flatMap((each: { action_id?: unknown; value?: unknown; options?: { value: string }[] }) =>
    each.options === undefined
      ? [{ id: String(each.action_id), value: String(each.value ?? '') }]
      : each.options.map((option) => {
          const [id = '', value = ''] = option.value.split(' ');
          return { id, value };
        }),
  );
}
