import { useMutation, useQuery } from '@tanstack/react-query';
import { useId, useState } from 'react';
import type { Answer, ImportReplacement, ItemView, SiteItem } from '../../../../../src/app/contract';
import { ask, load, queries } from '../../api';

export type ImportRow = Omit<ItemView, 'outcome'> & {
  index: number;
  item: SiteItem;
  /** The replacements with which the row was previewed. */
  replacements: readonly ImportReplacement[];
  outcome: ItemView['outcome'] | 'imported';
};

/** The accounts that replace people who don't exist on this site. */
export type Replacements = Readonly<Record<string, { accountId: string; name: string } | undefined>>;

type Rows = {
  rows: readonly ImportRow[];
  progress?: { of: 'checking' | 'importing'; done: number; all: number };
  error: Error | null;
  check: () => void;
  importRows: (chosen: readonly ImportRow[]) => void;
};

export const isImportable = ({ outcome }: Pick<ImportRow, 'outcome'>): boolean =>
  outcome === 'new' || outcome === 'changed';

/** Makes one call per item, in file order, to stay within Forge's size and time limits. */
export function useRows(items: readonly SiteItem[], chosenPeople: Replacements): Rows {
  const checkId = useId();
  const [rows, setRows] = useState<readonly ImportRow[]>([]);
  const [done, setDone] = useState(0);

  function show(row: ImportRow): void {
    setRows((before) => [...before.slice(0, row.index), row, ...before.slice(row.index + 1)]);
    setDone((count) => count + 1);
  }

  async function checkAll({ signal }: { signal: AbortSignal }): Promise<null> {
    setDone(0);
    const earlier: Pick<SiteItem, 'kind' | 'name'>[] = [];
    const replacements = Object.entries(chosenPeople).flatMap(([from, person]) =>
      person ? [{ from, to: person.accountId, name: person.name }] : [],
    );
    for (const [index, item] of items.entries()) {
      const key = ['site/preview', item, replacements, earlier.length];
      const view = viewOf(await load(key, () => ask('site/preview', { item, earlier, replacements })));
      signal.throwIfAborted();
      if (isImportable(view)) earlier.push({ kind: item.kind, name: item.name });
      show({ ...view, index, item, replacements });
    }
    return null;
  }

  async function importAll(chosen: readonly ImportRow[]): Promise<void> {
    setDone(0);
    for (const { index, item, replacements } of chosen) {
      const view = viewOf(await ask('site/import', { item, replacements }));
      show({ ...view, index, item, replacements, outcome: view.outcome === 'blocked' ? 'blocked' : 'imported' });
    }
  }

  const checking = useQuery({
    queryKey: [checkId, chosenPeople],
    queryFn: checkAll,
    retry: false,
    gcTime: 0,
    staleTime: Number.POSITIVE_INFINITY,
  });
  const importing = useMutation({ mutationFn: importAll, onSettled: () => reloadSettings(checkId) });

  function progress(): Rows['progress'] {
    if (importing.isPending) return { of: 'importing', done, all: importing.variables.length };
    return checking.isFetching ? { of: 'checking', done, all: items.length } : undefined;
  }

  return {
    rows,
    progress: progress(),
    error: checking.error ?? importing.error,
    check() {
      importing.reset();
      void checking.refetch();
    },
    importRows: importing.mutate,
  };
}

const viewOf = (answer: Answer<ItemView>): ItemView =>
  answer.ok ? answer.value : { outcome: 'blocked', missing: [], notes: [answer.error] };

/**
 * An import can change any setting, on this page or another. Two reads are spared: the preview would replace the
 * results, and `page` would remount the frame.
 */
function reloadSettings(checkId: string): Promise<void> {
  queries.removeQueries({ type: 'inactive' });
  return queries.invalidateQueries({ predicate: ({ queryKey: [name] }) => name !== checkId && name !== 'page' });
}
