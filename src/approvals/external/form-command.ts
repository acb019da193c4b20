import { createHash } from 'node:crypto';
import { currentContent } from '../core/approval';
import type { ApprovalRefusal } from '../core/command';
import type { ApprovalPersonCommand } from '../core/person-command';
import type { FormInput } from './form';
import type { OpenLinkState } from './link-state';
import type { FormResult } from './page';
import type { ExternalVisit } from './renderer';
import { FAULT, NO_BUTTON, QUESTION_FAULT, TOO_LATE_TO_WITHDRAW } from './words';

/**
 * The command that an external approver's form requests, or the result to show instead. An empty result just shows the
 * link's current page.
 */
export function toCommand(visit: ExternalVisit, input: FormInput): ApprovalPersonCommand | FormResult {
  const { linkState, link } = visit;
  switch (linkState.type) {
    case 'open':
      return toDecision(visit, linkState, input);
    case 'used':
      return input.decision === 'withdraw' ? { type: 'withdraw', by: linkState.person, step: link.step } : {};
    default:
      return {};
  }
}

function toDecision(
  { link, stored }: ExternalVisit,
  { person }: OpenLinkState,
  input: FormInput,
): ApprovalPersonCommand | FormResult {
  const { decision: kind, comment, isPublic, options } = input;
  if (kind === 'withdraw') return {};
  if (kind === undefined) return { status: 422, fault: NO_BUTTON };
  if (kind === 'ask')
    return { type: 'ask', by: person, step: link.step, comment: input.question, isPublic, viaLink: true };
  return {
    type: 'decide',
    by: person,
    kind,
    via: 'email',
    step: link.step,
    seen: input.basis ?? currentContent(stored.state).digest,
    // `read` says that the person got the whole text, so unlike `seen` it has no default.
    read: input.basis,
    comment: comment || undefined,
    isPublic,
    options: kind === 'vote' ? (options ?? []) : undefined,
  };
}

/** Explains a refusal that the person can correct in the form. */
export function resultOfRefusal(
  { type }: ApprovalPersonCommand,
  refusal: ApprovalRefusal,
  input: FormInput,
): FormResult {
  if (type === 'withdraw') return { fault: TOO_LATE_TO_WITHDRAW, sent: input };
  const fault = (type === 'ask' ? QUESTION_FAULT : FAULT)[refusal];
  if (fault === undefined) return { sent: input };
  return { status: refusal === 'content-changed' ? 409 : 422, fault, sent: input };
}

/** Derived from what the person saw, so that submitting a form twice applies it once. */
export function toCommandId(token: string, type: string, seen: string): string {
  const digest = createHash('sha256').update(JSON.stringify([token, type, seen]));
  return `email:${digest.digest('hex').slice(0, 32)}`;
}
