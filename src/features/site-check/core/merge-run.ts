import type { Observation, Observations } from '../../../base/runtime/observations';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import type { RecentPage } from '../../../clients/atlassian/confluence/probes';
import type { CheckResult, StoredCheckId, StoredSiteCheck } from '../state';
import { type CallOutcomes, mergeCalls } from './merge-calls';
import { hasRun, isUnreported, notChecked } from './results';

/** Why a probe didn't finish: an outage, or any other error. */
export type ProbeGap = 'no-answer' | 'error';

/** What one run of the site check found. A finding is undefined if its probe was skipped or didn't finish. */
export type SiteCheckRun = {
  readonly startedAt: Instant;
  /** False for the daily run. */
  readonly isByAdmin: boolean;
  readonly results: StoredSiteCheck['results'];
  readonly calls: CallOutcomes;
  readonly gapOf: (probe: StoredCheckId) => ProbeGap | undefined;
  readonly errors: StoredSiteCheck['errors'];
  readonly jiraChanges?: readonly Instant[];
  /** Has no `pages` if Confluence isn't connected. */
  readonly confluenceAnswer?: { readonly pages?: readonly RecentPage[] };
  readonly taskQueuedAt?: Instant;
  readonly observed: Observations;
  readonly hasSlack: boolean;
};

/** Returns the state to store after a run. */
export function mergeRun(state: StoredSiteCheck, run: SiteCheckRun): StoredSiteCheck {
  const { startedAt, observed, confluenceAnswer } = run;
  // No events are expected for changes from before the first run, or from before Confluence was connected.
  const since = state.since ?? startedAt;
  const connectedAt = state.hasConfluence === false ? startedAt : state.connectedAt;
  const jiraChanges = [state.unreportedAt.jira ?? 0, ...(run.jiraChanges ?? [])];
  const pageChanges = [state.unreportedAt.confluence ?? 0, ...editTimesOf(confluenceAnswer?.pages ?? [])];

  const isEarlierTaskWaiting = state.taskQueuedAt !== undefined && !hasRun(state.taskQueuedAt, observed.task);
  return {
    v: 1,
    since,
    checkedAt: startedAt,
    results: mergeResults(state.results, run),
    ...mergeCalls(state, run),
    unreportedAt: withoutUndefined({
      jira: firstUnreported(jiraChanges, since, observed['jira-event']),
      confluence: firstUnreported(pageChanges, connectedAt ?? since, observed['confluence-event']),
    }),
    hasConfluence: confluenceAnswer === undefined ? state.hasConfluence : confluenceAnswer.pages !== undefined,
    connectedAt,
    taskQueuedAt: isEarlierTaskWaiting ? state.taskQueuedAt : run.taskQueuedAt,
    validatingSince: needsSlackValidation(state, run) ? startedAt : undefined,
    errors: run.errors,
  };
}

function mergeResults(stored: StoredSiteCheck['results'], run: SiteCheckRun): StoredSiteCheck['results'] {
  const latest = (id: StoredCheckId): CheckResult | undefined =>
    run.results[id] ?? carryOver(stored[id], run.gapOf(id));
  // Only an admin's run can detect a withheld email address, so a success of the daily run doesn't clear that fault.
  const wasAddressMissing = stored.people?.status === 'failed' && stored.people.fault === 'address-missing';
  const keepsAddressFault = wasAddressMissing && !run.isByAdmin && run.results.people?.status === 'works';
  return withoutUndefined({
    ...stored,
    people: keepsAddressFault ? stored.people : latest('people'),
    names: latest('names'),
    'state-field': latest('state-field'),
    'page-access': latest('page-access'),
    index: latest('index'),
  });
}

/** A check without a new result keeps its last one, unless an error other than an outage casts doubt on a success. */
function carryOver(last: CheckResult | undefined, gap: ProbeGap | undefined): CheckResult | undefined {
  if (gap === undefined || last?.status === 'failed') return last;
  if (gap === 'no-answer' && last !== undefined) return last;
  return notChecked(gap);
}

/** Validation takes dozens of calls to Slack, so the daily run repeats a passed one only after a week. */
function needsSlackValidation({ results }: StoredSiteCheck, run: SiteCheckRun): boolean {
  if (!run.hasSlack) return false;
  const last = results['slack-messages'];
  const hasPassedLately = last?.status === 'works' && run.startedAt - last.at < 7 * DAY_MS;
  return run.isByAdmin || !hasPassedLately;
}

/** Leaves out live docs, which are saved all the time, but cause an event only when an editing session ends. */
const editTimesOf = (pages: readonly RecentPage[]): readonly Instant[] =>
  pages.filter(({ isLiveDoc }) => !isLiveDoc).map(({ editedAt }) => editedAt);

/** The earliest change after `since` for which no event has arrived. */
const firstUnreported = (changes: readonly Instant[], since: Instant, lastEvent?: Observation): Instant | undefined =>
  changes.filter((at) => at > since && isUnreported(at, lastEvent)).sort((a, b) => a - b)[0];

const withoutUndefined = <T extends object>(members: T): T =>
  Object.fromEntries(Object.entries(members).filter(([, value]) => value !== undefined)) as T;
