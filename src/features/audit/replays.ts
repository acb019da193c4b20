import { type ReplayEvent, replay } from '../history/replay-log';
import type { AuditText } from './contract';
import type { Describe } from './engine';

export const describeReplay: Describe = ({ actor, event }) => {
  const { data } = replay.safeParse(event);
  if (data?.isAction) return { kind: 'replay', on: data.on, text: [{ person: actor }, ' tried a failed action again'] };
  return data && { kind: 'replay', on: data.on, text: [{ person: actor }, ' resent ', ...describeTarget(data)] };
};

function describeTarget({ to, channel, webhook, toSlack }: ReplayEvent): AuditText {
  if (webhook !== undefined) return [`the event ${webhook.type} to the webhook “${webhook.name}”`];
  if (to !== undefined) return [toSlack ? 'an emailed request in Slack to ' : 'a message to ', { person: to }];
  return [channel === undefined ? 'a comment' : `a reply to #${channel}`];
}
