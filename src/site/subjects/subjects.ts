import type { Store } from '../../base/ports';
import { lazilyFor } from '../../base/shared/lazily';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { HistoryOptions, WorkItemHistory } from '../../clients/atlassian/jira/work-items';
import { withoutErased } from '../people/core/erasure';
import { ERASED, erasedIn } from '../people/erased';
import type { ArchivedSpaces } from './archived-spaces';
import { archiveOfSpace } from './core/archives';
import type { ReportedChange, ShownSubject, Subject, SubjectKey, SubjectState, SubjectWithHistory } from './core/model';
import { withoutNames } from './core/person-token';
import { openingOf } from './document/plain-text';
import { createPageAdapter } from './reading/confluence-page';
import { findSpace } from './reading/find-space';
import type { SubjectAdapter, SubjectLocation } from './reading/subject-adapter';
import { createWorkItemAdapter } from './reading/work-item';
import type { Viewer } from './viewer';
import { createOwnPermissions } from './writing/own-permissions';
import { createSubjectWrites, type SubjectWrites } from './writing/writes';

type Deps = {
  store: Pick<Store, 'getMany'>;
  jira: Jira;
  confluence: Confluence;
  archivedSpaces: Pick<ArchivedSpaces, 'has'>;
};

/** Set `skipsPeople` if the caller doesn't need a page's owner and last editor. */
type ReadOptions = { readonly skipsPeople?: boolean };

/** Matches an inactive person in a Jira field, a mention in Jira, or a mention in Confluence. */
const INACTIVE_OR_MENTIONED = /"active":false|"mention"|ri:user/;

/**
 * Whether a subject may name a closed account that Baton has erased from its records. If not, a store call is saved.
 * Jira's fields show that a person is inactive, but mentions don't, and neither do a page's owner and last editor.
 */
function mayNameErased({ subject, content }: SubjectState, { skipsPeople }: ReadOptions): boolean {
  if (subject.kind === 'page' && !skipsPeople) return true;
  return INACTIVE_OR_MENTIONED.test(JSON.stringify(content.sources));
}

/** Reads and changes work items and pages through one interface. An adapter for each kind calls the product. */
export function createSubjects({ store, jira, confluence, archivedSpaces }: Deps) {
  const adapters: Record<Subject['kind'], SubjectAdapter> = {
    'work-item': createWorkItemAdapter(jira),
    page: createPageAdapter(confluence),
  };

  // A day's renewals start together, and many share a space.
  const findSpaceOnce = lazilyFor((kind: Subject['kind'], by: 'id' | 'key', value: string) =>
    findSpace({ jira, confluence }, kind, by, value),
  );

  /**
   * Reads as the current person; undefined if they can't see the subject. Don't use the result for fingerprints. If a
   * page is in the `space` that they are looking at, that space isn't read, and its key is taken as given.
   */
  async function readAsViewer(
    { kind, id }: SubjectKey,
    siteUrl?: string,
    space?: Viewer['space'],
  ): Promise<ShownSubject | undefined> {
    const shown = await adapters[kind].readAsViewer(id, siteUrl, space);
    if (shown === undefined) return undefined;
    const { parts, trees = {}, version, versionAt } = shown.content;
    const mainPart = kind === 'page' ? 'body' : 'description';
    // Only rich text has a tree.
    const mainText = trees[mainPart] ?? [parts[mainPart] ?? ''];
    return {
      subject: shown.subject,
      text: withoutNames(openingOf(mainText)),
      shownFacts: shown.facts,
      version,
      versionAt,
    };
  }

  /**
   * Replaces erased accounts in the result, so that they aren't stored again. The content keeps them, because its hash
   * must not change, and lists them in `erased` for the code that quotes it.
   */
  async function maskErased<T extends Pick<SubjectWithHistory, 'state'> & Partial<SubjectWithHistory>>(
    found: T,
    options: ReadOptions = {},
  ): Promise<T> {
    if (!mayNameErased(found.state, options)) return found;
    const { content, ...state } = found.state;
    // The plain text of a field has the names of mentioned people, but its document has their IDs.
    const fields = state.subject.kind === 'page' ? undefined : content.sources;
    const authors = found.past?.map(({ by }) => by);
    const erased = erasedIn([state, content.parts, fields, authors], await store.getMany([ERASED.ref]));
    if (erased.length === 0) return found;
    const masked = withoutErased({ ...found, state }, erased);
    return { ...masked, state: { ...masked.state, content: { ...content, erased } } };
  }

  /** Reads as the app; undefined if the subject is gone. */
  async function read(subject: SubjectLocation, options?: ReadOptions): Promise<SubjectState | undefined> {
    const state = await adapters[subject.kind].read(subject);
    if (state === undefined) return undefined;
    return (await maskErased({ state: await withSpaceArchive(state) }, options)).state;
  }

  /** Adds what Baton knows about the subject's space, which costs no call. */
  async function withSpaceArchive(state: SubjectState): Promise<SubjectState> {
    const { kind, containerId: id } = state.subject;
    if (state.archive !== undefined || id === undefined) return state;
    return (await archivedSpaces.has({ kind, id })) ? { ...state, archive: archiveOfSpace(kind) } : state;
  }

  /**
   * Asks whether the space of a subject that was just read is archived, in case an event was lost. Returns undefined if
   * the product refuses to say, and throws if it doesn't respond.
   */
  async function confirmArchive(state: SubjectState): Promise<SubjectState | undefined> {
    const { kind, container, containerId } = state.subject;
    const isItselfArchived = state.archive === kind;
    if (isItselfArchived) return state;
    // The answer updates `archivedSpaces`.
    const space = await findSpaceOnce(kind, containerId ? 'id' : 'key', containerId ?? container);
    return space && withSpaceArchive({ ...state, archive: undefined });
  }

  /** Asks whether the subject or its space is archived. Undefined if Baton can't open one of them. */
  async function fetchIsArchived(subject: SubjectLocation): Promise<boolean | undefined> {
    const state = await read(subject, { skipsPeople: true });
    const confirmed = state && (await confirmArchive(state));
    return confirmed && confirmed.archive !== undefined;
  }

  /**
   * Reads a subject as the app, provided that the current person can open it. If the app can't see it, this falls back
   * to the result read as the person. That is safe: the language and IDs are the same, and no step closes until Baton
   * has read the subject itself.
   */
  async function readIfVisible({ kind, id }: SubjectKey, siteUrl?: string): Promise<SubjectState | undefined> {
    const shown = await adapters[kind].readAsViewer(id, siteUrl);
    if (shown === undefined) return undefined;
    const readAsApp = await read(shown.subject);
    return readAsApp ?? (await maskErased({ state: shown })).state;
  }

  /** Reads as the app; undefined if the subject is gone. */
  async function readWithHistory(
    { kind, id }: SubjectKey,
    reported?: ReportedChange,
    options?: HistoryOptions,
  ): Promise<SubjectWithHistory | undefined> {
    const found = await adapters[kind].readWithHistory(id, reported, options);
    return found === undefined ? undefined : maskErased({ ...found, state: await withSpaceArchive(found.state) });
  }

  /** Whether a page has versions after `sinceVersion`, and every one of them is a minor edit. */
  async function areEditsMinor({ subject, content }: SubjectState, sinceVersion: number): Promise<boolean> {
    const { version, minor } = content;
    if (!minor || version === undefined || version <= sinceVersion) return false;
    const count = version - sinceVersion;
    if (count === 1) return true;
    // A version missing from the list may have been a major edit, so all of them must be found. Request one extra in
    // case the page was edited after it was read.
    const latest = await confluence.fetchPageVersions(subject.id, count + 1);
    const minorEdits = latest.filter((edit) => edit.minor && edit.number > sinceVersion && edit.number <= version);
    return minorEdits.length === count;
  }

  /** A work item's changes, newest first. */
  async function fetchChanges(workItem: string): Promise<WorkItemHistory['changes']> {
    return (await jira.fetchWorkItemWithHistory(workItem, { readsEarlier: true }))?.history.changes ?? [];
  }

  async function readWithArchive(subject: SubjectLocation): Promise<SubjectState | undefined> {
    const state = await read(subject, { skipsPeople: true });
    return state && ((await confirmArchive(state)) ?? state);
  }

  const writes: SubjectWrites = createSubjectWrites({
    jira,
    confluence,
    adapters,
    readWithArchive,
    permissions: createOwnPermissions(jira),
  });

  return {
    readAsViewer,
    read,
    readIfVisible,
    /** Whether Baton can open the subject. It reads no content, and so costs only one REST point. */
    isReadable: ({ kind, id }: SubjectKey): Promise<boolean> =>
      kind === 'page' ? confluence.isPageReadable(id) : jira.isWorkItemReadable(id),
    readWithHistory,
    confirmArchive,
    fetchIsArchived,
    areEditsMinor,
    fetchChanges,
    ...writes,
  };
}

export type Subjects = ReturnType<typeof createSubjects>;
