import { handleOf, OUTSIDERS, TEAM } from '../cast';
import type { StoredRow } from '../records';
import type { SeenMessage } from '../slack-message';
import { stepNameIn } from '../slack-message';
import { isStray, straysAmong } from '../strays';
import { type Case, type Evidence, isReplaced, nameOf, postsOf, rowAt } from './evidence';
import { buttonPromises, headlinePromises, isAsking, isCutOff, kindsOf } from './messages';

/**
 * An approver who counts as notified in a channel is a member of it. The request is posted there once, shows the
 * current state, and gets one reply after each decision and one with the outcome.
 */
export const channelPromises = (evidence: Evidence): string[] => [
  ...evidence.channels.requests.flatMap((seen) => truthPromises(seen, evidence)),
  ...evidence.cases.flatMap((each) =>
    [
      ...notifiedPromises(each, evidence),
      ...countPromises(each, evidence),
      ...progressPromises(each, evidence),
      ...replyPromises(each, evidence),
      ...endPromises(each, evidence),
    ].map((text) => `channels: ${nameOf(each)}: ${text}`),
  ),
];

function truthPromises(seen: SeenMessage, evidence: Evidence): string[] {
  const { cases, day } = evidence;
  const known = rowAt(evidence, seen);
  const each = cases.find(({ kept }) => kept.approval.id === known?.approvalId);
  if (known === undefined || each === undefined || isCutOff(day, seen) || isReplaced(known, seen)) return [];
  const kinds = kindsFor(each, known);
  const isOther = seen.choices.some(({ value }) => value !== known.key);
  const broken = [
    ...(isOther ? ['its buttons carry the token of another'] : []),
    ...(seen.step === stepNameIn(each.plan, known.step) ? [] : [`is about step ${seen.step}`]),
    ...buttonPromises(seen, kinds),
    ...(kinds === undefined ? [] : headlinePromises(seen, each, known)),
  ];
  return broken.map((text) => `channels: ${nameOf(each)} ${seen.step} in ${seen.channel}: ${text}`);
}

/**
 * The buttons stay until all approvers of the newest request have answered. Returns undefined if only external
 * approvers are left, because the buttons then depend on a delegation.
 */
function kindsFor(
  { kept: { approval }, plan }: Case,
  { step: index, round }: StoredRow,
): readonly string[] | undefined {
  const [step, planned] = [approval.steps[index], plan.steps[index]];
  if (!isAsking(approval) || step?.status !== 'open' || planned === undefined) return [];
  const isNewest = round === Math.max(...step.approvers.map((each) => each.round));
  const awaited = step.approvers.filter(({ left, decision, ineligible }) => !left && !decision && !ineligible);
  if (!isNewest || awaited.length === 0) return [];
  return awaited.every(({ id }) => OUTSIDERS.includes(handleOf(id))) ? undefined : kindsOf(planned);
}

/**
 * How long notifying an approver may take, including retries. Channel membership is read at some point in this time.
 */
const NOTIFYING_MS = 2 * 3_600_000;

function notifiedPromises({ rows, kept }: Case, { day: { world } }: Evidence): string[] {
  const told = rows.filter(({ progress }) => progress.reason === 'told-in-channel');
  return told.flatMap(({ step, round, recipient = '', createdAt }) => {
    const who = `${handleOf(recipient)} counts as told of step ${step} round ${round} in a channel`;
    const requests = rows.filter((row) => row.kind === 'channel-request' && row.step === step && row.round >= round);
    const posted = requests.flatMap((row) =>
      postsOf(row) > 0 && row.slack?.channel ? [{ ...row, in: row.slack.channel.id }] : [],
    );
    if (posted.length === 0) {
      return isAwaited(kept.approval, { step, round, recipient }) ? [`${who}, and nothing stands there`] : [];
    }
    const isSeen = posted.some((row) => {
      const there = world.inChannel.get(row.in)?.between(row.createdAt - NOTIFYING_MS, createdAt + NOTIFYING_MS) ?? [];
      return there.some((people) => people.includes(handleOf(recipient)));
    });
    return isSeen ? [] : [`${who}, and is not in it`];
  });
}

/** Whether the request is still needed. It isn't if it became obsolete before it could be posted. */
function isAwaited(
  approval: Case['kept']['approval'],
  { step: index, round, recipient }: { step: number; round: number; recipient: string },
): boolean {
  const step = approval.steps[index];
  const approver = step?.approvers.find(({ id }) => id === recipient);
  if (!isAsking(approval) || step?.status !== 'open' || approver === undefined) return false;
  return approver.round === round && !approver.left && approver.decision === undefined;
}

const isPosted = ({ status, slack }: StoredRow) => ['sent', 'updated'].includes(status) && slack?.posted !== undefined;
const isUnsure = ({ status, progress }: StoredRow) =>
  status === 'dead' || JSON.stringify(progress).includes('answer-not-seen');

/** Each request has one row, and each row has one message. An unconfirmed post may have succeeded. */
function countPromises({ rows, plan }: Case, { channels, cases, day }: Evidence): string[] {
  if (cases.filter((each) => each.plan === plan).length > 1) return [];
  const requests = rows.filter(({ kind }) => kind === 'channel-request');
  const askings = new Set(requests.map(({ step, round }) => `${step} ${round}`));
  const posts = channels.requests.filter((message) => message.plan === plan.name);
  const seen = posts.length;
  const sure = requests.reduce((sum, row) => sum + postsOf(row), 0);
  const unsure = requests.filter((row) => row.slack?.posted === undefined && isUnsure(row)).length;
  const most = sure + unsure + straysAmong(day.stage.sandbox, posts);
  return [
    ...(askings.size < requests.length ? [`${requests.length} rows for ${askings.size} askings`] : []),
    ...(seen < sure || seen > most ? [`${seen} messages in channels, and ${sure} to ${most} rows say so`] : []),
  ];
}

/** Matches a reply that begins with a decision, or with its undoing. */
export const PROGRESS =
  /^((A|[^.,:“]+’s) decision no longer counts|\d+ people decided|[^.,:“]+ (approved|rejected|abstained|asked for changes|voted for “))(?! automatically)/;
/** The reply to the last decision gives the outcome too. */
export const ANNOUNCED = /(Approved|Rejected), (final at|final as of|and final)|Final (at|as of) |The result is final/;
const PREVENTED = /The approval is (outdated|no longer valid)|ended when another one/;
/** A reply is never updated as the approval goes on, so it must not say who is still needed. */
const WAITING = /waiting|needed\.$/i;

/** Each reply about progress has a row, and decisions that were made or undone together have at most one. */
function progressPromises({ rows, entries }: Case, { channels, day }: Evidence): string[] {
  const threads = rows.flatMap(({ kind, slack }) => (kind === 'channel-request' ? (slack?.posted ?? []) : []));
  const seen = channels.replies
    .filter((each) => !isStray(day.stage.sandbox, each))
    .filter(
      ({ channel, threadTs, text }) =>
        PROGRESS.test(text) && threads.some((each) => each.channel === channel && each.ts === threadTs),
    ).length;
  const replies = rows.filter(({ kind, topic }) => kind === 'channel-outcome' && topic !== undefined);
  const most = replies.reduce((sum, row) => sum + postsOf(row) + (isUnsure(row) ? 1 : 0), 0);
  const { size: decisions } = new Set(
    entries
      .filter(({ event }) => event.type === 'decision.made' || event.type === 'decision.withdrawn')
      .map(({ event, at }) => `${event.type} ${event.step} ${at}`),
  );
  return seen > most || replies.length > decisions
    ? [`${seen} replies and ${replies.length} rows for ${decisions} decisions`]
    : [];
}

/**
 * Each decision that still counts is reported in the thread of its step's last request.
 */
function replyPromises({ rows, kept: { approval } }: Case, { channels, day }: Evidence): string[] {
  return approval.steps.flatMap(({ approvers }, step) => {
    const round = Math.max(...approvers.map((each) => each.round));
    const ofStep = rows.filter((row) => row.step === step);
    const request = ofStep.find((row) => row.kind === 'channel-request' && row.round === round);
    if (request?.slack?.posted === undefined || request.sent === undefined || !isPosted(request)) return [];
    if (isCutOff(day, { team: TEAM, channel: request.slack.posted.channel, postedAt: request.createdAt })) return [];
    const { at: askedAt } = request.sent;
    const threads = ofStep.flatMap((row) => (row.kind === 'channel-request' ? [row.slack?.posted, ...row.lost] : []));
    const replies = channels.replies.filter(({ channel, threadTs }) =>
      threads.some((each) => each?.channel === channel && each.ts === threadTs),
    );
    return approvers.flatMap(({ id, decision }) => {
      if (decision === undefined || decision.at < askedAt) return [];
      const handle = handleOf(decision.by ?? id);
      const names = new RegExp(
        `${OUTSIDERS.includes(handle) ? 'external approver' : handle}|a colleague|people decided`,
        'i',
      );
      const isTold = replies.some(
        ({ postedAt, text }) =>
          postedAt >= decision.at &&
          PROGRESS.test(text) &&
          names.test(text) &&
          (PREVENTED.test(text) || !WAITING.test(text)),
      );
      const isLost = ofStep.some((row) => row.topic === `decided-${decision.at}` && isUnsure(row));
      return isTold || isLost ? [] : [`the decision of ${handle} in step ${step} has no reply`];
    });
  });
}

/**
 * Checks that a final outcome is said once in each channel: with the decision that caused it, or in a reply of its own.
 * A second reply may only say that the announced outcome was prevented.
 */
function endPromises({ rows, kept: { approval } }: Case, { channels, day }: Evidence): string[] {
  const places = new Map<string, StoredRow[]>();
  for (const row of rows) {
    if (row.kind !== 'channel-request' || row.slack?.posted === undefined) continue;
    const { channel } = row.slack.posted;
    places.set(channel, [...(places.get(channel) ?? []), row]);
  }
  const isFinal = approval.settled;
  return [...places].flatMap(([channel, requests]) => {
    const threads = requests.map(({ slack }) => slack?.posted?.ts);
    const replies = channels.replies.filter((each) => each.channel === channel && threads.includes(each.threadTs));
    const own = replies.filter(({ text }) => !PROGRESS.test(text));
    if (!isFinal) return own.length === 0 ? [] : [`its end is said in ${channel} before it is final`];
    // An outcome that was undone may have been announced too, so only the last decision's reply counts.
    const closing = rows.filter(({ topic }) => topic === `decided-${approval.closedAt}`);
    const withDecision = replies
      .filter(({ ts }) => closing.some(({ slack }) => slack?.posted?.ts === ts))
      .filter(({ text }) => ANNOUNCED.test(text) || PREVENTED.test(text));
    const said = own.some(({ text }) => PREVENTED.test(text)) ? own : [...withDecision, ...own];
    const [ends, strays] = [said.length, straysAmong(day.stage.sandbox, said)];
    const outcomes = rows.filter(
      (row) => row.kind === 'channel-outcome' && row.topic === undefined && row.slack?.channel?.id === channel,
    );
    const isLost = [...outcomes, ...closing].some(isUnsure) || !requests.some(isPosted);
    const isShut = requests.some(({ createdAt: postedAt }) => isCutOff(day, { team: TEAM, channel, postedAt }));
    const hasMovedOn = requests.every((request) => rows.some((row) => leavesChannel(request, row, day)));
    const isMissing = ends === 0 && !isLost && !isShut && !hasMovedOn;
    return isMissing || ends - strays > 1 ? [`its end is said in ${channel} ${ends} times`] : [];
  });
}

/** Later rounds skip the channel once the subject is restricted or the site has switched to email. */
function leavesChannel(request: StoredRow, later: StoredRow, { mechanisms }: Evidence['day']): boolean {
  if (later.step !== request.step || later.round <= request.round) return false;
  if (later.kind === 'channel-request') return later.progress.reason === 'subject-restricted';
  const choices = mechanisms.between(request.createdAt, later.createdAt);
  return later.kind === 'approval-request' && choices.some(({ usual }) => usual === 'email');
}
