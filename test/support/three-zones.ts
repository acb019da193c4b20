import { onTestFinished } from 'vitest';
import { defaultWorld } from '../../sandbox/world/world';
import { DIRECT } from '../../src/approvals/core/direct';
import { MINUTE_MS } from '../../src/base/shared/durations';
import { DEFAULT_DEADLINE } from '../../src/base/shared/steps/defaults';
import { localHour, shiftedTo } from './local-time';
import { accepted, openStory, PEOPLE, type PersonName, type Place, SHOP_1 } from './story';

/** Dev has no Slack account, so his zone comes from his Atlassian profile. */
export const ZONES = {
  ada: 'America/Los_Angeles',
  ben: 'Asia/Tokyo',
  cleo: 'Europe/Berlin',
  dev: 'Asia/Tokyo',
} as const satisfies Record<PersonName, string>;

/** Two working days, as the editor proposes them to Ada. */
export const ADAS_DEADLINE = { ...DEFAULT_DEADLINE, timeZone: ZONES.ada };

/** Long enough for a sweep, and for the list that a scheduled message waits for. */
const RUN_MS = 7 * MINUTE_MS;
const NAMES = Object.keys(ZONES) as PersonName[];

export type ZonesStory = Awaited<ReturnType<typeof openThreeZones>>;

/** A story whose people live in `ZONES`. It begins on Monday, October 12, 2026, at 8:00 UTC. */
export async function openThreeZones() {
  const zoneOf = (id: string) =>
    NAMES.flatMap((name) => (Object.values<string>(PEOPLE[name]).includes(id) ? ZONES[name] : []))[0];
  const people = defaultWorld.people.map((each) => ({ ...each, timeZone: zoneOf(each.accountId) }));
  const workspaces = defaultWorld.workspaces.map((each) => ({
    ...each,
    members: each.members.map((member) => ({ ...member, tz: zoneOf(member.userId) })),
  }));
  const story = await openStory({ world: { ...defaultWorld, people, workspaces } });
  const { sandbox } = story;
  const { clock } = sandbox;
  onTestFinished(() => sandbox.close());
  const nextDueAt = () =>
    Math.min(
      ...['approval', 'notification'].flatMap((name) => story.stored(name).map(({ value }) => Number(value.dueAt))),
    );

  return {
    ...story,

    /** Waits until a time such as `Oct 13 10:00` where this person lives. Skips the hours in which nothing is due. */
    async until(time: string, who: PersonName): Promise<void> {
      const wallClock = Date.parse(`${time.replace(/ (?=\S+$)/, ' 2026 ')} UTC`);
      const at = wallClock - (shiftedTo(ZONES[who], wallClock) - wallClock);
      while (clock.now() < at) {
        clock.advance(Math.max(0, Math.min(nextDueAt(), at) - clock.now()));
        await sandbox.travel(Math.min(RUN_MS, at - clock.now()));
      }
    },

    /** Ada's request without a definition. */
    async askDirectly(who: PersonName, dueOn: string, place: Place = SHOP_1): Promise<void> {
      const chosen = [{ step: 0, people: [PEOPLE[who].accountId] }];
      const input = { definitionId: DIRECT, requestId: `direct-${place.id}`, chosen, dueOn, timeZone: ZONES.ada };
      accepted(await story.at(place, 'approvals/start', 'ada', input));
      await sandbox.drain();
    },

    /** The hours at which a person got a message or an email, in their own time, such as `Fri 16 09`. */
    hoursOf(who: PersonName, timeZone: string = ZONES[who]): readonly string[] {
      const times = [...story.messages(who).map(({ postedAt }) => postedAt), ...story.mailsTo(who).map(({ at }) => at)];
      return times.toSorted((one, other) => one - other).map((at) => localHour(at, timeZone));
    },
  };
}
