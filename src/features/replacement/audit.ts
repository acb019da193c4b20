import * as z from 'zod/mini';
import type { EntityWrite } from '../../base/ports';
import { toAuditWrite } from '../../base/runtime/audit';
import type { ChangeDescriber } from '../../base/runtime/change-log';
import type { AccountId, Instant } from '../../base/shared/brand';
import { plural } from '../../base/shared/format';
import type { ReplacementRun } from './store';

/**
 * The two audit entries of Replace everywhere: its start (sequence 1) and its end (sequence 2). Each place in which the
 * person is replaced, such as an approval or a pool, also records its own change.
 */

type AuditContext = { readonly at: Instant; readonly correlation: string };

const common = { account: z.string(), places: z.number() };
const event = z.discriminatedUnion('type', [
  z.object({ ...common, type: z.literal('replacement.started'), successor: z.string(), reason: z.string() }),
  z.object({ ...common, type: z.enum(['replacement.finished', 'replacement.stopped']), replaced: z.number() }),
]);

// The replaced person is stored in `account`, so that a search for them finds the entry.
export const toStartAuditWrite = (
  { id, by, from, to, reason, places }: ReplacementRun,
  auditContext: AuditContext,
): EntityWrite =>
  toAuditWrite({
    ...auditContext,
    record: id,
    sequence: 1,
    actor: by,
    list: 'settings',
    event: { type: 'replacement.started', by, account: from, successor: to, reason, places: places.length },
  });

export const toEndAuditWrite = (
  { id, from, places, results }: ReplacementRun,
  actor: AccountId | 'system',
  auditContext: AuditContext,
) =>
  toAuditWrite({
    ...auditContext,
    record: id,
    sequence: 2,
    actor,
    list: 'settings',
    event: {
      type: results.length < places.length ? 'replacement.stopped' : 'replacement.finished',
      account: from,
      places: places.length,
      replaced: results.filter((result) => result === 'replaced').length,
    },
  });

const WHAT = 'Replace everywhere';

export const replacementWords: ChangeDescriber = (storedEvent) => {
  const { data } = event.safeParse(storedEvent);
  if (data === undefined) return [];
  const person = data.account;
  if (data.type === 'replacement.started') {
    return [
      { what: WHAT, before: person, after: data.successor, arePeople: true },
      { what: `${WHAT}: Reason`, person, after: data.reason },
    ];
  }
  const count = `${data.replaced} of ${plural(data.places, '# place', '# places')}`;
  const after = data.type === 'replacement.stopped' ? `stopped after ${count}` : `replaced in ${count}`;
  return [{ what: `${WHAT}: Result`, person, after }];
};
