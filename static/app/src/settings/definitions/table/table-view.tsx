import { type ReactElement, type ReactNode, useContext, useState } from 'react';
import { capitalize } from '../../../../../../src/base/shared/format';
import { useFields } from '../../../form/choice-fields';
import { nameOfFact } from '../../../form/condition';
import { type FormPart, problemAt } from '../../../form/part';
import { OpeningContext } from '../../../sentence/setting';
import { tableTexts as texts } from '../../../texts/approver-table';
import { unlessUnfinished } from '../../../ui/unfinished';
import type { ApproverTableForm, RowApprovers } from '../form';
import { useTableValues } from './choices';
import { approverNames } from './named-approvers';
import { valuesWithoutRow } from './rows';
import styles from './table.module.css';

const FIRST_ROWS = 5;

/** The table for reading. Of a long one it shows the first rows, and those with a fault. In the editor, a click on a row opens its picker. */
export function TableView({ part }: { part: FormPart<ApproverTableForm> }): ReactNode {
  const { path, value: table, faults, people } = part;
  const [isWhole, setWhole] = useState(false);
  const field = nameOfFact(table.fact, useFields().list);
  const opening = useContext(OpeningContext);
  // Today's values say nothing about an earlier version.
  const missing = valuesWithoutRow(table, useTableValues(opening ? table.fact : '').list ?? []);
  if (table.fact === '') return null;

  const rows = table.rows.map((row, index) => ({ ...row, index, place: `${path}.rows[${index}]` }));
  const problemIn = (place: string): string | undefined => problemAt(faults, place, { deep: true });
  const shown = rows.filter(({ index, place }) => isWhole || index < FIRST_ROWS || problemIn(place) !== undefined);
  const rowOf = (place: string, title: string, asks: RowApprovers): ReactElement => (
    <tr key={place} onClick={opening && unlessUnfinished(() => opening.open(`${place}.asks`))}>
      <th scope="row">{title || '…'}</th>
      <td>
        {approverNames(asks, people.nameOf) || '…'}
        <p className="error">{problemIn(place)}</p>
      </td>
    </tr>
  );
  return (
    <table className={styles.view} data-editable={opening !== undefined}>
      <thead>
        <tr>
          <th scope="col">{capitalize(field)}</th>
          <th scope="col">{texts.approvers}</th>
        </tr>
      </thead>
      <tbody>
        {shown.map(({ place, values, asks }) => rowOf(place, values.join(', '), asks))}
        {isWhole || shown.length < rows.length ? (
          <tr>
            <td colSpan={2}>
              <button type="button" className="link" aria-expanded={isWhole} onClick={() => setWhole(!isWhole)}>
                {isWhole ? texts.showFewer : texts.showAll(rows.length)}
              </button>
            </td>
          </tr>
        ) : null}
        {rowOf(`${path}.otherwise`, texts.otherwiseWith(missing.length), table.otherwise)}
      </tbody>
    </table>
  );
}
