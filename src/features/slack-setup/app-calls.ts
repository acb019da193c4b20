import * as z from 'zod/mini';
import { type AppNames, DEFAULT_NAMES } from '../../base/app-names';
import { retryWhileBusy } from '../../base/runtime/lease';
import { isTimeUp } from '../../base/runtime/time-left';
import { type Answer, answered, type RefusedAnswer } from '../../base/shared/answer';
import type { AccountId, Instant } from '../../base/shared/brand';
import { describeError, UnknownOutcomeError } from '../../base/shared/errors';
import { err, ok, type Result } from '../../base/shared/result';
import { isSameJson } from '../../base/shared/same-json';
import {
  type CreatedSlackApp,
  createSlackApp,
  findAppId,
  setSlackAppIcon,
  updateSlackApp,
} from '../../clients/slack/app-configuration';
import { applyAppCredentials, hasApp, isOfFormerApp } from '../../messaging/workspaces/credentials';
import { isUsable, type SlackSecrets } from '../../messaging/workspaces/model';
import { call } from '../call';
import { APP_ICON_BASE64 } from './app-icon';
import { appManifest, withoutEvents } from './app-manifest';
import { APP_EXISTS, APP_UNKNOWN, JUST_REQUESTED, refuseOtherToken, toAppRefusal, UNCONFIRMED } from './app-refusals';
import type { SlackView } from './contract';
import { matching, textUpTo } from './inputs';
import { slackCall } from './refusals';
import { createSlackSettings, type SlackCallDeps } from './settings';

/** How long a creation counts as in progress. It is longer than a call can run. */
const CREATION_MS = 60_000;
/** How a second click waits for the first. */
const POLLS = { count: 20, waitMs: 500 };

/** The lengths are Slack's. https://docs.slack.dev/reference/app-manifest */
/** A name that is left out stays as it is. */
const namesInput = z.partial(
  z.object({
    name: matching(/^[\p{L}\p{N} .-]{1,35}$/u, 'must be 1 to 35 letters, digits, spaces, periods, or hyphens'),
    command: matching(/^\/[a-z0-9_-]{1,31}$/, 'must be a slash and 1 to 31 lowercase letters, digits, - or _'),
  }),
);
const appInput = z.object({ ...namesInput.shape, token: textUpTo(1_000).check(z.trim()) });

const namesAfter = ({ appNames = DEFAULT_NAMES }: SlackSecrets, { name, command }: Partial<AppNames>): AppNames => ({
  name: name ?? appNames.name,
  command: command ?? appNames.command,
});

const isInProgress = ({ unfinishedApp }: SlackSecrets, at: Instant): boolean =>
  unfinishedApp !== undefined && at < unfinishedApp.since + CREATION_MS;

/** Only an app that Baton has created has an ID. */
const hasCreated = ({ client, appNames }: SlackSecrets, names: AppNames): boolean =>
  client?.appId !== undefined && isSameJson(appNames, names);

/** Notes the creation before Slack is asked, so that neither a second click nor a lost answer leads to a second app. */
function beginCreation(
  secrets: SlackSecrets,
  appNames: AppNames,
  at: Instant,
  isAnother: boolean,
): Result<SlackSecrets, RefusedAnswer> {
  if (hasApp(secrets)) return err(APP_EXISTS);
  if (isInProgress(secrets, at)) return err(JUST_REQUESTED);
  if (secrets.unfinishedApp !== undefined && !isAnother) return err(UNCONFIRMED);
  return ok({ ...secrets, appNames, unfinishedApp: { step: 'creation', since: at } });
}

function withCreatedApp(secrets: SlackSecrets, app: CreatedSlackApp, at: Instant): Result<SlackSecrets, unknown> {
  const saved = applyAppCredentials(secrets, app, at);
  return saved.ok ? ok({ ...saved.value, unfinishedApp: { step: 'events', since: at } }) : saved;
}

/**
 * Creates the calls that create, update, and name the site's Slack app. A configuration token can change or delete all
 * of its owner's apps, so it is never stored, queued, or logged.
 */
export function createAppCalls(deps: SlackCallDeps) {
  const { web, connections, addresses, clock, wait, log } = deps;
  const { view, change } = createSlackSettings(deps);

  /** Waits for concurrent changes instead of failing, because Slack returns a new app's credentials only once. */
  const changeWithRetry: typeof connections.change = (decide, by) =>
    retryWhileBusy(wait, () => connections.change(decide, by));

  /**
   * Creates the app without its event subscriptions, stores its credentials, and then adds the events with an update.
   * Slack may verify the events URL at once, which needs the signing secret. `unfinishedApp` records the step in
   * progress.
   */
  async function create(token: string, names: AppNames, isAnother: boolean, by: AccountId): Promise<Answer<SlackView>> {
    const manifest = withoutEvents(appManifest(await addresses(), names));
    const begun = await changeWithRetry((secrets, at) => beginCreation(secrets, names, at, isAnother), by);
    if (!begun.ok) return (await answerRepeat(token, names, by)) ?? begun.error;
    let app: CreatedSlackApp;
    try {
      app = await createSlackApp(web, token, manifest);
    } catch (error) {
      if (error instanceof UnknownOutcomeError) return UNCONFIRMED;
      await changeWithRetry((secrets) => ok({ ...secrets, unfinishedApp: undefined }));
      return toAppRefusal(error);
    }
    await changeWithRetry((secrets, at) => withCreatedApp(secrets, app, at), by);
    const [answer] = await Promise.all([update(token, names, by), trySetIcon(token, app.appId)]);
    return answer;
  }

  /** Succeeds if another call has created this app, and adds the events if that call couldn't. */
  async function answerRepeat(token: string, names: AppNames, by: AccountId): Promise<Answer<SlackView> | undefined> {
    const secrets = await waitForCreation();
    if (!hasCreated(secrets, names)) return undefined;
    return secrets.unfinishedApp === undefined ? view() : update(token, names, by);
  }

  /** Reads without the lease, which the other call needs in order to store the credentials. */
  async function waitForCreation(): Promise<SlackSecrets> {
    for (let polls = 0; ; polls += 1) {
      const secrets = await connections.reload();
      if (!isInProgress(secrets, clock.now()) || polls === POLLS.count || isTimeUp(clock)) return secrets;
      await wait(POLLS.waitMs);
    }
  }

  /** Only a new app gets the icon, so that an update keeps one that the company chose. */
  const trySetIcon = (token: string, appId: string): Promise<void> =>
    setSlackAppIcon(web, token, appId, APP_ICON_BASE64).catch((error: unknown) =>
      log.warn('slack-icon-not-set', describeError(error)),
    );

  async function update(token: string, appNames: AppNames, by: AccountId): Promise<Answer<SlackView>> {
    const appId = await findOwnAppId();
    if (appId === undefined) return APP_UNKNOWN;
    const manifest = appManifest(await addresses(), appNames);
    const refusal = await updateSlackApp(web, token, appId, manifest).catch(toAppRefusal);
    if (refusal !== undefined) return refusal;
    await changeWithRetry((secrets) => ok({ ...secrets, appNames, unfinishedApp: undefined }), by);
    return view();
  }

  /** The ID is never typed in, because an update with a wrong one would overwrite another app. */
  async function findOwnAppId(): Promise<string | undefined> {
    const secrets = await connections.all();
    const installed = secrets.connections.find(
      (connection) => isUsable(connection) && !isOfFormerApp(connection, secrets),
    );
    return secrets.client?.appId ?? (installed && findAppId(web, installed.botToken));
  }

  return {
    /** With `isAnother`, the admin accepts that an unconfirmed attempt may have left an app in Slack. */
    'slack/create-app': call({
      access: 'admin',
      input: z.object({ ...appInput.shape, isAnother: z.optional(z.boolean()) }),
      run: async ({ token, isAnother = false, ...names }, { accountId: by }) =>
        refuseOtherToken(token) ?? create(token, namesAfter(await connections.all(), names), isAnother, by),
    }),

    'slack/update-app': slackCall({
      access: 'admin',
      input: appInput,
      run: async ({ token, ...names }, { accountId: by }) =>
        refuseOtherToken(token) ?? update(token, namesAfter(await connections.all(), names), by),
    }),

    /** Changes the names in Baton's texts and in the manifest, for an app that is set up by hand. */
    'slack/save-names': slackCall({
      access: 'admin',
      input: namesInput,
      run: (names, { accountId: by }) =>
        change(by, (secrets) => ok({ ...secrets, appNames: namesAfter(secrets, names) })),
    }),

    'slack/names': call({
      access: 'shared',
      run: async (): Promise<Answer<AppNames>> => answered((await connections.all()).appNames ?? DEFAULT_NAMES),
    }),
  };
}
