import * as z from 'zod/mini';
import { observeRefusal } from '../../../base/runtime/observations';
import { listPlainValues } from '../../../base/runtime/paging';
import { toApprovalId } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { describeError, PermanentError, unlessRefused } from '../../../base/shared/errors';
import { asRecord } from '../../../base/shared/parse';
import {
  SUBJECT_KINDS,
  type SubjectFacts,
  type SubjectKey,
  type SubjectWithHistory,
  subjectRef,
} from '../../../site/subjects/core/model';
import { isSubjectUnseen } from '../../../site/subjects/core/writes/obstacles';
import { createApprovalQueries } from '../../store/store';
import { createSubjectIndex, isForeign, type SubjectEntry } from '../../store/subject-index';
import { isOfOtherEnvironment, readOwnApprovalId } from '../subject/environment';
import { retryRefusedWrites } from '../subject/refused-writes';
import { correctCopiedField } from '../subject/state-field';
import { PROPERTY } from '../subject/state-property';
import { type Copy, fetchWrongLabels, removeInheritedMarks } from './inherited-marks';
import { type CopyNotifierDeps, handToDelivery, listedCorrection } from './notifier';

/**
 * A copy must never show its original's approval. Most copies are corrected at their event, and leave no trace. Of the
 * others, the subject's entry remembers the original:
 * - 'unread': Baton can't open the copy, which is usually a draft. Each event tries again, and for a page so does a daily job.
 * - 'refused': Baton may not change the copy. A notification's row takes over: see `notifier.ts`.
 */

/** References to the original: the approval in the copy's property, and the ID in the product's event. */
export type CopyOrigin = { readonly approval?: unknown; readonly copyOf?: string };

/** One key for each unread page, in case the event of its publication is lost. */
const UNREAD_PREFIX = 'unread-copy:';
const UNREAD_TTL_SECONDS = (30 * DAY_MS) / 1_000;
const MAX_UNREAD_PAGES = 5;
const unreadCopy = z.object({ kind: z.enum(SUBJECT_KINDS), id: z.string() });
const unreadKey = (copy: SubjectKey): string => `${UNREAD_PREFIX}${subjectRef(copy)}`;

export function createCopies(deps: CopyNotifierDeps) {
  const { store, clock, log, confluence } = deps;
  const subjectIndex = createSubjectIndex(deps);

  /** Corrects the labels and properties, and returns whether they are right now. Throws only if it should be repeated. */
  async function correct(copy: SubjectKey, origin: CopyOrigin): Promise<boolean> {
    const entry = await subjectIndex.load(copy);
    if (entry.copy?.state === 'refused') {
      if (listedCorrection(copy, entry).length === 0) await handToDelivery(deps, copy);
      return false;
    }
    const source = { copy, originals: await findOriginals(copy, entry, origin) };
    const isCorrected = await attempt(source, entry, () => removeInheritedMarks(deps, source));
    if (isCorrected && entry.copy?.state === 'unread') {
      await subjectIndex.noteCopy(copy, { state: 'corrected', originals: [] });
      await store.deletePlain([unreadKey(copy)]);
    }
    return isCorrected;
  }

  /** Jira can copy the field "Baton approval" to a clone. */
  async function correctField(copy: SubjectKey): Promise<void> {
    if (copy.kind === 'work-item') await attempt({ copy, originals: [] }, {}, () => correctCopiedField(deps, copy));
  }

  async function attempt(source: Copy, before: Pick<SubjectEntry, 'copy'>, write: () => Promise<void>) {
    try {
      await write();
      return true;
    } catch (error) {
      if (!(error instanceof PermanentError)) throw error;
      if (!isSubjectUnseen(error.code)) await noteRefused(source, error);
      else await noteUnread(source, before);
      return false;
    }
  }

  async function noteRefused({ copy, originals }: Copy, error: PermanentError): Promise<void> {
    log.warn('copy-not-corrected', { subject: subjectRef(copy), ...describeError(error) });
    await subjectIndex.noteCopy(copy, { state: 'refused', originals, refusedAt: clock.now() });
    await store.deletePlain([unreadKey(copy)]);
    await handToDelivery(deps, copy);
  }

  async function noteUnread({ copy, originals }: Copy, before: Pick<SubjectEntry, 'copy'>): Promise<void> {
    const isNewPage = copy.kind === 'page' && before.copy?.state !== 'unread';
    if (isNewPage)
      await store.setMany([{ key: unreadKey(copy), value: { kind: copy.kind, id: copy.id } }], UNREAD_TTL_SECONDS);
    await subjectIndex.noteCopy(copy, { state: 'unread', originals });
  }

  /** If nothing names an original, the copy's labels are left alone. */
  async function findOriginals(copy: SubjectKey, entry: SubjectEntry, origin: CopyOrigin): Promise<readonly string[]> {
    const { approval, copyOf } = origin;
    const [named] =
      typeof approval === 'string' ? await createApprovalQueries(store).loadMany([toApprovalId(approval)]) : [];
    const isNamedByProperty = named !== undefined && named.state.subject.id === copyOf;
    // The original may be a copy itself, which still has the marks of its own original.
    const earlier =
      copyOf === undefined || isNamedByProperty
        ? []
        : originalsIn(await subjectIndex.load({ kind: copy.kind, id: copyOf }));
    const all = [...originalsIn(entry), named?.state.subject.id, copyOf, ...earlier];
    return [...new Set(all.filter((id) => id !== undefined))].filter((id) => id !== copy.id);
  }

  /** For a page whose copy event may be late or lost. Returns undefined if its property is its own, or missing. */
  async function fetchOrigin(page: SubjectKey): Promise<CopyOrigin | undefined> {
    const approval = await readOwnApprovalId(deps, await confluence.fetchPageProperty(page.id, PROPERTY));
    return isForeign(approval, await subjectIndex.load(page)) ? { approval } : undefined;
  }

  return {
    correct,
    correctField,

    /** For a page that a search has found. Returns whether it was a copy, and has been corrected. */
    async correctIfCopy(page: SubjectKey): Promise<boolean> {
      try {
        const property = await confluence.fetchPageProperty(page.id, PROPERTY);
        if (await isOfOtherEnvironment(deps, property)) return false;
        const { approval } = asRecord(property);
        const isOwn = (await subjectIndex.load(page)).approvals.some((id) => id === approval);
        return !isOwn && (await correct(page, { approval }));
      } catch (error) {
        if (!(error instanceof PermanentError)) throw error;
        log.warn('copy-not-corrected', { subject: subjectRef(page), ...describeError(error) });
        await observeRefusal(deps, 'copy-correction', error);
        return false;
      }
    },

    /** Baton has just overwritten a page's property. If that was inherited, it was the only sign of the original. */
    async onPropertyReplaced(page: SubjectKey, approval: unknown): Promise<void> {
      const entry = await subjectIndex.load(page);
      if (!isForeign(approval, entry) || entry.copy?.state === 'refused') return;
      await noteUnread({ copy: page, originals: await findOriginals(page, entry, { approval }) }, entry);
      await correct(page, {});
    },

    /**
     * Returns the history as if the subject had inherited no label, so that none starts an approval or prevents one.
     * With `mayBeUnreported`, it first looks whether the page is a copy whose event hasn't arrived.
     */
    async withoutInheritedLabels(
      history: SubjectWithHistory,
      entry: SubjectEntry,
      { mayBeUnreported }: { mayBeUnreported: boolean },
    ): Promise<SubjectWithHistory> {
      const copy = history.state.subject;
      const origin = mayBeUnreported ? await unlessRefused(fetchOrigin(copy)) : undefined;
      const originals = await findOriginals(copy, entry, origin ?? {});
      if (originals.length === 0) return history;
      const wrong = await fetchWrongLabels(deps, { copy, originals }, history);
      if (origin !== undefined) await correct(copy, origin);
      return {
        ...history,
        state: { ...history.state, facts: withoutLabels(history.state.facts, wrong) },
        past: history.past.map((past) => ({ ...past, facts: past.facts && withoutLabels(past.facts, wrong) })),
      };
    },

    /** Ends the tries and the notice. A copy that is restored is corrected anew. */
    async onDeleted(copy: SubjectKey, entry: SubjectEntry): Promise<void> {
      if (entry.copy?.state === 'refused') await subjectIndex.noteCopy(copy, { ...entry.copy, state: 'unread' });
      await store.deletePlain([unreadKey(copy)]);
      await retryRefusedWrites(deps, copy, listedCorrection(copy, entry));
    },

    async listUnread(): Promise<readonly SubjectKey[]> {
      const values = await listPlainValues(store, UNREAD_PREFIX, MAX_UNREAD_PAGES);
      return values.flatMap((value) => unreadCopy.safeParse(value).data ?? []);
    },
  };
}

export type Copies = ReturnType<typeof createCopies>;

const originalsIn = ({ copy }: SubjectEntry): readonly string[] => copy?.originals ?? [];

const LABEL_FACTS = ['label', 'field:labels'];

const withoutLabels = (facts: SubjectFacts, names: readonly string[]): SubjectFacts =>
  Object.fromEntries(
    Object.entries(facts).map(([fact, values]) => [
      fact,
      LABEL_FACTS.includes(fact) ? values.filter((value) => !names.includes(value)) : values,
    ]),
  );
