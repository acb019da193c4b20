import { useState } from 'react';
import type { ApprovalRow, RowAction } from '../../../../../src/app/contract';
import { ask, load } from '../../api';

export type BulkRights = {
  /** Asks whether the viewer administers the spaces of these rows, where that matters. False if there is no answer. */
  check: (rows: readonly ApprovalRow[]) => Promise<boolean>;
  mayRemind: (row: ApprovalRow) => boolean;
  /** The people whose seats the viewer may reassign. */
  seatsIn: (row: ApprovalRow) => readonly string[];
};

/** The maximum that the app checks per call. */
const MAX_SPACES = 25;

/**
 * Controls only which actions are offered. An action is offered unless it is known to be denied, and rechecks rights
 * when it runs.
 */
export function useRights(): BulkRights {
  const [isAdminOf, setAdminOf] = useState<Readonly<Record<string, boolean>>>({});
  const allows = ({ space }: ApprovalRow, { needsAdmin }: RowAction) => !needsAdmin || isAdminOf[space] !== false;
  return {
    async check(rows) {
      const unknown = rows.filter((row) => needsAdmin(row) && !(row.space in isAdminOf));
      const spaces = [...new Set(unknown.map(({ space }) => space))].slice(0, MAX_SPACES);
      if (spaces.length === 0) return true;
      const [asked] = await Promise.allSettled([load(['all/rights', spaces], () => ask('all/rights', { spaces }))]);
      if (asked.status === 'rejected' || !asked.value.ok) return false;
      const granted = asked.value.value;
      setAdminOf((known) => ({
        ...known,
        ...Object.fromEntries(spaces.map((each) => [each, granted.includes(each)])),
      }));
      return true;
    },
    mayRemind: (row) => row.remind !== undefined && allows(row, row.remind),
    seatsIn: (row) => [...new Set(row.reassign.filter((each) => allows(row, each)).map(({ from }) => from))],
  };
}

const needsAdmin = ({ remind, reassign }: ApprovalRow): boolean =>
  [remind, ...reassign].some((each) => each?.needsAdmin);
