import type { Clock } from '../../base/ports';
import { isTimeUp } from '../../base/runtime/time-left';
import type { PersonId } from '../../base/shared/brand';
import { inParallel, inSequence } from '../../base/shared/parallel';
import { kindOf } from '../../base/shared/steps/source-kinds';
import type { Delivery } from '../../messaging/core/delivery';
import type { Subject } from '../../site/subjects/core/model';
import { splitAtPeople } from '../../site/subjects/core/person-token';
import { MAX_PEOPLE } from '../core/definition';
import { asUnchecked, type DryRun, type DryRunProblem, type DryRunStep } from '../core/dry-run';
import { needsPeople } from '../core/steps/chosen';
import { isNamingProblem, type NamingProblem } from '../core/steps/naming-problems';
import { rowLabelOf } from '../core/table/labels';
import { lacksRow } from '../core/table/rows';
import { excludedText, stuckText, tieWarningText } from '../core/words';
import type { DeliveryPreview, PreviewDelivery } from './delivery-preview';
import type { DryRunView } from './editor-contract';
import { asksText, quorumText, refusedText, toAwayView } from './words';

/** A dry run shows whom a definition would ask about a subject, and how, without starting an approval. */

/** These texts are short, because the page also lists who is excluded and why. */
const PROBLEMS: Record<Exclude<DryRunProblem, NamingProblem>, string> = {
  'nobody-to-ask': 'This step has no approvers.',
  'nobody-active': 'None of the approvers can decide.',
  'too-many-people': `This step has more than ${MAX_PEOPLE} approvers.`,
  'group-deleted': 'This step names a deleted group. Remove it, or choose another.',
  'group-hidden': stuckText('', 'group-hidden', []),
  'role-hidden': stuckText('', 'role-hidden', []),
  'too-many-permissions': stuckText('', 'too-many-permissions', []),
  'list-incomplete': stuckText('', 'list-incomplete', []),
  'holders-unlisted':
    'Some people have this permission through a team or a class such as “All Confluence admins”. Baton can’t see who they are, so they won’t be asked.',
  'quorum-out-of-reach': 'This step can’t get enough approvals.',
  unchecked: 'Baton ran out of time before it could look up this step’s approvers.',
};

export const dryRunProblemText = (problem: DryRunProblem, step: DryRunStep['step']): string =>
  isNamingProblem(problem) || (problem === 'nobody-to-ask' && (kindOf(step.asks).followsField || lacksRow(step)))
    ? stuckText('This step', problem, [], step.asks)
    : PROBLEMS[problem];

type Deps = { clock: Clock; previewDelivery: PreviewDelivery };

/** Looks up how people are reached, a portion at a time. The steps for which no time is left say so. */
export async function buildDryRunView(run: DryRun, subject: Subject, deps: Deps): Promise<DryRunView> {
  const { key, title, url, kind } = subject;
  const plain = run.steps.map(({ step }) => step);
  const labeled = run.steps.map((each) => ({ ...each, step: { ...each.step, name: rowLabelOf(plain, each.step) } }));
  const portions = inPortions(labeled);
  const steps = await inSequence(portions, (portion) => {
    const isLate = portion !== portions[0] && isTimeUp(deps.clock);
    return buildStepViews(isLate ? portion.map(asUnchecked) : portion, subject, deps);
  });
  return {
    subject: { key, title, url },
    problems: run.refused === undefined ? [] : [refusedText(run.refused, kind)],
    automatic: run.automatic,
    newsNote: run.newsNote,
    rule: run.rule && { applies: run.rule.applies, text: splitAtPeople(run.rule.text) },
    steps: steps.flat(),
  };
}

/** Each portion has as many approvers as an approval can have, so most definitions need only one. */
function inPortions(steps: readonly DryRunStep[]): readonly (readonly DryRunStep[])[] {
  const portions: DryRunStep[][] = [];
  for (const step of steps) {
    const last = portions.at(-1) ?? [];
    const approvers = new Set([...last, step].flatMap(({ people }) => people.map(({ id }) => id)));
    if (last.length > 0 && approvers.size <= MAX_PEOPLE) last.push(step);
    else portions.push([step]);
  }
  return portions;
}

/** Looks up contact methods only once for all steps that have the same delivery settings. */
async function buildStepViews(
  steps: readonly DryRunStep[],
  subject: Subject,
  { previewDelivery }: Deps,
): Promise<DryRunView['steps']> {
  const deliveries = new Map(steps.map(({ delivery }) => [deliveryKey(delivery), delivery]));
  const previews = await inParallel([...deliveries], async ([settingsKey, delivery]) => {
    const sameDelivery = steps.filter((step) => deliveryKey(step.delivery) === settingsKey);
    const externalApprovers = peopleOf(sameDelivery.filter(({ step }) => kindOf(step.asks).isExternal));
    return [settingsKey, await previewDelivery(peopleOf(sameDelivery), delivery, externalApprovers, subject)] as const;
  });
  const previewsByDelivery = new Map(previews);
  return steps.flatMap((step) => {
    const preview = previewsByDelivery.get(deliveryKey(step.delivery));
    return preview === undefined ? [] : [toDryStepView(step, preview, subject)];
  });
}

const deliveryKey = (delivery: Delivery | undefined) => JSON.stringify(delivery ?? 'site');

const peopleOf = (steps: readonly DryRunStep[]): readonly PersonId[] => [
  ...new Set(
    steps.flatMap(({ people }) =>
      people.flatMap(({ id, delegates }) => [id, ...delegates.map((delegate) => delegate.id)]),
    ),
  ),
];

function toDryStepView(
  { step, group, condition, row, people, cannotOpen = [], excluded, problem, moderatorExclusion, clock }: DryRunStep,
  { where, to }: DeliveryPreview,
  subject: Subject,
): DryRunView['steps'][number] {
  const whereExternal = people.some(({ id }) => to.get(id) === 'slack-message') ? 'direct message' : 'email';
  const approverCount = people.length === 0 ? {} : { people: people.length };
  return {
    name: step.name,
    group,
    included: step.status !== 'left-out',
    isChosen: needsPeople(step, subject) || undefined,
    condition: condition === undefined ? undefined : splitAtPeople(condition),
    row,
    terms: { quorum: step.quorum, deadline: step.deadline },
    asks: asksText(step.asks),
    where: kindOf(step.asks).isExternal ? whereExternal : where,
    quorum: quorumText(step.quorum, { vote: step.vote !== undefined, ...approverCount }),
    people: people.map(({ id, delegates, absence, isInstead }) => ({
      id,
      isInstead,
      away: toAwayView(absence),
      delegates: delegates.map((delegate) => delegate.id),
      reachedBy: to.get(id) ?? 'nobody',
      cannotOpen: cannotOpen.some((person) => person === id) || undefined,
    })),
    excluded: excluded.map((person) => ({ id: person.id, because: excludedText(person) })),
    problem: problem && dryRunProblemText(problem, step),
    tieWarning: moderatorExclusion && tieWarningText(moderatorExclusion),
    dueAt: clock?.dueAt,
    reminders: clock?.remindAt ?? [],
    escalations: clock?.escalations ?? [],
  };
}
