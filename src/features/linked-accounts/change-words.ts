import * as z from 'zod/mini';
import type { ChangeDescriber } from '../../base/runtime/change-log';

const trust = z.enum(['verified', 'admin', 'email-match']);
const trustChanged = z.object({ type: z.literal('act-trust.changed'), before: trust, after: trust });

/** Matches the wording on the People tab. */
const TRUST: Record<z.infer<typeof trust>, string> = {
  verified: 'Only people who linked themselves',
  admin: 'People linked by an admin or themselves',
  'email-match': 'Anyone matched, including by email',
};

export const trustChangeWords: ChangeDescriber = (event) => {
  const { data } = trustChanged.safeParse(event);
  return data ? [{ what: 'People who may decide', before: TRUST[data.before], after: TRUST[data.after] }] : [];
};

const link = z.optional(z.object({ team: z.string(), user: z.string() }));
const linkChanged = z.object({
  type: z.enum(['person.linked', 'person.unlinked']),
  account: z.optional(z.string()),
  before: link,
  after: link,
});

export const linkChangeWords: ChangeDescriber = (event) => {
  const { data } = linkChanged.safeParse(event);
  if (data === undefined) return [];
  return [{ what: 'Link to a Slack user', person: data.account, before: data.before?.user, after: data.after?.user }];
};
