import { z } from 'zod';
import type { ShownBlock } from './schema';

const textObject = z.looseObject({ text: z.string() });
const button = z.object({
  type: z.literal('button'),
  action_id: z.string(),
  text: textObject,
  style: z.enum(['primary', 'danger']).optional(),
  url: z.string().optional(),
  confirm: z
    .object({ title: textObject, text: textObject, confirm: textObject, deny: textObject })
    .partial()
    .optional(),
});
export type SlackButton = z.infer<typeof button>;

export const toButton = (element: unknown): SlackButton | undefined => button.safeParse(element).data;

/** The elements of an actions block, or a section's accessory. */
export const elementsIn = (block: ShownBlock): unknown[] =>
  [block.elements, block.accessory].flat().filter((each) => each !== undefined);

const NOT_DECISIONS = ['view', 'read', 'withdraw', 'remind', 'reassign', 'take-over'];

/** Buttons for decisions that are still open. */
export const openDecisions = (blocks: readonly ShownBlock[]): SlackButton[] =>
  blocks
    .flatMap(elementsIn)
    .flatMap((element) => toButton(element) ?? [])
    .filter(({ url, action_id }) => url === undefined && !NOT_DECISIONS.includes(action_id));

const option = z.looseObject({ value: z.string(), text: textObject, description: textObject.optional() });
const TYPES = [
  ...(['plain_text_input', 'static_select', 'external_select', 'users_select', 'channels_select'] as const),
  ...(['conversations_select', 'datepicker', 'timepicker', 'radio_buttons', 'checkboxes', 'overflow'] as const),
  ...(['multi_static_select', 'multi_users_select'] as const),
] as const;

const input = z.looseObject({
  type: z.enum(TYPES),
  action_id: z.string(),
  placeholder: textObject.optional(),
  options: z.array(option).default([]),
  multiline: z.boolean().default(false),
  max_length: z.number().optional(),
  max_selected_items: z.number().optional(),
});

/** An element with a value. */
export type Input = z.infer<typeof input>;
export type Option = { value: string; text: string; description?: string | undefined };
/** The people and channels that some inputs offer. */
export type Directory = { people: readonly Option[]; channels: readonly Option[] };

export const toInput = (element: unknown): Input | undefined => input.safeParse(element).data;

export const toOptions = (options: unknown): Option[] =>
  (z.array(option).safeParse(options).data ?? []).map(({ value, text, description }) => ({
    value,
    text: text.text,
    description: description?.text,
  }));

/** `found` is the result of a search in an external select. */
export function optionsOf({ type, options }: Input, { people, channels }: Directory, found: unknown): Option[] {
  switch (type) {
    case 'users_select':
    case 'multi_users_select':
      return [...people];
    case 'channels_select':
    case 'conversations_select':
      return [...channels];
    case 'external_select':
      return toOptions(found);
    default:
      return toOptions(options);
  }
}

export const isMultiple = ({ type }: Input): boolean => type === 'checkboxes' || type.startsWith('multi_');

const KINDS = ['user', 'channel', 'conversation', 'date', 'time'];

/** The values that the person entered before, or else the initial values from the app. */
export function valuesOf(element: Input, state: Record<string, unknown> = {}): string[] {
  if (element.type === 'multi_users_select')
    return z
      .array(z.string())
      .catch([])
      .parse(state.selected_users ?? element.initial_users);
  const entered = [state.value, ...KINDS.map((kind) => state[`selected_${kind}`])];
  const initial = ['value', ...KINDS].map((kind) => element[`initial_${kind}`]);
  const text = [...entered, ...initial].find((value) => typeof value === 'string');
  if (typeof text === 'string') return [text];
  const { initial_options, initial_option } = element;
  const options = state.selected_options ?? state.selected_option ?? initial_options ?? initial_option ?? [];
  return toOptions([options].flat().filter((each) => each !== null)).map(({ value }) => value);
}
