/** The app words a problem to follow the name of its field: `must be a number`. At the field, it stands alone. */
export function problemText(problem: string): string {
  if (problem === 'must not be empty') return 'Fill in this field.';
  const sentence = problem.replace(/^must name at least /, 'Add at least ').replace(/^(must|may|can|is)\b/, 'This $1');
  return `${sentence.charAt(0).toUpperCase()}${sentence.slice(1)}${/[.!?]$/.test(sentence) ? '' : '.'}`;
}
