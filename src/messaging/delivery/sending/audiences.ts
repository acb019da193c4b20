import type { Log } from '../../../base/ports';
import type { PersonId, SlackUserId } from '../../../base/shared/brand';
import { describeError } from '../../../base/shared/errors';
import { inParallel } from '../../../base/shared/parallel';
import { type ChannelReader, unknownMembers } from '../../core/channel/membership';
import { channelRequestsFor, destinationOf, type FindRow } from '../../core/channel/requests';
import type { Audience, ChannelMessage, Notification, PlannedNotification } from '../../core/model';
import { notificationKey } from '../store';
import type { AddressingFacts } from './addressing';

export type AudienceDeps = {
  log: Log;
  /** Returns the users that Slack lists as members of the channel. */
  fetchChannelMembers: (place: ChannelMessage, users: readonly SlackUserId[]) => Promise<ReadonlySet<SlackUserId>>;
};

/**
 * A channel message notifies only the channel's members, so everyone else needs a direct message. This asks Slack which
 * of the people asked are members, and returns that split, the audience, by the key of the channel request. It covers
 * `channelRequests`, and the stored channel requests of the steps in which `plan` asks a person.
 */
export async function fetchAudiences(
  deps: AudienceDeps,
  { snapshot, site, peopleFor, existing }: Omit<AddressingFacts, 'audiences'>,
  { plan, channelRequests }: { plan: readonly PlannedNotification[]; channelRequests: readonly PlannedNotification[] },
): Promise<ReadonlyMap<string, Audience>> {
  const storedRequests = channelRequestsFor(snapshot, plan).filter((request) => existing(request) !== undefined);
  const requestsByKey = new Map(
    [...channelRequests, ...storedRequests].map((request) => [notificationKey(snapshot.record, request), request]),
  );
  const audiences = new Map<string, Audience>();
  await inParallel([...requestsByKey], async ([key, request]) => {
    const unrouted = unroutedReaders(plan, request.step, existing);
    const unchecked = unknownMembers(snapshot, request, {
      row: existing(request),
      destination: destinationOf(snapshot, request, site),
      personOf: (id) => peopleFor(request).get(id),
      isUnrouted: (id) => unrouted.has(id),
    });
    if (unchecked !== undefined) audiences.set(key, await fetchAudience(deps, unchecked.place, unchecked.people));
  });
  return audiences;
}

/** The step's readers who haven't been routed to the channel or a direct message yet. */
function unroutedReaders(
  plan: readonly PlannedNotification[],
  step: number,
  existing: FindRow,
): ReadonlySet<PersonId | undefined> {
  const isUnrouted = (row: Notification | undefined): boolean =>
    row === undefined || (row.slack === undefined && row.directly === undefined);
  const requests = plan.filter((planned) => planned.kind === 'request' && planned.step === step);
  return new Set(requests.filter((request) => isUnrouted(existing(request))).map(({ recipient }) => recipient));
}

async function fetchAudience(
  deps: AudienceDeps,
  place: ChannelMessage,
  readers: readonly ChannelReader[],
): Promise<Audience> {
  const users = readers.map(({ user }) => user);
  const members = await fetchMembersOrNone(deps, place, users);
  return {
    members: readers.filter(({ user }) => members.has(user)).map(({ account }) => account),
    others: readers.filter(({ user }) => !members.has(user)).map(({ account }) => account),
  };
}

/** If Slack doesn't return the members, everyone gets a direct message. */
async function fetchMembersOrNone(
  { log, fetchChannelMembers }: AudienceDeps,
  place: ChannelMessage,
  users: readonly SlackUserId[],
): Promise<ReadonlySet<SlackUserId>> {
  try {
    return await fetchChannelMembers(place, users);
  } catch (error) {
    log.warn('channel-members-unknown', { team: place.team, channel: place.channel.id, ...describeError(error) });
    return new Set();
  }
}
