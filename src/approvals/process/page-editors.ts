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

export type EditorDeps = {
  store: Pick<Store, 'getMany'>;
  confluence: Pick<Confluence, 'fetchPageVersions' | 'fetchLicense'>;
  definitions: Pick<Definitions, 'load'>;
  approverLookup: Pick<ApproverLookup, 'isGone'>;
};

const MAX_CONCURRENT = 4;

/** Reads who has edited a page, and whether its definition sends it back to the approvers. */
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

async function readEditFacts(
  deps: EditorDeps,
  approval: Approval,
  reading: SubjectReading,
): Promise<Pick<SubjectReading, 'authors' | 'definition'>> {
  const { terms, edited, isDormant } = approval;
  if (terms.changes.onChange === 'ignore' && approval.afterEdit === undefined) return {};
  const isIgnored = reading.isMinor && !isFileReplaced(approval.basis, reading.content);
  const isNewText = reading.content.digest !== currentContent(approval).digest && !isIgnored;
  const mayBeOpen = approval.status === 'pending' || !approval.settled;
  const isEdited = approval.status === 'approved' && (isNewText || edited !== undefined);
  return {
    authors: mayBeOpen || isEdited ? await readAuthors(deps, approval, reading) : undefined,
    definition: isEdited || isDormant ? await readDefinitionState(deps, approval) : undefined,
  };
}

export async function readDefinitionState(
  { definitions }: Pick<EditorDeps, 'definitions'>,
  approval: Approval,
): Promise<SubjectReading['definition']> {
  if (isDirect(approval.definition)) return 'active';
  const definition = await definitions.load(approval.definition.id);
  if (definition === undefined) return 'archived';
  return renewsEdits(definition) ? 'renews' : 'active';
}

async function readAuthors(
  deps: EditorDeps,
  approval: Approval,
  { state, content }: SubjectReading,
): Promise<SubjectReading['authors']> {
  const [known, latest = 0] = [authorsKnownTo(approval), state.content.version];
  // An older record can miss that a version was deleted, and then can't tell which versions are new.
  const isRenumbered = latest < known && content.digest !== currentContent(approval).digest;
  if (latest <= known && !isRenumbered) return undefined;
  const last = [state.involved['last-editor']].filter((id) => id !== undefined);
  // Unless editors get a turn or are excluded, they are only named, which isn't worth a REST point.
  const matters = approval.status === 'approved' ? isOutdatedByEdits(approval) : approval.approvedBefore !== undefined;
  if (!matters)
    return { people: (await maskErased(deps, last)).map((id) => ({ id })), isComplete: latest === known + 1 };

  const skipped = await readSkippedVersions(deps, state.subject.id, { known, latest });
  const all = await maskErased(deps, [...skipped.flatMap(({ author }) => author ?? []), ...last]);
  const distinct = all.filter((id, index) => all.lastIndexOf(id) === index);
  const people = await inParallel(MAX_CONCURRENT, distinct, async (id) => {
    const editor = editorsOf(approval).find((each) => each.id === id);
    return { id, isMember: editor?.isMember ?? ((await isMember(deps, id)) || undefined) };
  });
  return { people, isComplete: skipped.length === latest - known - 1 };
}

/** The versions between the two, oldest first. Some may be missing. */
async function readSkippedVersions(
  { confluence }: EditorDeps,
  pageId: string,
  { known, latest }: Record<'known' | 'latest', number>,
) {
  const count = Math.min(latest - known - 1, MAX_EDITORS);
  if (count <= 0) return [];
  // The answer starts with the latest version, or with one that has come since.
  const versions = (await confluence.fetchPageVersions(pageId, count + 2).catch(ignoreRefusal)) ?? [];
  return versions
    .filter(({ number }) => number > known && number < latest)
    .slice(0, count)
    .toReversed();
}

/** An app can't respond to an approver, and neither can a guest, who has no access to Baton. */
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
