import Button from '@atlaskit/button/new';
import Checkbox from '@atlaskit/checkbox';
import Lozenge from '@atlaskit/lozenge';
import SectionMessage from '@atlaskit/section-message';
import { type ReactElement, useState } from 'react';
import type { SiteItem } from '../../../../../src/app/contract';
import { useUnsaved } from '../../frame/navigation';
import { PersonPicker } from '../../people/people-picker';
import type { ShownPerson } from '../../people/person';
import { siteFileTexts as texts } from '../../texts/site-file';
import { Problem } from '../../ui/feedback';
import { type Column, Table } from '../../ui/table';
import { unlessUnfinished } from '../../ui/unfinished';
import { type ImportRow, isImportable, useRows } from './rows';
import styles from './site-file.module.css';
import { listTurnedOn, turnedOnNotes } from './turned-on';

const APPEARANCES = { new: 'new', changed: 'moved', same: 'default', blocked: 'removed', imported: 'success' } as const;

const kindOf = ({ item }: ImportRow): string => texts.kinds.get(item.kind) ?? texts.setting;

const columnsFor = (chosen: readonly ImportRow[]): readonly Column<ImportRow>[] => [
  { title: texts.columns.kind, cell: kindOf },
  {
    title: texts.columns.outcome,
    cell: (row) => (
      <div className={styles.outcome}>
        <Lozenge appearance={APPEARANCES[row.outcome]}>{texts.outcomes[row.outcome]}</Lozenge>
        {isImportable(row) && listTurnedOn(row, chosen).length > 0 ? (
          <Lozenge appearance="moved">{texts.turnsOnMark}</Lozenge>
        ) : null}
      </div>
    ),
  },
  {
    title: texts.columns.notes,
    cell: (row) =>
      [
        ...row.missing.map(({ kind, name }) => texts.missing[kind](name)),
        ...(isImportable(row) ? turnedOnNotes(row, chosen) : []),
        ...row.notes,
      ].map((text) => <p key={text}>{text}</p>),
  },
];

/** Shows what importing each item would do on this site and, after the import, what it did. */
export function ImportPreview({ name, items }: { name: string; items: readonly SiteItem[] }): ReactElement {
  const [replacements, setReplacements] = useState<Record<string, ShownPerson | undefined>>({});
  const [skipped, setSkipped] = useState<Record<number, boolean>>({});
  const { rows, progress, error, check, importRows } = useRows(items, replacements);
  const isImporting = progress?.of === 'importing';
  useUnsaved(isImporting);
  const chosen = rows.filter((row) => isImportable(row) && !skipped[row.index]);
  const turnedOn = [...new Set(chosen.flatMap((row) => listTurnedOn(row, chosen)))];
  const absent = new Set([
    ...Object.keys(replacements),
    ...rows.flatMap(({ missing }) => missing.flatMap(({ id }) => id ?? [])),
  ]);
  const nameOf = (id: string): string => items.find(({ names }) => names?.[id])?.names?.[id] ?? id;

  const choice = (row: ImportRow): ReactElement =>
    isImportable(row) ? (
      <Checkbox
        label={row.item.name}
        aria-label={texts.choice(row.item.name, kindOf(row))}
        isChecked={!skipped[row.index]}
        onChange={() => setSkipped({ ...skipped, [row.index]: !skipped[row.index] })}
      />
    ) : (
      <span className={styles.fixed}>{row.item.name}</span>
    );

  return (
    <section className={styles.preview} aria-label={name}>
      <h2>{name}</h2>
      <fieldset disabled={isImporting}>
        <Table
          rows={rows}
          keyOf={({ index }) => index}
          columns={[{ title: texts.columns.item, cell: choice }, ...columnsFor(chosen)]}
        />
        <div className={styles.people}>
          {[...absent].sort().map((id) => (
            <PersonPicker
              key={id}
              label={texts.replace(nameOf(id))}
              chosen={replacements[id]}
              onChange={(person) => setReplacements({ ...replacements, [id]: person })}
            />
          ))}
        </div>
      </fieldset>
      {turnedOn.length === 0 ? null : (
        <div className={styles.warning}>
          <SectionMessage appearance="warning" title={texts.turnsOn(turnedOn)} headingLevel="h3">
            <p>{texts.turnsOnHint}</p>
          </SectionMessage>
        </div>
      )}
      {error !== null && progress === undefined ? (
        <Problem what={texts.stopped} error={error} retry={check} />
      ) : (
        <div className={`actions ${styles.footer}`}>
          {chosen.length > 0 && (
            <Button
              appearance="primary"
              isLoading={progress !== undefined}
              onClick={unlessUnfinished(() => importRows(chosen))}
            >
              {texts.import(chosen.length)}
            </Button>
          )}
          <Button onClick={() => progress ?? check()}>{texts.checkAgain}</Button>
          <p role="status">{progress ? texts[progress.of](progress.done, progress.all) : summaryOf(rows)}</p>
        </div>
      )}
    </section>
  );
}

function summaryOf(rows: readonly ImportRow[]): string {
  const count = (wanted: ImportRow['outcome']): number => rows.filter(({ outcome }) => outcome === wanted).length;
  const before = rows.some(isImportable) ? texts.preview : texts.nothing;
  const state = count('imported') > 0 ? texts.imported(count('imported')) : before;
  return count('blocked') > 0 ? `${state} ${texts.blocked(count('blocked'))}` : state;
}
