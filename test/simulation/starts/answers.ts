import { z } from 'zod';
import { PEOPLE } from '../../support/story';
import { brokenOf } from '../routing/evidence';
import { APPROVED_LABEL, copiesOf, nameOf, type Series, type StartDay } from './site';

/** What scripts, automation rules, and searches are told about an approval that Ben has approved. */

const approval = z.object({ approval: z.string(), holds: z.boolean(), verdict: z.object({ holds: z.boolean() }) });
const found = z.union([
  z.object({ approval }).transform((body) => [body.approval]),
  z.object({ approvals: z.array(approval) }).transform((body) => body.approvals),
]);
const output = z.object({ holds: z.boolean(), verdict: z.string() });

/** `holds` is about the approval, and `seriesHolds` about its verdict. `later` tells the caller to ask again. */
type Answer = { readonly holds: boolean; readonly seriesHolds: boolean } | 'later' | `status ${number}`;

async function askWebApi({ sandbox, api }: StartDay, path: string, id: string): Promise<Answer> {
  const headers = { authorization: `Bearer ${api.secret}` };
  const response = await sandbox.webTrigger(`${api.url}/v1/approvals${path}`, { method: 'GET', headers });
  if (response.status === 503 && response.headers.has('retry-after')) return 'later';
  const own = found.safeParse(await response.json()).data?.find((each) => each.approval === id);
  return own === undefined ? `status ${response.status}` : { holds: own.holds, seriesHolds: own.verdict.holds };
}

/** A failed action stops its rule, so nothing takes it for a no. */
async function askAction({ sandbox }: StartDay, approvalId: string): Promise<Answer> {
  const call = { action: 'read-approval', inputs: { approvalId }, accountId: PEOPLE.ada.accountId };
  const result = await sandbox.automate(call);
  if (result.outcome === 'failed') return 'later';
  const { holds, verdict } = output.parse(result.output);
  return { holds, seriesHolds: verdict === 'approved' };
}

const isEdited = ({ subject, approved }: Series): boolean => approved !== undefined && subject.text !== approved.text;

/** Baton can't know of a start whose event hasn't arrived. */
const isStartDue = ({ now }: StartDay, { spells, approved }: Series): boolean =>
  spells.some(
    ({ from, until, fate }) => from > (approved?.at ?? 0) && until > now() && ['prompt', 'repeated'].includes(fate),
  );

function faultsIn(day: StartDay, series: Series, answer: Answer): string[] {
  const isDown = day.outages.some(({ until }) => day.now() < until);
  if (typeof answer === 'string') return answer === 'later' && isDown ? [] : [`answers ${answer}`];
  return brokenOf({
    'holds for edited content': isEdited(series) && (answer.holds || answer.seriesHolds),
    'holds while a start is due': isStartDue(day, series) && answer.seriesHolds,
    'says no, although nothing has changed': series.subject.changedAt < (series.approved?.at ?? 0) && !answer.holds,
  });
}

/** Asks in a random order, because the first question may bring Baton up to date for the others. */
export async function askScripts(day: StartDay, series: Series): Promise<void> {
  const { subject, approved } = series;
  if (approved === undefined) return;
  const { id } = approved;
  const bySubject = `?${subject.kind === 'page' ? 'page' : 'workItem'}=${subject.id}`;
  const ways = Object.entries({
    'the web API': () => askWebApi(day, `/${id}`, id),
    'the web API by subject': () => askWebApi(day, bySubject, id),
    'the automation action': () => askAction(day, id),
  });

  for (const [way, ask] of day.random.some(ways, ways.length)) {
    const answer = await ask();
    day.log.tell(`${way} on ${nameOf(series)} → ${JSON.stringify(answer)}`);
    for (const text of faultsIn(day, series, answer)) day.broken.add(`scripts: ${nameOf(series)}: ${way} ${text}`);
    if (answer === 'later') day.count('script that was told to ask again');
  }
  day.count('question of a script about edited content', Number(isEdited(series)));
  day.count('question of a script while a start is due', Number(isStartDue(day, series)));
}

const property = z.object({
  state: z.string().optional(),
  title: z.string().default(''),
  approved: z.array(z.string()).default([]),
});

/** A day after an edit, no copy of the verdict says approved, even if the event was lost and no one has looked. */
export function checkCopies(day: StartDay, listed: readonly { approval: string; holds: boolean }[]): void {
  for (const series of day.lines.filter(isEdited)) {
    const { subject, approved, definition } = series;
    const { properties, labels } = copiesOf(day, subject);
    const { state, title, approved: names } = property.parse(properties['baton-approval'] ?? {});
    const wrong = brokenOf({
      'the property': state === 'approved' || names.includes(definition),
      'the byline': title.startsWith('Approved'),
      CQL: property.parse(properties.baton_approval ?? {}).state === 'approved',
      'the label': definition === 'Legal' && labels.includes(APPROVED_LABEL),
      'the web API’s list': listed.some((each) => each.approval === approved?.id && each.holds),
    });
    for (const surface of wrong)
      day.broken.add(`copies: ${nameOf(series)}: a day after an edit, ${surface} says approved`);
  }
}
