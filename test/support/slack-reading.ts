import { z } from 'zod';
import { type RichTextInline, richText } from '../../sandbox/slack/rich-text';

const text = z.looseObject({ text: z.string() });
const button = z.looseObject({
  type: z.literal('button'),
  action_id: z.string(),
  value: z.string().optional(),
  url: z.string().optional(),
  confirm: z.unknown().optional(),
});
const block = z.looseObject({
  type: z.string(),
  text: text.optional(),
  fields: z.array(text).optional(),
  elements: z.array(z.union([button, text, z.looseObject({})])).optional(),
  accessory: z.looseObject({}).optional(),
});

export type Button = z.infer<typeof button>;
type Message = { blocks: readonly unknown[] };

const elementsOf = ({ blocks }: Message) =>
  z
    .array(block)
    .parse(blocks)
    .flatMap(({ elements = [], accessory }) => (accessory === undefined ? elements : [accessory]));

export const buttonsOf = (message: Message): Button[] =>
  elementsOf(message).flatMap((element) => {
    const parsed = button.safeParse(element);
    return parsed.success ? [parsed.data] : [];
  });

/** The action IDs of a message's buttons, followed by those in its menu. */
export const actionsOf = (message: Message): string[] => [
  ...buttonsOf(message).map(({ action_id }) => action_id),
  ...elementsOf(message).flatMap(
    (element) => menu.safeParse(element).data?.options.map(({ value }) => value.replace(/ .*/, '')) ?? [],
  ),
];

const DECIDES = /^(approve|reject|request-changes|abstain|vote)(-form)?$/;

/** The decision buttons, excluding link and details buttons. */
export const choicesOf = (message: Message): string[] => actionsOf(message).filter((id) => DECIDES.test(id));

function codeOf(element: RichTextInline): string {
  switch (element.type) {
    case 'text':
      return element.text;
    case 'link':
      return `<${element.url}|${element.text}>`;
    case 'user':
      return `<@${element.user_id}>`;
    case 'usergroup':
      return `<!subteam^${element.usergroup_id}>`;
    case 'channel':
      return `<#${element.channel_id}>`;
    case 'broadcast':
      return `<!${element.range}>`;
    case 'emoji':
      return `:${element.name}:`;
    case 'date':
      return `<!date^${element.timestamp}^${element.format}|${element.fallback}>`;
  }
}

/** The paragraphs of a rich text block: text as displayed, with mentions, dates and links in Slack's markup. */
export const paragraphsOf = (block: unknown): string[] =>
  richText
    .parse(block)
    .elements.flatMap((each) =>
      each.type === 'rich_text_list'
        ? each.elements.map((item) => `• ${item.elements.map(codeOf).join('')}`)
        : each.elements.map(codeOf).join(''),
    );

/** Reads a field, whose label is above its value, as "Amount: 500". */
const fieldLine = (field: { text: string }) => ({ text: field.text.replace(/^\*?(.*?)\*?\n/, '$1: ') });

/** The text of a message without its buttons. */
export const wordsOf = (message: Message): string =>
  z
    .array(block)
    .parse(message.blocks)
    .flatMap((each) =>
      each.type === 'rich_text'
        ? paragraphsOf(each).map((text) => ({ text }))
        : [each.text, ...(each.fields ?? []).map(fieldLine), ...(each.elements ?? [])],
    )
    .flatMap((part) => {
      const parsed = text.safeParse(part);
      return parsed.success ? [parsed.data.text] : [];
    })
    .join('\n');

const menu = z.looseObject({
  type: z.literal('overflow'),
  action_id: z.string(),
  options: z.array(z.looseObject({ value: z.string() })),
});

/** Builds the click that triggers an action in a message, using either a button or a menu item. */
export function clickFor(message: Message, action: string): { actionId: string; value?: string } {
  const [found] = elementsOf(message).flatMap((element) => {
    const { data } = menu.safeParse(element);
    const value = data?.options.map((each) => each.value).find((each) => each.startsWith(`${action} `));
    return data === undefined || value === undefined ? [] : [{ actionId: data.action_id, value }];
  });
  return found ?? { actionId: action };
}
