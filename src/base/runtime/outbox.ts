import * as z from 'zod/mini';

/** The API token that sent a command. The name is copied, because the token may be revoked later. */
export const tokenUse = z.object({ id: z.string(), name: z.string(), owner: z.string() });
export type TokenUse = z.output<typeof tokenUse>;

/** The fields that a record stores with each event in its outbox. */
export const outboxEntryShape = {
  sequence: z.number(),
  at: z.number(),
  correlation: z.string(),
  token: z.optional(tokenUse),
  isBulk: z.optional(z.boolean()),
};
