import type { PortalStatus } from '../../../../src/app/contract';
import { CLOSED_STATES, closedLabelOf } from '../../../../src/base/shared/text/closed-states';
import { portalTexts as texts } from '../texts/portal';
import type { Tone } from '../ui/tone';

export type Entry = PortalStatus['approvals'][number];

export type EntryBadge = { tone: Tone | 'own-turn'; label: string };

export const WAITING: EntryBadge = { tone: 'waiting', label: texts.waiting };

/** A customer reads what the state means for their request. Undefined if that is the state's usual label. */
const LABELS: Record<Exclude<Entry['state'], 'pending'>, string | undefined> = {
  approved: undefined,
  rejected: undefined,
  provisional: texts.waiting,
  outdated: texts.waitingForTeam,
  lapsed: texts.waitingForTeam,
  expired: texts.closed,
  cancelled: texts.closed,
};

export function entryBadgeOf({ state, by, isStuck, isRequestClosed, asks }: Entry): EntryBadge {
  if (isRequestClosed) return { tone: 'quiet', label: texts.requestClosed };
  if (asks !== undefined) return { tone: 'own-turn', label: texts.waitingForYou };
  if (isStuck) return { tone: 'warning', label: texts.waitingForTeam };
  if (state === 'pending') return WAITING;
  return { tone: CLOSED_STATES[state].tone, label: LABELS[state] ?? closedLabelOf({ state, by: by ?? 'people' }) };
}
