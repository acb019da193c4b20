import * as z from 'zod/mini';
import type { ChangeDescriber } from '../../base/runtime/change-log';
import { plural } from '../../base/shared/format';
import type { Pool } from '../schema/pool-schema';

const text = z.optional(z.string());
const aspect = z.enum([
  'name',
  'lead',
  'groups',
  'capacity',
  'hours',
  'channel',
  'summaries',
  'skills',
  'share',
  'joined',
  'left',
]);
const poolChange = z.object({ what: aspect, person: text, before: text, after: text });

const event = z.discriminatedUnion('type', [
  z.object({ type: z.enum(['pool.created', 'pool.archived']), name: z.string() }),
  z.object({ type: z.literal('pool.changed'), name: z.string(), changes: z.array(poolChange), more: z.number() }),
  z.object({ type: z.literal('routing-table.saved'), space: z.string(), version: z.number(), rules: z.number() }),
  z.object({ type: z.literal('routing.switched'), space: z.string(), before: text, after: text }),
]);

type Aspect = z.output<typeof aspect>;
type PoolChange = z.output<typeof poolChange>;
type Aspects = Partial<Record<Aspect, string>>;

const MAX_LISTED = 20;
const MAX_VALUE_CHARS = 200;
const DAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'];

/** Lists the changes to a pool for the audit log. `more` counts the changes that are not listed. */
export function changesBetween(before: Pool, after: Pool): { changes: readonly PoolChange[]; more: number } {
  const membersBefore = idsOf(before);
  const membersAfter = idsOf(after);
  const all: readonly PoolChange[] = [
    ...differences(aspectsOf(before), aspectsOf(after)),
    ...(before.lead === after.lead ? [] : [{ what: 'lead', person: after.lead } as const]),
    ...membersBefore.filter((id) => !membersAfter.includes(id)).map((person) => ({ what: 'left', person }) as const),
    ...membersAfter.flatMap((person) =>
      membersBefore.includes(person)
        ? differences(aspectsOfMember(before, person), aspectsOfMember(after, person), person)
        : [{ what: 'joined', person } as const],
    ),
  ];
  return { changes: all.slice(0, MAX_LISTED), more: Math.max(0, all.length - MAX_LISTED) };
}

const idsOf = ({ members }: Pool): readonly string[] => members.map(({ id }) => id);

const aspectsOf = ({ name, groups, capacity, hours, channel, summaries }: Pool): Aspects => ({
  name,
  groups: groups.map((each) => each.name).join(', '),
  capacity: String(capacity),
  hours: hours && hoursText(hours),
  channel: channel && `#${channel.name}`,
  summaries: summaries ?? 'daily and weekly',
});

function aspectsOfMember({ people }: Pool, person: string): Aspects {
  const { skills = [], capacity, hours, sharePercent = 100 } = people.find(({ id }) => id === person) ?? {};
  return {
    skills: skills.join(', '),
    capacity: capacity?.toString(),
    hours: hours && hoursText(hours),
    share: `${sharePercent}%`,
  };
}

function hoursText({ timeZone, hours, holidays }: NonNullable<Pool['hours']>): string {
  const byTime = Map.groupBy(hours, ({ from, to }) => `${from}–${to}`);
  const lines = [...byTime].map(([time, spans]) => `${spans.map(({ day }) => DAYS[day - 1]).join(', ')} ${time}`);
  return `${lines.join('; ')} (${timeZone})${holidays.length > 0 ? `, except ${holidays.join(', ')}` : ''}`;
}

const differences = (before: Aspects, after: Aspects, person?: string): readonly PoolChange[] =>
  aspect.options
    .filter((what) => before[what] !== after[what])
    .map((what) => ({ what, person, before: shortened(before[what]), after: shortened(after[what]) }));

const shortened = (value = ''): string | undefined =>
  value.length > MAX_VALUE_CHARS ? `${value.slice(0, MAX_VALUE_CHARS)}…` : value || undefined;

const ASPECTS: Record<Aspect, string> = {
  name: 'name',
  lead: 'new lead',
  groups: 'groups',
  capacity: 'capacity',
  hours: 'working hours',
  channel: 'Slack channel',
  summaries: 'summaries for the lead',
  skills: 'skills',
  share: 'share of full time',
  joined: 'member added',
  left: 'member removed',
};

/** Describes a pool or table event for the settings audit log. */
export const routingChangeWords: ChangeDescriber = (loggedEvent) => {
  const { data } = event.safeParse(loggedEvent);
  switch (data?.type) {
    case undefined:
      return [];
    case 'pool.created':
      return [{ what: `Pool ${data.name}`, after: 'created' }];
    case 'pool.archived':
      return [{ what: `Pool ${data.name}`, after: 'archived' }];
    case 'pool.changed':
      return [
        ...data.changes.map((each) => ({ ...each, what: `Pool ${data.name}: ${ASPECTS[each.what]}` })),
        ...(data.more > 0
          ? [{ what: `Pool ${data.name}: ${plural(data.more, '# more change', '# more changes')}` }]
          : []),
      ];
    case 'routing-table.saved': {
      const before = data.version > 1 ? `Version ${data.version - 1}` : undefined;
      const after = `Version ${data.version}, ${plural(data.rules, '# rule', '# rules')}`;
      return [{ what: `Routing rules of ${data.space}`, before, after }];
    }
    case 'routing.switched':
      return [{ what: `Routing in ${data.space}`, before: data.before, after: data.after }];
  }
};
