import DragIcon from '@atlaskit/icon/core/drag-handle-vertical';
import { type DOMAttributes, type DragEvent, type KeyboardEvent, type ReactElement, useState } from 'react';
import { formTexts } from '../texts/form';
import styles from './form.module.css';

type HandleProps = { index: number; moveBy: (by: number) => void; startDrag: () => void };

export type Reorder = {
  /** Returns the props for each `li`. `data-target` marks where a dragged item would land. */
  item(
    index: number,
  ): Pick<DOMAttributes<HTMLElement>, 'onDragOver' | 'onDrop' | 'onDragEnd'> & { 'data-target': boolean };
  handle(index: number): HandleProps;
};

/**
 * Lets the user reorder a list by dragging, or with the arrow keys on a handle. No item can move past the index `last`.
 */
export function useReorder(last: number, move: (from: number, to: number) => void): Reorder {
  const [drag, setDrag] = useState<{ from: number; to: number }>();
  function moveWithin(from: number, to: number): void {
    if (to !== from && to >= 0 && to <= last) move(from, to);
  }
  return {
    item: (index) => ({
      'data-target': drag?.to === index,
      onDragOver(event) {
        if (drag === undefined) return;
        event.preventDefault();
        const to = Math.min(index, last);
        if (to !== drag.to) setDrag({ ...drag, to });
      },
      onDrop: () => drag && moveWithin(drag.from, Math.min(index, last)),
      onDragEnd: () => setDrag(undefined),
    }),
    handle: (index) => ({
      index,
      moveBy: (by) => moveWithin(index, index + by),
      startDrag: () => setDrag({ from: index, to: index }),
    }),
  };
}

const KEY_OFFSETS: Record<string, number | undefined> = { ArrowUp: -1, ArrowDown: 1 };

export function DragHandle({ label, index, moveBy, startDrag }: HandleProps & { label: string }): ReactElement {
  function step(event: KeyboardEvent): void {
    const by = KEY_OFFSETS[event.key];
    if (by === undefined) return;
    event.preventDefault();
    moveBy(by);
  }

  function drag({ dataTransfer, currentTarget }: DragEvent): void {
    // Set placeholder data, because Safari doesn't start a drag without any.
    dataTransfer.setData('application/x-list-item', String(index));
    dataTransfer.setDragImage(currentTarget.closest('li') ?? currentTarget, 0, 0);
    startDrag();
  }

  return (
    <button
      type="button"
      className={styles.handle}
      aria-label={label}
      title={formTexts.fields.dragHint}
      draggable
      onDragStart={drag}
      onKeyDown={step}
    >
      <DragIcon label="" size="small" />
    </button>
  );
}
