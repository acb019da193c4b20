import type { Clock } from '../../../base/ports';
import { range } from '../../../base/shared/range';
import { channelRequestKey, requestKey } from '../../../messaging/core/keys';
import { isChannelNotice, type Notification, type Reason } from '../../../messaging/core/model';
import type { Snapshot } from '../../../messaging/core/notifier';
import { checkGetsClosingEmail } from '../../../messaging/delivery/sending/closing-emails';
import { notificationKey } from '../../../messaging/delivery/store';
import type { SubjectKey } from '../../../site/subjects/core/model';
import type { Approval } from '../../core/model';
import { roundOf } from '../../core/steps/steps';
import { seriesOf, verdictOf } from '../../core/verdict/verdict';
import { seatsInvolving } from '../planning/closing';

type Deps = Parameters<typeof checkGetsClosingEmail>[0] & {
  clock: Clock;
  loadApprovals: (subject: SubjectKey) => Promise<readonly { readonly state: Approval }[]>;
};

/** The last check before the news goes out. `row` has the result of its access check. */
export async function findReasonToWithholdNews(
  deps: Deps,
  approval: Approval,
  snapshot: Snapshot,
  row: Notification,
): Promise<Reason | undefined> {
  if (row.hidden) return accessReasonOf(approval, row);
  // This post corrects a message that Slack refuses to update.
  if (row.lost !== undefined) return undefined;
  if (isChannelNotice(row) && (await checkAskedInChannel(deps, approval))) return 'channel-hears-anyway';
  if (await checkOutcomeIsEmailed(deps, approval, snapshot, row)) return 'hears-anyway';

  const onSubject = (await deps.loadApprovals(approval.subject)).map(({ state }) => state);
  const { holds, by } = verdictOf(seriesOf(onSubject, approval), deps.clock.now());
  return holds && by === approval.id ? undefined : 'verdict-changed';
}

function accessReasonOf({ movedFrom }: Approval, row: Notification): Reason {
  if (isChannelNotice(row)) return movedFrom === undefined ? 'not-for-channel' : 'subject-moved';
  return row.isAccessUnknown ? 'reader-access-unknown' : 'reader-cannot-open';
}

/** Goes by the posts, because a step can use the site's default channel, or fall back to direct messages. */
async function checkAskedInChannel({ notifications }: Deps, { id, steps, terms }: Approval): Promise<boolean> {
  const keys = steps.flatMap((step, index) =>
    range(0, roundOf(step)).map((round) => notificationKey(id, channelRequestKey({ step: index, round }))),
  );
  const requests = await notifications.loadAll(keys);
  return requests.some(({ slack }) => slack?.posted !== undefined && slack.channel?.id === terms.tell?.channel?.id);
}

/** An approver who was asked by email reads the outcome in a closing email, unless they were released before. */
async function checkOutcomeIsEmailed(
  deps: Deps,
  approval: Approval,
  snapshot: Snapshot,
  { recipient }: Notification,
): Promise<boolean> {
  if (recipient === undefined || approval.status === 'pending') return false;
  const keys = approval.steps.flatMap((step, index) => {
    const rounds = seatsInvolving(step, recipient).map(({ round }) => round);
    const asked = rounds.length === 0 ? [] : range(0, Math.max(...rounds));
    return asked.map((round) => notificationKey(approval.id, requestKey({ step: index, recipient, round })));
  });
  const requests = keys.length === 0 ? [] : await deps.notifications.loadAll(keys);
  return checkGetsClosingEmail(deps, snapshot, { reader: recipient, requests, since: approval.closedAt });
}
