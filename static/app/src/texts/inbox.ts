import { formatNumber } from '../ui/locale';
import { pageTitles } from './my-approvals';
import { plural } from './plural';

export const inboxTexts = {
  title: pageTitles.approvals,
  loading: 'your work',
  away: 'Set as away',
  refresh: 'Refresh',
  toDo: 'To do',
  requested: 'Waiting for others',
  done: 'Done',

  show: 'Show',
  kinds: { all: 'All', approval: 'Approvals', work: 'Assignments' },
  search: 'Search',
  noMatch: 'Nothing matches',
  noMatchHint: 'Try other words, or show everything.',
  clearFilter: 'Clear filter',
  empty: {
    'to-do': { title: 'You’re all caught up', hint: 'Approvals that need you and work offered to you appear here.' },
    requested: { title: 'No open requests', hint: 'Start an approval on a work item or a page, and follow it here.' },
    done: { title: 'Nothing here yet', hint: 'Your decisions, closed requests, and accepted work appear here.' },
  },

  groups: { overdue: 'Overdue', today: 'Today', later: 'Later', undated: 'No due date', new: 'New' },
  pages: 'Pages',
  range: (from: number, to: number, all: number) => `${formatNumber(from)}–${formatNumber(to)} of ${formatNumber(all)}`,
  previous: 'Previous',
  next: 'Next',
  hasOlder: 'Older items aren’t loaded yet.',
  loadMore: 'Load more',
  moreOffers: (count: number) =>
    plural(count, '# more offer appears as you accept these.', '# more offers appear as you accept these.'),
  shortcuts: 'Keyboard shortcuts',
  help: '?',
  keys: {
    j: 'next',
    k: 'previous',
    'Alt+A': 'approve or accept',
    'Alt+R': 'reject or reassign',
    'Alt+U': 'undo',
    x: 'select',
    'Alt+Shift+A': 'approve selected',
    o: 'open',
  },

  page: 'Page',
  actionOn: (action: string, name: string) => `${action} ${name}`,
  open: { 'work-item': 'Open work item', page: 'Open page' },
  details: 'the details',
  pool: (name: string) => `${name} pool`,
  since: (when: string) => `Since ${when}`,
  decided: (when: string) => `Decided ${when}`,
  offered: 'Offered to you',
  forPerson: (name: string) => `For ${name}`,
  waitingFor: (names: readonly string[], others: number) =>
    `Waiting for ${names.join(', ')}${others === 0 ? '' : plural(others, ' and # other', ' and # others')}`,
  noAccess: (name: string) => `Ask ${name} for access, then select Refresh.`,
  unknownAccess: 'Baton can’t confirm your access from Confluence. Open the work item in Jira.',
  settled: 'No longer needs you',
  outcomes: {
    resubmit: 'You submitted it again',
    'close-vote': 'You closed the vote',
    accept: 'You accepted',
    reassign: 'You reassigned',
  },

  select: (name: string) => `Select ${name}`,
  selectAll: (group: string) => `Select all approvals: ${group}`,
  selection: 'Selected approvals',
  selected: (count: number) => `${count} selected`,
  approveSelected: (count: number) => `Approve ${count}…`,
  clear: 'Clear',
  dismiss: 'Dismiss',
  approved: (done: number, all: number) => `You approved ${done} of ${all}`,
  unconfirmed: 'Couldn’t confirm your approval. Check your connection, then select Approve.',
};
