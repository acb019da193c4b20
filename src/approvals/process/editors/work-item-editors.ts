import { unlessRefused } from '../../../base/shared/errors';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { WorkItemHistory } from '../../../clients/atlassian/jira/work-items';
import { fingerprintWithSameScheme } from '../../../site/subjects/content/fingerprint';
import type { SubjectState } from '../../../site/subjects/core/model';
import { currentContent, currentFingerprint } from '../../core/approval';
import { editsIn, writtenFields } from '../../core/content/own-writes';
import type { PageAuthors, SubjectReading } from '../../core/fresh';
import type { Approval } from '../../core/model';
import { needsEveryEditor } from '../../core/turns/editors';
import {
  changesKnownTo,
  editorsInChangelog,
  type NoticedEdit,
  reachesBackTo,
} from '../../core/turns/work-item-editors';
import { toAuthors, type WriterDeps } from './page-writers';

/** Reads a work item's changelog, but only if watched content has changed and a step excludes its editors. */

export type WorkItemEditorDeps = WriterDeps & { jira: Pick<Jira, 'fetchWorkItemWithHistory'> };

/** Who made the edits that are new to the approval. Undefined if there are none. */
export async function fetchNewEditors(
  deps: WorkItemEditorDeps,
  approval: Approval,
  { state, content, fieldsWithDeletedValues = [] }: SubjectReading,
): Promise<PageAuthors | undefined> {
  const recordsEdits = approval.status === 'pending' || approval.status === 'approved' || !approval.settled;
  const isNewContent = content.digest !== currentContent(approval).digest;
  if (!isNewContent || !recordsEdits || !needsEveryEditor(approval)) return undefined;
  const unedited = [...writtenFields(approval, state.content), ...fieldsWithDeletedValues];
  const parts = changedParts(approval, content).filter((part) => !unedited.includes(part));
  return fetchEditors(deps, { approval, parts, content, files: state.content.attachments ?? [] });
}

/** Who made the edits whose editors `source`, the approval before a new one, hasn't recorded. */
export function fetchUnseenEditors(
  deps: WorkItemEditorDeps,
  { source, started }: Record<'source' | 'started', Approval>,
  state: SubjectState,
): Promise<PageAuthors | undefined> {
  // The new approval's policy decides what is watched.
  const approval = { ...source, terms: { ...source.terms, changes: started.terms.changes } };
  const content = fingerprintWithSameScheme(source.basis, state.content, started.terms.changes);
  // An approval that had no use for editors has recorded edits without them.
  const lacksEditors = source.authorsKnownTo === undefined && (source.changed ?? source.askedAgain) !== undefined;
  const unrecorded = lacksEditors ? Object.keys({ ...source.basis.parts, ...content.parts }) : [];
  const parts = [...new Set([...changedParts(approval, content), ...unrecorded])];
  return fetchEditors(deps, { approval, parts, content, files: state.content.attachments ?? [] });
}

const changedParts = (approval: Approval, content: SubjectReading['content']): readonly string[] =>
  editsIn({ ...approval, basis: currentFingerprint(approval) }, content).map(({ part }) => part);

async function fetchEditors(deps: WorkItemEditorDeps, edit: NoticedEdit): Promise<PageAuthors | undefined> {
  if (edit.parts.length === 0) return undefined;
  const { knownTo, ...editors } = editorsInChangelog(await fetchChangelog(deps, edit.approval), edit);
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
