import type { PersonId } from '../../../base/shared/brand';
import { isChangedBack, mergeByPart } from '../../../site/subjects/core/changes';
import type { ContentChange } from '../../../site/subjects/core/model';
import { allWatchedParts } from '../../../site/subjects/core/watched';
import { currentContent } from '../approval';
import { fieldChanges } from '../fields/field-changes';
import { currentFields } from '../fields/fields';
import type { Approval, Approver, Step } from '../model';
import { isUndecided } from '../steps/steps';
import { baselineBetween, digestIn } from './baselines';
import { approvedFields } from './outcome-changes';
import { closingContent } from './page-versions';
import { checksSeen, seenOf } from './seen';

/**
 * An approval has a short log of edits, to tell a person what has changed since they were asked. A `seen` mark identifies
 * one state of the content: its digest, plus the revision of the shown fields. If Ben is asked about A, and Ada edits it
 * to B and then to C, the log has an edit `from` A and one `from` B. Ben's `askedAbout` is A, so he is told of both.
 *
 * This file reads the log, and `record-edit.ts` writes it.
 */

export type ContentEdit = NonNullable<Approval['edits']>[number];

/** Where the log last left this content. -1 if it no longer has that content, which is then older than all that it has. */
const positionOf = ({ edits = [] }: Approval, seen: string): number => edits.findLastIndex(({ from }) => from === seen);

const editsSince = (approval: Approval, seen: string): readonly ContentEdit[] =>
  (approval.edits ?? []).slice(Math.max(0, positionOf(approval, seen)));

/** The changes since the person saw the content, as far as the record still has them. */
export function changesSince(approval: Approval, seen: string): readonly ContentChange[] {
  const unseen = seen === seenOf(approval) ? [] : editsSince(approval, seen);
  // With no logged edit after `seen`, this falls back on the changes since the basis.
  if (unseen.length === 0) return approval.changed?.changes ?? [];
  const logged = mergeByPart(unseen.flatMap(({ changes }) => changes));

  // A direct comparison of the two contents takes precedence. The log adds only the whole values that it lacks.
  const from = digestIn(seen);
  const compared = from === currentContent(approval).digest ? [] : baselineBetween(approval, from)?.changes;
  if (compared === undefined) return logged;
  const comparedParts = compared.map(({ part }) => part);
  return [...compared, ...logged.filter(({ part, extent }) => !extent && !comparedParts.includes(part))];
}

/** How the content differs from what a person was asked about. The versions are page versions. */
export type ChangesSinceRequest = {
  readonly changes: readonly ContentChange[];
  /** The digest of the earlier content. */
  readonly from?: string;
  readonly fromVersion?: number;
  readonly version?: number;
};

/** How the approved content and fields differ from those at the start. Edits after the outcome are left out. */
export function changesBeforeOutcome(approval: Approval): ChangesSinceRequest {
  const { fields, terms } = approval;
  const edits = editsBeforeOutcome(approval);

  // A field that is only shown can change without changing the digest, so its stored values are compared instead.
  const isOnlyShown = ({ part }: ContentChange) =>
    !allWatchedParts(terms.changes).includes(part) && currentFields(approval).some((field) => field.part === part);
  const logged = mergeByPart(edits.flatMap(({ changes }) => changes));
  const ofContent = logged.filter((change) => !isOnlyShown(change) && !isChangedBack(change));
  const ofFields = fieldChanges(fields?.atStart ?? [], approvedFields(approval)).filter(
    ({ part }) => !ofContent.some((change) => change.part === part),
  );
  const [first] = edits;
  return { changes: [...ofContent, ...ofFields], from: first && digestIn(first.from), fromVersion: first?.fromVersion };
}

function editsBeforeOutcome(approval: Approval): readonly ContentEdit[] {
  const { edits = [] } = approval;
  const { digest } = closingContent(approval);
  const firstLater = edits.findIndex(({ from }) => digestIn(from) === digest);
  return firstLater === -1 ? edits : edits.slice(0, firstLater);
}

/** Whether Baton knows that this person made every change before the outcome. Only a page's text has authors. */
export function isOnlyEditedBy(approval: Approval, person: PersonId | undefined): boolean {
  const isOnlyText = changesBeforeOutcome(approval).changes.every(({ part }) => part === 'title' || part === 'body');
  return isOnlyText && editsBeforeOutcome(approval).every(({ by }) => by !== undefined && by === person);
}

/**
 * The changes that an undecided reader must see before deciding. Without a reader, as in a channel, covers everyone the
 * step is still waiting for.
 */
export function changedSinceAsked(
  approval: Approval,
  index: number,
  reader?: PersonId,
): ChangesSinceRequest | undefined {
  const step = approval.steps[index];
  // `checksSeen` is false if edits are ignored and no details are shown, so that people may decide on older content.
  if (step?.status !== 'open' || !checksSeen(approval)) return undefined;
  const seats = undecidedSeatsOf(step, reader);
  const staleMarks = seats.flatMap(({ askedAbout }) =>
    askedAbout && askedAbout !== seenOf(approval) ? [askedAbout] : [],
  );
  const [oldestMark] = staleMarks.sort((one, other) => positionOf(approval, one) - positionOf(approval, other));
  if (oldestMark === undefined) return undefined;
  return {
    changes: changesSince(approval, oldestMark),
    from: digestIn(oldestMark),
    fromVersion: editsSince(approval, oldestMark)[0]?.fromVersion,
    version: currentContent(approval).version,
  };
}

/** The reader's own seat, or else those for which they are a delegate. */
function undecidedSeatsOf({ approvers }: Step, reader: PersonId | undefined): readonly Approver[] {
  const undecided = approvers.filter(isUndecided);
  if (reader === undefined) return undecided;
  const ownSeats = undecided.filter(({ id }) => id === reader);
  if (ownSeats.length > 0) return ownSeats;
  return undecided.filter(({ delegates }) => delegates.some(({ id }) => id === reader));
}
