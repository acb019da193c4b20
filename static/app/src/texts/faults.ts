import { capitalize } from '../../../../src/base/shared/format';

/** Turns the app's fragment (`must be a number`), which is worded to follow a field's name, into a full sentence. */
export function problemText(problem: string): string {
  if (problem === 'must not be empty') return 'Fill in this field.';
  const sentence = problem.replace(/^must name at least /, 'Add at least ').replace(/^(must|may|can|is)\b/, 'This $1');
  return `${capitalize(sentence)}${/[.!?]$/.test(sentence) ? '' : '.'}`;
}
