import type { Clock } from '../../base/ports';
import { type AccountId, accountsAmong, toApprovalId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import { kindOf } from '../../base/shared/steps/source-kinds';
import { newsNoteOf } from '../../base/shared/steps/told-channel';
import type { SubjectAccess } from '../../site/subjects/access/access';
import { CACHED_ONLY } from '../../site/subjects/access/people-lists';
import { fingerprintOf } from '../../site/subjects/content/fingerprint';
import { holds } from '../../site/subjects/core/condition';
import type { Subject, SubjectFacts, SubjectState } from '../../site/subjects/core/model';
import type { MarkMissing } from '../../site/subjects/fields/missing-fields';
import type { Staffing } from '../core/command';
import { start } from '../core/commands/start';
import type { Definition } from '../core/definition';
import type { DryRun, DryRunProblem, DryRunStep } from '../core/dry-run';
import type { Approval, Step } from '../core/model';
import { meetsRule } from '../core/rule/evidence';
import { ruleObstacleFor } from '../core/rule/obstacles';
import { inScope } from '../core/scope';
import type { RequesterChoices } from '../core/steps/chosen';
import { quorumResultOf, seatsOnOpening } from '../core/steps/quorum';
import { uncoveredAbsenceOf } from '../core/steps/stand-in';
import { exclusionReason, groupsOf, toOpenStep } from '../core/steps/steps';
import { neededStaffing } from '../core/whom-to-ask/instead';
import { withoutReserve } from '../core/whom-to-ask/reserve';
import type { Confinement } from '../definition/space/confinement';
import { type RuleResult, rulePreviewText } from '../notify/words/rule';
import { stepConditionText } from '../notify/words/step-condition';
import { stepRowText } from '../notify/words/step-row';
import type { ApproverLookup } from './approver-lookup';

const MAX_CHECKED = 25;

/** Shows what a definition would do on a subject. Looks everything up, but stores and sends nothing. */
export function createDryRun({
  clock,
  approverLookup,
  access,
  confinement,
  markMissing,
  loadApprovals,
}: {
  loadApprovals: LoadApprovals;
  markMissing: MarkMissing;
  clock: Clock;
  approverLookup: ApproverLookup;
  access: Pick<SubjectAccess, 'fetchAccess'>;
  confinement: Pick<Confinement, 'findStartRefusal'>;
}) {
  return async function dryRun(
    definition: Definition,
    unmarked: SubjectState,
    requester: AccountId,
    choices: RequesterChoices = {},
    listAgeMs?: number,
  ): Promise<DryRun> {
    // Step conditions need to know which fields the work item can't have. The start condition doesn't.
    const state = await markMissing(unmarked, definition);
    const { subject, facts, content } = state;
    const { startWhen, scope } = definition;
    const automatic = {
      defined: startWhen !== undefined,
      applies: startWhen !== undefined && holds(startWhen, unmarked.facts),
    };
    if (!inScope(scope, subject)) return { refused: 'out-of-scope', automatic, steps: [] };
    const refused = definition.space && (await confinement.findStartRefusal(definition, subject));
    if (refused !== undefined) return { refused, automatic, steps: [] };

    const basis = fingerprintOf(content, definition.terms.changes);
    const { involved, creator } = state;
    const about = { subject, facts, content, involved, creator };
    const request = { ...about, id: toApprovalId('dry-run'), basis, requester, automatic: false };
    const begun = start(definition, { ...request, ...choices }, clock.now());
    if (!begun.ok) return { refused: begun.error, automatic, steps: [] };

    const approval = begun.value.next;
    const result = await testRule(loadApprovals, approval, facts);
    const { approveWhen } = definition.terms;
    const rule = approveWhen && { applies: result === 'applies', text: rulePreviewText(approveWhen, result, state) };
    const newsNote = newsNoteOf(definition);
    if (rule?.applies) return { automatic, rule, steps: [], newsNote };

    const groups = groupsOf(approval.steps);
    // Steps that run in parallel share a group. Groups are numbered from 1.
    const groupNumberOf = (index: number): number => groups.findIndex((group) => group.includes(index)) + 1;
    const steps = await inParallel([...approval.steps.keys()], (index) =>
      simulateStep(approval, index, state, groupNumberOf(index), listAgeMs),
    );
    return { automatic, rule, steps: steps.flatMap((step) => step ?? []), newsNote };
  };

  async function simulateStep(
    approval: Approval,
    index: number,
    state: SubjectState,
    group: number,
    listAgeMs: number | undefined,
  ): Promise<DryRunStep | undefined> {
    const step = approval.steps[index];
    if (step === undefined) return undefined;
    const condition = step.when && stepConditionText(step.when, state, step);
    const row = step.row && stepRowText(step.row, state);
    const lookup = await approverLookup.lookUp(approval, index, state, listAgeMs);
    const moderatorExclusion = moderatorExclusionIn(approval, step, lookup?.staffing);
    const delivery = step.delivery ?? approval.terms.delivery;
    const outline = { step, group, condition, row, delivery, moderatorExclusion };
    // A step whose people have yet to be chosen isn't stuck.
    const isUnchosen = kindOf(step.asks).isChosen && step.approvers.length === 0;
    if (lookup === undefined || isUnchosen) return { ...outline, people: [], excluded: [], clock: lookup?.clock };

    const eligible = neededStaffing(approval, index, lookup.staffing);
    const opening = { ...toOpenStep(step, clock.now()), withoutAccess: eligible.withoutAccess };
    const staffing = withoutReserve(approval, { index, step: opening }, eligible, clock.now());
    const { excluded, away } = staffing;
    const stepSeats = { approvers: staffing.people, withoutAccess: staffing.withoutAccess };
    const people = staffing.people.map((person) => ({
      ...person,
      isInstead: staffing.instead?.people.includes(person.id) || undefined,
      absence: uncoveredAbsenceOf({ ...approval, away }, person.id, stepSeats),
    }));
    // Outsiders decide without access to the work item, unless sharing it with them has stopped.
    const needAccess = people.filter(({ id }) => approval.sharing?.isStopped || !staffing.outside?.includes(id));
    const cannotOpen = await findPeopleWithoutAccess(needAccess, state.subject);
    const problem = problemOf(step, staffing) ?? (await findWarning(approval, step, state));
    return { ...outline, people, cannotOpen, excluded, problem, clock: lookup.clock };
  }

  async function findWarning(approval: Approval, step: Step, state: SubjectState): Promise<DryRunProblem | undefined> {
    if (step.asks.type !== 'space-permission') return undefined;
    const { others = [] } = await approverLookup.fetchPrincipals(approval, step, state, CACHED_ONLY);
    return others.length > 0 ? 'holders-unlisted' : undefined;
  }

  /**
   * Each check counts toward a rate limit shared by all customers, so only the first people in a long list are checked.
   */
  async function findPeopleWithoutAccess(people: Staffing['people'], subject: Subject): Promise<readonly AccountId[]> {
    const accounts = accountsAmong(people.map(({ id }) => id)).slice(0, MAX_CHECKED);
    const found = await inParallel(accounts, async (id) =>
      (await access.fetchAccess(subject, id)) === 'no' ? [id] : [],
    );
    return found.flat();
  }
}

/** Without a lookup, only the exclusions that the approval itself knows are found. */
function moderatorExclusionIn(approval: Approval, step: Step, staffing?: Staffing): DryRunStep['moderatorExclusion'] {
  const { vote, exclude } = step;
  if (vote?.tie !== 'moderator' || vote.moderator === undefined) return undefined;
  const { excluded, ineligible } = staffing ?? step;
  return exclusionReason(approval, { exclude, excluded, ineligible }, vote.moderator);
}

type LoadApprovals = (subject: Subject) => Promise<readonly { readonly state: Approval }[]>;

/** What the rule would do with an approval that has yet to start. Reads the store only if the subject meets the rule. */
export async function testRule(
  loadApprovals: LoadApprovals,
  trial: Approval,
  facts: SubjectFacts,
): Promise<RuleResult> {
  if (!meetsRule(trial.terms, facts)) return 'not-met';
  const onSubject = (await loadApprovals(trial.subject)).map(({ state }) => state);
  return ruleObstacleFor(trial, onSubject) ?? 'applies';
}

export type DryRunner = ReturnType<typeof createDryRun>;

/** Also reports a quorum that these approvers could never reach. */
export function problemOf(step: Step, { people, excluded, problem, instead }: Staffing): DryRunProblem | undefined {
  if (problem !== undefined) return problem;
  const approvers = people.map(({ id, delegates }) => ({
    id,
    delegates,
    round: 0,
    isInstead: instead?.people.includes(id) || undefined,
  }));
  const opening = { ...step, approvers, excluded };
  const quorumResult = quorumResultOf({ ...opening, places: seatsOnOpening(opening) });
  return quorumResult === 'out-of-reach' ? 'quorum-out-of-reach' : undefined;
}
