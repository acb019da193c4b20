import { isExternal } from '../../../base/shared/brand';
import type { PlannedNotification } from '../../../messaging/core/model';
import type { ListEntry } from '../../../messaging/core/notifier';
import type { Approver } from '../../core/model';
import { hasOutsidePlace } from '../../core/steps/outsiders';
import { readerSeat } from '../../core/steps/seat';
import { isPortalRequest } from '../../core/steps/stand-in';
import type { Approval } from '../../schema/approval-schema';
import { isPersonalFor } from '../messages/request';
import { dueDayOf } from '../words/due';

/** How a request, a reminder or an overdue notice appears in a list. Undefined if it has to go alone. */
export function listEntryIn(approval: Approval, planned: PlannedNotification): ListEntry | undefined {
  const { kind, topic, recipient: reader } = planned;
  const step = approval.steps[planned.step];
  if (reader === undefined || isExternal(reader) || step?.status !== 'open') return undefined;
  if (hasOutsidePlace(approval, reader, planned.step)) return undefined;
  const dueAt = step.clock?.dueAt;
  const entry = { reader, subject: approval.subject, dueAt, dueDay: dueDayOf(approval, dueAt) };
  // A list would still reach a requester who has lost their access.
  const needsAccess = isPortalRequest(approval) && reader === approval.requester;
  if (kind === 'notice') return topic === 'overdue' && !needsAccess ? { ...entry, kind } : undefined;

  const seat = readerSeat(approval, reader, planned.step);
  // Silence is consent only from a person who has had the whole request.
  const mayJoin = kind === 'reminder' || (kind === 'request' && step.deadline?.onExpiry !== 'approve');
  if (!mayJoin || !seat.ok || approval.outdatedAt !== undefined) return undefined;
  return { ...entry, kind, ...originOf(approval, seat.value.approver, planned) };
}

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
