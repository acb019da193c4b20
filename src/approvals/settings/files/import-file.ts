import { createReferences, findingsOf, type ReferenceDeps } from '../../../features/site-file/references';
import { isCustomField } from '../../../site/subjects/core/changelog';
import { withoutIds } from '../../../site/subjects/core/naming';
import type { DefinitionDraft } from '../../core/definition';
import { mapDefinitionIds } from '../../core/definition-ids';
import type { OwningSpace } from '../../core/owning-space';
import type { SpaceAdmin } from '../../definition/space/rules';
import { namesIn, parseDraft } from '../../schema/definition-draft';
import { toDefinitionForm } from '../../views/definition-view';
import type { ImportedFile } from '../../views/editor-contract';
import { isFile, readInput } from '../read-draft';
import { adaptToSite } from './adapt-to-site';
import { createSpaceAdminReferences, type SpaceReferenceDeps } from './space-references';

export type FileImportDeps = ReferenceDeps & SpaceReferenceDeps;

/** `admin` is set if the author acts as the admin of `space`. */
type Destination = { readonly space?: OwningSpace; readonly admin?: SpaceAdmin };

/**
 * Turns the file of a single definition into a form with this site's IDs. Returns undefined for a form, and for a file
 * that can't be parsed, whose faults `readDraft` reports.
 */
export async function importFile(
  deps: FileImportDeps,
  formOrFile: unknown,
  { space, admin }: Destination,
): Promise<ImportedFile | undefined> {
  if (!isFile(formOrFile)) return undefined;
  const input = readInput(formOrFile, space);
  if (!input.ok) return undefined;
  const parsed = parseDraft(input.value);
  if (!parsed.ok) return undefined;

  const names = { ...approverFieldNames(parsed.value), ...namesIn(input.value) };
  const references = admin ? createSpaceAdminReferences(deps, names, admin) : createReferences(deps, { names });
  const draft = withoutIds(parsed.value, mapDefinitionIds);
  const usable = space?.product === 'confluence' ? withoutWatchedCustomFields(draft) : draft;
  const adapted = await adaptToSite(usable, references, { isOfSpace: space !== undefined });
  const findings = findingsOf(references);
  const absentPeople = findings.missing.flatMap(({ id }) => id ?? []);
  return { ...findings, form: toDefinitionForm(withBlanksFor(absentPeople, adapted)) };
}

/** A file without `names` still names the fields that steps take their approvers from. */
const approverFieldNames = ({ steps }: DefinitionDraft): Record<string, string> =>
  Object.fromEntries(steps.flatMap(({ asks }) => (asks.type === 'field' ? [[asks.field.id, asks.field.name]] : [])));

/** Pages have no custom fields. Any other use of one in a Confluence space is a fault. */
function withoutWatchedCustomFields(draft: DefinitionDraft): DefinitionDraft {
  const { changes } = draft.terms;
  const parts = changes.parts.filter((part) => !isCustomField(part));
  return { ...draft, terms: { ...draft.terms, changes: { ...changes, parts } } };
}

/** Leaving a person out would change who decides. A blank has to be filled in or removed before saving. */
const withBlanksFor = (people: readonly string[], draft: DefinitionDraft): DefinitionDraft =>
  JSON.parse(JSON.stringify(draft), (_key, value: unknown) =>
    typeof value === 'string' && people.includes(value) ? '' : value,
  );
