import type { SiteCheckEvidence, SiteCheckId, SiteCheckRow, SiteCheckView } from '../contract';
import type { CheckResult, SiteFault } from '../state';
import { findingsOf, isFailedCall } from './call-findings';
import { describeFailedCalls, describeFallbacks, describeUntriedCalls, nameFailedCalls } from './describe-calls';
import { describeRefusedCalls } from './refusal-words';
import { isRunning, lastingRefusals, resultsOf, type SiteFacts } from './results';
import { TITLES } from './titles';
import { FAULTS, GAPS } from './words';

const ORDER: readonly CheckResult['status'][] = ['failed', 'not-checked', 'works'];
/** These checks watch real traffic instead of running a test, so they show when it was last seen. */
const PASSIVE: readonly SiteCheckId[] = [
  'transition-edits',
  'jira-events',
  'confluence-events',
  'slack',
  'slack-events',
];
const TESTS: Partial<Record<SiteCheckId, SiteCheckRow['test']>> = { links: 'link', api: 'command' };

function sortedResults(facts: SiteFacts): readonly (readonly [SiteCheckId, CheckResult])[] {
  const results = Object.entries(resultsOf(facts)) as [SiteCheckId, CheckResult][];
  return results.toSorted(([, a], [, b]) => ORDER.indexOf(a.status) - ORDER.indexOf(b.status));
}

function evidenceOf(
  id: SiteCheckId,
  result: Extract<CheckResult, { status: 'works' }>,
  facts: SiteFacts,
): SiteCheckEvidence {
  const { at, ms, isBelowFolder } = result;
  const fallbacks = findingsOf(id, facts).filter(({ type }) => type === 'fallback');
  if (fallbacks.length > 0) return { type: 'text', text: describeFallbacks(fallbacks) };
  if (isBelowFolder === false) return { type: 'text', text: 'Tested, but not in a folder' };
  if (ms !== undefined) return { type: 'duration', ms };
  return { type: PASSIVE.includes(id) ? 'last' : 'tested', at };
}

function describeFault(id: SiteCheckId, fault: SiteFault, facts: SiteFacts): { effect: string; remedy: string } {
  const failures = findingsOf(id, facts).filter(isFailedCall);
  const hasRefusedJobs = id === 'optional-calls' && lastingRefusals(facts).length > 0;
  if (fault === 'calls-refused' && !hasRefusedJobs) return describeFailedCalls(failures);
  const words = fault === 'calls-refused' ? describeRefusedCalls(lastingRefusals(facts)) : FAULTS[fault];
  return { ...words, effect: `${nameFailedCalls(failures)} ${words.effect}` };
}

function toRow(id: SiteCheckId, result: CheckResult, facts: SiteFacts): SiteCheckRow {
  const row = { id, title: TITLES[id], test: TESTS[id] };
  switch (result.status) {
    case 'works':
      return { ...row, status: 'works', evidence: evidenceOf(id, result, facts) };
    case 'failed': {
      const words = describeFault(id, result.fault, facts);
      return { ...row, status: 'failed', ...words, effect: `${words.effect} ${result.detail ?? ''}`.trim() };
    }
    case 'not-checked':
      return { ...row, status: 'not-checked', how: describeUntriedCalls(findingsOf(id, facts)) || GAPS[result.gap] };
  }
}

export const toView = (facts: SiteFacts): SiteCheckView => ({
  checkedAt: facts.state.checkedAt,
  isRunning: isRunning(facts),
  checks: sortedResults(facts).map(([id, result]) => toRow(id, result, facts)),
});

const timeOf = (at: number): string => new Date(at).toISOString();
const formatMeasurement = ({ at, ms }: { at: number; ms?: number }): string =>
  ms === undefined ? timeOf(at) : `${timeOf(at)}, ${ms} ms`;

function describe(result: CheckResult): string {
  switch (result.status) {
    case 'works':
      return `works (${formatMeasurement(result)}${result.isBelowFolder ? ', also in a folder' : ''})`;
    case 'failed':
      return `FAILED (${result.fault}, ${formatMeasurement(result)})`;
    case 'not-checked':
      return `not checked (${result.gap})`;
  }
}

function reportCalls({ state, uses }: SiteFacts): readonly string[] {
  const checked = Object.entries(state.calls ?? {}).flatMap(([call, outcome]) => {
    if (outcome.type === 'answered') return [];
    const reason = outcome.type === 'untried' ? outcome.gap : (outcome.status ?? 'no status');
    return `Call ${call}: ${outcome.type} (${reason})`;
  });
  const used = Object.entries(uses).flatMap(([call, { refused }]) =>
    refused ? `Refused: ${call} (${refused.status}, ${timeOf(refused.since)} to ${timeOf(refused.at)})` : [],
  );
  return [...checked, ...used];
}

/** Built only from codes, times and member names, so that an admin can share it without reading it first. */
export function toReport(facts: SiteFacts): string {
  const { now, state, observed } = facts;
  const { transition, 'late-slack-answer': lateAnswer, 'late-router': lateRouter } = observed;
  return [
    `Baton site check, copied at ${timeOf(now)}`,
    `Last run: ${state.checkedAt === undefined ? 'never' : timeOf(state.checkedAt)}`,
    ...sortedResults(facts).map(([id, result]) => `${TITLES[id]}: ${describe(result)}`),
    ...(transition ? [`Members of the last transition: ${transition.members?.join(', ')}`] : []),
    ...(lateAnswer ? [`Last late answer to Slack: ${formatMeasurement(lateAnswer)}`] : []),
    ...(lateRouter ? [`Last late routing run: ${formatMeasurement(lateRouter)}`] : []),
    ...facts.refused.map(
      ({ call, code, since, at }) => `Refused: ${call} (${code}, ${timeOf(since)} to ${timeOf(at)})`,
    ),
    ...reportCalls(facts),
    ...state.errors.map(({ probe, error, status = 'no status' }) => `Not finished: ${probe} (${error}, ${status})`),
  ].join('\n');
}
