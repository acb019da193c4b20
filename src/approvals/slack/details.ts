import type { KnownBlock, ModalView, MrkdwnElement } from '@slack/types';
import type { Instant, PersonId } from '../../base/shared/brand';
import { closedHeadingOf } from '../../base/shared/text/closed-states';
import {
  context,
  header,
  label,
  mrkdwn,
  mrkdwnSection,
  nameOfSubject,
  personIn,
  section,
  slackDate,
} from '../../messaging/blocks/elements';
import { escapeMrkdwn } from '../../messaging/blocks/limits';
import { linkedBlock } from '../../messaging/blocks/links';
import { title } from '../../messaging/bridge/views';
import { changeBlocks } from '../../messaging/templates/changes';
import { formatPhrase } from '../../messaging/templates/phrase';
import type { People } from '../../site/people/core/model';
import { changeText } from '../../site/subjects/core/change-text';
import { peopleIn, splitAtPeople } from '../../site/subjects/core/person-token';
import { currentFields } from '../core/fields/fields';
import type { Approval } from '../core/model';
import { waitStateOf } from '../core/turns/wait-state';
import { closedStateOf } from '../core/verdict/closed-state';
import { voidReasonOf } from '../core/verdict/verdict';
import type { ApprovalCard } from '../notify/card';
import { excerptOf } from '../notify/messages/excerpt';
import { openButton } from '../notify/slack/buttons';
import { fieldBlocks, namedInFields } from '../notify/slack/fields';
import type { ViewForSlack } from '../notify/slack/view';
import { colleaguesAddresses } from '../notify/words/addresses';
import { noteLabel } from '../notify/words/changed';
import { byRuleText } from '../notify/words/rule';
import { withVersion } from '../notify/words/sections';
import { outcomeLabelOf } from '../notify/words/status';
import { HOLD_UP_LABELS } from '../notify/words/wait-state';
import { type TimelineData, timelineOf } from './timeline';

/** A modal holds 100 blocks, and the dialog adds one that leads back to it. */
const MAX_BLOCKS = 99;
/** The maximum number of people to look up. No realistic approval has this many. */
const MAX_PEOPLE_NAMED = 250;

export function stateTextOf(approval: Approval, at: Instant): string {
  if (approval.status === 'pending') return HOLD_UP_LABELS[waitStateOf(approval).holdUp];
  return approval.status === 'approved' ? closedHeadingOf(closedStateOf(approval, at)) : outcomeLabelOf(approval);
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
  const quoted = [
    ...namedInFields(approval),
    ...peopleIn(byRuleText(approval)),
    ...(changed?.changes ?? []).map(changeText).flatMap(peopleIn),
  ];
  return [...new Set([requester, ...named, ...quoted])].slice(0, MAX_PEOPLE_NAMED);
}

/** The "View details" modal: what was requested, what has changed, the timeline of steps, and a link to the subject. */
export function renderDetails(
  approval: ViewForSlack<Approval>,
  timeline: TimelineData,
  card: Partial<ApprovalCard> = {},
): ModalView {
  const { change, sections = [], answerNotes = [] } = card;
  const format = { text: escapeMrkdwn, person: (id: PersonId) => personIn(timeline.people, id), time: slackDate };
  const excerpt = approval.status === 'pending' ? excerptOf(approval, timeline.at, {}, card) : '';
  const { definition, subject, requester, startedAt, note, restart, cancellation } = approval;
  const noteHeading = noteLabel(approval, change);
  const notePrefix = noteHeading === undefined ? '' : `${noteHeading}: `;
  const addresses = colleaguesAddresses(approval, timeline.comments);
  const written = (words: string): KnownBlock => linkedBlock(words, addresses);
  const head = [
    header(`${stateTextOf(approval, timeline.at)}: ${definition.name}`),
    section(nameOfSubject(subject) || definition.name),
    ...context([
      mrkdwn(`Requested by ${personIn(timeline.people, requester)} ${slackDate(startedAt)}`),
      ...outcomeFacts(approval, timeline.at),
    ]),
    ...answerNotes.map((each) => mrkdwnSection(formatPhrase(each, format))),
    ...changeBlocks(withVersion(sections, change), timeline.people, excerpt),
    ...(note === undefined ? [] : [written(`${notePrefix}“${note.comment}”`)]),
    ...(restart?.reason ? [written(`Reason for this request: “${restart.reason}”`)] : []),
    ...(cancellation ? [written(`Reason for cancelling: “${cancellation.reason}”`)] : []),
    ...fieldBlocks(approval, timeline.people, change && currentFields(approval)),
    ...(change === undefined ? changesOf(approval, timeline.people) : []),
  ];
  const steps = approval.byRule
    ? [toMrkdwn(`${byRuleText(approval)}.`, timeline.people)]
    : timelineOf(approval, { ...timeline, addresses, due: approval.due }, MAX_BLOCKS - head.length - 1);
  return {
    type: 'modal',
    title: title('Approval'),
    close: label('Close'),
    blocks: [...head, ...steps.map(mrkdwnSection), { type: 'actions', elements: [openButton(subject)] }],
  };
}

function outcomeFacts(approval: Approval, at: Instant): MrkdwnElement[] {
  const { status, outdatedAt, listing } = approval;
  const facts: string[] = [];
  if (status !== 'pending') {
    const outcome = voidReasonOf(approval, at) === undefined ? outcomeLabelOf(approval) : 'Closed';
    facts.push(`${outcome} ${slackDate(approval.closedAt)}`);
    const stillCounts = outdatedAt === undefined && listing?.setAside === undefined;
    if (stillCounts && approval.validUntil !== undefined) facts.push(`Valid until ${slackDate(approval.validUntil)}`);
  }
  if (outdatedAt !== undefined) facts.push(`Outdated since ${slackDate(outdatedAt)}`);
  return facts.map((fact) => mrkdwn(fact));
}

const SHOWN_CHANGES = 5;
const CHANGE_CHARS = 500;

/** Changes since the approval was requested. */
function changesOf({ changed }: Approval, people: People): KnownBlock[] {
  if (changed === undefined || changed.changes.length === 0) return [];
  const lines = changed.changes.slice(0, SHOWN_CHANGES).map((change) => `• ${toMrkdwn(changeText(change), people)}`);
  const more = changed.changes.length - SHOWN_CHANGES;
  const rest = more > 0 ? [`… and ${more} more`] : [];
  return [
    mrkdwnSection([`*Changed after the request*, noticed ${slackDate(changed.at)}`, ...lines, ...rest].join('\n')),
  ];
}

const toMrkdwn = (text: string, people: People): string =>
  splitAtPeople(text)
    .map((piece) => (typeof piece === 'string' ? escapeMrkdwn(piece, CHANGE_CHARS) : personIn(people, piece.person)))
    .join('');
