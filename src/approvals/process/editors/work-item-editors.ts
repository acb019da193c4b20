import { unlessRefused } from '../../../base/shared/errors';
import { lazily } from '../../../base/shared/lazily';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { WorkItemHistory } from '../../../clients/atlassian/jira/work-items';
import type { SubjectState } from '../../../site/subjects/core/model';
import { currentContent, currentFingerprint } from '../../core/approval';
import { withExcusedFiles } from '../../core/content/new-files';
import { editsIn, writtenFields } from '../../core/content/own-writes';
import { needsEveryEditor } from '../../core/editors/editors';
import {
  changesKnownTo,
  editorsInChangelog,
  type NoticedEdit,
  reachesBackTo,
} from '../../core/editors/work-item-editors';
import type { PageAuthors, SubjectReading } from '../../core/fresh';
import type { Approval } from '../../core/model';
import { readWatchedContent } from '../content/watched-content';
import { toAuthors, type WriterDeps } from './page-writers';

/** Reads a work item's changelog, but only if watched content has changed and a step excludes its editors. */

export type WorkItemEditorDeps = WriterDeps & { jira: Pick<Jira, 'fetchWorkItemWithHistory'> };

/** Who made the edits that are new to the approval. Undefined if there are none. */
export async function fetchNewEditors(
  deps: WorkItemEditorDeps,
  approval: Approval,
  reading: SubjectReading,
): Promise<PageAuthors | undefined> {
  const recordsEdits = approval.status === 'pending' || approval.status === 'approved' || !approval.settled;
  const isNewContent = reading.content.digest !== currentContent(approval).digest;
  if (!isNewContent || !recordsEdits || !needsEveryEditor(approval)) return undefined;
  return fetchEditors(deps, noticedEditIn(approval, reading), () => fetchChangelog(deps, approval));
}

/** Who made the edits whose editors `source`, the approval before a new one, hasn't recorded. */
export async function fetchUnseenEditors(
  deps: WorkItemEditorDeps,
  { source, started }: Record<'source' | 'started', Approval>,
  state: SubjectState,
): Promise<PageAuthors | undefined> {
  // The new approval's policy decides what is watched.
  const approval = { ...source, terms: { ...source.terms, changes: started.terms.changes } };
  const fetchHistory = lazily(() => fetchChangelog(deps, source));
  const seen = await readWatchedContent({ fetchChanges: async () => (await fetchHistory()).changes }, approval, state);
  const edit = noticedEditIn(approval, { ...seen, state });
  // An approval that had no use for editors has recorded edits without them.
  const lacksEditors = source.authorsKnownTo === undefined && (source.changed ?? source.askedAgain) !== undefined;
  const unrecorded = lacksEditors ? Object.keys({ ...source.basis.parts, ...seen.content.parts }) : [];
  return fetchEditors(deps, { ...edit, parts: [...new Set([...edit.parts, ...unrecorded])] }, fetchHistory);
}

function noticedEditIn(
  approval: Approval,
  reading: Pick<SubjectReading, 'state' | 'content' | 'harmless' | 'fieldsWithDeletedValues'>,
): NoticedEdit {
  const { state, content, harmless, fieldsWithDeletedValues = [] } = reading;
  const unedited = [...writtenFields(approval, state.content), ...fieldsWithDeletedValues, ...(harmless?.fields ?? [])];
  const changed = editsIn({ ...approval, basis: currentFingerprint(approval) }, content).map(({ part }) => part);
  return {
    approval: withExcusedFiles(approval, harmless?.files),
    parts: changed.filter((part) => !unedited.includes(part)),
    files: state.content.attachments ?? [],
  };
}

async function fetchEditors(
  deps: WorkItemEditorDeps,
  edit: NoticedEdit,
  fetchHistory: () => Promise<WorkItemHistory>,
): Promise<PageAuthors | undefined> {
  if (edit.parts.length === 0) return undefined;
  const { knownTo, ...editors } = editorsInChangelog(await fetchHistory(), edit);
  return { ...(await toAuthors(deps, editors)), knownTo };
}

const UNKNOWN_HISTORY: WorkItemHistory = { isComplete: false, changes: [] };

/** The first answer has only the latest entries. */
async function fetchChangelog({ jira }: WorkItemEditorDeps, approval: Approval): Promise<WorkItemHistory> {
  const fetchHistory = async (readsEarlier: boolean) =>
    (await unlessRefused(jira.fetchWorkItemWithHistory(approval.subject.id, { readsEarlier })))?.history;
  const latest = await fetchHistory(false);
  if (latest === undefined) return UNKNOWN_HISTORY;
  return reachesBackTo(latest, changesKnownTo(approval)) ? latest : ((await fetchHistory(true)) ?? latest);
}
