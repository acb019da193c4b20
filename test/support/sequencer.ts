import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * Short files that run for minutes, the longest first. Vitest would guess from their size, start them last, and leave a
 * core idle.
 */
export const LONG_FILES = [
  'model/explorer/deep',
  'journeys/wide/wide-site',
  'journeys/defaults/cheating',
  'journeys/setup-changes/every-write',
  'browser/slow-calls',
  'journeys/strict/obstacles',
  'package/install',
  'package/forge-bundle',
  'model/explorer/all-actions',
  'journeys/platform/deaths',
  'journeys/confluence/renewals',
  'browser/accessibility',
  'browser/chapters',
  'journeys/costs/busiest-hour',
].map((name) => `test/${name}.test.ts`);

const isLong = ({ moduleId }: TestSpecification): number => Number(LONG_FILES.some((file) => moduleId.endsWith(file)));
const hasOnlyLongFiles = ({ project }: TestSpecification): number =>
  Number(project.name === 'simulation' || project.name === 'package');

/**
 * Starts with the projects that have only long files, and with the longest files of each other project. Projects stay
 * together, because their files share workers.
 */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = (await super.sort(files)).toSorted((one, other) => hasOnlyLongFiles(other) - hasOnlyLongFiles(one));
    return [...new Set(sorted.map(({ project }) => project))].flatMap((project) =>
      sorted.filter((each) => each.project === project).toSorted((one, other) => isLong(other) - isLong(one)),
    );
  }
}
