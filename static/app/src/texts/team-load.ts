import { list } from '../../../../src/base/shared/format';
import { formatNumber } from '../ui/locale';
import { plural } from './plural';

const MAX_NAMED = 2;
/** Spreadsheets find the export's columns by these titles. */
const UNROUTED = { routable: 'Never routed', released: 'Unassigned by a person', withoutRule: 'Matched no rule' };

function atCapacity(names: readonly string[]): string {
  const who = names.length > MAX_NAMED ? `${formatNumber(names.length)} people` : list(names);
  return `${who} ${names.length === 1 ? 'is' : 'are'} at capacity`;
}

export const teamLoadTexts = {
  title: 'Team load',
  pool: 'Pool',
  what: { pools: 'your pools', now: 'the open work', figures: 'the figures' },
  open: {
    title: 'Open work',
    answer(count: number, busy: readonly string[]) {
      if (count === 0) return 'No open work';
      const open = plural(count, '# work item is open', '# work items are open');
      return busy.length === 0 ? open : `${open}, and ${atCapacity(busy)}`;
    },
    noMembers: 'This pool has no members. Its lead can add people under Pools.',
    inProgress: 'In progress',
    notStarted: 'Not started',
    blocked: 'Blocked',
    open: 'Open',
    capacity: 'Capacity',
  },
  waiting: {
    title: 'Waiting work',
    answer(count: number, isCut: boolean) {
      if (count === 0) return isCut ? 'Work that you can’t open is waiting' : 'Nothing is waiting';
      return `${isCut ? 'More than ' : ''}${plural(count, '# work item is waiting', '# work items are waiting')}`;
    },
    noneReady: 'No work is ready to assign',
    notYet: (count: number, isCut: boolean) =>
      `${isCut ? 'At least ' : ''}${plural(count, '# work item waits', '# work items wait')} under “not yet”`,
    since: (count: number, time: string) => `${count === 1 ? 'Since' : 'The oldest since'} ${time}`,
    notYetCut: 'Only the oldest ones are listed, if you can open them.',
    cut: 'These are the most urgent ones that you can open.',
    showAll: (count: number) => `Show all ${formatNumber(count)}`,
    showFewer: 'Show fewer',
    offered: (name: string, until: string) => `Offered to ${name} until ${until}`,
    assign: 'Assign',
    assignItem: (key: string) => `Assign ${key}`,
  },
  period: {
    label: 'Period',
    last: (days: number) => `Last ${days} days`,
    countedUntil: (time: string) => `Counted until ${time}. Baton adds later events every hour.`,
  },
  speed: {
    title: 'Offers',
    answer: (accepted: number, all: number) =>
      `${formatNumber(accepted)} of ${plural(all, '# offer', '# offers')} ${accepted === 1 || all === 1 ? 'was' : 'were'} accepted in time`,
    noOffers: 'No offers in this period',
    undecided: 'No offer was accepted or missed',
    half: (duration: string) => `Half of the work was accepted within ${duration}.`,
    chart: 'Offers per day. The export under Details has the same figures.',
    peak: (count: number) => `Most in a day: ${formatNumber(count)}`,
    today: 'Today',
    inTime: 'In time',
  },
  counts: {
    offers: 'Offers',
    accepted: 'Accepted',
    declined: 'Declined',
    missed: 'Missed',
    moved: 'Moved',
    startedInTime: 'Started in time',
    startedLate: 'Not started in time',
    handOvers: 'Handed over',
    overrides: 'Reassigned in Jira',
    repairs: 'Repaired by Baton',
  },
  times: {
    toRoute: 'To find someone',
    toAccept: 'To accept',
    toStart: 'To start work',
    toAnswer: 'To accept an offer',
  },
  unrouted: UNROUTED,
  details: {
    title: 'Details',
    note: 'Times, offers per person, hand-overs, and export',
    fromCreation: 'From a work item’s creation',
    median: 'Half within',
    p90: '9 in 10 within',
    events: 'What else happened',
    workItems: 'Work items',
    unrouted: { ...UNROUTED, withoutRule: 'Matched no rule, or one in shadow mode' },
    person: 'Person',
    none: '–',
    share: (part: number, all: number) => `${formatNumber(part)} of ${formatNumber(all)}`,
    cut: 'Baton stopped counting unassigned work, so there may be more.',
    moreSpaces: (count: number) =>
      `Unassigned work in ${plural(count, '# more space', '# more spaces')} isn’t counted.`,
    export: 'Export CSV',
    otherOffers:
      'The chart counts only accepted and missed offers. Others were declined, are open, moved on, or ended when a colleague accepted.',
    exportNote: 'Every figure, by day.',
    notExported: 'Couldn’t export the figures',
  },
  file: {
    name: (pool: string) => `${pool} - Team load.csv`,
    headings: ['Figures for', 'Name'],
    pool: 'Pool',
    day: (timeZone: string) => `Day (${timeZone})`,
    person: 'Person',
    space: (isCut: boolean) => (isCut ? 'Space (at least)' : 'Space'),
    otherOffers: 'Still open or ended early',
    timing: { count: 'count', medianSeconds: 'median (seconds)', p90Seconds: '90th percentile (seconds)' },
  },
  summaries: {
    title: 'Summaries for the lead',
    change: 'Change summaries',
    label: 'Send a summary',
    hint: 'Sent when the working day begins, if there is news. On a week’s first day, the weekly one replaces the daily one.',
    options: { both: 'Daily and weekly', daily: 'Daily', weekly: 'Weekly', off: 'Never' },
  },
};
