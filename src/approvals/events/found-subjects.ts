import type { Store } from '../../base/ports';
import { unlessNewer } from '../../base/shared/newer-rows';
import { inParallel } from '../../base/shared/parallel';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { Approval } from '../core/model';
import type { ApprovalQueries } from '../store/store';
import { entryRef, parseEntry, type SubjectEntry } from '../store/subject-index';

type Deps = { store: Pick<Store, 'getMany'>; queries: Pick<ApprovalQueries, 'loadMany'> };
type KnownSubject = { readonly entry: SubjectEntry; readonly approvals: readonly Approval[] };

/**
 * Loads what Baton has stored about the subjects that a search has found, by their IDs. A subject is left out if its
 * entry or one of its approvals is in a newer format, so that it doesn't stop the search for the others.
 */
export async function loadFoundSubjects(
  deps: Deps,
  subjects: readonly SubjectKey[],
): Promise<ReadonlyMap<string, KnownSubject>> {
  const all = await unlessNewer(loadTogether(deps, subjects));
  if (all !== undefined) return new Map(all);
  const singly = await inParallel(subjects, (subject) => unlessNewer(loadTogether(deps, [subject])));
  return new Map(singly.flatMap((each) => each ?? []));
}

async function loadTogether(
  { store, queries }: Deps,
  subjects: readonly SubjectKey[],
): Promise<readonly (readonly [string, KnownSubject])[]> {
  const rows = await store.getMany(subjects.map(entryRef));
  const entries = subjects.map((subject) => ({ id: subject.id, entry: parseEntry(rows.get(entryRef(subject).key)) }));
  const approvals = (await queries.loadMany(entries.flatMap(({ entry }) => entry.approvals))).map(({ state }) => state);
  return entries.map(({ id, entry }) => [
    id,
    { entry, approvals: approvals.filter(({ subject }) => subject.id === id) },
  ]);
}
