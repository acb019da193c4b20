import * as z from 'zod/mini';
import type { Store } from '../../base/ports';
import { type Instant, toApprovalId } from '../../base/shared/brand';
import { type ScriptVerdict, scriptVerdictOf } from '../core/verdict/for-scripts';
import type { VerdictState } from '../core/verdict/verdict';
import type { StoredApproval } from '../store/store';

/**
 * A read of all approvals of a busy subject leaves a note for each relay that is still to come. A note says that
 * a sync covers the approval's events up to `sequence`. It also has a verdict from after those events, for webhooks.
 */

export type SyncNote = { readonly verdict?: ScriptVerdict };

const approvalId = z.optional(z.pipe(z.string(), z.transform(toApprovalId)));
const state = z.custom<VerdictState>((value) => typeof value === 'string');
const verdict = z.object({ state, holds: z.literal(false), by: approvalId, open: approvalId });
const note = z.object({
  sequence: z.number(),
  verdict: z.optional(z.object({ holds: z.literal(false), outdated: z.boolean(), verdict })),
});

/** Outlasts the last slot in `slots.ts`. */
const TTL_SECONDS = 15 * 60;

const keyOf = ({ id }: StoredApproval): string => `sync-note:${id}`;

export async function loadSyncNote(store: Store, stored: StoredApproval): Promise<SyncNote | undefined> {
  const key = keyOf(stored);
  const { data } = note.safeParse((await store.getMany([{ key }])).get(key));
  return data?.sequence === stored.sequence ? data : undefined;
}

/** A verdict that holds is left out, because it may have ended by the time the note is read. */
export async function saveSyncNotes(
  store: Store,
  waiting: readonly StoredApproval[],
  { onSubject, at }: { readonly onSubject: readonly StoredApproval[]; readonly at: Instant },
): Promise<void> {
  const approvals = onSubject.map(({ state }) => state);
  const entries = waiting.map((stored) => {
    const found = scriptVerdictOf(stored.state, approvals, at);
    const verdict = found.holds || found.verdict.holds ? undefined : found;
    return { key: keyOf(stored), value: { sequence: stored.sequence, verdict } };
  });
  if (entries.length > 0) await store.setMany(entries, TTL_SECONDS);
}
