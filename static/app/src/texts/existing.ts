import { formatNumber } from '../ui/locale';
import { plural } from './plural';

export const existingTexts = {
  label: 'Existing pages',
  withoutApproval: (count: number) => plural(count, '# page has no approval', '# pages have no approval'),
  uncounted: 'Some pages may have no approval',
  toRequest: 'Some pages need a new approval',
  noneWithout: 'Put existing pages under review',
  previewFirst: 'You’ll see a preview first.',
  definitionFirst: 'You’ll create a definition first, from an example.',
  stopped: (started: number) => `Stopped after ${formatNumber(started)}. No approval was cancelled.`,
  open: 'Start approvals…',
  started: (started: number, total: number) =>
    `${formatNumber(started)} of ${plural(total, '# approval', '# approvals')} ${started === 1 || total === 1 ? 'has' : 'have'} started`,
  progress: 'the progress',
  next: (day: string) => `The next pages start on ${day}.`,
  soon: 'Baton starts today’s pages as soon as it can.',
  skipped: (count: number) => plural(count, '# page was skipped.', '# pages were skipped.'),
  unstarted: {
    title: (count: number) => plural(count, '# page wasn’t started', '# pages weren’t started'),
    hidden: (count: number) => plural(count, '# page that you can’t open', '# pages that you can’t open'),
  },
  stop: 'Stop',
  notStopped: 'Couldn’t stop',

  dialog: {
    title: (space: string) => `Put ${space} under review`,
    confirm: 'Start approvals',
    done: 'Baton is starting the approvals',
    failed: 'Couldn’t start the approvals',
    definition: 'Definition',
    perDay: 'Pages per weekday',
    perDayRange: (most: number) => `Enter a number from 1 to ${most}.`,
    what: 'the pages',
    noPages: 'No page needs this approval',
    noPagesHint: 'Each page already has one, or doesn’t meet the definition’s start condition.',
    noneSelected: 'Select at least one page',
    leftOut: (count: number) => plural(count, '# page is left out', '# pages are left out'),
    selectedAnyway: (count: number) =>
      plural(count, '# selected page will be stuck or skipped', '# selected pages will be stuck or skipped'),
    problem: (count: number, text: string) => `${plural(count, '# page', '# pages')}: ${text}`,
    answer(pages: number, people: number, days: number): string {
      const to = people === 0 ? 'nobody' : plural(people, '# person', '# people');
      const spread = days > 10 ? `${Math.ceil(days / 5)} weeks` : `${days} days`;
      return `${plural(pages, '# page goes', '# pages go')} to ${to}${days > 1 ? `, spread over ${spread}` : ''}`;
    },
    byRule: (count: number) => `${plural(count, '# page is', '# pages are')} approved by rule, without asking anyone.`,
    allNow: (count: number) => plural(count, 'It starts now.', 'They all start now.'),
    schedule: (first: number, last: string) =>
      `${plural(first, 'The first starts', 'The first # start')} now, and the last on ${last}. Due dates follow the starts.`,
    cut: (most: number) => `Baton takes ${formatNumber(most)} pages at a time. Start the rest afterward.`,
    others: (count: number) => plural(count, 'and # other', 'and # others'),
    pages: 'Pages',
    all: 'All pages',
    selected: (count: number, total: number) =>
      count === total && total > 1
        ? `All ${formatNumber(total)} are selected`
        : `${formatNumber(count)} of ${formatNumber(total)} selected`,
  },
};
