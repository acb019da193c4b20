import { z } from 'zod';
import { AMOUNT, APP, handleOf, type Place } from '../cast';
import { isFault } from '../panel';
import type { StoredEntry } from '../records';
import { hasLostEvents } from '../world-log';
import { decisionPromises } from './decisions';
import { type Case, type Evidence, nameOf } from './evidence';

/** Checks that the audit log is complete, accounts for the stored approval, and includes every confirmed decision. */
export function auditPromises(evidence: Evidence): string[] {
  const { day, cases, records } = evidence;
  const ofApprovals = records.audit.filter(({ list, record }) => list === 'none' && !record.startsWith('sch-'));
  const orphans = ofApprovals.filter(({ record }) => !cases.some(({ kept }) => kept.approval.id === record));
  return [
    ...orphans.map(({ record }) => `audit: an entry of ${record}, which does not exist`),
    ...cases.flatMap((each) => brokenIn(each, evidence).map((text) => `audit: ${nameOf(each)}: ${text}`)),
    ...day.asked.flatMap((asked) => answerPromises(asked, cases)),
    ...deletionPromises(evidence),
  ];
}

function brokenIn(each: Case, evidence: Evidence): string[] {
  const { kept, entries, plan } = each;
  const { approval, owed: outbox, sequence } = kept;
  const numbers = entries.map((entry) => entry.sequence);
  const broken = [...decisionPromises(each, evidence), ...approvedPromises(each, evidence)];
  if (outbox.length > 0) broken.push(`${outbox.length} events are still in the outbox`);
  if (kept.owedSince !== 0) broken.push('the index says that something waits for the relay');
  if (kept.dueAt < evidence.day.stage.now() - SWEEP_MS)
    broken.push(`something is due since ${new Date(kept.dueAt).toISOString()}`);
  if (numbers.length !== sequence || numbers.some((number, index) => number !== index + 1)) {
    broken.push(`the log is ${numbers.join(',')} and the record is at ${sequence}`);
  }
  const [is, should] = [recordText(each), logText(each)];
  if (is !== should) broken.push(`the record says ${is}, and its log ${should}`);
  if (new Set(kept.commands).size < kept.commands.length) broken.push('a command was applied twice');
  if (approval.steps.length !== plan.steps.length) broken.push('the steps are not those of the definition');
  return broken;
}

/** The sweep's interval, plus the ten seconds that pass before this check, in which the app doesn't run. */
const SWEEP_MS = 310_000;

const approvedContext = z.object({
  approved: z.object({
    version: z.number().optional(),
    values: z.array(z.object({ part: z.string(), text: z.string() })),
  }),
});

/** The entry that closes an approval as approved has the page's version, or the amount that the work item had then. */
const approvedPromises = ({ entries, plan }: Case, { day }: Evidence): string[] =>
  entries
    .filter(({ event }) => event.type === 'approval.closed' && event.outcome === 'approved')
    .flatMap((entry) => faultInApproved(entry, plan, day) ?? []);

function faultInApproved(
  { context, at }: StoredEntry,
  { place, terms }: Case['plan'],
  { world }: Evidence['day'],
): string | undefined {
  const { version, values = [] } = approvedContext.safeParse(context).data?.approved ?? {};
  if (place.kind === 'page') return version === undefined ? 'the log lacks the approved version' : undefined;
  const amount = values.find(({ part }) => part === AMOUNT.id)?.text.replaceAll(',', '');
  const real = world.facts.get(place.id)?.between(at - SWEEP_MS, at) ?? [];
  const isWatched = terms.onChange !== 'ignore' && real.every((facts) => facts.amount !== undefined);
  if (values.length === 0 || (isWatched && amount === undefined)) return 'the log lacks the approved values';
  const isReal = amount === undefined || real.some((facts) => String(facts.amount) === amount);
  return isReal ? undefined : `the log says that ${amount} was approved`;
}

const recordText = ({ kept: { approval } }: Case) =>
  [
    approval.status,
    approval.outdatedAt === undefined ? '' : 'outdated',
    approval.unreadable === undefined ? '' : 'unreadable',
    approval.settled ? 'settled' : '',
    ...approval.steps.map(({ status, approvers }) =>
      stepText(
        status,
        approvers.flatMap(({ id, decision }) => (decision ? [[id, decision.kind, decision.by ?? id]] : [])),
      ),
    ),
  ].join(' ');

const logText = ({ history: { status, outdated, lacksSteps, unreadable, settled, steps } }: Case) =>
  [
    status,
    outdated || lacksSteps ? 'outdated' : '',
    unreadable ? 'unreadable' : '',
    settled ? 'settled' : '',
    ...steps.map((step) =>
      stepText(
        step.status,
        [...step.approvers].flatMap(([id, { decision }]) => (decision ? [[id, decision.kind, decision.by]] : [])),
      ),
    ),
  ].join(' ');

const stepText = (status: string, decisions: readonly (readonly string[])[]) => {
  const told = decisions.map(([id = '', kind, by = '']) => `${handleOf(id)}: ${kind} by ${handleOf(by)}`);
  return `${status}(${told.toSorted().join(', ')})`;
};

const DECISIONS = ['approvals/decide', 'approvals/withdraw'];

/** A confirmed decision is recorded. */
function answerPromises(asked: Evidence['day']['asked'][number], cases: readonly Case[]): string[] {
  const { functionKey, payload, handle, words, answer, sentAt, answeredAt } = asked;
  if (!DECISIONS.includes(functionKey) || isFault(answer)) return [];
  const each = cases.find(({ kept }) => kept.approval.id === payload.approvalId);
  const type = functionKey === 'approvals/decide' ? 'decision.made' : 'decision.withdrawn';
  const applied = each?.entries.some(
    ({ event, at, actor }) =>
      event.type === type &&
      handleOf(actor) === handle &&
      (type === 'decision.withdrawn' || (event.kind === payload.decision && event.via !== 'slack')) &&
      at >= sentAt &&
      at <= (answeredAt ?? Number.POSITIVE_INFINITY),
  );
  if (answer?.ok === true && applied !== true)
    return [`audit: ${handle} was told that this was done, but it was not: ${words}`];
  return [];
}

/** Whether the app could still see the subject at the end. If not, Forge sent it no event about the subject. */
const sawEnd = ({ world }: Evidence['day'], { id }: Place) =>
  world.readers.get(id)?.at(Number.POSITIVE_INFINITY).includes(APP) === true;

const EVENTS_LAG_MS = 10_000;

/** An approval is canceled when its subject is deleted, unless Forge dropped the event. */
function deletionPromises(evidence: Evidence): string[] {
  const { day, cases } = evidence;
  const dropped = hasLostEvents(evidence.day.stage);
  return cases.flatMap((each) => {
    const { approval } = each.kept;
    const at = day.world.gone.get(approval.subject.id);
    if (approval.cancelled === 'subject-deleted' && at === undefined)
      return [`audit: ${nameOf(each)} was cancelled by Baton, and its subject exists`];
    if (at === undefined || dropped || approval.status !== 'pending' || !sawEnd(day, each.plan.place)) return [];
    return approval.startedAt < at - EVENTS_LAG_MS ? [`audit: ${nameOf(each)} still runs on what was deleted`] : [];
  });
}
