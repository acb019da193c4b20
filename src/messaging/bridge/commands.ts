import * as z from 'zod/mini';
import { APP_NAME } from '../../base/app-names';
import type { Clock, Log } from '../../base/ports';
import { noteOnReceipt } from '../../base/runtime/tracing';
import {
  type Instant,
  type SlackTeamId,
  type SlackUserId,
  toSlackTeamId,
  toSlackUserId,
} from '../../base/shared/brand';
import { describeError, NewerFormatError } from '../../base/shared/errors';
import { UPGRADE_NEEDED } from '../../base/shared/known-states';
import { textKey } from '../../base/shared/names';
import type { ProductHome } from '../../site/subjects/homes';
import { escapeUrl } from '../blocks/elements';
import { escapeMrkdwn } from '../blocks/limits';
import { renderAnswer } from '../blocks/render';
import { EMPTY_INBOX_TEXT, type InboxLoader } from '../core/inbox';
import type { Connection } from '../workspaces/model';
import type { Senders } from './clicks/senders';
import type { AwayCommands } from './home/away';
import type { PauseTexts } from './pause';
import { openRequestForm, type RequestCommandDeps } from './request-command';
import type { FollowUp } from './requests/enqueue';
import type { SlackOrigin } from './requests/parse';
import { answer, jsonAnswer, type RequestContext, type SlackAnswer, type SlackRoute } from './requests/requests';
import { FAILED, NO_LIST_WITHOUT_LINK, refusedText } from './words';

/** Links a Slack user to the account that enters the code on one of these pages. */
export type LinkCode = { readonly code: string; readonly homes: readonly ProductHome[]; readonly expiresAt: Instant };

type Deps = RequestCommandDeps & {
  clock: Clock;
  correlation: string;
  log: Log;
  senders: Pick<Senders, 'check' | 'resolveLink'>;
  away: AwayCommands;
  followUp: FollowUp;
  pause: Pick<PauseTexts, 'refusal'>;
  loadInbox: InboxLoader;
  issueLinkCode: (team: SlackTeamId, user: SlackUserId) => Promise<LinkCode>;
};

type Caller = SlackOrigin & {
  readonly responseUrl?: string;
  readonly trigger?: string;
  readonly command: string;
  readonly text: string;
};

/**
 * An answer that is ready within this time goes into the HTTP response, and a later one to the response URL. Slack
 * waits three seconds, but its timestamp is only exact to the second, and the response can take another to arrive.
 */
const INLINE_MS = 1_000;

const SUBCOMMANDS = ['list', 'request', 'link', 'away', 'back'];
const form = z.object({
  command: z.string().check(z.startsWith('/')),
  text: z._default(z.string(), ''),
  team_id: z.string().check(z.minLength(1)),
  user_id: z.string().check(z.minLength(1)),
  enterprise_id: z.optional(z.string()),
  response_url: z.optional(z.string()),
  trigger_id: z.optional(z.string()),
});

const helpFor = (command: string): string =>
  [
    '*What you can type*',
    `\`${command}\` or \`${command} list\` shows what’s waiting for you.`,
    `\`${command} request SHOP-12\` asks for approval of a work item. A link to a work item or page works too.`,
    `\`${command} away until friday\` or \`until 16 oct\` marks you as away. Name your first day back.`,
    `\`${command} away for 1 hour\`, \`tomorrow\`, \`until 14:00\`, and \`from monday until friday\` work too.`,
    `\`${command} back\` makes you available again. \`${command} away cancel\` cancels your next absence, or the one on a day that you add.`,
    `\`${command} link\` links your Slack user to your Atlassian account.`,
    `\`${command} help\` shows this.`,
    `${APP_NAME}’s Home tab has your settings and everything waiting for you.`,
  ].join('\n');

const MAX_WORD_CHARS = 40;
const unknownCommandText = (subcommand: string): string =>
  `Baton does not know “${escapeMrkdwn(subcommand, MAX_WORD_CHARS)}”.`;

/** https://docs.slack.dev/interactivity/implementing-slash-commands */
export function createCommands(deps: Deps): SlackRoute {
  const { clock, log, senders, loadInbox, issueLinkCode, away, followUp, pause } = deps;
  const id = `command:${deps.correlation}`;
  const failureText = async (): Promise<string> => (await pause.refusal()) ?? FAILED;

  return async function handle(body, context) {
    const { data } = form.safeParse(Object.fromEntries(new URLSearchParams(body)));
    if (data === undefined) {
      noteOnReceipt({ outcome: 'rejected' });
      log.info('slack-command-ignored');
      return answer(200);
    }
    const sender = {
      team: toSlackTeamId(data.team_id),
      user: toSlackUserId(data.user_id),
      // A slash command identifies only the workspace it was typed in, so use that as the user's workspace.
      userTeam: toSlackTeamId(data.team_id),
      enterprise: data.enterprise_id || undefined,
      responseUrl: data.response_url,
      trigger: data.trigger_id,
      command: escapeMrkdwn(data.command, MAX_WORD_CHARS),
      // Short links are case-sensitive, so this is the text as it was typed.
      text: data.text,
    };
    const texts = await runTyped(textKey(data.text) || 'list', sender, context);
    if (texts.length === 0) return answer(200);
    if (clock.now() - context.sentAt < INLINE_MS) return ephemeral(texts);
    const { team, user, responseUrl } = sender;
    // A `refusal` task suits any answer: it is sent only once, and as a direct message if the response URL fails.
    await followUp({ type: 'refusal', id, to: { team, user, responseUrl }, text: texts.join('\n') });
    return answer(200);
  };

  /** Returns the paragraphs of the answer, or none if a modal or a queued task answers instead. */
  async function runTyped(typed: string, sender: Caller, { connections }: RequestContext): Promise<readonly string[]> {
    const [subcommand = '', ...args] = typed.split(' ');
    if (subcommand === 'help') return [helpFor(sender.command)];
    if (!SUBCOMMANDS.includes(subcommand)) return [unknownCommandText(subcommand), helpFor(sender.command)];
    try {
      const connection = await senders.check(sender, connections);
      if (connection.ok) return await runSubcommand(subcommand, args.join(' '), sender, connection.value);
      noteOnReceipt({ outcome: 'rejected' });
      return [refusedText(connection.error)];
    } catch (error) {
      noteOnReceipt({ outcome: 'rejected' });
      log.error('command-failed', { ...describeError(error) });
      return [error instanceof NewerFormatError ? UPGRADE_NEEDED : await failureText()];
    }
  }

  async function runSubcommand(
    subcommand: string,
    args: string,
    sender: Caller,
    connection: Connection,
  ): Promise<readonly string[]> {
    if (subcommand === 'list') return runList(sender);
    if (subcommand === 'request') return openRequestForm(deps, sender, connection);
    if (subcommand === 'link') return [await runLink(sender)];
    return [await runAbsence(subcommand, args, sender, connection)];
  }

  async function runAbsence(
    subcommand: string,
    args: string,
    sender: SlackOrigin,
    connection: Connection,
  ): Promise<string> {
    const text = await changeAbsence(subcommand, args, sender, connection);
    await followUp({ type: 'home', team: sender.team, user: sender.user });
    return text;
  }

  function changeAbsence(
    subcommand: string,
    args: string,
    sender: SlackOrigin,
    connection: Connection,
  ): Promise<string> {
    if (subcommand === 'away') {
      const [word, ...start] = args.split(' ');
      if (word === 'cancel') return away.cancelPlanned(sender, start.join(' '), connection);
      return away.setAway(sender, args, connection);
    }
    const when = args.replace(/^(until|till|on|at) /, '');
    if (['', 'now', 'today'].includes(when)) return away.setBack(sender);
    // `back on friday` and `back in 1 hour` announce an absence instead of ending one.
    return away.setAway(sender, when.startsWith('in ') ? when.replace('in', 'for') : `until ${when}`, connection);
  }

  /** Returns an empty array if a queued task will send the list later. */
  async function runList({ team, user, responseUrl }: Caller): Promise<readonly string[]> {
    const linked = await senders.resolveLink(team, user);
    if (linked === undefined) return [NO_LIST_WITHOUT_LINK];
    const { tasks } = await loadInbox(linked.account, { tasks: 0, requests: 0 });
    if (tasks.length === 0) return [EMPTY_INBOX_TEXT];
    await followUp({ type: 'list', id, team, user, responseUrl });
    return [];
  }

  async function runLink({ team, user }: SlackOrigin): Promise<string> {
    const { code, homes, expiresAt } = await issueLinkCode(team, user);
    const minutes = Math.max(1, Math.round((expiresAt - clock.now()) / 60_000));
    const places = homes.map(({ product, url }) => ({
      name: product === 'jira' ? 'Jira' : 'Confluence',
      link: escapeUrl(`${url}/settings/link/${encodeURIComponent(code)}`),
    }));
    const links = places.map(
      ({ name, link }) => `<${link}|Link your Atlassian account${places.length > 1 ? ` in ${name}` : ''}>`,
    );
    const where = `in ${places.map(({ name }) => name).join(' or ')}, under Baton’s My settings`;
    return `${links.join('\n')}\nOr enter the code \`${escapeMrkdwn(code, 40)}\` ${where}. The code works once, for ${minutes} minutes. Don’t share it or the link.`;
  }
}

/** A response that only the sender sees. */
const ephemeral = (texts: readonly string[]): SlackAnswer =>
  jsonAnswer({ response_type: 'ephemeral', ...renderAnswer(texts) });
