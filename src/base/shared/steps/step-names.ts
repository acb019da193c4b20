/** A step that has no name of its own is stored as "Step 2", so texts mustn't add a second "step" or number. */

export const defaultStepName = (index: number): string => `Step ${index + 1}`;

export const isUnnamedStep = (name: string): boolean => /^Step \d+$/.test(name);

/** A table's row follows the name in parentheses, as in "Step 2 (Sales)". */
const hasOwnNumber = (name: string): boolean => isUnnamedStep(name.replace(/ \(.*\)$/, ''));

/** What follows the word "step": "Managers", or "2". */
export const stepLabel = (name: string): string => (hasOwnNumber(name) ? name.replace('Step ', '') : name);

export const quotedStepLabel = (name: string): string => (hasOwnNumber(name) ? stepLabel(name) : `“${name}”`);

/** "Step: Managers", or "Step 2". */
export const stepFact = (name: string): string => (hasOwnNumber(name) ? name : `Step: ${name}`);

/** "2. Managers", or "Step 2". */
export const numberedStep = (index: number, name: string): string =>
  hasOwnNumber(name) ? name : `${index + 1}. ${name}`;
