import { nameOfPlace, type Place } from '../cast';
import type { Day } from '../day-log';
import { tryGate } from '../gate';
import { mayLag } from '../invariants/facts';
import { observedOn } from '../invariants/observed';
import {
  allSeriesOf,
  holdsItself,
  isOverruledIn,
  type Judged,
  mayHold,
  reasonsOf,
  sureHolderOf,
} from '../invariants/series';
import { isPropertyAwaitingRetry, recordsIn } from '../records';
import { brokenOf } from '../routing/evidence';
import {
  type ApiAnswer,
  askAction,
  askClosedList,
  askLozenge,
  askMacro,
  askSpacePage,
  askWebApi,
  fieldOf,
  type ListRow,
  propertiesOf,
} from '../surfaces';
import { isOpenToApp } from '../world-log';
import { compareFieldWithLozenge } from './state-field';

/** The sweep records a lapse within this time. */
const SWEEP_MS = 310_000;

/** A series with what the web API says of it, to which all other surfaces are compared. */
type Asked = Judged & { readonly answers: ReadonlyMap<string, ApiAnswer>; readonly verdict?: ApiAnswer['verdict'] };

/**
 * Once Baton is idle, every surface gives the model's verdict per series. After a lost event, copies may lag until
 * the web API, the workflow rule, or the macro has read the subject. `rest` lets Baton finish its work.
 */
export async function verdictPromises(day: Day, rest: () => Promise<unknown>): Promise<string[]> {
  const all = observedOn(day).filter(({ plan }) => !day.world.gone.has(plan.place.id));
  const hasClosed = all.some(({ polls }) => polls.at(-1)?.state === 'approved');
  const askList = async () => (hasClosed ? askClosedList(day) : []);
  const rows = await askList();
  const broken: string[] = [];
  for (const place of new Set(all.map(({ plan }) => plan.place))) {
    const lags = all.some((each) => each.plan.place === place && mayLag(each));
    const texts = await (lags ? laggingPromises(day, place, { rest, askList }) : currentPromises(day, place, rows));
    broken.push(...texts.map((text) => `One verdict: ${nameOfPlace(place)}: ${text}`));
  }
  return broken;
}

async function currentPromises(day: Day, place: Place, rows: readonly ListRow[]): Promise<string[]> {
  const allSeries = await askSeries(day, allSeriesOn(day, place, false));
  return [
    ...allSeries.flatMap((series) => [...apiPromises(series), ...rowPromises('All approvals', rows, series)]),
    ...(await copyPromises(day, place, allSeries)),
    ...(await readerPromises(day, place, allSeries)),
  ];
}

type Waiting = { rest(): Promise<unknown>; askList(): Promise<readonly ListRow[]> };

/** The web API never says that something holds without grounds, and nothing holds while its subject is hidden. */
async function laggingPromises(day: Day, place: Place, { rest, askList }: Waiting): Promise<string[]> {
  const { world, stage } = day;
  const isReadable = isOpenToApp(world, place, stage.now(), stage.now());
  const askDoubting = () => askSeries(day, doubtedOn(day, place));
  if (!isReadable) {
    const holding = (await askDoubting()).filter(({ answers }) =>
      [...answers.values()].some(({ holds, verdict }) => holds || verdict.holds),
    );
    return holding.map(({ plan }) => `in the web API, ${plan.name} holds on a subject that Baton cannot read`);
  }
  const broken = [...(await askDoubting()).flatMap(apiPromises), ...(await readerPromises(day, place, undefined))];
  await rest();
  const [rows, allSeries] = [await askList(), await askDoubting()];
  const strict = (await askSeries(day, allSeriesOn(day, place, false))).filter(
    ({ plan }) => place.kind === 'page' || !plan.direct,
  );
  const later = [
    ...strict.flatMap(apiPromises),
    ...allSeries.flatMap((series) => rowPromises('All approvals', rows, series)),
    ...(await copyPromises(day, place, allSeries)),
  ];
  return [...broken, ...later.map((text) => `after a read, ${text}`)];
}

const allSeriesOn = (day: Day, place: Place, trustsRecord: boolean): readonly Judged[] =>
  day.stage.plans
    .filter((plan) => plan.place === place)
    .flatMap((plan) => allSeriesOf(day, plan, { at: day.stage.now(), trustsRecord }));

/** The web API reads a subject only if the record says that something holds, so it can miss that an edit was undone. */
function doubtedOn(day: Day, place: Place): readonly Judged[] {
  const recorded = allSeriesOn(day, place, true);
  return allSeriesOn(day, place, false).map((series, index) => ({ ...series, worst: recorded[index]?.worst ?? [] }));
}

async function askSeries(day: Day, allSeries: readonly Judged[]): Promise<readonly Asked[]> {
  const asked: Asked[] = [];
  for (const series of allSeries) {
    const answers = new Map<string, ApiAnswer>();
    for (const { id } of series.approvals) {
      const answer = await askWebApi(day, id);
      if (answer !== undefined) answers.set(id, answer);
    }
    asked.push({ ...series, answers, verdict: [...answers.values()][0]?.verdict });
  }
  return asked;
}

/** Compares what a surface says of a series with the model. */
const judge = (surface: string, series: Judged, holds: boolean): string[] =>
  brokenOf({
    [`${surface} says that ${series.plan.name} holds (${reasonsOf(series)})`]: holds && !mayHold(series),
    [`${series.plan.name} holds, and ${surface} says otherwise`]: !holds && sureHolderOf(series) !== undefined,
  });

const compare = (surface: string, series: Asked, holds: boolean): string[] =>
  isLapsing(series)
    ? []
    : [
        ...judge(surface, series, holds),
        ...(series.verdict?.holds === !holds ? [`${surface} and the web API disagree on ${series.plan.name}`] : []),
      ];

const isLapsing = ({ approvals }: Judged): boolean =>
  approvals.some(({ day, polls }) => {
    const left = (polls.at(-1)?.validUntil ?? 0) - day.stage.now();
    return -SWEEP_MS < left && left <= 0;
  });

function apiPromises(series: Asked): string[] {
  const { plan, best, worst, answers, verdict } = series;
  const own = [...answers].flatMap(([id, { holds, state, final, outdated, ...answer }]) => {
    const isFinallyOverruled = isOverruledIn(
      best.filter((each) => each.id === id || each.isFinal),
      id,
    );
    return brokenOf({
      'holds without grounds': holds && !holdsItself(best, id),
      'has grounds, and does not hold': !holds && holdsItself(worst, id),
      'reads as approved, final and not outdated, and does not hold':
        state === 'approved' && final && !outdated && !holds,
      'has another verdict than the rest of its series': JSON.stringify(answer.verdict) !== JSON.stringify(verdict),
      'is still open, although a final rejection overrules it': state === 'pending' && isFinallyOverruled,
    }).map((text) => `in the web API, ${plan.name} ${id.slice(0, 8)} ${text}`);
  });
  return verdict === undefined ? own : [...own, ...judge('the web API', series, verdict.holds)];
}

const isOpen = ({ best }: Judged): boolean => best.some(({ end }) => end === undefined);

const isOpenRenewal = ({ best }: Judged, approvalId: string): boolean =>
  best.some(({ id, end, follows }) => id === approvalId && end === undefined && follows !== undefined);

/** A list shows an approval as approved if the verdict holds by it. On a space's page, its open renewal has that row. */
function isRowWrong({ approvalId, state }: ListRow, series: Asked): boolean {
  const { holds = false, by } = series.verdict ?? {};
  const isHolder = holds && by === approvalId;
  if (state !== 'approved' && state !== 'changed') return isHolder && !series.plan.direct;
  return !isHolder && !(holds && isOpenRenewal(series, approvalId));
}

const rowPromises = (list: string, rows: readonly ListRow[], series: Asked): string[] =>
  rows.flatMap(({ approvalId, state }) => {
    if (!series.answers.has(approvalId) || isLapsing(series)) return [];
    return isRowWrong({ approvalId, state }, series)
      ? [`${list} shows ${series.plan.name} as ${state}, and its verdict is ${series.verdict?.state}`]
      : [];
  });

const saysThatItHolds = (label = ''): boolean => /^(Approved|Vote closed)/.test(label);

/** The surfaces that go by Baton's records. */
async function copyPromises(day: Day, place: Place, allSeries: readonly Asked[]): Promise<string[]> {
  const ofProperty = propertyPromises(day, place, allSeries);
  const broken = ofProperty.length > 0 && hasPropertyAwaitingRetry(day, allSeries) ? [] : ofProperty;
  if (place.kind === 'work-item') {
    const lozenge = await askLozenge(day, place);
    broken.push(...overallPromises('the lozenge', saysThatItHolds(lozenge), allSeries));
    if (!hasPropertyAwaitingRetry(day, allSeries))
      broken.push(...fieldPromises(fieldOf(day, place), lozenge, allSeries));
  }
  const approved = allSeries.filter(({ best }) => best.some(({ end }) => end === 'approved'));
  for (const series of approved) {
    for (const [id, { holds, state }] of series.answers)
      if (state === 'approved' && (await askAction(day, id)) !== holds)
        broken.push(`the automation action and the web API disagree on ${series.plan.name}`);
  }
  return broken;
}

function fieldPromises(field: string | undefined, lozenge: string | undefined, all: readonly Asked[]): string[] {
  if (all.some(isLapsing) || lozenge?.startsWith('Paused')) return [];
  return [
    ...compareFieldWithLozenge(field, lozenge),
    ...brokenOf({
      'the field says Approved, although no definition’s approval holds':
        field?.startsWith('Approved') === true && !all.some((series) => !series.plan.direct && mayHold(series)),
    }),
  ];
}

/** A product that refuses a property is asked again at growing intervals. */
const hasPropertyAwaitingRetry = ({ stage }: Day, allSeries: readonly Asked[]): boolean =>
  recordsIn(stage.sandbox).rows.some(
    (row) => isPropertyAwaitingRetry(row) && allSeries.some(({ best }) => best.some(({ id }) => id === row.approvalId)),
  );

function propertyPromises(day: Day, place: Place, allSeries: readonly Asked[]): string[] {
  const { approval, state, title, approved = [], searched } = propertiesOf(day, place);
  const shown = allSeries.find(({ best }) => best.some(({ id }) => id === approval));
  const isWaiting = allSeries.some(({ plan, verdict }) => !plan.direct && verdict?.state === 'pending');
  const states = searchStatesOf(isWaiting ? 'pending' : (shown?.verdict?.state ?? state), shown?.plan);
  return [
    ...allSeries.flatMap((series) =>
      series.plan.direct ? [] : compare('the list of the property', series, approved.includes(series.plan.name)),
    ),
    ...overallPromises('the property', state === 'approved' || state === 'accepted', allSeries),
    ...(place.kind === 'page' ? overallPromises('the byline', saysThatItHolds(title), allSeries) : []),
    ...brokenOf({
      'the property names no approval of its subject': shown === undefined,
      'the property lists a direct request': allSeries.some(({ plan }) => plan.direct && approved.includes(plan.name)),
      [`the property says ${state} instead of ${states[0]}`]: !states.includes(state) && !allSeries.some(isLapsing),
      [`CQL finds ${searched}, and the property says ${state}`]: place.kind === 'page' && searched !== state,
    }),
  ];
}

/** What JQL and CQL may call a verdict. An open approval that no one can decide on is outdated. */
function searchStatesOf(verdict: string | undefined, plan?: Asked['plan']): readonly (string | undefined)[] {
  if (verdict === 'pending') return ['pending', 'outdated'];
  if (verdict === 'provisional') return ['pending'];
  return [verdict === 'approved' && plan?.direct ? 'accepted' : verdict];
}

/**
 * One state for all series says "approved" while every definition's holds. Direct requests count only where no
 * definition was used. A series with only cancelled approvals is left out, unless someone objected in one.
 */
function overallPromises(surface: string, isApproved: boolean, all: readonly Asked[]): string[] {
  if (all.some(isLapsing)) return [];
  function countingAt(doubt: 'best' | 'worst'): readonly Asked[] {
    const counting = all.filter((series) =>
      series[doubt].some(({ end, hasObjection }) => end !== 'cancelled' || hasObjection),
    );
    return counting.some(({ plan }) => !plan.direct) ? counting.filter(({ plan }) => !plan.direct) : counting;
  }
  const allSeries = countingAt('best');
  const holds = (series: Asked) => series.verdict?.holds ?? mayHold(series);
  const mayBe =
    allSeries.some(holds) && allSeries.every((series) => holds(series) || (series.plan.direct && !isOpen(series)));
  return brokenOf({
    [`${surface} says approved, although a series is open or does not hold`]: isApproved && !mayBe,
    [`every series holds, and ${surface} does not say so`]: !isApproved && mayBe && countingAt('worst').every(holds),
  });
}

/** The surfaces that read the subject themselves, and so never lag. `recorded` is missing if the records may. */
async function readerPromises(day: Day, place: Place, recorded: readonly Asked[] | undefined): Promise<string[]> {
  const allSeries =
    recorded ?? allSeriesOn(day, place, false).map((series): Asked => ({ ...series, answers: new Map() }));
  const approved = allSeries.filter(({ best }) => best.some(({ end }) => end === 'approved'));
  if (place.kind === 'work-item') {
    const broken: string[] = [];
    for (const series of (recorded ? approved : allSeries).filter(({ plan }) => !plan.direct))
      broken.push(...compare('the gate', series, await tryGate(day, series.plan)));
    return broken;
  }
  if (recorded && approved.length === 0) return [];
  const [good, rows] = [await askMacro(day, place), await askSpacePage(day, place)];
  return allSeries.flatMap((series) => {
    const isGood = series.best.some(({ id }) => good.includes(id));
    // The macro also warns of an edit that leaves the verdict as it is.
    const mayWarn = day.world.text.get(place.id)?.at(day.stage.now()) !== undefined;
    // A direct request shows only where no definition was used.
    const mayBeLeftOut = series.plan.direct && allSeries.some(({ plan, best }) => !plan.direct && best.length > 0);
    return [
      ...(isGood || !(mayWarn || mayBeLeftOut) ? compare('the macro', series, isGood) : []),
      ...(mayWarn && !isGood ? [] : rowPromises('the space’s page', rows, series)),
    ];
  });
}
