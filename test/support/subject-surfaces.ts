import { z } from 'zod';
import type { ApprovalList, SpaceRows } from '../../src/app/contract';
import { stateOf } from '../../static/app/src/all-approvals/list/row-text';
import { headingOf } from '../../static/app/src/approval/heading';
import { badgeOf } from '../../static/app/src/space/row-text';
import type { ApiClient } from './api-client';
import { openMacro } from './sign-offs';
import { accepted, PEOPLE, type Place, type Story } from './story';

/** Reads a subject's state from every place that shows it, in the words that a person or a program gets there. */

export type Site = { readonly story: Story; readonly definitionId: string; readonly api: ApiClient };
export type State = 'pending' | 'approved' | 'outdated' | 'lapsed' | 'rejected';

/** A state, or only whether it holds. Words that mean no state come back as they are. Undefined for the other product. */
type Surface = (site: Site, place: Place) => Promise<string | undefined>;

const FINISH = '21';
const ADA = PEOPLE.ada.accountId;
const NAMES = { nameOf: String };

const WORDS: Record<State, RegExp> = {
  pending: /waiting|pending/i,
  approved: /^Approved|is approved/,
  outdated: /outdated|changed after/i,
  lapsed: /no longer valid/i,
  rejected: /rejected/i,
};
const STATES = Object.keys(WORDS);

/** Several texts mean one state only if they agree. */
function stateIn(...texts: readonly (string | null | undefined)[]): string {
  const states = texts.map((text) => Object.entries(WORDS).find(([, words]) => words.test(text ?? ''))?.[0] ?? text);
  return [...new Set(states)].join(' and ');
}

const holdsIf = (holds: boolean | undefined): string => (holds ? 'holds' : 'doesn’t hold');

const only =
  (kind: Place['kind'], read: Surface): Surface =>
  async (site, place) =>
    place.kind === kind ? read(site, place) : undefined;

async function statesFound(states: readonly string[], finds: (state: string) => Promise<boolean>): Promise<string> {
  const found: string[] = [];
  for (const state of states) if (await finds(state)) found.push(state);
  return found.join(' and ');
}

/** A second rule without a definition always refuses, so that the work item stays where it is. */
export async function askWorkflowRule({ story, definitionId }: Site): Promise<string> {
  const rules = [{ definitionId }, {}].map((configuration) => ({ module: 'approval-gate', configuration }));
  story.sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, rules);
  const answer = await story.move('SHOP-1', ADA, FINISH);
  return answer.startsWith('This transition waits for an approval, but no') ? 'approved' : stateIn(answer);
}

/** The cards of closed approvals that aren't folded away, or else those of the open ones. */
const panel: Surface = async ({ story }, place) => {
  const { approvals, earlier = [] } = await story.look(place, 'dev');
  const cards = approvals.filter(({ id, isDirect }) => !isDirect && !earlier.includes(id));
  const headings = cards.map((card) => headingOf(card, { viewer: PEOPLE.dev.accountId, ...NAMES }).label);
  // A renewal's card says where the renewal stands.
  const ofSubject = headings.filter((heading) => !heading.startsWith('Renewal'));
  return stateIn(...ofSubject);
};

/** Open work has a row, whatever the page's state is. */
const isOpenDirectRequest = ({ definition, open }: SpaceRows['rows'][number]): boolean =>
  definition.id === 'def-direct' && open !== undefined;

export const loadSpace = async (story: Story, filter: object = {}) =>
  accepted(await story.inSpace<SpaceRows>('space-approvals', 'space/approvals', 'ada', filter));

const allApprovals: Surface = async ({ story, definitionId }, { id }) => {
  const { rows } = accepted(await story.own<ApprovalList>('all/approvals', 'ada', { state: 'closed', definitionId }));
  return holdsIf(rows.some((row) => row.subject.id === id && stateOf(row).tone === 'good'));
};

const cqlResults = z.object({ results: z.array(z.object({ content: z.object({ id: z.string() }) })) });

export async function findsPage({ sandbox }: Story, cql: string, id: string): Promise<boolean> {
  const request = new Request(`${sandbox.world.site.url}/wiki/rest/api/search?${new URLSearchParams({ cql })}`);
  const response = await sandbox.confluence.fetch(request, { type: 'user', accountId: ADA });
  return cqlResults.parse(await response.json()).results.some(({ content }) => content.id === id);
}

const actionResult = z.object({ output: z.object({ verdict: z.string() }) });

const NO_STATE = {};

/** By the key of the module in `manifest.yml`. */
export const SURFACES: Readonly<Record<string, Readonly<Record<string, Surface>>>> = {
  'approval-panel': { panel },
  'approval-context': {
    lozenge: only('work-item', async ({ story }) => stateIn((await story.sandbox.issueStatus('SHOP-1', ADA))?.label)),
  },
  'approval-byline': {
    byline: only('page', async ({ story }, { id }) => stateIn((await story.sandbox.byline(id, ADA)).title)),
    'stored byline': only('page', async ({ story }, { id }) =>
      stateIn(Object(story.sandbox.confluence.page(id)?.properties['baton-approval']).title),
    ),
  },
  'sign-offs': {
    macro: only('page', async ({ story }) =>
      stateIn(...(await openMacro(story, 'dev')).signOffs.map(({ headline }) => headline)),
    ),
    export: only('page', async ({ story }, { id }) => {
      const adf = await story.sandbox.exportMacro({ id, exportType: 'pdf', accountId: ADA });
      const paragraphs = JSON.stringify(adf).replace(/"type":"tableHeader".*?"type":"tableCell"/g, '');
      const headlines = paragraphs.matchAll(/"text":"([^"]*)","marks":\[\{"type":"strong"/g);
      return stateIn(...[...headlines].map(([, text]) => text));
    }),
  },
  'space-approvals': {
    'space’s row': only('page', async ({ story }) =>
      stateIn(
        ...(await loadSpace(story)).rows
          .filter((row) => !isOpenDirectRequest(row))
          .map((row) => badgeOf(row, NAMES).label),
      ),
    ),
    'space’s filters': only('page', async ({ story, definitionId }) => {
      const found = await statesFound(
        ['approved', 'outdated', 'lapsed'],
        async (show) => (await loadSpace(story, { definitionId, show })).rows.length > 0,
      );
      const isOpen = (await loadSpace(story, { definitionId, show: 'open' })).rows.length > 0;
      // A renewal is listed under Open too, and rejected pages have no filter of their own.
      return found || (isOpen ? 'pending' : 'rejected');
    }),
  },
  'my-approvals': { 'All approvals': allApprovals },
  'approval-state-field': {
    field: only('work-item', async ({ story }, { id }) =>
      stateIn(story.sandbox.jira.workItem(id)?.appFields['Baton approval']),
    ),
  },
  'approval-state': {
    batonState: only('work-item', ({ story }, { id }) =>
      statesFound(STATES, async (state) => (await story.search(`batonState = ${state}`, ADA)).includes(id)),
    ),
    batonApproved: only('work-item', async ({ story }, { id }) =>
      holdsIf((await story.search('batonApproved = Policy', ADA)).includes(id)),
    ),
  },
  'page-state': {
    batonPageState: only('page', ({ story }, { id }) =>
      statesFound(STATES, (state) => findsPage(story, `batonPageState = ${state}`, id)),
    ),
  },
  'approval-actions': {
    label: async ({ story: { sandbox } }, { id }) =>
      holdsIf((sandbox.jira.workItem(id) ?? sandbox.confluence.page(id))?.labels.includes('approved')),
  },
  'read-approval': {
    action: only('work-item', async ({ story }) => {
      const request = { action: 'read-approval', inputs: { workItemKey: 'SHOP-1' }, accountId: ADA };
      return actionResult.parse(await story.sandbox.automate(request)).output.verdict;
    }),
  },
  'approvals-api': {
    'web API': async ({ api, definitionId }, { kind, id }) => {
      const { approvals } = await api.get(`/v1/approvals?${kind === 'page' ? 'page' : 'workItem'}=${id}`);
      const verdicts = approvals.flatMap(({ definition, verdict }) =>
        definition.id === definitionId ? [verdict.state] : [],
      );
      return [...new Set(verdicts)].join(' and ');
    },
  },
  // The others are compared with this rule.
  'approval-gate': NO_STATE,
  // Confluence's copy of the global page.
  'wiki-approvals': NO_STATE,
  // These are about single requests, or about something else.
  'portal-request': NO_STATE,
  'external-approval': NO_STATE,
  'start-approval': NO_STATE,
  'cancel-approval': NO_STATE,
  'slack-interactions': NO_STATE,
  'slack-commands': NO_STATE,
  'slack-events': NO_STATE,
  'slack-oauth': NO_STATE,
  administration: NO_STATE,
  'get-started': NO_STATE,
  settings: NO_STATE,
  'space-definitions': NO_STATE,
  'space-routing': NO_STATE,
  'summary-unchanged': NO_STATE,
  'assignment-state': NO_STATE,
  'route-work-item': NO_STATE,
};
