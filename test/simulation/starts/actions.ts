import type { Fault } from '../../../sandbox/faults';
import { HOUR_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import { askScripts } from './answers';
import { change, close, editText, type How, request } from './changes';
import { allSeriesOf, LEGAL_LABELS, legalOn, type Series, type StartDay, type Subject } from './site';

const anySeries = (day: StartDay): Series => day.random.pick(allSeriesOf(day, day.random.pick(day.inUse)));
const approvedSeries = ({ lines: allSeries }: StartDay): Series[] =>
  allSeries.filter(({ approved }) => approved !== undefined);

async function add(day: StartDay, kind: Subject['kind']): Promise<Subject> {
  const subject = await day.create(kind);
  day.inUse.push(subject);
  return subject;
}

/** Returns the series of Legal on a new subject, which a label has started and Ben has approved. */
export async function getApproved(day: StartDay, kind: Subject['kind']): Promise<Series> {
  const subject = await add(day, kind);
  const series = legalOn(day, subject);
  await change(day, subject, { labels: ['legal'] }, { fate: 'prompt' });
  await day.story.settle(3);
  await close(day, series);
  return series;
}

export async function labelNew(day: StartDay): Promise<void> {
  await change(day, await add(day, day.random.pick(['page', 'work-item'] as const)), { labels: ['contract'] });
}

export async function enterAmountLater(day: StartDay): Promise<void> {
  const item = await add(day, 'work-item');
  await change(day, item, { labels: ['budget'], amount: 500 });
  await day.story.settle(day.random.int(1, 9));
  await change(day, item, { amount: 50_000 });
  day.count('amount that was entered after the label');
}

async function labelOlderPageTwice(day: StartDay): Promise<void> {
  const page = day.olderPages.find((each) => !day.inUse.includes(each));
  if (page === undefined) return;
  day.inUse.push(page);
  await change(day, page, { labels: LEGAL_LABELS });
  day.count('two labels at once on an older page');
}

/** No one touches this page again, because each read of it takes a while. */
export async function labelLargePage(day: StartDay): Promise<void> {
  const { random, sandbox } = day;
  if (day.lines.some(({ subject }) => subject.isTooLarge)) return;
  const page = Object.assign(await day.create('page'), { isTooLarge: true });
  await change(day, page, { text: 'a'.repeat(2_000_001) }, { fate: 'prompt' });
  const failure = random.pick([{ kind: 'rate-limited', retryAfterSeconds: 30 }, { kind: 'server-error' }] as const);
  sandbox.faults.add([{ at: 'slack:chat.postMessage', times: random.int(1, 3), ...failure }]);
  await change(day, page, { labels: ['legal'] }, { fate: random.pick(['prompt', 'repeated'] as const) });
  await day.story.settle(3);
  sandbox.faults.clear();
  day.count('refused start while Slack fails');
}

async function toggleLabel(day: StartDay): Promise<void> {
  const { subject, definition } = anySeries(day);
  const label = definition === 'Budget' ? 'budget' : day.random.pick(LEGAL_LABELS);
  const others = subject.labels.filter((each) => each !== label);
  await change(day, subject, { labels: subject.labels.includes(label) ? others : [...others, label] });
}

export async function labelAgain(day: StartDay, { subject } = anySeries(day), how?: How): Promise<void> {
  const { labels } = subject;
  if (labels.length === 0) return;
  await change(day, subject, { labels: [] }, how);
  await change(day, subject, { labels }, how);
}

async function toggleAmount(day: StartDay): Promise<void> {
  const { subject } = anySeries(day);
  if (subject.kind === 'work-item') await change(day, subject, { amount: subject.amount === 50_000 ? 500 : 50_000 });
}

export async function editAndAsk(day: StartDay): Promise<void> {
  const series = await getApproved(day, day.random.pick(['page', 'work-item'] as const));
  await askScripts(day, series);
  await editText(day, series.subject);
  await askScripts(day, series);
}

const DOWN: readonly Fault[] = ['jira:*', 'confluence:*'].map((at) => ({ at, kind: 'server-error', times: 9_999 }));

/** People go on working, and scripts on asking, while Baton can't read Jira and Confluence. */
async function workThroughOutage(day: StartDay): Promise<void> {
  const { random, sandbox, now } = day;
  const series = await getApproved(day, random.pick(['page', 'work-item'] as const));
  const isPause = random.chance(0.5);
  const until = now() + (isPause ? HOUR_MS - (now() % HOUR_MS) : random.int(2, 12) * MINUTE_MS);
  day.outages.push({ from: now(), until });
  day.log.tell(isPause ? 'other sites use up the quota' : 'Jira and Confluence are down');
  if (isPause) sandbox.quota.leave(0);
  else sandbox.faults.add(DOWN);

  await labelNew(day);
  if (random.chance(0.5)) await editText(day, series.subject);
  await askScripts(day, series);
  await sandbox.travel(Math.max(0, until - now()));
  sandbox.faults.clear();
  day.log.tell('the outage is over');
}

async function askAboutAny(day: StartDay): Promise<void> {
  for (const series of day.random.some(approvedSeries(day), 2)) await askScripts(day, series);
}

export const ACTIONS: readonly { readonly weight: number; run(day: StartDay): Promise<unknown> }[] = [
  { weight: 2, run: labelNew },
  { weight: 2, run: enterAmountLater },
  { weight: 2, run: labelOlderPageTwice },
  { weight: 0.7, run: labelLargePage },
  { weight: 4, run: toggleLabel },
  { weight: 3, run: (day) => labelAgain(day) },
  { weight: 2, run: toggleAmount },
  { weight: 3, run: (day) => editText(day, day.random.pick([...day.inUse, ...day.alreadyLabeled])) },
  { weight: 2, run: (day) => request(day, anySeries(day)) },
  { weight: 5, run: (day) => close(day, anySeries(day)) },
  { weight: 1.5, run: editAndAsk },
  { weight: 2, run: askAboutAny },
  { weight: 1, run: workThroughOutage },
];
