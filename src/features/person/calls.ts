import * as z from 'zod/mini';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { normalizeText } from '../../base/shared/names';
import { resolveReaderZone } from '../../messaging/delivery/reader-zone';
import { isErased } from '../../site/people/erased';
import { call } from '../call';
import { REASONS } from '../history/reasons';
import { createSlackViews } from '../linked-accounts/slack-views';
import type { Services } from '../module';
import { createAbsenceCalls, loadAbsenceViews } from './absences';
import type { PeopleAttention, PeopleMatches, PeoplePage, PersonPageView, PlacesView } from './contract';
import type { EngineWithPersonReferences, Mentions } from './engine';
import { identify } from './identify';
import { accountId, cursor } from './inputs';
import { createRoster } from './roster';

const personInput = z.object({ accountId });
const searchInput = z.object({
  text: z.optional(z.string().check(z.overwrite(normalizeText), z.maxLength(255, 'must be at most 255 characters'))),
  filter: z.optional(z.enum(['deactivated', 'no-slack'])),
  cursor,
});
const identifyInput = z.object({ text: z.string().check(z.trim(), z.maxLength(1_000)) });

const ERASED_ACCOUNT = 'This account was closed, and Baton has erased it. Its decisions now read “Former user”.';
const NO_PLACES: PlacesView = { definitions: [], pools: [], rules: [], work: { items: [], more: 0 } };

/** The calls behind the People page, a person's page, and the people rows in Health. */
export function createPersonCalls(services: Services, engines: readonly EngineWithPersonReferences[]) {
  async function listMentions(): Promise<Mentions> {
    const found = await Promise.all(
      engines.map(async (engine) => (await engine.personReferences(services)).listMentions()),
    );
    return { mentions: found.flatMap(({ mentions }) => mentions), isCut: found.some(({ isCut }) => isCut) };
  }

  const fetchSlackViews = createSlackViews({ people: services.people, words: REASONS });
  const roster = createRoster({ ...services, listMentions, fetchSlackViews });

  const people = {
    /** Alphabetical. */
    'people/search': call({
      access: 'admin',
      input: searchInput,
      run: async (search): Promise<Answer<PeoplePage>> => answered(await roster.list(search)),
    }),

    /** Backs the search in History. */
    'people/identify': call({
      access: 'admin',
      input: identifyInput,
      run: async ({ text }): Promise<Answer<PeopleMatches>> => answered(await identify({ ...services, roster }, text)),
    }),

    'people/attention': call({
      access: 'admin',
      input: z.object({ only: z.optional(z.array(z.string())) }),
      run: async ({ only }): Promise<Answer<PeopleAttention>> => answered(await roster.findNeedingAttention(only)),
    }),

    'person/get': call({
      access: 'admin',
      input: personInput,
      async run({ accountId: id }): Promise<Answer<PersonPageView>> {
        // Jira still returns a closed account, and looking it up would store its name again.
        if (await isErased(services.store, id)) return refused(ERASED_ACCOUNT);
        const account = await roster.fetchAccount(id);
        const [slackOf, absences] = await Promise.all([fetchSlackViews([id]), loadAbsenceViews(services, id)]);
        const timeZone = await resolveReaderZone(services, id, 'cached');
        return answered({ ...account, slack: slackOf(id), absences, timeZone });
      },
    }),

    'person/places': call({
      access: 'admin',
      input: personInput,
      async run({ accountId: id }): Promise<Answer<PlacesView>> {
        const parts = await Promise.all(
          engines.map(async (engine) => (await engine.personReferences(services)).findForPerson(id)),
        );
        return answered(Object.assign({ ...NO_PLACES }, ...parts));
      },
    }),
  };
  return [people, createAbsenceCalls(services)];
}
