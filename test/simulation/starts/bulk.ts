import { HOUR_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import { importItems, watchHours } from '../../support/bulk-change';
import { accepted } from '../../support/story';
import { brokenOf } from '../routing/evidence';
import { getApproved, labelAgain } from './actions';
import { askScripts } from './answers';
import { change, close, editText, request } from './changes';
import { copiesOf, legalOn, type StartDay, type Subject } from './site';

export const SHARE = 300;
/** What the docs promise beside the share: the first 50 starts at 14 points, and the first 50 routed at 8. */
const FIRST_FIFTY = 50 * (14 + 8);
const PROMPTLY = { by: 'ada', fate: 'prompt' } as const;

const shows = (day: StartDay, subject: Subject, property: string, state: string): boolean =>
  JSON.stringify(copiesOf(day, subject).properties[property] ?? {}).includes(state);
const isStarted = (day: StartDay, subject: Subject) => shows(day, subject, 'baton-approval', 'pending');
const isRouted = (day: StartDay, subject: Subject) => shows(day, subject, 'baton-assignment', 'routed');

async function importLegal(day: StartDay, count: number, more: object = {}): Promise<Subject[]> {
  const from = day.now();
  day.log.tell(`ada imports ${count} work items`);
  const ids = await importItems(day.story, count, { labels: ['legal'], ...more });
  return ids.map((id) => {
    const subject = day.track({ kind: 'work-item', id }, `work item ${id}`, ['legal']);
    legalOn(day, subject).spells.push({ from, until: Number.POSITIVE_INFINITY, ...PROMPTLY });
    return subject;
  });
}

/**
 * Ada imports more than the site's share allows for, and each work item needs an approval and an assignee. Meanwhile,
 * scripts ask about approved work, and Cleo needs one approval of her own.
 */
export async function playBulkChange(day: StartDay): Promise<void> {
  const { story, sandbox, random, now } = day;
  const [edited, relabeled] = [await getApproved(day, 'work-item'), await getApproved(day, 'work-item')];
  const [undecided, single] = [await day.create('work-item'), await day.create('work-item')];
  await request(day, legalOn(day, undecided));
  // After these hours nothing earlier is left to do, so all points can be blamed on the import.
  await sandbox.travel(3 * HOUR_MS - (now() % HOUR_MS) + random.int(0, 35) * MINUTE_MS);
  const hours = watchHours(sandbox);

  const items = await importLegal(day, 60);
  await editText(day, edited.subject, PROMPTLY);
  await labelAgain(day, relabeled, PROMPTLY);
  for (const series of [edited, relabeled]) await askScripts(day, series);
  items.push(...(await importLegal(day, random.int(20, 35))));
  await story.settle(4);
  await change(day, single, { labels: ['legal'] }, { by: 'cleo', fate: 'prompt' });
  const endOfNextHour = now() - (now() % HOUR_MS) + 2 * HOUR_MS;
  items.push(...(await importLegal(day, random.int(3, 8))));
  const urgent = await importLegal(day, 1, { priority: { name: 'Highest' } });
  await story.settle(2);

  const unstarted = items.filter((each) => !isStarted(day, each));
  day.count('start that waited for the site’s share', unstarted.length);
  day.count('routing that waited for the site’s share', items.filter((each) => !isRouted(day, each)).length);
  day.count('single change during a bulk change');
  const wasUrgentDone = urgent.every((each) => isStarted(day, each) && isRouted(day, each));
  await close(day, legalOn(day, undecided));
  const [requested, unlabeled, ...others] = random.some(unstarted, 5).map((each) => legalOn(day, each));
  if (requested !== undefined) await request(day, requested);
  if (unlabeled !== undefined) await change(day, unlabeled.subject, { labels: [] }, PROMPTLY);
  for (const series of others) await labelAgain(day, series, PROMPTLY);

  const { doneBy = 0 } = accepted(await story.admin('health/figures')).share ?? {};
  for (const spell of items.flatMap((each) => legalOn(day, each).spells)) spell.deferredUntil = doneBy;
  for (const spell of legalOn(day, single).spells) spell.deferredUntil = endOfNextHour;
  await sandbox.travel(HOUR_MS - (now() % HOUR_MS) - MINUTE_MS);
  const at = random.pick(['jira:GET *', 'queue:push', 'kvs:entity/delete']);
  sandbox.faults.add([{ at, kind: 'server-error', times: random.int(1, 3) }]);
  while (now() < doneBy) await story.settle(10).then(hours);

  const [first = 0, ...later] = hours();
  day.log.tell(`the hours since the import cost ${hours().join(', ')}`);
  const broken = brokenOf({
    'an hour cost more than the share': first > SHARE + FIRST_FIFTY || later.some((points) => points > SHARE),
    'work of the highest priority had to wait': !wasUrgentDone,
    'a decision did not go through': legalOn(day, undecided).approved === undefined,
    'work was not routed by the time that Health named': !items.every((each) => isRouted(day, each)),
  });
  for (const text of broken) day.broken.add(`share: ${text}`);
}
