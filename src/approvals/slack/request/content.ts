import { accountsAmong, emailOf, isExternal, type PersonId } from '../../../base/shared/brand';
import { shortListParts } from '../../../base/shared/format';
import { newsNoteOf } from '../../../base/shared/steps/told-channel';
import { NEVER } from '../../../base/time/instant';
import { fullNameOf } from '../../../messaging/templates/variables';
import { formatDayIn } from '../../../site/people/absence-days';
import type { SubjectState } from '../../../site/subjects/core/model';
import { peopleIn, withNames } from '../../../site/subjects/core/person-token';
import type { Definition } from '../../core/definition';
import { DIRECT } from '../../core/direct';
import type { DryRun, DryRunStep } from '../../core/dry-run';
import { needsPeople } from '../../core/steps/chosen';
import { currentApprovers } from '../../core/steps/steps';
import { indexesByDefinedStep } from '../../core/table/rows';
import { newestFirst } from '../../core/verdict/order';
import { openAmong } from '../../core/verdict/verdict';
import { tieWarningText } from '../../core/words';
import { NO_ONE_ASKED } from '../../notify/words/rule';
import { BY_RULE } from '../../notify/words/status';
import { stepConditionWithoutValues } from '../../notify/words/step-condition';
import type { ApprovalServices } from '../../services';
import { dryRunProblemText } from '../../views/dry-run-view';
import { asksText, dueText, quorumText } from '../../views/words';
import type { AccessibleSubject } from './checks';
import type { FormContent, StepLine } from './view';

type Deps = Pick<ApprovalServices, 'definitions' | 'loadApprovals' | 'dryRun' | 'profiles' | 'connections'>;

type Reader = { readonly timeZone: () => Promise<string | undefined> };

/** The approvers of each open direct request. */
type AskedDirectly = { readonly askedDirectly: readonly (readonly PersonId[])[] };

/**
 * A placeholder for the form's suggested definition, when the person has chosen to use a definition but hasn't picked
 * one.
 */
export const ANY_DEFINITION = 'any';

/**
 * What the `/baton request` form shows, or undefined if nothing can be requested on the subject. `wanted` is the
 * person's choice so far: the ID of a definition, `DIRECT`, or `ANY_DEFINITION`.
 */
export async function loadContent(
  deps: Deps,
  admitted: AccessibleSubject & Reader,
  wanted?: string,
): Promise<(FormContent & AskedDirectly) | undefined> {
  const { subject } = admitted.state;
  const [{ definitions, allowsDirect }, stored] = await Promise.all([
    deps.definitions.listOffered(subject),
    deps.loadApprovals(subject),
  ]);
  const earlier = stored.map(({ state }) => state).sort(newestFirst);
  // Of the definitions on offer, prefer the wanted one, and then the one that was last used on this subject.
  const preferredIds = [wanted, ...earlier.map(({ definition }) => definition.id)];
  const [preferred] = preferredIds.flatMap((id) => definitions.filter((definition) => definition.id === id));
  // A direct request asks chosen people without a definition. It is the default if there is no preference.
  const isDirectRequest = allowsDirect && (wanted === DIRECT || (wanted === undefined && preferred === undefined));
  const selected = isDirectRequest ? undefined : (preferred ?? definitions[0]);
  if (selected === undefined && !allowsDirect) return undefined;
  const open = openAmong(earlier).find(({ definition }) => definition.id === selected?.id);
  const openDirect = openAmong(earlier).filter(({ definition }) => definition.id === DIRECT);
  return {
    heading: subjectHeadingOf(admitted.state),
    allowsDirect,
    definitions,
    askedDirectly: openDirect.map(({ steps }) => steps.flatMap(currentApprovers).map(({ id }) => id)),
    selected: selected && {
      ...selected,
      open: open && { since: open.startedAt, url: subject.url },
      newsNote: newsNoteOf(selected),
      ...(await describePlan(deps, selected, admitted)),
    },
  };
}

/** Whether one open direct request already asks everyone in the dry run. */
export function repeatsOpenRequest({ askedDirectly }: AskedDirectly, steps: readonly DryRunStep[]): boolean {
  const chosen = steps.flatMap(({ people }) => people);
  return chosen.length > 0 && askedDirectly.some((asked) => chosen.every(({ id }) => asked.includes(id)));
}

export const subjectHeadingOf = ({ subject, content: { version } }: SubjectState): string =>
  version === undefined ? fullNameOf(subject) : `${subject.title}, version ${version}`;

const MAX_NAMED = 5;

async function describePlan(
  deps: Deps,
  definition: Definition,
  admitted: AccessibleSubject & Reader,
): Promise<{ readonly steps: readonly StepLine[]; readonly rule: DryRun['rule'] }> {
  const { state } = admitted;
  const { steps, rule } = await dryRunForSlack(deps, definition, admitted);
  const named = steps.flatMap(({ people, cannotOpen = [], condition = '' }) => [
    ...people.slice(0, MAX_NAMED).map(({ id }) => id),
    ...cannotOpen.slice(0, MAX_NAMED),
    ...peopleIn(condition),
  ]);
  const nameOf = await fetchNameLookup(deps, [...named, ...peopleIn(rule?.text ?? '')]);
  const absences = await describeAbsences(deps, steps, admitted);
  const indexesByStep = indexesByDefinedStep(steps.map(({ step }) => step));
  const youChoose = rule?.applies ? 'You choose who approves if the rule stops applying.' : 'You choose who approves.';
  const stepLines = definition.steps.map((step, position) => {
    const isChosen = needsPeople(step, state.subject);
    // A table has a line for each of its rows that applies.
    const indexes = indexesByStep[position] ?? [];
    const previews = indexes.flatMap((index) => steps[index] ?? []);
    const asked = previews.filter((each) => each.step.status !== 'left-out').map((each) => askedText(each, nameOf));
    const { moderatorExclusion } = previews.find((each) => each.step.status !== 'left-out') ?? {};
    const lines = [
      ...(isChosen ? [`${youChoose}${dueText(step, definition.terms.calendar)}`] : asked),
      ...indexes.map((index) => absences.get(index)),
      moderatorExclusion && tieWarningText(moderatorExclusion),
      withNames(previews[0]?.condition ?? '', nameOf),
    ];
    return { name: step.name, isChosen, text: lines.filter(Boolean).join('\n') || 'Skipped for now.' };
  });
  return { steps: stepLines, rule: rule && { ...rule, text: withNames(rule.text, nameOf) } };
}

/** No approval exists yet to take a `ViewForSlack` of. Of a dry run, only conditions and rows quote the subject. */
async function dryRunForSlack(
  deps: Deps,
  definition: Definition,
  { state, requester }: AccessibleSubject,
): Promise<Pick<DryRun, 'steps' | 'rule'>> {
  const [{ steps, rule }, { settings }] = await Promise.all([
    deps.dryRun(definition, state, requester),
    deps.connections.all(),
  ]);
  if (!settings.titlesOnly) return { steps, rule };
  const withoutValues = steps.map((each) => ({
    ...each,
    row: undefined,
    condition: each.step.when && stepConditionWithoutValues(each.step.when, state, each.step),
  }));
  return {
    steps: withoutValues,
    rule: rule?.applies ? { applies: true, text: `${BY_RULE}. ${NO_ONE_ASKED}` } : undefined,
  };
}

/** Lists who is unavailable in each step and when they return. Never includes the reason. */
export async function describeAbsences(
  deps: Pick<Deps, 'profiles'>,
  steps: readonly DryRunStep[],
  reader: Reader,
): Promise<ReadonlyMap<number, string>> {
  const away = steps.map(({ step, people }) =>
    step.status === 'left-out' ? [] : people.filter(({ absence }) => absence !== undefined).slice(0, MAX_NAMED),
  );
  if (away.flat().length === 0) return new Map();
  const nameOf = await fetchNameLookup(
    deps,
    away.flat().map(({ id }) => id),
  );
  const readersZone = (await reader.timeZone()) ?? 'UTC';
  function lineOf({ id, absence }: DryRunStep['people'][number]): string {
    const { until = NEVER, timeZone = readersZone } = absence ?? {};
    return `${nameOf(id)}: Not available${until === NEVER ? '' : `, back on ${formatDayIn(until, timeZone)}`}.`;
  }
  return new Map(away.map((people, index) => [index, people.map(lineOf).join('\n')]));
}

type NameOf = (id: PersonId) => string;

export async function fetchNameLookup({ profiles }: Pick<Deps, 'profiles'>, ids: readonly PersonId[]): Promise<NameOf> {
  const found = await profiles.fetchByIds(accountsAmong(ids));
  return (id) => (isExternal(id) ? emailOf(id) : (found.get(id)?.name ?? 'a colleague'));
}

/** "A, B and C", or the first few and "4 others". */
export function namesText(ids: readonly PersonId[], nameOf: NameOf, conjunction: 'and' | 'or' = 'and'): string {
  return shortListParts(ids.map(nameOf), { conjunction, serialComma: false }, MAX_NAMED - 1).join('');
}

function askedText({ step, people, problem, cannotOpen = [] }: DryRunStep, nameOf: NameOf): string {
  if (problem !== undefined) return dryRunProblemText(problem, step);
  if (people.length === 0) return `Asks ${asksText(step.asks)}.`;
  const { quorum, vote } = step;
  const ids = people.map(({ id }) => id);
  const names = namesText(ids, nameOf, quorum.type === 'any' ? 'or' : 'and');
  const isPlain = quorum.type === 'any' || quorum.type === 'all';
  const rule = isPlain ? '' : `: ${quorumText(quorum, { people: ids.length, vote: vote !== undefined })}`;
  const warning = cannotOpen.length === 0 ? '' : `\n${namesText(cannotOpen, nameOf)} can’t open it yet.`;
  return `${names}${rule}${warning}`;
}
