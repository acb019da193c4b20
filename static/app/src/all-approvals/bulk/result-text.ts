import type { ApprovalRow, BulkResult } from '../../../../../src/app/contract';
import { MINUTE_MS } from '../../../../../src/base/shared/durations';
import { list } from '../../../../../src/base/shared/format';
import { bulkTexts as texts } from '../../texts/all-approvals';
import { formatAge } from '../duration';
import type { BulkJob } from './run';

const MAX_NAMED = 4;

export const shortNameOf = ({ subject: { key, title } }: ApprovalRow): string => key || texts.quoted(title);

/** Describes what succeeded, followed by one sentence for each reason the rest didn't. */
export function describeResults(
  { rows, describeDone }: Pick<BulkJob, 'rows' | 'describeDone'>,
  results: readonly BulkResult[],
  now: number,
): readonly string[] {
  const groups = new Map<string, BulkResult[]>();
  for (const each of results.filter(({ outcome, because }) => outcome !== 'done' || because !== undefined)) {
    const reason = each.because === 'reminded-recently' ? each.because : `${each.outcome}:${each.text}`;
    groups.set(reason, [...(groups.get(reason) ?? []), each]);
  }
  return [
    describeDone(results.filter(({ outcome }) => outcome === 'done').length),
    ...[...groups.values()].map((group) => describeGroup(group, namesIn(group, rows), now)),
  ];
}

function namesIn(group: readonly BulkResult[], rows: readonly ApprovalRow[]): string {
  const names = rows.filter((row) => group.some(({ approvalId }) => approvalId === row.approvalId)).map(shortNameOf);
  const named = names.length > MAX_NAMED ? names.slice(0, MAX_NAMED - 1) : names;
  return list(named === names ? names : [...named, texts.more(names.length - named.length)]);
}

function describeGroup([first, ...others]: readonly BulkResult[], names: string, now: number): string {
  const { outcome, because, text = '', remindedAt = now } = first ?? {};
  if (outcome === 'failed') return texts.failed(names, text);
  if (outcome === 'done') return texts.partlyReassigned(names, text);
  if (because !== 'reminded-recently') return texts.skipped(names, text);
  if (others.length > 0) return texts.hadReminders(names);
  return texts.hadReminder(names, now - remindedAt < MINUTE_MS ? undefined : formatAge(now - remindedAt));
}
