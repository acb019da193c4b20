import { nameOfPlace, PLACES } from '../cast';
import { effectText, labelOf } from '../definition-form';
import { historyOf } from '../history';
import { allSeriesOf, isOverruledIn, type Judged, sureHolderOf } from '../invariants/series';
import { outdates } from '../records';
import { isOpenToApp } from '../world-log';
import { type Case, type Evidence, isGone } from './evidence';

/**
 * Checks that the subject gets one comment and one set of effects per outcome. An overruled approval has no effects.
 */
export function subjectPromises(evidence: Evidence): string[] {
  const { day, cases } = evidence;
  return PLACES.flatMap((place) => {
    const seen = look(evidence, place);
    if (seen === undefined || day.world.gone.has(place.id)) return [];
    const own = cases.filter(({ kept }) => kept.approval.subject.id === place.id);
    const broken = [
      ...day.stage.plans
        .filter((plan) => plan.place === place)
        .flatMap((plan) =>
          planPromises(
            own.filter((each) => each.plan === plan),
            plan,
            seen,
            allSeriesOf(day, plan, { at: day.stage.now(), trustsRecord: true }),
            !isOpenToApp(day.world, place, day.stage.now(), day.stage.now()),
          ),
        ),
      ...(own.length === 0 && seen.properties['baton-approval'] ? ['a property without an approval'] : []),
    ];
    return broken.map((each) => `subjects: ${nameOfPlace(place)}: ${each}`);
  });
}

type Seen = {
  readonly texts: readonly string[];
  readonly labels: readonly string[];
  readonly properties: Readonly<Record<string, unknown>>;
};

function look({ day: { stage } }: Evidence, { kind, id }: { kind: string; id: string }): Seen | undefined {
  const { jira, confluence } = stage.sandbox;
  if (kind === 'page') {
    const page = confluence.page(id);
    return page && { texts: page.comments.map(({ text }) => text), labels: page.labels, properties: page.properties };
  }
  const item = jira.workItem(id);
  return (
    item && {
      texts: item.comments.map(({ body }) => JSON.stringify(body)),
      labels: item.labels,
      properties: item.properties,
    }
  );
}

function planPromises(
  own: readonly Case[],
  plan: Case['plan'],
  { texts, labels }: Seen,
  allSeries: readonly Judged[],
  isHidden: boolean,
): string[] {
  const count = (part: string) => texts.filter((text) => text.includes(part)).length;
  const outcomes = ['approved', 'rejected', 'expired', 'cancelled'].flatMap((outcome) => {
    const settled = own.filter(({ kept: { approval } }) => approval.status === outcome && approval.settled);
    const told = range(settled, ({ kind }) => kind === 'outcome-comment');
    const votesClosed = outcome === 'approved' ? count(`${plan.name}: vote closed`) : 0;
    const broken = within(
      count(`${plan.name}: ${outcome}`) + votesClosed,
      told,
      `comments on ${plan.name}, ${outcome}`,
    );
    const followed = effects(plan.terms.effects ? settled : [], 0, allSeries, own);
    const isTold = outcome === 'approved' || outcome === 'rejected';
    return [
      ...broken,
      ...(isTold ? within(count(effectText(plan, outcome)), followed, `effects of ${plan.name}, ${outcome}`) : []),
    ];
  });
  const approved = own.filter(
    ({ kept: { approval } }) => plan.terms.effects && approval.status === 'approved' && approval.settled,
  );
  const labelled = effects(
    approved.filter(({ kept }) => allSeries.some((series) => sureHolderOf(series) === kept.key)),
    1,
    allSeries,
    own,
  );
  const everApproved = own.filter(({ kept: { approval } }) => approval.status === 'approved' && approval.settled);
  const followUps = count(`The approval “${plan.name}”`);
  outcomes.push(...within(followUps, { least: 0, most: everApproved.length }, `follow-up comments on ${plan.name}`));
  const has = labels.includes(labelOf(plan));
  if (has && approved.length === 0) outcomes.push(`is labelled ${labelOf(plan)} for nothing`);
  // Baton can't put a label back while the subject is hidden from it, but it has to record that failure.
  const isLockedOut =
    isHidden && own.some(({ rows }) => rows.some(({ topic, status }) => topic === 'labels' && status === 'dead'));
  if (!has && labelled.least > 0 && !isLockedOut) outcomes.push(`is not labelled ${labelOf(plan)}`);
  return [...outcomes, ...own.flatMap(prematurely)];
}

/** Returns the range of expected counts. A row that is marked as failed may still have taken effect. */
function range(settled: readonly Case[], which: (row: Case['rows'][number]) => boolean) {
  const due = settled.filter((each) => !isGone(each));
  const dead = due.filter(({ rows }) => rows.some((row) => which(row) && row.status === 'dead')).length;
  return { least: due.length - dead, most: due.length };
}

/**
 * An outdated approval has no effects. The exceptions are an approval that became outdated only after it was settled,
 * and one whose content was restored before the effects were planned.
 */
function effects(settled: readonly Case[], place: number, allSeries: readonly Judged[], own: readonly Case[]) {
  const mayBeOverruled = ({ kept }: Case) => allSeries.some(({ worst }) => isOverruledIn(worst, kept.key));
  const which = ({ kind, round }: Case['rows'][number]) => kind === 'effect' && round === place;
  const { most } = range(
    settled
      .filter((each) => !wasOverruledFirst(each, allSeries))
      .filter((each) => !outdatedIn(each).before || wasRestoredFor(each, each.rows.find(which))),
    which,
  );
  const { least } = range(
    settled.filter(
      (each) =>
        !outdatedIn(each).before &&
        !outdatedIn(each).after &&
        !wasDroppedWithOutcome(each, each.rows.find(which), own) &&
        (each.kept.approval.status !== 'approved' || !mayBeOverruled(each)),
    ),
    which,
  );
  return { least, most };
}

/** An action that had to wait is dropped, and the history says so, if its approval was deleted or replaced. */
const wasDroppedWithOutcome = (
  { kept }: Case,
  effect: Case['rows'][number] | undefined,
  own: readonly Case[],
): boolean =>
  effect?.progress.reason === 'outcome-ended' &&
  (kept.approval.shelved?.as === 'deleted' ||
    own.some((other) => other.kept.approval.startedAt > kept.approval.startedAt));

/** Whether a rejection that still stands had overruled an approved approval before that was final. */
function wasOverruledFirst({ kept: { key, approval }, entries }: Case, allSeries: readonly Judged[]): boolean {
  const settledAt = entries.findLast(({ event }) => event.type === 'approval.settled')?.at ?? 0;
  const earlier = ({ best }: Judged) => best.filter(({ rejectedByPeopleAt = 0 }) => rejectedByPeopleAt < settledAt);
  return approval.status === 'approved' && allSeries.some((series) => isOverruledIn(earlier(series), key));
}

function outdatedIn({ entries, plan }: Case): { readonly before: boolean; readonly after: boolean } {
  const end = entries.findLastIndex(({ event }) => event.type === 'approval.settled');
  const { outdated, lacksSteps } = historyOf({ plan }, entries.slice(0, end));
  return { before: outdated || lacksSteps, after: entries.slice(end).some(({ event }) => outdates(event)) };
}

function wasRestoredFor({ entries, plan }: Case, effect: Case['rows'][number] | undefined): boolean {
  if (effect === undefined) return false;
  const { outdated, lacksSteps } = historyOf(
    { plan },
    entries.filter(({ at }) => at <= effect.createdAt),
  );
  return !outdated && !lacksSteps;
}

const within = (count: number, { least, most }: { least: number; most: number }, what: string) =>
  count < least || count > most ? [`${count} ${what}, and there must be ${least} to ${most}`] : [];

/** Finds effects that didn't wait until the outcome was final. */
const prematurely = ({ kept, rows, plan }: Case): string[] =>
  kept.approval.settled
    ? []
    : rows
        .filter(({ kind }) => kind === 'effect' || kind === 'outcome-comment')
        .map(({ kind }) => `${kind} of ${plan.name}, which is not settled`);
