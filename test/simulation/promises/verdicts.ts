import { nameOfPlace, type Place } from '../cast';
import type { Day } from '../day-log';
import { tryGate } from '../gate';
import { mayLag } from '../invariants/facts';
import {
  holdsItself,
  isOverruledIn,
  type Judged,
  linesOf,
  mayHold,
  reasonsOf,
  sureHolderOf,
} from '../invariants/lines';
import { observedOn } from '../invariants/observed';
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
  type ListRow,
  propertiesOf,
} from '../surfaces';
import { isOpenToApp } from '../world-log';

/** The sweep records a lapse within this time. */
const SWEEP_MS = 310_000;

/** A line with what the web API says of it, to which all other surfaces are compared. */
type Asked = Judged & { readonly answers: ReadonlyMap<string, ApiAnswer>; readonly verdict?: ApiAnswer['verdict'] };

/**
 * Once Baton is idle, every surface gives the model's verdict for each line. After a lost event, stored copies may lag until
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
  const lines = await askLines(day, linesOn(day, place, false));
  return [
    ...lines.flatMap((line) => [...apiPromises(line), ...rowPromises('All approvals', rows, line)]),
    ...(await copyPromises(day, place, lines)),
    ...(await readerPromises(day, place, lines)),
  ];
}

type Waiting = { rest(): Promise<unknown>; askList(): Promise<readonly ListRow[]> };

/** The web API never says that something holds without grounds, and nothing holds while its subject is hidden. */
async function laggingPromises(day: Day, place: Place, { rest, askList }: Waiting): Promise<string[]> {
  const { world, stage } = day;
  const isReadable = isOpenToApp(world, place, stage.now(), stage.now());
  const askDoubting = () => askLines(day, doubtedOn(day, place));
  if (!isReadable) {
    const holding = (await askDoubting()).filter(({ answers }) =>
      [...answers.values()].some(({ holds, verdict }) => holds || verdict.holds),
    );
    return holding.map(({ plan }) => `in the web API, ${plan.name} holds on a subject that Baton cannot read`);
  }
  const broken = [...(await askDoubting()).flatMap(apiPromises), ...(await readerPromises(day, place, undefined))];
  await rest();
  const [rows, lines] = [await askList(), await askDoubting()];
  const strict = (await askLines(day, linesOn(day, place, false))).filter(
    ({ plan }) => place.kind === 'page' || !plan.direct,
  );
  const later = [
    ...strict.flatMap(apiPromises),
    ...lines.flatMap((line) => rowPromises('All approvals', rows, line)),
    ...(await copyPromises(day, place, lines)),
  ];
  return [...broken, ...later.map((text) => `after a read, ${text}`)];
}

const linesOn = (day: Day, place: Place, trustsRecord: boolean): readonly Judged[] =>
  day.stage.plans
    .filter((plan) => plan.place === place)
    .flatMap((plan) => linesOf(day, plan, { at: day.stage.now(), trustsRecord }));

/** The web API reads a subject only if the record says that something holds, so it can miss that an edit was undone. */
function doubtedOn(day: Day, place: Place): readonly Judged[] {
  const recorded = linesOn(day, place, true);
  return linesOn(day, place, false).map((line, index) => ({ ...line, worst: recorded[index]?.worst ?? [] }));
}

async function askLines(day: Day, lines: readonly Judged[]): Promise<readonly Asked[]> {
  const asked: Asked[] = [];
  for (const line of lines) {
    const answers = new Map<string, ApiAnswer>();
    for (const { id } of line.approvals) {
      const answer = await askWebApi(day, id);
      if (answer !== undefined) answers.set(id, answer);
    }
    asked.push({ ...line, answers, verdict: [...answers.values()][0]?.verdict });
  }
  return asked;
}

/** Compares what a surface says of a line with the model. */
const judge = (surface: string, line: Judged, holds: boolean): string[] =>
  brokenOf({
    [`${surface} says that ${line.plan.name} holds (${reasonsOf(line)})`]: holds && !mayHold(line),
    [`${line.plan.name} holds, and ${surface} says otherwise`]: !holds && sureHolderOf(line) !== undefined,
  });

const compare = (surface: string, line: Asked, holds: boolean): string[] =>
  isLapsing(line)
    ? []
    : [
        ...judge(surface, line, holds),
        ...(line.verdict?.holds === !holds ? [`${surface} and the web API disagree on ${line.plan.name}`] : []),
      ];

const isLapsing = ({ approvals }: Judged): boolean =>
  approvals.some(({ day, polls }) => {
    const left = (polls.at(-1)?.validUntil ?? 0) - day.stage.now();
    return -SWEEP_MS < left && left <= 0;
  });

function apiPromises(line: Asked): string[] {
  const { plan, best, worst, answers, verdict } = line;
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
      'has another verdict than the rest of its line': JSON.stringify(answer.verdict) !== JSON.stringify(verdict),
      'is still open, although a final rejection overrules it': state === 'pending' && isFinallyOverruled,
    }).map((text) => `in the web API, ${plan.name} ${id.slice(0, 8)} ${text}`);
  });
  return verdict === undefined ? own : [...own, ...judge('the web API', line, verdict.holds)];
}

const isOpen = ({ best }: Judged): boolean => best.some(({ end }) => end === undefined);

/** A list shows an approval as approved only if the verdict holds by it. A renewal takes over its row at once. */
const rowPromises = (list: string, rows: readonly ListRow[], line: Asked): string[] =>
  rows.flatMap(({ approvalId, state }) => {
    if (!line.answers.has(approvalId) || isLapsing(line)) return [];
    const isApproved = state === 'approved' || state === 'edited';
    const isHolder = line.verdict?.holds === true && line.verdict.by === approvalId;
    const isWrong = isApproved ? !isHolder : isHolder && !isOpen(line) && !line.plan.direct;
    return isWrong ? [`${list} shows ${line.plan.name} as ${state}, and its verdict is ${line.verdict?.state}`] : [];
  });

/** The surfaces that go by Baton's records. */
async function copyPromises(day: Day, place: Place, lines: readonly Asked[]): Promise<string[]> {
  const ofProperty = propertyPromises(day, place, lines);
  const broken = ofProperty.length > 0 && hasPropertyAwaitingRetry(day, lines) ? [] : ofProperty;
  if (place.kind === 'work-item') {
    const lozenge = await askLozenge(day, place);
    broken.push(...overallPromises('the lozenge', lozenge?.startsWith('Approved') === true, lines));
  }
  const approved = lines.filter(({ best }) => best.some(({ end }) => end === 'approved'));
  for (const line of approved) {
    for (const [id, { holds, state }] of line.answers)
      if (state === 'approved' && (await askAction(day, id)) !== holds)
        broken.push(`the automation action and the web API disagree on ${line.plan.name}`);
  }
  return broken;
}

/** A product that refuses a property is asked again at growing intervals. */
const hasPropertyAwaitingRetry = ({ stage }: Day, lines: readonly Asked[]): boolean =>
  recordsIn(stage.sandbox).rows.some(
    (row) => isPropertyAwaitingRetry(row) && lines.some(({ best }) => best.some(({ id }) => id === row.approvalId)),
  );

function propertyPromises(day: Day, place: Place, lines: readonly Asked[]): string[] {
  const { approval, state, title, approved = [], searched } = propertiesOf(day, place);
  const shown = lines.find(({ best }) => best.some(({ id }) => id === approval));
  const { state: due = state } = shown?.verdict ?? {};
  const states = lines.some(isOpen) ? ['pending', 'outdated'] : [due === 'provisional' ? 'pending' : due];
  return [
    ...lines.flatMap((line) =>
      line.plan.direct ? [] : compare('the list of the property', line, approved.includes(line.plan.name)),
    ),
    ...overallPromises('the property', state === 'approved', lines),
    ...(place.kind === 'page' ? overallPromises('the byline', title?.startsWith('Approved') === true, lines) : []),
    ...brokenOf({
      'the property names no approval of its subject': shown === undefined,
      'the property lists a direct request': lines.some(({ plan }) => plan.direct && approved.includes(plan.name)),
      [`the property says ${state} instead of ${states[0]}`]: !states.includes(state) && !lines.some(isLapsing),
      [`CQL finds ${searched}, and the property says ${state}`]: place.kind === 'page' && searched !== state,
    }),
  ];
}

/**
 * One state for all lines shows an open approval first, and "approved" only while every definition's line holds. A line
 * with only cancelled approvals is left out, unless someone objected in one.
 */
function overallPromises(surface: string, isApproved: boolean, all: readonly Asked[]): string[] {
  if (all.some(isLapsing)) return [];
  const countingAt = (doubt: 'best' | 'worst') =>
    all.filter((line) => line[doubt].some(({ end, hasObjection }) => end !== 'cancelled' || hasObjection));
  const lines = countingAt('best');
  const holds = (line: Asked) => line.verdict?.holds ?? mayHold(line);
  const mayBe = !lines.some(isOpen) && lines.some(holds) && lines.every((line) => line.plan.direct || holds(line));
  return brokenOf({
    [`${surface} says approved, although a line is open or does not hold`]: isApproved && !mayBe,
    [`every line holds, and ${surface} does not say so`]: !isApproved && mayBe && countingAt('worst').every(holds),
  });
}

/** The surfaces that read the subject themselves, and so never lag. `recorded` is missing if the records may. */
async function readerPromises(day: Day, place: Place, recorded: readonly Asked[] | undefined): Promise<string[]> {
  const lines = recorded ?? linesOn(day, place, false).map((line): Asked => ({ ...line, answers: new Map() }));
  const approved = lines.filter(({ best }) => best.some(({ end }) => end === 'approved'));
  if (place.kind === 'work-item') {
    const broken: string[] = [];
    for (const line of (recorded ? approved : lines).filter(({ plan }) => !plan.direct))
      broken.push(...compare('the gate', line, await tryGate(day, line.plan)));
    return broken;
  }
  if (recorded && approved.length === 0) return [];
  const [good, rows] = [await askMacro(day, place), await askSpacePage(day, place)];
  return lines.flatMap((line) => {
    const isGood = line.best.some(({ id }) => good.includes(id));
    // The macro also warns of an edit that leaves the verdict as it is.
    const mayWarn = day.world.text.get(place.id)?.at(day.stage.now()) !== undefined;
    return [
      ...(isGood || !mayWarn ? compare('the macro', line, isGood) : []),
      ...(mayWarn && !isGood ? [] : rowPromises('the space’s page', rows, line)),
    ];
  });
}
