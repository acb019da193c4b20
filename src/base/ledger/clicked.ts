import * as z from 'zod/mini';
import type { ClickedCopy, ClickedRow } from '../ports';
import type { ReplyTarget } from './submission';

export type { ClickedCopy, ClickedRow };

export const clickedCopy = z.object({ row: z.string(), ts: z.string(), responseUrl: z.string() });
export const clickedRow = z.union([z.string(), z.object({ row: z.string(), copy: clickedCopy })]);

export const rowOf = (clicked: ClickedRow): string => (typeof clicked === 'string' ? clicked : clicked.row);

export const copyOf = (clicked: ClickedRow): ClickedCopy | undefined =>
  typeof clicked === 'string' ? undefined : clicked.copy;

export type ClickedPlace = Pick<ReplyTarget, 'row' | 'shownIn' | 'responseUrl'>;

export const copyIn = ({ shownIn, responseUrl }: ClickedPlace): ClickedCopy | undefined =>
  shownIn && responseUrl ? { ...shownIn, responseUrl } : undefined;

export function clickedIn(to: ClickedPlace = {}): ClickedRow | undefined {
  const copy = copyIn(to);
  return to.row && copy ? { row: to.row, copy } : to.row;
}
