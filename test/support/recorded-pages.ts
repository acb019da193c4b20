import { readRecordings } from './recordings';

export type RecordedPage = { id: string; title: string | null; spaceKey?: string; storage: string };

export const RECORDED_PAGES = ['confluence-storage', 'confluence-storage-english']
  .flatMap((name) => readRecordings<RecordedPage>(name))
  .map(({ body }) => body);

/** A page's copies are counted from 0, oldest first. */
export function recordedPage(id: string, copy = 0): RecordedPage {
  const page = RECORDED_PAGES.filter((each) => each.id === id)[copy];
  if (page === undefined) throw new Error(`page ${id} has no copy ${copy}`);
  return page;
}

export const fileNamesIn = ({ storage }: RecordedPage): string[] => [
  ...new Set(storage.match(/(?<=ri:filename=")[^"]+/g)),
];
