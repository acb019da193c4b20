import { routingWorld } from '../../sandbox/world/checkout';
import type { World } from '../../sandbox/world/world';

export const LOS_ANGELES = 'America/Los_Angeles';

/** The Checkout team in Berlin, with Tom in Los Angeles. Dev has no Slack, and no zone that Baton knows. */
const ZONES: Record<string, string> = { tom: LOS_ANGELES };

export const spreadWorld: World = {
  ...routingWorld,
  people: routingWorld.people.map((each) => (each.name.startsWith('Dev') ? { ...each, timeZone: 'Mars/Base' } : each)),
  workspaces: routingWorld.workspaces.map((workspace) => ({
    ...workspace,
    members: workspace.members.map((each) => ({
      ...each,
      tz: ZONES[each.email.split('@')[0] ?? ''] ?? 'Europe/Berlin',
    })),
  })),
};

export const officeHoursIn = (timeZone: string) => ({
  timeZone,
  hours: [1, 2, 3, 4, 5].map((day) => ({ day, from: '09:00', to: '17:00' })),
  holidays: [],
});

/** The date of an instant in UTC, `YYYY-MM-DD`. */
export const utcDay = (at: number): string => new Date(at).toISOString().slice(0, 10);
