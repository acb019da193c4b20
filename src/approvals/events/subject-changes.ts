import type { StoreRef } from '../../base/ports';
import type { AccountId, ApprovalId, Instant } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { TransientError } from '../../base/shared/errors';
import { lazilyFor } from '../../base/shared/lazily';
import { inParallel } from '../../base/shared/parallel';
import type { Quota } from '../../clients/atlassian/quota';
import type { Profiles } from '../../site/people/profiles';
import { mayChange, mayHold } from '../../site/subjects/core/edit';
import {
  type Edit,
  type KnownSubjectEvent,
  type ReportedChange,
  type Subject,
  type SubjectKey,
  type SubjectWithHistory,
  subjectRef,
} from '../../site/subjects/core/model';
import { isInSpace } from '../../site/subjects/core/spaces';
import { awaitsRestore } from '../core/approval';
import { isConcernedBy, mayStart } from '../core/content/concern';
import { type FactHistory, isChangedOnlyByBaton, type Trigger, triggerOf } from '../core/content/trigger';
import type { Definition } from '../core/definition';
import type { Approval } from '../core/model';
import { SPACE_REFUSALS, type SpaceRefusal } from '../core/owning-space';
import { labeledSince } from '../core/verdict/label-state';
import { isListedElsewhere, moveNote } from '../core/verdict/listing';
import type { Definitions } from '../definition/definitions';
import { mayApply, type ScopeListEntry, type ScopeLists, type ScopeLocation } from '../definition/scope-lists';
import type { CopyDeps } from '../notify/subject/copies';
import { PROPERTY } from '../notify/subject/state-property';
import type { Baselines } from '../process/baselines';
import type { ApprovalUpkeep } from '../process/upkeep';
import type { Approvals } from '../store/approvals';
import type { Marks } from '../store/marks';
import type { StoredApproval } from '../store/store';
import { entryRef, isHandled, parseEntry, type SubjectEntry, type SubjectIndex } from '../store/subject-index';
import { mayWait, type WaitingStartRow } from '../store/waiting-start';
import type { WaitingStarts } from './waiting-starts';

type Deps = CopyDeps & {
  correlation: string;
  quota: Pick<Quota, 'roomFor' | 'spend'>;
  waitingStarts: Pick<WaitingStarts, 'add' | 'has'>;
  subjectIndex: SubjectIndex;
  approvals: Pick<Approvals, 'begin' | 'note' | 'queueRelay'>;
  byIds: (ids: SubjectEntry['approvals']) => Promise<readonly StoredApproval[]>;
  /** All pending approvals, page by page. */
  pending: () => AsyncIterable<readonly Approval[]>;
  definitions: Pick<Definitions, 'loadAll'>;
  scopes: Pick<ScopeLists, 'summaryRef' | 'mayConcern' | 'listedFor'>;
  upkeep: Pick<ApprovalUpkeep, 'refresh'>;
  baselines: Pick<Baselines, 'forget'>;
  marks: Pick<Marks, 'update'>;
  /** Apps count as inactive, as do accounts missing from the result. */
  activeOf: Profiles['activeOf'];
  /** Baton's own account. */
  ownAccount: () => Promise<AccountId>;
  /** Reads as the app. Undefined if the subject is gone. */
  readStory: (subject: SubjectKey, told?: ReportedChange) => Promise<SubjectWithHistory | undefined>;
  reportMissedStart: (definition: Definition, because: SpaceRefusal) => Promise<void>;
  reportLargePage: (definition: Definition, page: Subject, requester: AccountId) => Promise<void>;
};

type SubjectChange = Omit<Extract<KnownSubjectEvent, { type: 'subject-changed' }>, 'type'>;

type SubjectContext = {
  readonly story: SubjectWithHistory;
  readonly entry: SubjectEntry;
  /** The subject's approvals, oldest first. */
  readonly known: readonly StoredApproval[];
  readonly lookedAt: Instant;
  readonly missedSince: Instant | undefined;
  readonly waitingSince?: Instant;
};

const MAX_CONCURRENT = 4;

/** Applies a product event to the approvals of its subject, and starts automatic ones. */
export function createSubjectChanges(deps: Deps) {
  const { clock, log, correlation, subjectIndex, approvals, byIds, pending, definitions, scopes, upkeep } = deps;
  const { readStory, activeOf, ownAccount } = deps;

  // Read once, because a run of the backlog handles many events.
  const listedFor = lazilyFor((kind: SubjectKey['kind']) => scopes.listedFor({ kind }, 'automatic'));

  /** The rows needed to determine whether an event affects an approval or a definition. */
  const refsOf = async (event: KnownSubjectEvent): Promise<readonly StoreRef[]> => [
    ...entriesOf(event),
    scopes.summaryRef,
  ];

  async function isConcerned(event: KnownSubjectEvent, values: ReadonlyMap<string, unknown>): Promise<boolean> {
    if (event.type === 'project-deleted') return true;
    const { subject } = event;
    if (event.type === 'subject-changed' && approvalIn(event.properties) !== undefined) return true;
    if (entriesOf(event).some(({ key }) => parseEntry(values.get(key)).approvals.length > 0)) return true;
    if (event.type === 'subject-deleted' || event.startsNothing) return false;
    const place = { kind: subject.kind, container: event.container, containerId: event.containerId };
    return scopes.mayConcern(place, event.edit ?? {}, values);
  }

  function refuseAfter(until: Instant): void {
    if (clock.now() > until) throw new TransientError('event takes long');
  }

  /**
   * Events can arrive twice, late, out of order or not at all, so this works from the subject's current state and
   * history. Throws once `until` has passed, so that the rest runs in a queued task, which has more time. Returns
   * whether Jira or Confluence had to be asked.
   */
  async function onSubjectChanged(
    { subject, container, containerId, copyOf, properties, told, edit = {}, missedSince, startsNothing }: SubjectChange,
    until = Number.POSITIVE_INFINITY,
  ): Promise<boolean> {
    const refuseLate = () => refuseAfter(until);
    const [entry, listed] = await Promise.all([subjectIndex.load(subject), listedFor(subject.kind)]);
    if (isCopy({ copyOf, properties }, entry))
      await (await import('../notify/subject/copies')).correctCopy(deps, subject, {
        approval: approvalIn(properties),
        copyOf,
      });
    const known = await byIds(entry.approvals);
    await notePageChange(subject, told, known);
    const affected = known.filter(({ state }) => isConcernedBy(state, edit));
    const possible = listed.filter((each) => isCandidate(each, { kind: subject.kind, container, containerId }, edit));
    const candidates = startsNothing ? [] : await admit(possible, { subject, told, missedSince }, known);
    const isMoved = known.some(({ state }) => isListedElsewhere(state, { container, containerId }));
    const trashed = known.filter(({ state }) => awaitsRestore(state));
    if (affected.length + candidates.length + trashed.length === 0 && !isMoved) return false;

    const lookedAt = clock.now();
    refuseLate();
    const story = await readStory(subject, told);
    if (story === undefined) return true;
    await inParallel(MAX_CONCURRENT, affected, async (stored) => {
      refuseLate();
      await upkeep.refresh(stored, story.state);
    });
    await inParallel(1, trashed, (each) => noteAndRelay(each, { type: 'note-access', isReadable: true }, 'restored'));
    await followMove(story.state.subject, known);
    const { facts } = story.state;
    const matching = candidates.filter(
      ({ startWhen }) => !startWhen || mayHold(startWhen, (fact) => facts[fact] ?? []),
    );
    await inParallel(1, await definitions.loadAll(matching.map(({ id }) => id)), async (definition) => {
      refuseLate();
      if (await startIfDue(definition, { story, entry, known, lookedAt, missedSince }))
        await deps.quota.spend({ starts: 1 });
    });
    return true;
  }

  /** Returns the definitions that may start now, and lets the others wait for the site's share. */
  async function admit(
    candidates: readonly ScopeListEntry[],
    { subject, told, missedSince }: SubjectChange,
    known: SubjectContext['known'],
  ): Promise<readonly ScopeListEntry[]> {
    const waiting = candidates.map(({ id }) => id).filter((id) => mayWait(id, known));
    if (waiting.length === 0) return candidates;
    const { free, shared } = await deps.quota.roomFor('starts');
    // The search for lost events also finds the starts that are waiting, which must keep their place.
    const isKnown = missedSince !== undefined && (await deps.waitingStarts.has(subject));
    if (free + shared > 0 && !isKnown) return candidates;
    await deps.waitingStarts.add(subject, waiting, told);
    return candidates.filter(({ id }) => !waiting.includes(id));
  }

  /** As after a lost event, an approval that a person has requested in the meantime takes the start's place. */
  async function startWaiting({ subject, starts }: WaitingStartRow['data']): Promise<number> {
    const [entry, listed] = await Promise.all([subjectIndex.load(subject), listedFor(subject.kind)]);
    const about = { entry, known: await byIds(entry.approvals), lookedAt: clock.now(), missedSince: 0 };
    const read = lazilyFor((told?: ReportedChange) => readStory(subject, told));
    const stillAutomatic = starts.filter(({ definition }) => listed.some(({ id }) => id === definition));
    const started = await inParallel(1, stillAutomatic, async ({ definition: id, since, told }) => {
      const [definition] = await definitions.loadAll([id]);
      const story = await read(told);
      return definition && story && startIfDue(definition, { ...about, story, waitingSince: since });
    });
    return started.filter(Boolean).length;
  }

  /** Approvals that no longer read their subject are still listed by its space. */
  async function followMove(subject: Subject, known: SubjectContext['known']): Promise<void> {
    if (known.some(({ state }) => isListedElsewhere(state, subject)))
      await deps.marks.update(subject, { note: (approval) => moveNote(approval, subject) });
  }

  async function onSubjectDeleted(subject: SubjectKey, dedupeKey: string): Promise<void> {
    const { approvals: ids } = await subjectIndex.load(subject);
    await cancelAll(ids, dedupeKey);
    await deps.baselines.forget(subject);
  }

  /** Looks through all pending approvals, which is slow but rare. */
  async function onProjectDeleted(project: string, containerId?: string): Promise<void> {
    for await (const page of pending()) {
      const inProject = page.filter(({ subject }) =>
        isInSpace(subject, { kind: 'work-item', container: project, containerId }),
      );
      await cancelAll(
        inProject.map(({ id }) => id),
        `jira:deleted:project:${project}`,
      );
      await inParallel(1, inProject, ({ subject }) => deps.baselines.forget(subject));
    }
  }

  const cancelAll = async (ids: readonly ApprovalId[], id: string) =>
    inParallel(MAX_CONCURRENT, await byIds(ids), (each) =>
      noteAndRelay(each, { type: 'cancel', by: { type: 'system' }, reason: 'subject-deleted' }, id),
    );

  async function noteAndRelay(...about: Parameters<Approvals['note']>): Promise<void> {
    const { state, owed } = await approvals.note(...about);
    if (owed.length > 0) await approvals.queueRelay(state.id);
  }

  /** Starts at most one approval per triggering change, and none while another is pending. Returns whether one was due. */
  async function startIfDue(definition: Definition, about: SubjectContext): Promise<boolean> {
    const { story, entry, known, lookedAt, missedSince } = about;
    const cause = unhandledTrigger(definition, about);
    if (cause === undefined) return false;

    const times = (lastHandled(entry, definition)?.times ?? 0) + 1;
    const own = known.filter(({ state }) => state.definition.id === definition.id);
    // The lost event would have started nothing if an approval was pending then, even if it has closed since.
    const wasOver = ({ state }: StoredApproval) =>
      state.status !== 'pending' && (missedSince === undefined || state.closedAt <= cause.at);
    const isDue = own.every(wasOver);
    if (isDue) {
      const last = own.at(-1);
      if (last !== undefined && (await isLoop(last, cause, about))) await stopLoop(last, cause);
      else await start(definition, { cause, story, times });
    }
    // A search can only guess when a page got its label. If it starts nothing, a late event must still count.
    const at = isDue || missedSince === undefined ? Math.max(lookedAt, cause.at) : cause.at;
    await subjectIndex.remember(story.state.subject, { definition: definition.id, times, at, change: cause.id });
    return isDue;
  }

  async function isLoop(
    { state }: StoredApproval,
    { by }: Trigger,
    { story, entry }: SubjectContext,
  ): Promise<boolean> {
    if (by === undefined || Math.max(story.editedAt ?? 0, entry.touchedAt ?? 0) > state.startedAt) return false;
    const baton = await ownAccount();
    return by === baton && isChangedOnlyByBaton(story.past, state.startedAt, baton);
  }

  /**
   * Records who labeled or moved a page, which only events report. Once a person has set or removed a label, Baton
   * stops managing it.
   */
  async function notePageChange(
    page: SubjectKey,
    told: ReportedChange | undefined,
    known: SubjectContext['known'],
  ): Promise<void> {
    if (known.length === 0 || told?.by === undefined || told.by === (await ownAccount())) return;
    const { at, added, removed } = told;
    await subjectIndex.noteTouch(page, at);
    const all = known.map(({ state }) => state);
    for (const name of [...(added.label ?? []), ...(removed.label ?? [])]) {
      if (at >= labeledSince(all, name)) await subjectIndex.noteLabel(page, { name, state: 'released', at });
    }
  }

  async function stopLoop(stored: StoredApproval, { id: change }: Trigger): Promise<void> {
    log.warn('loop-stopped', { record: stored.id, change });
    await noteAndRelay(stored, { type: 'stop-loop' }, `loop:${change}`);
  }

  async function start(
    definition: Definition,
    { cause, story, times }: { cause: Trigger; story: SubjectWithHistory; times: number },
  ): Promise<void> {
    const { state } = story;
    const requester = await requesterOf(definition, cause, story);
    // The request ID is a counter, so that two changes handled at the same time start only one approval.
    const about = { state, requester, requestId: `auto:${times}`, automatic: true, changedBy: cause.by };
    const begun = await approvals.begin(definition, about, correlation);
    log.info('started-automatically', {
      definition: definition.id,
      subject: subjectRef(state.subject),
      ...(begun.ok ? { record: begun.value.id } : { refused: begun.error }),
    });
    if (begun.ok) return;
    if (begun.error === 'page-too-large') return deps.reportLargePage(definition, state.subject, requester);
    const because = SPACE_REFUSALS.find((each) => each === begun.error);
    if (because !== undefined) await deps.reportMissedStart(definition, because);
  }

  /** Picks a person as the requester, because an app can't be notified or excluded. */
  async function requesterOf(
    { owner, terms }: Definition,
    { by }: Trigger,
    { owners, state }: SubjectWithHistory,
  ): Promise<AccountId> {
    const { reporter } = state.involved;
    if (terms.portal && reporter && (await activeOf([reporter], undefined, { withCustomers: true })).get(reporter))
      return reporter;
    const people = [by, ...owners].flatMap((each) => each ?? []);
    const active = await activeOf(people);
    return people.find((each) => active.get(each) === true) ?? owner;
  }

  return { refsOf, isConcerned, onSubjectChanged, onSubjectDeleted, onProjectDeleted, startWaiting };
}

/** Whether the edit may start the definition, judging only by its list entry. */
const isCandidate = ({ scope, startWhen, fields }: ScopeListEntry, place: ScopeLocation, edit: Edit): boolean =>
  mayApply(scope, place) &&
  (startWhen ? mayStart(startWhen, place.kind, edit) : fields === undefined || mayChange(edit, fields));

/** Reads the approval ID from the work item's property. manifest.yml makes Jira add that property to its events. */
const approvalIn = (properties: SubjectChange['properties']): unknown =>
  properties?.[`issue.properties['${PROPERTY}'].approval`] ?? undefined;

/** Also detects a copy by its property, because imports and other apps copy work items without naming the original. */
function isCopy(
  { copyOf, properties }: Pick<SubjectChange, 'copyOf' | 'properties'>,
  { approvals }: SubjectEntry,
): boolean {
  const named = approvalIn(properties);
  return copyOf !== undefined || (named !== undefined && !approvals.some((id) => id === named));
}

/** The change that made the definition apply, unless it is too old or has been handled. */
export function unhandledTrigger(
  definition: Definition,
  {
    story,
    entry,
    lookedAt,
    missedSince = 0,
    waitingSince = lookedAt,
  }: Omit<SubjectContext, 'known' | 'story'> & { readonly story: FactHistory },
): Trigger | undefined {
  const cause = triggerOf(definition, story);
  const since = Math.max(definition.startsSince ?? waitingSince - DAY_MS, missedSince);
  return cause === undefined || cause.at < since || isHandled(cause, lastHandled(entry, definition))
    ? undefined
    : cause;
}

const lastHandled = ({ starts }: SubjectEntry, { id }: Definition) =>
  starts.find(({ definition }) => definition === id);

/** The subject index entries for the subject and, if it is a copy, for the original. */
function entriesOf(event: KnownSubjectEvent): readonly StoreRef[] {
  if (event.type === 'project-deleted') return [];
  const { subject } = event;
  const copyOf = event.type === 'subject-changed' ? event.copyOf : undefined;
  return [subject, ...(copyOf === undefined ? [] : [{ ...subject, id: copyOf }])].map(entryRef);
}
