import type { KnownBlock, ModalView } from '@slack/types';
import type { Instant, PersonId } from '../../base/shared/brand';
import { MINUTE_MS } from '../../base/shared/durations';
import { plural } from '../../base/shared/format';
import { numberedStep } from '../../base/shared/steps/step-names';
import {
  context,
  header,
  label,
  mrkdwn,
  nameOfSubject,
  personIn,
  section,
  slackDate,
} from '../../messaging/blocks/elements';
import { clip, escapeMrkdwn, LIMITS } from '../../messaging/blocks/limits';
import { title } from '../../messaging/bridge/views';
import { changeBlocks } from '../../messaging/templates/changes';
import type { Delegate } from '../../site/people/core/delegation';
import type { People } from '../../site/people/core/model';
import { changeText } from '../../site/subjects/core/change-text';
import { peopleIn, splitAtPeople } from '../../site/subjects/core/person-token';
import type { View } from '../../site/subjects/core/view';
import { currentFields } from '../core/content/fields';
import type { Approval, Approver, Decision, OpenStep, Step } from '../core/model';
import { DECIDED, EXCLUDED, excludedText } from '../core/words';
import type { CardChanges } from '../notify/card';
import { excerptOf } from '../notify/messages/excerpt';
import { openButton } from '../notify/slack/buttons';
import { fieldBlocks, namedInFields } from '../notify/slack/fields';
import { noteLabel } from '../notify/words/changed';
import { dueDayOf } from '../notify/words/due';
import { withVersion } from '../notify/words/sections';
import { closingReason, OUTCOME_LABEL, progressText } from '../notify/words/status';

/** A modal holds 100 blocks, and the dialog adds one that leads back to it. */
const MAX_BLOCKS = 99;
/** The maximum number of people to look up. No realistic approval has this many. */
const MAX_PEOPLE_NAMED = 250;

function stateOf({ status, steps }: Approval): string {
  if (status !== 'pending') return OUTCOME_LABEL[status];
  return steps.some((step) => step.status === 'returned') ? 'Changes requested' : 'Pending';
}

/** The people that the timeline names, in order of appearance. */
export function peopleInTimeline(approval: Approval): readonly PersonId[] {
  const { requester, steps, changed } = approval;
  const named = steps.flatMap(({ approvers, excluded }) => [
    ...approvers.flatMap(({ id, decision, left, delegates }) => [
      id,
      ...(decision?.by === undefined ? [] : [decision.by]),
      ...(left?.to === undefined ? [] : [left.to]),
      ...delegates.map((each) => each.id),
    ]),
    ...excluded.map(({ id }) => id),
  ]);
  const quoted = [...namedInFields(approval), ...(changed?.changes ?? []).map(changeText).flatMap(peopleIn)];
  return [...new Set([requester, ...named, ...quoted])].slice(0, MAX_PEOPLE_NAMED);
}

/** The history and the open requests of an approval, with a link to the subject. */
export function renderDetails(approval: View<Approval>, timeline: TimelineData, card: CardChanges = {}): ModalView {
  const { change, sections = [] } = card;
  const excerpt = approval.status === 'pending' ? excerptOf(approval, timeline.at, {}, card) : '';
  const { definition, subject, requester, startedAt, note, restart, cancellation } = approval;
  const about = noteLabel(approval, change);
  const head = [
    header(`${stateOf(approval)}: ${definition.name}`),
    section(nameOfSubject(subject) || definition.name),
    ...context([
      mrkdwn(`Requested by ${personIn(timeline.people, requester)} ${slackDate(startedAt)}`),
      ...outcomeOf(approval),
    ]),
    ...changeBlocks(withVersion(sections, change), timeline.people, excerpt),
    ...(note === undefined ? [] : [section(`${about === undefined ? '' : `${about}: `}“${note.comment}”`)]),
    ...(restart?.reason ? [section(`Reason for restarting: “${restart.reason}”`)] : []),
    ...(cancellation ? [section(`Reason for cancelling: “${cancellation.reason}”`)] : []),
    ...fieldBlocks(approval, timeline.people, change && currentFields(approval)),
    ...(change === undefined ? changesOf(approval, timeline.people) : []),
  ];
  return {
    type: 'modal',
    title: title('Approval'),
    close: label('Close'),
    blocks: [
      ...head,
      ...timelineOf(approval, { ...timeline, due: approval.due }, MAX_BLOCKS - head.length - 1).map(textBlock),
      { type: 'actions', elements: [openButton(subject)] },
    ],
  };
}

const textBlock = (text: string): KnownBlock => ({
  type: 'section',
  text: mrkdwn(clip(text, LIMITS.sectionText)),
});

function outcomeOf(approval: Approval) {
  const { status, outdatedAt, listing } = approval;
  const counts = outdatedAt === undefined && listing?.setAside === undefined;
  return [
    ...(status === 'pending' ? [] : [mrkdwn(`${OUTCOME_LABEL[status]} ${slackDate(approval.closedAt)}`)]),
    ...(status === 'pending' || approval.validUntil === undefined || !counts
      ? []
      : [mrkdwn(`Valid until ${slackDate(approval.validUntil)}`)]),
    ...(outdatedAt === undefined ? [] : [mrkdwn(`Outdated since ${slackDate(outdatedAt)}`)]),
  ];
}

const SHOWN_CHANGES = 5;
const CHANGE_CHARS = 500;

/** Changes since the approval was requested. */
function changesOf({ changed }: Approval, people: People): KnownBlock[] {
  if (changed === undefined || changed.changes.length === 0) return [];
  const lines = changed.changes.slice(0, SHOWN_CHANGES).map((change) => `• ${toMrkdwn(changeText(change), people)}`);
  const more = changed.changes.length - SHOWN_CHANGES;
  const rest = more > 0 ? [`… and ${more} more`] : [];
  return [textBlock([`*Changed after the request*, noticed ${slackDate(changed.at)}`, ...lines, ...rest].join('\n'))];
}

const toMrkdwn = (text: string, people: People): string =>
  splitAtPeople(text)
    .map((piece) => (typeof piece === 'string' ? escapeMrkdwn(piece, CHANGE_CHARS) : personIn(people, piece.person)))
    .join('');

/** Data for the timeline. `comments` is keyed by the sequence number of each decision. */
export type TimelineData = {
  readonly people: People;
  readonly comments: ReadonlyMap<number, string>;
  readonly at: Instant;
  readonly due?: Approval['due'];
};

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
const OPTIONS_CHARS = 80;

/** Renders the steps as at most `room` mrkdwn texts, each short enough for one section. */
function timelineOf({ steps }: Approval, timeline: TimelineData, room: number): readonly string[] {
  const commentChars = Math.min(COMMENT_CHARS, Math.floor(COMMENTS_CHARS / Math.max(1, timeline.comments.size)));
  const texts: string[] = [];
  for (const [index, step] of steps.entries()) {
    const name = steps.length === 1 ? 'Approvers' : numberedStep(index, step.name);
    const sections = groupIntoSections(linesOf(step, name, timeline, commentChars));
    // Leaves room for the heading of each later step.
    const available = room - texts.length - (steps.length - index - 1);
    const shown = sections.slice(0, available);
    const last = sections.length > available ? `${shown.pop() ?? ''}\n… and more` : undefined;
    texts.push(...shown, ...(last === undefined ? [] : [last]));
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

function linesOf(step: Step, name: string, timeline: TimelineData, commentChars: number): readonly string[] {
  const known = new Set(step.approvers.map(({ id }) => id));
  const excluded = step.excluded.filter(({ id }) => !known.has(id));
  const more = excluded.length - SHOWN_EXCLUDED;
  return [
    headingOf(timeline, step, name),
    ...sortedApprovers(step).map((approver) => `• ${lineOf(step, approver, timeline, commentChars)}`),
    ...excluded
      .slice(0, SHOWN_EXCLUDED)
      .map((each) => `• ${personIn(timeline.people, each.id)} is left out: ${excludedText(each)}`),
    ...(more > 0 ? [`• ${more} more are left out`] : []),
  ];
}

function headingOf(timeline: TimelineData, step: Step, name: string): string {
  const facts = [STATUS[step.status], ...factsOf(timeline, step)];
  return `*${escapeMrkdwn(name, 150)}* ${facts.join(', ')}`;
}

function factsOf(timeline: TimelineData, step: Step): readonly string[] {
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
  timeline: TimelineData,
  { clock, deadlock, reminders }: Pick<OpenStep, 'clock' | 'deadlock' | 'reminders'>,
): string[] {
  const escalated = clock?.escalated ?? 0;
  return [
    ...(deadlock === undefined ? [] : ['stuck']),
    ...(clock === undefined
      ? []
      : [`${clock.overdue ? 'overdue since' : 'due'} ${dueDayOf(timeline, clock.dueAt) ?? slackDate(clock.dueAt)}`]),
    ...(reminders === 0 ? [] : [`reminded ${times(reminders)}`]),
    ...(escalated === 0 ? [] : [`escalated ${times(escalated)}`]),
  ];
}

const times = (count: number): string => plural(count, 'once', '# times');

/** Approvers who have decided come first, in the order of their decisions. */
const sortedApprovers = ({ approvers }: Step): readonly Approver[] =>
  [...approvers].sort((one, other) => sequenceOf(one) - sequenceOf(other));

const sequenceOf = ({ decision }: Approver) => decision?.sequence ?? Number.MAX_SAFE_INTEGER;

function lineOf(step: Step, approver: Approver, timeline: TimelineData, commentChars: number): string {
  const { id, decision, left, delegates } = approver;
  const name = personIn(timeline.people, id);
  if (decision !== undefined) return decisionLine(step, { id, decision }, timeline, commentChars);
  if (left !== undefined) return `${name} ${leftText(step, { id, left }, timeline)} ${slackDate(left.at)}`;
  if (approver.barred !== undefined) return `${name} cannot decide, and ${EXCLUDED[approver.barred]}`;
  return `${name} ${openText(step, approver)}${delegatesText(step, delegates, timeline)}`;
}

function decisionLine(
  step: Step,
  { id, decision }: { readonly id: PersonId; readonly decision: Decision },
  { people, comments }: TimelineData,
  commentChars: number,
): string {
  const { by, kind, at, options, commented, sequence } = decision;
  const onBehalf = by === undefined ? '' : ` for ${personIn(people, id)}`;
  const chosen = options === undefined ? '' : ` ${optionsText(step, options)}`;
  const said = `${personIn(people, by ?? id)} ${DECIDED[kind]}${chosen}${onBehalf} ${slackDate(at)}`;
  const comment = commented ? comments.get(sequence) : undefined;
  if (comment !== undefined) return `${said}\n${quoted(comment, commentChars)}`;
  return commented ? `${said}, with a comment` : said;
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
  { people }: TimelineData,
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
      return because === undefined ? 'is no longer asked since' : `is no longer asked, and ${EXCLUDED[because]}, since`;
    }
  }
}

function openText({ status }: Step, { added, onTop }: Approver): string {
  const how = { 'by-hand': onTop ? ' (added, and needed too)' : ' (added)', escalation: ' (after escalation)' };
  const suffix = added === undefined ? '' : how[added];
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
function delegatesText({ status }: Step, delegates: readonly Delegate[], { people, at }: TimelineData): string {
  const present = status === 'open' ? delegates.filter(({ until }) => at < until) : [];
  if (present.length === 0) return '';
  const shown = present
    .slice(0, SHOWN_DELEGATES)
    .map(({ id, until }) => `${personIn(people, id)} until ${slackDate(until - MINUTE_MS)}`);
  const more = present.length > SHOWN_DELEGATES ? ` and ${present.length - SHOWN_DELEGATES} more` : '';
  return `, or as a delegate ${shown.join(', ')}${more}`;
}

const SHOWN_DELEGATES = 3;
