import type { LaterRequestView, RowCount, SlackTargetView, SubjectMatch } from '../../../../src/app/contract';
import { formatNumber } from '../ui/locale';
import { somePeople } from './health';
import { plural } from './plural';

export const historyTexts = {
  tabs: { timeline: 'Timeline', messages: 'Messages', export: 'Export' },

  search: {
    label: 'Search by name, email, key, link, title, or #channel',
    placeholder: 'Name, key, #channel',
    person: 'Person',
    recipient: 'Recipient',
    anyone: 'Anyone',
    searching: 'Searching…',
    what: 'the matches',
    whatPages: 'the matching work items and pages',
    whatPeople: 'the matching people',
    choose: 'Which one do you mean?',
    kindOf: ({ kind, spaceKey }: SubjectMatch): string =>
      kind === 'page' ? `Page${spaceKey === undefined ? '' : ` in ${spaceKey}`}` : 'Work item',
    kinds: {
      channel: 'Slack channel',
      active: 'Person',
      unknown: 'Person',
      deactivated: 'Deactivated',
      customer: 'Portal customer',
      external: 'As an external approver',
    },
    more: 'There are more matches. Add another word.',
    noMatch: (text: string): string => `Nothing that you can open matches “${text}”`,
    noMatchHint:
      'Enter a name, an email address, a key such as SHOP-1, a #channel, or words from a title. For a new or archived page, paste its link.',
    onlyInTimeline: 'This is a correlation ID',
    onlyInTimelineHint: 'The timeline shows its events and messages.',
    onlyInMessages: 'This is a Slack channel',
    onlyInMessagesHint: 'The Messages tab lists what Baton posted there.',
    openMessages: 'Open its messages',
    openTimeline: 'Open the timeline',
  },

  page: {
    title: 'History',
    what: 'the notification history',
    menu: 'the history',
    refresh: 'Refresh',
    saveCsv: 'Download CSV',
    preparing: 'Preparing the file…',
    notSaved: 'Couldn’t download the file',
    showTechnical: 'Show technical rows',
    hideTechnical: 'Hide technical rows',
    notAsked: 'Why this person wasn’t asked',
    digest: 'Daily digest',
    noneSoFar: 'Nothing found so far',
    continueSearch: 'Continue the search, or change the filter.',
    noneYet: 'No messages yet',
    willBeListed: 'Messages about approvals and assignments will be listed here.',
    noMatch: 'No messages match',
    enterSubject:
      'Search for a work item or page to see why this person wasn’t asked, or choose the type Digests under More filters.',
    enterName: 'If this address belongs to an Atlassian account, search for the person’s name.',
    noneAbout: (name: string): string => `Baton has no messages about ${name}.`,
    noneIn: (channel: string): string =>
      `Baton has no messages in #${channel}. If it was renamed, also try its former name.`,
    removeFilter: 'Remove a filter to see more.',
  },

  counts: {
    labels: { delivered: 'Delivered', fallenBack: 'Sent another way', dead: 'Not delivered' },
    count: ({ value, isCut }: RowCount): string => `${formatNumber(value)}${isCut ? '+' : ''}`,
  },

  later: {
    line({ subject, wasAsked, when }: LaterRequestView, names: readonly string[]): string {
      if (names.length === 0) return `${when} Baton looks up its approvers then.`;
      const about = subject === undefined ? '' : ` about ${subject}`;
      const verb = names.length === 1 ? 'hasn’t' : 'haven’t';
      return `${somePeople(names)} ${wasAsked ? `will be asked${about} later` : `${verb} been asked${about} yet`}. ${when}`;
    },
    cut: 'Other approvals may ask this person later.',
    openPerson: 'See their approvals',
  },

  row: {
    noSubject: 'No longer stored',
    askedIn: (channel?: string): string => `Asked in ${channel === undefined ? 'a channel' : `#${channel}`}`,
    noChannel: 'No channel',
    instead: { direct: 'Sent directly instead', email: 'Emailed instead', mention: 'Mentioned instead' },
    mention: 'Mention in a comment',
    results: { sent: 'SENT', updated: 'UPDATED', failed: 'FAILED', suppressed: 'NOT SENT', pending: 'WAITING' },
    /** What the counts list. The filter offers only the first, unless a count or a link has chosen another. */
    narrowResults: { dead: 'FAILED, not delivered', 'fallen-back': 'Sent another way', delivered: 'Delivered' },
    types: {
      request: 'Requests and offers',
      reminder: 'Reminders',
      notice: 'Notices and outcomes',
      digest: 'Digests',
      comment: 'Comments',
      change: 'Changes by Baton',
      webhook: 'Webhook events',
    },
    products: { jira: 'Jira', confluence: 'Confluence' },
    orders: { newest: 'Newest first', oldest: 'Oldest first' },
    kinds: {
      request: 'Approval request',
      'channel-request': 'Approval request',
      'channel-outcome': 'Reply in the thread',
      reminder: 'Reminder',
      notice: 'Notice',
      'outcome-comment': 'Comment with the outcome',
      'state-property': 'Search index',
      effect: 'Action after the outcome',
      webhook: 'Event',
      digest: 'Daily digest',
      list: 'List',
    },
    surfaces: {
      'slack-message': 'Direct message',
      'slack-channel': 'Slack channel',
      email: 'Email',
      comment: 'Comment',
      property: 'Property',
      change: 'Change',
      webhook: 'Webhook',
    },
  },

  filters: {
    result: 'Status',
    anyResult: 'Any status',
    period: 'Date range',
    anyTime: 'Any time',
    periods: { '1': 'Today', '7': 'Last 7 days', '30': 'Last 30 days' },
    chosenDays: 'Custom',
    anyDay: 'Any day',
    from: 'From',
    to: 'To',
    type: 'Type',
    anyType: 'Any type',
    product: 'Product',
    anyProduct: 'Any product',
    workspace: 'Slack workspace',
    anyWorkspace: 'Any workspace',
    more: (set: number): string => (set === 0 ? 'More filters' : `More filters (${set} set)`),
  },

  table: {
    unreadPage: 'A page (title not available)',
    waitsFor: (service: string, isUpdate: boolean): string =>
      isUpdate ? `An update waits for ${service}` : `for ${service}`,
    services: { jira: 'Jira', confluence: 'Confluence', store: 'Forge’s storage' },
    message: 'Message',
    to: 'Recipient',
    time: 'Time',
    result: 'Status',
    dismissed: 'Dismissed by an admin',
  },

  paging: {
    loadMore: 'Load more',
    keepSearching: 'Keep searching',
    searchedBackTo: (time: string): string => `Searched back to ${time}`,
    searchedUpTo: (time: string): string => `Searched up to ${time}`,
  },

  detail: {
    title: 'Details',
    what: 'the notification',
    headings: {
      shadow: 'What Baton would have posted',
      sent: (name: string): string => `Sent to ${name}`,
      delivered: 'Delivered',
      missed: (name: string): string => `${name} didn’t get this message`,
      failed: 'This didn’t go through',
      leftOut: (name?: string): string => (name === undefined ? 'Baton sent nothing' : `Baton sent nothing to ${name}`),
      waiting: 'Still on its way',
      mentioned: (name: string): string => `${name} was mentioned in a comment instead`,
      emailed: (name: string): string => `${name} got an email instead`,
    },
    inSlack({ user, workspace }: SlackTargetView, channel?: string): string {
      const where = workspace === undefined ? 'a removed workspace' : `the workspace ${workspace}`;
      if (user === undefined) return `Slack channel: #${channel}, in ${where}.`;
      return `Slack user: ${user.name ? `${user.name} (${user.id})` : user.id}, in ${where}.`;
    },
    openInSlack: 'Open in Slack',
    onlyFor: (name: string): string => `Only ${name} can read it there.`,
    address: (email: string): string => `Their address is ${email}.`,
    hiddenAddress: 'Their Atlassian profile doesn’t show you their address.',
    hidden: 'The text is hidden, because you can’t open everything it’s about.',
    cut: 'The message was longer. Baton kept only the beginning.',
    leftOut: 'Baton left this message out on purpose.',
    waiting: 'Baton will send this message automatically.',
    sending: 'Baton is sending this message now.',
    text: 'Message text',
    link: (name = ''): string => `Link ${name} to Slack`,
    missed: 'Fix the cause, then select Resend.',
    resend: 'Resend',
    actionFailed: 'Baton couldn’t make this change. Fix the cause, then select Try again.',
    tryAgain: 'Try again',
    retrying: 'Baton is trying again',
    alreadyRetried: 'Someone has already tried again',
    notRetried: 'Couldn’t try again',
    sendAnyway: 'Send anyway',
    dismiss: 'Dismiss',
    notResolved: 'Couldn’t save your choice',
    notResent: 'Couldn’t resend the message',
    related: 'Related messages',
    whatHappened: 'What happened',
    created: 'Created',
    sent: 'Sent',
    updated: 'Last updated in Slack',
    nextAttempt: 'Next attempt',
    emailed: 'Emailed',
    today: (time: string): string => `today, ${time}`,
    closeDetails: 'Close details',
    correlationId: (id: string): string => `Correlation ID: ${id}`,
    notificationId: (id: string): string => `Notification ID: ${id}`,
    approvalHistory: 'Approval history',
    close: 'Close',
    resentBy: (name = ''): string => `Resent by ${name}`,
    triedEmail: (reason: string): string => `Baton tried email because Slack didn’t work. ${reason}`,
    attempts: (count: number): string => `Attempts: ${count}`,
    historyOf: (name: string): string => `History of ${name}`,
  },

  replay: {
    open: 'Resend failed',
    title: 'Resend failed messages',
    what: 'the failed messages',
    none: 'No failed messages were found with this filter.',
    lead: 'Only people who missed a message get it. It shows how things stand now.',
    to: 'To',
    message: 'Message',
    resend: 'Resend',
    yes: 'Yes',
    withUnconfirmed: 'Include those that may have arrived',
    mayHaveArrived: 'May have arrived',
    withheld: {
      open: 'Resend events',
      confirm: (count: number): string => plural(count, 'Resend # event', 'Resend # events'),
      title: 'Resend events that weren’t sent',
      none: 'No events to resend were found with this filter.',
      lead: 'Baton sends only those that the admin who last saved the webhook can open now.',
    },
    emailed: {
      open: 'Send to Slack',
      confirm: (count: number): string => plural(count, 'Send # message', 'Send # messages'),
      title: 'Send open requests to Slack',
      none: 'No open requests or offers that Slack refused were found.',
      lead: 'These people got an email because Slack wasn’t working. Each gets one new message in Slack, and no second email.',
    },
    nothingLeft: 'Nothing was left to resend',
    failed: 'Couldn’t resend all messages',
    no: (reason: string): string => `No. ${reason}`,
    confirm: (count: number): string => plural(count, 'Resend # message', 'Resend # messages'),
    done: (count: number): string => plural(count, 'Resending # message', 'Resending # messages'),
  },

  csv: {
    /** Scripts read these, so they differ from the statuses on the page. */
    results: {
      dead: 'Failed',
      'fallen-back': 'Email instead',
      suppressed: 'Not sent',
      pending: 'Waiting',
      sending: 'Sending',
      sent: 'Sent',
      updated: 'Updated',
    },
    columns: ['Time (UTC)', 'About', 'Message', 'To', 'Channel', 'Result', 'Reason', 'Attempts', 'ID'],
    cut: (rows: number): string =>
      `The file has only the first ${formatNumber(rows)} rows. Choose dates to download the rest.`,
  },
};
