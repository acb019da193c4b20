import {
  holderOf,
  isOverruled,
  reasonsAgainst,
  reasonsAgainstVerdict,
  type Series,
  type Told,
} from '../../model/series';
import type { Day } from '../day-log';
import type { Plan } from '../plan';
import type { Poll, PolledStep } from '../polling';
import { watchedFieldValues } from '../watched-fields';
import { commandsOn, hasUndone } from './commands';
import { hasConsentHere } from './complete';
import { factsDuring, isBoundToContent, isReadable, isSameContent, missingSteps } from './facts';
import { type Applied, approvalsOf, type Observed, observedOn } from './observed';

/** Tells the model in `test/model` what happened to each series, and asks it what that means. */

/**
 * The day's log leaves some things open, such as which side of a read an edit fell on. `best` settles them in favor of
 * an approval, and `worst` against it. A verdict may hold if it does at best, and must if it does at worst.
 */
type Doubt = 'best' | 'worst';

/** Forge can take this long to deliver a product's event. */
const EVENT_DELAY_MS = 180_000;

export type Judged = {
  readonly plan: Plan;
  /** Oldest first. */
  readonly approvals: readonly Observed[];
} & Readonly<Record<Doubt, Series>>;

/** With `trustsRecord`, an edit or a move counts only if the web API has shown it. */
type Moment = { readonly at: number; readonly trustsRecord?: boolean };

/** A definition has one series. Each direct request begins its own. */
export function allSeriesOf(day: Day, plan: Plan, moment: Moment): readonly Judged[] {
  const own = observedOn(day, { plan, until: moment.at }).toSorted((one, other) => startOf(one) - startOf(other));
  const firstOf = (each: Observed): Observed => {
    const former = own.find(({ id }) => id === each.polls[0]?.follows);
    return former === undefined ? each : firstOf(former);
  };
  const groups = plan.direct
    ? [...new Set(own.map(firstOf))].map((first) => own.filter((each) => firstOf(each) === first))
    : [own];
  return groups
    .filter((approvals) => approvals.length > 0)
    .map((approvals) => {
      const seriesAt = (doubt: Doubt) => approvals.flatMap((each) => toTold(each, moment, doubt) ?? []);
      return { plan, approvals, best: seriesAt('best'), worst: seriesAt('worst') };
    });
}

const startOf = ({ polls }: Observed): number => polls[0]?.startedAt ?? 0;

export const mayHold = ({ best }: Judged): boolean => holderOf(best) !== undefined;

/** The ID of the approval by which the verdict holds beyond doubt. */
export const sureHolderOf = ({ worst }: Judged): string | undefined => holderOf(worst)?.id;

/** Why the verdict doesn't hold, judging by the newest approval that was approved. */
export function reasonsOf({ best }: Judged): string {
  const approved = best.findLast(({ end }) => end === 'approved');
  return approved === undefined ? 'nothing is approved' : reasonsAgainstVerdict(best, approved).join('; ');
}

const ask = <T>(question: (series: Series, approval: Told) => T, series: Series, id: string): T | undefined => {
  const approval = series.find((each) => each.id === id);
  return approval && question(series, approval);
};

export const holdsItself = (series: Series, id: string): boolean => ask(reasonsAgainst, series, id)?.length === 0;

export const isOverruledIn = (series: Series, id: string): boolean => ask(isOverruled, series, id) === true;

function toTold(observed: Observed, moment: Moment, doubt: Doubt): Told | undefined {
  const poll = observed.polls.at(-1);
  if (poll === undefined) return undefined;
  const { state, follows, final: isFinal, isDeleted = false, validUntil = Number.POSITIVE_INFINITY } = poll;
  const isRejectedByPeople = poll.steps.some(
    (step) => step.state === 'rejected' && (step.closedBecause !== 'expiry' || step.vote?.winner !== undefined),
  );
  const consents = poll.steps.flatMap((step, index) => [...consentsIn(step), ...silenceIn(observed, index, doubt)]);
  return {
    id: observed.id,
    follows,
    end: state === 'pending' ? undefined : state,
    isFinal,
    isDeleted,
    hasValidity: poll.validUntil !== undefined,
    isAboutEdit: doubt === 'worst' && isEditedPage(observed, moment),
    isCurrent: moment.at < validUntil && isUpToDate(observed, poll, moment, doubt),
    hasObjection:
      observed.applied.some((decision) => isStandingObjection(observed, decision, doubt)) ||
      (doubt === 'worst' && isHalfRestarted(observed)),
    rejectedByPeopleAt: state === 'rejected' && isRejectedByPeople ? poll.closedAt : undefined,
    consentSince: Math.min(...consents),
  };
}

/** Any request that a person makes on such a page may be about its edit. */
const isEditedPage = ({ day, plan: { place } }: Observed, { at }: Moment): boolean =>
  place.kind === 'page' && day.world.text.get(place.id)?.at(at) !== undefined;

function isUpToDate(observed: Observed, poll: Poll, { at, trustsRecord }: Moment, doubt: Doubt): boolean {
  const close = approvalsOf(observed).at(-1);
  if (poll.state !== 'approved' || close === undefined) return true;
  if (doubt === 'worst') return isUntouched(observed, close, at) && !(trustsRecord && poll.outdated);
  const isUpToDateAt = (time: number): boolean => {
    const now = { readFrom: time, at: time };
    const isUnchanged = !isBoundToContent(observed) || isSameContent(observed, close, now);
    return isUnchanged && missingSteps(observed, poll, now).length === 0 && hasConsentHere(observed, close, time);
  };
  if (!trustsRecord) return isUpToDateAt(at);
  const lastChanceAt = lastChanceToRead(observed);
  // A deleted subject can't be read, so an edit or a move whose event was still on its way is never seen.
  if (lastChanceAt !== undefined && isUpToDateAt(Math.max(close.at, lastChanceAt - EVENT_DELAY_MS))) return true;
  // The web API reads the subject itself. It is ahead of the record if that is hidden, or was edited during the write.
  return !poll.outdated || !isReadable(observed, poll) || isUpToDateAt(poll.readFrom);
}

/** When the subject was deleted or, if other sites had used up the quota by then, when they did. */
function lastChanceToRead({ day, plan }: Observed): number | undefined {
  const deletedAt = day.world.gone.get(plan.place.id);
  if (deletedAt === undefined) return undefined;
  return day.stage.shortages.find(({ since, until }) => since <= deletedAt && deletedAt < until)?.since ?? deletedAt;
}

/** Whether the subject has never moved, and is as it was throughout the invocation that approved it. */
function isUntouched(observed: Observed, close: Poll, at: number): boolean {
  const { day, plan, polls } = observed;
  const { id } = plan.place;
  const startedAt = polls[0]?.readFrom ?? 0;
  // An edit that is ignored as minor leaves the earlier text as the approved one.
  const from = plan.terms.ignoreMinorEdits ? startedAt : close.readFrom;
  const then = { readFrom: from, at: close.at };
  const edits = [...(day.world.text.get(id)?.between(from, close.at) ?? []), day.world.text.get(id)?.at(at)];
  const facts = [...factsDuring(observed, then), ...factsDuring(observed, { readFrom: at, at })];
  const states = [
    isBoundToContent(observed) ? edits.map((edit) => edit?.text) : [],
    facts.map(({ amount, priority }) => `${amount} ${priority}`),
    ...(isBoundToContent(observed) ? watchedFieldValues(day.world, plan, from, at) : []),
    factsDuring(observed, { readFrom: startedAt, at }).map(({ space }) => space),
  ];
  return states.every((values) => new Set(values).size <= 1);
}

type Voice = PolledStep['approvers'][number];

const objects = ({ vote }: PolledStep, { decision, options = [] }: Voice): boolean =>
  decision === 'reject' ||
  decision === 'request-changes' ||
  vote?.options.some(({ name, rejects }) => rejects && options.includes(name)) === true;

const consents = ({ vote }: PolledStep, { decision, options = [] }: Voice): boolean =>
  decision === 'approve' || vote?.options.some(({ name, rejects }) => !rejects && options.includes(name)) === true;

const consentsIn = (step: PolledStep): readonly number[] =>
  step.approvers.flatMap((each) => (consents(step, each) ? (each.decidedAt ?? []) : []));

/** When the silence began that has passed the step, or still can. At best, that is when the step last got a deadline. */
function silenceIn({ plan, polls }: Observed, index: number, doubt: Doubt): readonly number[] {
  const { state = '', closedBecause, dueAt } = polls.at(-1)?.steps[index] ?? {};
  if (plan.steps[index]?.deadline?.onExpiry !== 'approve') return [];
  if (state === 'approved' && closedBecause !== 'expiry') return [];
  if (doubt === 'worst')
    return polls.flatMap(({ steps, readFrom }) => (steps[index]?.state === 'open' ? readFrom : []));
  if (dueAt === undefined || !['open', 'approved'].includes(state)) return [];
  return polls.filter(({ steps }) => steps[index]?.dueAt === dueAt).map(({ at }) => at);
}

/** Whether the decision objects, and is its maker's last. An undo takes it back, but a new round doesn't. */
function isStandingObjection(observed: Observed, decision: Applied, doubt: Doubt): boolean {
  const { step: index, approver, by, poll, decidedAt } = decision;
  const voiceIn = ({ steps }: Poll) => steps[index]?.approvers.find(({ id }) => id === approver);
  const [step, voice] = [poll.steps[index], voiceIn(poll)];
  const last = observed.applied.findLast((each) => each.step === index && each.approver === approver);
  if (step === undefined || voice === undefined || last !== decision || !objects(step, voice)) return false;
  const later = observed.polls.slice(observed.polls.indexOf(poll));
  const cleared = later.find((each) => voiceIn(each)?.decidedAt !== decidedAt);
  return cleared === undefined || doubt === 'worst' || !hasUndone(observed, by, cleared.at);
}

/** A restart that fails between cancelling and starting lets no earlier approval hold. */
const isHalfRestarted = (observed: Observed): boolean =>
  commandsOn(observed).some(({ type, isConfirmed }) => type === 'restart' && !isConfirmed);
