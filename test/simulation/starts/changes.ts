import type { Fault } from '../../../sandbox/faults';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { MINUTE_MS } from '../../../src/base/shared/durations';
import { PEOPLE } from '../../support/story';
import {
  APPLIES,
  allSeriesOf,
  type Fate,
  nameOf,
  type Requester,
  type Series,
  type StartDay,
  type Subject,
} from './site';

/** What people do in Jira, Confluence, and the panel. Each change is noted, with the starts that it makes due. */

export const LATEST_EVENT_MS = 15 * MINUTE_MS;
const FATES: readonly Fate[] = ['prompt', 'prompt', 'prompt', 'repeated', 'late', 'late', 'lost', 'lost'];

type Change = Partial<Pick<Subject, 'labels' | 'amount' | 'text'>>;
export type How = { readonly by?: Requester; readonly fate?: Fate };

export async function change(day: StartDay, subject: Subject, next: Change, how: How = {}): Promise<void> {
  const { random, sandbox } = day;
  const { by = random.pick(['ada', 'cleo'] as const), fate = day.isScenario ? 'prompt' : random.pick(FATES) } = how;
  sandbox.clock.advance(1_000);
  day.log.tell(`${by} changes ${subject.name}: ${JSON.stringify(next).slice(0, 60)} (${fate})`);
  const before = { ...subject };
  note(day, subject, next, { by, fate });

  const events = subject.kind === 'page' && next.labels ? differing(before.labels, next.labels).length : 1;
  sandbox.faults.add(faultsFor(day, fate).map((fault) => ({ ...fault, times: events })));
  await (subject.kind === 'page' ? editPage : editItem)(day, before, next, PEOPLE[by].accountId);
  await sandbox.drain();
}

function note(day: StartDay, subject: Subject, next: Change, how: Required<How>): void {
  const before = { ...subject };
  Object.assign(subject, next, { changedAt: day.now() });
  for (const { definition, spells } of allSeriesOf(day, subject)) {
    const [did, does, last] = [APPLIES[definition](before), APPLIES[definition](subject), spells.at(-1)];
    if (does && !did) spells.push({ from: day.now(), until: Number.POSITIVE_INFINITY, ...how });
    if (did && !does && last !== undefined) last.until = day.now();
  }
}

function faultsFor({ random }: StartDay, fate: Fate): Fault[] {
  const at = 'event:*';
  switch (fate) {
    case 'prompt':
      return [];
    case 'repeated':
      return [{ at, kind: 'duplicate' }];
    case 'late':
      return [{ at, kind: 'delay', delayMs: random.int(MINUTE_MS, LATEST_EVENT_MS) }];
    case 'lost':
      return [{ at, kind: 'lost' }];
  }
}

const without = (all: readonly string[], some: readonly string[]) => all.filter((each) => !some.includes(each));
const differing = (one: readonly string[], other: readonly string[]) => [
  ...without(one, other),
  ...without(other, one),
];

function editItem({ sandbox }: StartDay, before: Subject, { labels, amount, text }: Change, by: string): Promise<void> {
  const changed = differing(before.labels, labels ?? before.labels);
  const update = labels && {
    labels: changed.map((each) => (labels.includes(each) ? { add: each } : { remove: each })),
  };
  return sandbox.jira.edit(before.id, { fields: { [AMOUNT]: amount, summary: text }, update }, by);
}

/** Confluence sends an event for each label, and Baton gets none of them before the last label is set. */
async function editPage({ sandbox }: StartDay, before: Subject, { labels, text }: Change, by: string): Promise<void> {
  const { confluence, world } = sandbox;
  const send = (path: string, init: RequestInit) =>
    confluence.fetch(new Request(`${world.site.url}/wiki/rest/api/content/${before.id}/label${path}`, init), {
      type: 'user',
      accountId: by,
    });
  if (text !== undefined) confluence.edit(before.id, text, by);
  for (const name of differing(before.labels, labels ?? before.labels))
    await (labels?.includes(name)
      ? send('', { method: 'POST', body: JSON.stringify([{ prefix: 'global', name }]) })
      : send(`/${name}`, { method: 'DELETE' }));
}

export const editText = (day: StartDay, subject: Subject, how?: How): Promise<void> =>
  change(day, subject, { text: `${subject.name} as of ${day.now()}` }, how);

/** Cleo requests the approval herself, whether or not it is about to start. */
export async function request({ story, sandbox, definitionIds, log, now }: StartDay, series: Series): Promise<void> {
  sandbox.clock.advance(1_000);
  const input = { definitionId: definitionIds[series.definition], requestId: `request-${now()}` };
  const answer = await story.at<{ id: string }>(series.subject, 'approvals/start', 'cleo', input);
  log.tell(`cleo requests ${nameOf(series)}${answer.ok ? '' : `, which is refused: ${answer.error}`}`);
  if (answer.ok) series.requested.push(answer.value.id);
  await sandbox.drain();
}

/** Ben approves what the panel shows as open in this series. If an edit keeps him from that, Ada cancels it. */
export async function close({ story, sandbox, log, now }: StartDay, series: Series): Promise<void> {
  const { subject, definition } = series;
  sandbox.clock.advance(1_000);
  const { approvals } = await story.look(subject);
  for (const { id } of approvals.filter((each) => each.definitionName === definition && each.state === 'pending')) {
    const input = { approvalId: id, requestId: `close-${id}` };
    const { ok } = await story.at(subject, 'approvals/decide', 'ben', { ...input, decision: 'approve' });
    if (!ok) await story.at(subject, 'approvals/act', 'ada', { ...input, action: { type: 'cancel' } });
    log.tell(`${nameOf(series)} is ${ok ? 'approved' : 'cancelled'}`);
    series.approved = ok ? { id, at: now(), text: subject.text } : undefined;
    await sandbox.drain();
  }
}
