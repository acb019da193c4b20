import { inParallelUpTo, MANY_AT_ONCE } from '../../../base/shared/parallel';
import { mapSources, sourcesIn } from '../../../base/shared/steps/approver-sources';
import type { References } from '../../../features/site-file/references';
import type { ApproverSource, DefinitionDraft, Terms } from '../../core/definition';
import { withToldChannel } from '../../definition/deliveries';
import { fieldUsageOf } from '../../definition/used-fields';

/**
 * Gives a definition from a file this site's fields, groups, roles, and channels, which it finds by their names.
 * `references` collects what the site lacks.
 */
export async function adaptToSite(
  draft: DefinitionDraft,
  references: References,
  { isOfSpace }: { isOfSpace: boolean },
): Promise<DefinitionDraft> {
  const trimmed = await dropAbsentToldPeople(draft, references);
  const withLocalFields = await references.resolvePeopleAndFields(trimmed, fieldUsageOf(draft).spaces);
  return adaptGroupsRolesAndChannels(withLocalFields, references, isOfSpace);
}

/** A person who is only told decides nothing, so the definition is imported without them. */
async function dropAbsentToldPeople(draft: DefinitionDraft, references: References): Promise<DefinitionDraft> {
  const { tell } = draft.terms;
  if (tell?.people === undefined) return draft;
  // A replacement may be someone who is told already.
  const active = await references.keepActiveMembers([...new Set(tell.people)].map((id) => ({ id })));
  return { ...draft, terms: { ...draft.terms, tell: { ...tell, people: active.map(({ id }) => id) } } };
}

async function adaptGroupsRolesAndChannels(
  draft: DefinitionDraft,
  references: References,
  isOfSpace: boolean,
): Promise<DefinitionDraft> {
  const { scope, terms } = draft;
  const { projects, spaces } = scope.type === 'chosen' ? scope : { projects: [], spaces: [] };
  const absentKeys = await references.findAbsentSpaces(projects, spaces);
  // A missing space is worth only a note for a site definition. A space's own definition is refused later.
  if (!isOfSpace)
    references.notes.push(
      ...absentKeys.map((key) => `This site has no space ${key}. The approval applies there once it exists.`),
    );
  const projectForRoles = projects.find((key) => !absentKeys.includes(key));

  async function adaptApprovers(asks: ApproverSource): Promise<ApproverSource> {
    switch (asks.type) {
      case 'group':
        return { ...asks, groups: await references.groups(asks.groups) };
      case 'role':
        return { ...asks, role: await references.role(asks.role, projectForRoles) };
      // These have no ID of the other site, except those of people and fields, which are adapted already.
      case 'user':
      case 'field':
      case 'manager':
      case 'space-permission':
      case 'chosen':
      case 'page-owner':
      case 'external':
        return asks;
    }
  }

  // Many rows of a table can ask the same group or role, which is looked up once.
  const sources = draft.steps.flatMap((step) => sourcesIn(step).map(({ source }) => source));
  const distinct = new Map(sources.map((source) => [JSON.stringify(source), source]));
  const adapted = new Map(
    await inParallelUpTo(
      MANY_AT_ONCE,
      [...distinct],
      async ([key, source]) => [key, await adaptApprovers(source)] as const,
    ),
  );

  const steps = await inParallelUpTo(MANY_AT_ONCE, draft.steps, async (step) => ({
    ...mapSources(step, (source) => adapted.get(JSON.stringify(source)) ?? source),
    delivery: step.delivery && (await references.delivery(step.delivery)),
  }));
  return { ...draft, steps, terms: await adaptTerms(terms, references) };
}

async function adaptTerms(terms: Terms, references: References): Promise<Terms> {
  const delivery = terms.delivery && (await references.delivery(terms.delivery));
  const toldChannel = terms.tell?.channel && (await references.channel(terms.tell.channel, delivery?.workspace));
  return withToldChannel({ ...terms, delivery }, toldChannel);
}
