import * as z from 'zod/mini';
import type { Clock, TaskQueue } from '../../base/ports';
import { type Answer, answered, type Fault, refused, refusedFor } from '../../base/shared/answer';
import type { Administrator } from '../../base/shared/brand';
import { type AccountId, type DefinitionId, toDefinitionId } from '../../base/shared/brand';
import { CONNECT_CONFLUENCE } from '../../base/shared/known-states';
import { nameKey } from '../../base/shared/names';
import { err, ok, type Result } from '../../base/shared/result';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import { refuseOlderVersion } from '../../site/people/newer-version';
import type { Profiles } from '../../site/people/profiles';
import type { Vocabulary } from '../../site/subjects/conditions/vocabulary';
import { SUBJECT_KINDS, type SubjectKey, type SubjectState } from '../../site/subjects/core/model';
import { problemText, withoutRepeats } from '../../site/subjects/fields/check-fields';
import type { FieldList } from '../../site/subjects/fields/field-list';
import { findFieldProblems, findNewFieldFaults } from '../../site/subjects/fields/field-problems';
import type { Subjects } from '../../site/subjects/subjects';
import type { Definition, DefinitionDraft } from '../core/definition';
import { mapDefinitionIds } from '../core/definition-ids';
import { isSameSpace, nameInSpace, type OwningSpace, spaceText, subjectKindOf } from '../core/owning-space';
import { renewalWarnings } from '../definition/check/renewal';
import { exportDefinition, type StoredDefinition } from '../definition/definition-codec';
import type { Definitions, SaveRefusal } from '../definition/definitions';
import { checkInSpace, type SpaceAdmin, type SpaceRuleDeps } from '../definition/space/rules';
import { type Spaces, unlessRefused } from '../definition/space/spaces';
import { fieldUsageOf } from '../definition/used-fields';
import type { DryRunner } from '../process/dry-run';
import { archivedTask } from '../store/tasks';
import { toDefinitionRow, toDefinitionView } from '../views/definition-view';
import type { PreviewDelivery } from '../views/delivery-preview';
import { buildDryRunView } from '../views/dry-run-view';
import type { DefinitionRow, DefinitionView, DraftCheck, DryRunView } from '../views/editor-contract';
import { definitionId } from '../views/inputs';
import { NO_DEFINITION, NO_SUCH_SUBJECT } from '../views/words';
import { approverWarnings, HOLDS_NO_APPROVERS, readApproverFields } from './approver-fields';
import { createDeliveryCheck, type DeliveryCheckDeps } from './delivery-check';
import { type CheckedDraft, readDraft, undefinedIfUnanswered } from './read-draft';

export type EditingDeps = DeliveryCheckDeps &
  SpaceRuleDeps & {
    definitions: Pick<Definitions, 'list' | 'find' | 'save' | 'archive' | 'restore' | 'isNameTaken'>;
    spaces: Pick<Spaces, 'fetchById' | 'fetchByKey'>;
    profiles: Pick<Profiles, 'fetchActiveStatus' | 'fetchByIds'>;
    subjects: Pick<Subjects, 'readIfVisible'>;
    confluence: Pick<Confluence, 'isConnected'>;
    vocabulary: Pick<Vocabulary, 'resolveDraft' | 'resolveDraftSpaces'>;
    queue: Pick<TaskQueue, 'push'>;
    clock: Clock;
    fieldList: FieldList;
    dryRun: DryRunner;
    previewDelivery: PreviewDelivery;
  };

/**
 * Either a Jira admin in Jira's settings, who can access every definition, or the admin of one space if `admin` is set.
 */
export type Author = Administrator & { readonly admin?: SpaceAdmin };

/** Either the form's values or the text of an exported file. */
const draftInput = z.unknown().check(z.refine((value) => value !== undefined, 'must be a definition'));

const target = {
  id: z.optional(definitionId),
  /** Lets a Jira admin create a definition in a space. It is ignored in every other case. */
  space: z.optional(z.object({ product: z.enum(['jira', 'confluence']), key: z.string().check(z.maxLength(255)) })),
};

export const listInput = z.object({ archived: z.optional(z.boolean()) });
export const idInput = z.object({ id: definitionId });
export const saveInput = z.object({
  ...target,
  version: z.optional(z.number()),
  confirmsChannels: z._default(z.boolean(), true),
  isImport: z.optional(z.boolean()),
  definition: draftInput,
});
export const checkInput = z.object({ ...target, isImport: z.optional(z.boolean()), definition: draftInput });
export const archiveInput = z.object({ id: definitionId, archived: z.boolean() });
export const dryRunInput = z.object({
  ...target,
  definition: draftInput,
  subject: z.object({
    kind: z.enum(SUBJECT_KINDS),
    id: z
      .string()
      .check(z.trim(), z.regex(/^[A-Za-z0-9_-]{1,100}$/, 'must be the key of a work item or the id of a page')),
  }),
});

type UnsavedDraft = Omit<DefinitionDraft, 'id'>;
type Refusal = Extract<Answer<never>, { ok: false }>;
/** Where a draft belongs, and the definition that it would replace. */
type Target = { readonly space?: OwningSpace; readonly stored?: Definition; readonly admin?: SpaceAdmin };

/** All active definitions of a site are listed in one row, which a single space must not be able to fill. */
const MAX_IN_SPACE = 30;

/** The editor's operations, for Jira's settings and for the settings of a space. */
export function createEditing(deps: EditingDeps) {
  const { definitions, deliveryTargets, spaces, profiles, subjects, vocabulary, dryRun, previewDelivery } = deps;
  const { inspect, inspectConfirmed, enter, confirm } = createDeliveryCheck({ deliveryTargets });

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
    return ok({ stored, space: stored.space && ((await spaces.fetchById(stored.space)) ?? stored.space) });
  }

  async function resolveNewTarget(wanted: z.output<typeof target.space>): Promise<Result<Target, Refusal>> {
    if (wanted === undefined) return ok({});
    const space = await spaces.fetchByKey(wanted);
    return space ? ok({ space }) : err(refused(`Baton can’t find the ${spaceText(wanted)}.`, 'space'));
  }

  /**
   * The space's rules are checked first, so that Slack is never asked about a channel that the space admin may not use.
   */
  const read = (
    written: unknown,
    where: Target,
    next: (draft: UnsavedDraft) => Promise<CheckedDraft>,
  ): Promise<CheckedDraft> =>
    readDraft(written, where.space, async (draft) => {
      const faults = where.space ? await checkInSpace(deps, draft, { ...where, space: where.space }) : [];
      return faults.length === 0 ? next(draft) : err(faults);
    });

  const checkFields = (draft: UnsavedDraft, { stored }: Target): Promise<readonly Fault[]> =>
    findNewFieldFaults(deps.fieldList, fieldUsageOf(draft), async () => stored && fieldUsageOf(stored));

  /** An import only warns about its fields. */
  async function inspectFields(draft: UnsavedDraft, where: Target, isImport = false): Promise<DraftCheck> {
    const asked = await readApproverFields(deps.jira, draft);
    const faults = isImport
      ? asked.faults.filter(({ problem }) => problem !== HOLDS_NO_APPROVERS)
      : [...asked.faults, ...(await checkFields(draft, where))];
    const problems = await findFieldProblems(deps.fieldList, fieldUsageOf(draft));
    const warnings = new Map([
      ...renewalWarnings(draft).map((text) => [text, 'renew'] as const),
      ...(isImport ? approverWarnings(draft, asked.faults) : []),
      ...withoutRepeats(problems)
        .filter(({ path }) => !faults.some(({ field }) => field === path))
        .map((each) => [problemText(each), each.id] as const),
    ]);
    return { faults, warnings: warnings.size === 0 ? undefined : [...warnings].map(([text, id]) => ({ id, text })) };
  }

  const resolveIds = async (draft: UnsavedDraft, { space, stored }: Target): Promise<UnsavedDraft> =>
    space?.product === 'confluence'
      ? vocabulary.resolveDraftSpaces(draft, mapDefinitionIds)
      : vocabulary.resolveDraft(draft, mapDefinitionIds, stored?.owner);

  async function describeTakenName(name: string, { space, stored }: Target): Promise<Fault> {
    const proposed = space && nameInSpace(name, space);
    const isFree = proposed && !(await definitions.isNameTaken({ id: stored?.id, name: proposed, space }));
    const hint = isFree ? `. Try “${proposed}”` : '';
    return {
      field: 'name',
      problem: `must be unique: another definition has this name, or one that looks the same${hint}`,
    };
  }

  const checkName = async ({ name }: UnsavedDraft, where: Target): Promise<readonly Fault[]> =>
    (await definitions.isNameTaken({ id: where.stored?.id, name, space: where.space }))
      ? [await describeTakenName(name, where)]
      : [];

  const isFull = async (space: OwningSpace | undefined): Promise<boolean> =>
    space !== undefined &&
    (await definitions.list()).filter((each) => isSameSpace(each.space, space)).length >= MAX_IN_SPACE;

  /**
   * A space's definition acts with its owner's access. Editing it in Jira's settings keeps an active owner, so that the
   * definition doesn't gain a Jira admin's access, or stop working in a space that this admin can't open.
   */
  async function resolveOwner({ space, stored, admin }: Target, { accountId }: Author): Promise<AccountId> {
    if (space === undefined || stored === undefined || admin !== undefined) return accountId;
    const active = await unlessRefused(profiles.fetchActiveStatus([stored.owner], 0));
    return active === undefined || active.get(stored.owner) ? stored.owner : accountId;
  }

  async function describeSaveRefusal(
    refusal: SaveRefusal,
    name: string,
    where: Target,
    viewer: AccountId,
  ): Promise<Refusal> {
    switch (refusal.type) {
      case 'gone':
        return GONE;
      case 'changed':
        return refuseOlderVersion(profiles, { ...refusal, field: 'version', viewer });
      case 'name-taken':
        return refusedFor([await describeTakenName(name, where)]);
      case 'faults':
        return refusedFor(refusal.faults);
    }
  }

  async function prepareToSave(
    { definition: written, isImport }: z.output<typeof saveInput>,
    where: Target,
    confirms: boolean,
  ): Promise<Result<UnsavedDraft, Refusal>> {
    const draft = await undefinedIfUnanswered(async () => {
      const inspected = await read(written, where, confirms ? inspect : inspectConfirmed);
      return inspected.ok ? enter(inspected.value) : inspected;
    });
    if (draft === undefined) return err(unanswered(where));
    if (!draft.ok) return err(refusedFor(draft.error));
    const asked = await readApproverFields(deps.jira, draft.value);
    // A text is an exported file. An import only warns about its fields.
    const isFile = isImport || typeof written === 'string';
    const unfit = isFile ? [] : [...(await checkFields(draft.value, where)), ...asked.faults];
    const faults = [...(await checkName(draft.value, where)), ...unfit];
    if (faults.length > 0) return err(refusedFor(faults));
    return where.stored === undefined && (await isFull(where.space)) ? err(FULL) : ok(asked.draft);
  }

  /** A space admin who restores a definition becomes its owner, so the same checks apply as when saving. */
  async function checkRestore(stored: Definition, admin: SpaceAdmin): Promise<Refusal | undefined> {
    const faults = await checkInSpace(deps, stored, { space: admin.space, admin, stored });
    if (faults.length > 0) return refused(`${refusedFor(faults).error} ${DUPLICATE}`);
    return (await isFull(admin.space)) ? FULL : undefined;
  }

  async function archive(id: Definition['id'], { accountId }: Author): Promise<Answer<DefinitionRow>> {
    const moved = await definitions.archive(id, accountId);
    return moved.ok ? answered(toDefinitionRow({ definition: moved.value, state: 'archived' })) : GONE;
  }

  async function restore(found: StoredDefinition, { accountId, admin }: Author): Promise<Answer<DefinitionRow>> {
    const { definition: stored, state } = found;
    const refusal = admin && state === 'archived' ? await checkRestore(stored, admin) : undefined;
    if (refusal !== undefined) return refusal;
    const moved = await definitions.restore(stored.id, accountId, admin && accountId);
    if (moved.ok) return answered(toDefinitionRow({ definition: moved.value, state: 'active' }));
    return moved.error.type === 'name-taken' ? NAME_REUSED : GONE;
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

  return {
    find,

    async save(input: z.output<typeof saveInput>, author: Author): Promise<Answer<DefinitionView>> {
      const found = await resolveTarget(input, author);
      if (!found.ok) return found.error;
      const where = found.value;
      const confirms = input.confirmsChannels && where.admin === undefined;
      const draft = await prepareToSave(input, where, confirms);
      if (!draft.ok) return draft.error;
      const resolved = { ...(await resolveIds(draft.value, where)), id: input.id };
      if (confirms) await confirm(draft.value, author.accountId);
      const ownership = { space: where.space, owner: await resolveOwner(where, author) };
      const saved = await definitions.save(resolved, author.accountId, input.version, ownership);
      return saved.ok
        ? answered(toDefinitionView({ definition: saved.value, state: 'active' }))
        : describeSaveRefusal(saved.error, resolved.name, where, author.accountId);
    },

    async check(input: z.output<typeof checkInput>, author: Author): Promise<Answer<DraftCheck>> {
      const found = await resolveTarget(input, author);
      if (!found.ok) return found.error;
      const where = found.value;
      const draft = await undefinedIfUnanswered(() => read(input.definition, where, inspect));
      if (draft === undefined) return unanswered(where);
      if (!draft.ok) return answered({ faults: draft.error });
      const taken = where.space === undefined ? [] : await checkName(draft.value, where);
      const { faults, warnings } = await inspectFields(draft.value, where, input.isImport);
      return answered({ faults: [...taken, ...faults], warnings });
    },

    async archive({ id, archived }: z.output<typeof archiveInput>, author: Author): Promise<Answer<DefinitionRow>> {
      const found = await find(id, author);
      if (found === undefined) return GONE;
      const answer = await (archived ? archive(id, author) : restore(found, author));
      if (answer.ok)
        await deps.queue.push(
          'commands',
          archivedTask.of({ type: 'definition-archived', definition: id, stage: 0, changedAt: deps.clock.now() }),
        );
      return answer;
    },

    async dryRun(input: z.output<typeof dryRunInput>, author: Author): Promise<Answer<DryRunView>> {
      const found = await resolveTarget(input, author);
      if (!found.ok) return found.error;
      const where = found.value;
      const { space } = where;
      const draft = await read(input.definition, where, async (each) => ok(each));
      if (!draft.ok) return refusedFor(draft.error);
      const state = await readSubject(input.subject, space, author);
      if (!state.ok) return refused(state.error, 'subject.id');

      const owner = await resolveOwner(where, author);
      const unsaved = { ...(await resolveIds(draft.value, { space })), ...UNSAVED, owner, space };
      const run = await dryRun(unsaved, state.value, author.accountId);
      return answered(await buildDryRunView(run, state.value.subject, previewDelivery));
    },
  };
}

const UNSAVED = { id: toDefinitionId('unsaved'), version: 0 };
export const GONE = refused(NO_DEFINITION, 'id');
const DUPLICATE = 'To change this definition, select Duplicate.';
const NAME_REUSED = refused('Another definition has this name now. Rename that one, or duplicate this one.');
const FULL = refused(`A space can have ${MAX_IN_SPACE} definitions. Archive one first.`);
const OTHER_PRODUCT = {
  jira: 'Enter the key of a work item in this space.',
  confluence: 'Enter the link to a page in this space.',
};

/** The checks for a Jira space also call Jira. */
const unanswered = ({ space }: Target): Refusal =>
  refused(
    `Baton can’t reach ${space?.product === 'jira' ? 'Jira or Slack to check the definition' : 'Slack to check the channel'}, so nothing was saved. Try again in a minute.`,
  );

/** `templates` are the site's own texts, which only Jira admins export. */
export const toFile = (definition: Definition, templates?: object): { fileName: string; json: string } => ({
  fileName: fileNameOf(definition),
  json: `${JSON.stringify({ ...exportDefinition(definition), templates }, null, 2)}\n`,
});

/** Keeps only letters and digits (in any alphabet), so that the name is valid on every file system. */
function fileNameOf({ name }: Definition): string {
  const plain = nameKey(name)
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .replace(/^-+|-+$/g, '');
  return `${plain.slice(0, 60) || 'definition'}.baton.json`;
}
