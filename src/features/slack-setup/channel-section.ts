import * as z from 'zod/mini';
import { type Answer, answered, refused } from '../../base/shared/answer';
import type { Administrator } from '../../base/shared/brand';
import { toSlackTeamId } from '../../base/shared/brand';
import { parseOrThrow } from '../../base/shared/parse';
import type { ItemName, SiteItem } from '../site-file/file-schema';
import { channelNote, postingIn } from '../site-file/references';
import { type ImportPlan, type PlanContext, type Section, unwrapAnswer } from '../site-file/section';
import type { SlackCalls } from './calls';
import type { ChannelUseView } from './contract';

const CALLS = { off: 'slack/stop-channel', shadow: 'slack/shadow-channel', on: 'slack/confirm-channel' } as const;
export type ChannelPosition = keyof typeof CALLS;

const exported = z.strictObject({
  workspace: z.pipe(z.string(), z.transform(toSlackTeamId)),
  channel: z.strictObject({ id: z.string(), name: z.string() }),
  posting: z.enum(['off', 'shadow', 'on']),
});

/** Importing these kinds of items turns on the channels they use. */
const CONFIRMING = ['slack', 'definition'];
const ALSO_TURNED_ON = 'To keep it off, also leave out the definitions and settings that post there.';

function positionOf({ isConfirmed, isShadow }: ChannelUseView): ChannelPosition {
  if (isShadow) return 'shadow';
  return isConfirmed ? 'on' : 'off';
}

/** The channel's position by the time this item is imported. An unused channel counts as off. */
function positionAtImport(
  before: ChannelPosition | undefined,
  wanted: ChannelPosition,
  earlier: readonly ItemName[],
): ChannelPosition | undefined {
  if (wanted !== 'off') return before;
  return earlier.some(({ kind }) => CONFIRMING.includes(kind)) ? before && 'on' : (before ?? 'off');
}

function notesOn(
  position: ChannelPosition,
  before: ChannelPosition | undefined,
  channel: { id: string; name: string },
): string[] {
  if (position === 'on') return [channelNote(channel), ...(before === 'off' ? [ALSO_TURNED_ON] : [])];
  const state = position === 'off' ? 'turned off' : 'in shadow mode';
  return [`#${channel.name} is ${state}, so people get direct messages instead.`];
}

function marksOn(
  position: ChannelPosition,
  before: ChannelPosition | undefined,
  what: string,
): Pick<ImportPlan, 'turnsOn' | 'keepsOff'> {
  if (position !== 'on') return { keepsOff: what };
  // Nothing is posted in a channel that is still unused. The items that will use it are flagged separately.
  return before === undefined || before === 'on' ? {} : { turnsOn: what };
}

/** Exports the switches of Slack channels in the given positions. Any position can be imported. */
export function channelSection(calls: SlackCalls, positions: readonly ChannelPosition[]): Section {
  const inUse = async (caller: Administrator): Promise<readonly ChannelUseView[]> =>
    unwrapAnswer(await calls['slack/channels-in-use'](caller, {}));

  async function plan({ value }: SiteItem, { caller, references, earlier }: PlanContext): Promise<Answer<ImportPlan>> {
    const { posting: position, ...wanted } = parseOrThrow(exported, value, 'channel');
    const { channel, workspace: teamId } = await references.delivery({ mode: 'channel', ...wanted });
    if (channel === undefined) return refused('The switch needs its channel.');
    const checked = await calls['slack/check-channel'](caller, { teamId, channel: channel.id });
    if (!checked.ok) return checked;

    const known = (await inUse(caller)).find((each) => each.teamId === teamId && each.id === channel.id);
    const before = known && positionOf(known);
    if (position === 'on' && before !== 'on' && checked.value.isShared)
      return refused(`People from other companies are in #${channel.name}, so turn it on yourself under Switches.`);
    return answered({
      present: positionAtImport(before, position, earlier),
      wanted: position,
      notes: notesOn(position, before, channel),
      ...marksOn(position, before, postingIn(channel)),
      save: () => calls[CALLS[position]](caller, { teamId, channel: channel.id }),
    });
  }

  return {
    kind: 'channel',
    async items(caller) {
      const all = await inUse(caller);
      // Item names must be unique, and channels in different workspaces can share a name.
      const nameOf = ({ name, workspace, id }: ChannelUseView): string =>
        all.some((each) => each.name === name && (each.id !== id || each.workspace !== workspace))
          ? `#${name} (${workspace}, ${id})`
          : `#${name}`;
      return all
        .filter((each) => positions.includes(positionOf(each)))
        .map((each) => ({
          name: nameOf(each),
          value: { workspace: each.teamId, channel: { id: each.id, name: each.name }, posting: positionOf(each) },
        }));
    },
    plan,
  };
}
