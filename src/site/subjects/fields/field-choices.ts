import { allows, FIELD_USES, type FieldUse, fieldTypeOf, UNKNOWN_TYPE } from '../../../base/shared/fields';
import { nameKey } from '../../../base/shared/names';
import type { Field } from '../../../clients/atlassian/jira/pickers';
import type { FieldList } from './field-list';

/** `name` differs from that of every other offered field. A field without `uses` isn't offered. */
export type FieldChoice = Field & { readonly uses: readonly FieldUse[] };

const typeOf = ({ id, schema }: Field) => fieldTypeOf(id, schema) ?? UNKNOWN_TYPE;

/** Lists every field, and offers those that Baton understands and that one of the spaces can have. */
export async function listFieldChoices(
  list: FieldList,
  spaces: readonly string[] = [],
): Promise<readonly FieldChoice[]> {
  const all = [...(await list.fetchAll()).values()];
  const owners = all.flatMap(({ space }) => space ?? []);
  const [keys, chosen] = await Promise.all([
    list.fetchSpaceKeys(owners),
    list.findSpaces(owners.length === 0 ? [] : spaces.map((key) => ({ key }))),
  ]);
  const isHere = ({ space }: Field) => !space || spaces.length === 0 || chosen.some((each) => each?.id === space);
  const spaceOf = ({ space }: Field) => keys.get(space ?? '');
  const choices = all.map((each) => ({
    ...each,
    uses: FIELD_USES.filter((use) => isHere(each) && allows(typeOf(each), use)),
  }));
  const offered = choices.filter(({ uses }) => uses.length > 0);
  const others = choices.filter(({ uses }) => uses.length === 0);
  return [
    ...withDistinctNames(offered, [spaceOf, (each) => typeOf(each).label, ({ id }) => id.replace('customfield_', '')]),
    ...others.map((each) => ({ ...each, name: nameWith(each, [spaceOf(each)]) })),
  ];
}

type Detail = string | undefined;

const nameWith = ({ name }: Field, details: readonly Detail[]): string =>
  details.some(Boolean) ? `${name} (${details.filter(Boolean).join(', ')})` : name;

/** Adds one detail after the other, wherever it tells namesakes apart. */
function withDistinctNames(
  fields: readonly FieldChoice[],
  detailsOf: readonly ((field: Field) => Detail)[],
): readonly FieldChoice[] {
  const named = fields.map((field) => ({ field, details: [] as Detail[] }));
  for (const detailOf of detailsOf) {
    const keyOf = ({ field, details }: (typeof named)[number]) => nameKey(nameWith(field, details));
    const byName = new Map(named.map((each) => [keyOf(each), new Set<Detail>()]));
    for (const each of named) byName.get(keyOf(each))?.add(detailOf(each.field));
    for (const each of named) if (byName.get(keyOf(each))?.size !== 1) each.details.push(detailOf(each.field));
  }
  return named.map(({ field, details }) => ({ ...field, name: nameWith(field, details) }));
}
