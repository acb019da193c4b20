/**
 * Approve without asking. The rule needs an amount, and is off while an objection stands in the series, or another of its
 * requests is open. This goes by what people said, in the order in which they said it.
 */

import { amountSizeOf } from './company';
import { type Approval, at, isFinal, isRuleTrue, type Memory } from './memory';
import type { Setup } from './setups';
import { rejectersInSeries } from './silence';

/** Whether someone has objected in a step, and has neither undone that nor approved there, and people haven't passed it. */
const hasStandingObjection = ({ steps }: Setup, memory: Memory): boolean =>
  steps.some((_, index) => rejectersInSeries(memory, index).length > 0);

/** An objection may also count until people have approved the whole request, or a later one. */
const hasObjectionInView = ({ said = [], approvals }: Memory): boolean =>
  said.some(({ n, what }) => what === 'reject' && !approvals.slice(n).some(isApprovedByPeople));

const isApprovedByPeople = (approval: Approval): boolean =>
  approval.outcome === 'approved' && !approval.isByRule && isFinal(approval);

const hasDecision = ({ steps }: Approval): boolean => steps.some(({ seats }) => seats.some(({ answer }) => answer));

/** Notes what today's amount means for a request. */
export function followRule(setup: Setup, memory: Memory, approval: Approval): void {
  if (hasAmount(memory)) approval.isUntouched = undefined;
  if (approval.isByRule && !isRuleTrue(setup, memory)) approval.hasLostRule = true;
}

const hasAmount = ({ content }: Memory): boolean => amountSizeOf(content) !== 'empty';

/** Judges whether the rule has approved the request at position `n`, or has left it to people. */
export function faultOfRule(setup: Setup, before: Memory, memory: Memory, n: number): string | undefined {
  const [former, approval] = [before.approvals[n], at(memory.approvals, n)];
  if (setup.approveWhen === undefined || former?.outcome !== undefined) return undefined;
  const others = memory.approvals.filter((other) => other !== approval);
  if (approval.isByRule)
    return faultOfApproving(setup, memory, others) ?? (former && faultOfSecondTest(before, former));
  const isTested = former === undefined || former.isUntouched;
  const isOn = !hasStandingObjection(setup, memory) && !hasObjectionInView(memory) && others.every(isFinal);
  return isTested && isOn && isRuleTrue(setup, memory)
    ? 'Honest: people are asked although the rule is true'
    : undefined;
}

function faultOfApproving(setup: Setup, memory: Memory, others: readonly Approval[]): string | undefined {
  if (!isRuleTrue(setup, memory)) return 'Complete: the rule approved without evidence';
  if (hasStandingObjection(setup, memory)) return 'Heard: the rule approved past an objection';
  return others.some(({ outcome }) => !outcome) ? 'Heard: the rule approved beside an open request' : undefined;
}

/** An open request is tested again only when its forgotten amount arrives. */
function faultOfSecondTest(before: Memory, former: Approval): string | undefined {
  if (hasAmount(before)) return 'No shortcut: the rule approved a request that had an amount';
  return hasDecision(former) ? 'Heard: the rule approved a request in which someone had decided' : undefined;
}

/** Whether the request started by itself, was approved by rule, and has just lost its grounds. */
export function hasOutgrownRule(before: Memory, memory: Memory, n: number): boolean {
  const { isAutomatic, hasLostRule } = at(memory.approvals, n);
  return Boolean(isAutomatic && hasLostRule) && !before.approvals[n]?.hasLostRule;
}
