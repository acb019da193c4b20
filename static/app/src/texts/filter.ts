import { plural } from './plural';

export const filterTexts = {
  search: 'Search',
  searchIn: (filter: string) => `Search in ${filter}`,
  chosen: (filter: string, option: string) => `${filter}: ${option}`,
  noOptions: 'Nothing matches',
  results(count: number, mayHaveMore = false): string {
    const found = count === 0 ? 'No results' : plural(count, '# result', '# results');
    return mayHaveMore ? `${found} so far` : found;
  },
};
