import { z } from 'zod';

// https://docs.slack.dev/reference/block-kit/blocks/rich-text-block
const flag = z.boolean().optional();
const emphasis = { bold: flag, italic: flag, strike: flag };
const style = z.strictObject({ ...emphasis, code: flag }).optional();
const filled = z.string().min(1);

const inline = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('text'), text: filled, style }),
  z.strictObject({ type: z.literal('link'), url: filled.max(3000), text: filled.optional(), style }),
  z.strictObject({ type: z.literal('user'), user_id: filled, style: z.strictObject(emphasis).optional() }),
  z.strictObject({ type: z.literal('date'), timestamp: z.number().int(), format: filled, fallback: filled.optional() }),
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
          type: z.literal('rich_text_list'),
          style: z.enum(['bullet', 'ordered']),
          elements: z.array(section).min(1),
        }),
      ]),
    )
    .min(1),
});

export type RichTextInline = z.infer<typeof inline>;
