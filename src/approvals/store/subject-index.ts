import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod/mini';
import type { Store, Wait } from '../../base/ports';
import { retryOnConflict, writeNext } from '../../base/runtime/document';
import {
  type ApprovalId,
  type DefinitionId,
  type Instant,
  toApprovalId,
  toDefinitionId,
} from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { readOrThrow } from '../../base/shared/parse';
import { type ReportedChange, type SubjectKey, subjectRef } from '../../site/subjects/core/model';
import { reportedChange } from '../../site/subjects/events/product-event';
import { objectionsToKeep } from '../core/rule/obstacles';
import { LABEL_STATES, type LabelRecord } from '../core/verdict/label-state';
import { approvalsToKeep } from '../core/verdict/verdict';
import { createApprovalQueries } from './store';

/** A subject's approvals, and for each automatic definition the last change that Baton handled. */
export type SubjectEntry = {
  readonly version: number;
  /** Oldest first. May include an approval whose own record was never stored. */
  readonly approvals: readonly ApprovalId[];
  /** Whether approvals were dropped from the list. `register` sets it once the list is full. Use `mayLackApprovals`. */
  readonly hasDropped?: boolean;
  readonly starts: readonly HandledChange[];
  readonly labels?: readonly LabelRecord[];
  /** What Baton last wrote to the field "Baton approval". Unset if it has never written it. */
  readonly stateField?: WrittenField;
  /** When someone other than Baton last labeled or moved the page. Confluence keeps no history of these changes. */
  readonly touchedAt?: Instant;
  /** Recent label changes and moves, newest first. Kept only for definitions that have already run on the page. */
  readonly reported?: readonly ReportedChange[];
  /** Kept by `notify/subject/refused-writes.ts`. It can still list a write that has ended. */
  readonly refusedWrites?: readonly RefusedWrite[];
  /** Set if the subject is a copy that Baton couldn't correct at once. Kept by `notify/copies/copies.ts`. */
  readonly copy?: NotedCopy;
};

const notedCopy = z.object({
  state: z.enum(['unread', 'refused', 'corrected']),
  /** The IDs of the subjects whose marks it may have. Empty once it is corrected. */
  originals: z.readonly(z.array(z.string())),
  /** When its correction was last refused. It stays when the state changes. */
  refusedAt: z.optional(z.number()),
});
type NotedCopy = z.output<typeof notedCopy>;

const labelRecord = z.object({
  name: z.string(),
  state: z.enum(LABEL_STATES),
  at: z.number(),
  isAsViewer: z.optional(z.literal(true)),
});

const refusedWrite = z.object({
  /** The key of the write's notification. */
  row: z.string(),
  /** The subject's fields whose change has Baton look at the write again. */
  fields: z.readonly(z.array(z.string())),
  /** Set if this write has claimed the notice about its obstacle, which covers the subject's other marks too. */
  hasNotice: z.optional(z.literal(true)),
  /** The same for the warning that the subject wrongly says "approved". */
  hasWarning: z.optional(z.literal(true)),
});
export type RefusedWrite = z.output<typeof refusedWrite>;

/** A writer is in `writers` from before its write until it knows the result. Meanwhile, the field may have any value. */
type WrittenField = { readonly value: string | null; readonly writers?: readonly string[] };

/** The last change that was handled, whether or not it started an approval. All changes before `at` are handled too. */
type HandledChange = {
  readonly definition: DefinitionId;
  /** How many changes have been handled for this definition. */
  readonly times: number;
  readonly at: Instant;
  /** The change's ID. */
  readonly change: string;
  /** When Baton later saw that the definition no longer applied to the page. */
  readonly endedAt?: Instant;
  /** Set if the change should have started an approval, and Baton had to refuse. */
  readonly isRefused?: true;
};

const row = z.object({
  version: z.number(),
  data: z.object({
    v: z.literal([1, 2]),
    approvals: z.array(z.pipe(z.string(), z.transform(toApprovalId))),
    hasDropped: z.optional(z.boolean()),
    labels: z.optional(z.array(labelRecord)),
    stateField: z.optional(z.object({ value: z.nullable(z.string()), writers: z.optional(z.array(z.string())) })),
    touchedAt: z.optional(z.number()),
    reported: z.optional(z.array(reportedChange)),
    refusedWrites: z.optional(z.array(refusedWrite)),
    copy: z.optional(notedCopy),
    matches: z.array(
      z.object({
        definition: z.pipe(z.string(), z.transform(toDefinitionId)),
        times: z.number(),
        at: z._default(z.number(), 0),
        change: z._default(z.string(), ''),
        endedAt: z.optional(z.number()),
        isRefused: z.optional(z.literal(true)),
      }),
    ),
  }),
});

const EMPTY_ENTRY: SubjectEntry = { version: 0, approvals: [], starts: [] };
/**
 * How many approvals an entry lists. It grows beyond that only for approvals that can still change, or that the
 * workflow rule still counts.
 */
const MAX_SETTLED = 100;
const MAX_REPORTED = 50;
/** An older refusal keeps only its daily try. */
const MAX_REFUSED_WRITES = 50;
/** Enough for many approvals that start on one subject at the same moment. */
const ATTEMPTS = 20;
const FIRST_WAIT_MS = 50;
const LONGEST_WAIT_MS = 800;

export const entryRef = (subject: SubjectKey) => ({ entity: 'subject', key: subjectRef(subject) }) as const;

export function parseEntry(value: unknown): SubjectEntry {
  if (value === undefined) return EMPTY_ENTRY;
  const { version, data } = readOrThrow(row, value, 'stored subject');
  const { v: _, matches, ...rest } = data;
  return { ...rest, version, starts: matches };
}

/**
 * The subject index lists each subject's approvals. It is read by key, so an approval can be found as soon as it starts. An
 * index would lag, and an event arriving in that gap could miss the approval.
 */
export function createSubjectIndex({ store, wait }: { store: Store; wait: Wait }) {
  const { loadMany } = createApprovalQueries(store);

  const load = async (subject: SubjectKey) => parseEntry(await store.getEntity('subject', subjectRef(subject)));

  /** Call this before storing the approval itself. Registering the same approval twice has no effect. */
  async function register(subject: SubjectKey, id: ApprovalId): Promise<void> {
    await updateEntry(subject, async (entry) => {
      if (entry.approvals.includes(id)) return entry;
      const kept = await makeRoom(entry.approvals);
      const approvals = [...kept, id];
      if (approvals.length < MAX_SETTLED) return { ...entry, approvals };
      return { ...entry, approvals, hasDropped: mayLackApprovals(entry) || kept.length < entry.approvals.length };
    });
  }

  /**
   * Drops the oldest approvals that no verdict depends on. An ID without a stored record belongs either to an
   * approval that never started, which can be dropped, or to one that is starting now, which is kept because it is last
   * in the list.
   */
  async function makeRoom(ids: SubjectEntry['approvals']): Promise<SubjectEntry['approvals']> {
    const tooMany = ids.length + 1 - MAX_SETTLED;
    if (tooMany <= 0) return ids;
    const approvals = (await loadMany(ids)).map(({ state }) => state);
    const kept = new Set([...approvalsToKeep(approvals), ...objectionsToKeep(approvals)].map(({ id }) => id));
    const dropped = new Set(ids.filter((id) => !kept.has(id)).slice(0, tooMany));
    return ids.filter((id) => !dropped.has(id));
  }

  /** Records a handled change. Keeps the newer one if an older one is written late. */
  async function noteHandled(subject: SubjectKey, handled: HandledChange): Promise<void> {
    await updateEntry(subject, async (entry) => {
      const others = entry.starts.filter((start) => start.definition !== handled.definition);
      const before = entry.starts.find((start) => start.definition === handled.definition);
      return isHandled({ id: handled.change, at: handled.at }, before)
        ? entry
        : { ...entry, starts: [...others, handled] };
    });
  }

  const noteEnded = (subject: SubjectKey, definition: DefinitionId, at: Instant): Promise<void> =>
    updateEntry(subject, async (entry) => {
      const last = entry.starts.find((start) => start.definition === definition);
      if (last === undefined || last.endedAt !== undefined || last.at > at) return entry;
      return { ...entry, starts: entry.starts.map((start) => (start === last ? { ...last, endedAt: at } : start)) };
    });

  /** Keeps the newer record when an older one is written late. */
  async function noteLabel(subject: SubjectKey, label: LabelRecord): Promise<void> {
    await updateEntry(subject, async (entry) => {
      const { labels = [] } = entry;
      const before = labels.find(({ name }) => name === label.name);
      const isKnown =
        before !== undefined && (before.at > label.at || (before.at === label.at && before.state === label.state));
      return isKnown ? entry : { ...entry, labels: [...labels.filter((record) => record !== before), label] };
    });
  }

  /** Returns the new entry, or undefined if the entry has changed since `lastRead`. */
  const noteStateField = (
    subject: SubjectKey,
    lastRead: SubjectEntry,
    stateField: WrittenField,
  ): Promise<SubjectEntry | undefined> => tryWrite(subject, { ...lastRead, stateField });

  const noteCopy = (subject: SubjectKey, noted: NotedCopy): Promise<void> =>
    updateEntry(subject, async (entry) => {
      const copy = { ...entry.copy, ...noted };
      return isDeepStrictEqual(copy, entry.copy) ? entry : { ...entry, copy };
    });

  const noteTouch = (subject: SubjectKey, at: Instant): Promise<void> =>
    updateEntry(subject, async (entry) => (at > (entry.touchedAt ?? 0) ? { ...entry, touchedAt: at } : entry));

  /** Reads the entry again after the write, so that the later of two simultaneous events sees both. */
  async function noteReported(subject: SubjectKey, { by: _, ...change }: ReportedChange): Promise<SubjectEntry> {
    await updateEntry(subject, async (entry) => {
      const recent = (entry.reported ?? []).filter(({ at }) => at > change.at - DAY_MS);
      if (recent.some(({ id }) => id === change.id)) return entry;
      return {
        ...entry,
        reported: [change, ...recent].sort((first, second) => second.at - first.at).slice(0, MAX_REPORTED),
      };
    });
    return load(subject);
  }

  /** Returns the new list. Writes nothing if `update` returns the list that it was given. */
  async function updateRefusedWrites(
    subject: SubjectKey,
    update: (listed: readonly RefusedWrite[]) => Promise<readonly RefusedWrite[]>,
  ): Promise<readonly RefusedWrite[]> {
    let next: readonly RefusedWrite[] = [];
    await updateEntry(subject, async (entry) => {
      const { refusedWrites: listed = [] } = entry;
      next = await update(listed);
      if (next === listed) return entry;
      return { ...entry, refusedWrites: next.length === 0 ? undefined : next.slice(-MAX_REFUSED_WRITES) };
    });
    return next;
  }

  /** Retries after a conflict. Writes nothing if `update` returns the entry that it was given. */
  async function updateEntry(
    subject: SubjectKey,
    update: (entry: SubjectEntry) => Promise<SubjectEntry>,
  ): Promise<void> {
    const key = subjectRef(subject);
    const pause = (attempt: number) => wait(Math.min(FIRST_WAIT_MS * 2 ** (attempt - 1), LONGEST_WAIT_MS));
    const attempt = async (): Promise<SubjectEntry | undefined> => {
      const current = await load(subject);
      const next = await update(current);
      return next === current ? current : tryWrite(subject, next);
    };
    await retryOnConflict(`subject ${key}`, attempt, { attempts: ATTEMPTS, pause });
  }

  /** Returns the entry with its new version, or undefined if another write came first. */
  async function tryWrite(subject: SubjectKey, entry: SubjectEntry): Promise<SubjectEntry | undefined> {
    const { version, starts, ...rest } = entry;
    const isWritten = await writeNext(
      store,
      { ...entryRef(subject), version },
      { data: { ...rest, v: 2, matches: starts } },
    );
    return isWritten ? { ...entry, version: version + 1 } : undefined;
  }

  return {
    load,
    register,
    noteHandled,
    noteEnded,
    noteLabel,
    noteStateField,
    noteCopy,
    noteTouch,
    noteReported,
    updateRefusedWrites,
  };
}

/**
 * Whether the subject may have had approvals that its entry no longer lists. Only in format 1 and earlier of the entry,
 * it can have dropped some without `hasDropped`. That is inferred: approvals are dropped only from a full list, and
 * registering one takes one write.
 */
export const mayLackApprovals = ({ hasDropped, approvals, version }: SubjectEntry): boolean =>
  hasDropped ?? (approvals.length >= MAX_SETTLED && version > approvals.length);

export const isUncorrectedCopy = ({ copy }: Pick<SubjectEntry, 'copy'>): boolean =>
  copy !== undefined && copy.state !== 'corrected';

/** Whether a subject's property names an approval of another subject. */
export const isForeign = (approval: unknown, { approvals }: SubjectEntry): boolean =>
  approval !== undefined && !approvals.some((id) => id === approval);

/** Whether a change is the last handled one, or older than it. */
export const isHandled = (
  { id, at }: { readonly id: string; readonly at: Instant },
  handled: HandledChange | undefined,
): boolean => handled !== undefined && (at < handled.at || id === handled.change);

export type SubjectIndex = ReturnType<typeof createSubjectIndex>;
