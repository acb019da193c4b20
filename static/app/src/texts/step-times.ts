import { numberedStep } from '../../../../src/base/shared/steps/step-names';
import { isCountUnknown, listTexts } from './lists';
import { plural } from './plural';

export const stepTimesTexts = {
  what: 'the times',
  period: { label: 'Period', days: (days: number) => `Last ${days} days` },
  headline: (definition: string, step: string, time: string) =>
    `${definition} waits longest at ${step}: typically ${time}`,
  headlineOfOnlyStep: (definition: string, time: string) => `${definition} waits longest: typically ${time}`,
  lead: 'From the moment a step opens until the step is decided, including nights and weekends.',
  slowerButRare: (definition: string, step: string, decided: number) =>
    `${step} in ${definition} took longer, but ${plural(decided, 'was decided only once', 'was decided only # times')}.`,
  noneDecided: (days: number) => `No steps were decided in the last ${days} days.`,
  noneFound: 'Baton hasn’t found any decided steps so far.',
  noneHint: 'Times appear here as soon as a step is decided.',
  otherFilters: 'Try a longer period or fewer filters.',
  shortened: (since: string) =>
    `There are too many approvals to read at once, so these times cover only the steps decided since ${since}.`,
  cut: 'There are too many approvals to read at once, so some are left out.',
  narrow: 'Choose a space to see more.',
  columns: {
    definition: 'Definition',
    step: 'Step',
    chart: 'Chart',
    median: 'Median',
    most: '9 in 10 within',
    decided: 'Decided',
    open: 'Open now',
  },
  legend: { median: 'Median', most: '9 in 10' },
  step: numberedStep,
  directStep: 'Approvers',
  former: 'In an earlier version',
  noValue: '–',
  tooFew: 'Needs at least 10 decided steps',
  open: (count: number, isCut: boolean): string =>
    isCountUnknown(count, isCut) ? listTexts.showUncounted : `${listTexts.count(count, isCut)} open`,
  openIn: (open: string, definition: string, step: string) => `${open} in ${definition}, ${step}`,
  noneOpen: 'None',
  csv: {
    fileName: 'approval-times',
    columns: [
      'Definition',
      'Step number',
      'Step',
      'Median in minutes',
      '9 in 10 within, in minutes',
      'Decided',
      'Open now',
      'Decided since (UTC)',
    ],
  },
};
