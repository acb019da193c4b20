import { allows, FIELD_USES, type FieldUse, fieldTypeOf, UNKNOWN_TYPE } from '../../../base/shared/fields';
import { nameKey } from '../../../base/shared/names';
import type { Field } from '../../../clients/atlassian/jira/pickers';
import type { FieldList } from './field-list';

/** `name` differs from that of every other offered field. A field without `uses` isn't offered. */
export type FieldChoice = Field & { readonly uses: readonly FieldUse[] };

const typeOf = ({ id, schema }: Field) => fieldTypeOf(id, schema) ?? UNKNOWN_TYPE;

/**
 * Lists every field for an editor's pickers, and offers those that Baton understands and that one of the spaces can
 * have. A field with a `space` exists only in that team-managed space. Empty `spaces` means all spaces.
 */
export async function listFieldChoices(
  list: FieldList,
  spaces: readonly string[] = [],
): Promise<readonly FieldChoice[]> {
  const fields = [...(await list.fetchAll()).values()];
  const owningSpaceIds = fields.flatMap(({ space }) => space ?? []);
  const spacesToLookUp = owningSpaceIds.length === 0 ? [] : spaces.map((key) => ({ key }));
  const [spaceKeys, chosenSpaces] = await Promise.all([
    list.fetchSpaceKeys(owningSpaceIds),
    list.findSpaces(spacesToLookUp),
  ]);

  const isAvailable = ({ space }: Field) =>
    !space || spaces.length === 0 || chosenSpaces.some((chosen) => chosen?.id === space);
  const choices = fields.map((field) => ({
    ...field,
    uses: FIELD_USES.filter((use) => isAvailable(field) && allows(typeOf(field), use)),
  }));
  const offered = choices.filter(({ uses }) => uses.length > 0);
  const notOffered = choices.filter(({ uses }) => uses.length === 0);

  const spaceKeyOf = ({ space }: Field): Detail => spaceKeys.get(space ?? '');
  return [
    ...withDistinctNames(offered, [spaceKeyOf, typeLabelOf, fieldNumberOf]),
    ...notOffered.map((field) => ({ ...field, name: nameWith(field, [spaceKeyOf(field)]) })),
  ];
}

/** Something that is shown in parentheses after a field's name. */
type Detail = string | undefined;
type DetailReader = (field: Field) => Detail;
type LabeledField = { readonly field: FieldChoice; readonly details: readonly Detail[] };

const typeLabelOf: DetailReader = (field) => typeOf(field).label;
const fieldNumberOf: DetailReader = ({ id }) => id.replace('customfield_', '');

const nameWith = ({ name }: Field, details: readonly Detail[]): string =>
  details.some(Boolean) ? `${name} (${details.filter(Boolean).join(', ')})` : name;

/** Tries one detail after the other. Three fields "Cost" may become "Cost (HR)", "(IT, number)", and "(IT, text)". */
function withDistinctNames(
  fields: readonly FieldChoice[],
  detailReaders: readonly DetailReader[],
): readonly FieldChoice[] {
  let labeled: readonly LabeledField[] = fields.map((field) => ({ field, details: [] }));
  for (const detailOf of detailReaders) labeled = addDetailWhereItDiffers(labeled, detailOf);
  return labeled.map(({ field, details }) => ({ ...field, name: nameWith(field, details) }));
}

/** Adds the detail to fields that still share a label, unless it is the same for all of them. */
function addDetailWhereItDiffers(labeled: readonly LabeledField[], detailOf: DetailReader): readonly LabeledField[] {
  const labelOf = ({ field, details }: LabeledField): string => nameKey(nameWith(field, details));
  const detailsByLabel = new Map(labeled.map((entry) => [labelOf(entry), new Set<Detail>()]));
  for (const entry of labeled) detailsByLabel.get(labelOf(entry))?.add(detailOf(entry.field));
  return labeled.map((entry) => {
    const isSameForAll = detailsByLabel.get(labelOf(entry))?.size === 1;
    return isSameForAll ? entry : { ...entry, details: [...entry.details, detailOf(entry.field)] };
  });
}
