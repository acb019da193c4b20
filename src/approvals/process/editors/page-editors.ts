import type { AccountId } from '../../../base/shared/brand';
import { isFormer } from '../../../base/shared/brand';
import { unlessRefused } from '../../../base/shared/errors';
import { inParallelUpTo, MANY_AT_ONCE } from '../../../base/shared/parallel';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import { isFileReplaced } from '../../../site/subjects/core/changes';
import { currentContent, isOutdatedByEdits } from '../../core/approval';
import { isDirect } from '../../core/direct';
import { renewsEdits } from '../../core/editors/edit-renewal';
import { editorsOf } from '../../core/editors/edit-state';
import { authorsKnownTo, digestBefore, needsEveryEditor } from '../../core/editors/editors';
import type { SubjectReading } from '../../core/fresh';
import type { Approval } from '../../core/model';
import type { Definitions } from '../../definition/definitions';
import type { ApproverLookup } from '../approver-lookup';
import {
  fetchVersionChanges,
  fetchVersionWriters,
  joinWriters,
  maskErased,
  NO_WRITERS,
  toAuthors,
  uploadersIn,
  type WantedWriters,
  type Writers,
} from './page-writers';
import { findStartObstacle, type StartObstacleDeps } from './start-obstacle';
import { fetchNewEditors, type WorkItemEditorDeps } from './work-item-editors';

/**
 * After an approved page is edited, its editors may have to request a new approval, or be excluded from deciding on it.
 * This file reads who they are, and what the definition now says about edits.
 */

export type EditorDeps = WorkItemEditorDeps &
  StartObstacleDeps & {
    confluence: Pick<Confluence, 'fetchLicense'>;
    definitions: Pick<Definitions, 'load'>;
    approverLookup: Pick<ApproverLookup, 'findGone'>;
  };

/**
 * Adds those facts to a reading. A "retired" approval needs none, because a newer one has replaced it. A suspended one,
 * whose subject or definition was archived or deleted, needs to know whether the definition is active.
 */
export async function addEditFacts(
  deps: EditorDeps,
  approval: Approval,
  reading: SubjectReading,
): Promise<SubjectReading> {
  if (approval.listing?.isRetired) return reading;
  if (approval.subject.kind === 'work-item') {
    const [authors, definition, startObstacle] = await Promise.all([
      fetchNewEditors(deps, approval, reading),
      approval.isSuspended ? readDefinitionState(deps, approval) : undefined,
      findStartObstacle(deps, approval, reading),
    ]);
    return { ...reading, authors, definition, startObstacle };
  }
  const { state } = reading;
  const [owner] = state.owner === approval.pageOwner?.id ? [state.owner] : await maskErased(deps, [state.owner]);
  const [editFacts, startObstacle] = await Promise.all([
    readEditFacts(deps, approval, reading),
    findStartObstacle(deps, approval, reading),
  ]);
  return { ...reading, state: { ...state, owner }, ...editFacts, startObstacle };
}

/**
 * Reads nothing if the approval ignores edits, unless it is itself a request to approve an edit (`afterEdit`), or is open
 * and excludes its editors. `edited` holds the edits that Baton has already seen since the page was approved.
 */
async function readEditFacts(
  deps: EditorDeps,
  approval: Approval,
  reading: SubjectReading,
): Promise<Pick<SubjectReading, 'authors' | 'definition' | 'renewalSteps'>> {
  const { terms, edited, isSuspended } = approval;
  const excludesEditors = approval.status === 'pending' && needsEveryEditor(approval);
  if (terms.changes.onChange === 'ignore' && approval.afterEdit === undefined && !excludesEditors) return {};
  const isIgnoredEdit = reading.isMinor && !isFileReplaced(approval.basis, reading.content);
  const isNewText = reading.content.digest !== currentContent(approval).digest && !isIgnoredEdit;
  const isNotFinal = approval.status === 'pending' || !approval.settled;
  const isEdited = approval.status === 'approved' && (isNewText || edited !== undefined);
  return {
    authors: isNotFinal || isEdited ? await readAuthors(deps, approval, reading) : undefined,
    ...((isEdited || isSuspended) && (await readDefinition(deps, approval))),
  };
}

/** 'renews' means that the definition is active, and also starts a new approval by itself after an edit. */
export const readDefinitionState = async (
  deps: Pick<EditorDeps, 'definitions'>,
  approval: Approval,
): Promise<SubjectReading['definition']> => (await readDefinition(deps, approval)).definition;

async function readDefinition(
  { definitions }: Pick<EditorDeps, 'definitions'>,
  approval: Approval,
): Promise<Pick<SubjectReading, 'definition' | 'renewalSteps'>> {
  if (isDirect(approval.definition)) return { definition: 'active' };
  const definition = await definitions.load(approval.definition.id);
  if (definition === undefined) return { definition: 'archived' };
  return renewsEdits(definition) ? { definition: 'renews', renewalSteps: definition.steps } : { definition: 'active' };
}

/** Who wrote the page versions, or uploaded the files, that are new to the approval. The last one comes last. */
async function readAuthors(
  deps: EditorDeps,
  approval: Approval,
  { state, content }: SubjectReading,
): Promise<SubjectReading['authors']> {
  const knownVersion = authorsKnownTo(approval);
  const latestVersion = state.content.version ?? 0;
  const isNewContent = content.digest !== currentContent(approval).digest;
  // New content under a lower number means that a version was deleted, and Confluence has renumbered the rest.
  const hasNewVersion = latestVersion > knownVersion || (latestVersion < knownVersion && isNewContent);
  const uploaders = isNewContent && content.files ? uploadersIn(state.content, approval) : NO_WRITERS;
  if (!hasNewVersion && uploaders.ids.length === 0 && uploaders.isComplete) return undefined;

  const wanted = wantedWritersOf(approval);
  const unchanged = wanted === 'everyone' ? await fetchUnchangedVersions(deps, approval, state, uploaders) : [];
  if (!isNewContent && unchanged.length === latestVersion - knownVersion)
    return { people: [], isComplete: true, isUnchanged: true };

  const writers = hasNewVersion
    ? await fetchVersionWriters(deps, state, { knownVersion, wanted, unchanged })
    : NO_WRITERS;
  const authors = await toAuthors(deps, joinWriters([uploaders, writers]));
  if (!givesEditorsTurns(approval)) return authors;
  const known = (id: AccountId) => editorsOf(approval).find((editor) => editor.id === id)?.isMember;
  const members = await findMembers(
    deps,
    authors.people.flatMap(({ id }) => (known(id) === undefined ? id : [])),
  );
  const people = authors.people.map(({ id }) => ({ id, isMember: known(id) ?? (members.includes(id) || undefined) }));
  return { ...authors, people };
}

/** The versions that are new to the approval, and changed nothing. */
async function fetchUnchangedVersions(
  deps: EditorDeps,
  approval: Approval,
  state: SubjectReading['state'],
  uploaders: Writers,
): Promise<readonly number[]> {
  const { version = 0, isLive } = state.content;
  const after = authorsKnownTo(approval);
  // The record's own digest tells whether a single new version changed anything, unless an upload came with it.
  const isToldByDigest = digestBefore(approval, version) !== undefined && uploaders.ids.length === 0;
  if (version <= after || isToldByDigest || isLive) return [];
  return (await fetchVersionChanges(deps, state, { policy: approval.terms.changes, after })).unchanged;
}

/** Whether editors may have to act, because edits outdate this approval, or the page's last one (`approvedBefore`). */
const givesEditorsTurns = (approval: Approval): boolean =>
  approval.status === 'approved' ? isOutdatedByEdits(approval) : approval.approvedBefore !== undefined;

function wantedWritersOf(approval: Approval): WantedWriters {
  if (needsEveryEditor(approval)) return 'everyone';
  if (!givesEditorsTurns(approval)) return 'last-author';
  return renewsEdits(approval) ? 'everyone' : 'authors';
}

/** Whether the account is an active, licensed person. Apps and guests can't use Baton to respond to an approver. */
export const isMember = async (deps: EditorDeps, id: AccountId, maxAgeMs?: number): Promise<boolean> =>
  (await findMembers(deps, [id], maxAgeMs)).length > 0;

async function findMembers(
  { confluence, approverLookup }: EditorDeps,
  ids: readonly AccountId[],
  maxAgeMs?: number,
): Promise<readonly AccountId[]> {
  const accounts = ids.filter((id) => !isFormer(id));
  const gone = accounts.length === 0 ? [] : await approverLookup.findGone(accounts, maxAgeMs);
  const active = accounts.filter((id) => !gone.includes(id));
  const licenses = await inParallelUpTo(MANY_AT_ONCE, active, (id) => unlessRefused(confluence.fetchLicense(id)));
  return active.filter((_, index) => licenses[index] === 'member');
}
