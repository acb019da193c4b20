import type { Observation, Observations, ObservedRefusal } from '../../../base/runtime/observations';
import type { Instant } from '../../../base/shared/brand';
import { HOUR_MS, MINUTE_MS } from '../../../base/shared/durations';
import type { SiteCheckId } from '../contract';
import type { CheckedProduct, CheckResult, Gap, SiteFault } from '../state';
import { type CallFacts, type CallFinding, findingsOf, isFailedCall } from './call-findings';

/**
 * Works out the result of each site check. Some were stored by a test. The others follow from observations, which Baton
 * notes during real work, such as when the last event came from Jira.
 */

export type SiteFacts = CallFacts & {
  readonly now: Instant;
  readonly observed: Observations;
  readonly refused: readonly ObservedRefusal[];
  /** The router's last run that released its lease. */
  readonly routerRun: Observation | undefined;
  readonly hasSlack: boolean;
};

/** Atlassian may take up to this long to deliver an event. */
const MAX_EVENT_DELAY_MS = 3 * MINUTE_MS;
const MAX_TASK_DELAY_MS = 2 * MINUTE_MS;
/** Long enough for two missed daily runs. The daily run is itself a task, so it can't report lost tasks. */
const OVERDUE_MS = 49 * HOUR_MS;

export function resultsOf(facts: SiteFacts): Record<SiteCheckId, CheckResult> {
  const { state, observed, routerRun, hasSlack } = facts;
  const { results } = state;
  const ifConfluenceConnected = (result: CheckResult) =>
    state.hasConfluence === false ? notChecked('no-confluence') : result;
  const ifSlackConnected = (result: CheckResult) => (hasSlack ? result : notChecked('no-slack'));
  const slackEvent = observed['slack-event'];
  const needsAdmin = notChecked(state.checkedAt === undefined ? 'not-run' : 'needs-admin');
  const judge = (id: SiteCheckId, probed?: CheckResult) => withCalls(probed, findingsOf(id, facts)) ?? needsAdmin;
  return {
    people: judge('people', results.people ?? notChecked('not-run')),
    names: results.names ?? needsAdmin,
    'state-field': results['state-field'] ?? notChecked('not-run'),
    'page-access': ifConfluenceConnected(judge('page-access', results['page-access'])),
    'jira-reads': judge('jira-reads'),
    'confluence-reads': ifConfluenceConnected(judge('confluence-reads')),
    'transition-edits': transitionResult(observed.transition),
    'jira-events': eventsResult('jira', facts),
    'confluence-events': ifConfluenceConnected(eventsResult('confluence', facts)),
    index: results.index ?? notChecked('not-run'),
    tasks: tasksResult(facts),
    'optional-calls': judge('optional-calls', refusalsResult(facts)),
    router: timingResult(routerRun, observed['late-router'], 'router-slow', 'no-routing'),
    slack: ifSlackConnected(
      timingResult(observed['slack-click'], observed['late-slack-answer'], 'slack-slow', 'no-click'),
    ),
    'slack-messages': ifSlackConnected(
      results['slack-messages'] ?? notChecked(state.validatingSince ? 'task-waiting' : 'not-run'),
    ),
    'slack-events': ifSlackConnected(slackEvent ? works(slackEvent.at) : notChecked('no-slack-event')),
    links: results.links ?? notChecked('no-test-link'),
    api: results.api ?? notChecked('no-test-call'),
    writes: judge('writes'),
  };
}

export const works = (at: Instant, ms?: number): CheckResult => ({ status: 'works', at, ms });
export const failed = (fault: SiteFault, at: Instant, ms?: number): CheckResult => ({
  status: 'failed',
  fault,
  at,
  ms,
});
export const notChecked = (gap: Gap): CheckResult => ({ status: 'not-checked', gap });

/**
 * Whether no event can have reported a change made at this time. After it observes an event, Baton records no others
 * until `quietUntil`, so a change up to then counts as reported.
 */
export const isUnreported = (changedAt: Instant, last: Observation | undefined): boolean =>
  last === undefined || changedAt > (last.quietUntil ?? last.at);

/** Whether the test task that was queued at this time, or a later one, has run. `ms` is its time in the queue. */
export const hasRun = (queuedAt: Instant, task: Observation | undefined): boolean =>
  task !== undefined && task.at - (task.ms ?? 0) >= queuedAt;

const taskWaitingSince = ({ state: { taskQueuedAt }, observed }: SiteFacts): Instant | undefined =>
  taskQueuedAt === undefined || hasRun(taskQueuedAt, observed.task) ? undefined : taskQueuedAt;

const mayStillReport = (since: Instant | undefined, now: Instant): boolean =>
  since !== undefined && now - since <= MAX_TASK_DELAY_MS;

export const isRunning = (facts: SiteFacts): boolean =>
  [taskWaitingSince(facts), facts.state.validatingSince].some((since) => mayStillReport(since, facts.now));

function tasksResult(facts: SiteFacts): CheckResult {
  const { now, state, observed } = facts;
  const { task } = observed;
  const since = taskWaitingSince(facts);
  if (since !== undefined) return mayStillReport(since, now) ? notChecked('task-waiting') : failed('tasks-lost', since);
  if (state.checkedAt !== undefined && now - state.checkedAt > OVERDUE_MS)
    return failed('daily-check-missing', state.checkedAt);
  if (task === undefined) return notChecked('not-run');
  return (task.ms ?? 0) > MAX_TASK_DELAY_MS ? failed('tasks-slow', task.at, task.ms) : works(task.at, task.ms);
}

function eventsResult(product: CheckedProduct, { now, state, observed }: SiteFacts): CheckResult {
  const last = observed[`${product}-event`];
  const changedAt = state.unreportedAt[product];
  if (changedAt !== undefined && isUnreported(changedAt, last) && now - changedAt > MAX_EVENT_DELAY_MS)
    return failed(`${product}-events-missing`, changedAt);
  return last === undefined ? notChecked(`no-${product}-event`) : works(last.at);
}

/** Whether Jira passed the edits on a transition's screen to Baton's workflow rule. */
export const hasEdits = ({ members = [] }: Observation): boolean =>
  members.some((name) => name.endsWith('modifiedFields'));

function transitionResult(last: Observation | undefined): CheckResult {
  if (last === undefined) return notChecked('no-transition');
  return hasEdits(last) ? works(last.at) : failed('edits-missing', last.at);
}

/** Uses the newer measurement. In a tie, the late one wins, because both may describe the same run. */
function timingResult(timely: Observation | undefined, late: Observation | undefined, fault: SiteFault, gap: Gap) {
  if (late !== undefined && late.at >= (timely?.at ?? 0)) return failed(fault, late.at, late.ms);
  return timely === undefined ? notChecked(gap) : works(timely.at, timely.ms);
}

export const lastingRefusals = ({ refused }: SiteFacts): readonly ObservedRefusal[] =>
  refused.filter(({ isLasting }) => isLasting);

/** Undefined without refusals, because that alone doesn't show that a call was made. */
function refusalsResult(facts: SiteFacts): CheckResult | undefined {
  const starts = lastingRefusals(facts).map(({ since }) => since);
  if (starts.length > 0) return failed('calls-refused', Math.min(...starts));
  return facts.refused.length > 0 ? notChecked('refused-lately') : undefined;
}

/** Adds a row's calls to the result of its probe, if it has one. The row works only if all of them were answered. */
function withCalls(probed: CheckResult | undefined, findings: readonly CallFinding[]): CheckResult | undefined {
  if (probed?.status === 'failed' || findings.length === 0) return probed;
  const failures = findings.filter(isFailedCall);
  if (failures.length > 0) return failed('calls-refused', earliestOf(failures));
  const untried = findings.find((each) => each.type === 'untried');
  if (untried !== undefined) return notChecked(untried.gap);
  return probed ?? works(earliestOf(findings));
}

const earliestOf = (findings: readonly CallFinding[]): Instant =>
  Math.min(...findings.flatMap((each) => (each.type === 'untried' ? [] : each.at)));
