import * as z from 'zod/mini';
import type { ChangeLogPorts } from '../../base/runtime/change-log';
import { definePinnedDocument } from '../../base/runtime/define-document';
import type { AccountId, Instant } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { RETENTION_DAYS } from './period';

const GRACE_MS = 30 * DAY_MS;

const policy = definePinnedDocument({
  entity: 'lease',
  key: 'retention',
  schema: z.object({ v: z.literal(1), days: z.number(), startsAt: z.number() }),
  async initial({ store, clock }: Pick<ChangeLogPorts, 'store' | 'clock'>) {
    const { rows, cursor } = await store.query({ entity: 'notification', index: 'by-time', limit: 1 });
    const hasHistory = rows.length > 0 || cursor !== undefined;
    return { v: 1, days: RETENTION_DAYS.usual, startsAt: hasHistory ? clock.now() + GRACE_MS : 0 } as const;
  },
  auditLines: (before, after) => [
    { what: 'Retention of notifications', before: `${before.days} days`, after: `${after.days} days` },
  ],
});

/**
 * Nothing is deleted before `startsAt`. The first read sets that date, giving a site time to export its existing
 * history.
 */
export const loadPolicy = policy.load;

/**
 * Checks for notifications from days before the policy was created. Newer ones don't count, because even a new site
 * sends messages before its first daily job.
 */
export async function hasBacklog({ store }: Pick<ChangeLogPorts, 'store'>, startsAt: Instant): Promise<boolean> {
  const policyCreatedAt = startsAt - GRACE_MS;
  const range = { from: 0, to: policyCreatedAt - 2 * DAY_MS };
  const { rows, cursor } = await store.query({ entity: 'notification', index: 'by-time', range, limit: 1 });
  return rows.length > 0 || cursor !== undefined;
}

export const savePolicy = (ports: ChangeLogPorts, days: number, by: AccountId) =>
  policy.update(ports, by, (current) => ({ ...current, days }));
