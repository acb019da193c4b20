import { APP_COMMAND } from '../../base/app-names';
import type { Ids } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { PermanentError, TransientError, UnknownOutcomeError } from '../../base/shared/errors';
import { err, ok, type Result } from '../../base/shared/result';
import type { SlackClient } from '../../clients/slack/client';
import { asDirect, RECONNECT, remedyFor } from '../../clients/slack/remedies';
import { checkChannel } from '../../messaging/workspaces/channels';
import type { Connection } from '../../messaging/workspaces/connections';
import {
  CHECK_STARTED,
  checkMessage,
  type InboundCheck,
  type InboundCheckState,
} from '../../messaging/workspaces/inbound-check';
import type { SlackLookup } from '../../site/people/core/model';
import type { Directory } from '../../site/people/directory';
import { missingScopes } from './app-manifest';
import type { SlackCheckLine, SlackCheckView } from './contract';
import { describeInboundRefusal } from './settings-view';

type Client = Pick<SlackClient, 'whoAmI' | 'fetchChannel' | 'joinChannel' | 'post' | 'update'>;
type Deps = {
  clientOf: (connection: Connection) => Client;
  find: Directory['find'];
  reasonText: (code: string) => string;
  ids: Ids;
  inboundCheck: Pick<InboundCheck, 'begin'>;
};

/** `scopes` are the token's scopes, or undefined if Slack refused the token. */
export type SelfCheck = SlackCheckView & { readonly scopes: readonly string[] | undefined };

const TRY_AGAIN = 'Baton can’t reach Slack. Try again in a minute.';
/** The remedy for a refusal that is undocumented or caused by a bug in Baton. */
const TRY_OR_RECONNECT =
  'Send the test message once more. If Slack refuses it again, select “Authorize again” in Baton’s settings, under Slack and email.';

const line = (
  check: SlackCheckLine['check'],
  state: SlackCheckLine['state'],
  text: string,
  remedy?: string,
): SlackCheckLine => ({ check, state, text, remedy });

/** Without a working token nothing else can be checked. */
const reportBadToken = (problem: SlackCheckLine, because = 'the token does not work'): SelfCheck => ({
  lines: [
    problem,
    ...(['scopes', 'channel', 'mapping', 'round-trip', 'way-back'] as const).map((check) =>
      line(check, 'skipped', `Not checked, since ${because}.`),
    ),
  ],
  scopes: undefined,
});

const reportTokenFailure = (failure: Failure): SelfCheck =>
  failure.isUnanswered
    ? reportBadToken(failureLine('token', 'Slack didn’t answer', failure), 'Slack didn’t answer')
    : reportBadToken(failureLine('token', 'Slack refuses the token', failure));

/**
 * Sends a test message along the same path as a real request, and reports one line for each stage: the token, its
 * scopes, the default channel, finding the admin in Slack (`mapping`), posting and updating (`round-trip`), and
 * receiving the admin's click (`way-back`).
 */
export function createSelfCheck({ clientOf, find, reasonText, ids, inboundCheck }: Deps) {
  return async function run(connection: Connection, account: AccountId): Promise<SelfCheck> {
    const client = clientOf(connection);
    const identity = await trySlack(() => client.whoAmI());
    if (!identity.ok) return reportTokenFailure(identity.error);
    const { team, botUser, scopes } = identity.value;
    if (team !== connection.team || botUser !== connection.botUser) {
      const text = 'The token belongs to another workspace or another Slack app.';
      return reportBadToken(line('token', 'problem', text, RECONNECT));
    }
    const lookup = (await find([account], team)).get(account)?.slack;
    const user = userIn(team, lookup);
    await inboundCheck.begin();
    const check = ids.next('check');
    const roundTripLine = await sendTestMessage(client, connection, { user, check });
    const isMessageSent = roundTripLine.state === 'ok';
    const lines = [
      line('token', 'ok', `Baton is signed in to ${connection.teamName}.`),
      scopeLine(scopes.length > 0 ? scopes : connection.scopes),
      await checkDefaultChannel(client, connection),
      mappingLine(user, lookup),
      roundTripLine,
      isMessageSent
        ? inboundLine({ type: 'waiting' })
        : line('way-back', 'skipped', 'Not checked, since there is no message with a button.'),
    ];
    return { lines, scopes, check: isMessageSent ? check : undefined };
  };

  function mappingLine(user: string | undefined, lookup: SlackLookup | undefined): SlackCheckLine {
    if (user !== undefined) return line('mapping', 'ok', 'Baton found you in Slack.');
    if (lookup === undefined || lookup.type === 'unresolved') {
      return line('mapping', 'problem', 'Jira or Slack did not say who you are in Slack.', TRY_AGAIN);
    }
    const reason = lookup.type === 'none' ? lookup.reason : 'no-slack-user';
    return line('mapping', 'problem', `You were not found in Slack. ${reasonText(reason)}`, MAPPING_REMEDIES[reason]);
  }
}

const LINK = `link your account with ${APP_COMMAND} link.`;
const USE_SAME_EMAIL = `Use the same email address in Slack and Atlassian, or ${LINK}`;

/** The text of any other reason, such as a missing scope, has its own advice. */
const MAPPING_REMEDIES: Readonly<Record<string, string>> = {
  'no-slack-user': USE_SAME_EMAIL,
  'slack-bot': USE_SAME_EMAIL,
  'no-email': `In Slack, ${LINK}`,
  'slack-elsewhere': `Join this workspace, and ${LINK}`,
  'slack-deactivated': `Ask a Slack admin to reactivate it. If you have another Slack user, ${LINK}`,
  'slack-email-unconfirmed': `Confirm it in Slack, or ${LINK}`,
};

const userIn = (team: Connection['team'], lookup: SlackLookup | undefined) =>
  lookup?.type === 'user' && lookup.team === team ? lookup.user : undefined;

function scopeLine(scopes: readonly string[]): SlackCheckLine {
  if (scopes.length === 0) return line('scopes', 'skipped', 'Not checked: Slack doesn’t say which scopes it granted.');
  const missing = missingScopes(scopes);
  if (missing.length === 0) return line('scopes', 'ok', 'All scopes are granted.');
  return line('scopes', 'problem', `These scopes are missing: ${missing.join(', ')}.`, remedyOf('missing_scope'));
}

async function checkDefaultChannel(client: Client, { defaultChannel }: Connection): Promise<SlackCheckLine> {
  if (defaultChannel === undefined) return line('channel', 'skipped', 'No default channel is chosen.');
  const checked = await trySlack(() => checkChannel(client, defaultChannel.id));
  if (!checked.ok) return failureLine('channel', `#${defaultChannel.name} could not be checked`, checked.error);
  const verdict = checked.value;
  if (!verdict.ok) return line('channel', 'problem', verdict.problem, verdict.remedy);
  return line('channel', 'ok', `Baton ${verdict.joins ? 'can join' : 'is in'} #${verdict.channel.name}.`);
}

/**
 * Posts and then updates a test message, like a real request. The message goes to the admin or, failing that, to the
 * default channel.
 */
async function sendTestMessage(
  client: Client,
  { defaultChannel }: Connection,
  { user, check }: { user: string | undefined; check: string },
): Promise<SlackCheckLine> {
  const to = user ?? defaultChannel?.id;
  if (to === undefined) return line('round-trip', 'skipped', 'There is no Slack user and no channel to write to.');
  const isDirect = user !== undefined;
  const posted = await trySlack(() => client.post(to, CHECK_STARTED), { isDirect });
  if (!posted.ok) return failureLine('round-trip', 'The test message was not posted', posted.error);
  const updated = await trySlack(() => client.update(posted.value, checkMessage(check)), { isDirect });
  if (!updated.ok)
    return failureLine('round-trip', 'The test message was posted and could not be updated', updated.error);
  const where = isDirect ? 'you' : `#${defaultChannel?.name}`;
  return line('round-trip', 'ok', `A message to ${where} was posted and updated.`);
}

/** Reports whether clicks reach Baton. Baton may be refusing every click even when everything else works. */
export function inboundLine(checkState: InboundCheckState): SlackCheckLine {
  switch (checkState.type) {
    case 'waiting':
      return line('way-back', 'waiting', 'Select the button in the message that Baton sent you.');
    case 'arrived':
      return line('way-back', 'ok', 'Slack’s answer arrived.');
    case 'refused':
      return { check: 'way-back', state: 'problem', ...describeInboundRefusal(checkState.refusal) };
  }
}

type Failure = { readonly code: string; readonly remedy: string; readonly isUnanswered?: true };

async function trySlack<T>(call: () => Promise<T>, { isDirect = false } = {}): Promise<Result<T, Failure>> {
  try {
    return ok(await call());
  } catch (error) {
    if (error instanceof PermanentError)
      return err({ code: error.code, remedy: remedyOf(isDirect ? asDirect(error.code) : error.code) });
    if (error instanceof TransientError || error instanceof UnknownOutcomeError) {
      return err({ code: error.message, remedy: TRY_AGAIN, isUnanswered: true });
    }
    throw error;
  }
}

const failureLine = (check: SlackCheckLine['check'], text: string, { code, remedy }: Failure): SlackCheckLine =>
  line(check, 'problem', `${text} (${code}).`, remedy);

const remedyOf = (code: string): string => remedyFor(code) ?? TRY_OR_RECONNECT;
