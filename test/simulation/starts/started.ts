import { z } from 'zod';
import { HOUR_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import { brokenOf } from '../routing/evidence';
import { LATEST_EVENT_MS } from './changes';
import { type Fate, nameOf, type Series, type Spell, type StartDay } from './site';

const time = z.string().transform(Date.parse);
const listed = z.object({
  approval: z.string(),
  definition: z.object({ name: z.string() }),
  subject: z.object({ id: z.string() }),
  startedAt: time,
  closedAt: time.default(Number.POSITIVE_INFINITY),
  holds: z.boolean(),
});
type Listed = z.infer<typeof listed>;

/** Every approval of the site. The list gives what Baton has stored, so asking for it makes up for no lost event. */
export const listApprovals = async (day: StartDay): Promise<Listed[]> => [
  ...(await listFrom(day, 'open')),
  ...(await listFrom(day, 'closed')),
];

async function listFrom(day: StartDay, state: string, after = ''): Promise<Listed[]> {
  // The store limits the reads of each minute.
  day.sandbox.clock.advance(MINUTE_MS);
  const { outcome, approvals, cursor } = await day.api.get(`/v1/approvals?state=${state}${after}`);
  if (outcome !== '200') throw new Error(`the list of ${state} approvals answers ${outcome}`);
  const rest = cursor === undefined ? [] : await listFrom(day, state, `&cursor=${encodeURIComponent(cursor)}`);
  return [...z.array(listed).parse(approvals), ...rest];
}

const FEW_MINUTES_MS = 10 * MINUTE_MS;
/** How long a start may take. The search for lost events is hourly. */
const ALLOWED_MS: Readonly<Record<Fate, number>> = {
  prompt: FEW_MINUTES_MS,
  repeated: FEW_MINUTES_MS,
  late: LATEST_EVENT_MS + FEW_MINUTES_MS,
  lost: 2 * HOUR_MS,
};

function deadlineOf({ outages }: StartDay, { from, fate, deferredUntil = 0 }: Spell): number {
  const usual = Math.max(from + ALLOWED_MS[fate], deferredUntil);
  return outages.reduce(
    (at, outage) => (outage.from <= at && from <= outage.until ? Math.max(at, outage.until + ALLOWED_MS.lost) : at),
    usual,
  );
}

/**
 * A start that was due happens once and in time, unless that approval was open or someone requests it, the definition
 * stops applying, or a person is told why not. Nothing else starts.
 */
export function checkStarted(day: StartDay, all: readonly Listed[]): void {
  for (const series of day.lines) {
    const own = all.filter(
      (each) => each.subject.id === series.subject.id && each.definition.name === series.definition,
    );
    for (const { startedAt } of own)
      day.log.detail(`${nameOf(series)} started at ${new Date(startedAt).toISOString()}`);
    const isStray = (each: Listed) => isAutomatic(series, each) && !series.spells.some((spell) => isIn(spell, each));
    const broken = [
      ...brokenOf({ 'started although it was not due': own.some(isStray) }),
      ...series.spells.flatMap((spell) => checkSpell(day, series, spell, own)),
    ];
    for (const text of broken) day.broken.add(`Started: ${nameOf(series)} ${text}`);
  }
}

const isAutomatic = ({ requested }: Series, { approval }: Listed): boolean => !requested.includes(approval);
const isIn = ({ from, until }: Spell, { startedAt }: Listed): boolean => from <= startedAt && startedAt < until;

function checkSpell(day: StartDay, series: Series, spell: Spell, own: readonly Listed[]): string[] {
  const [first, ...later] = own.filter((each) => isIn(spell, each)).sort((a, b) => a.startedAt - b.startedAt);
  const deadline = deadlineOf(day, spell);
  const wasOpen = own.some(({ startedAt, closedAt }) => startedAt < spell.from && spell.from <= closedAt);
  const mustStart = !wasOpen && spell.until > deadline && !isBeyondSearch(day, series, spell, own);
  const refusals = series.subject.isTooLarge ? refusalsOf(day, series, spell) : 0;
  if (first !== undefined && isAutomatic(series, first)) day.count(`start whose event was ${spell.fate}`);
  if (first !== undefined && !isAutomatic(series, first)) day.count('request while a start was due');
  if (first === undefined && !wasOpen && spell.until < deadline) day.count('start that stopped being due');

  return brokenOf({
    'never started, and no one was told': mustStart && first === undefined && refusals === 0,
    'started too late': mustStart && first !== undefined && first.startedAt > deadline,
    'started twice': later.some((each) => isAutomatic(series, each)),
    'was refused in several messages': refusals > 1,
  }).map((text) => `${text} (due since ${new Date(spell.from).toISOString()})`);
}

/** "A lost start on an older page" in docs/engineers/limits.md. */
const isBeyondSearch = (day: StartDay, { subject }: Series, { fate, from }: Spell, own: readonly Listed[]): boolean =>
  fate === 'lost' &&
  subject.kind === 'page' &&
  (day.olderPages.includes(subject) || own.some(({ startedAt }) => startedAt < from));

/** Counts the messages that tell the requester what didn't start. An email counts if Slack has none. */
function refusalsOf({ story }: StartDay, { subject, definition }: Series, { by }: Spell): number {
  const count = (messages: readonly unknown[]) =>
    messages.filter((each) => [subject.name, definition, '2 MB'].every((part) => JSON.stringify(each).includes(part)))
      .length;
  return count(story.messages(by)) || count(story.mailsTo(by));
}
