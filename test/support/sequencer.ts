import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Short files that run for minutes. Vitest would guess from their size, start them last, and leave a core idle. */
const LONGEST =
  /\/(even-days|odd-days|busiest-hour|cheating|deaths|every-write|obstacles|renewals|wide-site|accessibility|chapters)\.test\.ts$/;

export const isLongFile = (path: string): boolean => LONGEST.test(path);

const isLong = ({ moduleId }: TestSpecification): number => Number(isLongFile(moduleId));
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
