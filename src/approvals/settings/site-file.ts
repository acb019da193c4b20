import * as z from 'zod/mini';
import { answered, refused, refusedFor } from '../../base/shared/answer';
import { isSameName } from '../../base/shared/names';
import { parseOrThrow } from '../../base/shared/parse';
import { channelNote, type References } from '../../features/site-file/references';
import { type Section, unwrapAnswer } from '../../features/site-file/section';
import { settingSection } from '../../features/site-file/setting-section';
import { withoutIds } from '../../site/subjects/core/naming';
import type { ApproverSource, DefinitionDraft, StepDefinition } from '../core/definition';
import { mapDefinitionIds } from '../core/definition-ids';
import { type OwningSpace, spaceText } from '../core/owning-space';
import { checkDirectSettings } from '../definition/check/terms';
import { checkReservedName } from '../definition/check-definition';
import type { Definitions } from '../definition/definitions';
import { EXTERNAL_NOT_ALLOWED, OUTSIDERS_NOT_ALLOWED } from '../definition/space/check-rights';
import { fieldUsageOf } from '../definition/used-fields';
import { FILE_MARK, parseDraft } from '../schema/definition-draft';
import type { DefinitionCalls } from './definitions';
import { type DirectCalls, directInput } from './direct';
import { policyInput, type SpaceDefinitionCalls } from './space-definitions';

/** A space's ID means nothing on another site, so the file has its key. */
type SpaceInFile = Pick<OwningSpace, 'product' | 'key'>;

const spaceInFile = z.optional(z.object({ product: z.enum(['jira', 'confluence']), key: z.string() }));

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
 * the approver out would change who decides.
 */
export const definitionSection = (definitions: Pick<Definitions, 'list'>, calls: DefinitionCalls): Section => ({
  kind: 'definition',
  items: async () => (await definitions.list()).map((each) => ({ name: each.name, value: contentOf(each) })),

  async plan({ name, value: { space: written, ...value } }, { caller, references, earlier }) {
    const space = parseOrThrow(spaceInFile, written, 'space');
    const draft = parseDraft({ ...FILE_MARK, ...value, name });
    if (!draft.ok) return refusedFor(draft.error);
    const local = await references.resolvePeopleAndFields(draft.value, fieldUsageOf(draft.value).spaces);
    const definition = await adapt(local, references, space);
    const present = (await definitions.list()).find((each) => isSameName(each.name, name));
    if (present !== undefined && placeText(present.space) !== placeText(space))
      return refused(`A definition of ${placeText(present.space)} has this name. Rename one of the two.`);
    const checked = await calls['definitions/check'](caller, { id: present?.id, space, definition, isImport: true });
    if (!checked.ok) return checked;

    const { warnings = [] } = checked.value;
    // The same file may be about to allow external approvers. The import itself checks again.
    const isPolicyPlanned = earlier.some(({ kind }) => kind === SPACE_POLICY);
    const faults = [
      ...checked.value.faults.filter(
        ({ problem }) => !isPolicyPlanned || ![EXTERNAL_NOT_ALLOWED, OUTSIDERS_NOT_ALLOWED].includes(problem),
      ),
      ...checkReservedName(name, present?.name),
    ];
    if (faults.length > 0) return refusedFor(faults);
    return answered({
      present: present && contentOf(present),
      wanted: contentOf({ ...definition, space }),
      notes: [
        ...(space ? [`The admins of ${placeText(space)} can change it.`] : []),
        ...notesOn(definition),
        ...warnings.map(({ text }) => text),
      ],
      alsoTurnsOn: await references.listChannelsTurnedOn(
        [definition.terms, ...definition.steps].map(({ delivery }) => delivery),
      ),
      save: () =>
        calls['definitions/save'](caller, {
          id: present?.id,
          version: present?.version,
          space,
          definition,
          isImport: true,
        }),
    });
  },
});

export const spacePolicySection = (calls: SpaceDefinitionCalls): Section =>
  settingSection({
    kind: SPACE_POLICY,
    name: 'Definitions of spaces',
    schema: policyInput,
    get: calls['space-policy/get'],
    save: calls['space-policy/save'],
    note: ({ allowsExternal }) => `The admins of spaces ${allowsExternal ? 'can' : 'can’t'} name external approvers.`,
  });

const DIRECT_ITEM = 'Direct requests';

export const directSection = (calls: DirectCalls): Section => ({
  kind: 'direct-requests',
  items: async (caller) => [{ name: DIRECT_ITEM, value: unwrapAnswer(await calls['direct/get'](caller, {})) }],

  async plan({ value }, { caller, references }) {
    const wanted = await references.resolvePeopleAndFields(parseOrThrow(directInput, value, DIRECT_ITEM));
    const faults = checkDirectSettings(wanted);
    if (faults.length > 0) return refusedFor(faults);
    return answered({
      present: unwrapAnswer(await calls['direct/get'](caller, {})),
      wanted,
      notes: [wanted.isOn ? 'Anyone can ask colleagues for approval.' : 'Direct requests are off.'],
      save: () => calls['direct/save'](caller, wanted),
    });
  },
});

const notesOn = ({ startWhen, terms, steps }: DefinitionDraft): readonly string[] => [
  ...(startWhen ? ['Starts automatically.'] : []),
  ...[terms, ...steps].flatMap(({ delivery }) => delivery?.channel ?? []).map(channelNote),
  ...steps.flatMap(({ outsiders }) =>
    outsiders ? `Shows the content to approvers at ${outsiders.domains.join(', ')} who can’t open it in Jira.` : [],
  ),
  ...steps.flatMap(({ asks }) =>
    asks.type === 'external' ? `Sends the content to ${asks.emails.join(', ')}, which needs an email service.` : [],
  ),
];

async function adapt(
  draft: DefinitionDraft,
  references: References,
  space: SpaceInFile | undefined,
): Promise<DefinitionDraft> {
  const { scope, terms } = draft;
  const { projects, spaces } = scope.type === 'chosen' ? scope : { projects: [], spaces: [] };
  const absent = await references.findAbsentSpaces(projects, spaces);
  // If the definition's own space doesn't exist, the definition is refused instead.
  references.notes.push(
    ...(space ? [] : absent).map((key) => `This site has no space ${key}. The approval applies there once it exists.`),
  );
  const project = projects.find((key) => !absent.includes(key));

  async function adaptAsked(asks: ApproverSource): Promise<ApproverSource> {
    if (asks.type === 'group') return { ...asks, groups: await references.groups(asks.groups) };
    return asks.type === 'role' ? { ...asks, role: await references.role(asks.role, project) } : asks;
  }

  const steps: StepDefinition[] = [];
  for (const step of draft.steps) {
    steps.push({
      ...step,
      asks: await adaptAsked(step.asks),
      delivery: step.delivery && (await references.delivery(step.delivery)),
    });
  }
  return {
    ...draft,
    steps,
    terms: { ...terms, delivery: terms.delivery && (await references.delivery(terms.delivery)) },
  };
}
