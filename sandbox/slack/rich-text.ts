import { z } from 'zod';

// https://docs.slack.dev/reference/block-kit/blocks/rich-text-block
const flag = z.boolean().optional();
const emphasis = { bold: flag, italic: flag, strike: flag };
const style = z.strictObject({ ...emphasis, code: flag }).optional();
const filled = z.string().min(1);

const mentionStyle = z.strictObject(emphasis).optional();

const text = z.strictObject({ type: z.literal('text'), text: filled, style });
const link = z.strictObject({
  type: z.literal('link'),
  url: filled.max(3000).refine((url) => URL.canParse(url), 'invalid url'),
  text: filled.optional(),
  style,
});
const inline = z.discriminatedUnion('type', [
  text,
  link,
  z.strictObject({ type: z.literal('user'), user_id: filled, style: mentionStyle }),
  z.strictObject({ type: z.literal('usergroup'), usergroup_id: filled, style: mentionStyle }),
  z.strictObject({ type: z.literal('channel'), channel_id: filled, style: mentionStyle }),
  z.strictObject({ type: z.literal('broadcast'), range: z.enum(['here', 'channel', 'everyone']) }),
  z.strictObject({ type: z.literal('emoji'), name: filled }),
  z.strictObject({
    type: z.literal('date'),
    timestamp: z.number().int(),
    format: filled,
    url: filled.optional(),
    fallback: filled.optional(),
  }),
]);
const elements = z.array(inline).min(1);
const section = z.strictObject({ type: z.literal('rich_text_section'), elements });

export const richText = z.strictObject({
  type: z.literal('rich_text'),
  block_id: filled.max(255).optional(),
  elements: z
    .array(
      z.discriminatedUnion('type', [
        section,
        z.strictObject({ type: z.literal('rich_text_quote'), elements }),
        z.strictObject({
          type: z.literal('rich_text_preformatted'),
          elements: z.array(z.discriminatedUnion('type', [text, link])).min(1),
        }),
        z.strictObject({
          type: z.literal('rich_text_list'),
          style: z.enum(['bullet', 'ordered']),
          elements: z.array(section).min(1),
        }),
      ]),
    )
    .min(1),
});

export type RichTextInline = z.infer<typeof inline>;
