import type { AccountId, Instant } from '../../../base/shared/brand';
import { NEVER } from '../../../base/time/instant';
import type { AssignedItem, Assignment } from '../../schema/assignment-schema';
import { mayStillSayYes } from '../accept';
import { isOfferedTo, leadsOf, offerOf, pageFor } from '../assignment';
import type { AssignmentCommand } from '../command';
import type { AssignmentTransition } from '../transition';
import { isUnanswered } from '../urgent/state';
import { assigneeChanges, type Changelog } from './changelog';

/** A person who is asked to take the work, and starts it in Jira, has accepted it implicitly. */

/** A transition by a person who was being asked. `status` is the ID of the status that it led to. */
export type ImplicitAccept = { readonly by: AccountId; readonly at: Instant; readonly status: string };

export const allowsImplicitAccept = (assignment: Assignment): boolean =>
  offerOf(assignment) !== undefined || assignment.search?.paging !== undefined || mayHolderSayYes(assignment);

const mayHolderSayYes = (assignment: Assignment): boolean =>
  assignment.holder !== undefined && isUnanswered(assignment);

/**
 * Whether the changelog is worth reading: a transition was reported, or the status differs. A transition can also have
 * been undone, so any edit is reason enough when Baton is about to ask another person.
 */
export function mayHaveImplicitAccept({ next: stored, at }: AssignmentTransition, item: AssignedItem): boolean {
  if (!allowsImplicitAccept(stored) || item.progress === 'closed' || item.space !== stored.item.space) return false;
  // The time of a transition that an event reported. It counts once the work item that was read is at least as new.
  const { transitionAt = NEVER } = stored.unread ?? {};
  // An offer can move on at its deadline (`until`), or when a shift or an absence begins or ends (`checkAt`).
  const { until = at, checkAt = NEVER } = offerOf(stored) ?? {};
  const isAboutToAskAnother = stored.search?.paging !== undefined || Math.min(until, checkAt) <= at;
  const isEdited = item.updatedAt > stored.item.updatedAt;
  return transitionAt <= item.updatedAt || (isEdited && (isAboutToAskAnother || item.status !== stored.item.status));
}

/** The transitions that people made while they were asked, oldest first. A choice of another assignee wins. */
export function implicitAcceptsIn(
  changelog: Changelog,
  stored: Assignment,
  item: AssignedItem,
): readonly ImplicitAccept[] {
  const manualAssignments = assigneeChanges(changelog, item).filter(
    ({ at, isOwn }) => !isOwn && at > stored.item.updatedAt,
  );
  return changelog.toReversed().flatMap(({ by, at, status }) => {
    if (by === undefined || status === undefined || at < askedSince(stored, by)) return [];
    // Many workflows assign the work item to the person who makes the transition.
    return manualAssignments.every((choice) => choice.to === by && choice.at >= at) ? [{ by, at, status }] : [];
  });
}

/** `NEVER` for a person who isn't asked. Where no time is stored, the edits since the last read count. */
function askedSince(assignment: Assignment, person: AccountId): Instant {
  const { search, escalation, routing, item } = assignment;
  const offer = offerOf(assignment);
  const page = pageFor(assignment, person);
  const unseenFrom = item.updatedAt + 1;
  if (assignment.holder?.id === person && mayHolderSayYes(assignment)) return Math.min(offer?.at ?? NEVER, unseenFrom);
  if (offer?.to === person) return offer.at;
  if (page !== undefined) return page.askedAt;
  if (mayStillSayYes(assignment, person)) return unseenFrom;
  // A lead can accept implicitly only during paging, which repeats an unanswered on-call question.
  const isLeadAsked = escalation !== undefined && leadsOf(routing).includes(person);
  return isLeadAsked ? Math.max(search?.paging?.since ?? NEVER, unseenFrom) : NEVER;
}

/** What the person's button would do, if they are still asked. A lead who is paged has no offer to accept. */
export function commandFor(assignment: Assignment, { by, at }: ImplicitAccept): AssignmentCommand | undefined {
  if (at < askedSince(assignment, by)) return undefined;
  return { type: isOfferedTo(assignment, by) || mayStillSayYes(assignment, by) ? 'accept' : 'take-over', by };
}
