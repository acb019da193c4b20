import { isUnnamedStep } from '../../../base/shared/steps/step-names';

/** `content` is equal for two steps that differ at most in their names, and `approvers` if they ask the same people. */
export type StepKeys = { readonly name: string; readonly content: string; readonly approvers: string };

type Test = (before: StepKeys, after: StepKeys) => boolean;

const hasSameName: Test = (before, after) => before.name === after.name;
const hasSameContent: Test = (before, after) => before.content === after.content;
const hasSameApprovers: Test = (before, after) => before.approvers === after.approvers;
/** "Step 2" is only a position, which an inserted step takes over. */
const hasSameOwnName: Test = (before, after) => hasSameName(before, after) && !isUnnamedStep(before.name);
const areUnnamed: Test = (before, after) => isUnnamedStep(before.name) && isUnnamedStep(after.name);

/** The surest signs come first, so that two steps with one name aren't taken for each other. */
const SIGNS: readonly (readonly Test[])[] = [
  [hasSameName, hasSameContent],
  [hasSameOwnName, hasSameApprovers],
  [hasSameOwnName],
  [hasSameContent],
  [areUnnamed, hasSameApprovers],
  [hasSameName],
];

/** Maps each step of the later version to the step that it was. New steps have no entry. */
export function matchSteps<Step extends StepKeys>(
  before: readonly Step[],
  after: readonly Step[],
): ReadonlyMap<Step, Step> {
  const matches = new Map<Step, Step>();
  const unmatched = new Set(before);
  for (const tests of SIGNS) {
    for (const step of after.filter((each) => !matches.has(each))) {
      const former = [...unmatched].find((each) => tests.every((test) => test(each, step)));
      if (former === undefined) continue;
      matches.set(step, former);
      unmatched.delete(former);
    }
  }
  return matches;
}
