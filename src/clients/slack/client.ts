import type { HomeView, KnownBlock, ModalView } from '@slack/types';
import type { SlackTeamId, SlackUserId } from '../../base/shared/brand';
import { PermanentError } from '../../base/shared/errors';
import { readOrThrow } from '../../base/shared/parse';
import { createCall, type SlackApiCall, type SlackWeb } from './call';
import { unanswered } from './errors';
import * as shapes from './shapes';
import { TIMEOUT_MS } from './timeouts';

// These brands exist only in the types, so that a message can't be built by hand.
declare const rendered: unique symbol;
declare const updatable: unique symbol;

/** A message that can be posted. Only `messaging/blocks/render.ts` creates one. */
export type OneOffMessage = {
  readonly text: string;
  readonly blocks: readonly KnownBlock[];
  readonly [rendered]: true;
};
/** A message that can also replace an earlier one. */
export type Message = OneOffMessage & { readonly [updatable]: true };
export type SlackMessageRef = { readonly channel: string; readonly ts: string };
/** `hash` is the version of the view. An update with an old hash is rejected. */
export type OpenedView = { readonly id: string; readonly hash: string };

export type BlockKitContent = { readonly blocks: readonly KnownBlock[] } | { readonly view: HomeView | ModalView };

/** Slack recommends at most 200. */
const PAGE_SIZE = 200;
/** The most that Slack allows. It fills a page first, and then leaves out the archived channels. */
const CHANNEL_PAGE_SIZE = 999;
const INVALID_TOKEN_CODES = ['token_revoked', 'account_inactive', 'token_expired', 'invalid_auth'];

/** If `team` is given, calls respect the rate limits of `pacing`. `moved` maps former channel IDs to current ones. */
export function createSlackClient(
  web: SlackWeb,
  token: string,
  team?: SlackTeamId,
  moved: Readonly<Record<string, string>> = {},
) {
  const send = createCall(web, { token }, team);
  const call: SlackApiCall = async (method, originalArgs, repeatability, timeoutMs) => {
    const args = web.reword === undefined ? originalArgs : await web.reword(originalArgs);
    const currentId = typeof args.channel === 'string' ? moved[args.channel] : undefined;
    return send(method, currentId === undefined ? args : { ...args, channel: currentId }, repeatability, timeoutMs);
  };
  const callRepeatable = (method: string, args: Readonly<Record<string, unknown>> = {}) =>
    call(method, args, 'repeatable');

  async function fetchUserByEmail(email: string): Promise<shapes.SlackPerson | undefined> {
    const lowerCase = email.toLowerCase();
    const found = await lookUp(lowerCase);
    if (found !== undefined || email === lowerCase) return found;
    // Try the original spelling too, because Slack does not document whether the lookup is case-sensitive.
    return lookUp(email);
  }

  async function lookUp(email: string): Promise<shapes.SlackPerson | undefined> {
    const answer = await ignoringCodes('users_not_found', callRepeatable('users.lookupByEmail', { email }));
    return answer === undefined ? undefined : readOrThrow(shapes.oneUser, answer, 'users.lookupByEmail');
  }

  return {
    ...messageMethods(call),
    ...viewMethods(call),
    fetchUserByEmail,

    /** When called before a request is acknowledged, `timeoutMs` must leave time for the acknowledgment. */
    async fetchUser(user: SlackUserId, timeoutMs?: number): Promise<shapes.SlackPerson | undefined> {
      const answer = await ignoringCodes('user_not_found', call('users.info', { user }, 'repeatable', timeoutMs));
      return answer === undefined ? undefined : readOrThrow(shapes.oneUser, answer, 'users.info');
    },

    /** The workspace's profile fields that hold a person. */
    async fetchPersonFields(): Promise<readonly shapes.SlackProfileField[]> {
      const { fields } = readOrThrow(
        shapes.teamProfile,
        await callRepeatable('team.profile.get'),
        'team.profile.get',
      ).profile;
      return fields
        .filter(({ type }) => type === 'user')
        .map(({ id, label, options, permissions }) => ({
          id,
          name: label,
          isLocked: Boolean(options?.is_scim || options?.is_protected) && !permissions?.ui,
        }));
    },

    async fetchProfileValues(user: SlackUserId): Promise<Readonly<Record<string, { value: string }>>> {
      return readOrThrow(shapes.userProfile, await callRepeatable('users.profile.get', { user }), 'users.profile.get')
        .profile.fields;
    },

    async fetchPermalink({ channel, ts }: SlackMessageRef): Promise<string> {
      const answer = await callRepeatable('chat.getPermalink', { channel, message_ts: ts });
      return readOrThrow(shapes.messageLink, answer, 'chat.getPermalink').permalink;
    },

    async listUsers(cursor?: string): Promise<shapes.SlackListPage<shapes.SlackPerson>> {
      return readOrThrow(shapes.users, await callRepeatable('users.list', { limit: PAGE_SIZE, cursor }), 'users.list');
    },

    /**
     * Returns undefined if the channel doesn't exist, or is private and Baton isn't a member. Slack reports both the
     * same way.
     */
    async fetchChannel(channel: string): Promise<shapes.SlackChannel | undefined> {
      const answer = await ignoringCodes('channel_not_found', callRepeatable('conversations.info', { channel }));
      return answer === undefined ? undefined : readOrThrow(shapes.oneChannel, answer, 'conversations.info');
    },

    async joinChannel(channel: string): Promise<shapes.SlackChannel> {
      return readOrThrow(
        shapes.oneChannel,
        await callRepeatable('conversations.join', { channel }),
        'conversations.join',
      );
    },

    async listChannels(cursor?: string) {
      const types = 'public_channel,private_channel';
      const args = { limit: CHANNEL_PAGE_SIZE, cursor, types, exclude_archived: true };
      return readOrThrow(shapes.channels, await callRepeatable('conversations.list', args), 'conversations.list');
    },

    /** The first page of the channels that Baton is in. Its entries don't say that Baton is a member. */
    async listOwnChannels() {
      const args = { limit: CHANNEL_PAGE_SIZE, types: 'public_channel,private_channel', exclude_archived: true };
      return readOrThrow(shapes.channels, await callRepeatable('users.conversations', args), 'users.conversations');
    },

    async listChannelMembers(channel: string, cursor?: string): Promise<shapes.SlackListPage<SlackUserId>> {
      const answer = await callRepeatable('conversations.members', { channel, limit: PAGE_SIZE, cursor });
      return readOrThrow(shapes.channelMembers, answer, 'conversations.members');
    },

    /** Includes disabled groups, because they keep their name and handle. */
    async listUserGroups(): Promise<readonly shapes.SlackUserGroup[]> {
      const answer = await callRepeatable('usergroups.list', { include_disabled: true });
      return readOrThrow(shapes.userGroups, answer, 'usergroups.list').usergroups;
    },

    async enableUserGroup(usergroup: string): Promise<void> {
      await call('usergroups.enable', { usergroup }, 'repeatable');
    },

    /** Safe to repeat, because Slack refuses a second group with the same name. */
    async createUserGroup(group: {
      name: string;
      handle: string;
      description: string;
    }): Promise<shapes.SlackUserGroup> {
      const answer = await call('usergroups.create', group, 'repeatable');
      return readOrThrow(shapes.oneUserGroup, answer, 'usergroups.create').usergroup;
    },

    async setUserGroupMembers(usergroup: string, users: readonly SlackUserId[]): Promise<void> {
      await call('usergroups.users.update', { usergroup, users: users.join() }, 'repeatable');
    },

    /** Throws if Slack would refuse the content. Shows nothing to anyone. */
    async validate(content: BlockKitContent): Promise<void> {
      await callRepeatable('blocks.validate', content);
    },

    whoAmI: async () => readOrThrow(shapes.identity, await callRepeatable('auth.test'), 'auth.test'),

    /** Returns whether the token is now invalid, even if it already was before the call. */
    async revoke(): Promise<boolean> {
      const answer = await ignoringCodes(INVALID_TOKEN_CODES, callRepeatable('auth.revoke'));
      return answer === undefined || readOrThrow(shapes.revoked, answer, 'auth.revoke').revoked;
    },
  };
}

function messageMethods(call: SlackApiCall) {
  return {
    /**
     * `to` is a user or a channel. The result names the channel that Slack posted to; for a user, that is the direct
     * message channel.
     */
    async post(to: string, message: OneOffMessage, { threadTs }: { threadTs?: string } = {}): Promise<SlackMessageRef> {
      const args = { channel: to, thread_ts: threadTs, unfurl_links: false, unfurl_media: false };
      const posted = shapes.postedMessage.safeParse(
        await call('chat.postMessage', { ...args, ...toArguments(message) }, 'post'),
      );
      // Slack accepted the message, so it must not be posted again.
      if (!posted.success) throw unanswered('answer-unreadable', 'once-only');
      return posted.data;
    },

    /** Posts a message that only `user` sees. */
    async postEphemeral(channel: string, user: SlackUserId, message: OneOffMessage): Promise<void> {
      await call('chat.postEphemeral', { channel, user, ...toArguments(message) }, 'once-only');
    },

    async update(ref: SlackMessageRef, message: Message): Promise<void> {
      await call('chat.update', { ...ref, ...toArguments(message) }, 'repeatable');
    },
  };
}

/** Calls for views have a shorter time limit, because a person is waiting. A trigger can be used only once. */
function viewMethods(call: SlackApiCall) {
  const show = async (
    method: string,
    args: Readonly<Record<string, unknown>>,
    repeatability: 'once-only' | 'repeatable',
    timeoutMs: number = TIMEOUT_MS.modal,
  ) => {
    const opened = shapes.openedView.safeParse(await call(method, args, repeatability, timeoutMs));
    if (!opened.success) throw unanswered('answer-unreadable', repeatability);
    return opened.data.view;
  };
  return {
    openView: (trigger: string, view: ModalView): Promise<OpenedView> =>
      show('views.open', { trigger_id: trigger, view }, 'once-only'),
    updateView: (
      { id, hash }: { id: string; hash?: string },
      view: ModalView,
      timeoutMs?: number,
    ): Promise<OpenedView> => show('views.update', { view_id: id, hash, view }, 'repeatable', timeoutMs),
    publishHome: (user: SlackUserId, view: HomeView, hash?: string, timeoutMs?: number): Promise<OpenedView> =>
      show('views.publish', { user_id: user, hash, view }, 'repeatable', timeoutMs),
  };
}

const toArguments = ({ text, blocks }: OneOffMessage) => ({ text, blocks, parse: 'none', link_names: false });

/** Returns undefined if Slack refuses with one of `codes`. */
async function ignoringCodes(codes: string | readonly string[], call: Promise<unknown>): Promise<unknown> {
  try {
    return await call;
  } catch (error) {
    if (error instanceof PermanentError && [codes].flat().includes(error.code)) return undefined;
    throw error;
  }
}

export type SlackClient = ReturnType<typeof createSlackClient>;
