import { actionTexts } from '../texts/action';

export type Inputs = Readonly<Record<string, string>>;
type Name = keyof typeof actionTexts.inputs;
type Input = { readonly name: Name; readonly label: string; readonly hint: string };

const describeInputs = (...names: readonly Name[]): readonly Input[] =>
  names.map((name) => ({ name, ...actionTexts.inputs[name] }));

/** The inputs of each action, by its key in the manifest. */
export const INPUTS: Readonly<Record<string, readonly Input[]>> = {
  'start-approval': describeInputs('definition', 'workItemKey', 'pageId', 'requester', 'requestId', 'note'),
  'cancel-approval': describeInputs('approvalId', 'reason'),
  'read-approval': describeInputs('approvalId', 'workItemKey', 'pageId', 'definition'),
  'route-work-item': describeInputs('workItemKey'),
};

/** The inputs that manifest.yml marks as required. */
export const REQUIRED: Readonly<Record<string, readonly Name[]>> = {
  'start-approval': ['definition'],
  'cancel-approval': ['approvalId'],
  'route-work-item': ['workItemKey'],
};

/** A new action defaults to the work item that triggered the rule. */
export function initialInputs(action: string, saved: unknown): Inputs {
  const known = Object.entries(Object(saved)).flatMap(([name, value]): [string, string][] =>
    typeof value === 'string' || typeof value === 'number' ? [[name, String(value)]] : [],
  );
  if (known.length > 0) return Object.fromEntries(known);
  return INPUTS[action]?.some(({ name }) => name === 'workItemKey') ? { workItemKey: '{{issue.key}}' } : {};
}

/** Returns the defaults of a new action, if the action can run with them alone. */
export function completeDefaults(action: string, saved: unknown): Inputs | undefined {
  if (Object.keys(Object(saved)).length > 0) return undefined;
  const defaults = initialInputs(action, saved);
  return (REQUIRED[action] ?? []).every((name) => name in defaults) ? defaults : undefined;
}

/** Removes an empty input, because Automation would otherwise check the type of the empty string. */
export function withInput(inputs: Inputs, name: string, value: string): Inputs {
  const { [name]: _before, ...others } = inputs;
  return value === '' ? others : { ...others, [name]: value };
}

/** Returns Automation's validation error for a saved input. */
export function errorOf(errors: unknown, name: string): string | undefined {
  const found = Object(Object(Object(errors).invalidInputs)[name]).message;
  return typeof found === 'string' ? found : undefined;
}
