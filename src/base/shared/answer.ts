import type { AccountId, ApprovalId, DefinitionId, ExternalId, SlackTeamId } from './brand';
import { type InputIssue, InvalidInputError } from './errors';
import { capitalize } from './format';

/** A type as it arrives over JSON, with ids as plain strings. */
export type Plain<T> = T extends AccountId | ExternalId | DefinitionId | ApprovalId | SlackTeamId
  ? string
  : T extends readonly (infer E)[]
    ? readonly Plain<E>[]
    : T extends object
      ? { [K in keyof T]: Plain<T[K]> }
      : T;

export type Fault = { field: string; problem: string };

/**
 * A value, or an error message for the user. `field` names the first invalid input. `failed` marks an unexpected error
 * rather than a refusal, so the same call may succeed later. `pausedUntil` is set if the call needs Jira or Confluence
 * while Atlassian's hourly quota is used up. `newerVersion` is set if a save would overwrite that version; save again
 * with it to overwrite anyway. `effects` says what a change would do to open work; send it back as `confirmed` to go ahead.
 */
export type Answer<T> =
  | { ok: true; value: T }
  | {
      ok: false;
      error: string;
      field?: string;
      faults?: readonly InputIssue[];
      failed?: true;
      pausedUntil?: number;
      newerVersion?: number;
      effects?: readonly string[];
    };

export type RefusedAnswer = { ok: false; error: string; field?: string };

export const answered = <T>(value: T): { ok: true; value: T } => ({ ok: true, value });

export const refused = (error: string, field?: string): RefusedAnswer => ({ ok: false, error, field });

/** Returns every problem with its path, plus a summary for places that can only show text. */
export function refusedFor(faults: readonly InputIssue[]): Extract<Answer<never>, { ok: false }> {
  return { ...refused(toSentences(faults), faults[0]?.field), faults };
}

/** Answers invalid input with all of its faults, and rethrows any other error. */
export function toRefusal(error: unknown): Answer<never> {
  if (error instanceof InvalidInputError) return refusedFor(error.issues);
  throw error;
}

/** Turns faults into sentences: `steps[0].approvers` reads as "Step 1, approvers". */
export const toSentences = (faults: readonly Fault[]): string =>
  faults.map(({ field, problem }) => `${toLabel(field)} ${problem}.`).join(' ');

function toLabel(field: string): string {
  const words = field
    .replace(/(\w+?)s?\[(\d+)\]/g, (_, list: string, index: string) => `${list} ${Number(index) + 1}`)
    .replace(/\./g, ', ')
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase();
  return capitalize(words);
}
