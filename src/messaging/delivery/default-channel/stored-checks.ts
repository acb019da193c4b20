import * as z from 'zod/mini';
import type { Store } from '../../../base/ports';
import { keyPart } from '../../../base/runtime/document';
import { type Instant, toSlackTeamId, toSlackUserId } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import type { DeepReadonly } from '../../../base/shared/parse';
import { SUBJECT_KINDS, type Subject } from '../../../site/subjects/core/model';
import { CHANNEL_OBSTACLES, FIRST_PASS } from '../../core/channel/space-check';
import type { ChannelMessage } from '../../core/model';
import { hasChannel } from '../../workspaces/confirmed-channels';
import { type Connection, isUsable } from '../../workspaces/model';

/** Stores a `SpaceCheck` for each channel and space, under a plain key. */

const PREFIX = 'channel-space:';
const TTL_SECONDS = 90 * 86_400;
/** A space without a message for this long is neither checked in the background nor listed in Health. */
const IN_USE_MS = 30 * DAY_MS;
/** Stands for the key of any personal space, which contains its owner's account ID. */
export const PERSONAL_SPACE = '~';

const slackUser = z.pipe(z.string(), z.transform(toSlackUserId));

const storedCheck = z.object({
  v: z.literal(1),
  team: z.pipe(z.string(), z.transform(toSlackTeamId)),
  channel: z.string(),
  /** The work item or page of the latest message that needed a check. Access to it stands for access to its space. */
  sample: z.object({
    kind: z.enum(SUBJECT_KINDS),
    id: z.string(),
    key: z.string(),
    container: z.string(),
    containerId: z.optional(z.string()),
  }),
  sampledAt: z.number(),
  /** The settings whose messages the obstacle has kept out, latest last. */
  keptOut: z.array(z.string()),
  obstacle: z.optional(z.enum([...CHANNEL_OBSTACLES, FIRST_PASS])),
  turns: z.number(),
  checkedAt: z.number(),
  isUnfinished: z.optional(z.literal(true)),
  lastMember: z.optional(slackUser),
  unproven: z.array(slackUser),
});
export type StoredCheck = DeepReadonly<z.output<typeof storedCheck>>;
export type CheckTarget = Pick<StoredCheck, 'team' | 'channel' | 'sample' | 'sampledAt'>;

export function toCheckTarget({ team, channel }: ChannelMessage, subject: Subject, at: Instant): CheckTarget {
  const { kind, id, key, containerId } = subject;
  const container = subject.container.startsWith(PERSONAL_SPACE) ? PERSONAL_SPACE : subject.container;
  return { team, channel: channel.id, sample: { kind, id, key, container, containerId }, sampledAt: at };
}

/** Only in format 2 and earlier, an approval lacks the ID of its space. It then has a check of its own. */
export const checkKeyOf = ({ team, channel, sample: { kind, id, containerId } }: CheckTarget): string =>
  PREFIX + keyPart([team, channel, kind, containerId ?? `of-${id}`].join(':'));

export const loadCheck = async (store: Pick<Store, 'getMany'>, key: string): Promise<StoredCheck | undefined> =>
  storedCheck.safeParse((await store.getMany([{ key }])).get(key)).data;

export const saveCheck = (store: Pick<Store, 'setMany'>, check: StoredCheck): Promise<void> =>
  store.setMany([{ key: checkKeyOf(check), value: check }], TTL_SECONDS);

/** The checks of the spaces that are in use, for the channels that are still a workspace's default. */
export async function listChecksInUse(
  store: Pick<Store, 'listPlain'>,
  connections: readonly Connection[],
  at: Instant,
): Promise<readonly StoredCheck[]> {
  const withDefault = connections.filter((connection) => isUsable(connection) && connection.defaultChannel);
  if (withDefault.length === 0) return [];

  const checks: StoredCheck[] = [];
  let cursor: string | undefined;
  do {
    const page = await store.listPlain(PREFIX, cursor);
    checks.push(...page.rows.flatMap(({ value }) => storedCheck.safeParse(value).data ?? []));
    cursor = page.cursor;
  } while (cursor !== undefined);
  return checks.filter(
    (check) => at - check.sampledAt < IN_USE_MS && withDefault.some((connection) => isDefaultOf(connection, check)),
  );
}

const isDefaultOf = (connection: Connection, { team, channel }: StoredCheck): boolean =>
  connection.team === team && hasChannel(connection, connection.defaultChannel && [connection.defaultChannel], channel);
