import * as z from 'zod/mini';
import { createCache } from '../../../base/ledger/cache';
import { DAY_MS } from '../../../base/shared/durations';
import { PermanentError } from '../../../base/shared/errors';
import { lazily } from '../../../base/shared/lazily';
import { isSameName } from '../../../base/shared/names';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { isCustomField } from '../core/changelog';
import type { Condition } from '../core/condition';
import { fieldsReadBy } from '../core/edit';
import { missingFact } from '../core/fact-fields';
import type { SubjectState } from '../core/model';

type Deps = Parameters<typeof createCache>[0] & { jira: Pick<Jira, 'fetchFieldsAsApp'> };

/** Marks the fields that the steps test and that the work item can't have, so that they don't count as empty. */
export type MarkMissing = (
  state: SubjectState,
  definition: { readonly steps: readonly { readonly when?: Condition }[]; readonly space?: object },
) => Promise<SubjectState>;

/** Both are undefined for a field that Jira doesn't list. */
const listed = z.object({ name: z.optional(z.string()), space: z.optional(z.string()) });
type Listed = z.output<typeof listed> & { readonly id: string };

export function createMarkMissing({ jira, ...ports }: Deps): MarkMissing {
  // One entry for each field, because a site's whole list can exceed the size of a stored value.
  const cache = createCache(ports, listed, DAY_MS);
  const readAll = lazily(async () => new Map((await jira.fetchFieldsAsApp()).map((each) => [each.id, each])));

  async function lookUp(ids: readonly string[]): Promise<readonly Listed[]> {
    const cached = await cache.get(ids.map((id) => `field:${id}`));
    const all = cached.includes(undefined) ? await readAll().catch(unlessRefused) : undefined;
    if (all === undefined) return ids.map((id, n) => ({ id, ...cached[n] }));
    const found = ids.map((id) => ({ id, name: all.get(id)?.name, space: all.get(id)?.space }));
    await cache.put(found.map(({ id, ...field }) => [`field:${id}`, field]));
    return found;
  }

  return async (state, { steps, space: owningSpace }) => {
    const { subject, facts, content } = state;
    const { names } = content;
    if (names === undefined) return state;
    const hasValue = (id: string) => Object.hasOwn(facts, `field:${id}`);
    const tested = steps.flatMap(({ when }) => (when ? fieldsReadBy(when) : [])).filter(isCustomField);
    const empty = tested.filter((id) => !hasValue(id));
    if (empty.length === 0) return state;

    const filledNamesakes = Object.keys(names).filter(
      (id) => hasValue(id) && empty.some((each) => isSameName(names[each] ?? '', names[id] ?? '')),
    );
    const fields = await lookUp([...new Set([...tested, ...filledNamesakes])]);
    const nameOf = ({ id, name }: Listed) => names[id] ?? name ?? id;
    const namesakesOf = (field: Listed) => fields.filter((each) => isSameName(nameOf(each), nameOf(field)));
    const isOwn = ({ space }: Listed) => space !== undefined && space === subject.containerId;
    // Jira leaves out a site's field where it doesn't apply. It can also return it empty beside the space's own.
    const canHave = (field: Listed) =>
      hasValue(field.id) ||
      isOwn(field) ||
      (field.space === undefined && Object.hasOwn(names, field.id) && !namesakesOf(field).some(isOwn));
    const missing = fields.filter(
      (field) =>
        empty.includes(field.id) && !namesakesOf(field).some((each) => tested.includes(each.id) && canHave(each)),
    );
    // A space's admin could otherwise learn the names of hidden spaces' fields by trying out IDs.
    const named = fields.filter(({ name }) => name && (!owningSpace || Object.values(names).includes(name)));
    return {
      ...state,
      facts: { ...facts, ...Object.fromEntries(missing.map(({ id }) => [missingFact(`field:${id}`), ['true']])) },
      content: {
        ...content,
        names: {
          ...names,
          ...Object.fromEntries(named.map((each) => [each.id, nameOf(each)])),
        },
      },
    };
  };
}

/** Without the list, the work item alone says which fields it can have. */
function unlessRefused(error: unknown): undefined {
  if (error instanceof PermanentError) return undefined;
  throw error;
}
