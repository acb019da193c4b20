import type { Store } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { isFormer } from '../../base/shared/brand';
import { PermanentError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import { withoutErased } from '../../site/people/core/erasure';
import { ERASED, erasedIn } from '../../site/people/erased';
import { isFileReplaced } from '../../site/subjects/core/changes';
import { currentContent, isOutdatedByEdits } from '../core/approval';
import { isDirect } from '../core/direct';
import type { SubjectReading } from '../core/fresh';
import type { Approval } from '../core/model';
import { renewsEdits } from '../core/turns/edit-renewal';
import { editorsOf } from '../core/turns/edit-state';
import { authorsKnownTo, MAX_EDITORS } from '../core/turns/editors';
import type { Definitions } from '../definition/definitions';
import type { ApproverLookup } from './approver-lookup';

/**
 * After an approved page is edited, its editors may have to request a new approval, or be excluded from deciding on it.
 * This file reads who they are, and what the definition now says about edits.
 */

export type EditorDeps = {
  store: Pick<Store, 'getMany'>;
  confluence: Pick<Confluence, 'fetchPageVersions' | 'fetchLicense'>;
  definitions: Pick<Definitions, 'load'>;
  approverLookup: Pick<ApproverLookup, 'isGone'>;
};

const MAX_CONCURRENT = 4;

/**
 * Adds those facts to a reading. A "retired" approval needs none, because a newer one has replaced it. A "dormant" one,
 * whose subject or definition was archived or deleted, needs to know whether the definition is active.
 */
export async function addEditFacts(
  deps: EditorDeps,
  approval: Approval,
  reading: SubjectReading,
): Promise<SubjectReading> {
  if (approval.listing?.isRetired) return reading;
  if (approval.subject.kind === 'work-item')
    return approval.isDormant ? { ...reading, definition: await readDefinitionState(deps, approval) } : reading;
  const { state } = reading;
  const [owner] = state.owner === approval.pageOwner?.id ? [state.owner] : await maskErased(deps, [state.owner]);
  return { ...reading, state: { ...state, owner }, ...(await readEditFacts(deps, approval, reading)) };
}

/** Confluence goes on naming a person whom Baton has erased. */
const maskErased = async <T>({ store }: EditorDeps, people: readonly T[]): Promise<readonly T[]> =>
  withoutErased(people, erasedIn(people, await store.getMany([ERASED.ref])));

/**
 * Reads nothing if the approval ignores edits, unless it is itself a request to approve an edit (`afterEdit`). `edited`
 * holds the edits that Baton has already seen since the page was approved.
 */
async function readEditFacts(
  deps: EditorDeps,
  approval: Approval,
  reading: SubjectReading,
): Promise<Pick<SubjectReading, 'authors' | 'definition'>> {
  const { terms, edited, isDormant } = approval;
  if (terms.changes.onChange === 'ignore' && approval.afterEdit === undefined) return {};
  const isIgnoredEdit = reading.isMinor && !isFileReplaced(approval.basis, reading.content);
  const isNewText = reading.content.digest !== currentContent(approval).digest && !isIgnoredEdit;
  const isNotFinal = approval.status === 'pending' || !approval.settled;
  const isEdited = approval.status === 'approved' && (isNewText || edited !== undefined);
  return {
    authors: isNotFinal || isEdited ? await readAuthors(deps, approval, reading) : undefined,
    definition: isEdited || isDormant ? await readDefinitionState(deps, approval) : undefined,
  };
}

/** 'renews' means that the definition is active, and also starts a new approval by itself after an edit. */
export async function readDefinitionState(
  { definitions }: Pick<EditorDeps, 'definitions'>,
  approval: Approval,
): Promise<SubjectReading['definition']> {
  if (isDirect(approval.definition)) return 'active';
  const definition = await definitions.load(approval.definition.id);
  if (definition === undefined) return 'archived';
  return renewsEdits(definition) ? 'renews' : 'active';
}

/** The authors of the page versions that are new to the approval, in the order of their last edit. */
async function readAuthors(
  deps: EditorDeps,
  approval: Approval,
  { state, content }: SubjectReading,
): Promise<SubjectReading['authors']> {
  const knownVersion = authorsKnownTo(approval);
  const latestVersion = state.content.version ?? 0;
  // New content under a lower number means that a version was deleted, and Confluence has renumbered the rest.
  const isRenumbered = latestVersion < knownVersion && content.digest !== currentContent(approval).digest;
  if (latestVersion <= knownVersion && !isRenumbered) return undefined;
  const lastEditor = [state.involved['last-editor']].filter((id) => id !== undefined);
  // Reading all authors costs a REST point. It is spent only if edits outdate this approval, so that editors have to
  // act, or outdate the page's last one (`approvedBefore`), so that they may be excluded from deciding.
  const needsAllAuthors =
    approval.status === 'approved' ? isOutdatedByEdits(approval) : approval.approvedBefore !== undefined;
  if (!needsAllAuthors)
    return {
      people: (await maskErased(deps, lastEditor)).map((id) => ({ id })),
      isComplete: latestVersion === knownVersion + 1,
    };

  const skipped = await readSkippedVersions(deps, state.subject.id, { knownVersion, latestVersion });
  const authors = await maskErased(deps, [...skipped.flatMap(({ author }) => author ?? []), ...lastEditor]);
  const distinct = authors.filter((id, index) => authors.lastIndexOf(id) === index);
  const people = await inParallel(MAX_CONCURRENT, distinct, async (id) => {
    const editor = editorsOf(approval).find((each) => each.id === id);
    return { id, isMember: editor?.isMember ?? ((await isMember(deps, id)) || undefined) };
  });
  return { people, isComplete: skipped.length === latestVersion - knownVersion - 1 };
}

/** The versions between the two, oldest first. Some may be missing. */
async function readSkippedVersions(
  { confluence }: EditorDeps,
  pageId: string,
  { knownVersion, latestVersion }: Record<'knownVersion' | 'latestVersion', number>,
) {
  const count = Math.min(latestVersion - knownVersion - 1, MAX_EDITORS);
  if (count <= 0) return [];
  // Ask for two more: the answer starts with the latest version, and perhaps with one that has come since.
  const versions = (await confluence.fetchPageVersions(pageId, count + 2).catch(ignoreRefusal)) ?? [];
  return versions
    .filter(({ number }) => number > knownVersion && number < latestVersion)
    .slice(0, count)
    .toReversed();
}

/** Whether the account is an active, licensed person. Apps and guests can't use Baton to respond to an approver. */
export const isMember = async (
  { confluence, approverLookup }: EditorDeps,
  id: AccountId,
  maxAgeMs?: number,
): Promise<boolean> =>
  !isFormer(id) &&
  !(await approverLookup.isGone(id, maxAgeMs)) &&
  (await confluence.fetchLicense(id).catch(ignoreRefusal)) === 'member';

export function ignoreRefusal(error: unknown): undefined {
  if (!(error instanceof PermanentError)) throw error;
}
