import { type AccountId, isExternal } from '../../../base/shared/brand';
import { ownTopicOf, type PlannedNotification } from '../../../messaging/core/model';
import type { ListEntry } from '../../../messaging/core/notifier';
import { editedByPhrase } from '../../../messaging/templates/changes';
import { joinPhrases, type Phrase, phrase } from '../../../messaging/templates/phrase';
import type { Approver, ClosedApproval, OpenStep, Step } from '../../core/model';
import { hasOutsidePlace } from '../../core/steps/outsiders';
import { readerSeat } from '../../core/steps/seat';
import { isPortalRequest } from '../../core/steps/stand-in';
import { stuckStepText } from '../../core/words';
import type { Approval } from '../../schema/approval-schema';
import { approvalResult } from '../messages/outcome';
import { isPersonalFor } from '../messages/request';
import { isForwarded, meantFor } from '../notices';
import { changeFor, SINCE_ASKED } from '../words/changed';
import { dueDayOf } from '../words/due';
import { isRenewalOfChanged, NOT_RENEWED, notRenewedText, renewalFacts } from '../words/renewal';
import { namedEditorsOf } from '../words/sections';

/** How a request, a reminder or a notice appears in a list. Undefined if it has to go alone, or its line has closed. */
export function listEntryIn(approval: Approval, planned: PlannedNotification): ListEntry | undefined {
  const { kind, recipient: reader } = planned;
  if (reader === undefined || isExternal(reader) || hasOutsidePlace(approval, reader, planned.step)) return undefined;
  if (kind === 'notice') return noticeEntryIn(approval, planned, reader);

  const step = approval.steps[planned.step];
  const seat = readerSeat(approval, reader, planned.step);
  // Silence is consent only from a person who has had the whole request.
  const mayJoin = kind === 'reminder' || (kind === 'request' && step?.deadline?.onExpiry !== 'approve');
  if (step?.status !== 'open' || !mayJoin || !seat.ok || approval.outdatedAt !== undefined) return undefined;
  const sinceAsked = changeFor(approval, seat.value, reader)?.isSinceAsked ? [[SINCE_ASKED]] : [];
  return {
    reader,
    kind,
    subject: approval.subject,
    note: noteOf([...sinceAsked, ...renewalFacts(approval, reader)]),
    isChanged: isRenewalOfChanged(approval, reader),
    ...dueIn(approval, step),
    ...originOf(approval, seat.value.approver, planned),
  };
}

const noteOf = (facts: readonly Phrase[]): Phrase | undefined =>
  facts.length > 0 ? joinPhrases(facts, ' · ') : undefined;

type NoticeLine = Pick<ListEntry, 'topic' | 'note' | 'dueAt' | 'dueDay'>;

function noticeEntryIn(approval: Approval, planned: PlannedNotification, reader: AccountId): ListEntry | undefined {
  // A list would still reach a requester who has lost their access.
  if (isPortalRequest(approval) && reader === approval.requester) return undefined;
  const topic = ownTopicOf(planned);
  const line =
    approval.status === 'pending'
      ? stepLine(approval, approval.steps[planned.step], topic)
      : (validityLine(approval, topic) ?? editLine(approval, topic));
  if (line === undefined) return undefined;
  const forwarded = isForwarded(planned) ? [phrase`Meant for ${{ person: meantFor(approval, planned) }}`] : [];
  const note = noteOf([...(line.note ? [line.note] : []), ...forwarded]);
  return { ...line, note, reader, kind: 'notice', subject: approval.subject };
}

function stepLine(approval: Approval, step: Step | undefined, topic: string | undefined): NoticeLine | undefined {
  if (step?.status !== 'open') return undefined;
  if (topic === 'overdue') return dueIn(approval, step);
  if (topic !== 'deadlock' || step.deadlock === undefined) return undefined;
  return { topic, note: [stuckStepText(approval, step, step.deadlock.reason)] };
}

function validityLine(
  { validUntil: at, notRenewed, shelved }: ClosedApproval,
  topic: string | undefined,
): NoticeLine | undefined {
  if (at === undefined || shelved !== undefined) return undefined;
  if (topic === 'lapsed') return { topic, note: phrase`Was valid until ${{ at }}` };
  if (topic !== 'renewing' || notRenewed === undefined) return undefined;
  return { topic, note: phrase`Valid until ${{ at }}. Not renewed because ${NOT_RENEWED[notRenewed]}` };
}

function editLine(approval: ClosedApproval, topic: string | undefined): NoticeLine | undefined {
  if (approval.shelved !== undefined) return undefined;
  if (topic === 'edit-waiting' || topic === 'cannot-check') return { topic };
  if (topic === 'not-approved') return { topic, note: approvalResult(approval) };
  if (approval.status !== 'approved' || (topic !== 'outdated' && topic !== 'content-changed')) return undefined;
  const facts = [editedByPhrase(namedEditorsOf(approval)), [notRenewedText(approval) ?? []].flat()];
  return { topic, note: noteOf(facts.filter((each) => each.length > 0)) };
}

const dueIn = (approval: Approval, { clock }: OpenStep): Pick<ListEntry, 'dueAt' | 'dueDay'> => ({
  dueAt: clock?.dueAt,
  dueDay: dueDayOf(approval, clock?.dueAt),
});

function originOf(
  approval: Approval,
  { id, called }: Approver,
  { kind, recipient }: PlannedNotification,
): Pick<ListEntry, 'sender' | 'reason' | 'inPlaceOf'> {
  const sender = isPersonalFor(approval, recipient) ? approval.requester : undefined;
  if (id !== recipient) return { sender, inPlaceOf: id };
  if (kind === 'reminder' || called === undefined) return { sender };
  return { sender: called.by === recipient ? undefined : called.by, reason: called.reason };
}
