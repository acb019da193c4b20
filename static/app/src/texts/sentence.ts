export const sentenceTexts = {
  add: 'Add an option',
  moveUp: 'Move earlier',
  remove: 'Remove',
  form: (label: string) => `Setting: ${label}`,
  fault: (label: string | undefined, problems: readonly string[]) =>
    `${label === undefined ? '' : `${label.replace('…', '')}: `}${problems.join(' ')}`,
};
