import { z } from 'zod';
import { FIGURE } from '../by-hand';
import { isSameContent, mayLag } from '../invariants/facts';
import { approvalsOf, type Observed, observedOn } from '../invariants/observed';
import { type Edit, isOpenToApp, labelKey, lostEventsOf } from '../world-log';
import { type Case, type Evidence, isGone, nameOf } from './evidence';
import { FOUND_AFTER_MS, isAutomatic } from './starts';

/** A label starts its approval, and an approval reflects the current content of its subject. */
export function productPromises(evidence: Evidence): string[] {
  const { day, cases } = evidence;
  return [
    ...day.stage.plans.flatMap((plan) => labelPromise(plan, evidence)),
    ...cases.flatMap((each) => changePromise(each, evidence)),
  ].map((text) => `products: ${text}`);
}

/** Checks that a label starts its approval, unless one was already running or the definition wasn't indexed yet. */
function labelPromise(plan: Case['plan'], { day: { world, begunAt, stage }, cases }: Evidence): string[] {
  const { label, place, name } = plan;
  const at = label === undefined ? undefined : world.labelled.get(labelKey(place, label));
  if (at === undefined || at < begunAt + FOUND_AFTER_MS || !isOpenToApp(world, place, at, END)) return [];
  // The hourly search for a lost start skips pages that are older than the definition.
  if (place.kind === 'page' && lostEventsOf(stage, place).length > 0) return [];

  const own = cases.filter((each) => each.plan === plan);
  const isMet = own.some((each) => isAutomatic(each) || (each.kept.approval.closedAt ?? at) >= at);
  return isMet ? [] : [`the label ${label} has not started ${name}`];
}

function changePromise(each: Case, { day }: Evidence): string[] {
  const { plan, kept } = each;
  const { world } = day;
  const { onChange, ignoreMinorEdits } = plan.terms;
  const { status, startedAt, shelved, subject } = kept.approval;
  const timeline = world.text.get(subject.id);
  const now = timeline?.at(Number.POSITIVE_INFINITY);
  const minds = status === 'pending' || (status === 'approved' && shelved?.as !== 'deleted');
  if (timeline === undefined || now === undefined || !minds || isGone(each)) return [];
  if (observedOn(day).some((observed) => observed.id === kept.key && (mayLag(observed) || isLeftBehind(observed))))
    return [];
  if (onChange === 'ignore' || (now.minor && ignoreMinorEdits) || wasReturned(each)) return [];

  const before = timeline.between(startedAt - READING_MS, startedAt);
  const seen = textsSeen(each, before, timeline.between(startedAt, END));
  return seen.includes(now.text) ? [] : [`${nameOf(each)} does not know that its subject says "${now.text}"`];
}

/** Once a newer approval is approved, it is enough that an older one rightly says that its content has changed. */
function isLeftBehind(observed: Observed): boolean {
  const { day, plan, polls } = observed;
  const [last, close, at] = [polls.at(-1), approvalsOf(observed).at(-1), day.stage.now()];
  if (last?.state !== 'approved' || !last.changed || close === undefined) return false;
  const isReplaced = observedOn(day, { plan, until: at })
    .flatMap((each) => each.polls)
    .some(({ startedAt, state, final }) => startedAt > last.startedAt && state === 'approved' && final);
  return isReplaced && !isSameContent(observed, close, { readFrom: at, at });
}

const END = Number.POSITIVE_INFINITY;

/** The app reads the subject in the invocation that starts the approval, at most this long before the start. */
const READING_MS = 60_000;

/** Whether a step was ever returned. The app ignores changes from then until the step is resubmitted. */
const wasReturned = ({ entries }: Case) => entries.some(({ event }) => event.type === 'step.returned');

const change = z.object({
  meaning: z.string(),
  version: z.optional(z.number()),
  changes: z.array(z.object({ part: z.string(), before: z.string(), after: z.string() })),
});

const TEXT_PARTS = ['summary', 'description', 'title', 'body'];

type Edits = readonly (Edit | undefined)[];

function textsSeen({ entries }: Case, before: Edits, since: Edits): readonly (string | undefined)[] {
  const told = entries.flatMap(({ event }) => (event.type === 'content.changed' ? [change.parse(event)] : []));
  // A change quotes only its most important passage. If that is the added picture, its version tells the text.
  const textOf = (quote: string, version?: number) =>
    quote.includes(FIGURE) ? since.find((edit) => edit?.version === version)?.text : quote;
  const ofText = told.map(({ changes, version }) =>
    changes.filter(({ part }) => TEXT_PARTS.includes(part)).map(({ after }) => textOf(after, version)),
  );
  const last = ofText.at(-1) ?? [];
  if (last.length > 0) return last;
  // The expected text is the one that people were last asked about.
  const asked = ofText.findLast((changes, index) => changes.length > 0 && told[index]?.meaning === 'ask-again');
  return asked ?? before.map((edit) => edit?.text);
}
