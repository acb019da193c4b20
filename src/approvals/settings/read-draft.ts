import { type InputIssue, TransientError, UnknownOutcomeError } from '../../base/shared/errors';
import { asRecord, cutIssues } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import { parseBoundedJson } from '../../base/shared/size';
import { loadWorkingTime } from '../../base/time/calendar';
import type { DefinitionDraft } from '../core/definition';
import { type OwningSpace, scopeOf } from '../core/owning-space';
import { checkDefinition, checkParts } from '../definition/check-definition';
import { completeFile, LIST_LIMITS, parseDraft, readableParts } from '../schema/definition-draft';

export const limits = LIST_LIMITS;

export type CheckedDraft = Result<Omit<DefinitionDraft, 'id'>, readonly InputIssue[]>;

/** A file is a text, or has an export's mark. The editor's form has neither, and is in the stored format. */
export const isFile = (formOrFile: unknown): boolean =>
  typeof formOrFile === 'string' || 'baton' in asRecord(formOrFile);

/** Returns the value for `parseDraft`. A space's definition is always scoped to that space, regardless of the input. */
export function readInput(formOrFile: unknown, space: OwningSpace | undefined): Result<unknown, string> {
  const json = typeof formOrFile === 'string' ? parseBoundedJson(formOrFile, { limits }) : ok(formOrFile);
  if (!json.ok) return json;
  const complete = isFile(formOrFile) ? completeFile(json.value) : json.value;
  return ok(space === undefined ? complete : { ...asRecord(complete), scope: scopeOf(space) });
}

/**
 * Parses and validates a definition, and returns all errors with their paths. `inspect` checks the definition against
 * other systems. A file passes `importFile` first.
 */
export async function readDraft(
  formOrFile: unknown,
  space: OwningSpace | undefined,
  inspect: (draft: Omit<DefinitionDraft, 'id'>) => Promise<CheckedDraft> = async (draft) => ok(draft),
): Promise<CheckedDraft> {
  const input = readInput(formOrFile, space);
  if (!input.ok) return err([{ field: 'definition', problem: input.error }]);
  const { value } = input;
  const zones = await loadWorkingTime();
  const parsed = parseDraft(value);
  if (!parsed.ok) return err(cutIssues([...parsed.error, ...checkParts(readableParts(value), zones)]));

  const { id: _, ...draft } = parsed.value;
  const checked = checkDefinition(draft, zones);
  if (checked.ok) return inspect(draft);
  // If the other system does not respond, still report the errors that were found locally.
  const inspected = await undefinedIfUnanswered(() => inspect(draft));
  return err(cutIssues([...checked.error, ...(inspected?.ok === false ? inspected.error : [])]));
}

/** Runs `work`, and returns undefined if Slack does not respond. */
export async function undefinedIfUnanswered<T>(work: () => Promise<T>): Promise<T | undefined> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof TransientError || error instanceof UnknownOutcomeError) return undefined;
    throw error;
  }
}
