import * as z from 'zod/mini';
import { type Answer, answered, refused } from '../../base/shared/answer';
import type { Administrator } from '../../base/shared/brand';
import { toSlackTeamId } from '../../base/shared/brand';
import { parseOrThrow } from '../../base/shared/parse';
import type { ItemName, SiteItem } from '../site-file/file-schema';
import { channelNote, postingIn } from '../site-file/references';
import { type ImportPlan, type PlanContext, type Section, turnsOnIf, unwrapAnswer } from '../site-file/section';
import type { SlackCalls } from './calls';
import type { ChannelUseView } from './contract';

/**
 * The channels' part of the site file, which exports and imports a site's settings. Each channel has a switch with
 * three positions: on, off, and shadow, where Baton only records what it would post. A channel that the site neither
 * uses nor has confirmed has no position yet.
 */

const CALL_BY_POSITION = {
  off: 'slack/stop-channel',
  shadow: 'slack/shadow-channel',
  on: 'slack/confirm-channel',
} as const;
export type ChannelPosition = keyof typeof CALL_BY_POSITION;

const exported = z.strictObject({
  workspace: z.pipe(z.string(), z.transform(toSlackTeamId)),
  channel: z.strictObject({ id: z.string(), name: z.string() }),
  posting: z.enum(['off', 'shadow', 'on']),
});

/** Importing these kinds of items turns on the channels they use. */
const KINDS_THAT_TURN_ON = ['slack', 'definition'];
const ALSO_TURNED_ON = 'To keep it off, also leave out the definitions and settings that post there.';

function positionOf({ isConfirmed, isShadow }: ChannelUseView): ChannelPosition {
  if (isShadow) return 'shadow';
  return isConfirmed ? 'on' : 'off';
}

/**
 * The position that the import compares with `wanted`, which is normally the current one. A channel that should be off
 * is the exception: a definition imported earlier may turn it on, so it must not count as off already.
 */
function positionAtImport(
  before: ChannelPosition | undefined,
  wanted: ChannelPosition,
  earlier: readonly ItemName[],
): ChannelPosition | undefined {
  if (wanted !== 'off') return before;
  const mayBeTurnedOnEarlier = earlier.some(({ kind }) => KINDS_THAT_TURN_ON.includes(kind));
  if (!mayBeTurnedOnEarlier) return before ?? 'off';
  return before === undefined ? undefined : 'on';
}

function importNotes(
  position: ChannelPosition,
  before: ChannelPosition | undefined,
  channel: { id: string; name: string },
): string[] {
  if (position === 'on') return [channelNote(channel), ...(before === 'off' ? [ALSO_TURNED_ON] : [])];
  const state = position === 'off' ? 'turned off' : 'in shadow mode';
  return [`#${channel.name} is ${state}, so people get direct messages instead.`];
}

/** Exports the switches of Slack channels in the given positions. Any position can be imported. */
export function channelSection(calls: SlackCalls, positions: readonly ChannelPosition[]): Section {
  const loadChannelUses = async (caller: Administrator): Promise<readonly ChannelUseView[]> =>
    unwrapAnswer(await calls['slack/channels-in-use'](caller, {}));

  async function plan({ value }: SiteItem, { caller, references, earlier }: PlanContext): Promise<Answer<ImportPlan>> {
    const { posting: position, ...wanted } = parseOrThrow(exported, value, 'channel');
    const { channel, workspace: teamId } = await references.delivery({ mode: 'channel', ...wanted });
    if (channel === undefined) return refused('The switch needs its channel.');
    const checked = await calls['slack/check-channel'](caller, { teamId, channel: channel.id });
    if (!checked.ok) return checked;

    const currentUse = (await loadChannelUses(caller)).find((use) => use.teamId === teamId && use.id === channel.id);
    const before = currentUse && positionOf(currentUse);
    const isTurningOn = position === 'on' && before !== 'on';
    if (isTurningOn && checked.value.isShared)
      return refused(`People from other companies are in #${channel.name}, so turn it on yourself under Switches.`);
    return answered({
      present: positionAtImport(before, position, earlier),
      wanted: position,
      notes: importNotes(position, before, channel),
      turnsOn: turnsOnIf(isTurningOn, postingIn(channel)),
      keepsOff: position === 'on' ? undefined : postingIn(channel),
      save: () => calls[CALL_BY_POSITION[position]](caller, { teamId, channel: channel.id }),
    });
  }

  return {
    kind: 'channel',
    async items(caller) {
      const uses = await loadChannelUses(caller);
      // Item names must be unique, and channels in different workspaces can share a name.
      const nameOf = ({ name, workspace, id }: ChannelUseView): string =>
        uses.some((use) => use.name === name && (use.id !== id || use.workspace !== workspace))
          ? `#${name} (${workspace}, ${id})`
          : `#${name}`;
      return uses
        .filter((use) => positions.includes(positionOf(use)))
        .map((use) => ({
          name: nameOf(use),
          value: { workspace: use.teamId, channel: { id: use.id, name: use.name }, posting: positionOf(use) },
        }));
    },
    plan,
  };
}
