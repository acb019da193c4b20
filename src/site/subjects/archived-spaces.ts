import * as z from 'zod/mini';
import { readableEntries } from '../../base/outside-lists';
import type { Ports, Product, ProductApi } from '../../base/ports';
import { defineDocument } from '../../base/runtime/define-document';
import { defineTask } from '../../base/runtime/task';
import { operationOf } from '../../clients/atlassian/operations';
import type { SpaceRef } from './core/archives';
import { SUBJECT_KINDS } from './core/model';

/**
 * Neither a work item nor a page says that its space is archived, and asking would add a call to every read. So Baton
 * keeps a list of those spaces, which it reads together with the quota. Every answer about a space updates that list.
 */

const ids = z.array(z.string());

export const archivedSpacesDocument = defineDocument({
  entity: 'lease',
  key: 'archived-spaces',
  schema: z.object({ v: z.literal(1), 'work-item': ids, page: ids }),
  initial: { v: 1, 'work-item': [], page: [] },
});

/** Has the engines catch up with a space that was archived or restored. They look up which of the two it is. */
export const spaceArchiveTask = defineTask(
  z.object({ type: z.literal('space-archive'), space: z.object({ kind: z.enum(SUBJECT_KINDS), id: z.string() }) }),
);

/** The task is queued before the list is saved, so that no change is saved without it. It must run after that. */
const TASK_DELAY_SECONDS = 10;

type SpaceStatus = SpaceRef & { readonly isArchived: boolean };

/** `readRows` returns rows that include `archivedSpacesDocument`. */
export function createArchivedSpaces(ports: Ports, readRows: () => Promise<ReadonlyMap<string, unknown>>) {
  /** What this invocation has saved, which is newer than its rows. */
  let saved: Readonly<Record<SpaceRef['kind'], readonly string[]>> | undefined;

  const listIds = async (kind: SpaceRef['kind']): Promise<readonly string[]> =>
    (saved ?? archivedSpacesDocument.from(await readRows()).data)[kind];

  /** Records what a product says about a space. It costs nothing if that is no news. */
  async function note({ isArchived, ...space }: SpaceStatus): Promise<void> {
    const { kind, id } = space;
    if ((await listIds(kind)).includes(id) === isArchived) return;
    const { queueKeptTask } = await import('../../base/runtime/background/kept-tasks');
    await queueKeptTask(ports, spaceArchiveTask.of({ type: 'space-archive', space }), TASK_DELAY_SECONDS);
    saved = await archivedSpacesDocument.update(ports, 'system', (current) => {
      const others = current[kind].filter((each) => each !== id);
      return { ...current, [kind]: isArchived ? [...others, id] : others };
    });
  }

  return {
    listIds,
    note,
    /** Whether the space was archived when Baton last heard of it. Makes no call to a product. */
    has: async ({ kind, id }: SpaceRef): Promise<boolean> => (await listIds(kind)).includes(id),
  };
}

export type ArchivedSpaces = ReturnType<typeof createArchivedSpaces>;

/** Jira leaves `archived` out for a space that isn't. */
const project = z.pipe(
  z.object({ id: z.string(), archived: z.nullish(z.boolean()) }),
  z.transform(({ id, archived }): SpaceStatus => ({ kind: 'work-item', id, isArchived: archived === true })),
);
const space = z.pipe(
  z.object({ id: z.string(), status: z.string() }),
  z.transform(({ id, status }): SpaceStatus => ({ kind: 'page', id, isArchived: status === 'archived' })),
);
const spaces = z.object({ results: readableEntries(space) });

function statusesIn(operation: ReturnType<typeof operationOf>, body: unknown): readonly SpaceStatus[] {
  if (operation === 'spaces') return spaces.safeParse(body).data?.results ?? [];
  if (operation !== 'project' && operation !== 'space') return [];
  const status = (operation === 'project' ? project : space).safeParse(body).data;
  return status === undefined ? [] : [status];
}

/** Every answer that Baton gets as the app passes through here, so no feature can forget to note an archived space. */
export const notingArchives = (product: Product, api: ProductApi, archivedSpaces: ArchivedSpaces): ProductApi => ({
  ...api,
  async asApp(request) {
    const response = await api.asApp(request);
    const statuses = response.status === 200 ? statusesIn(operationOf(product, request), response.body) : [];
    for (const status of statuses) await archivedSpaces.note(status);
    return response;
  },
});
