/**
 * A step of a definition can name approvers in several places: in `asks`, or in each row of its table and the last one,
 * and in `instead`. Whatever checks, finds, or replaces approvers goes through these two functions, to miss none.
 */

type Source = { readonly type: string };

type Table = {
  readonly type: 'table';
  readonly rows: readonly { readonly asks: Source }[];
  readonly otherwise: Source;
};

export type StepWithSources = { readonly asks: Source; readonly instead?: Source };

/** What the step can ask, apart from a table. */
type SourceOf<Step extends StepWithSources> = Exclude<Step['asks'], { readonly type: 'table' }>;

/** `path` starts at the step, as in `asks.rows[2].asks`. */
export type PlacedSource<Step extends StepWithSources> = { readonly path: string; readonly source: SourceOf<Step> };

const isTable = (asks: Source): asks is Table => asks.type === 'table';

export function sourcesIn<Step extends StepWithSources>(step: Step): readonly PlacedSource<Step>[] {
  const found: PlacedSource<Step>[] = [];
  mapSources(step, (source, path) => {
    found.push({ path, source });
    return source;
  });
  return found;
}

/** `change` must keep each source's type, because a row and `instead` allow only some types. */
export function mapSources<Step extends StepWithSources>(
  step: Step,
  change: (source: SourceOf<Step>, path: string) => SourceOf<Step>,
): Step {
  const changeAt = (path: string, source: Source): Source => change(source as SourceOf<Step>, path);
  const changeTable = (table: Table): Table => ({
    ...table,
    rows: table.rows.map((row, index) => ({ ...row, asks: changeAt(`asks.rows[${index}].asks`, row.asks) })),
    otherwise: changeAt('asks.otherwise', table.otherwise),
  });
  const asks = isTable(step.asks) ? changeTable(step.asks) : changeAt('asks', step.asks);
  return step.instead === undefined ? { ...step, asks } : { ...step, asks, instead: changeAt('instead', step.instead) };
}
