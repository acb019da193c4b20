import * as z from 'zod/mini';
import { answered, refused, refusedFor } from '../../base/shared/answer';
import { type DefinitionId, toDefinitionId } from '../../base/shared/brand';
import { isSameName } from '../../base/shared/names';
import { parseOrThrow } from '../../base/shared/parse';
import { channelNote } from '../../features/site-file/references';
import { swapIds } from '../../features/site-file/replace-people';
import { isSameValue, type Section, turnsOnIf, unwrapAnswer } from '../../features/site-file/section';
import { settingSection } from '../../features/site-file/setting-section';
import { withoutIds } from '../../site/subjects/core/naming';
import { type Definition, type DefinitionDraft, looksLikeId } from '../core/definition';
import { mapDefinitionIds } from '../core/definition-ids';
import { isDirect } from '../core/direct';
import { type OwningSpace, spaceText } from '../core/owning-space';
import { wouldHoldTwoSeats } from '../core/steps/substitute';
import { checkDirectSettings } from '../definition/check/terms';
import { checkReservedName } from '../definition/check-definition';
import type { Definitions } from '../definition/definitions';
import { deliveriesOf } from '../definition/deliveries';
import { EXTERNAL_NOT_ALLOWED, OUTSIDERS_NOT_ALLOWED } from '../definition/space/check-rights';
import { completeFile, FILE_MARK, parseDraft, readableParts } from '../schema/definition-draft';
import { type DirectCalls, directInput } from './direct';
import type { Editing } from './editing';
import { adaptToSite } from './files/adapt-to-site';
import { policyInput, type SpaceDefinitionCalls } from './space-definitions';

/**
 * The site file exports a site's settings, so that another site can import them. These are its sections for approvals.
 * In each, `items` lists what to export, and `plan` checks one item of a file without saving it: it returns the
 * `present` and the `wanted` value for the preview, and a `save` for the import itself.
 */

/** A space's ID means nothing on another site, so the file has its key. */
type SpaceInFile = Pick<OwningSpace, 'product' | 'key'>;

const spaceInFile = z.optional(
  z.object({ product: z.enum(['jira', 'confluence']), key: z.string().check(z.maxLength(255)) }),
);

const contentOf = ({
  description,
  scope,
  steps,
  startWhen,
  terms,
  space,
}: DefinitionDraft & { readonly space?: SpaceInFile }) => ({
  ...withoutIds({ description, scope, steps, startWhen, terms }, mapDefinitionIds),
  space: space && { product: space.product, key: space.key },
});

const placeText = (space: SpaceInFile | undefined): string => (space ? `the ${spaceText(space)}` : 'the site');

const SPACE_POLICY = 'space-definitions';

/**
 * The site file's section for active definitions. A definition with a missing approver is not imported, because leaving
 * the approver out would change who decides. The file has each definition's ID, because workflow rules and scripts
 * refer to it, and they can outlive an installation.
 */
export const definitionSection = (
  definitions: Pick<Definitions, 'listEvery' | 'find'>,
  editing: Pick<Editing, 'check' | 'save'>,
): Section => ({
  kind: 'definition',
  items: async () =>
    (await definitions.listEvery()).map((stored) => ({
      name: stored.name,
      value: { id: stored.id, ...contentOf(stored) },
    })),

  replacePerson(item, swap) {
    const { steps = [] } = readableParts(completeFile({ ...FILE_MARK, steps: item.value.steps }));
    // The file's groups have the IDs of another site, so only the people whom it lists are compared.
    const isConflict = wouldHoldTwoSeats({ steps: steps.filter((step) => step !== undefined) }, swap, []);
    return isConflict ? undefined : swapIds(item, swap);
  },

  async plan({ name, value: { id: idInFile, space: rawSpace, ...value } }, { caller, references, earlier }) {
    const space = parseOrThrow(spaceInFile, rawSpace, 'space');
    const draft = parseDraft(completeFile({ ...FILE_MARK, ...value, name }));
    if (!draft.ok) return refusedFor(draft.error);
    const definition = await adaptToSite(draft.value, references, { isOfSpace: space !== undefined });
    const existing = (await definitions.listEvery()).find((stored) => isSameName(stored.name, name));
    if (existing !== undefined && placeText(existing.space) !== placeText(space))
      return refused(`A definition of ${placeText(existing.space)} has this name. Rename one of the two.`);
    const checked = await editing.check({ id: existing?.id, space, definition, isImport: true }, caller);
    if (!checked.ok) return checked;

    const { warnings = [] } = checked.value;
    // The same file may be about to allow external approvers. The import itself checks again.
    const isPolicyPlanned = earlier.some(({ kind }) => kind === SPACE_POLICY);
    const mayBeLiftedByFile = (problem: string): boolean =>
      isPolicyPlanned && [EXTERNAL_NOT_ALLOWED, OUTSIDERS_NOT_ALLOWED].includes(problem);
    const faults = [
      ...checked.value.faults.filter(({ problem }) => !mayBeLiftedByFile(problem)),
      ...checkReservedName(name, existing?.name),
    ];
    if (faults.length > 0) return refusedFor(faults);

    const { newId, notes: idNotes = [] } = await planId(definitions, idInFile, existing);
    // Unlike the plan's notes, these are shown for an unchanged item too.
    references.notes.push(...idNotes);
    return answered({
      present: existing && contentOf(existing),
      wanted: contentOf({ ...definition, space }),
      notes: [
        ...(space ? [`The admins of ${placeText(space)} can change it.`] : []),
        ...notesOn(definition),
        // `notesOn` has already said who can read titles.
        ...warnings.filter(({ id }) => id !== 'channel').map(({ text }) => text),
      ],
      turnsOn: listTurnedOn(existing, definition),
      alsoTurnsOn: await references.listChannelsTurnedOn(deliveriesOf(definition)),
      save: () =>
        editing.save(
          { id: existing?.id, version: existing?.version, space, definition, isImport: true, confirmsChannels: true },
          caller,
          newId,
        ),
    });
  },
});

/** A definition that people request does nothing by itself. Another condition or scope can match more than before. */
function listTurnedOn(existing: Definition | undefined, draft: DefinitionDraft): readonly string[] {
  const present = existing && contentOf(existing);
  const { scope, startWhen, terms } = contentOf(draft);
  const goesLive = (condition: unknown, before: unknown): boolean =>
    condition !== undefined && !isSameValue([before, present?.scope], [condition, scope]);
  return [
    ...turnsOnIf(goesLive(startWhen, present?.startWhen), `automatic starts of “${draft.name}”`),
    ...turnsOnIf(goesLive(terms.approveWhen, present?.terms.approveWhen), `approving “${draft.name}” by rule`),
  ];
}

type IdPlan = { readonly newId?: DefinitionId; readonly notes?: readonly string[] };

const idNotKept = (reason: string): IdPlan => ({
  notes: [`${reason} If a workflow rule or a script should use this definition, choose it there again.`],
});

/** Decides whether a definition gets the ID that it has in the file. A file may have none. */
async function planId(
  definitions: Pick<Definitions, 'find'>,
  idInFile: unknown,
  existing: Definition | undefined,
): Promise<IdPlan> {
  if (idInFile === undefined || idInFile === existing?.id) return {};
  if (existing !== undefined) return idNotKept('It keeps the ID that it has on this site, but the file has another.');
  const newId = parseImportableId(idInFile);
  if (newId === undefined) return idNotKept('It gets a new ID, because the one in the file isn’t valid.');
  const holder = await definitions.find(newId);
  if (holder === undefined) return { newId };
  const holderText = `the ${holder.state} definition “${holder.definition.name}”`;
  return idNotKept(`It gets a new ID, because ${holderText} has the one in the file.`);
}

/** Accepts only lowercase, as in Baton's own IDs, so that no two IDs differ only in case. */
function parseImportableId(value: unknown): DefinitionId | undefined {
  if (typeof value !== 'string' || !looksLikeId(value) || value !== value.toLowerCase()) return undefined;
  const id = toDefinitionId(value);
  return isDirect({ id }) ? undefined : id;
}

export const spacePolicySection = (calls: SpaceDefinitionCalls): Section =>
  settingSection({
    kind: SPACE_POLICY,
    name: 'Definitions of spaces',
    schema: policyInput,
    get: calls['space-policy/get'],
    save: calls['space-policy/save'],
    note: ({ allowsExternal }) => `The admins of spaces ${allowsExternal ? 'can' : 'can’t'} name external approvers.`,
    turnsOn: (present, wanted) =>
      turnsOnIf(wanted.allowsExternal && !present.allowsExternal, 'external approvers in the definitions of spaces'),
  });

const DIRECT_ITEM = 'Direct requests';

export const directSection = (calls: DirectCalls): Section => ({
  kind: 'direct-requests',
  items: async (caller) => [{ name: DIRECT_ITEM, value: unwrapAnswer(await calls['direct/get'](caller, {})) }],

  async plan({ value }, { caller, references }) {
    const wanted = await references.resolvePeopleAndFields(parseOrThrow(directInput, value, DIRECT_ITEM));
    const faults = checkDirectSettings(wanted);
    if (faults.length > 0) return refusedFor(faults);
    const present = unwrapAnswer(await calls['direct/get'](caller, {}));
    return answered({
      present,
      wanted,
      turnsOn: turnsOnIf(wanted.isOn && !present.isOn, 'direct requests'),
      notes: [wanted.isOn ? 'Anyone can ask colleagues for approval.' : 'Direct requests are off.'],
      save: () => calls['direct/save'](caller, wanted),
    });
  },
});

const notesOn = ({ startWhen, terms, steps }: DefinitionDraft): readonly string[] => [
  ...(startWhen ? ['Starts automatically.'] : []),
  ...(terms.approveWhen ? ['Approves without asking anyone if its rule applies.'] : []),
  ...new Set(deliveriesOf({ steps, terms }).flatMap(({ channel }) => (channel ? channelNote(channel) : []))),
  ...steps.flatMap(({ outsiders }) =>
    outsiders ? `Shows the content to approvers at ${outsiders.domains.join(', ')} who can’t open it in Jira.` : [],
  ),
  ...steps.flatMap(({ asks }) =>
    asks.type === 'external' ? `Sends the content to ${asks.emails.join(', ')}, which needs an email service.` : [],
  ),
];
