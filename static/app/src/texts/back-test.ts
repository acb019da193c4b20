import { plural } from './plural';

const workItems = (count: number): string => plural(count, '# work item', '# work items');

export const backTestTexts = {
  what: 'the test',
  faulty: 'Fix the problems in your rules first',
  editRules: 'Edit rules',
  unchecked: 'Baton ran out of time to check who can be assigned in this space. Work goes only to those who can.',
  unknownAbsences: {
    private: 'You can’t see every member’s absences, so the test may give work to someone who was away.',
    forgotten: 'Baton forgets an absence after 30 days, so older work items may go to someone who was away.',
  },
  withoutAbsences: 'This test assumes that nobody is away.',
  noItems: 'No work items to test with',
  noItemsHint: 'Create a few in this space, then come back.',
  unchanged: 'Nothing would change',
  perPerson: 'Work items per person',
  perRule: 'Work items per rule',
  changes: 'What changes',
  unassigned: 'Unassigned',
  noRule: 'No rule',
  about: (space: string) => `The test shows who would get the latest work items in ${space}.`,
  showAll: (count: number) => `Show all ${count}`,
  harmless: {
    draft: 'This only tests your draft, with today’s people. Nothing changes in Jira.',
    published: 'This only tests the published rules, with today’s people. Nothing changes in Jira.',
  },
  before: 'In Jira now',
  after: { draft: 'With your draft', published: 'With the published rules' },
  matches: (rule: number, count: number) => `Rule ${rule}: ${workItems(count)}`,
  rule: (number: number) => `Rule ${number}`,
  held: (held: number, tested: number) =>
    `${held} of the last ${workItems(tested)} would still wait under a “not yet” rule`,
  allWait: (waiting: number, tested: number) => `Nobody could take ${waiting} of the last ${workItems(tested)}`,
  allMove: (moved: number, tested: number) => `${moved} of the last ${workItems(tested)} would go to someone else`,
  someMove: (moved: number, waiting: number, tested: number) =>
    `${moved} of the last ${workItems(tested)} would go to someone else, and nobody could take ${waiting}`,
};
