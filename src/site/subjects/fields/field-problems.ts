import type { DefinitionFaults } from '../../../base/shared/faults';
import { allows, fieldTypeOf } from '../../../base/shared/fields';
import { isSameName } from '../../../base/shared/names';
import { partName } from '../core/change-text';
import { isCustomField } from '../core/changelog';
import { mayHold } from '../core/edit';
import { type FoundSpace, spaceFacts } from '../core/spaces';
import { type FieldProblem, problemText, problemWithType, type UsedField, withoutRepeats } from './check-fields';
import type { FieldList, ListedField, SpaceName } from './field-list';

/** The fields that a definition or a space's rules name. `spaces` is undefined for all spaces. */
export type FieldUsage = { readonly used: readonly UsedField[]; readonly spaces: readonly SpaceName[] | undefined };

type Found = UsedField & { readonly field: ListedField | undefined };

const UNLOGGED =
  'changes without an entry in Jira’s history, so its change can’t start an approval. Start on another field, such as the status';
const GONE = 'no longer exists in Jira, or is hidden from you. Choose another field';

/** Stands for the spaces that a definition for all spaces doesn't name. */
const ANY_OTHER: FoundSpace = { id: '', key: 'other spaces' };

/** Calls Jira as the current person, and only if a custom field is used. */
export async function findFieldProblems(
  list: FieldList,
  { used, spaces }: FieldUsage,
): Promise<readonly FieldProblem[]> {
  const byId = used.some(({ id }) => isCustomField(id)) ? await list.fetchAll() : undefined;
  const found = used.map((each): Found => ({ ...each, field: byId?.get(each.id) }));
  const owners = found.flatMap(({ field }) => field?.space ?? []);
  const dependsOnSpace = spaces !== undefined && found.some(({ field }) => field?.ownIn.length);
  const resolved = dependsOnSpace ? await list.findSpaces(spaces) : [undefined];
  // A space that is hidden from Baton may be the one that has the field.
  const chosen = resolved.map((each) => each ?? ANY_OTHER);
  const keys = await list.fetchSpaceKeys(owners);
  const typeOf = ({ id, field }: Found) => fieldTypeOf(id, field?.schema);
  const canStart = found.some((each) => {
    const type = typeOf(each);
    return each.use === 'start' && (type === undefined || allows(type, 'start'));
  });

  function problemOf(one: Found): Pick<FieldProblem, 'problem' | 'isRefused'> | undefined {
    const type = typeOf(one);
    if (type === undefined) return isCustomField(one.id) ? { problem: GONE, isRefused: false } : undefined;
    const problem = problemWithType(one, type);
    if (problem !== undefined) return { problem, isRefused: true };
    const foreign = problemWithSpace(one, found, chosen, keys);
    const isUnlogged = one.use === 'start' && !allows(type, 'start');
    return foreign ?? (isUnlogged ? { problem: UNLOGGED, isRefused: !canStart } : undefined);
  }

  return found.flatMap((each) => {
    const { path, id, conditionOf, field } = each;
    const problem = problemOf(each);
    return problem ? [{ path, id, conditionOf, name: field?.name ?? partName({ part: id }), ...problem }] : [];
  });
}

function problemWithSpace(
  { field, use, stepCondition }: Found,
  all: readonly Found[],
  chosen: readonly FoundSpace[],
  keys: ReadonlyMap<string, string>,
): Pick<FieldProblem, 'problem' | 'isRefused'> | undefined {
  if (field === undefined) return undefined;
  const namesakes = all.filter((each) => each.use === use && isSameName(each.field?.name ?? '', field.name));
  if (field.space === undefined) {
    const unused = chosen.filter(
      ({ id }) => field.ownIn.includes(id) && !namesakes.some((each) => each.field?.space === id),
    );
    const problem = `is the site’s, but work items in ${keysText(unused)} have their own of that name. Use that one too`;
    return unused.length === 0 || use === 'other' ? undefined : { problem, isRefused: false };
  }
  const lacking = chosen.filter(({ id }) => !namesakes.some((each) => (each.field?.space ?? id) === id));
  const owner = `belongs to ${keys.has(field.space) ? `the space ${keys.get(field.space)}` : 'another space'}`;
  if (lacking.length === chosen.length && !chosen.includes(ANY_OTHER))
    return { problem: `${owner}. Choose a field that work items in ${keysText(chosen)} have`, isRefused: true };

  const asked = lacking.filter(({ id, key }) => {
    const facts = spaceFacts({ kind: 'work-item', container: key, containerId: id });
    return stepCondition !== undefined && mayHold(stepCondition, (fact) => facts[fact]);
  });
  const problem = `${owner}, so in ${keysText(asked)} Baton asks the step without checking it. Also test the field of that name there, or test the space`;
  return asked.length === 0 ? undefined : { problem, isRefused: false };
}

const MAX_NAMED = 3;

const keysText = (spaces: readonly FoundSpace[]): string =>
  spaces.length > MAX_NAMED ? `${spaces.length} of the chosen spaces` : spaces.map(({ key }) => key).join(' or ');

/** What to refuse in a draft. A field that already fails in the saved version doesn't prevent other changes. */
export async function findNewFieldFaults(
  list: FieldList,
  draft: FieldUsage,
  loadSaved: () => Promise<FieldUsage | undefined>,
): Promise<DefinitionFaults> {
  const findRefused = async (usage: FieldUsage) =>
    (await findFieldProblems(list, usage)).filter(({ isRefused }) => isRefused);
  const found = await findRefused(draft);
  const saved = found.length > 0 && (await loadSaved());
  const known = saved ? await findRefused(saved) : [];
  return found
    .filter(({ id }) => !known.some((each) => each.id === id))
    .map(({ path, problem }) => ({ field: path, problem }));
}

/** The problems as sentences, or undefined if there are none. */
export async function listFieldWarnings(list: FieldList, usage: FieldUsage): Promise<readonly string[] | undefined> {
  const problems = await findFieldProblems(list, usage);
  return problems.length === 0 ? undefined : [...new Set(withoutRepeats(problems).map(problemText))];
}
