/** A step that has no name of its own is stored as "Step 2", so texts mustn't add a second "step" or number. */

export const defaultStepName = (index: number): string => `Step ${index + 1}`;

export const isUnnamedStep = (name: string): boolean => /^Step \d+$/.test(name);

/** What follows the word "step": "Managers", or "2". */
export const stepLabel = (name: string): string => (isUnnamedStep(name) ? name.replace('Step ', '') : name);

export const quotedStepLabel = (name: string): string => (isUnnamedStep(name) ? stepLabel(name) : `“${name}”`);

/** "Step: Managers", or "Step 2". */
export const stepFact = (name: string): string => (isUnnamedStep(name) ? name : `Step: ${name}`);

/** "2. Managers", or "Step 2". */
export const numberedStep = (index: number, name: string): string =>
  isUnnamedStep(name) ? name : `${index + 1}. ${name}`;
