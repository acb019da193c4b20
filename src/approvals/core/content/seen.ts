import { splitSeen, withSeenFiles } from '../../../base/shared/attachments/seen-files';
import { isExternal, type PersonId } from '../../../base/shared/brand';
import { watchedMark } from '../../../site/subjects/core/attachments';
import { currentContent } from '../approval';
import { detailFields, fieldsRevision } from '../fields/fields';
import type { Approval, DecisionSurface } from '../model';
import { isWatchingFiles, listedFilesMark } from './attachments';

/**
 * A person must decide on the content that they were shown. So each request carries a `seen` mark: the content's
 * digest, plus the revision of the shown fields and a mark of the files where needed. This file builds and checks that
 * mark.
 */

/** A placeholder for earlier content that the approval no longer stores. */
export const SEEN_EARLIER = 'earlier';

/** Identifies the content that a request shows now: the watched parts, and the field values. */
export function seenOf(approval: Approval): string {
  const { digest } = currentContent(approval);
  const revision = fieldsRevision(approval);
  return revision === 0 ? digest : `${digest}.${revision}`;
}

/**
 * The mark that the buttons of a request carry. It includes the listed files if they differ from the watched ones:
 * those that a round began with, or that someone has approved. If Ben attaches a file during a round, Ana's request
 * lists it. Once she approves with this mark, that file is watched too.
 */
export function seenInRequest(approval: Approval): string {
  const listsOtherFiles = isWatchingFiles(approval) && listedFilesMark(approval) !== watchedMark(approval.basis);
  return withSeenFiles(seenOf(approval), listsOtherFiles ? listedFilesMark(approval) : '');
}

/** Whether a decision must be made on current values. Detail fields require this even if changes are ignored. */
export const checksSeen = (approval: Approval): boolean =>
  approval.terms.changes.onChange !== 'ignore' || detailFields(approval).length > 0;

const QUOTED = '.quoted';
/** Identifies the content in an outsider's direct message. No other button has this mark. */
export const seenInQuote = (approval: Approval): string => currentContent(approval).digest + QUOTED;
export const isFromQuote = (seen: string): boolean => seen.endsWith(QUOTED);

/** Who decides, where, and with which mark. */
type SeenClaim = { readonly by: PersonId; readonly seen: string; readonly via?: DecisionSurface };

/** `email` is the page behind a signed link, on which external approvers and outsiders decide. */
const isFromOutside = ({ by, seen, via }: SeenClaim): boolean => isExternal(by) || via === 'email' || isFromQuote(seen);

/** The mark of the files that the person had in view. A reader from outside is told the number of all files. */
export const seenFiles = (approval: Approval, claim: SeenClaim): string =>
  isFromOutside(claim) ? listedFilesMark(approval) : splitSeen(claim.seen).files;

/** Whether the person was shown the current content. External approvers and outsiders aren't shown the fields. */
export function hasSeen(approval: Approval, claim: SeenClaim): boolean {
  const seen = splitSeen(claim.seen).content;
  if (!isFromOutside(claim)) return !checksSeen(approval) || seen === seenOf(approval);
  if (approval.terms.changes.onChange === 'ignore') return true;
  // The page behind a signed link sends the bare digest, and an outsider's Slack button the quoted one.
  return seen === currentContent(approval).digest || seen === seenInQuote(approval);
}
