export const filterTexts = {
  search: 'Search',
  searchIn: (filter: string) => `Search in ${filter}`,
  chosen: (filter: string, option: string) => `${filter}: ${option}`,
  noOptions: 'Nothing matches',
};
