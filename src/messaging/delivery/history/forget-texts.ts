import type { Store } from '../../../base/ports';
import { queryPages } from '../../../base/runtime/paging';
import { ConflictError } from '../../../base/shared/errors';
import { inParallel } from '../../../base/shared/parallel';
import type { Transcript } from '../../core/model';
import type { NotificationStore } from '../store';

type Deps = { store: Store; notifications: NotificationStore };

/** Cuts History's copies of a record's messages after their headlines, because they may quote words that were deleted. */
export async function forgetMessageTexts({ store, notifications }: Deps, record: string): Promise<void> {
  for await (const page of queryPages(store, { entity: 'notification', index: 'by-key', prefix: `${record}:` })) {
    await inParallel(await notifications.loadAll(page.map(({ key }) => key)), async (row) => {
      // Channel messages and comments, which have no recipient, contain no such quotes.
      if (!row.recipient || !row.sent) return;
      const text = firstLineOf(row.sent.text);
      if (text === undefined) return;
      const stored = await notifications.replace({ ...row, sent: { ...row.sent, text, isCut: true } });
      if (stored === undefined) throw new ConflictError(`notification ${row.key} changed`);
    });
  }
}

/** Undefined if there is only one line. */
function firstLineOf(text: Transcript['text']): Transcript['text'] | undefined {
  const end = text.findIndex((part) => typeof part === 'string' && part.includes('\n'));
  return end < 0 ? undefined : [...text.slice(0, end), String(text[end]).replace(/\n.*/s, '')];
}
