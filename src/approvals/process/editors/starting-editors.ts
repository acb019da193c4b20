import type { SubjectState } from '../../../site/subjects/core/model';
import type { VersionChanges } from '../../../site/subjects/earlier/version-changes';
import { isSameContent } from '../../core/approval';
import { closingContent } from '../../core/content/page-versions';
import { authorsKnownTo, needsEveryEditor, withEditors } from '../../core/editors/editors';
import type { Approval } from '../../core/model';
import { editorSourceOf, withInheritedEditors } from '../../core/turns/next-request';
import { checkVersions, type VersionCheckDeps } from '../version-check';
import {
  fetchVersionChanges,
  fetchVersionWriters,
  isLatestUnchanged,
  joinWriters,
  NO_WRITERS,
  toAuthors,
  uploadersIn,
  type WriterDeps,
} from './page-writers';
import { fetchUnseenEditors, type WorkItemEditorDeps } from './work-item-editors';

export type EditorPreviewDeps = WorkItemEditorDeps & VersionCheckDeps;

/**
 * Gives a new approval the editors of its subject. It gets the writers that its first read couldn't find, because they are
 * behind the content with which it starts.
 */
export async function addStartingEditors(
  deps: WorkItemEditorDeps,
  started: Approval,
  { state, others }: { readonly state: SubjectState; readonly others: readonly Approval[] },
): Promise<Approval> {
  if (!needsEveryEditor(started)) return withInheritedEditors(started, others);
  const source = editorSourceOf(started, others);
  if (started.subject.kind === 'work-item')
    return withInheritedEditors(
      started,
      others,
      source && (await fetchUnseenEditors(deps, { source, started }, state)),
    );
  if (source === undefined) return addFirstEditors(deps, started, state);
  const uploaders = started.basis.files === undefined ? NO_WRITERS : uploadersIn(state.content, source);
  const inherited = withInheritedEditors(started, others, await toAuthors(deps, uploaders));
  return mayHideLastEditor(started, source) ? addLastEditor(deps, inherited, state) : inherited;
}

/** A first request's editors are those of the latest version that changed something, and the uploaders since. */
async function addFirstEditors(deps: WriterDeps, started: Approval, state: SubjectState): Promise<Approval> {
  const changes = await fetchVersionChanges(deps, state, { policy: started.terms.changes });
  const writers = await fetchVersionWriters(deps, state, { ...sinceLastChange(changes), wanted: 'everyone' });
  const uploaders =
    started.basis.files === undefined ? NO_WRITERS : uploadersIn(state.content, undefined, changes.lastChange?.at);
  const request = withInheritedEditors(started, [], await toAuthors(deps, joinWriters([writers, uploaders])));
  return isLatestUnchanged(changes, state) ? withUnchangedVersion(request) : request;
}

/** Whether the request is for approved content, of which a later version was published without a change. */
function mayHideLastEditor({ steps, basis }: Approval, source: Approval): boolean {
  if (source.status !== 'approved' || !steps.some(({ exclude }) => exclude.includes('last-editor'))) return false;
  const approved = closingContent(source);
  const isRepublished = approved.version !== basis.version || source.lastReadVersion?.isUnchanged === true;
  return isRepublished && isSameContent(approved, basis);
}

/** Such a request has no editors of its own, and excludes the person who last changed the page. */
async function addLastEditor(deps: WriterDeps, request: Approval, state: SubjectState): Promise<Approval> {
  const changes = await fetchVersionChanges(deps, state, { policy: request.terms.changes });
  if (!isLatestUnchanged(changes, state)) return request;
  const writers = await fetchVersionWriters(deps, state, { ...sinceLastChange(changes), wanted: 'authors' });
  const { people } = await toAuthors(deps, writers);
  return withUnchangedVersion({ ...request, earlierEditors: people.map(({ id }) => id) });
}

/** If no change was found, any version that wasn't compared could be the last one that made one. */
const sinceLastChange = ({ lastChange, unchanged }: VersionChanges) => ({
  knownVersion: (lastChange?.number ?? 1) - 1,
  unchanged,
});

function withUnchangedVersion(request: Approval): Approval {
  const { version: number = 0, digest } = request.basis;
  return { ...request, lastReadVersion: { number, digest, isUnchanged: true } };
}

/** An approval that has yet to start, with the editors that it would have after its first read. */
export async function previewEditors(deps: EditorPreviewDeps, trial: Approval, state: SubjectState): Promise<Approval> {
  if (!needsEveryEditor(trial)) return trial;
  const { onPage } = await checkVersions(deps, await deps.loadApprovals(trial.subject), state.content);
  const started = await addStartingEditors(deps, trial, { state, others: onPage.map((record) => record.state) });
  const knownVersion = authorsKnownTo(started);
  if ((state.content.version ?? 0) <= knownVersion) return started;
  const { unchanged } = await fetchVersionChanges(deps, state, { policy: trial.terms.changes, after: knownVersion });
  const writers = await fetchVersionWriters(deps, state, { knownVersion, unchanged, wanted: 'everyone' });
  return withEditors(started, await toAuthors(deps, writers));
}
