import * as z from 'zod/mini';
import { toDefinitionId } from '../../base/shared/brand';
import type { DefinitionFault } from '../../base/shared/faults';
import { asRecord, type DeepReadonly, entryOf, MAX_ISSUES, toIssues } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import { parseBoundedJson } from '../../base/shared/size';
import { withFileDefaults } from '../../base/shared/steps/file-defaults';
import { MAX_STEPS } from '../../base/shared/steps/limits';
import { withoutIds } from '../../site/subjects/core/naming';
import { mapDefinitionIds } from '../core/definition-ids';
import { definedStep, definitionParts, MAX_TABLE_ROWS, type StepDefinition, text } from './definition-contract';

/** Marks a file as an exported definition. */
export const FILE_MARK = { baton: 'approval-definition', format: 1 } as const;

/** Baton's other exports, by their marks. */
const OTHER_FILES = {
  site: 'This file holds a whole setup. A Jira admin can import it under Site settings, in General',
  templates: 'This file holds message templates. A Jira admin can import it under Message templates',
};

export const LIST_LIMITS = { steps: MAX_STEPS, rows: MAX_TABLE_ROWS };
export const TOO_MANY_ROWS = `must have at most ${MAX_TABLE_ROWS} rows. Put values with the same approvers in one row`;

/** Maps the IDs of the people and custom fields in a file to their names on the exporting site. */
const fileNames = z.optional(z.record(z.string(), text));

const draft = z.lazy(() =>
  z.strictObject({
    baton: z.optional(z.literal(FILE_MARK.baton)),
    format: z.optional(z.literal(FILE_MARK.format)),
    /** The message templates of the exporting site. They apply to a whole site, so they are imported separately. */
    templates: z.optional(z.unknown()),
    names: fileNames,
    id: z.optional(z.pipe(text, z.transform(toDefinitionId))),
    ...definitionParts,
  }),
);

/** A definition that has not been saved yet. */
export type DefinitionDraft = DeepReadonly<
  Omit<z.output<typeof draft>, keyof typeof FILE_MARK | 'templates' | 'names'>
>;

/** The parts of a draft that could be parsed. Individual steps may be missing. */
export type DraftParts = Partial<Omit<DefinitionDraft, 'id' | 'steps'>> & {
  readonly steps?: readonly (StepDefinition | undefined)[] | undefined;
};

/** Gives the contents of a file the default for each key that they omit. */
export const completeFile = (file: unknown): unknown =>
  withFileDefaults(file, { isExport: asRecord(file).baton === FILE_MARK.baton });

/**
 * Parses the editor's form, or a file that has passed `completeFile`. `checkDefinition` then validates the result.
 * Unknown properties are reported as faults.
 */
export function parseDraft(input: unknown): Result<DefinitionDraft, DefinitionFault[]> {
  // Check the count first, because validating thousands of steps would take seconds.
  if (hasTooManySteps(input)) return err([{ field: 'steps', problem: `must have at most ${MAX_STEPS} steps` }]);
  const longTables = findLongTables(input);
  if (longTables.length > 0) return err(longTables);
  const parsed = draft.safeParse(input);
  if (!parsed.success) return err(toIssues(parsed.error.issues, input).map(explainMissingLastRow));
  const { baton: fileMark, format: _format, templates: _templates, names: _names, ...parts } = parsed.data;
  // A file may come from another site, where the same names have other IDs.
  return ok(fileMark === undefined ? parts : withoutIds<DefinitionDraft>(parts, mapDefinitionIds));
}

/** The names in a file that `parseDraft` has accepted. */
export const namesIn = (file: unknown): Readonly<Record<string, string>> => fileNames.parse(asRecord(file).names) ?? {};

/** Parses a draft from a file's text. */
export function parseDraftFile(text: string): Result<DefinitionDraft, DefinitionFault[]> {
  const json = parseBoundedJson(text, { limits: LIST_LIMITS });
  if (!json.ok) return err([{ field: '', problem: `The file ${json.error}` }]);
  const { baton: mark } = asRecord(json.value);
  const otherKind = typeof mark === 'string' ? entryOf(OTHER_FILES, mark) : undefined;
  if (otherKind !== undefined) return err([{ field: '', problem: otherKind }]);
  const parsed = parseDraft(completeFile(json.value));
  return parsed.ok ? ok(withoutIds(parsed.value, mapDefinitionIds)) : parsed;
}

/** Returns the valid parts of an invalid draft, so that their other faults can be reported too. */
export function readableParts(input: unknown): DraftParts {
  const isTooLong = hasTooManySteps(input) || findLongTables(input).length > 0;
  const { steps, ...rest } = asRecord(withoutUnknown(isTooLong ? { ...asRecord(input), steps: [] } : input));
  const { name, description, scope, startWhen, terms } = definitionParts;
  return {
    name: name.safeParse(rest.name).data,
    description: description.safeParse(rest.description).data,
    scope: scope.safeParse(rest.scope).data,
    steps: Array.isArray(steps) ? steps.map((step) => definedStep.safeParse(step).data) : undefined,
    startWhen: startWhen.safeParse(rest.startWhen).data,
    terms: terms.safeParse(rest.terms).data,
  };
}

function hasTooManySteps(input: unknown): boolean {
  const { steps } = asRecord(input);
  return Array.isArray(steps) && steps.length > MAX_STEPS;
}

function findLongTables(input: unknown): DefinitionFault[] {
  return [asRecord(input).steps].flat().flatMap((step, index) => {
    const { rows } = asRecord(asRecord(step).asks);
    const isTooLong = Array.isArray(rows) && rows.length > MAX_TABLE_ROWS;
    return isTooLong ? [{ field: `steps[${index}].asks.rows`, problem: TOO_MANY_ROWS }] : [];
  });
}

const explainMissingLastRow = (fault: DefinitionFault): DefinitionFault =>
  fault.field.endsWith('.asks.otherwise')
    ? { ...fault, problem: 'must name the approvers for “Anything else”, so that no value skips the step' }
    : fault;

/** Removes unknown properties, which would otherwise hide other faults in the same object. */
function withoutUnknown(input: unknown): unknown {
  const issues = draft.safeParse(input).error?.issues ?? [];
  return issues
    .slice(0, MAX_ISSUES)
    .reduce(
      (value, issue) =>
        issue.code === 'unrecognized_keys' ? omitKeysAt(value, issue.path, new Set(issue.keys)) : value,
      input,
    );
}

/** Removes `keys` from the object at a path, such as `['steps', 0]`. Copies only the objects along that path. */
function omitKeysAt(value: unknown, [name, ...path]: readonly PropertyKey[], keys: ReadonlySet<string>): unknown {
  if (Array.isArray(value))
    return value.map((child, index) => (index === name ? omitKeysAt(child, path, keys) : child));
  const members = Object.entries(asRecord(value));
  if (name === undefined) return Object.fromEntries(members.filter(([key]) => !keys.has(key)));
  return Object.fromEntries(members.map(([key, child]) => [key, key === name ? omitKeysAt(child, path, keys) : child]));
}
