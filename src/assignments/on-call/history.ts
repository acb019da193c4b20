import * as z from 'zod/mini';
import { type AuditEntry, toEntry } from '../../base/runtime/audit';
import type { ChangeDescriber } from '../../base/runtime/change-log';
import type { OutboxEntry } from '../../base/runtime/record';
import type { TextWithPeople } from '../../base/shared/text/with-people';
import { formatUtc } from '../../base/time/instant';
import type { EntryDescriber } from '../../features/audit/engine';
import type { RecordHistory } from '../../messaging/delivery/describe';
import { poolIdOf } from '../core/on-call/id';
import type { Pools } from '../definition/pools';
import { type ScheduleEvent, scheduleEvent, type TimeSpan } from '../schema/schedule-schema';
import { scheduleNoticeTypeOf } from './notify/notices';

/**
 * Describes a schedule's events for the audit log, and its notifications for History. An edit is shown as lines with a
 * value before and after, like a change of settings. Other events are shown as sentences.
 */

type Line = ReturnType<ChangeDescriber>[number];

const spanText = ({ from, until }: TimeSpan): string => `${formatUtc(from)} to ${formatUtc(until)}`;

function editLinesOf(event: ScheduleEvent): readonly Line[] {
  switch (event.type) {
    case 'rotation.saved': {
      const { layers, timeZone } = event.rotation;
      const layerTexts = layers.map(
        ({ people, every, unit, handOver }) => `team of ${people.length}, ${every}-${unit} turns from ${handOver}`,
      );
      return [{ what: 'rotation', after: layerTexts.length === 0 ? 'none' : `${layerTexts.join('; ')} (${timeZone})` }];
    }
    case 'shifts.imported':
      return [{ what: 'imported shifts', after: String(event.count) }];
    case 'person.replaced':
      return [{ what: 'all upcoming shifts', before: event.from, after: event.to, arePeople: true }];
    case 'override.added':
      return [{ what: 'override', person: event.override.person, after: spanText(event.override) }];
    case 'override.removed':
      return [{ what: 'override', person: event.override.person, before: spanText(event.override), after: 'removed' }];
    case 'swap.ended': {
      const { status, by, to, inReturn } = event.swap;
      const returnLines = inReturn === undefined ? [] : [{ what: 'swap', person: by, after: spanText(inReturn) }];
      return status === 'accepted' ? [{ what: 'swap', person: to, after: spanText(event.swap) }, ...returnLines] : [];
    }
    case 'user-group.changed':
      return [{ what: 'Slack user group', after: event.handle === undefined ? 'off' : `@${event.handle}` }];
    case 'swap.requested':
    case 'swap.refused':
    case 'shift.started':
    case 'reminder.sent':
    case 'reminder.corrected':
    case 'gaps.found':
    case 'absence.reported':
    case 'leave.announced':
    case 'leave.corrected':
    case 'lead.announced':
    case 'user-group.reported':
    case 'user-group.corrected':
      return [];
  }
}

/** Whether a person changed the schedule, as opposed to time passing or a swap being requested. */
export const isEdit = (event: ScheduleEvent): boolean => editLinesOf(event).length > 0;

/** Edits are listed in the audit log together with settings changes. */
export function toScheduleAuditEntry(record: string, entry: OutboxEntry<ScheduleEvent>, poolName: string): AuditEntry {
  const event = entry.event.type === 'swap.refused' ? { ...entry.event, submission: undefined } : entry.event;
  const actor = ('by' in event && event.by) || 'system';
  return {
    ...toEntry(record, entry, actor),
    event: { ...event, poolName },
    list: isEdit(event) ? 'settings' : undefined,
  };
}

const withPoolName = z.object({ poolName: z.string() });

/** Describes the entries that aren't listed with the changes to settings. */
export const describeScheduleEntry: EntryDescriber = (entry) => {
  const event = scheduleEvent.safeParse(entry.event).data;
  if (event === undefined || isEdit(event)) return undefined;
  const sentence = sentenceOf(event);
  if (sentence === undefined) return undefined;
  const pool = withPoolName.safeParse(entry.event).data?.poolName;
  return { kind: 'event', text: [`On call in ${pool}: `, ...sentence], pool };
};

function sentenceOf(event: ScheduleEvent): TextWithPeople | undefined {
  if (event.type === 'shift.started') return [{ person: event.who }, ' began a shift'];
  if (event.type === 'reminder.sent') return ['Baton reminded ', { person: event.who }, ' of a shift'];
  if (event.type === 'reminder.corrected') return ['Baton corrected its reminder to ', { person: event.who }];
  if (event.type === 'lead.announced') return ['Baton told ', { person: event.who }, ' that they lead the pool'];
  if (event.type === 'user-group.reported') return ['Baton found that it can’t update the Slack user group'];
  if (event.type === 'user-group.corrected')
    return ['Baton updated its notice to ', { person: event.who }, ' about the Slack user group'];
  if (event.type === 'gaps.found') return [`Baton found a gap from ${formatUtc(event.from)}`];
  if (event.type === 'absence.reported')
    return [{ person: event.by }, ' reported an absence of ', { person: event.who }];
  if (event.type === 'leave.announced')
    return ['Baton offered ', { person: event.who }, ' to reassign their work and shifts'];
  if (event.type === 'leave.corrected')
    return ['Baton updated its notice to ', { person: event.who }, ' about their work and shifts'];
  if (!('swap' in event)) return undefined;
  const { by, to, status } = event.swap;
  return [{ person: by }, ' asked ', { person: to }, ` to cover ${spanText(event.swap)} (${status})`];
}

export const scheduleChangeWords: ChangeDescriber = (storedEvent) => {
  const event = scheduleEvent.safeParse(storedEvent).data;
  const pool = withPoolName.safeParse(storedEvent).data?.poolName;
  if (event === undefined || pool === undefined) return [];
  return editLinesOf(event).map((line) => ({ ...line, what: `On call in ${pool}: ${line.what}` }));
};

export const createScheduleHistory = ({ pools }: { pools: Pick<Pools, 'list'> }): RecordHistory => ({
  async describe(rows) {
    const allPools = await pools.list();
    const nameOf = (record: string): string =>
      allPools.find(({ id }) => id === poolIdOf(record))?.name ?? 'Archived pool';
    return new Map(
      rows.map((row) => [row.key, { subject: nameOf(row.record), label: scheduleNoticeTypeOf(row)?.label }]),
    );
  },
});
