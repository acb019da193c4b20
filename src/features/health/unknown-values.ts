import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { defineDocument } from '../../base/runtime/define-document';
import type { AccountId, Instant } from '../../base/shared/brand';
import { nameKey } from '../../base/shared/names';
import type { Notifier } from '../../messaging/core/notifier';
import type { Services } from '../module';
import type { SettingWithNames } from './engine';
import { unknownValuesKey } from './keys';
import { unknownIn, unknownValuesLine, unknownValuesSnapshot } from './unknown-values-notice';

/**
 * Tells the owner of a definition, or the lead of a rule's pool, that it names a value or field that Jira doesn't
 * have. Each is reported once, and a person gets one message for all that a check has found.
 */

/** One definition or rule that has been reported. It is forgotten once it is repaired. */
const report = z.object({
  setting: z.string(),
  /** Hashes of the values. */
  values: z.array(z.string()),
  /** The number of the notice that has this `line`. */
  notice: z.number(),
  line: z.string(),
  isQueued: z.optional(z.literal(true)),
  /** When the notice got its number. Only in format 1 and earlier (no longer written), it is missing. */
  reportedAt: z._default(z.number(), 0),
});
type Report = z.output<typeof report>;

const reports = defineDocument({
  entity: 'lease',
  key: 'unknown-values',
  schema: z.object({ v: z.literal(1), lastNotice: z.number(), reports: z.array(report) }),
  initial: { v: 1, lastNotice: 0, reports: [] },
});

/** These keep the document within the size of a row. Health lists the rest, and they are reported after repairs. */
const MAX_REPORTS = 250;
const MAX_VALUES = 10;

/** What one run has found. `unchecked` has the IDs of the definitions and routed spaces that it didn't look at. */
type CheckResult = {
  readonly startedAt: Instant;
  readonly settings: readonly SettingWithNames[];
  readonly unchecked: readonly string[];
};

/** Safe to repeat: a notice gets its number before it is queued, and the same number makes the same notification. */
export async function reportUnknownValues(services: Services, result: CheckResult): Promise<void> {
  const broken = result.settings.filter((setting) => unknownIn(setting).length > 0);
  const before = await reports.load(services.store);
  if (broken.length === 0 && before.data.reports.length === 0) return;

  const stored = await reports.update(services, 'system', (current) =>
    withReports(current, { ...result, settings: broken }, services.clock.now()),
  );
  const waiting = stored.reports.filter(({ isQueued }) => !isQueued);
  const keys = new Map(
    waiting.flatMap(({ setting, notice }) => {
      const recipient = broken.find(({ id }) => id === setting)?.responsible;
      return recipient === undefined ? [] : [[notice, unknownValuesKey(notice, recipient)] as const];
    }),
  );
  if (keys.size === 0) return;

  const cause = { at: services.clock.now(), correlation: services.correlation };
  await services.delivery.notify(
    { ...unknownValuesSnapshot(services, stored.reports), cause },
    { created: [...keys.values()], updated: [] },
  );
  await reports.update(services, 'system', (current) => ({
    ...current,
    reports: current.reports.map((each): Report => (keys.has(each.notice) ? { ...each, isQueued: true } : each)),
  }));
}

/** `settings` are the broken ones. A run knows nothing of a report that another run has made since it began. */
function withReports<Stored extends { lastNotice: number; reports: Report[] }>(
  stored: Stored,
  { startedAt, settings, unchecked }: CheckResult,
  now: Instant,
): Stored {
  const kept = stored.reports.filter(
    ({ setting, reportedAt }) =>
      reportedAt > startedAt || unchecked.some((id) => setting === id || setting.startsWith(`${id}:`)),
  );
  const formerOf = ({ id }: SettingWithNames): Report | undefined =>
    stored.reports.find(({ setting }) => setting === id);
  const broken = settings.filter(({ id }) => !kept.some(({ setting }) => setting === id));
  // Those that were reported keep their room, or they would be reported again later.
  const reportedFirst = [...broken.filter(formerOf), ...broken.filter((setting) => !formerOf(setting))];

  const noticeByPerson = new Map<AccountId, number>();
  const next = reportedFirst.slice(0, MAX_REPORTS - kept.length).map((setting): Report => {
    const values = unknownIn(setting).slice(0, MAX_VALUES).map(hashOf);
    const former = formerOf(setting);
    if (former && values.every((value) => former.values.includes(value))) return { ...former, values };
    const notice = noticeByPerson.get(setting.responsible) ?? stored.lastNotice + noticeByPerson.size + 1;
    noticeByPerson.set(setting.responsible, notice);
    return { setting: setting.id, values, notice, line: unknownValuesLine(setting), reportedAt: now };
  });
  return { ...stored, lastNotice: stored.lastNotice + noticeByPerson.size, reports: [...kept, ...next] };
}

const hashOf = (text: string): string => createHash('sha256').update(nameKey(text)).digest('hex').slice(0, 8);

export const createUnknownValuesNotifier = (services: Services): Notifier => ({
  snapshot: async () => unknownValuesSnapshot(services, (await reports.load(services.store)).data.reports),
  // There is no stored record, and so no outbox to relay.
  prepareRelay: async () => async () => {},
});
