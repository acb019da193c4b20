import { CHANNELS, ITEMS, OTHER_TEAM, PAGES, PEOPLE, type Place } from './cast';
import { isInDialog, type SentClick } from './clicking';
import type { Day } from './day-log';
import { EDIT_KINDS } from './edit-tally';
import { ENDING_KINDS } from './ending/tally';
import { HOURS_KINDS } from './hours/promises';
import { acceptedTexts, isApplied, storedClicks } from './invariants/answered';
import { commandsOn } from './invariants/commands';
import { hasLabel } from './invariants/current';
import { couldOpen, isSameContent } from './invariants/facts';
import { approvalsOf, type Observed, observedOn } from './invariants/observed';
import { RECORD_KINDS } from './legal-records';
import { BURST_KINDS, MESSAGE_KINDS, sentToSlack } from './message-tally';
import type { LinkUse } from './outsiders';
import { OVERSIGHT_KINDS, POOL_KINDS } from './oversight/tally';
import {
  DESK_KINDS,
  EXISTING_KINDS,
  NEWS_KINDS,
  OBSTACLE_KINDS,
  OUTAGE_KINDS,
  PAGING_KINDS,
  QUESTION_KINDS,
  SHARE_KINDS,
  START_KINDS,
  UNSEEN_KINDS,
  VALUE_KINDS,
  WEEK_KINDS,
} from './own-site-tally';
import type { Facts } from './plan';
import type { Poll } from './polling';
import { awaitsAbsentee, FORWARDED } from './promises/absent';
import { ANNOUNCED, PROGRESS } from './promises/channels';
import { type Case, type Evidence, isGone, isMailed, isResentToSlack, type Kind, postsOf } from './promises/evidence';
import { summariesIn } from './promises/failures';
import { undoTimesOf } from './promises/headings';
import { clicksNeedingAnswer } from './promises/one-answer';
import { refusedClicks } from './promises/refusals';
import { changesWithheld, removedTextsShown } from './promises/removed-text';
import { isAutomatic } from './promises/starts';
import { callsWithTitlesOnly, warningsWithTitlesOnly } from './promises/titles-only';
import { isPropertyAwaitingRetry, type StoredEntry, type StoredRow } from './records';
import { REQUEST_KINDS } from './request-tally';
import type { WorkEvent, WorkEvidence } from './routing/evidence';
import { type ApiCall, isRepeat, type Switched } from './routing/log';
import { confirmationsOf } from './routing/promises/hands';
import { onCallAt, type ScheduleEvent } from './routing/schedules';
import { CHANGE_KINDS, WORK_ENDING_KINDS } from './routing/tally';
import type { ScriptCall } from './scripts';
import { SERIES_KINDS, SPACE_KINDS } from './series-tally';
import { SILENCE_KINDS } from './silence-tally';
import { isDone } from './slack-log';
import type { Run } from './stage';
import { straysIn } from './strays';
import { fieldOf } from './surfaces';
import type { Timeline } from './world-log';

export type Minimum = readonly [name: string, least: number, ...unknown[]];

/** Only the days with a month send an approver away, and let a day pass before they are judged. */
export const AWAY_FOR_A_DAY: Kind = [
  'approver who was away for a day',
  3,
  ({ cases, day }) => cases.filter((each) => awaitsAbsentee(each, day)).length,
];

/**
 * The situations that the simulated days must cover. Each has a minimum per hundred days (about half of the usual
 * count) and a function that counts its occurrences in one day. Uneventful days would keep every promise and prove
 * nothing.
 */
const APPROVAL_KINDS: readonly Kind[] = [
  ['start by the web API', 15, ({ day }) => new Set(approvalsBy('web API', day)).size],
  ['repeated request of a script', 1, ({ day }) => repetitionsIn(approvalsBy('web API', day))],
  ['request without a valid token', 20, ({ day }) => day.calls.filter(({ kind }) => /token/.test(kind)).length],
  ['start by an automation rule', 15, ({ day }) => approvalsBy('automation', day).length],
  ['refused automation rule', 10, ({ day }) => day.calls.filter(isRefusedRule).length],
  ['start by a label', 8, ({ cases }) => cases.filter((each) => isAutomatic(each) && !isRepeated(each)).length],
  ['undone outcome', 5, ({ day }) => [...day.polls.values()].flatMap(undoTimesOf).length],
  ['changed content', 15, (evidence) => eventsOf(evidence, 'content.changed').length],
  ['call to Slack with Titles only', 500, callsWithTitlesOnly],
  ['warning of a change with Titles only', 10, warningsWithTitlesOnly],
  ['new list of attachments', 4, (evidence) => eventsOf(evidence, 'attachments.listed').length],
  ['deleted subject', 2, ({ cases }) => cases.filter(isGone).length],
  ['approval that waits for access', 6, (evidence) => eventsOf(evidence, 'subject.unreadable').length],
  ['approval that goes on after it', 1, (evidence) => eventsOf(evidence, 'subject.readable').length],
  ['work item with a state in its field', 50, ({ day }) => ITEMS.filter((item) => fieldOf(day, item)).length],
  ['property that waits for access', 5, ({ records }) => records.rows.filter(isPropertyAwaitingRetry).length],
  ['message that hides its subject', 15, ({ messages }) => messages.filter(({ isHidden }) => isHidden).length],
  ['person who was deactivated', 15, ({ day }) => PEOPLE.filter((handle) => wasAway(day, handle)).length],
  ['decision without access', 1, clicked((each, { click, sentAt }) => !couldOpen(each, click.handle, instant(sentAt)))],
  [
    'notice of an approver without access',
    5,
    ({ records }) => records.rows.filter(isAbout('approver-no-access')).length,
  ],
  ['notice that a deactivated person missed', 3, rows(({ progress }) => progress.reason === 'deactivated')],
  ['notice in place of a deactivated person', 1, rows(({ topic }) => topic?.startsWith(FORWARDED) === true)],
  ['notice of an approver who is away', 3, rows(({ topic }) => topic === 'unavailable')],
  AWAY_FOR_A_DAY,
  ['notice of a seat that was taken', 3, rows(({ topic }) => topic === 'place-taken')],
  ['decision by a delegate', 1, (evidence) => eventsOf(evidence, 'decision.made').filter(isInPlace).length],
  ['decision by a link in an email', 8, ({ day }) => day.links.filter(isDecision).length],
  ['removed text that an external approver had read', 1, removedTextsShown],
  ['change that an external approver may not read', 1, changesWithheld],
  ['question of an external approver', 5, (evidence) => eventsOf(evidence, 'question.asked').length],
  ['answer to it', 2, (evidence) => eventsOf(evidence, 'question.answered').length],
  ['refused click', 10, (evidence) => refusedClicks(evidence).length],
  ['lost workspace', 20, ({ day }) => lossesOn(day).length],
  ['late, repeated or reordered news of it', 10, ({ day }) => lossesOn(day).filter((each) => each.disturbed).length],
  ['workspace connected by a token', 15, ({ day }) => connectionsBy('token', day).length],
  ['workspace connected by consent', 8, ({ day }) => connectionsBy('consent', day).length],
  ['pause because of an empty quota', 8, ({ day }) => day.stage.pauses.length],
  ['request in a channel', 30, ({ channels }) => channels.requests.length],
  ['approver notified in a channel', 20, ({ records }) => records.rows.filter(isInChannel).length],
  [
    'decision in the dialog',
    5,
    ({ day }) => day.clicks.filter(({ click }) => isInDialog(click)).filter(isDecidedOn(day)).length,
  ],
  ['decision in a channel', 3, ({ day }) => clicksInChannels(day).filter(isDecidedOn(day)).length],
  [
    'click in a channel without a decision',
    40,
    ({ day }) => clicksInChannels(day).filter((sent) => !isDecidedOn(day)(sent)).length,
  ],
  ['reply with the outcome', 4, ({ channels }) => channels.replies.filter(({ text }) => ANNOUNCED.test(text)).length],
  ['notice of one rejection', 8, rows(({ topic }) => topic === 'one-rejection')],
  ['reply to a decision', 2, ({ channels }) => channels.replies.filter(({ text }) => PROGRESS.test(text)).length],
  ['outcome in a channel', 5, ({ channels }) => channels.replies.length],
  ['channel closed to the app', 3, ({ day }) => day.world.shut.length],
  ['message in the second workspace', 20, ({ messages }) => messages.filter(({ team }) => team === OTHER_TEAM).length],
  ['rate limit of Slack', 15, ({ day }) => day.stage.sandbox.slack.counts().ratelimited ?? 0],
  ['message whose posting was not confirmed', 6, ({ records }) => records.rows.filter(isUnconfirmed).length],
  ['post that arrived despite HTTP 5xx', 3, ({ day }) => straysIn(day.stage.sandbox)],
  ['time-out after the effect', 60, ({ day }) => faultsOn(day).filter((each) => each.endsWith('timeout after')).length],
  ['death of an invocation', 50, ({ day }) => day.stage.runs.filter(isDead).length],
  [
    'restricted page',
    15,
    ({ day }) => PAGES.filter(({ id }) => statesOf(day.world.limited.get(id)).includes(true)).length,
  ],
  [
    'person who was reactivated',
    1,
    ({ day }) => [...day.world.active.values()].filter((each) => statesOf(each).lastIndexOf(true) > 0).length,
  ],
  ['changed group', 20, ({ day }) => day.world.members.filter((each) => statesOf(each).length > 1).length],
  ['archived channel', 2, ({ day }) => day.world.shut.filter(({ isArchived }) => isArchived).length],
  [
    'email that a person chose',
    30,
    rows((row) => isMailed(row) && row.status === 'sent' && !row.isCopy && !row.recipient?.includes('@')),
  ],
  ['email beside a message', 60, rows((row) => row.isCopy && isMailed(row))],
  ['message instead of a refused email', 1, rows((row) => row.mailRefused !== undefined && postsOf(row) > 0)],
  ['message that a replay delivered', 8, rows((row) => isReplayed(row) && postsOf(row) > 0)],
  ['email that a replay delivered', 8, rows((row) => isReplayed(row) && isMailed(row))],
  ['event of an approval at the receiver', 40, received(/"approval\./, 204)],
  ['event during an outage of the receiver', 3, received(/./, 503)],
  ['event that a replay delivered', 4, rows((row) => row.kind === 'webhook' && row.replayed !== undefined)],
];

const INVARIANT_KINDS: readonly Kind[] = [
  ['decision that the web API showed', 100, polled(({ applied }) => applied)],
  ['approved approval', 25, polled(approvalsOf)],
  [
    'approved values in the audit log',
    25,
    ({ cases }) => cases.flatMap(({ entries }) => entries).filter(({ context }) => context).length,
  ],
  ['edited amount', 60, changed('amount', ITEMS)],
  ['edited priority', 25, changed('priority', ITEMS)],
  [
    'edited field of approvers',
    40,
    ({ day }) => [...day.world.field.values()].flatMap((each) => statesOf(each).slice(1)).length,
  ],
  ['work item in another project', 20, changed('space', ITEMS)],
  ['page in another space', 10, changed('space', PAGES)],
  ['work item that was closed', 20, changed('isClosed', ITEMS)],
  ['archived page', 8, changed('isClosed', PAGES)],
  [
    'hidden project',
    8,
    ({ day }) => day.stage.sandbox.jira.directory().projects.filter(({ hiddenFrom }) => hiddenFrom?.length).length,
  ],
  ['changed language', 50, ({ day }) => day.world.translated.size],
  ['changed admin', 25, ({ day }) => statesOf(day.world.admins).length - 1],
  ['step that joined', 6, (evidence) => eventsOf(evidence, 'steps.joined').length],
  ['approved approval that lacks a step', 1, (evidence) => eventsOf(evidence, 'steps.missing').length],
  ['added approver', 8, (evidence) => eventsOf(evidence, 'approver.added').length],
  ['reassigned seat', 3, (evidence) => eventsOf(evidence, 'approver.reassigned').length],
  ['approver whom an admin removed', 5, repaired('remove-approver')],
  ['due date that an admin extended', 1, repaired('move-due-date')],
  ['decision of a person who has left the group', 2, ({ day }) => day.asked.filter(isAfterLeaving(day)).length],
  ['stored click', 35, ({ day }) => storedClicks(day).length],
  ['click that must get an answer', 10, ({ day }) => clicksNeedingAnswer(day).length],
  [
    'progress in a clicked message',
    20,
    ({ day }) => day.stage.responses.filter(({ kind }) => kind === 'progress').length,
  ],
  [
    'progress that arrives late',
    4,
    ({ day }) => day.stage.responses.filter(({ kind }) => kind === 'late progress').length,
  ],
  ['stored click that was refused', 30, (evidence) => eventsOf(evidence, 'command.refused').length],
  ['click on a message with old content', 40, clicked(isOnOldContent)],
  ['click just before a deadline', 3, clicked(isAtDeadline)],
  [
    'refused decision on an open panel',
    25,
    ({ day }) => day.asked.filter(({ shown, answer }) => shown && answer?.ok === false).length,
  ],
  ['comment in a form', 10, ({ day }) => acceptedTexts(day).length],
  ['deadline without anyone reached', 3, expiredBy('not-reached')],
  [
    'warning about a person who wasn’t reached',
    3,
    ({ records }) => records.rows.filter(({ topic }) => topic === 'not-delivered' || topic === 'not-reached').length,
  ],
  ['summary of failures', 3, ({ day }) => summariesIn(day)],
  ['deadline on a closed subject', 1, expiredBy('subject-closed')],
  ['open gate', 15, ({ day }) => day.gates.filter(({ isOpen }) => isOpen).length],
  [
    'gate at the end of a validity',
    1,
    polled(({ day, polls }) => day.gates.filter(({ at }) => at === polls.at(-1)?.validUntil)),
  ],
  ['closed gate', 150, ({ day }) => day.gates.filter(({ isOpen }) => !isOpen).length],
  ['label of an approval', 8, ({ day }) => day.stage.plans.filter((plan) => hasLabel(day, plan)).length],
  ['outdated approval without its label', 3, ({ day }) => observedOn(day).filter(hasLostLabel).length],
];

export const VOTE_KINDS: readonly Kind[] = [
  ['notice of a moderator’s turn', 3, rows(({ topic }) => topic === 'vote-turn')],
  ['notice of a moderator without access', 0.3, rows(({ topic }) => topic === 'moderator-no-access')],
  ['vote for several options', 1, polled(({ polls }) => votesForSeveralIn(polls.at(-1)))],
  ['vote that its moderator closed', 1, closedBy('moderator')],
  ['vote that an admin closed', 1, closedBy('admin')],
];

const ROUTING_KINDS: readonly Kind[] = [
  ...CHANGE_KINDS,
  ...POOL_KINDS,
  ['choice by round robin', 8, logged({ why: 'round-robin' })],
  ['choice by load', 8, logged({ why: 'least-loaded' })],
  ['choice of the person on call', 10, logged({ why: 'on-call' })],
  ['offer', 28, logged({ outcome: 'offered' })],
  ['assignment without an offer', 4, logged({ outcome: 'assigned' })],
  ['suggestion', 3, logged({ outcome: 'suggested' })],
  ['choice in shadow mode', 2, logged({ outcome: 'shadow' })],
  ['work item that waits', 15, logged({ outcome: 'waiting' })],
  ['accepted offer', 8, logged({ type: 'accepted' })],
  ['declined offer', 2, logged({ because: 'declined' })],
  ['offer that timed out', 10, logged({ because: 'timed-out' })],
  ['escalation to the lead', 8, logged({ type: 'escalated' })],
  ['hand-over', 7, logged({ cause: 'hand-over' })],
  ['take-over', 4, logged({ how: 'taken-over' })],
  ['choice by the lead', 3, logged({ how: 'chosen' })],
  ['override in Jira', 15, logged({ type: 'overridden' })],
  ['emptied assignee', 3, logged({ type: 'overridden', to: undefined })],
  ['override that a rule takes back', 1, logged({ cause: 'take-back' })],
  ['started work item', 3, logged({ type: 'started' })],
  ['flagged work item', 1, logged({ type: 'blocked' })],
  ['closed work item', 8, logged({ type: 'closed' })],
  ['reopened work item', 3, logged({ cause: 'reopened' })],
  ['moved work item', 3, logged({ cause: 'moved' })],
  ['work of a person who lost access', 1, logged({ type: 'rejected', because: 'cannot-see' })],
  ['offer to a person who went away', 1, logged({ because: 'away' })],
  ['work of a person who left the pool', 1, logged({ because: 'left-pool' })],
  ['work whose routing was turned off', 2, logged({ because: 'turned-off' })],
  ['deleted work item', 1, ({ work }) => work.cases.filter(({ kept, shown }) => kept && !shown).length],
  [
    'lost event of a work item',
    8,
    ({ work }) => work.cases.flatMap(({ edits }) => edits).filter(({ isLost }) => isLost).length,
  ],
  [
    'message that lists work items',
    1,
    ({ work }) => work.messages.filter((seen) => /^[^:]+: \d+ work items/.test(seen.versions()[0]?.text ?? '')).length,
  ],
  [
    'offer in a channel',
    3,
    ({ work, day }) => work.messages.filter(({ channel }) => day.world.inChannel.has(channel)).length,
  ],
  ['repair after a lost event', 1, logged({ type: 'repaired', cause: 'missed-event' })],
  ['repair of a property', 1, logged({ type: 'repaired', cause: 'property-changed' })],
  ['repair after a late write', 1, logged({ type: 'repaired', cause: 'late-write' })],
  ['repair of a stale message', 1, logged({ type: 'repaired', cause: 'stale-message' })],
  ['change of an assignment by a script', 10, called((call) => call.answer?.status === 202 && !isRepeat(call))],
  ['release by a script', 1, logged({ type: 'released' })],
  ['repeated idempotency key', 8, called(isRepeat)],
  ['idempotency key of another request', 1, called(({ answer }) => answer?.status === 422)],
  [
    'choice in a space in shadow mode',
    1,
    shadowed(({ routing }, { ruleName }) => routing.spaces.find(({ key }) => ruleName?.endsWith(key))),
  ],
  [
    'choice in a pool in shadow mode',
    1,
    shadowed(({ routing }, { poolName }) => routing.pools.find(({ name }) => name === poolName)),
  ],
  ['work that a switch paused', 1, logged({ type: 'withdrawn', because: 'shadow' })],
  ['override in a schedule', 4, scheduled(({ type }) => type === 'override.added')],
  ['override by its own person', 1, scheduled(({ by, override }) => override !== undefined && override.person === by)],
  ['removed override', 1, scheduled(({ type }) => type === 'override.removed')],
  ['requested swap', 4, scheduled(({ swap }) => swap?.status === 'open')],
  ['accepted swap', 1, scheduled(({ swap }) => swap?.status === 'accepted')],
  [
    'choice of a person who covers a shift',
    1,
    ({ work }) => work.cases.flatMap(({ events }) => events).filter((event) => isCovering(event, work)).length,
  ],
  [
    'reconciliation on demand',
    4,
    ({ day }) => day.stage.runs.filter(({ operation }) => /reconciliation/.test(operation.name)).length,
  ],
  ['event of an assignment at the receiver', 50, received(/"assignment\./, 204)],
  ['email about work', 40, ({ work }) => work.rows.filter(isMailed).length],
  ['offer sent to Slack after an outage', 1, sentToSlack(/^(asg|bdl)-/)],
  ['acceptance in Slack', 5, ({ day }) => day.routing.clicks.filter(isAcceptedOn(day)).length],
  ['click on a stale button', 4, ({ work }) => work.day.routing.clicks.filter((sent) => isStale(sent, work)).length],
];

const KINDS = [
  ...APPROVAL_KINDS,
  ...MESSAGE_KINDS,
  ...BURST_KINDS,
  ...REQUEST_KINDS,
  ...SERIES_KINDS,
  ...SPACE_KINDS,
  ...EDIT_KINDS,
  ...SILENCE_KINDS,
  ...OVERSIGHT_KINDS,
  ...INVARIANT_KINDS,
  ...VOTE_KINDS,
  ...ROUTING_KINDS,
];

/** These kinds are counted a month after the day. */
const RETENTION_KINDS = [
  ['deleted notification of an approval', 200, 'apr-'],
  ['deleted notification of an assignment', 20, 'asg-'],
] as const;
const EVIDENCED = ['deleted message that the audit log keeps', 100] as const;
export const OLD_BUTTON = ['button pressed after its row was deleted', 50] as const;
/** These kinds are counted after the overdue steps have had time for all their reminders, and accounts are erased. */
const LATER_KINDS: readonly Kind[] = [
  ['overdue step', 3, (evidence) => eventsOf(evidence, 'step.overdue').length],
  ['requester told of an overdue step', 2, (evidence) => eventsOf(evidence, 'step.reminders-ended').length],
  ['closed account', 6, ({ day }) => day.world.closing.size],
  ...HOURS_KINDS,
];
/** The share of days that are followed by a month. The minimums of its kinds are per hundred such days. */
export const WITH_MONTH = 1 / 3;
const perAllDays = ([name, least]: Minimum): Minimum => [name, least * WITH_MONTH];
export const MONTH_KINDS = [...RETENTION_KINDS, EVIDENCED, OLD_BUTTON, ...LATER_KINDS].map(perAllDays);
/** The kinds that ordinary days can produce. The others need a day on a site of its own. */
export const DAY_KINDS: readonly Minimum[] = [
  ...KINDS,
  ...MONTH_KINDS,
  ...RECORD_KINDS,
  ...ENDING_KINDS,
  ...WORK_ENDING_KINDS,
];
const ALL: readonly Minimum[] = [
  ...DAY_KINDS,
  ...SHARE_KINDS,
  ...START_KINDS,
  ...EXISTING_KINDS,
  ...UNSEEN_KINDS,
  ...DESK_KINDS,
  ...VALUE_KINDS,
  ...QUESTION_KINDS,
  ...NEWS_KINDS,
  ...OUTAGE_KINDS,
  ...OBSTACLE_KINDS,
  ...PAGING_KINDS,
  ...WEEK_KINDS,
];

/** How often each kind happened, by name. */
export type Tally = ReadonlyMap<string, number>;

export const deletionsIn = ({ deleted, evidenced }: { deleted: readonly string[]; evidenced: number }): Tally =>
  new Map([
    ...RETENTION_KINDS.map(
      ([name, , prefix]) => [name, deleted.filter((key) => key.startsWith(prefix)).length] as const,
    ),
    [EVIDENCED[0], evidenced],
  ]);

export const laterIn = (evidence: Evidence): Tally =>
  new Map(LATER_KINDS.map(([name, , count]) => [name, count(evidence)]));

export const tallyOf = (evidence: Evidence): Tally => new Map(KINDS.map(([name, , count]) => [name, count(evidence)]));

/** Returns the kinds that happened too rarely for this number of days. */
export const missingIn = (tallies: readonly Tally[], days: number, kinds = ALL): readonly string[] =>
  kinds.flatMap(([name, least]) => {
    const times = tallies.reduce((sum, tally) => sum + (tally.get(name) ?? 0), 0);
    return times < Math.max(1, (least * days) / 100) ? [`${name}: ${times} on ${tallies.length} days`] : [];
  });

export const lacksRouting = (tallies: readonly Tally[], days: number): boolean =>
  missingIn(tallies, days, [...ROUTING_KINDS, ...WORK_ENDING_KINDS, perAllDays(RETENTION_KINDS[1])]).length > 0;

/** Counts the matching webhook requests that got this HTTP status. */
function received(about: RegExp, answer: number): Kind[2] {
  return ({ day }) =>
    day.stage.sandbox.receiver.all().filter(({ body, status }) => status === answer && about.test(body)).length;
}

/** Counts states that the web API showed. */
function polled(listOf: (observed: Observed) => readonly unknown[]): Kind[2] {
  return ({ day }) => observedOn(day).flatMap(listOf).length;
}

/** Counts the commands of this type that were accepted on a definition's approval. */
function repaired(type: string): Kind[2] {
  return polled((each) =>
    each.plan.direct ? [] : commandsOn(each).filter((command) => command.type === type && command.isConfirmed),
  );
}

/** Counts the genuine clicks on approvals. */
function clicked(fits: (observed: Observed, sent: SentClick) => boolean): Kind[2] {
  return ({ day }) => {
    const all = observedOn(day);
    const genuine = day.clicks.filter(({ click }) => click.kind === 'genuine');
    return genuine.filter((sent) => all.some((each) => each.plan.name === sent.click.on.plan && fits(each, sent)))
      .length;
  };
}

/** Counts the subjects on which a fact has changed. */
function changed(fact: keyof Facts, places: readonly Place[]): Kind[2] {
  return ({ day }) =>
    places.filter(({ id }) => new Set(statesOf(day.world.facts.get(id)).map((facts) => facts[fact])).size > 1).length;
}

/** Counts the steps that expired for this reason despite an auto-approving deadline. */
function expiredBy(reason: string): Kind[2] {
  return (evidence) => eventsOf(evidence, 'step.closed').filter(({ noConsent }) => noConsent === reason).length;
}

/** Counts the votes that a person closed in this role. */
function closedBy(role: string): Kind[2] {
  return (evidence) => eventsOf(evidence, 'step.closed').filter(({ because }) => because === role).length;
}

/** Counts notifications. */
function rows(fits: (row: StoredRow) => boolean): Kind[2] {
  return ({ records }) => records.rows.filter(fits).length;
}

/** Counts the audit entries of assignments that have these values. */
function logged(values: Partial<WorkEvent>): Kind[2] {
  const fits = (event: WorkEvent): boolean =>
    Object.entries(values).every(([name, value]) => Reflect.get(event, name) === value);
  return ({ work }) => work.cases.flatMap(({ events }) => events).filter(fits).length;
}

/** Counts the matching script calls about assignments. */
function called(fits: (call: ApiCall) => boolean): Kind[2] {
  return ({ day }) => day.routing.calls.filter(fits).length;
}

/** Counts the audit entries of schedules. */
function scheduled(fits: (event: ScheduleEvent) => boolean): Kind[2] {
  return ({ work }) => [...work.schedules.values()].flat().filter(fits).length;
}

/** Counts the choices that were only recorded while this switch was in shadow mode. */
function shadowed(switchOf: (day: Day, event: WorkEvent) => Switched | undefined): Kind[2] {
  return ({ day, work }) =>
    work.cases
      .flatMap(({ events }) => events)
      .filter((event) => event.outcome === 'shadow' && switchOf(day, event)?.position.at(event.at) === 'shadow').length;
}

const isCovering = ({ why, poolName, to = '', at }: WorkEvent, { schedules }: WorkEvidence): boolean =>
  why === 'on-call' &&
  [...schedules].some(
    ([pool, log]) => pool.name === poolName && onCallAt(pool, log, at)[0] === to && onCallAt(pool, [], at)[0] !== to,
  );

function isOnOldContent(observed: Observed, { click, sentAt }: SentClick): boolean {
  return !isSameContent(observed, instant(click.on.versions().at(-1)?.from ?? sentAt), instant(sentAt));
}

function isAtDeadline({ polls }: Observed, { sentAt }: SentClick): boolean {
  return polls.some(({ steps }) => steps.some(({ dueAt = 0 }) => sentAt < dueAt && dueAt - sentAt < 10_000));
}

function isStale({ click: { on, action }, sentAt, answer }: SentClick, { messages }: WorkEvidence): boolean {
  const versions = messages.find(({ channel, ts }) => channel === on.channel && ts === on.ts)?.versions();
  return answer === 200 && versions?.findLast(({ from }) => from <= sentAt)?.text.includes(`"${action}"`) === false;
}

const isAfterLeaving =
  ({ world }: Day) =>
  ({ handle, shown, sentAt }: Day['asked'][number]) =>
    world.members.some((each) => shown && each.at(shown.from).includes(handle) && !each.at(sentAt).includes(handle));
const isAcceptedOn = (day: Day) => (sent: SentClick) =>
  sent.click.action.startsWith('accept') && confirmationsOf(day, sent).length > 0;
const statesOf = <T>(timeline: Timeline<T> | undefined): readonly T[] =>
  timeline?.between(0, Number.POSITIVE_INFINITY) ?? [];
const approvalsBy = (by: ScriptCall['way'], { calls }: Day): readonly string[] =>
  calls.flatMap(({ way, answer }) => (way === by ? (answer?.approval ?? []) : []));
const votesForSeveralIn = (poll: Poll | undefined) =>
  (poll?.steps ?? []).flatMap(({ approvers }) => approvers).filter(({ options = [] }) => options.length > 1);
const repetitionsIn = (ids: readonly string[]) => ids.length - new Set(ids).size;
const isRefusedRule = ({ kind, answer }: ScriptCall) => kind === 'for another requester' && answer?.refused === true;
const isRepeated = ({ kept }: Case) => kept.approval.follows !== undefined;
const eventsOf = ({ cases }: Evidence, type: string) =>
  cases.flatMap(({ entries }) => entries.flatMap(({ event }) => (event.type === type ? [event] : [])));
const isInPlace = ({ inPlaceOf }: StoredEntry['event']) => inPlaceOf !== undefined;
const isDecision = ({ decision, answer }: LinkUse) => decision !== undefined && answer?.status === 200;
const wasAway = ({ world, begunAt }: Day, handle: string) =>
  world.active.get(handle)?.between(begunAt, Number.POSITIVE_INFINITY).includes(false) === true;
const lossesOn = ({ connectionChanges }: Day) =>
  connectionChanges.flatMap((each) => (each.type === 'lost' ? [each] : []));
const connectionsBy = (way: 'token' | 'consent', { connectionChanges }: Day) =>
  connectionChanges.filter((each) => isDone(each) && each.way === way);
const isAbout = (topic: string) => (row: StoredRow) => row.topic === topic;
const isInChannel = ({ progress }: StoredRow) => progress.reason === 'told-in-channel';
const clicksInChannels = ({ clicks }: Day) =>
  clicks.filter(({ click }) => CHANNELS.some(({ id }) => id === click.on.channel));
const isDecidedOn = (day: Day) => (sent: SentClick) => observedOn(day).some((each) => isApplied(each, sent));
const instant = (at: number) => ({ readFrom: at, at });
const hasLostLabel = ({ day, plan, polls }: Observed) =>
  plan.terms.effects && polls.at(-1)?.state === 'approved' && polls.at(-1)?.outdated === true && !hasLabel(day, plan);
const isReplayed = (row: StoredRow) => row.replayed !== undefined && !isResentToSlack(row);
const isUnconfirmed = ({ progress }: StoredRow) => JSON.stringify(progress).includes('answer-not-seen');
const faultsOn = ({ stage }: Day) => stage.runs.flatMap(({ operation }) => operation.faults);
const isDead = ({ invocation }: Run) => invocation?.outcome === 'died';
