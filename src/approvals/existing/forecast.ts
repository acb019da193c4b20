import { type AccountId, toApprovalId } from '../../base/shared/brand';
import { lazilyFor } from '../../base/shared/lazily';
import { inParallel } from '../../base/shared/parallel';
import type { FoundPage } from '../../clients/atlassian/confluence/search';
import { fingerprintOf } from '../../site/subjects/content/fingerprint';
import type { SubjectState } from '../../site/subjects/core/model';
import { pageFacts } from '../../site/subjects/reading/confluence-page';
import type { Staffing } from '../core/command';
import { start } from '../core/commands/start';
import type { Definition } from '../core/definition';
import type { Approval, ExcludedPerson, Step } from '../core/model';
import { eligibleStaffing } from '../core/steps/eligibility';
import { unlessRefused } from '../definition/space/spaces';
import { problemOf } from '../process/dry-run';
import type { ApprovalServices } from '../services';
import { dryRunProblemText } from '../views/dry-run-view';
import type { ExistingForecast } from './contract';

type Forecast = Omit<ExistingForecast, 'ids'>;

const MAX_CONCURRENT = 4;

/** Starts each page's approval without storing it, and looks up its approvers as a real start does. */
export async function forecastStarts(
  { clock, profiles, approverLookup }: ApprovalServices,
  definition: Definition,
  requester: AccountId,
  pages: readonly FoundPage[],
): Promise<readonly ExistingForecast[]> {
  // Loading the owners together saves a request for each of them.
  if (definition.steps.some(({ asks }) => asks.type === 'page-owner'))
    await unlessRefused(profiles.fetchByIds(pages.flatMap(({ owner }) => owner ?? [])));

  const forecastStep = lazilyFor(
    async (approval: Approval, step: Step, state: SubjectState): Promise<Forecast> => {
      const index = approval.steps.indexOf(step);
      const found = await approverLookup.lookUp(approval, index, state);
      if (found === undefined) return { approvers: [] };
      const staffing = eligibleStaffing(approval, index, found.staffing);
      // A manager's access to this page says nothing about the others, and checking each would cost too many points.
      if (staffing.problem === 'named-without-access' && staffing.named) return { approvers: [staffing.named.id] };
      return { approvers: staffing.people.map(({ id }) => id), problem: problemText(step, staffing) };
    },
    // Pages share a lookup unless they differ in something that the step reads.
    ({ steps }, step, { owner, involved }) =>
      JSON.stringify([
        steps.indexOf(step),
        step.asks.type === 'page-owner' && owner,
        step.exclude.includes('last-editor') && involved,
      ]),
  );

  async function forecastPage(page: FoundPage): Promise<Forecast> {
    const state = stateOf(page);
    const basis = fingerprintOf(state.content, definition.terms.changes);
    const about = { ...state, id: toApprovalId('preview'), basis, requester, automatic: true };
    const begun = start(definition, about, clock.now());
    if (!begun.ok) return { approvers: [], problem: NO_STEP };
    const approval = begun.value.next;
    const applying = approval.steps.filter(({ status }) => status !== 'left-out');
    const steps = await inParallel(1, applying, (step) => forecastStep(approval, step, state));
    const first = steps.filter((_, index) => applying[index]?.status !== 'waiting');
    return {
      approvers: [...new Set(first.flatMap(({ approvers }) => approvers))],
      problem: steps.find(({ problem }) => problem !== undefined)?.problem,
    };
  }

  const alike = new Map<string, ExistingForecast>();
  const found = await inParallel(MAX_CONCURRENT, pages, async (page) => [page.id, await forecastPage(page)] as const);
  for (const [id, forecast] of found) {
    const key = JSON.stringify(forecast);
    alike.set(key, { ...forecast, ids: [...(alike.get(key)?.ids ?? []), id] });
  }
  return [...alike.values()];
}

/** A search returns no content, and the approvers don't depend on it. */
function stateOf(page: FoundPage): SubjectState {
  const { id, title, url, spaceKey, spaceId, owner, lastEditor } = page;
  return {
    subject: { kind: 'page', id, key: '', title, url, container: spaceKey, containerId: spaceId },
    facts: pageFacts(page),
    isClosed: false,
    involved: { 'last-editor': lastEditor },
    owner,
    peopleFields: {},
    content: { parts: {} },
  };
}

const NO_STEP = 'None of the definition’s steps applies. Add a label that a step needs, or choose another definition.';

function problemText(step: Step, staffing: Staffing): string | undefined {
  const problem = problemOf(step, staffing);
  if (problem === undefined) return undefined;
  const asksOwner = step.asks.type === 'page-owner';
  if (problem === 'nobody-to-ask' && asksOwner) return 'The page has no owner. Give it one in Confluence.';
  const isShort = problem === 'nobody-active' || problem === 'quorum-out-of-reach';
  const reasons = isShort ? new Set(staffing.excluded.map(({ because }) => because)) : [];
  const texts = [...reasons].flatMap((because) => exclusionText(because, step) ?? []);
  return texts[0] ?? `${dryRunProblemText(problem, step)} Check “${step.name}” in the definition.`;
}

function exclusionText(because: ExcludedPerson['because'], { name, asks }: Step): string | undefined {
  const asksOwner = asks.type === 'page-owner';
  const allow = (who: string): string => `or clear “${who}” under “Who can’t approve” in the definition.`;
  if (because === 'requester')
    return `${asksOwner ? 'You’re the owner' : `“${name}” needs you`}, and the requester can’t approve. Ask another admin of the space to start, ${allow('Requester')}`;
  if (because === 'last-editor')
    return `${asksOwner ? 'The owner' : `An approver of “${name}”`} made the last edit, and so can’t approve. Ask someone else in the definition, ${allow('Last editor of the page')}`;
  if (because !== 'inactive') return undefined;
  return asksOwner
    ? 'The owner is deactivated. Choose a new owner in Confluence.'
    : `An approver of “${name}” is deactivated. Replace them in the definition.`;
}
