import { plural } from './plural';

export const spaceTexts = {
  title: (space?: string) => (space === undefined ? 'Approvals' : `Approvals in ${space}`),
  definitions: 'Approval definitions',
  allApprovals: 'View in All approvals',
  tabs: { label: 'Pages', approvals: 'Pages with an approval', other: 'Other pages' },
  approvals: 'the approvals',
  pages: 'the pages',

  show: 'Show',
  counts: { pages: 'Pages', approved: 'Approved', open: 'Open', outdated: 'Outdated', lapsed: 'No longer valid' },
  onePage: 'Page',
  search: 'Search by title',
  definition: { label: 'Definition', any: 'Any definition' },
  validUntil: {
    label: 'Valid until',
    any: 'Any date',
    options: { '30-days': 'Next 30 days', '90-days': 'Next 90 days', never: 'No end date' },
  },

  columns: {
    page: 'Page',
    state: 'State',
    approved: 'Approved version',
    validUntil: 'Valid until',
    actions: 'Actions',
  },
  waitingFor: (names: string) => `Waiting for ${names}`,
  edited: (name: string | undefined, date: string) =>
    name === undefined ? `The page was edited on ${date}` : `${name} edited the page on ${date}`,
  changed: 'The page changed',
  renewal: (progress: string) => `Renewal: ${progress}`,
  version: (version: number) => `Version ${version}`,
  due: (date: string) => `due ${date}`,
  wasDue: (date: string) => `was due ${date}`,
  noDecision: (date: string) => `No decision by ${date}`,
  unknownVersion: 'Version unknown',
  noneYet: 'None yet',
  noEndDate: 'No end date',
  noDate: '–',
  daysLeft: (days: number) => (days === 0 ? 'Today' : plural(days, 'In # day', 'In # days')),
  request: 'Request approval',
  requestFor: (title: string) => `Request approval for ${title}`,
  openPage: 'Open page',
  seeChanges: (version: number) => `See changes since version ${version}`,

  notSearched: 'Baton hasn’t searched the whole space yet.',
  empty: { title: 'No approvals in this space yet', text: 'Ask someone to sign off a page.', action: 'Choose a page' },
  noMatch: { title: 'No approvals match', text: 'Try other words or fewer filters.', action: 'Clear filters' },
  noOthers: { title: 'No other pages', text: 'This space has no page without an approval that you can open.' },
  noOtherMatch: { title: 'No other pages match', text: 'Try other words, or look under Pages with an approval.' },

  csv: {
    columns: [
      'Page',
      'Definition',
      'State',
      'Details',
      'Approved version',
      'Approved by',
      'Approved at (UTC)',
      'Valid until (UTC)',
      'Page link',
      'Version link',
    ],
  },
};
