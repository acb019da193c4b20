import * as z from 'zod/mini';
import {
  type PersonId,
  toAccountId,
  toApprovalId,
  toDefinitionId,
  toExternalId,
  toPersonId,
} from '../../base/shared/brand';
import { normalizeText } from '../../base/shared/names';
import { checkAccount, checkEmail } from '../../base/shared/shapes';
import { requestId } from '../../features/call';
import { MUST_APPROVE } from '../core/direct';
import { MAX_REASON_CHARS } from '../core/model';

const MAX_ID_CHARS = 255;
const EXTERNAL = 'mailto:';

const id = z.string().check(z.maxLength(MAX_ID_CHARS, `must be at most ${MAX_ID_CHARS} characters`));
export const approvalId = z.pipe(id.check(z.minLength(1, 'must name an approval')), z.transform(toApprovalId));
export const definitionId = z.pipe(id.check(z.minLength(1, 'must name a definition')), z.transform(toDefinitionId));
/** Names the page to act on if the caller isn't looking at it, as on a space's Approvals page. */
export const pageId = z.optional(z.string().check(z.regex(/^\d{1,20}$/, 'must be the ID of a page')));
export const step = z.int().check(z.gte(0, 'must be the number of a step'));

/** Only the types are checked here, so that `requestApproval` can report each invalid value on its own field. */
export const requestInput = z.object({
  definitionId,
  note: z.optional(z.string()),
  chosen: z.optional(z.array(z.object({ step, people: z.array(z.string()) }))),
  mustApprove: z.optional(z.enum(MUST_APPROVE)),
  dueOn: z.optional(z.string()),
  timeZone: z.optional(z.string()),
});

/** The text is checked later, so that a customer gets a reason in their own terms. */
export const portalReplyInput = z.object({ id, text: z.string(), requestId });

/** An existing participant in an approval, identified by the ID that the view uses for them. */
export const shownPerson = z.pipe(id.check(z.minLength(1, 'must name a person')), z.transform(toPersonId));

export const accountId = z.pipe(
  z.string().check(z.refine((text) => checkAccount('', text).length === 0, 'must be the id of an Atlassian account')),
  z.transform(toAccountId),
);

/** A new person, given as an account ID or an email address. */
export const person = z.pipe(
  z
    .string()
    .check(
      z.overwrite(normalizeText),
      z.refine(isPerson, 'must be the id of an Atlassian account or an email address'),
    ),
  z.transform((text) => toPerson(text)),
);

function isPerson(text: string): boolean {
  if (text.includes('@')) return checkEmail('', addressIn(text)).length === 0;
  return checkAccount('', text).length === 0 && !text.startsWith(EXTERNAL);
}

const toPerson = (text: string): PersonId => (text.includes('@') ? toExternalId(addressIn(text)) : toAccountId(text));

const addressIn = (text: string) => (text.startsWith(EXTERNAL) ? text.slice(EXTERNAL.length) : text);

/** The reason for cancelling or restarting. */
export const optionalReason = z.optional(
  z.string().check(z.trim(), z.maxLength(MAX_REASON_CHARS, `must be at most ${MAX_REASON_CHARS} characters`)),
);
