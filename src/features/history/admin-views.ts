import { asSentTo } from '../../clients/slack/remedies';
import { isLeftToChannel } from '../../messaging/core/arrival';
import { channelRequestKey } from '../../messaging/core/keys';
import { NOT_ASKED, type Notification, type SlackMessage, type Transcript } from '../../messaging/core/model';
import type { ReplayObstacle } from '../../messaging/core/replay';
import { awaitedServiceOf } from '../../messaging/core/waiting';
import type { EngineHistory } from '../../messaging/delivery/describe';
import { type NotificationStore, notificationKey } from '../../messaging/delivery/store';
import { HIDDEN_SUBJECT, type ViewerNames } from '../../site/subjects/access/viewer-names';
import { type SubjectKey, subjectRef } from '../../site/subjects/core/model';
import { adviceFor, LINK_ADVICE, lostEmailAdviceFor, pastReasonOf } from './advice';
import type {
  NotificationDetail,
  NotificationRow,
  NotificationView,
  ReplayableRow,
  SlackTargetView,
  TranscriptView,
} from './contract';
import type { HistoryFilter } from './filter';
import { canSendToSlack, type Replay, type ReplayCheck } from './replay';
import { canDismiss } from './unconfirmed';
import { type ReasonTexts, toNotificationView, withExplanation } from './view';
import { waitingCauseOf } from './waiting-cause';

export type AdminViewDeps = {
  fetchSlackTarget: (message: SlackMessage) => Promise<SlackTargetView>;
  fetchSlackUrl: (row: Notification) => Promise<string | undefined>;
  notifications: Pick<NotificationStore, 'loadAll'>;
  words: ReasonTexts;
  engine: EngineHistory;
  names: ViewerNames;
  replay: Pick<Replay, 'check'>;
};

const RESEND_OBSTACLES: Record<ReplayObstacle, string | undefined> = {
  'not-failed': undefined,
  'not-a-message': 'Only messages to people, thread replies, and comments can be resent.',
  digest: 'Digests aren’t resent. The next one lists everything that is still waiting.',
  arrived: 'The message arrived, so Baton won’t resend it.',
  'may-have-arrived': 'The message may have arrived, so Baton won’t resend it.',
  outdated: 'The message is no longer needed.',
  'action-ended': 'The outcome no longer calls for this action.',
  'webhook-deleted': 'The webhook was deleted.',
};

/** A message that wasn't sent may have ended before its wait did. */
const heldUntilOf = ({ progress, deferredUntil }: Notification): number | undefined =>
  progress.status === 'suppressed' ? undefined : deferredUntil;

/** Builds History's rows and details. They name or quote a subject only if the calling admin can open it. */
export function createAdminViews(deps: AdminViewDeps) {
  const { replay, engine, names, words } = deps;

  async function buildVisibleRows(
    rows: readonly Notification[],
    { withoutTitles }: HistoryFilter = {},
  ): Promise<readonly NotificationRow[]> {
    const [detailsByKey, askedIn] = await Promise.all([engine.describe(rows), loadAskingChannels(deps, rows)]);
    // With `withoutTitles`, the browser looks up the titles as the viewer. Baton then checks access only for rows with
    // a service's own error message, which can quote the subject.
    const accessChecked = rows.filter((row) => !withoutTitles || hasServiceMessage(row));
    const visible = await names.fetchVisible(accessChecked.flatMap((row) => detailsByKey.get(row.key)?.on ?? []));
    return rows.map((row) => {
      const details = detailsByKey.get(row.key);
      const view = {
        ...withWaitingCause(row, toNotificationView(row, words, details)),
        // A row that records why a person wasn't asked is listed as their request.
        kind: row.topic === NOT_ASKED ? 'request' : row.kind,
        product: engine.productOf(row),
        askedIn: askedIn.get(row.key),
        waitsFor: awaitedServiceOf(row),
        heldUntil: heldUntilOf(row),
        correlation: row.cause?.correlation,
        // A success resets `attempts`, and keeps the count in `sent`.
        attempts: row.attempts || (row.sent?.attempts ?? 0),
      };
      if (details?.on === undefined) return view;
      const name = visible.get(subjectRef(details.on));
      if (name === undefined) return { ...view, ...hiddenSubject(details.on, accessChecked.includes(row)) };
      return {
        ...view,
        reason: withExplanation(row, view.reason),
        subject: `${name.key} ${name.title}`.trim(),
        subjectFilter: name.key || name.id,
      };
    });
  }

  async function buildReplayPreview(found: readonly Notification[]): Promise<readonly ReplayableRow[]> {
    const checked = await replay.check(found.map((row) => row.key));
    const failed = checked.filter(({ obstacle }) => obstacle !== 'not-failed');
    const obstacles = new Map(failed.map(({ row, obstacle }) => [row.key, obstacle && RESEND_OBSTACLES[obstacle]]));
    return (await buildVisibleRows(failed.map(({ row }) => row))).map((view) => ({
      ...view,
      obstacle: obstacles.get(view.key),
    }));
  }

  async function buildSlackPreview(
    found: readonly Notification[],
    { withUnconfirmed, withoutTitles }: HistoryFilter,
  ): Promise<readonly ReplayableRow[]> {
    const checked = await replay.check(found.map((row) => row.key));
    const offered = checked.filter((check) => canSendToSlack(check, withUnconfirmed));
    const views = await buildVisibleRows(
      offered.map(({ row }) => row),
      { withoutTitles },
    );
    return views.map((view, index) => ({ ...view, isUnconfirmed: offered[index]?.missingPost === 'unconfirmed' }));
  }

  /** The text of a message. The admin must be able to open its subject or, without one, all `listed` work items. */
  async function buildTranscriptView(
    { text, isCut, listed }: Transcript,
    view: NotificationRow,
  ): Promise<TranscriptView> {
    const mayRead = listed === undefined ? canOpenSubject(view) : await names.canSeeAll(listed);
    return { text: mayRead ? text : undefined, isCut };
  }

  async function buildDetail(
    { row, obstacle, missingPost, isOutdated }: ReplayCheck,
    view: NotificationRow,
  ): Promise<Omit<NotificationDetail, 'canSendToSlack'>> {
    const { sent, shadow, progress, updatedAt, replayed, slack } = row;
    const advice = adviceFor(row, { missingPost, isOutdated });
    const [target, slackUrl] = await Promise.all([slack && deps.fetchSlackTarget(slack), deps.fetchSlackUrl(row)]);
    return {
      ...view,
      ...pastReasonOf(row, missingPost),
      ...(canRetry(row, view, obstacle) ? { canRetry: true } : { obstacle: obstacle && RESEND_OBSTACLES[obstacle] }),
      canResend: obstacle === undefined,
      canDismiss: canDismiss(row),
      advice,
      // Only the rows of other records than approvals have a label.
      lostEmailAdvice: lostEmailAdviceFor(row, { isApproval: view.label === undefined }),
      needsLink: advice === LINK_ADVICE,
      firstReason:
        progress.status === 'dead' && progress.fallback
          ? words.reason(asSentTo(row.recipient, progress.fallback))
          : undefined,
      slack: target,
      slackUrl,
      sent: sent && { at: sent.at, ...(await buildTranscriptView(sent, view)) },
      shadow: shadow && (await buildTranscriptView(shadow, view)),
      retryAt: view.status === 'pending' && row.retryAt > 0 ? row.retryAt : undefined,
      updatedAt,
      replayed,
    };
  }

  async function loadDetail(key: string): Promise<NotificationDetail | undefined> {
    const [checked] = await replay.check([key]);
    if (checked === undefined) return undefined;
    const [view] = await buildVisibleRows([checked.row]);
    if (view === undefined) return undefined;
    return {
      ...(await buildDetail(checked, view)),
      canSendToSlack: canSendToSlack(checked),
      isUnconfirmed:
        checked.missingPost === 'unconfirmed' || (checked.obstacle === 'may-have-arrived' && !checked.row.isDismissed),
    };
  }

  return { buildVisibleRows, buildReplayPreview, buildSlackPreview, loadDetail };
}

/** For each row whose reader was asked by a post, the name of its channel. */
async function loadAskingChannels(
  { notifications }: AdminViewDeps,
  rows: readonly Notification[],
): Promise<ReadonlyMap<string, string | undefined>> {
  const asked = rows.filter(isLeftToChannel);
  if (asked.length === 0) return new Map();
  const postKeyOf = ({ record, step, round }: Notification): string =>
    notificationKey(record, channelRequestKey({ step, round }));
  const posts = await notifications.loadAll([...new Set(asked.map(postKeyOf))]);
  const channelByPost = new Map(posts.map(({ key, slack }) => [key, slack?.channel?.name]));
  return new Map(asked.map((row) => [row.key, channelByPost.get(postKeyOf(row))]));
}

const withWaitingCause = (row: Notification, view: NotificationView): NotificationView => ({
  ...view,
  reason: view.reason ?? waitingCauseOf(row),
});

const hasServiceMessage = ({ explanation, slackExplanation }: Notification): boolean =>
  (explanation ?? slackExplanation) !== undefined;

/** `buildVisibleRows` sets `subjectFilter` only for a subject that the admin can open. */
const canOpenSubject = ({ subjectFilter }: NotificationRow): boolean => subjectFilter !== undefined;

const hiddenSubject = ({ kind, id }: SubjectKey, isChecked: boolean): Pick<NotificationRow, 'subject' | 'lookUp'> => ({
  subject: HIDDEN_SUBJECT[kind],
  lookUp: isChecked ? undefined : { kind, id },
});

/** Only a failed write to the subject can be retried: an action (`effect`), a label, or a property for searches. */
const canRetry = (
  { kind, progress }: Notification,
  view: NotificationRow,
  obstacle: ReplayObstacle | undefined,
): boolean =>
  canOpenSubject(view) &&
  obstacle !== 'action-ended' &&
  (kind === 'effect' || kind === 'state-property') &&
  progress.status === 'dead' &&
  progress.reason !== 'outcome-taken-back';
