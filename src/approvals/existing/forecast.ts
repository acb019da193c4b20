import { isTimeUp } from '../../base/runtime/time-left';
import { type AccountId, toApprovalId } from '../../base/shared/brand';
import { unlessRefused } from '../../base/shared/errors';
import { lazilyFor } from '../../base/shared/lazily';
import { inParallelUpTo, inSequence, MANY_AT_ONCE } from '../../base/shared/parallel';
import { kindOf } from '../../base/shared/steps/source-kinds';
import type { FoundPage } from '../../clients/atlassian/confluence/search';
import { fingerprintOf } from '../../site/subjects/content/fingerprint';
import type { SubjectState } from '../../site/subjects/core/model';
import { pageFacts } from '../../site/subjects/reading/confluence-page';
import type { Staffing } from '../core/command';
import { start } from '../core/commands/start';
import type { Definition } from '../core/definition';
import type { Approval, ExcludedPerson, Step } from '../core/model';
import { neededStaffing } from '../core/whom-to-ask/instead';
import { problemOf, testRule } from '../process/dry-run';
import type { ApprovalServices } from '../services';
import { dryRunProblemText } from '../views/dry-run-view';
import type { ExistingForecast } from './contract';

/**
 * Before an admin starts approvals on a space's existing pages, the preview says who would be asked on each page, and
 * what would keep it from being approved.
 */

type Forecast = Omit<ExistingForecast, 'ids'>;

/** Starts each page's approval without storing it, and looks up its approvers as a real start does. */
export async function forecastStarts(
  { clock, profiles, approverLookup, loadApprovals }: ApprovalServices,
  definition: Definition,
  requester: AccountId,
  pages: readonly FoundPage[],
): Promise<readonly ExistingForecast[]> {
  // Loading the owners together saves a request for each of them.
  if (definition.steps.some(({ asks }) => kindOf(asks).followsOwner))
    await unlessRefused(profiles.fetchByIds(pages.flatMap(({ owner }) => owner ?? [])));

  const forecastStep = lazilyFor(async (approval: Approval, step: Step, state: SubjectState): Promise<Forecast> => {
    if (isTimeUp(clock)) return { approvers: [], problem: UNCHECKED };
    const index = approval.steps.indexOf(step);
    const found = await approverLookup.lookUp(approval, index, state);
    if (found === undefined) return { approvers: [] };
    const staffing = neededStaffing(approval, index, found.staffing);
    // A manager who can't open this page still counts as the approver. Other pages share this result, and checking
    // the access to each would cost too many REST points.
    if (staffing.problem === 'named-without-access' && staffing.named) return { approvers: [staffing.named.id] };
    return { approvers: staffing.people.map(({ id }) => id), problem: problemText(step, staffing) };
  }, lookupKeyOf);

  async function forecastPage(page: FoundPage): Promise<Forecast> {
    const state = toSubjectState(page);
    const basis = fingerprintOf(state.content, definition.terms.changes);
    const request = { ...state, id: toApprovalId('preview'), basis, requester, automatic: true };
    const begun = start(definition, request, clock.now());
    if (!begun.ok) return { approvers: [], problem: NO_STEP };
    const approval = begun.value.next;
    if ((await testRule(loadApprovals, approval, state.facts)) === 'applies') return { approvers: [], isByRule: true };
    const applyingSteps = approval.steps.filter(({ status }) => status !== 'left-out');
    const forecasts = await inSequence(applyingSteps, (step) => forecastStep(approval, step, state));
    // The preview names only the people who are asked at once, but reports a problem in any step.
    const openingForecasts = forecasts.filter((_, index) => applyingSteps[index]?.status !== 'waiting');
    return {
      approvers: [...new Set(openingForecasts.flatMap(({ approvers }) => approvers))],
      problem: forecasts.find(({ problem }) => problem !== undefined)?.problem,
    };
  }

  const byPage = await inParallelUpTo(
    MANY_AT_ONCE,
    pages,
    async (page) => [page.id, await forecastPage(page)] as const,
  );
  return mergeEqualForecasts(byPage);
}

/** Pages share a step's lookup unless they differ in something that the step reads: its owner, editor, or authors. */
function lookupKeyOf({ steps, authors }: Approval, step: Step, { owner, involved }: SubjectState): string {
  const readsOwner = kindOf(step.asks).followsOwner;
  const readsLastEditor = step.exclude.includes('last-editor') && mayAsk(step, involved['last-editor']);
  return JSON.stringify([
    steps.indexOf(step),
    readsOwner && owner,
    readsLastEditor && involved,
    step.instead && authors,
  ]);
}

/** False only if the step names its people, and this isn't one of them. */
const mayAsk = ({ asks, instead, vote }: Step, person: AccountId | undefined): boolean =>
  asks.type !== 'user' || instead !== undefined || vote !== undefined || asks.people.some((id) => id === person);

function mergeEqualForecasts(byPage: readonly (readonly [string, Forecast])[]): readonly ExistingForecast[] {
  const merged = new Map<string, ExistingForecast>();
  for (const [pageId, forecast] of byPage) {
    const key = JSON.stringify(forecast);
    merged.set(key, { ...forecast, ids: [...(merged.get(key)?.ids ?? []), pageId] });
  }
  return [...merged.values()];
}

/** A search returns no content, and the approvers don't depend on it. */
function toSubjectState(page: FoundPage): SubjectState {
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

const UNCHECKED = 'Baton ran out of time before it could look up the approvers. You can still select the page.';
const NO_STEP = 'None of the definition’s steps applies. Add a label that a step needs, or choose another definition.';

function problemText(step: Step, staffing: Staffing): string | undefined {
  const problem = problemOf(step, staffing);
  if (problem === undefined) return undefined;
  const asksOwner = kindOf(step.asks).followsOwner;
  if (problem === 'nobody-to-ask' && asksOwner) return 'The page has no owner. Give it one in Confluence.';
  const hasTooFewApprovers = problem === 'nobody-active' || problem === 'quorum-out-of-reach';
  const reasons = hasTooFewApprovers ? new Set(staffing.excluded.map(({ because }) => because)) : [];
  const texts = [...reasons].flatMap((because) => exclusionText(because, step) ?? []);
  return texts[0] ?? `${dryRunProblemText(problem, step)} Check “${step.name}” in the definition.`;
}

function exclusionText(because: ExcludedPerson['because'], { name, asks }: Step): string | undefined {
  const asksOwner = kindOf(asks).followsOwner;
  const orAllow = (who: string): string => `or clear “${who}” under “Who can’t approve” in the definition.`;
  if (because === 'requester')
    return `${asksOwner ? 'You’re the owner' : `“${name}” needs you`}, and the requester can’t approve. Ask another admin of the space to start, ${orAllow('Requester')}`;
  if (because === 'last-editor')
    return `${asksOwner ? 'The owner' : `An approver of “${name}”`} made the last edit, and so can’t approve. Ask someone else in the definition, ${orAllow('Last editor of the page')}`;
  if (because !== 'inactive') return undefined;
  return asksOwner
    ? 'The owner is deactivated. Choose a new owner in Confluence.'
    : `An approver of “${name}” is deactivated. Replace them in the definition.`;
}
