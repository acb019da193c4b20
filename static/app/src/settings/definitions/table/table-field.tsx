import { type ClipboardEvent, type ReactElement, useId, useState } from 'react';
import { MAX_TABLE_ROWS } from '../../../../../../src/approvals/schema/definition-contract';
import { capitalize } from '../../../../../../src/base/shared/format';
import { ChoiceField, useFields } from '../../../form/choice-fields';
import { nameOfFact } from '../../../form/condition';
import { focusPath, PartProblem } from '../../../form/fields';
import { type FormPart, member } from '../../../form/part';
import { tableTexts as texts } from '../../../texts/approver-table';
import { PlainButton } from '../../../ui/plain-button';
import { type ApproverTableForm, NOBODY } from '../form';
import { useRowRoles, useTableFacts, useTableValues } from './choices';
import { useRecentNames } from './named-approvers';
import { PasteForm } from './paste/paste-form';
import { RowList } from './row-list';
import { valuesWithoutRow, withRowsFor, withTableFact } from './rows';
import styles from './table.module.css';

/** A change that can be undone until the table changes again. */
type Change = { text: string; before: ApproverTableForm; after: ApproverTableForm };

/** Edits a table of approvers: its field, and below it the rows. */
export function TableField({ part }: { part: FormPart<ApproverTableForm> }): ReactElement {
  const { value: table, onChange } = part;
  const fields = useFields().list;
  const field = capitalize(nameOfFact(table.fact, fields));
  const [latest, setLatest] = useState<Change>();
  const undoable = latest?.after === table ? latest : undefined;

  function change(after: ApproverTableForm, text: string): void {
    onChange(after);
    setLatest({ text, before: table, after });
  }

  function chooseFact(fact: string): void {
    // While one field after the other is tried, the rows of the first can still come back.
    const before = undoable && undoable.before.fact !== table.fact ? undoable.before : table;
    const after = withTableFact(before, fact);
    onChange(after);
    if (after.rows.length < before.rows.length)
      setLatest({ text: texts.cleared(before.rows.length, nameOfFact(before.fact, fields)), before, after });
  }

  function undo({ before }: Change): void {
    focusPath(`${part.path}.fact`);
    onChange(before);
  }

  const report = (
    <p className={styles.report}>
      <span role="status">{undoable?.text}</span>{' '}
      {undoable && (
        <button type="button" className="link" onClick={() => undo(undoable)}>
          {texts.undo}
        </button>
      )}
    </p>
  );
  return (
    <>
      <ChoiceField
        part={{ ...member(part, 'fact'), value: { id: table.fact, name: field }, onChange: ({ id }) => chooseFact(id) }}
        label={texts.field}
        choices={useTableFacts()}
        emptyHint={texts.noFields}
      />
      {table.fact === '' ? null : <Rows key={table.fact} part={part} field={field} change={change} report={report} />}
    </>
  );
}

type RowsProps = {
  part: FormPart<ApproverTableForm>;
  field: string;
  change: (after: ApproverTableForm, text: string) => void;
  /** Says what the last `change` did. */
  report: ReactElement;
};

function Rows({ part, field, change, report }: RowsProps): ReactElement {
  const { path, value: table } = part;
  const values = useTableValues(table.fact);
  const roles = useRowRoles();
  const names = useRecentNames(part.people);
  /** The text that the form for pasting opened with. Each opening has a new key. */
  const [pasted, setPasted] = useState<{ text: string; key: number }>();
  const pasteId = useId();
  const missing = valuesWithoutRow(table, values.list ?? []);
  const count = table.rows.length;
  const isFull = count >= MAX_TABLE_ROWS;
  const focusNewRow = (cell: string): unknown => setTimeout(() => focusPath(`${path}.rows[${count}].${cell}`));

  function addMissing(): void {
    const after = withRowsFor(table, missing);
    change(after, texts.added(after.rows.length - count));
    focusNewRow('asks');
  }

  function addRow(): void {
    part.onChange({ ...table, rows: [...table.rows, { values: [], asks: NOBODY }] });
    focusNewRow('values');
  }

  /** Several cells that are pasted into a row's picker are meant for the whole table. */
  function redirectPaste(event: ClipboardEvent): void {
    const text = event.clipboardData.getData('text/plain');
    if (!/[\t\r\n]/.test(text.trim())) return;
    event.preventDefault();
    setPasted({ text, key: (pasted?.key ?? 0) + 1 });
  }

  function closePaste(): void {
    document.getElementById(pasteId)?.focus();
    setPasted(undefined);
  }

  const coverage = missing.length === 0 ? texts.noneMissing : texts.missing(missing.length);
  return (
    <div className={styles.rows}>
      <div className="actions">
        <PlainButton
          id={pasteId}
          isCompact
          aria-expanded={pasted !== undefined}
          onClick={() => setPasted(pasted ?? { text: '', key: 0 })}
        >
          {texts.paste.open}
        </PlainButton>
        <PlainButton
          isCompact
          isBusy={values.isLoading}
          isUnavailable={isFull || missing.length === 0}
          onClick={addMissing}
        >
          {texts.addMissing}
        </PlainButton>
        <PlainButton id={`${path}.rows`} isCompact isUnavailable={isFull} onClick={addRow}>
          {texts.addRow}
        </PlainButton>
      </div>
      {pasted && (
        <PasteForm
          key={pasted.key}
          initial={pasted.text}
          target={{ table, field, listed: values.list, roles: roles.list }}
          isWaiting={values.isLoading || roles.isLoading}
          onPasted={(after, text, found) => {
            names.remember(found);
            change(after, text);
          }}
          close={closePaste}
        />
      )}
      <p className={styles.coverage} data-loading={values.isLoading}>
        {values.list === undefined ? texts.noList : coverage}{' '}
        <button type="button" className="link" onClick={() => focusPath(`${path}.otherwise`)}>
          {texts.otherwise}
        </button>
        . {isFull ? texts.full(MAX_TABLE_ROWS) : null}
      </p>
      {report}
      <PartProblem part={member(part, 'rows')} />
      <div onPaste={redirectPaste}>
        <RowList part={part} field={field} missing={missing} roles={roles.list} names={names} change={change} />
      </div>
    </div>
  );
}
