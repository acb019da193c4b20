import { plural } from './plural';

const checks = (count: number): string => plural(count, '# check', '# checks');

export const siteCheckTexts = {
  title: 'Site check',
  what: 'the site check',
  run: 'Check this site',
  running: 'Checking this site…',
  notRun: 'Couldn’t check this site',
  open: 'Open site check',
  failedNamed: (title: string): string => `Site check failed: ${title}`,

  summary: {
    never: 'This site hasn’t been checked yet',
    failed: (failed: number, total: number): string => `${failed} of ${checks(total)} failed`,
    allPassed: (total: number): string => `All ${checks(total)} passed`,
    somePassed: (passed: number, total: number): string => `${passed} of ${checks(total)} passed, and none failed`,
  },
  harmless: 'The check changes no work item or page.',
  checkedToday: (time: string): string => `Checked today, ${time}`,
  checkedOn: (time: string): string => `Checked ${time}`,

  states: { failed: 'Failed', 'not-checked': 'Not checked', works: 'Works' },
  evidence: {
    lastAt: (time: string): string => `Last at ${time}`,
    lastOn: (date: string): string => `Last on ${date}`,
    testedAt: (time: string): string => `Tested at ${time}`,
    testedOn: (date: string): string => `Tested ${date}`,
    seconds: (seconds: string): string => `${seconds} sec`,
    under: (duration: string): string => `Under ${duration}`,
  },

  test: {
    start: { link: 'Open test link', command: 'Show test call' },
    again: 'Test again',
    againNamed: (title: string): string => `Test again: ${title}`,
    labels: { link: 'Test link', command: 'Test call' },
    next: {
      link: (time: string): string => `Send the form on the page that opened. The link works until ${time}.`,
      command: (time: string): string => `Run this command in a terminal. It works until ${time}.`,
    },
    notCreated: 'Couldn’t start the test',
  },

  report: {
    copy: 'Copy report',
    copied: 'Report copied. It has no names, content, or secrets.',
    label: 'Report',
    notCreated: 'Couldn’t create the report',
  },
};

export const usageTexts = {
  title: 'Jira API use this hour',
  what: 'the API use',
  total: (points: number): string =>
    points === 0 ? 'Almost no points' : `About ${plural(points, '# point', '# points')}`,
  since: (time: string): string => `by this site since ${time}`,
  causes: { panels: 'Panels and lists', approvals: 'Approvals', routing: 'Routing', background: 'Background tasks' },
  shared: (quota: string): string => `All sites that use Baton share ${quota} points an hour.`,
  share: (percent: number): string =>
    `This site used ${percent < 1 ? 'less than 1' : `about ${Math.round(percent)}`}% of them.`,
  about: 'About the limit',
  explanation: [
    'Atlassian counts points for each of Baton’s requests to Jira and Confluence, such as 2 for reading a work item. The count restarts every hour.',
    'When few points are left, background tasks wait. When none are left, Baton pauses until the next hour, and then catches up. Decisions made in Slack are saved in the meantime.',
    'These figures are estimated from a sample of requests. Baton can’t see how many points each of the other sites uses.',
  ],
  atlassian: 'Read Atlassian’s rules',
};
