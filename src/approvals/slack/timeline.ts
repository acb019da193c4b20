import type { Instant, PersonId } from '../../base/shared/brand';
import { MINUTE_MS } from '../../base/shared/durations';
import { plural } from '../../base/shared/format';
import { numberedStep } from '../../base/shared/steps/step-names';
import { deadlineText } from '../../messaging/blocks/deadline';
import { personIn, slackDate } from '../../messaging/blocks/elements';
import { escapeMrkdwn } from '../../messaging/blocks/limits';
import { withMrkdwnLinks } from '../../messaging/blocks/links';
import { capitalizeUnnamedIn } from '../../messaging/blocks/unnamed';
import { formatDayIn } from '../../site/people/absence-days';
import type { Delegate } from '../../site/people/core/delegation';
import type { People } from '../../site/people/core/model';
import { withShownReasons } from '../core/editors/editor-seats';
import type { Approval, Approver, Decision, OpenStep, Step } from '../core/model';
import { type NotAsked, notAskedIn } from '../core/whom-to-ask/not-asked';
import { DECIDED, excludedText } from '../core/words';
import { shownDeadline } from '../notify/words/due';
import { hadEditedText } from '../notify/words/had-edited';
import { closingReason, progressText } from '../notify/words/status';

/** The timeline in the "View details" modal: a heading for each step, and a line for each of its approvers. */

/** Data for the timeline. `comments` is keyed by the sequence number of each decision. */
export type TimelineData = {
  readonly people: People;
  readonly comments: ReadonlyMap<number, string>;
  /** The web addresses in those comments that can be links. */
  readonly addresses?: readonly string[];
  readonly at: Instant;
  readonly due?: Approval['due'];
  /** The reader's. */
  readonly timeZone?: string;
};

/** `notAsked` is about the step at hand. */
type Timeline = TimelineData & Pick<Approval, 'subject'> & { readonly notAsked: readonly NotAsked[] };

const STATUS: Record<Step['status'], string> = {
  waiting: 'comes later',
  resolving: 'finding the approvers',
  open: 'open',
  returned: 'changes requested',
  approved: 'approved',
  rejected: 'rejected',
  skipped: 'no longer needed',
  'left-out': 'left out',
  expired: 'expired',
};

/**
 * Character limits for all comments combined, one comment, and one section. They keep a view under Slack's 250 kB
 * limit.
 */
const COMMENTS_CHARS = 30_000;
const COMMENT_CHARS = 1_000;
const SECTION_CHARS = 2_200;

const SHOWN_EXCLUDED = 5;

const SHOWN_DELEGATES = 3;

const OPTIONS_CHARS = 80;

/** Renders the steps as at most `room` mrkdwn texts, each short enough for one section. */
export function timelineOf(approval: Approval, data: TimelineData, room: number): readonly string[] {
  const steps = approval.steps.map((step) => withShownReasons(approval, step));
  const commentChars = Math.min(COMMENT_CHARS, Math.floor(COMMENTS_CHARS / Math.max(1, data.comments.size)));
  const texts: string[] = [];
  for (const [index, step] of steps.entries()) {
    const timeline = { ...data, subject: approval.subject, notAsked: notAskedIn(approval, index) };
    const name = steps.length === 1 ? 'Approvers' : numberedStep(index, step.name);
    const sections = groupIntoSections(stepLines(step, name, timeline, commentChars));
    // Leaves room for the heading of each later step.
    const available = room - texts.length - (steps.length - index - 1);
    const shown = sections.slice(0, available);
    if (sections.length > available) {
      const lastSection = shown.pop() ?? '';
      shown.push(`${lastSection}\n… and more`);
    }
    texts.push(...shown);
  }
  return texts;
}

function groupIntoSections(lines: readonly string[]): readonly string[] {
  const sections: string[] = [];
  for (const line of lines) {
    const last = sections.at(-1);
    if (last !== undefined && last.length + line.length < SECTION_CHARS)
      sections[sections.length - 1] = `${last}\n${line}`;
    else sections.push(line);
  }
  return sections;
}

function stepLines(step: Step, name: string, timeline: Timeline, commentChars: number): readonly string[] {
  const approverIds = new Set(step.approvers.map(({ id }) => id));
  const excluded = step.excluded.filter(({ id }) => !approverIds.has(id));
  const more = excluded.length - SHOWN_EXCLUDED;
  return [
    headingOf(timeline, step, name),
    ...sortedApprovers(step).map(
      (approver) => `• ${capitalizeUnnamedIn(approverLine(step, approver, timeline, commentChars))}`,
    ),
    ...excluded
      .slice(0, SHOWN_EXCLUDED)
      .map(
        (each) =>
          `• ${capitalizeUnnamedIn(personIn(timeline.people, each.id))} is left out: ${excludedText(each, timeline.subject.kind)}`,
      ),
    ...(more > 0 ? [`• ${more} more are left out`] : []),
  ];
}

function headingOf(timeline: Timeline, step: Step, name: string): string {
  const isPassedVote = step.status === 'approved' && step.winner !== undefined;
  const facts = [isPassedVote ? 'vote closed' : STATUS[step.status], ...factsOf(timeline, step)];
  return `*${escapeMrkdwn(name, 150)}* ${facts.join(', ')}`;
}

function factsOf(timeline: Timeline, step: Step): readonly string[] {
  switch (step.status) {
    case 'waiting':
    case 'resolving':
      return [];
    case 'open':
    case 'returned':
      return [`since ${slackDate(step.openedAt)}`, progressText(step), ...runningFacts(timeline, step)];
    case 'approved':
    case 'rejected':
    case 'skipped':
    case 'left-out':
    case 'expired': {
      const winner = step.winner === undefined ? undefined : step.vote?.options[step.winner];
      const why = closingReason(step);
      return [
        slackDate(step.closedAt),
        ...(winner === undefined ? [] : [`“${escapeMrkdwn(winner.name, OPTIONS_CHARS)}” won`]),
        ...(why === undefined ? [] : [why]),
      ];
    }
  }
}

function runningFacts(
  timeline: Timeline,
  { clock, deadlock, reminders }: Pick<OpenStep, 'clock' | 'deadlock' | 'reminders'>,
): string[] {
  const dueLabel = clock?.overdue ? 'overdue since' : 'due';
  const escalated = clock?.escalated ?? 0;
  return [
    ...(deadlock === undefined ? [] : ['stuck']),
    ...(clock === undefined
      ? []
      : [`${dueLabel} ${deadlineText(shownDeadline(timeline, clock.dueAt), timeline.timeZone)}`]),
    ...(reminders === 0 ? [] : [`reminded ${times(reminders)}`]),
    ...(escalated === 0 ? [] : [`escalated ${times(escalated)}`]),
  ];
}

const times = (count: number): string => plural(count, 'once', '# times');

/** Approvers who have decided come first, in the order of their decisions. */
const sortedApprovers = ({ approvers }: Step): readonly Approver[] =>
  [...approvers].sort((one, other) => sequenceOf(one) - sequenceOf(other));

const sequenceOf = ({ decision }: Approver) => decision?.sequence ?? Number.MAX_SAFE_INTEGER;

function approverLine(step: Step, approver: Approver, timeline: Timeline, commentChars: number): string {
  const { id, decision, left, delegates } = approver;
  const name = personIn(timeline.people, id);
  if (decision !== undefined) return decisionLine(step, { id, decision }, timeline, commentChars);
  const notAsked = timeline.notAsked.find((each) => each.id === id);
  if (notAsked !== undefined) {
    const state = notAsked.mayBeAsked ? 'will be asked only if colleagues can’t decide' : 'is left out';
    return `${name} ${state}: ${excludedText(notAsked, timeline.subject.kind)}`;
  }
  if (left !== undefined) return `${name} ${leftText(step, { id, left }, timeline)} ${slackDate(left.at)}`;
  if (approver.ineligible !== undefined)
    return `${name} cannot decide, and ${excludedText({ because: approver.ineligible }, timeline.subject.kind)}`;
  return `${name} ${undecidedText(step, approver)}${delegatesText(step, delegates, timeline)}`;
}

function decisionLine(
  step: Step,
  { id, decision }: { readonly id: PersonId; readonly decision: Decision },
  { people, comments, addresses = [], subject }: Timeline,
  commentChars: number,
): string {
  const { by, kind, at, options, commented, sequence } = decision;
  const onBehalf = by === undefined ? '' : ` for ${personIn(people, id)}`;
  const chosen = options === undefined ? '' : ` ${optionsText(step, options)}`;
  const hadEdited = hadEditedText(decision, subject);
  const when = hadEdited === '' ? slackDate(at) : `(${slackDate(at)})`;
  const sentence = `${personIn(people, by ?? id)} ${DECIDED[kind]}${chosen}${onBehalf}${hadEdited} ${when}`;
  const comment = commented ? comments.get(sequence) : undefined;
  if (comment !== undefined) return `${sentence}\n${withMrkdwnLinks(quoted(comment, commentChars), addresses)}`;
  return commented ? `${sentence}, with a comment` : sentence;
}

const optionsText = ({ vote }: Step, options: readonly number[]): string =>
  escapeMrkdwn(options.map((each) => vote?.options[each]?.name ?? '').join(', '), OPTIONS_CHARS);

/** Quotes every line, so that a comment can't be mistaken for a timeline entry. */
const quoted = (comment: string, maxChars: number): string =>
  escapeMrkdwn(comment.trim().replace(/\s*\n\s*/g, '\n'), maxChars)
    .split('\n')
    .map((line) => `> ${line}`)
    .join('\n');

function leftText(
  { excluded }: Step,
  { id, left }: { readonly id: PersonId; readonly left: NonNullable<Approver['left']> },
  { people, subject }: Timeline,
): string {
  switch (left.reason) {
    case 'reassigned':
      return left.to === undefined ? 'reassigned' : `reassigned to ${personIn(people, left.to)}`;
    case 'removed':
      return 'was removed by an admin';
    case 'inactive':
      return 'is no longer asked, without an active account, since';
    case 'no-longer-named': {
      const because = excluded.find((each) => each.id === id)?.because;
      return because === undefined
        ? 'is no longer asked since'
        : `is no longer asked, and ${excludedText({ because }, subject.kind)}, since`;
    }
  }
}

function undecidedText({ status }: Step, { added, onTop, isInstead }: Approver): string {
  const how = { 'by-hand': onTop ? ' (added, and needed too)' : ' (added)', escalation: ' (after escalation)' };
  const whyNamed = isInstead ? ' (too few other approvers are left)' : '';
  const suffix = added === undefined ? whyNamed : how[added];
  switch (status) {
    case 'open':
      return `is asked${suffix}`;
    case 'waiting':
    case 'resolving':
    case 'returned':
      return `will be asked${suffix}`;
    case 'approved':
    case 'rejected':
    case 'skipped':
    case 'left-out':
    case 'expired':
      return `did not decide${suffix}`;
  }
}

/**
 * Omits expired delegations. Shows each end time as the delegation's last minute, because midnight would appear as the
 * following day.
 */
function delegatesText({ status }: Step, delegates: readonly Delegate[], { people, at }: Timeline): string {
  const activeDelegates = status === 'open' ? delegates.filter(({ until }) => at < until) : [];
  if (activeDelegates.length === 0) return '';
  const shown = activeDelegates.slice(0, SHOWN_DELEGATES).map(({ id, until, timeZone }) => {
    const end = timeZone === undefined ? slackDate(until - MINUTE_MS) : formatDayIn(until - 1, timeZone);
    return `${personIn(people, id)} until ${end}`;
  });
  const more = activeDelegates.length > SHOWN_DELEGATES ? ` and ${activeDelegates.length - SHOWN_DELEGATES} more` : '';
  return `, or as a delegate ${shown.join(', ')}${more}`;
}
