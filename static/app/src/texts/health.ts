import type { PlaceCounts, ShareView } from '../../../../src/app/contract';
import { list } from '../../../../src/base/shared/format';
import { quotedStepLabel } from '../../../../src/base/shared/steps/step-names';
import { isCountUnknown } from './lists';
import { placeCounts, stuckCount } from './person';
import { plural } from './plural';

export const healthTexts = {
  verdict: {
    working: 'Baton is working',
    partlyWorking: 'Baton is only partly working',
    paused: 'Baton is paused',
    incomplete: 'Baton couldn’t check everything',
    noLicense: 'Baton has no active license',
    renewLicense:
      'No new approval can start, and no new work is routed. Renew the license under Manage apps. Afterward, request the missing approvals, and ask the leads to route the unassigned work in Team load.',
    delivered(count: number, isCut: boolean): string {
      if (isCountUnknown(count, isCut)) return '';
      const messages = count === 0 ? 'no messages' : plural(count, '# message', '# messages');
      return `It delivered ${isCut ? 'at least ' : ''}${messages} in the last 24 hours.`;
    },
    notResponding: (products: readonly string[]): string =>
      `${list(products)} ${products.length === 1 ? 'isn’t' : 'aren’t'} responding`,
    keepsTrying: (since: string | undefined): string =>
      `${since ? `Since ${since}. ` : ''}Baton keeps trying, and there’s nothing you need to do.`,
    unconfirmed:
      'Baton keeps trying, and decisions made in Slack are saved. You’ll see more here once Jira can confirm that you’re an admin.',
  },
  waiting: {
    title: (products: readonly string[]): string =>
      products.length === 0
        ? 'Baton will catch up'
        : `Waiting until ${list(products)} ${products.length === 1 ? 'is' : 'are'} back`,
    decision: (count: number): string => plural(count, '# decision', '# decisions'),
    routing: (count: number): string => plural(count, '# work item to route', '# work items to route'),
    message: (count: number): string => plural(count, '# message', '# messages'),
    atLeast: (counted: string): string => `At least ${counted}`,
    saved: (count: number): string => `${count === 1 ? 'It’s' : 'They’re'} saved, so nobody has to decide again.`,
    waited: (count: number, duration: string): string => `${count === 1 ? 'It' : 'The oldest'} has waited ${duration}.`,
  },
  heldBack: {
    title: 'Work that is offered to nobody',
    work: (count: number, space: string): string => `${plural(count, '# work item', '# work items')} in ${space}`,
    hidden:
      'Baton can no longer open this work. Unless it was deleted, add Baton to its security level, or let Baton browse the space.',
    notYet: (rule: string): string =>
      `The rule “${rule}” still says not yet. The panel on each work item shows what it needs.`,
  },
  share: {
    title: 'Bulk work is waiting',
    waiting({ starts, routing, isCut }: ShareView, time: string): string {
      const work = list([
        ...(starts > 0 ? [plural(starts, '# approval to start', '# approvals to start')] : []),
        ...(routing > 0 ? [plural(routing, '# work item to route', '# work items to route')] : []),
      ]);
      return isCut
        ? `Baton has at least ${work}, which will take until ${time} or longer.`
        : `Baton has ${work}, and expects to be done by ${time}.`;
    },
    jobs: (time: string): string => `Comparisons, replacements, exports, and other jobs continue after ${time}.`,
    why: 'Baton spreads this work out to stay within Atlassian’s hourly API limit. Decisions, on-call work, and work of the highest priority don’t wait.',
  },
  page: {
    corrected: (count: number, isRunning: boolean) =>
      `After the upgrade, Baton corrected the approval state of ${plural(count, '# work item or page', '# work items or pages')}${isRunning ? ' so far' : ''}.`,
    overview: 'Overview',
    what: 'what needs attention',
    refresh: 'Refresh',
    updated: (time: string): string => `Updated at ${time}`,
    incomplete: 'Some checks couldn’t run, so more may need your attention.',
    details: 'Details',
    inDetails: 'Messages, writes to Jira, repairs, personal data',
    loadMore: 'Load more',
  },

  attention: {
    title: (count: number): string => plural(count, '# thing needs your attention', '# things need your attention'),
    tones: { bad: 'Urgent', warning: 'Warning' },
    open: 'Open',
    dismiss: 'Dismiss',
    notDismissed: 'Couldn’t dismiss this',
    openNamed: (name: string): string => `Open ${name}`,
    since: (time: string): string => `Since ${time}`,
    more: (count: number): string => `and ${count} more`,
  },

  deletion: {
    open: 'It was deleted…',
    title: 'Cancel approvals of deleted work',
    lead: 'Baton can’t tell a deleted work item or page from a hidden one. Select those that you know were deleted.',
    entry: (id: string, since: string): string => `${/^\d+$/.test(id) ? `Page ${id}` : id}, missing since ${since}`,
    confirm: (count: number): string => (count > 1 ? `Cancel ${count} approvals` : 'Cancel approval'),
    keep: 'Keep waiting',
    done: (count: number): string => plural(count, 'Approval cancelled', '# approvals cancelled'),
    failed: 'Couldn’t cancel the approval',
  },

  findings: {
    lacksPermission: (name: string): string => `Baton needs the “${name}” permission`,
    accessUnknown:
      'Baton can’t confirm who can open a work item. Messages leave out its summary, and people have to decide in Jira.',
    grantPermission:
      'In Jira’s system settings, under Global permissions, grant the permission to a group that Baton is in.',
    slack: 'Slack',
    openSlack: 'Open Slack settings',
    authorize: 'Authorize again',
    setUpSlack: 'Set up Slack',
    noWorkspace: 'No Slack workspace is connected. People get email instead.',
    connectSlack: 'Connect a workspace to reach them in Slack.',
    unconfirmed: 'This channel is off, so people get direct messages instead.',
    openSwitches: 'Open Switches',
    confirmChannel: 'Turn it on, or choose another channel.',
    mail: 'Email service',
    openMail: 'Open email settings',
    oldKey: 'Its key is older than 90 days.',
    replaceKey: 'Create a new one at the email service, and enter it in Baton.',
    chooseMail: 'If there are any, choose an email service, and enter its key.',
    openFailed: 'See and resend',
    openHistory: 'Open History',
    definition: (name: string): string => `The definition “${name}”`,
    unmatchedIn: {
      definition: {
        title: (name: string): string => `Unknown names in the definition “${name}”`,
        fieldTitle: (name: string): string => `A field doesn’t work in the definition “${name}”`,
        open: 'Open the definition',
      },
      routing: {
        title: (key: string): string => `Unknown names in the routing rules of ${key}`,
        fieldTitle: (key: string): string => `A field doesn’t work in the routing rules of ${key}`,
        open: 'Open the rules',
      },
    },
    lostApproval: {
      title: (key: string): string => `The routing rules of ${key} wait for an approval that can’t start`,
      text: (name: string | undefined, key: string): string =>
        name === undefined
          ? 'The approval’s definition no longer exists.'
          : `The definition “${name}” is archived, or no longer applies in ${key}.`,
      remedy: (name: string | undefined): string =>
        name === undefined ? 'Change the rules.' : 'Restore the definition for this space, or change the rules.',
    },
    valueKinds: {
      issuetype: 'type',
      status: 'status',
      priority: 'priority',
      resolution: 'resolution',
      project: 'space',
      space: 'space',
      value: 'value',
    },
    namedValue: (kind: string, name: string, field?: string): string =>
      field === undefined ? `the ${kind} “${name}”` : `the ${kind} “${name}” of ${field}`,
    unmatched: (values: readonly string[], product: 'jira' | 'confluence'): string =>
      `Baton can’t find ${list(values, { conjunction: 'or' })} in ${product === 'jira' ? 'Jira' : 'Confluence'}.`,
    correctNames: 'Enter the names that Jira shows you now.',
    correctSpaces:
      'Choose the space again, or give Baton access to it. Until then, a step with a condition on an unknown space is never left out.',
    tokenExpires: (name: string, day: string): string => `The API token “${name}” expires on ${day}`,
    tokenExpired: (name: string, day: string): string => `The API token “${name}” expired on ${day}`,
    tokenOrphaned: (name: string): string => `The creator of the API token “${name}” is no longer an admin`,
    tokenStopped: (name: string): string => `The API token “${name}” has stopped: its creator is no longer an admin`,
    renewToken: 'Create a new token for the scripts that use it, then revoke this one.',
    openApi: 'Open API settings',
    mailNeeded: (definitions: readonly string[]): string =>
      `People without an Atlassian account are asked in ${listNames(definitions)}. Only those who can’t decide in Slack need an email service.`,
    undelivered: (count: number): string => plural(count, '# message didn’t arrive', '# messages didn’t arrive'),
    failedChanges: (count: number): string =>
      plural(count, '# change to a work item or page wasn’t made', '# changes to work items or pages weren’t made'),
    stillMarked: (subject: string): string => `${subject || 'A page'} may still be marked as approved`,
    notTakenBack: (mark: string, reason = ''): string => `Baton couldn’t take back ${mark}. ${reason}`.trim(),
    fixForMark: 'Baton tries again at least once a day, until that is corrected.',
    retryOrDismiss: 'Fix the cause, then try again or dismiss the failure in History.',
    missedBy: (people: readonly string[], count: number, subject: string): string =>
      `${somePeople(people)} missed ${count === 1 ? 'a message' : 'messages'}${subject && ` about ${subject}`} in the last seven days.`,
    deletionStarts: (day: string): string => `Baton starts deleting old notifications on ${day}`,
    deletion: (days: number): string =>
      `They go once their approval or assignment has been closed for ${days} days. To keep them, download the history as CSV or edit the retention under Site settings.`,
  },

  people: {
    deactivated: (name: string): string => `${name} is deactivated`,
    customer: (name: string): string => `${name} is only a portal customer`,
    places(counts: PlaceCounts, isCut: boolean, who: string): string {
      const { stuck, approvals, definitions, pools } = counts;
      if (stuck > 0) return `${stuckCount(stuck, isCut)}.`;
      return `${list(placeCounts(counts))} ${approvals + definitions + pools === 1 ? 'names' : 'name'} ${who}.`;
    },
    replace: (who: string): string => `Replace ${who}`,
    withoutSlack: (name: string): string => `${name} isn’t linked to Slack`,
    manyWithoutSlack: (count: number): string => `${count} people aren’t linked to Slack`,
    getsEmail: (who: string): string => `${who} gets email instead.`,
    allGetEmail: (names: readonly string[]): string => `${somePeople(names)} get email instead.`,
    link: (who: string): string => `Link ${who}`,
    linkAll: 'Link them',
  },

  approvals: {
    step: (definition: string, step: string): string => `${definition} · step ${quotedStepLabel(step)}`,
    stuck: (count: number): string => stuckCount(count, false),
    openStuck: 'See stuck approvals',
    withoutAccess: (name: string, count: number): string =>
      `${name} has no access to ${plural(count, '# approval that waits', '# approvals that wait')} for them`,
    giveAccess: 'Let them open the work item or page, or choose another approver.',
    letOutsiderIn:
      'A security level, a move, or the limits on a space’s definitions keep them out. Undo that change, or choose another approver on the work item.',
    reassign: 'Reassign',
    unconfirmed: (count: number): string =>
      `Baton can’t confirm who has access to ${plural(count, '# approval', '# approvals')}`,
    cannotDecide: (names: readonly string[]): string => `${somePeople(names)} can’t decide in Slack.`,
  },

  closedSpaces: {
    title: (channel: string, count: number): string =>
      `Baton keeps requests from ${plural(count, '# space', '# spaces')} out of #${channel}`,
    spaces: (keys: readonly string[], personal: number): string =>
      list(personal === 0 ? keys : [...keys, plural(personal, '# personal space', '# personal spaces')]),
    causes: {
      'space-closed-to-channel': (spaces: string): string =>
        `Not everyone in this default channel can open ${spaces}, so approvers get direct messages. Once all members can, Baton notices at its next check.`,
      'channel-access-unknown': (spaces: string): string =>
        `Baton can’t confirm that everyone in this default channel can open ${spaces}, so approvers get direct messages.`,
    },
    remedy: (channel: string, definitions: readonly string[]): string =>
      `To post there anyway, choose #${channel} in ${listNames(definitions)}, under the option Slack workspace and channel. You can also choose another channel, or direct messages.`,
    openOne: 'Open the definition',
    openAll: 'Open the definitions',
  },

  services: {
    title: 'Services',
    seeEmailed: 'See what went by email',
    slackStatus: 'Slack status',
    seeFailed: 'See failed messages',
    names: { slack: 'Slack', mail: 'Email', jira: 'Jira', confluence: 'Confluence' },
    states: {
      working: '',
      unsure: 'last attempt failed',
      down: 'not working',
      'not-set-up': 'not connected',
      disconnected: 'disconnected',
      throughJira: 'sent by Jira',
      refusing: 'refusing messages',
      noAnswer: 'no answer',
      delayed: 'delayed',
      paused: 'paused',
      failed: 'check failed',
    },
    unreached: (count: number): string => plural(count, '# person not reached', '# people not reached'),
    since: (outage: string, time: string): string => `${outage} since ${time}`,
    emailed: (count: number): string =>
      plural(count, '# message went by email since then.', '# messages went by email since then.'),
    stillOpen: (count: number, hasMore: boolean): string =>
      hasMore
        ? `${count} or more open requests went by email because Slack wasn’t working`
        : plural(
            count,
            '# open request went by email because Slack wasn’t working',
            '# open requests went by email because Slack wasn’t working',
          ),
    sendAgain: 'To let people decide in Slack, send their open requests there too.',
    emailedAtLeast: (count: number): string => `${count} or more messages went by email since then.`,
  },

  figures: {
    title: 'Messages',
    chart: 'Messages over time. The table below has the same figures.',
    table: 'Show as a table',
    from: 'From',
    cut: 'There were too many messages to count them all, so some figures are too low.',
    period: 'Period',
    periods: { day: '24 hours', week: '7 days' },
    none: { day: 'No messages in the last 24 hours.', week: 'No messages in the last 7 days.' },
    counts: {
      sent: 'Sent',
      fallenBack: 'Fell back',
      failed: 'Failed',
      retries: 'Retries',
      rateLimits: 'Rate limit waits',
    },
    latency: (median: string, p90: string): string =>
      `From event to message: half within ${median}, 90% within ${p90}.`,
    setbacks: (retries: number, waits: number): string =>
      `${plural(retries, '# retry', '# retries')} and ${plural(waits, '# wait', '# waits')} for a rate limit.`,
  },

  storeLimit: (minutes: number): string =>
    `In the last 24 hours, Baton was at Atlassian’s limit for storage calls for ${plural(minutes, '# minute', '# minutes')}. Some clicks may have failed.`,

  calls: {
    title: 'Jira and the web API',
    lead: 'Baton writes assignees, values for searches, comments, and actions to Jira. It counts every retry, and times about one write in 20.',
    what: 'What',
    median: 'Jira answered half of the writes within',
    p90: 'Jira answered 90% of the writes within',
    seconds: (count: number): string => plural(count, '# second', '# seconds'),
    notTimed: 'None timed',
    retries: 'Retries of writes to Jira',
    rateLimits: 'Of these, because of Jira’s rate limit',
    apiRepeats: 'Repeated API requests that Baton recognized',
  },

  personalData: {
    title: 'Personal data',
    what: 'the report on personal data',
    rule: 'Once a week, Baton reports the accounts that it stores to Atlassian, and erases those that were closed.',
    none: 'No report has finished yet.',
    finished: (day: string): string => `The last report finished on ${day}.`,
    counts: (reported: number, closed: number): string =>
      `Baton reported ${plural(reported, '# account', '# accounts')} and erased ${closed || 'none'}.`,
    refused: (count: number): string =>
      `Atlassian didn’t accept ${plural(count, '# account ID', '# account IDs')}. Baton tries again in the next report.`,
    overdue:
      'The current report has been unfinished for more than two days. Baton tries again daily. If this stays, contact the developer who runs Baton.',
  },
};

const MAX_NAMES = 3;

export const somePeople = (names: readonly string[]): string =>
  list(names.length > MAX_NAMES + 1 ? [...names.slice(0, MAX_NAMES), `${names.length - MAX_NAMES} more`] : names);

function listNames(names: readonly string[]): string {
  const shown = names.slice(0, MAX_NAMES).map((name) => `“${name}”`);
  return `${shown.join(', ')}${names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : ''}`;
}
