import type { ChannelUseView } from '../../../../src/app/contract';
import { shortListParts } from '../../../../src/base/shared/format';

const shortList = (items: readonly string[]): string => shortListParts(items).join('');

export const slackTexts = {
  tabs: { general: 'General', history: 'Notification History' },
  what: 'the Slack connection',
  attention: 'Something needs your attention',
  save: 'Save',
  cancel: 'Cancel',
  app: {
    title: 'Slack app',
    note: 'Credentials, permissions, and manual setup',
    intro: 'Create the app in Slack: choose a workspace, select Create, then come back.',
    notFilledIn: 'If Slack hasn’t filled in the app',
    notFilledInNote: 'Copy its manifest',
    paste: 'In Slack, select “From a manifest”, and replace the JSON example with this one.',
    manifestJson: 'Manifest',
    create: 'Create Slack app',
    credentials: 'Credentials',
    noCredentials: 'Needed to connect a workspace through Slack',
    client: (id: string) => `Client ID ${id}`,
    finish: 'Events in Slack',
    finishNote: 'For App Home',
    events:
      'For your Slack app’s Home tab, open its Event Subscriptions, check that the request URL is verified, and turn on Delayed Events.',
    manifest: 'App manifest',
    formats: { yaml: 'YAML', json: 'JSON' },
    manifestNote: 'To create or update the app by hand',
    scopes: 'Permissions',
    scopesNote: 'What the app may do, and why',
  },
  credentials: {
    form: 'Credentials of the Slack app',
    copy: 'Copy these from Basic Information in Slack:',
    labels: { clientId: 'Client ID', clientSecret: 'Client secret', signingSecret: 'Signing secret' },
    keep: 'Leave empty to keep it.',
    works: '✓ Works',
    wrongId: 'Slack doesn’t know this ID. Copy the client ID, not the app ID.',
    wrongSecret: 'Slack doesn’t accept this secret. Select Show in Slack, then copy it again.',
    sameSecret: 'This is the client secret. Copy the signing secret below it.',
    otherApp: 'With another Slack app, authorize each workspace again. The old buttons work for one more day.',
    saved: 'Credentials saved',
    notSaved: 'Couldn’t save the credentials',
    clientSince: (time: string) => `Client secret entered on ${time}.`,
    signingSince: (time: string) => `Signing secret entered on ${time}.`,
    oldUntil: (time: string) => `The old signing secret keeps working until ${time}.`,
    change: 'Change credentials',
    expire: 'Expire the old secret now',
    expired: 'The old signing secret no longer works',
    notExpired: 'Couldn’t expire the old secret',
    replace: 'Replace signing secret',
    newSecret: 'New signing secret',
    overlap: 'The old secret keeps working for 24 hours.',
  },
  connect: {
    button: 'Connect a workspace',
    waiting: 'Waiting for Slack. Allow Baton in the other tab.',
    connecting: (name: string) => `Connecting to ${name}…`,
    needsApproval:
      'If Slack needs an admin’s approval first, request it there. Connect again once the app is approved.',
    distribution:
      'Slack allows more than one workspace only if your Slack app has public distribution. If it’s off, activate it under Manage Distribution, then select Open Slack again. This doesn’t list the app anywhere.',
    openDistribution: 'Open Manage Distribution',
    openApps: 'Open your Slack apps',
    question: (workspace: string) => `Connect “${workspace}”?`,
    unverified: (name = 'Someone') =>
      `${name} allowed Baton in this workspace, and Baton can’t tell whether that’s you. Connect it only if you expected this: its members can get requests and decide them.`,
    confirm: 'Connect',
    decline: 'Don’t connect',
    reopen: 'Open Slack again',
    what: 'Slack’s answer',
    done: (name: string) => `Connected to ${name}`,
    refused: (title: string, text: string) => `${title}. ${text}`,
    notOpened: 'Couldn’t open Slack',
    failed: 'Couldn’t connect the workspace',
  },
  token: {
    title: 'Connect with a bot token',
    note: 'If the app is already installed in Slack',
    label: 'Bot token',
    hint: 'Install App → Bot User OAuth Token. It starts with xoxb-.',
    secretHint: 'Basic Information → App Credentials.',
    submit: 'Save token',
    done: 'Workspace connected',
  },
  workspaces: {
    title: 'Workspaces',
    count: (count: number, most: number) => `${count} of ${most} workspaces`,
    none: 'Slack isn’t connected',
    noneText: 'Until then, requests arrive by email.',
    setUp: 'Set up Slack',
    needsCredentials: 'To connect another, enter credentials under Slack app.',
    unchecked: 'Not checked',
    uncheckedAdvice: 'Slack didn’t answer when Baton checked this connection. Send a test message to check it now.',
    states: { healthy: 'Connected', revoked: 'Access revoked', uninstalled: 'App removed', broken: 'Refused by Slack' },
    isDefault: 'Default',
    inSlack: (name: string) => `Called ${name} in Slack.`,
    since: (time: string, by?: string) => (by ? `Connected by ${by} on ${time}.` : `Connected on ${time}.`),
    authorize: 'Authorize again',
    makeDefault: 'Make default',
    madeDefault: (name: string) => `${name} is the default workspace`,
    notChanged: 'Couldn’t change the workspace',
    channel: 'Default channel',
    channelIn: (workspace: string) => `Default channel in ${workspace}`,
    channelHint:
      'Requests for a channel go here, unless their definition names another. Everyone in it can read their titles. If a member with an account can’t open a space, its approvers get direct messages. Saves at once.',
    inShadow:
      'This channel is in shadow mode: Baton posts nothing there, and approvers get direct messages. Turn it on under Site settings, in Switches.',
    channelSaved: 'Default channel saved',
    rename: 'Rename',
    renameOf: (name: string) => `Rename ${name}`,
    name: 'Name',
    nameHint: 'Only in Baton. Slack keeps its own name.',
    renamed: 'Workspace renamed',
    remove: 'Remove',
    removeOf: (name: string) => `Remove ${name}?`,
    openRequests: 'the open requests',
    askedAgain(count: number, isCut: boolean) {
      const way = 'in another workspace or by email';
      if (count === 0)
        return isCut
          ? `Baton sends any open requests and offers again, ${way}.`
          : 'No requests or offers are open there.';
      const what = count === 1 ? 'request, offer, or notice is' : 'requests, offers, and notices are';
      return `${isCut ? 'At least ' : ''}${count} ${what} open there. Baton sends ${count === 1 ? 'it' : 'each'} again, ${way}.`;
    },
    channelsInUse: 'the channels in use',
    /** Empty if the workspace has no default channel, and no definition or pool posts there. */
    lostChannels(all: readonly ChannelUseView[], teamId: string): string {
      const channels = all.filter((channel) => channel.teamId === teamId);
      const used = channels.filter(({ usedBy }) => usedBy.length > 0);
      const users = [...new Set(used.flatMap(({ usedBy }) => usedBy))].map((name) => `“${name}”`);
      const where = shortList(used.map(({ name }) => `#${name}`));
      const defaultChannel = channels.find(({ isDefault }) => isDefault);
      const sentences = [
        users.length > 0 &&
          `${shortList(users)} ${users.length === 1 ? 'posts' : 'post'} in ${where} there. People will get direct messages or emails instead.`,
        defaultChannel && `The default channel, #${defaultChannel.name}, gets no more posts.`,
      ];
      return sentences.filter(Boolean).join(' ');
    },
    removeText: 'Buttons in existing messages stop working. The app stays in Slack until someone removes it there.',
    removed: (name: string) => `${name} removed`,
  },
  messages: {
    delivery: 'Delivery',
    mode: 'Delivery mode',
    inMessages: 'In messages',
    switches: {
      actionButtons: {
        label: 'Action buttons',
        note: 'Shows buttons such as Approve and Reject in messages. If off, a link takes their place.',
      },
      actWithoutLogin: {
        label: 'Actions without login',
        note: 'Lets people decide, request approval, and name delegates in Slack. If off, the buttons open Jira or Confluence.',
        otherNote:
          'Lets people request approval and name delegates in Slack. Deciding there also needs Action buttons.',
      },
      titlesOnly: {
        label: 'Titles only',
        note: 'Keeps approvals’ descriptions, page text, field values, and file names out of Slack.',
        otherNote: 'Approvals send Slack no descriptions, page text, field values, or file names.',
      },
      commentsInChannels: {
        label: 'Comments in channels',
        note: 'Shows approvers’ comments to everyone in the channel, including guests, once the step closes.',
      },
    },
    sample: 'Sample request with these settings',
    despiteTitlesOnly:
      'Slack still gets titles, notes, comments, questions, personal links, and routing’s priorities, types, and skills.',
    directScope: 'Each approver gets their own request, unless a definition chooses a channel.',
    sendTo: 'Send requests to',
    modeScope:
      'Everyone in the default channel can read titles. If a member with an account can’t open a space, its approvers get direct messages. Direct requests always go by direct message.',
    modes: {
      direct: { label: 'Direct message', about: 'Each person gets their own message.' },
      channel: { label: 'Channel', about: 'One message for all. People outside the channel get their own.' },
      both: { label: 'Both', about: 'Notifies each approver twice.' },
    },
    notYetSaved: 'Not saved yet.',
    needsChannel: 'Not saved yet. Choose a default channel for the default workspace.',
    modeSaved: 'Delivery mode saved',
    unsaved: 'Not saved yet. Existing messages update the next time they change.',
    saved: 'Message settings saved',
    notSaved: 'Couldn’t save the message settings',
  },
  check: {
    send: 'Send a test message',
    failed: 'Couldn’t run the test',
    result: 'Result of the test',
    states: { ok: 'Works', problem: 'Problem', skipped: 'Skipped', waiting: 'Waiting' },
    names: {
      token: 'Token',
      scopes: 'Scopes',
      channel: 'Default channel',
      mapping: 'You',
      'round-trip': 'Message',
      'way-back': 'Your click',
    },
  },
};
