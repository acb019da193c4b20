import { isExternal, type PersonId } from '../../../base/shared/brand';
import { list } from '../../../base/shared/format';
import { briefChangeText, partName } from '../../../site/subjects/core/change-text';
import type { ContentChange } from '../../../site/subjects/core/model';
import { currentContent } from '../../core/approval';
import { digestIn } from '../../core/content/baselines';
import { type ChangesSinceRequest, changedSinceAsked } from '../../core/content/edit-log';
import { changesUrl } from '../../core/content/page-versions';
import { currentFields } from '../../core/fields/fields';
import type { Approval, Approver, FieldValue } from '../../core/model';
import { changesSinceLastRound } from '../../core/steps/last-round';
import type { Seat } from '../../core/steps/seat';

export const SINCE_ASKED = 'Changed since you were asked';
export const SINCE_REQUEST = 'Changed since the request';

/** The change that every surface shows to a person before they decide. */
export type ShownChange = {
  readonly heading: string;
  /** Empty for a reader who may only learn that there was a change. */
  readonly changes: readonly ContentChange[];
  /** The digest of the earlier content, if the watched content differs from it. */
  readonly from?: string;
  /** Confluence's comparison of the two versions of a page. */
  readonly url?: string;
  readonly version?: number;
  /** Set if the content differs from what the reader was asked about. Approving then needs a confirmation. */
  readonly isSinceAsked: boolean;
};

export const CONFIRM_TITLE = 'Approve the changed version?';
export const CONFIRM_VOTE_TITLE = 'Vote on the changed version?';

export const confirmText = ({ kind }: Approval['subject']): string =>
  `This ${kind === 'page' ? 'page' : 'work item'} changed after you were asked.`;

/**
 * What has changed for one reader: first the changes since they were asked, then any others. Undefined if nothing has.
 * `approval` must already be limited to what the reader may see.
 */
export function changeFor(
  approval: Approval,
  { index, approver }: Omit<Seat, 'step'>,
  reader: PersonId,
  isOutsider: boolean = isExternal(reader),
): ShownChange | undefined {
  const { subject, basis } = approval;
  const { digest, version } = currentContent(approval);
  // External approvers aren't shown the fields, so only the watched content can change for them.
  const isShown = ({ part }: ContentChange) =>
    !isOutsider || Object.hasOwn(basis.parts, part) || isWatchedChange(approval, part);
  const looksUnchanged = isOutsider && digestIn(approver.askedAbout ?? '') === digest;
  const sinceAsked = looksUnchanged ? undefined : changedSinceAsked(approval, index, reader);
  const background = backgroundChanges(approval, approver);
  const newChanges = sinceAsked?.changes ?? [];
  const backgroundOnly = (background?.changes ?? []).filter(
    ({ part }) => !newChanges.some((change) => change.part === part),
  );
  const changes = [...newChanges, ...backgroundOnly].filter(isShown);
  if (sinceAsked === undefined && changes.length === 0) return undefined;
  const fromVersion = (sinceAsked ?? background)?.fromVersion;
  return {
    heading: sinceAsked ? SINCE_ASKED : backgroundHeading(approver),
    changes,
    from: [sinceAsked?.from, background?.from].find(
      (earlierDigest) => earlierDigest !== undefined && earlierDigest !== digest,
    ),
    url: isOutsider || changes.length === 0 ? undefined : changesUrl(subject, fromVersion, version),
    version,
    isSinceAsked: sinceAsked !== undefined,
  };
}

const backgroundHeading = ({ round }: Approver): string => (round > 0 ? 'What changed' : SINCE_REQUEST);

const isWatchedChange = ({ changed }: Approval, part: string): boolean =>
  changed?.changes.some((change) => change.part === part) === true;

/**
 * Changes that aren't relative to what the approver was asked about: changes from before they joined, and ignored edits
 * picked up by "Submit again". If Ada edits the page and Ben is then added to the step, nothing has changed since he
 * was asked, but he still sees her edit, unless it made Baton ask again.
 *
 * `changed` has the edits since `basis`, the content that was submitted. `askedAgain` has the earlier edits that made
 * Baton ask again. Those aren't shown to an approver in `round` 0, who is asked for the first time.
 */
function backgroundChanges(approval: Approval, { askedAbout, round }: Approver): ChangesSinceRequest | undefined {
  const { terms, basis, changed, askedAgain } = approval;
  // `askedAbout` is set once the content changes after the approver was asked. `changedSinceAsked` covers that.
  if (askedAbout !== undefined && terms.changes.onChange !== 'ignore') return undefined;
  if (changed !== undefined) return { changes: changed.changes, from: basis.digest, fromVersion: basis.version };
  if (round === 0) return undefined;
  const changes = askedAbout === undefined ? changesSinceLastRound(approval) : (askedAgain?.changes ?? []);
  return { changes, from: askedAgain?.from, fromVersion: askedAgain?.fromVersion };
}

/** For a message that many people read. It says only that there was a change. */
export function changeForAll(approval: Approval, index: number): ShownChange | undefined {
  const isSinceAsked = changedSinceAsked(approval, index) !== undefined;
  if (!isSinceAsked && approval.changed === undefined) return undefined;
  return { heading: SINCE_REQUEST, changes: [], version: currentContent(approval).version, isSinceAsked };
}

const MAX_QUOTED = 3;

/** One sentence for each change. People appear as tokens. */
export function changeSentences({ changes }: Pick<ShownChange, 'changes'>): readonly string[] {
  const others = changes.slice(MAX_QUOTED).map(partName);
  return [
    ...changes.slice(0, MAX_QUOTED).map(briefChangeText),
    ...(others.length === 0 ? [] : [`Also changed: ${list(others, { serialComma: false })}.`]),
  ];
}

/**
 * The values behind "(was 500)" in a request's fields. If a change is displayed, it already has the earlier values, so
 * the fields are compared with themselves. An approver who is asked again gets the values of the last round. Undefined
 * means the values at the start or, once approved, at the approval.
 */
export function earlierFields(
  approval: Approval,
  { round }: Approver,
  change: ShownChange | undefined,
): readonly FieldValue[] | undefined {
  if (change?.changes.length) return currentFields(approval);
  return round > 0 ? approval.fields?.round?.values : undefined;
}

/** For places that have no small print for the version. */
export const headingWithVersion = ({ heading, version }: ShownChange): string =>
  version === undefined ? heading : `${heading} (now version ${version})`;

/** Identifies the content or the request that the requester's note refers to, unless it is the current one. */
export function noteLabel(approval: Approval, change: Pick<ShownChange, 'heading'> | undefined): string | undefined {
  if (approval.note === undefined) return undefined;
  const { version, carriedFrom } = approval.note;
  if (version !== undefined && version !== currentContent(approval).version) return `Note on version ${version}`;
  if (carriedFrom !== undefined) return 'Note on an earlier request';
  return version === undefined && change ? 'Note from before the change' : undefined;
}
