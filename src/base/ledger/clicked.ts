import * as z from 'zod/mini';
import type { ClickedCopy, ClickedRow } from '../ports';

export type { ClickedCopy, ClickedRow };

export const clickedCopy = z.object({ row: z.string(), ts: z.string(), responseUrl: z.string() });
export const clickedRow = z.union([z.string(), z.object({ row: z.string(), copy: clickedCopy })]);

export const rowOf = (clicked: ClickedRow): string => (typeof clicked === 'string' ? clicked : clicked.row);

export const copyOf = (clicked: ClickedRow): ClickedCopy | undefined =>
  typeof clicked === 'string' ? undefined : clicked.copy;

type Reply = {
  readonly row?: string;
  readonly responseUrl?: string;
  readonly shownIn?: Omit<ClickedCopy, 'responseUrl'>;
};

export const clickedIn = ({ row, shownIn, responseUrl }: Reply = {}): ClickedRow | undefined =>
  row && shownIn && responseUrl ? { row, copy: { ...shownIn, responseUrl } } : row;
