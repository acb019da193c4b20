import type { Store } from '../../../base/ports';
import type { Notification } from '../../core/model';
import { mayLackAccess } from '../../core/stored-access';
import { createNotificationStore } from '../store';

/** No index covers requests that hide their subject, so each one gets a marker key that points to its row. */
const PREFIX = 'hidden-request:';
const TTL_SECONDS = 90 * 86_400;
const MAX_PAGES = 5;

export const noteHiddenRequests = (store: Pick<Store, 'setMany'>, rows: readonly Notification[]): Promise<void> =>
  store.setMany(
    rows.map(({ key }) => ({ key: PREFIX + key, value: true })),
    TTL_SECONDS,
  );

/** Returns a page of open requests whose readers may lack access. A page can be empty even if more pages follow. */
export async function loadHiddenRequests(
  store: Store,
  from?: string,
  pagesLeft = MAX_PAGES,
): Promise<{ rows: readonly Notification[]; cursor?: string }> {
  const { rows: notes, cursor } = await store.listPlain(PREFIX, from);
  const noted = await createNotificationStore(store).loadListed(notes.map(({ key }) => key.slice(PREFIX.length)));
  const rows = noted.filter((row) => mayLackAccess(row) && row.asks);
  const isEnough = rows.length > 0 || cursor === undefined || pagesLeft === 1;
  return isEnough ? { rows, cursor } : loadHiddenRequests(store, cursor, pagesLeft - 1);
}
