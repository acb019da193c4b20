import { arrowFor } from '../../base/shared/text/arrow';
import type { TextWithPeople } from '../../base/shared/text/with-people';
import { type ReplayEvent, replayEvent } from '../history/replay-log';
import { type ChangeSources, loadChanges } from './changes';
import type { SettingChangeView } from './contract';
import type { DescriberFor, EntryDescriber } from './engine';

/** Describes the entry that an admin leaves by resending a message or retrying an action. */
export const describeReplay: EntryDescriber = ({ actor, event }) => {
  const { data } = replayEvent.safeParse(event);
  if (data === undefined) return undefined;
  if (data.isAction) return { kind: 'replay', on: data.on, text: [{ person: actor }, ' tried a failed action again'] };
  return { kind: 'replay', on: data.on, text: [{ person: actor }, ' resent ', ...describeTarget(data)] };
};

function describeTarget({ to, channel, webhook, toSlack }: ReplayEvent): TextWithPeople {
  if (webhook !== undefined) return [`the event ${webhook.type} to the webhook “${webhook.name}”`];
  if (to !== undefined) return [toSlack ? 'an emailed request in Slack to ' : 'a message to ', { person: to }];
  return [channel === undefined ? 'a comment' : `a reply to #${channel}`];
}

/** Describes changes to settings with the same wording as the list of changes. */
export const createSettingsDescriber =
  (sources: ChangeSources): DescriberFor =>
  async (entries) => {
    const changesOf = await loadChanges(sources, entries);
    return (entry) => {
      const changes = changesOf(entry);
      if (changes.length === 0) return undefined;
      const text = changes.flatMap((change, index) => (index === 0 ? textOf(change) : ['; ', ...textOf(change)]));
      return { kind: 'setting', text };
    };
  };

/** For example, "Retention of notifications: 30 days → 90 days". */
function textOf({ what, person, before, after, arePeople }: SettingChangeView): TextWithPeople {
  function toText(value: SettingChangeView['after']): TextWithPeople {
    if (typeof value !== 'string') return value ?? ['–'];
    return [arePeople && value ? { person: value } : value];
  }
  const label = person === undefined ? [what] : [`${what} (`, { person }, ')'];
  if (before !== undefined)
    return [...label, ': ', ...toText(before), arrowFor(JSON.stringify([before, after])), ...toText(after)];
  return after === undefined ? label : [...label, ': ', ...toText(after)];
}
