import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { type KeptTaskPorts, queueKeptTask } from '../../base/runtime/background/kept-tasks';
import { type Answer, answered, type Fault, refused, refusedFor } from '../../base/shared/answer';
import type { Administrator } from '../../base/shared/brand';
import { type AccountId, type DefinitionId, toDefinitionId } from '../../base/shared/brand';
import { SKIP_CACHE } from '../../base/shared/durations';
import { unlessRefused } from '../../base/shared/errors';
import { CONNECT_CONFLUENCE } from '../../base/shared/known-states';
import { alongside } from '../../base/shared/parallel';
import { err, ok, type Result } from '../../base/shared/result';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import { requestId } from '../../features/call';
import { refuseOlderVersion } from '../../site/people/newer-version';
import type { Profiles } from '../../site/people/profiles';
import { SUBJECT_KINDS, type SubjectKey, type SubjectState } from '../../site/subjects/core/model';
import { namedListValuesIn } from '../../site/subjects/core/naming';
import type { Subjects } from '../../site/subjects/subjects';
import type { Definition, DefinitionDraft } from '../core/definition';
import { mapDefinitionIds } from '../core/definition-ids';
import { isSameSpace, nameInSpace, type OwningSpace, spaceText, subjectKindOf } from '../core/owning-space';
import { checkNewToldPeople } from '../definition/check/told-people';
import type { StoredDefinition } from '../definition/definition-codec';
import type { Definitions, SaveRefusal } from '../definition/definitions';
import { checkInSpace, type SpaceAdmin, type SpaceRuleDeps } from '../definition/space/rules';
import type { Spaces } from '../definition/space/spaces';
import { hasSameContent } from '../definition/versions';
import type { DryRunner } from '../process/dry-run';
import { archivedTask } from '../store/tasks';
import { toDefinitionRow, toDefinitionView } from '../views/definition-view';
import type { PreviewDelivery } from '../views/delivery-preview';
import { buildDryRunView } from '../views/dry-run-view';
import type { DefinitionRow, DefinitionView, DraftCheck, DryRunView } from '../views/editor-contract';
import { accountId as accountInput, definitionId } from '../views/inputs';
import { NO_DEFINITION, NO_SUCH_SUBJECT } from '../views/words';
import { checkApproverFields, faultsThatStopImport } from './approver-fields';
import { createDeliveryCheck, type DeliveryCheckDeps } from './delivery-check';
import { createDraftFieldCheck, type DraftFieldDeps, valueFaultsOf } from './draft-fields';
import { type FileImportDeps, importFile } from './files/import-file';
import { type CheckedDraft, isFile, readDraft, undefinedIfUnanswered } from './read-draft';
import { findRequesterAmong, likelyRequestersOf } from './trial/trial-requester';
import { tryWrites } from './trial/try-writes';

/**
 * What the editor of definitions does: save, check, archive or restore, and try a draft on a subject. Jira's settings
 * and a space's settings share these operations. The caller has verified the author's role, and this file keeps a
 * space's admin within that space and its rules.
 */

export type EditingDeps = DeliveryCheckDeps &
  FileImportDeps &
  KeptTaskPorts &
  DraftFieldDeps &
  SpaceRuleDeps & {
    definitions: Pick<Definitions, 'list' | 'find' | 'save' | 'archive' | 'restore' | 'isNameTaken' | 'refreshValues'>;
    spaces: Pick<Spaces, 'fetchById' | 'fetchByKey'>;
    profiles: Pick<Profiles, 'fetchActiveStatus' | 'fetchByIds'>;
    subjects: Pick<Subjects, 'readIfVisible' | 'diagnose'>;
    confluence: Pick<Confluence, 'isConnected'>;
    dryRun: DryRunner;
    previewDelivery: PreviewDelivery;
  };

/**
 * Either a Jira admin in Jira's settings, who can access every definition, or the admin of one space if `admin` is set.
 */
export type Author = Administrator & { readonly admin?: SpaceAdmin };

/** Either the form's values or the text of an exported file. */
const draftInput = z.unknown().check(z.refine((value) => value !== undefined, 'must be a definition'));

const targetShape = {
  id: z.optional(definitionId),
  /** Lets a Jira admin create a definition in a space. It is ignored in every other case. */
  space: z.optional(z.object({ product: z.enum(['jira', 'confluence']), key: z.string().check(z.maxLength(255)) })),
};

export const listInput = z.object({ archived: z.optional(z.boolean()) });
export const idInput = z.object({ id: definitionId });
export const saveInput = z.object({
  ...targetShape,
  version: z.optional(z.number()),
  /** All saves without an `id` that share this are saves of one new definition. */
  requestId: z.optional(requestId),
  /** Whether the author accepts that everyone in the draft's channels can read titles there. Only a Jira admin can. */
  confirmsChannels: z._default(z.boolean(), true),
  isImport: z.optional(z.boolean()),
  definition: draftInput,
});
export const checkInput = z.object({ ...targetShape, isImport: z.optional(z.boolean()), definition: draftInput });
export const archiveInput = z.object({ id: definitionId, archived: z.boolean() });
export const dryRunInput = z.object({
  ...targetShape,
  definition: draftInput,
  subject: z.object({
    kind: z.enum(SUBJECT_KINDS),
    id: z
      .string()
      .check(z.trim(), z.regex(/^[A-Za-z0-9_-]{1,100}$/, 'must be the key of a work item or the id of a page')),
  }),
  /** Defaults to the work item's reporter or the page's owner, or else to the author. */
  requester: z.optional(accountInput),
});

type SaveInput = z.output<typeof saveInput>;
type UnsavedDraft = Omit<DefinitionDraft, 'id'>;
type Refusal = Extract<Answer<never>, { ok: false }>;
/**
 * The space that a draft belongs to (none for the site), the definition that it would replace, and the author's rights
 * if they act as that space's admin.
 */
type Target = { readonly space?: OwningSpace; readonly stored?: Definition; readonly admin?: SpaceAdmin };

/** All active definitions of a site are listed in one row, which a single space must not be able to fill. */
const MAX_IN_SPACE = 30;

const isFromFile = ({ isImport, definition }: z.output<typeof checkInput>): boolean =>
  isImport === true || isFile(definition);

const mayConfirmChannels = ({ confirmsChannels }: SaveInput, { admin }: Target): boolean =>
  confirmsChannels && admin === undefined;

const asSaved = (definition: Definition): Answer<DefinitionView> =>
  answered(toDefinitionView({ definition, state: 'active' }));

export type Editing = ReturnType<typeof createEditing>;

export function createEditing(deps: EditingDeps) {
  const { definitions, deliveryTargets, spaces, profiles, subjects, dryRun } = deps;
  const { checkFields, inspectFields, inspectValues, resolveAndReview, confirmMatches } = createDraftFieldCheck(deps);
  const {
    inspect,
    inspectConfirmed,
    inspectAndJoin,
    confirm: confirmChannels,
  } = createDeliveryCheck({ deliveryTargets });

  /** Only the import of a setup passes `newId`. It isn't part of the input, so that no page can choose an ID. */
  async function save(input: SaveInput, author: Author, newId?: DefinitionId): Promise<Answer<DefinitionView>> {
    if (input.id !== undefined || input.requestId === undefined) return saveDraft(input, author, { newId });
    return createOnce(input, author, idForRequest(input.requestId, author));
  }

  /** A repeat, as after a lost answer, saves over the first version. The author may have edited the draft meanwhile. */
  async function createOnce(input: SaveInput, author: Author, id: DefinitionId): Promise<Answer<DefinitionView>> {
    const saveOver = (earlier: Definition): Promise<Answer<DefinitionView>> =>
      saveDraft({ ...input, id, version: input.version ?? FIRST_VERSION }, author, { earlier });
    const before = await definitions.find(id);
    if (before?.state === 'active') return saveOver(before.definition);
    const created = await saveDraft(input, author, { newId: id });
    if (created.ok) return created;
    // The other half of a double click may have come first.
    const meanwhile = await definitions.find(id);
    return meanwhile?.state === 'active' ? saveOver(meanwhile.definition) : created;
  }

  async function saveDraft(
    input: SaveInput,
    author: Author,
    { newId, earlier }: { newId?: DefinitionId; earlier?: Definition },
  ): Promise<Answer<DefinitionView>> {
    const found = await resolveTarget(input, author);
    if (!found.ok) return found.error;
    const target = found.value;
    const confirmsChannels = mayConfirmChannels(input, target);
    const draft = await prepareToSave(input, target, confirmsChannels);
    if (!draft.ok) return draft.error;
    const reviewed = await resolveAndReview(draft.value, target);
    const faults = valueFaultsOf(reviewed, isFromFile(input));
    if (faults.length > 0) return refusedFor(faults);
    const resolved = { ...reviewed.draft, id: input.id };
    if (hasSameContent(resolved, earlier)) return asSaved(earlier);
    if (confirmsChannels) await confirmChannels(draft.value, author.accountId);
    const options = { space: target.space, owner: await resolveOwner(target, author), newId };
    const saved = await definitions.save(resolved, author.accountId, input.version, options);
    return saved.ok ? asSaved(saved.value) : describeSaveRefusal(saved.error, resolved.name, target, author.accountId);
  }

  async function check(input: z.output<typeof checkInput>, author: Author): Promise<Answer<DraftCheck>> {
    const found = await resolveTarget(input, author);
    if (!found.ok) return found.error;
    const target = found.value;
    const file = await importFile(deps, input.definition, target);
    const draft = await undefinedIfUnanswered(() => parseAndCheck(file?.form ?? input.definition, target, inspect));
    if (draft === undefined) return refuseAsUnreachable(target);
    if (!draft.ok) return answered({ faults: draft.error, file });
    const nameFaults = target.space === undefined ? [] : await checkName(draft.value, target);
    const { faults, warnings } = await inspectFields(draft.value, target, input.isImport);
    const values = await inspectValues(draft.value, target, isFromFile(input));
    const allWarnings = [...(warnings ?? []), ...(values.warnings ?? [])];
    return answered({
      faults: [...nameFaults, ...faults, ...values.faults, ...(await checkPeople(draft.value, target))],
      warnings: allWarnings.length === 0 ? undefined : allWarnings,
      file,
    });
  }

  async function archiveOrRestore(
    { id, archived }: z.output<typeof archiveInput>,
    author: Author,
  ): Promise<Answer<DefinitionRow>> {
    const found = await find(id, author);
    if (found === undefined) return GONE;
    const answer = await (archived ? archive(id, author) : restore(found, author));
    // This task updates the definition's approvals: see `archived-definition.ts`.
    if (answer.ok)
      await queueKeptTask(
        deps,
        archivedTask.of({ type: 'definition-archived', definition: id, stage: 0, changedAt: deps.clock.now() }),
      );
    return answer;
  }

  async function tryOnSubject(input: z.output<typeof dryRunInput>, author: Author): Promise<Answer<DryRunView>> {
    const found = await resolveTarget(input, author);
    if (!found.ok) return found.error;
    const target = found.value;
    const { space } = target;
    const draft = await parseAndCheck(input.definition, target, skipChannelCheck);
    if (!draft.ok) return refusedFor(draft.error);
    const state = await readSubject(input.subject, space, author);
    if (!state.ok) return refused(state.error, 'subject.id');
    const candidates = input.requester ? [input.requester] : [...likelyRequestersOf(state.value), author.accountId];
    const [requester, owner, reviewed] = await Promise.all([
      findRequesterAmong(deps, candidates, draft.value.terms),
      resolveOwner(target, author),
      resolveAndReview(draft.value, target),
    ]);
    if (requester === undefined) return CANNOT_REQUEST;

    await confirmMatches(reviewed.draft, target, state.value);
    // With its own ID, a saved definition finds its earlier requests, which can keep its rule off.
    const unsaved = { ...reviewed.draft, ...UNSAVED, id: target.stored?.id ?? UNSAVED.id, owner, space };
    const { subject } = state.value;
    const tryingWrites = tryWrites(deps, unsaved.terms, state.value);
    const run = await alongside(dryRun(unsaved, state.value, requester, {}, SKIP_CACHE), tryingWrites);
    return answered({ ...(await buildDryRunView(run, subject, deps)), requester, writes: await tryingWrites });
  }

  /** A space admin can find only that space's definitions. */
  async function find(id: DefinitionId, { admin }: Author): Promise<StoredDefinition | undefined> {
    const found = await definitions.find(id);
    return admin === undefined || isSameSpace(found?.definition.space, admin.space) ? found : undefined;
  }

  async function resolveTarget(input: z.output<typeof checkInput>, author: Author): Promise<Result<Target, Refusal>> {
    const { admin } = author;
    const stored = input.id && (await find(input.id, author))?.definition;
    if (input.id !== undefined && stored === undefined) return err(GONE);
    if (admin !== undefined) return ok({ space: admin.space, stored, admin });
    if (stored === undefined) return resolveNewTarget(input.space);
    if (stored.space === undefined) return ok({ stored, space: undefined });
    const currentSpace = await spaces.fetchById(stored.space);
    return ok({ stored, space: currentSpace ?? stored.space });
  }

  async function resolveNewTarget(wanted: z.output<typeof targetShape.space>): Promise<Result<Target, Refusal>> {
    if (wanted === undefined) return ok({});
    const space = await spaces.fetchByKey(wanted);
    return space ? ok({ space }) : err(refused(`Baton can’t find the ${spaceText(wanted)}.`, 'space'));
  }

  /**
   * The space's rules are checked first, so that Slack is never asked about a channel that the space admin may not use.
   */
  const parseAndCheck = async (
    formOrFile: unknown,
    target: Target,
    checkChannels: (draft: UnsavedDraft) => Promise<CheckedDraft>,
  ): Promise<CheckedDraft> =>
    readDraft((await importFile(deps, formOrFile, target))?.form ?? formOrFile, target.space, async (draft) => {
      const faults = target.space ? await checkInSpace(deps, draft, { ...target, space: target.space }) : [];
      return faults.length === 0 ? checkChannels(draft) : err(faults);
    });

  /** An outage blocks no save, because each person's access is checked before they are told. */
  const checkPeople = async ({ terms }: UnsavedDraft, { stored }: Target): Promise<readonly Fault[]> =>
    (await undefinedIfUnanswered(() => checkNewToldPeople(profiles, terms, stored?.terms))) ?? [];

  /** Like `find`, but a value that was renamed in Jira has its new name, unless Jira doesn't respond. */
  async function open(id: DefinitionId, author: Author): Promise<StoredDefinition | undefined> {
    const found = await find(id, author);
    if (found?.state !== 'active' || namedListValuesIn(found.definition, mapDefinitionIds).length === 0) return found;
    const refreshed = await undefinedIfUnanswered(() => definitions.refreshValues(id));
    return refreshed?.ok ? { ...found, definition: refreshed.value } : found;
  }

  async function describeTakenName(name: string, { space, stored }: Target): Promise<Fault> {
    const proposed = space && nameInSpace(name, space);
    const isFree = proposed && !(await definitions.isNameTaken({ id: stored?.id, name: proposed, space }));
    const hint = isFree ? `. Try “${proposed}”` : '';
    return {
      field: 'name',
      problem: `must be unique: another definition has this name, or one that looks the same${hint}`,
    };
  }

  const checkName = async ({ name }: UnsavedDraft, target: Target): Promise<readonly Fault[]> =>
    (await definitions.isNameTaken({ id: target.stored?.id, name, space: target.space }))
      ? [await describeTakenName(name, target)]
      : [];

  const isFull = async (space: OwningSpace | undefined): Promise<boolean> =>
    space !== undefined &&
    (await definitions.list()).filter((definition) => isSameSpace(definition.space, space)).length >= MAX_IN_SPACE;

  /**
   * The author normally becomes the owner. But a space's definition acts with its owner's access, so an edit in Jira's
   * settings keeps an active owner. Otherwise the definition would gain a Jira admin's access, or stop working in a
   * space that this admin can't open.
   */
  async function resolveOwner({ space, stored, admin }: Target, { accountId }: Author): Promise<AccountId> {
    const isJiraAdminEditingInSpace = space !== undefined && stored !== undefined && admin === undefined;
    if (!isJiraAdminEditingInSpace) return accountId;
    const activeById = await unlessRefused(profiles.fetchActiveStatus([stored.owner], SKIP_CACHE));
    const isOwnerGone = activeById !== undefined && !activeById.get(stored.owner);
    return isOwnerGone ? accountId : stored.owner;
  }

  async function describeSaveRefusal(
    refusal: SaveRefusal,
    name: string,
    target: Target,
    viewer: AccountId,
  ): Promise<Refusal> {
    switch (refusal.type) {
      case 'gone':
        return GONE;
      case 'changed':
        return refuseOlderVersion(profiles, { ...refusal, field: 'version', viewer });
      case 'name-taken':
        return refusedFor([await describeTakenName(name, target)]);
      case 'faults':
        return refusedFor(refusal.faults);
    }
  }

  /** Runs the checks of a save, and joins the draft's public channels. Returns the draft to store. */
  async function prepareToSave(
    { definition: formOrFile, isImport }: SaveInput,
    target: Target,
    confirmsChannels: boolean,
  ): Promise<Result<UnsavedDraft, Refusal>> {
    const draft = await undefinedIfUnanswered(async () => {
      const inspected = await parseAndCheck(formOrFile, target, confirmsChannels ? inspect : inspectConfirmed);
      return inspected.ok ? inspectAndJoin(inspected.value) : inspected;
    });
    if (draft === undefined) return err(refuseAsUnreachable(target));
    if (!draft.ok) return err(refusedFor(draft.error));
    const approverFaults = await checkApproverFields(deps.jira, draft.value);
    const fieldFaults = isFromFile({ isImport, definition: formOrFile })
      ? faultsThatStopImport(approverFaults)
      : [...(await checkFields(draft.value, target)), ...approverFaults];
    const faults = [
      ...(await checkName(draft.value, target)),
      ...fieldFaults,
      ...(await checkPeople(draft.value, target)),
    ];
    if (faults.length > 0) return err(refusedFor(faults));
    const isNew = target.stored === undefined;
    if (isNew && (await isFull(target.space))) return err(SPACE_FULL);
    return ok(draft.value);
  }

  /** A space admin who restores a definition becomes its owner, so the same checks apply as when saving. */
  async function checkRestore(stored: Definition, admin: SpaceAdmin): Promise<Refusal | undefined> {
    const faults = await checkInSpace(deps, stored, { space: admin.space, admin, stored });
    if (faults.length > 0) return refused(`${refusedFor(faults).error} ${DUPLICATE}`);
    return (await isFull(admin.space)) ? SPACE_FULL : undefined;
  }

  async function archive(id: Definition['id'], { accountId }: Author): Promise<Answer<DefinitionRow>> {
    const result = await definitions.archive(id, accountId);
    return result.ok ? answered(toDefinitionRow({ definition: result.value, state: 'archived' })) : GONE;
  }

  async function restore(found: StoredDefinition, { accountId, admin }: Author): Promise<Answer<DefinitionRow>> {
    const { definition: stored, state } = found;
    const refusal = admin && state === 'archived' ? await checkRestore(stored, admin) : undefined;
    if (refusal !== undefined) return refusal;
    const newOwner = admin === undefined ? undefined : accountId;
    const result = await definitions.restore(stored.id, accountId, newOwner);
    if (result.ok) return answered(toDefinitionRow({ definition: result.value, state: 'active' }));
    return result.error.type === 'name-taken' ? NAME_REUSED : GONE;
  }

  /** Reads as the author, and never in the other product. Fails with a message. */
  async function readSubject(
    wanted: SubjectKey,
    space: OwningSpace | undefined,
    { siteUrl }: Author,
  ): Promise<Result<SubjectState, string>> {
    if (space !== undefined && wanted.kind !== subjectKindOf(space)) return err(OTHER_PRODUCT[space.product]);
    const state = await subjects.readIfVisible(wanted, siteUrl);
    if (state !== undefined) return ok(state);
    const isReachable = wanted.kind === 'work-item' || (await deps.confluence.isConnected());
    return err(isReachable ? NO_SUCH_SUBJECT[wanted.kind] : CONNECT_CONFLUENCE);
  }

  return { find, open, save, check, archive: archiveOrRestore, dryRun: tryOnSubject };
}

/** Includes the author and their space, so that a request ID can't lead to anyone else's definition. */
function idForRequest(request: string, { accountId, admin }: Author): DefinitionId {
  const digest = createHash('sha256').update(JSON.stringify([accountId, admin?.space.id, request]));
  return toDefinitionId(`def-${digest.digest('hex').slice(0, 20)}`);
}

const skipChannelCheck = async (draft: UnsavedDraft): Promise<CheckedDraft> => ok(draft);

const FIRST_VERSION = 1;
const UNSAVED = { id: toDefinitionId('unsaved'), version: 0 };
export const GONE = refused(NO_DEFINITION, 'id');
const CANNOT_REQUEST = refused(
  'This person can’t request approvals. Choose an active member of the site.',
  'requester',
);
const DUPLICATE = 'To change this definition, select Duplicate.';
const NAME_REUSED = refused('Another definition has this name now. Rename that one, or duplicate this one.');
const SPACE_FULL = refused(`A space can have ${MAX_IN_SPACE} definitions. Archive one first.`);
const OTHER_PRODUCT = {
  jira: 'Enter the key of a work item in this space.',
  confluence: 'Enter the link to a page in this space.',
};

/** The checks for a Jira space also call Jira. */
const refuseAsUnreachable = ({ space }: Target): Refusal =>
  refused(
    `Baton can’t reach ${space?.product === 'jira' ? 'Jira or Slack to check the definition' : 'Slack to check the channel'}, so nothing was saved. Try again in a minute.`,
  );
