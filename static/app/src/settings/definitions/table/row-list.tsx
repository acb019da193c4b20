import CrossIcon from '@atlaskit/icon/core/cross';
import { type KeyboardEvent, memo, type ReactElement, type ReactNode, useEffect, useRef, useState } from 'react';
import type { NamedChoice } from '../../../../../../src/app/contract';
import { isPopupOpen } from '../../../editor/keys';
import { withValues } from '../../../form/condition';
import { ValuesField } from '../../../form/condition-field';
import { bind, focusPath } from '../../../form/fields';
import { type FormPart, items, member, problemAt } from '../../../form/part';
import { tableTexts as texts } from '../../../texts/approver-table';
import { formTexts } from '../../../texts/form';
import { PlainButton } from '../../../ui/plain-button';
import { focusUnfinished } from '../../../ui/unfinished';
import type { ApproverTableForm, RowApprovers, RowForm } from '../form';
import { ApproverPicker } from './approver-picker';
import { approverNames, type RecentNames } from './named-approvers';
import styles from './table.module.css';

/**
 * The rows of a table in the editor. Hundreds of pickers would make each key slow, so a cell is a button, which turns
 * into its picker when it gets the focus. Both have the cell's path as their ID.
 */

type Props = {
  part: FormPart<ApproverTableForm>;
  field: string;
  /** Jira's values that have no row yet. */
  missing: readonly string[];
  roles: readonly NamedChoice[];
  names: RecentNames;
  change: (after: ApproverTableForm, text: string) => void;
};

export function RowList({ part, field, missing, roles, names, change }: Props): ReactElement {
  const { path, value: table } = part;
  const [active, setActive] = useState<string>();
  const frame = useRef<HTMLTableElement>(null);
  useEffect(() => void (active && focusPath(active)), [active]);
  const rows = items(member(part, 'rows'));
  const otherwise = member(part, 'otherwise');
  const approverPaths = [...rows.map((row) => `${row.path}.asks`), otherwise.path];
  const isUnfinished = (): boolean => frame.current !== null && focusUnfinished(frame.current);

  const actions = useStableActions({
    activate: (cell) => isUnfinished() || setActive(cell),
    remove(index) {
      if (isUnfinished()) return;
      setActive(undefined);
      change({ ...table, rows: table.rows.toSpliced(index, 1) }, texts.removed(titleOf(table.rows[index], index)));
      // The next row moves up under the focused button. The last row has none after it.
      if (index === rows.length - 1) focusPath(index === 0 ? `${path}.rows` : `${path}.rows[${index - 1}]-remove`);
    },
  });

  function moveDownOnEnter(event: KeyboardEvent): void {
    const position = approverPaths.indexOf((event.target as HTMLElement).id);
    if (event.key !== 'Enter' || event.ctrlKey || event.metaKey || position < 0 || isPopupOpen()) return;
    event.preventDefault();
    actions.activate(approverPaths[position + 1] ?? otherwise.path);
  }

  function valuesCell(row: FormPart<RowForm>, index: number): ReactElement {
    const values = member(row, 'values');
    const label = texts.valuesOf(field, index + 1);
    if (values.path !== active) {
      const error = problemAt(part.faults, values.path, { deep: true }) ?? problemAt(part.faults, row.path);
      const text = values.value.join(', ');
      return <Cell {...{ label, text, error, actions }} path={values.path} placeholder={texts.chooseValues} />;
    }
    return (
      <ValuesField
        part={{ ...values, onChange: (next) => row.onChange(withValues(row.value, next)) }}
        fact={table.fact}
        label={label}
        offered={missing}
      />
    );
  }

  function approversCell(asks: FormPart<RowApprovers>, title: string): ReactElement {
    const label = texts.approversFor(title);
    const { error } = bind(asks, { deep: true });
    if (asks.path !== active) {
      const text = approverNames(asks.value, names.nameOf);
      return <Cell {...{ label, text, error, actions }} path={asks.path} placeholder={texts.chooseApprovers} />;
    }
    return (
      <ApproverPicker
        {...{ label, error, roles }}
        id={asks.path}
        value={asks.value}
        nameOf={names.nameOf}
        onChange={(next, chosen) => {
          names.remember(chosen);
          asks.onChange(next);
        }}
      />
    );
  }

  return (
    <>
      <table ref={frame} className={styles.editor} onKeyDownCapture={moveDownOnEnter}>
        <thead>
          <tr>
            <th scope="col">{field}</th>
            <th scope="col">{texts.approvers}</th>
            <th scope="col">
              <span className="visually-hidden">{texts.actions}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            <tr key={row.path} id={row.path} tabIndex={-1}>
              <td>{valuesCell(row, index)}</td>
              <td>{approversCell(member(row, 'asks'), titleOf(row.value, index))}</td>
              <td>
                <RemoveButton path={row.path} title={titleOf(row.value, index)} index={index} actions={actions} />
              </td>
            </tr>
          ))}
          <tr>
            <th scope="row">{texts.otherwise}</th>
            <td>{approversCell(otherwise, texts.otherwise)}</td>
            <td />
          </tr>
        </tbody>
      </table>
      {rows.length === 0 ? null : <p className="subtle">{texts.enterHint}</p>}
    </>
  );
}

const titleOf = (row: RowForm | undefined, index: number): string => row?.values.join(', ') || texts.row(index + 1);

type Actions = { activate: (cell: string) => void; remove: (index: number) => void };

/** Always the same object, which calls the latest actions. So a cell is drawn again only if its own text changes. */
function useStableActions(actions: Actions): Actions {
  const latest = useRef(actions);
  latest.current = actions;
  const [stable] = useState<Actions>({
    activate: (cell) => latest.current.activate(cell),
    remove: (index) => latest.current.remove(index),
  });
  return stable;
}

type CellProps = { path: string; label: string; text: string; placeholder: string; error?: string; actions: Actions };

const Cell = memo(
  ({ path, label, text, placeholder, error, actions }: CellProps): ReactNode => (
    <>
      <button
        type="button"
        id={path}
        className={styles.cell}
        aria-label={texts.cell(label, text || placeholder)}
        aria-describedby={error && `${path}-note`}
        data-empty={text === ''}
        data-wrong={error !== undefined}
        onFocus={() => actions.activate(path)}
        // Safari doesn't focus a button that is clicked.
        onClick={() => actions.activate(path)}
      >
        {text || placeholder}
      </button>
      {error && (
        <p id={`${path}-note`} className="error">
          {error}
        </p>
      )}
    </>
  ),
);

type RemoveProps = { path: string; title: string; index: number; actions: Actions };

const RemoveButton = memo(
  ({ path, title, index, actions }: RemoveProps): ReactElement => (
    <PlainButton
      id={`${path}-remove`}
      appearance="subtle"
      aria-label={formTexts.fields.removeItem(title)}
      onClick={() => actions.remove(index)}
    >
      <CrossIcon label="" size="small" />
    </PlainButton>
  ),
);
