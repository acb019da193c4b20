import { isDeepStrictEqual } from 'node:util';
import type { EntityWrite, Store } from '../../base/ports';
import { retryOnConflict } from '../../base/runtime/document';
import type { ApprovalId, DefinitionId } from '../../base/shared/brand';
import { inChunks } from '../../base/shared/parallel';
import { asRecord } from '../../base/shared/parse';
import { type SubjectKey, subjectRef } from '../../site/subjects/core/model';
import type { Approval } from '../core/model';
import { turnChangeBy } from '../core/turns/closed-turns';
import { changesActionEnd } from '../core/verdict/action-end';
import { needsNewApproval } from '../core/verdict/follow-up';
import { listAttributesOf } from '../core/verdict/listing';
import { hasStaleListings, type Listing, listingsInSeries } from '../core/verdict/series';
import { voidReasonOf } from '../core/verdict/verdict';
import { findArchivedDefinitions } from '../definition/archived';
import type { Definitions } from '../definition/definitions';
import { approvalCodec, type StoredApproval } from './store';
import type { SubjectIndex } from './subject-index';

/**
 * An approval's marks are what lists need to know of it: its `listing`, such as "replaced by a newer approval", and the
 * index attributes that follow from that. They depend on the subject's other approvals, so they are updated for a whole
 * subject at once. An update adds no event, so no one is notified.
 */

type Deps = {
  store: Pick<Store, 'getMany' | 'commit'>;
  subjectIndex: Pick<SubjectIndex, 'load'>;
  definitions: Pick<Definitions, 'find'>;
};

type Request = {
  /** An approval to include even if the subject index has dropped it. */
  readonly including?: ApprovalId;
  /**
   * Returns further members for an approval's listing: the space that the subject has moved to, the latest page version
   * that doesn't affect the approval (`comparedVersion`), or a later one with the approved text (`sameTextIn`).
   */
  readonly note?: (
    approval: Approval,
  ) => Pick<Listing, 'movedTo' | 'movedToId' | 'comparedVersion' | 'sameTextIn'> | undefined;
};

type Row = { readonly raw: Readonly<Record<string, unknown>>; readonly stored: StoredApproval };

/** `next` is the approval with its new listing, and `raw` its row as it was read. */
type PlannedUpdate = { readonly next: Approval; readonly raw: Row['raw']; write: EntityWrite };

/** This many maximum-size records fit in one commit, along with their successors. */
const PER_COMMIT = 8;

export function createMarks({ store, subjectIndex, definitions }: Deps) {
  async function loadRows(subject: SubjectKey, including: ApprovalId | undefined): Promise<readonly Row[]> {
    const ids = new Set([...(await subjectIndex.load(subject)).approvals, ...(including ? [including] : [])]);
    const values = await store.getMany([...ids].map((key) => ({ entity: 'approval', key })));
    return [...values.values()].map((value) => ({ raw: asRecord(value), stored: approvalCodec.parse(value) }));
  }

  /** Returns undefined if another write came first. */
  async function tryToUpdate(
    subject: SubjectKey,
    { including, note }: Request,
  ): Promise<readonly Approval[] | undefined> {
    const rows = await loadRows(subject, including);
    const archived = await findArchivedDefinitions(definitions, statesOf(rows));
    const planned = planUpdates(rows, archived, note);
    const isCommitted = await commitChanged(planned);
    return isCommitted ? planned.map(({ next }) => next) : undefined;
  }

  /** Returns false at the first conflict. */
  async function commitChanged(planned: readonly PlannedUpdate[]): Promise<boolean> {
    let waiting = planned.filter(({ write, raw }) => !isDeepStrictEqual(write.value, raw));
    while (waiting.length > 0) {
      const [changed = []] = inChunks(PER_COMMIT, waiting);
      // The commit includes each successor, so that it fails if the successor was canceled since it was read.
      const successors = planned.filter(({ next }) =>
        changed.some((update) => update.next.listing?.replacedBy === next.id),
      );
      const batch = new Set([...changed, ...successors]);
      if ((await store.commit([...batch].map(({ write }) => write))) === 'conflict') return false;
      // A successor can be in a later batch too, which must expect the version that was just written.
      for (const update of batch) update.write = { ...update.write, ifVersion: Number(update.write.value.version) };
      waiting = waiting.filter((update) => !batch.has(update));
    }
    return true;
  }

  return {
    areStale: async (onSubject: readonly Approval[]): Promise<boolean> =>
      hasStaleListings(onSubject, await findArchivedDefinitions(definitions, onSubject)),

    /** Writes only what is out of date. Returns the subject's approvals. */
    update: (subject: SubjectKey, request: Request = {}): Promise<readonly Approval[]> =>
      retryOnConflict(`approvals of ${subjectRef(subject)}`, () => tryToUpdate(subject, request)),
  };
}

const statesOf = (rows: readonly Row[]): readonly Approval[] => rows.map(({ stored }) => stored.state);

function planUpdates(
  rows: readonly Row[],
  archived: readonly DefinitionId[],
  note: Request['note'],
): readonly PlannedUpdate[] {
  const listingFor = listingsInSeries(statesOf(rows), archived);
  return rows.map((row) => {
    const { state } = row.stored;
    const listing = { ...state.listing, ...listingFor(state), ...note?.(state) };
    // If the new listing ends or restores a person's turn or an action, `turnChange` has `process/series-marks.ts`
    // update the notices. An action that is back needs no new notice, so it counts as `ended` too. So does
    // the end of Request again after a rejection.
    const endsOffer =
      state.status === 'rejected' && needsNewApproval(state) && !needsNewApproval({ ...state, listing });
    const otherChange = endsOffer || changesActionEnd(state, { ...state, listing }) ? 'ended' : undefined;
    const turnChange = turnChangeBy(listing, state) ?? otherChange;
    const changesVerdict = voidReasonOf({ ...state, listing }) !== voidReasonOf(state);
    const hasOverrulingChanged = changesVerdict || listing.hasOverrulingChanged;
    const next = { ...state, listing: compact({ ...listing, turnChange, hasOverrulingChanged }) };
    return { next, write: toWrite(row, next), raw: row.raw };
  });
}

/** Drops undefined properties, as the store does. */
function compact(listing: Listing): Listing | undefined {
  const text = JSON.stringify(listing);
  return text === '{}' ? undefined : JSON.parse(text);
}

/**
 * Patches the row instead of encoding it again, which would store what `upgrade.ts` has converted, and could make work
 * due. The version stays the same unless the listing changes, because any other write computes the same attributes.
 */
function toWrite({ raw, stored: { id, version, state } }: Row, next: Approval): EntityWrite {
  const data = asRecord(raw.data);
  const { listing: _, ...approval } = asRecord(data.approval);
  const { listing } = next;
  const value = {
    ...raw,
    ...listAttributesOf(next),
    version: isDeepStrictEqual(listing, state.listing) ? version : version + 1,
    data: { ...data, approval: listing === undefined ? approval : { ...approval, listing } },
  };
  return { entity: 'approval', key: id, value, ifVersion: version };
}

export type Marks = ReturnType<typeof createMarks>;
