import { z } from 'zod';
import type { Day } from '../day-log';
import { mayStandIn } from '../outside';
import type { StoredRow } from '../records';
import { accepted } from '../settings';
import { gather, postsOf } from './evidence';
import { isUnsure } from './notices';

const page = z.object({ rows: z.array(z.object({ key: z.string() })), cursor: z.string().optional() });

/** These notices are on their readers' lists, but are no requests. Resending the message itself would make them untrue. */
const ABOUT_FAILED_MESSAGE = /not-delivered$|moderator-not-reached$/;

/** Returns the keys of all notifications that this call lists for an administrator, page by page. */
export async function failedIn({ stage }: Day, functionKey: string): Promise<readonly (readonly string[])[]> {
  const pages: string[][] = [];
  let cursor: string | undefined;
  do {
    const shown = page.parse(await accepted(stage, functionKey, { status: 'dead', cursor }));
    if (shown.rows.length > 0) pages.push(shown.rows.map(({ key }) => key));
    cursor = shown.cursor;
  } while (cursor !== undefined);
  return pages;
}

/**
 * Replays all failed notifications once the faults are over. Each open request that its reader has certainly missed
 * must be sent again. The counts of messages and emails reveal any duplicates.
 */
export async function replayAll(day: Day): Promise<readonly string[]> {
  for (const keys of await failedIn(day, 'notifications/preview-replay'))
    await accepted(day.stage, 'notifications/replay', { keys });
  const { records, cases } = gather(day);
  // A row learns that a delegation has run out only at the next lookup, which a hidden subject can defer.
  const isFormerDelegate = ({ approvalId, step, recipient: delegate = '' }: StoredRow): boolean =>
    cases.some(
      ({ plan, kept }) =>
        kept.key === approvalId &&
        kept.approval.steps[step]?.approvers.every(
          ({ id: person }) => person !== delegate && !mayStandIn(day, { plan, delegate, person, at: day.stage.now() }),
        ),
    );
  return records.rows
    .filter((row) => row.status === 'dead' && row.asks && postsOf(row) === 0 && !isUnsure(row))
    .filter((row) => row.kind !== 'approval-request' || !isFormerDelegate(row))
    .filter(({ topic = '' }) => !ABOUT_FAILED_MESSAGE.test(topic))
    .map(({ key }) => `replay: ${key} was missed, and is not sent again`);
}
