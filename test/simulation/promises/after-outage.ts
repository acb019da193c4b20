import type { Day } from '../day-log';
import { recordsIn, type StoredRow } from '../records';
import { firstTextOf, isFirstPost, LIST_TITLE } from '../seen-lists';
import { accepted } from '../settings';
import type { SeenMessage } from '../slack-message';
import { straysAmong } from '../strays';
import { type Evidence, postsOf, rowAt } from './evidence';
import { failedIn } from './replay';

const ASKS = /"action_id":"(approve|vote|read|accept|confirm|assign|check-access)/;

/** "Send to Slack" posts a request or offer at most once, and only while it is open. */
export const afterOutagePromises = (evidence: Evidence): string[] =>
  selectedIn(evidence).flatMap(({ row, at }) => {
    const posts = messagesOf(row, evidence);
    const copies = posts.length - straysAmong(evidence.day.stage.sandbox, posts);
    const late = posts.find(({ postedAt }) => postedAt >= at);
    const isNew = late !== undefined && late === posts[0];
    return [
      ...(copies > 1 + row.lost.length ? [`is in Slack ${copies} times`] : []),
      ...(isNew && !ASKS.test(late.versions()[0]?.text ?? '') ? ['was posted, although it was closed'] : []),
    ].map((text) => `send to Slack: ${row.key} ${text}`);
  });

/** Returns the selected requests and offers as they are now, each with the time of its first selection. */
const selectedIn = ({ records, day }: Evidence): readonly { row: StoredRow; at: number }[] =>
  records.rows.flatMap((row) => {
    const first = day.messages.selectedForSlack.find((each) => each.row.key === row.key);
    return first === undefined || row.kind !== 'approval-request' ? [] : [{ row, at: first.at }];
  });

/** The row's own messages, and its lines in lists. */
const messagesOf = (row: StoredRow, { messages, lists, work }: Evidence): readonly SeenMessage[] =>
  [
    ...[...messages, ...work.messages]
      .filter((seen) => !LIST_TITLE.test(firstTextOf(seen)))
      .filter((seen) => rowAt({ records: { rows: [row] } }, seen) || firstTextOf(seen).includes(row.key)),
    ...lists
      .filter(isFirstPost)
      .flatMap(({ lines }) => lines.filter(({ rows }) => rows.some(({ key }) => key === row.key))),
  ].toSorted((one, other) => one.postedAt - other.postedAt);

/** Once the faults are over, sends what Health offers. That must include each open request that an outage emailed. */
export async function sendAllToSlack(day: Day): Promise<readonly string[]> {
  const { stage, messages } = day;
  const before = recordsIn(stage.sandbox).rows;
  const pages = await failedIn(day, 'notifications/preview-slack');
  const offered = before.filter(({ key }) => pages.flat().includes(key));
  messages.selectedForSlack.push(...offered.map((row) => ({ row, at: stage.now() })));
  for (const keys of pages) await accepted(stage, 'notifications/send-to-slack', { keys });
  return before
    .filter((row) => row.asks && isEmailedInOutage(row) && !offered.includes(row))
    .map(({ key }) => `send to Slack: ${key} is open, and is not offered`);
}

export const isEmailedInOutage = (row: StoredRow): boolean =>
  row.kind === 'approval-request' &&
  row.status === 'fallen-back' &&
  row.progress.reason === 'post-failed' &&
  row.mailRefused === undefined &&
  postsOf(row) === 0;
