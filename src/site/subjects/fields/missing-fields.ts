import * as z from 'zod/mini';
import { createCache } from '../../../base/runtime/cache';
import { DAY_MS, SKIP_CACHE } from '../../../base/shared/durations';
import { unlessRefused } from '../../../base/shared/errors';
import { lazily } from '../../../base/shared/lazily';
import { isSameName } from '../../../base/shared/names';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Vocabulary } from '../conditions/vocabulary';
import { isCustomField } from '../core/changelog';
import { type Condition, comparisonsIfHolds } from '../core/condition';
import { fieldsReadBy } from '../core/edit';
import { missingFact } from '../core/fact-fields';
import type { SubjectState } from '../core/model';

/**
 * A step with the condition "Cost is over 100" is skipped if Cost is empty. It must not be skipped just because the
 * work item can't have that field, such as one that belongs to another team-managed space. This file tells the two
 * apart. The site and each such space can have a field named Cost. These are called namesakes here.
 */

type Deps = Parameters<typeof createCache>[0] & {
  jira: Pick<Jira, 'fetchFieldsAsApp'>;
  vocabulary: Pick<Vocabulary, 'findGoneFacts'>;
};

type TestedBy = {
  readonly steps: readonly { readonly when?: Condition }[];
  readonly terms?: { readonly approveWhen?: Condition };
  readonly space?: object;
};

/**
 * Marks the fields that the steps test and that the work item can't have, so that they don't count as empty. Unless the
 * approval `isRunning` already, it also marks the values that the steps or the rule name, and that Jira doesn't have.
 */
export type MarkMissing = (
  state: SubjectState,
  definition: TestedBy,
  options?: { isRunning: boolean },
) => Promise<SubjectState>;

/** `space` is the ID of the space that owns the field, if any. A field that Jira doesn't list has no `name` either. */
const listed = z.object({ name: z.optional(z.string()), space: z.optional(z.string()) });
type Listed = z.output<typeof listed> & { readonly id: string };

export function createMarkMissing({ jira, vocabulary, ...ports }: Deps): MarkMissing {
  // One entry for each field, because a site's whole list can exceed the size of a stored value.
  const cache = createCache(ports, listed, DAY_MS);
  const fetchSiteFields = lazily(
    async () => new Map((await jira.fetchFieldsAsApp()).map((field) => [field.id, field])),
  );

  async function lookUp(ids: readonly string[]): Promise<readonly Listed[]> {
    const cached = await cache.get(ids.map((id) => `field:${id}`));
    // Without the list, the work item alone says which fields it can have.
    const siteFields = cached.includes(undefined) ? await unlessRefused(fetchSiteFields()) : undefined;
    if (siteFields === undefined) return ids.map((id, index) => ({ id, ...cached[index] }));
    const found = ids.map((id) => ({ id, name: siteFields.get(id)?.name, space: siteFields.get(id)?.space }));
    await cache.put(found.map(({ id, ...field }) => [`field:${id}`, field]));
    return found;
  }

  return async (state, definition, { isRunning } = { isRunning: false }) => {
    const marked = await markFields(state, definition);
    const ofSteps = definition.steps.flatMap(({ when }) => when ?? []);
    const conditions = [...ofSteps, ...comparisonsIfHolds(definition.terms?.approveWhen, marked.facts)];
    if (isRunning || conditions.length === 0) return marked;
    return {
      ...marked,
      facts: { ...marked.facts, ...(await vocabulary.findGoneFacts(marked, conditions, SKIP_CACHE)) },
    };
  };

  async function markFields(state: SubjectState, definition: TestedBy): Promise<SubjectState> {
    const { facts, content } = state;
    const { names } = content;
    if (names === undefined) return state;
    const testedIds = definition.steps.flatMap(({ when }) => (when ? fieldsReadBy(when) : [])).filter(isCustomField);
    const emptyIds = testedIds.filter((id) => !hasValue(state, id));
    if (emptyIds.length === 0) return state;

    const filledNamesakeIds = Object.keys(names).filter(
      (id) => hasValue(state, id) && emptyIds.some((emptyId) => isSameName(names[emptyId] ?? '', names[id] ?? '')),
    );
    const fields = await lookUp([...new Set([...testedIds, ...filledNamesakeIds])]);

    // An empty field is missing unless the work item can have it, or a namesake that the steps test too.
    const isUsable = (field: Listed): boolean => testedIds.includes(field.id) && canHave(state, field, fields);
    const missingFacts = fields
      .filter((field) => emptyIds.includes(field.id) && !namesakesOf(state, field, fields).some(isUsable))
      .map(({ id }) => [missingFact(`field:${id}`), ['true']]);

    // A site's definition gets the names of all these fields. A space's gets only names that the work item has, or its
    // admin could learn the names of hidden spaces' fields by trying out IDs.
    const mayReveal = (name: string): boolean => !definition.space || Object.values(names).includes(name);
    const addedNames = fields
      .filter(({ name }) => name && mayReveal(name))
      .map((field) => [field.id, nameOf(state, field)]);

    return {
      ...state,
      facts: { ...facts, ...Object.fromEntries(missingFacts) },
      content: { ...content, names: { ...names, ...Object.fromEntries(addedNames) } },
    };
  }
}

function canHave(state: SubjectState, field: Listed, fields: readonly Listed[]): boolean {
  const isOfThisSpace = ({ space }: Listed): boolean => space !== undefined && space === state.subject.containerId;
  if (hasValue(state, field.id) || isOfThisSpace(field)) return true;
  const isOfAnotherSpace = field.space !== undefined;
  if (isOfAnotherSpace) return false;
  // Jira leaves out a site's field where it doesn't apply. It can also return it empty beside the space's own namesake.
  const isReturnedByJira = Object.hasOwn(state.content.names ?? {}, field.id);
  return isReturnedByJira && !namesakesOf(state, field, fields).some(isOfThisSpace);
}

const hasValue = ({ facts }: SubjectState, id: string): boolean => Object.hasOwn(facts, `field:${id}`);

const nameOf = ({ content }: SubjectState, { id, name }: Listed): string => content.names?.[id] ?? name ?? id;

/** Includes the field itself. */
const namesakesOf = (state: SubjectState, field: Listed, fields: readonly Listed[]): readonly Listed[] =>
  fields.filter((candidate) => isSameName(nameOf(state, candidate), nameOf(state, field)));
