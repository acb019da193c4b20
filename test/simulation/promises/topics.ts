import { accountOf, handleOf, PAGE_OWNER } from '../cast';
import { historyOf } from '../history';
import { hasWritten } from '../invariants/edits';
import { acceptsEdits, asksEditors } from '../plan';
import type { StoredEntry } from '../records';
import { OWNER } from '../world-log';
import { type Case, type Evidence, nameOf, requestersSince } from './evidence';

/**
 * Requesters and owners get one notice of each event that concerns them, and of each turn that becomes theirs. Faults can
 * hold up a notice until `restedAt`, so a turn that has ended by then may have none.
 */
export const topicPromises = ({ cases, day }: Evidence, restedAt: number): string[] =>
  cases.flatMap((each) =>
    each.entries.flatMap((entry) => {
      const faults = requestersSince(each, entry.sequence).map((requester) => {
        const owner = each.plan.direct ? requester : accountOf(each.plan.owner ?? OWNER);
        const deletedAt = day.world.gone.get(each.kept.approval.subject.id);
        const scene = { day, each, cases, entry, requester, owner, deletedAt };
        return [...newsFaults(scene), ...turnFaults(scene, restedAt)];
      });
      const fewest = faults.find(({ length }) => length === 0) ?? faults[0] ?? [];
      return fewest.map((text) => `notices: ${nameOf(each)}: ${text}`);
    }),
  );

type Scene = {
  readonly day: Evidence['day'];
  readonly each: Case;
  readonly cases: readonly Case[];
  readonly entry: StoredEntry;
  readonly requester: string;
  readonly owner: string;
  readonly deletedAt?: number;
};
type Notice = { readonly topic: string; readonly to: readonly string[] };
type Turn = Notice & { readonly endsAt: number };

const NEVER = Number.POSITIVE_INFINITY;

const noticesTo = ({ rows }: Case, topic: string, recipient: string) =>
  rows.filter((row) => row.kind === 'notice' && row.topic === topic && row.recipient === recipient);

function newsFaults(scene: Scene): string[] {
  const { sequence } = scene.entry;
  const { topic = '', to = [] } = newsOf(scene) ?? {};
  return to.flatMap((recipient) => {
    const { length } = noticesTo(scene.each, topic, recipient).filter(({ round }) => round === sequence);
    return length === 1 ? [] : [`${length} notices of ${topic} (${sequence}) to ${handleOf(recipient)}`];
  });
}

function newsOf(scene: Scene): Notice | undefined {
  const { each, requester } = scene;
  const { event, actor } = scene.entry;
  if (event.type === 'approver.reassigned' || event.type === 'approver.removed') {
    const holder = String(event.from ?? event.who);
    return { topic: 'place-taken', to: holder === event.by || holder.includes('@') ? [] : [holder] };
  }
  if (event.type === 'decision.made') return rejectionNewsOf(scene);
  if (event.type !== 'approval.closed' || actor === requester || isFailedEdit(each, event)) return undefined;
  const { afterEdit, cancelled } = each.kept.approval;
  const needsNoWord = afterEdit === 'renewal' && (event.outcome === 'approved' || cancelled === 'edit-undone');
  return needsNoWord ? undefined : { topic: 'outcome', to: [caretakerOf(scene)] };
}

/** If the approval has ended since, its outcome may have told of the rejection instead. */
function rejectionNewsOf(scene: Scene): Notice | undefined {
  const { each, entry } = scene;
  if (entry.event.kind !== 'reject') return undefined;
  const hasEnded = each.entries.slice(entry.sequence).some(({ event }) => event.type === 'approval.closed');
  return hasEnded || entry.actor === caretakerOf(scene)
    ? undefined
    : { topic: 'one-rejection', to: [caretakerOf(scene)] };
}

/** "Not approved" then takes the place of the outcome. */
function isFailedEdit({ kept: { approval } }: Case, { outcome }: StoredEntry['event']): boolean {
  if (approval.afterEdit === undefined || outcome === 'approved') return false;
  return outcome !== 'cancelled' || approval.cancelled === 'by-requester' || approval.cancelled === 'by-admin';
}

function turnFaults(scene: Scene, restedAt: number): string[] {
  const { each, entry } = scene;
  const turn = turnOf(scene);
  if (turn === undefined) return [];
  const { topic, to, endsAt } = turn;
  const { step = 0 } = entry.event;
  const needsNotice = endsAt > Math.max(restedAt, entry.at);
  const beginnings = each.entries.filter(
    (other) => (other.event.step ?? 0) === step && turnOf({ ...scene, entry: other })?.topic === topic,
  );
  // A step that is stuck for a new reason keeps its notice.
  const since = topic === 'deadlock' ? 0 : entry.at;
  return [...new Set(to)].flatMap((recipient) => {
    const all = noticesTo(each, topic, recipient).filter((row) => row.step === step);
    const sent = all.filter(({ status }) => status !== 'suppressed');
    const what = `of ${topic} (${entry.sequence}) to ${handleOf(recipient)}`;
    if (needsNotice && !all.some(({ createdAt }) => createdAt >= since)) return [`no notice ${what}`];
    return sent.length > beginnings.length + repeatsOf(each, topic) ? [`${sent.length} notices ${what}`] : [];
  });
}

/** A requester is reminded to make changes. The turn after a failed edit returns if the next edit is undone. */
const REPEATED_BY: Readonly<Record<string, string>> = {
  'changes-requested': 'requester.reminded',
  'not-approved': 'turns.changed',
};

const repeatsOf = ({ entries }: Case, topic: string): number =>
  entries.filter(({ event }) => event.type === REPEATED_BY[topic]).length;

function turnOf(scene: Scene): Turn | undefined {
  const { each, entry, requester, owner } = scene;
  const { type, step, to } = entry.event;
  const stateAfter = ({ sequence }: StoredEntry) => historyOf(each, each.entries.slice(0, sequence));
  const firstLater = (ends: (later: StoredEntry) => boolean) =>
    each.entries.slice(entry.sequence).find(ends)?.at ?? NEVER;
  const stepLeaves = (status: string) =>
    firstLater((later) => stateAfter(later).steps[Number(step)]?.status !== status);
  const caretaker = caretakerOf(scene);

  if (type === 'step.returned')
    return { topic: 'changes-requested', to: isReturnedBy(scene) ? [] : [requester], endsAt: stepLeaves('returned') };
  // An escalation without a person means that no level is left.
  if (type === 'step.deadlocked' || (type === 'step.escalated' && to === undefined)) {
    const isStillStuck = each.kept.approval.steps[Number(step)]?.deadlock !== undefined;
    const changesAt = isStillStuck ? NEVER : firstLater(({ event }) => (event.step ?? step) === step);
    return { topic: 'deadlock', to: unblockersOf(scene), endsAt: Math.min(changesAt, stepLeaves('open')) };
  }
  if (type === 'step.reminders-ended') return { topic: 'overdue', to: [caretaker], endsAt: stepLeaves('open') };
  if (type === 'subject.unreadable' && stateAfter(entry).status === 'pending') {
    const endsAt = firstLater(({ event }) => event.type === 'subject.readable' || event.type === 'approval.closed');
    return { topic: 'no-access', to: [caretaker, owner], endsAt };
  }
  return closedTurnOf(scene);
}

/**
 * Whoever is asked to vouch for the approvers' edits needs no admin, so the definition's owner isn't told. If a colleague
 * has asked again since those edits, vouching stays with the requester of that time.
 */
function unblockersOf(scene: Scene): readonly string[] {
  const { day, each, entry, requester, owner } = scene;
  const { step } = entry.event;
  const staffed = each.entries.findLast(
    ({ at, event }) => at <= entry.at && event.type === 'step.staffed' && event.step === step,
  );
  const excluded: readonly { id: string; because: string }[] = staffed?.event.excluded ?? [];
  const asked: readonly string[] = asksEditors(each.plan.steps[Number(step)]) ? (staffed?.event.asked ?? []) : [];
  const editors = [
    ...excluded.flatMap(({ id, because }) => (because === 'requester' ? [id] : [])),
    ...asked.filter((id) => hasWritten({ day, plan: each.plan }, handleOf(id), entry.at)),
  ];
  const lacksEditors =
    editors.some((id) => hasWritten({ day, plan: each.plan }, handleOf(id), entry.at)) &&
    acceptsEdits(each.plan.steps[Number(step)]) &&
    editors.some((id) => id !== requester);
  const vouchers = [requester, ...earlierRequestersOf(scene)].filter(
    (id) => editors.some((editor) => editor !== id) && noticesTo(each, 'deadlock', id).length > 0,
  );
  return lacksEditors && vouchers.length > 0 ? vouchers : [caretakerOf(scene), owner];
}

/** The requesters of the requests that led to this one, back to the last that was approved. */
function earlierRequestersOf({ each, cases }: Pick<Scene, 'each' | 'cases'>): readonly string[] {
  const earlier = cases.find(({ kept }) => kept.key === each.kept.approval.follows);
  if (earlier === undefined) return [];
  const { requester, status } = earlier.kept.approval;
  return [requester, ...(status === 'approved' ? [] : earlierRequestersOf({ each: earlier, cases }))];
}

function closedTurnOf(scene: Scene): Turn | undefined {
  const { each, entry } = scene;
  const { type } = entry.event;
  const { notRenewed } = each.kept.approval;
  if (type === 'approval.closed' && isFailedEdit(each, entry.event)) return revisionTurnOf(scene);
  if (/has-successor|page-archived/.test(notRenewed ?? '')) return undefined;
  // People hear of a renewal only if it couldn't start.
  const isAboutValidity = type === 'approval.lapsed' || (type === 'approval.renewing' && notRenewed !== undefined);
  if (!isAboutValidity || wasRenewed(scene) || wasOverruled(scene)) return undefined;
  const endsAt = Math.min(nextInSeries(scene, /^approval\.(started|settled|shelved)$/), outOfReachSince(scene));
  return { topic: type.replace('approval.', ''), to: [contactOf(scene)], endsAt };
}

/** A subject that was deleted, or that stays hidden from Baton, asks for no new approval. */
function outOfReachSince({ each, deletedAt = NEVER }: Scene): number {
  const last = each.entries.findLast(({ event }) => /^subject\.(un)?readable$/.test(event.type));
  return Math.min(deletedAt, last?.event.type === 'subject.unreadable' ? last.at : NEVER);
}

function revisionTurnOf(scene: Scene): Turn | undefined {
  const { each, entry, requester } = scene;
  if (wasOvertaken(scene)) return undefined;
  // Nothing is left to request, so the plain outcome is enough.
  const hasNothingToRequest = hasOpenSuccessor(scene) || hasReportedSuccessor(scene) || isOnArchivedPage(scene);
  if (hasNothingToRequest && noticesTo(each, 'outcome', requester).length > 0) return undefined;
  const endsAt = nextInSeries(scene, /^(approval\.(started|reopened|shelved)|content\.changed|turns\.changed)$/);
  return { topic: 'not-approved', to: entry.actor === requester ? [] : [requester], endsAt };
}

/** A failed request about an edit asks nothing of anyone if a newer request was approved before. */
const wasOvertaken = ({ each, cases, entry }: Scene): boolean =>
  cases
    .filter(({ plan, kept }) => plan === each.plan && kept.approval.startedAt > each.kept.approval.startedAt)
    .flatMap(({ entries }) => entries)
    .some(({ at, event }) => at <= entry.at && event.type === 'approval.closed' && event.outcome === 'approved');

function isOnArchivedPage({ day, each, entry }: Scene): boolean {
  const { subject, startedAt } = each.kept.approval;
  if (subject.kind !== 'page') return false;
  const last = each.entries
    .slice(0, entry.sequence)
    .findLast(({ event }) => /^subject\.(closed|reopened)$/.test(event.type));
  // An approval that starts on an archived page has no entry for that.
  if (last === undefined) return day.world.facts.get(subject.id)?.at(startedAt).isClosed === true;
  return last.event.type === 'subject.closed';
}

const hasOpenSuccessor = ({ each, cases, entry }: Scene): boolean =>
  cases
    .filter(({ plan, kept }) => plan === each.plan && kept.approval.startedAt > each.kept.approval.startedAt)
    .map(({ entries }) => entries.filter(({ at }) => at <= entry.at).map(({ event }) => event.type))
    .some((types) => types.includes('approval.started') && !types.includes('approval.closed'));

/** A newer request had failed before, and it tells the same requester what to do. */
const hasReportedSuccessor = ({ each, cases, entry, requester }: Scene): boolean =>
  cases
    .filter(({ plan, kept }) => plan === each.plan && kept.approval.startedAt > each.kept.approval.startedAt)
    .filter(({ entries }) => entries.some(({ at, event }) => at <= entry.at && event.type === 'approval.closed'))
    .some((newer) => noticesTo(newer, failureTopicOf(newer), requester).length > 0);

/** If a request that isn't about an edit expires, its outcome asks the requester to request approval again. */
const failureTopicOf = ({ kept: { approval } }: Case): string =>
  approval.afterEdit === undefined && approval.status === 'expired' ? 'outcome' : 'not-approved';

/** An approval's end asks nothing of anyone if its renewal was approved and final before. */
const wasRenewed = ({ each, cases, entry }: Scene): boolean =>
  cases
    .filter(({ kept }) => kept.approval.follows === each.kept.key)
    .flatMap(({ entries }) => entries)
    .some(({ at, event }) => at <= entry.at && event.type === 'approval.settled' && event.outcome === 'approved');

/** A rejection has already ended the approval, so the end of its validity is no news. */
const wasOverruled = ({ each, entry }: Scene): boolean =>
  each.entries.findLast(({ sequence, event }) => sequence < entry.sequence && event.type === 'line.changed')?.event
    .isOverruled === true;

function nextInSeries({ each, cases, entry }: Scene, type: RegExp): number {
  const entries = cases.flatMap((other) => (other.plan === each.plan ? other.entries : []));
  return Math.min(...entries.flatMap(({ at, event }) => (at >= entry.at && type.test(event.type) ? [at] : [])));
}

const isReturnedBy = ({ each, entry: { sequence, event }, requester }: Scene): boolean =>
  each.entries.findLast(
    (one) => one.sequence < sequence && one.event.step === event.step && one.event.kind === 'request-changes',
  )?.actor === requester;

const isRenewalByValidity = ({ kept: { approval }, entries }: Case): boolean =>
  approval.follows !== undefined && approval.afterEdit !== 'renewal' && entries[0]?.event.automatic === true;

/** Once an edit has led to an approval, the page's owner looks after its validity. */
const contactOf = ({ each, requester }: Scene): string =>
  each.kept.approval.firstRequester === undefined ? requester : accountOf(PAGE_OWNER);

const caretakerOf = (scene: Scene): string => (isRenewalByValidity(scene.each) ? contactOf(scene) : scene.requester);
