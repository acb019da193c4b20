import * as z from 'zod/mini';
import type { Store, StoreRef } from '../../base/ports';
import { type AccountId, type Instant, toSlackTeamId, toSlackUserId } from '../../base/shared/brand';
import { MINUTE_MS } from '../../base/shared/durations';

/**
 * Remembers what a person's App Home shows, so that delivery can have it updated when one of its buttons may have
 * stopped working. Slack reports when the page is opened, but not when it is closed.
 */

/** A Home counts as open for this long after its person has opened or used it. */
export const HOME_OPEN_MS = 30 * MINUTE_MS;

const openHomeRow = z.object({
  v: z.literal(1),
  team: z.pipe(z.string(), z.transform(toSlackTeamId)),
  user: z.pipe(z.string(), z.transform(toSlackUserId)),
  until: z.number(),
  /** Slack's version of the page. An update that names it can't overwrite a newer page. */
  hash: z.optional(z.string()),
  /** The answer at the top of the page, and the token for its Undo button. */
  said: z.optional(z.string()),
  token: z.optional(z.string()),
  /** Identifies each button. That of a record begins with the record's ID. */
  buttons: z.array(z.string()),
});

export type OpenHome = Omit<z.output<typeof openHomeRow>, 'v'>;

export const openHomeRef = (account: AccountId): StoreRef => ({ key: `open-home:${account}` });

/** Takes the person's Home from a read that included `openHomeRef`. */
export function openHomeIn(
  values: ReadonlyMap<string, unknown>,
  account: AccountId,
  at: Instant,
): OpenHome | undefined {
  const home = openHomeRow.safeParse(values.get(openHomeRef(account).key)).data;
  return home !== undefined && at < home.until ? home : undefined;
}

export const hasButtonFor = ({ buttons }: OpenHome, record: string): boolean =>
  buttons.some((button) => button.startsWith(record));

export const saveOpenHome = (store: Pick<Store, 'setMany'>, account: AccountId, home: OpenHome): Promise<unknown> =>
  store.setMany([{ ...openHomeRef(account), value: { v: 1, ...home } }], HOME_OPEN_MS / 1_000);
