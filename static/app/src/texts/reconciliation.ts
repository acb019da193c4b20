import { formatNumber } from '../ui/locale';
import { plural } from './plural';

export const reconciliationTexts = {
  title: 'Comparison with Jira and Slack',
  what: 'the comparison',
  start: 'Compare now',
  notStarted: 'Couldn’t start the comparison',
  about: 'Baton looks for missed changes every hour, and compares all open assignments every day.',
  starting: 'Comparing open assignments…',
  waiting: (time: string) =>
    `The comparison is waiting because of Atlassian’s hourly API limit. It continues shortly after ${time}.`,
  running: (checked: number) => `Compared ${formatNumber(checked)} so far…`,
  done: (total: number, time: string) =>
    `Last compared ${time}: ${plural(total, '# open assignment', '# open assignments')}.`,
  interrupted: (time: string) => `The comparison of ${time} didn’t finish. Start it again.`,
  unreadable: (count: number) =>
    plural(
      count,
      'Jira didn’t return # work item. It may be deleted, or hidden from Baton. Baton keeps trying.',
      'Jira didn’t return # work items. They may be deleted, or hidden from Baton. Baton keeps trying.',
    ),
  noDrift: (day: string) => `No differences since ${day}.`,
  since: (day: string) => `Differences since ${day}`,
  trace: (key: string) => `Timeline of ${key}`,
  columns: { cause: 'Cause', count: 'Times', repair: 'Repair', keys: 'Last seen on' },
  drift: {
    'missed-event': { cause: 'Jira didn’t report a change', repair: 'Baton follows Jira' },
    'late-write': { cause: 'Jira applied an earlier write late', repair: 'Baton restores the assignee' },
    'property-changed': { cause: 'The values for JQL were changed', repair: 'Baton restores them' },
    'stale-message': { cause: 'A message was out of date', repair: 'Baton updates it when Slack is back' },
  },
};
