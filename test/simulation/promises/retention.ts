import { ADMIN, TEAMS } from '../cast';
import type { Day } from '../day-log';
import { type Records, recordsIn, type StoredEntry, type StoredRow } from '../records';
import { workRecordsIn } from '../routing/records';
import { hasLostEvents, isOpenToApp } from '../world-log';
import { isMailed, postsOf } from './evidence';

const DAY_MS = 86_400_000;
const KEPT_MS = 30 * DAY_MS;

/**
 * Advances the clock by a month, then checks that only closed records' notifications were deleted, that none was
 * recreated, and that the audit log still says how each person was told.
 */
export async function passRetention(
  day: Day,
): Promise<{ deleted: readonly string[]; evidenced: number; broken: readonly string[] }> {
  const { sandbox } = day.stage;
  await sandbox.invoke({ module: 'settings', functionKey: 'retention/get', accountId: ADMIN, payload: {} });
  const before = recordsIn(sandbox);
  const { assignments } = workRecordsIn(sandbox);
  const postsBefore = TEAMS.map((team) => sandbox.slack.messages(team).length);
  // The later daily runs find the approvals that lapsed meanwhile. One that is due for renewal takes a day longer.
  for (const ms of [KEPT_MS + DAY_MS, DAY_MS, DAY_MS, 60_000]) {
    sandbox.clock.advance(ms);
    await sandbox.drain();
  }

  const closed = new Set(before.approvals.flatMap(({ key, approval }) => (approval.settled ? [key] : [])));
  const open = new Set(before.approvals.flatMap(({ key, approval }) => (approval.status === 'pending' ? [key] : [])));
  for (const each of assignments) (each.closed === undefined ? open : closed).add(each.key);
  const after = recordsIn(sandbox);
  const left = new Map(after.rows.map((row) => [row.key, row]));
  const posts = JSON.stringify(TEAMS.map((team, nth) => sandbox.slack.messages(team).slice(postsBefore[nth])));
  const broken = before.rows.flatMap(({ key, kind, approvalId }) => {
    if (open.has(approvalId) && !left.has(key)) return [`retention: ${kind} ${key} of an open record is gone`];
    // Skip property rows, because a late event rewrites the property and creates a new row.
    if (!closed.has(approvalId) || kind === 'state-property') return [];
    if (posts.includes(key)) return [`retention: ${kind} ${key} was posted again`];
    const row = left.get(key);
    const isNeedless = row !== undefined && !isOpenTurn(row) && !isOpenWarning(row, before, day);
    return isNeedless ? [`retention: ${kind} ${key} of a closed record is still there`] : [];
  });
  const deleted = before.rows.filter(({ key }) => !left.has(key));
  // The audit log tells of a list once for each of its approvals.
  const messages = deleted.filter(({ kind, recipient }) => recipient && !['digest', 'list'].includes(kind));
  return {
    deleted: deleted.map(({ key }) => key),
    evidenced: messages.length,
    broken: [...broken, ...messages.flatMap((row) => evidencePromises(row, after.audit))],
  };
}

/** The notice of an open turn stays, because My work finds the turn by it. `done.ts` judges whether it is open. */
const isOpenTurn = ({ kind, asks }: StoredRow): boolean => kind === 'notice' && asks;

/** A warning of a wrong mark stays while Baton can't change the subject, so that it can still say "No action needed". */
function isOpenWarning(row: StoredRow, { approvals }: Records, { world, stage }: Day): boolean {
  const subject = approvals.find(({ key }) => key === row.approvalId)?.approval.subject;
  if (subject === undefined || !row.topic?.endsWith('wrong-mark') || postsOf(row) === 0) return false;
  // Without its event, a deleted subject looks like a hidden one.
  if (world.gone.has(subject.id)) return hasLostEvents(stage);
  const isArchived = subject.kind === 'page' && world.facts.get(subject.id)?.at(stage.now()).isClosed === true;
  return isArchived || !isOpenToApp(world, subject, stage.now(), stage.now());
}

/** A deleted message to a person has an audit entry with the ways on which it was sent, or the reason why it wasn't. */
function evidencePromises(row: StoredRow, audit: readonly StoredEntry[]): string[] {
  const { key, approvalId, recipient, createdAt, round, status, progress } = row;
  const entries = audit.filter(
    ({ list, at, event }) =>
      list === 'message' &&
      at === createdAt &&
      event.of === approvalId &&
      event.to === recipient &&
      event.round === round,
  );
  const ways = [
    // A person who was asked in a channel gets a request of their own once the channel's workspace is gone.
    (progress.reason === 'told-in-channel' || row.directly === 'workspace-gone') && 'channel',
    postsOf(row) > 0 && 'direct',
    isMailed(row) && 'email',
  ].filter(Boolean);
  const isTrue = ({ event }: StoredEntry): boolean =>
    String(event.ways) === String(ways) &&
    (ways.length > 0
      ? event.type === 'message.sent'
      : event.type !== 'message.sent' && String(event.reasons).includes(progress.reason ?? ''));
  // A message that was still waiting may have ended in any way during the month.
  const isKept = status === 'pending' ? entries.length > 0 : entries.some(isTrue);
  return isKept
    ? []
    : [
        `retention: the audit log doesn’t say how ${key} (${status}) was told: ${JSON.stringify(entries.map(({ event }) => event))}`,
      ];
}
