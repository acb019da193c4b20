import { plural } from './plural';

export const versionTexts = {
  menu: 'Versions',
  title: 'Versions',
  of: (name: string) => `Versions of ${name}`,
  what: 'the versions',
  columns: { version: 'Version', at: 'Saved', by: 'By', changes: 'What changed' },
  version: (version: number) => `Version ${version}`,
  latest: 'Latest',
  notKept: 'From before Baton kept versions',
  notLogged: 'Not logged',
  baton: 'Baton',
  created: 'Created',
  sameSettings: 'Saved with the same settings',
  changes: (count: number) => plural(count, '# change', '# changes'),
  wholeDefinition: 'Definition',
  one: {
    what: 'the version',
    title: (name: string, version: number) => `${name}, version ${version}`,
    isLatest: 'This is the latest version.',
    isEarlier: (latest: number) => `The latest version is ${latest}.`,
    export: 'Export as JSON',
    notExported: 'Couldn’t export the version',
  },
};
