import type { DefinitionFaults } from '../../../base/shared/faults';
import { allows, type FieldType, fieldTypeOf } from '../../../base/shared/fields';
import { isSameName } from '../../../base/shared/names';
import { partName } from '../core/change-text';
import { isCustomField } from '../core/changelog';
import { mayHold } from '../core/edit';
import { type FoundSpace, spaceFacts } from '../core/spaces';
import {
  type FieldProblem,
  HOLDS_NUMBER,
  problemText,
  problemWithType,
  type UsedField,
  withoutRepeatedProblems,
} from './check-fields';
import type { FieldList, ListedField, SpaceName } from './field-list';

/**
 * Checks that the Jira fields in a definition or in routing rules can work there. A problem either refuses the save, or
 * is a warning. A field belongs to the whole site, or to one team-managed space (`field.space`), so a site can have
 * several fields named "Cost". These are called namesakes here.
 */

/** The fields that a definition or a space's rules name. `spaces` is undefined for all spaces. */
export type FieldUsage = { readonly used: readonly UsedField[]; readonly spaces: readonly SpaceName[] | undefined };

/** One mention of a field. `field` is undefined if Jira doesn't list it, or if the list wasn't needed. */
type Reference = UsedField & { readonly field: ListedField | undefined };
type Finding = Pick<FieldProblem, 'problem' | 'isRefused'>;
type Context = {
  readonly references: readonly Reference[];
  /** The spaces that the definition or the rules apply to. */
  readonly chosenSpaces: readonly FoundSpace[];
  readonly spaceKeysById: ReadonlyMap<string, string>;
  readonly deletedIds: readonly string[];
};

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
  const fieldsById = used.some(({ id }) => isCustomField(id)) ? await list.fetchAll() : undefined;
  const references = used.map((usedField): Reference => ({ ...usedField, field: fieldsById?.get(usedField.id) }));
  const dependsOnSpace = spaces !== undefined && references.some(({ field }) => field?.ownIn.length);
  const foundSpaces = dependsOnSpace ? await list.findSpaces(spaces) : [ANY_OTHER];
  // A space that is hidden from Baton may be the one that has the field.
  const chosenSpaces = foundSpaces.map((space) => space ?? ANY_OTHER);
  const owningSpaceIds = references.flatMap(({ field }) => field?.space ?? []);
  const spaceKeysById = await list.fetchSpaceKeys(owningSpaceIds);
  const unlisted = references.filter(({ id, field }) => isCustomField(id) && field === undefined);
  const deletedIds = await list.confirmDeleted(unlisted.map(({ id }) => id));

  return references.flatMap((reference) => {
    const finding = checkReference(reference, { references, chosenSpaces, spaceKeysById, deletedIds });
    if (finding === undefined) return [];
    const { path, id, conditionOf, field } = reference;
    return [{ path, id, conditionOf, name: field?.name ?? partName({ part: id }), ...finding }];
  });
}

function checkReference(reference: Reference, context: Context): Finding | undefined {
  if (context.deletedIds.includes(reference.id)) return { problem: GONE, isRefused: false };
  const type = typeOf(reference);
  if (type === undefined) return undefined;
  const typeProblem = problemWithType(reference, type);
  if (typeProblem !== undefined) return { problem: typeProblem, isRefused: true };
  const spaceFinding = checkSiteField(reference, context) ?? checkSpaceField(reference, context);
  if (spaceFinding !== undefined) return spaceFinding;

  const isUnloggedStart = reference.use === 'start' && !allows(type, 'start');
  if (!isUnloggedStart) return undefined;
  // This is only a warning if another field of the start condition can start the approval.
  return { problem: UNLOGGED, isRefused: !context.references.some(canStartApproval) };
}

const typeOf = ({ id, field }: Reference): FieldType | undefined => fieldTypeOf(id, field?.schema);

function canStartApproval(reference: Reference): boolean {
  const type = typeOf(reference);
  return reference.use === 'start' && (type === undefined || allows(type, 'start'));
}

/** Warns about a site's field if a chosen space has its own namesake, and that one isn't used too. */
function checkSiteField({ field, use }: Reference, { references, chosenSpaces }: Context): Finding | undefined {
  const isSiteField = field !== undefined && field.space === undefined;
  if (!isSiteField || use === 'other') return undefined;
  const coveredSpaceIds = spacesOfUsedNamesakes(field, use, references);
  const overlooked = chosenSpaces.filter(({ id }) => field.ownIn.includes(id) && !coveredSpaceIds.includes(id));
  if (overlooked.length === 0) return undefined;
  const problem = `is the site’s, but work items in ${keysText(overlooked)} have their own of that name. Use that one too`;
  return { problem, isRefused: false };
}

/**
 * Refuses a space's field if no chosen space has it, or a namesake that is used too. If only some lack it, this warns
 * where a step's condition depends on the field.
 */
function checkSpaceField({ field, use, stepCondition }: Reference, context: Context): Finding | undefined {
  if (field?.space === undefined) return undefined;
  const { references, chosenSpaces, spaceKeysById } = context;
  const coveredSpaceIds = spacesOfUsedNamesakes(field, use, references);
  const usesSiteField = coveredSpaceIds.includes(undefined);
  const lacking = usesSiteField ? [] : chosenSpaces.filter(({ id }) => !coveredSpaceIds.includes(id));
  const owner = spaceKeysById.has(field.space) ? `the space ${spaceKeysById.get(field.space)}` : 'another space';

  const isLackingEverywhere = lacking.length === chosenSpaces.length && !chosenSpaces.includes(ANY_OTHER);
  if (isLackingEverywhere) {
    const problem = `belongs to ${owner}. Choose a field that work items in ${keysText(chosenSpaces)} have`;
    return { problem, isRefused: true };
  }

  if (stepCondition === undefined) return undefined;
  // A condition such as "the space is HR, and Cost is over 100" already rules out the other spaces.
  const affected = lacking.filter(({ id, key }) => {
    const facts = spaceFacts({ kind: 'work-item', container: key, containerId: id });
    return mayHold(stepCondition, (fact) => facts[fact]);
  });
  if (affected.length === 0) return undefined;
  const problem = `belongs to ${owner}, so in ${keysText(affected)} Baton asks the step without checking it. Also test the field of that name there, or test the space`;
  return { problem, isRefused: false };
}

/** The space ID of each field with this name and this use, including `field` itself. Undefined for a site's field. */
const spacesOfUsedNamesakes = (
  field: ListedField,
  use: UsedField['use'],
  references: readonly Reference[],
): readonly (string | undefined)[] =>
  references
    .filter((reference) => reference.use === use && isSameName(reference.field?.name ?? '', field.name))
    .map((namesake) => namesake.field?.space);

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
  const draftProblems = await findRefused(draft);
  if (draftProblems.length === 0) return [];
  const saved = await loadSaved();
  const savedProblems = saved ? await findRefused(saved) : [];
  // A number that was saved wrongly doesn't excuse another one.
  const isSaved = ({ id, problem }: FieldProblem): boolean =>
    savedProblems.some((each) => each.id === id && (each.problem === problem || !problem.startsWith(HOLDS_NUMBER)));
  return draftProblems.filter((each) => !isSaved(each)).map(({ path, problem }) => ({ field: path, problem }));
}

/** The problems as sentences, or undefined if there are none. */
export async function listFieldWarnings(list: FieldList, usage: FieldUsage): Promise<readonly string[] | undefined> {
  const problems = await findFieldProblems(list, usage);
  return problems.length === 0 ? undefined : [...new Set(withoutRepeatedProblems(problems).map(problemText))];
}
