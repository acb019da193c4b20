import type { AccountId } from '../../base/shared/brand';
import { joinPhrases, type Phrase, phrase } from '../../messaging/templates/phrase';
import { wholeWords } from '../../messaging/templates/variables';
import type { Person } from '../../site/people/core/model';
import { offerOf } from '../core/assignment';
import { reasonsOf, type WrittenReason } from '../core/reasons';
import { isUnanswered } from '../core/urgent/state';
import type { Assignment } from '../schema/assignment-schema';
import { briefFacts, briefOf } from './brief';
import { changeText } from './change-words';
import { REOPENED } from './words';

/** A person's words, with their lines. `label` names the author. */
export type QuotedReason = { readonly label: Phrase; readonly text: string };

/** One reader's facts about an assignment. Messages, App Home, the panel and My work each show what they have room for. */
type AssignmentCard = {
  /** Priority, type, reporter and SLA. A channel gets no field values. */
  readonly brief: readonly Phrase[];
  /** The people whom `brief` names in plain text. */
  readonly named: readonly Person[];
  /** Why people passed the work on, oldest first. A channel gets none. */
  readonly reasons: readonly QuotedReason[];
  /** Who asked for a reassignment. Like the next two, it is empty unless Baton is looking for an assignee. */
  readonly handOver: Phrase;
  /** The change of the work item that led to it, and whether its holder is off duty. */
  readonly change: Phrase;
  /** Who has the work item in the meantime. */
  readonly meanwhile: Phrase;
};

/** `reader` is undefined for a channel. */
export function assignmentCardOf(assignment: Assignment, reader: AccountId | undefined): AssignmentCard {
  const { search, holder } = assignment;
  const { facts: brief, named } = briefFacts(reader === undefined ? undefined : briefOf(assignment));
  return {
    brief,
    named,
    reasons: quoteReasons(reasonsOf(assignment), reader),
    handOver: handOverText(assignment, reader),
    change: whatChangedText(assignment, reader),
    meanwhile: search && holder && !isAskedForYes(assignment) ? meanwhileText(holder.id, reader) : [],
  };
}

export function quoteReasons(
  reasons: readonly WrittenReason[],
  reader: AccountId | undefined,
): readonly QuotedReason[] {
  if (reader === undefined) return [];
  return reasons.map(({ by, reason }) => ({
    label: by === reader ? ['Your reason'] : phrase`Reason from ${{ person: by }}`,
    text: wholeWords(reason),
  }));
}

export const reassignmentLines = ({ change, handOver, meanwhile }: AssignmentCard): readonly Phrase[] =>
  [change, handOver, meanwhile].filter((line) => line.length > 0);

function whatChangedText(assignment: Assignment, reader: AccountId | undefined): Phrase {
  const { search, holder } = assignment;
  if (search === undefined) return [];
  const sentences: Phrase[] = [];
  if (search.cause === 'reopened') sentences.push([REOPENED]);
  const isReassignment = search.cause === 'hand-over' || search.cause === 'emptied' || holder !== undefined;
  if (isReassignment && search.change !== undefined) {
    sentences.push([`${changeText(search.change, { showsValues: reader !== undefined })}.`]);
  }
  const unattended = isAskedForYes(assignment)
    ? unansweredText(assignment, reader)
    : unattendedText(assignment, reader);
  if (unattended.length > 0) sentences.push(unattended);
  return joinPhrases(sentences, ' ');
}

/** The assignee hasn't passed the work on. Baton only needs to hear that someone has it. */
const isAskedForYes = (assignment: Assignment): boolean =>
  isUnanswered(assignment) && (assignment.search?.cause === 'urgent' || assignment.search?.cause === 'reopened');

function unansweredText(assignment: Assignment, reader: AccountId | undefined): Phrase {
  const { holder, search, asked } = assignment;
  if (holder === undefined) return [];
  if (holder.id === reader) {
    const hasOtherCause = search?.cause === 'reopened' || search?.change !== undefined;
    if (hasOtherCause || holder.by === undefined || holder.by === reader) return [];
    return phrase`${{ person: holder.by }} assigned this work item to you.`;
  }
  if (offerOf(assignment)?.to === holder.id) return [];
  return phrase`${{ person: holder.id }} is the assignee, but ${asked.includes(holder.id) ? 'hasn’t accepted' : 'isn’t available'}.`;
}

function unattendedText({ search, holder }: Assignment, reader?: AccountId): Phrase {
  if (search?.cause !== 'unattended' || holder === undefined) return [];
  return holder.id === reader
    ? ['This work item can’t wait for your return.']
    : phrase`${{ person: holder.id }} has this work item, but isn’t available in time.`;
}

const meanwhileText = (holder: AccountId, reader: AccountId | undefined): Phrase =>
  phrase`${holder === reader ? 'You stay' : phrase`${{ person: holder }} stays`} the assignee until someone accepts.`;

/** Empty if Baton routed the work item by itself. */
function handOverText(assignment: Assignment, reader: AccountId | undefined): Phrase {
  const { search } = assignment;
  if (search?.by === undefined) return [];
  const isPlainRoutingRequest = search.cause !== 'hand-over' && search.reason === undefined && search.to === undefined;
  if (isPlainRoutingRequest) return [];
  if (offerOf(assignment)?.to === reader) return phrase`${{ person: search.by }} asks you to take over.`;
  return phrase`${search.by === reader ? 'You' : { person: search.by }} asked for another assignee.`;
}
