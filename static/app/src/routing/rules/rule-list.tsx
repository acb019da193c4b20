import DragIcon from '@atlaskit/icon/core/drag-handle-vertical';
import { type DragEvent, type KeyboardEvent, type ReactElement, useState } from 'react';
import type { PoolSummary, RuleInput } from '../../../../../src/assignments/api/contract';
import type { Part } from '../../form/part';
import { usePeople } from '../../people/people';
import { type RuleRow, withRuleMoved } from './draft';
import { RuleCard } from './rule-card';
import styles from './rules.module.css';
import type { TableEditor } from './table-editor';

type Props = { space: string; editor: TableEditor; pools: readonly PoolSummary[] };

/** Rules move by dragging, by the arrow keys on their handle, and from their menu. */
export function RuleList({ space, editor, pools }: Props): ReactElement {
  const [drag, setDrag] = useState<{ from: number; to: number }>();
  const [announcement, setAnnouncement] = useState('');
  const people = usePeople([]);
  const { draft, faults } = editor;
  const { rows } = draft;

  function move(from: number, to: number): void {
    const next = withRuleMoved(rows, from, to);
    if (next[from] === rows[from]) return;
    editor.replace({ ...draft, rows: next });
    setAnnouncement(`Rule ${from + 1} is now rule ${to + 1}`);
  }

  function dragOver(event: DragEvent, index: number): void {
    if (drag === undefined) return;
    event.preventDefault();
    const to = Math.min(index, rows.length - 2);
    if (to !== drag.to) setDrag({ ...drag, to });
  }

  const partOf = ({ key, rule }: RuleRow, index: number): Part<RuleInput> => ({
    path: `rules[${index}]`,
    faults,
    people,
    value: rule,
    onChange: (next) => editor.edit({ ...draft, rows: rows.with(index, { key, rule: next }) }),
  });

  return (
    <>
      <ol className={styles.rules} aria-label="Rules">
        {rows.map((row, index) => (
          <li
            key={row.key}
            aria-label={`Rule ${index + 1}`}
            data-target={drag?.to === index}
            onDragOver={(event) => dragOver(event, index)}
            onDrop={() => drag && move(drag.from, drag.to)}
            onDragEnd={() => setDrag(undefined)}
          >
            {index === rows.length - 1 ? (
              <span />
            ) : (
              <Handle index={index} move={move} startDrag={() => setDrag({ from: index, to: index })} />
            )}
            <span className={styles.number}>{index + 1}</span>
            <RuleCard
              space={space}
              editor={editor}
              pools={pools}
              part={partOf(row, index)}
              rowKey={row.key}
              index={index}
              moveTo={(to) => move(index, to)}
            />
          </li>
        ))}
      </ol>
      <p className="visually-hidden" role="status">
        {announcement}
      </p>
    </>
  );
}

const STEPS: Record<string, number | undefined> = { ArrowUp: -1, ArrowDown: 1 };

type HandleProps = { index: number; move: (from: number, to: number) => void; startDrag: () => void };

function Handle({ index, move, startDrag }: HandleProps): ReactElement {
  function step(event: KeyboardEvent): void {
    const by = STEPS[event.key];
    if (by === undefined) return;
    event.preventDefault();
    move(index, index + by);
  }

  function drag({ dataTransfer, currentTarget }: DragEvent): void {
    // Without data, Safari starts no drag.
    dataTransfer.setData('application/x-rule', String(index));
    dataTransfer.setDragImage(currentTarget.closest('li') ?? currentTarget, 0, 0);
    startDrag();
  }

  return (
    <button
      type="button"
      className={styles.handle}
      aria-label={`Move rule ${index + 1}`}
      title="Drag, or press the up and down arrow keys"
      draggable
      onDragStart={drag}
      onKeyDown={step}
    >
      <DragIcon label="" size="small" />
    </button>
  );
}
