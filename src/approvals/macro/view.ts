import type { DefinitionId } from '../../base/shared/brand';
import { CLOSED_STATES, closedHeadingOf } from '../../base/shared/text/closed-states';
import type { IncludedPages } from '../../site/subjects/core/model';
import { isDeleted } from '../core/approval';
import { hasEarlierDecisions } from '../core/content/approved-text';
import { changesUrl, closingContent, closingVersionOf } from '../core/content/page-versions';
import { isDirect } from '../core/direct';
import type { Approval, ClosedApproval } from '../core/model';
import { decidingStateOf } from '../core/verdict/closed-state';
import { newestFirst } from '../core/verdict/order';
import { isRetracted } from '../core/verdict/series';
import {
  AS_RECORDED,
  decidingApprovalsPerSeries,
  groupBySeries,
  isCancelledAfterObjection,
  isSeriesAbandoned,
  seriesIdOf,
  seriesOf,
  shownVerdictsOf,
} from '../core/verdict/verdict';
import { includedSentence } from '../notify/words/included';
import type { SignOff } from './contract';
import {
  approvedBy,
  baseSignOff,
  closingName,
  isSameText,
  type PageComparison,
  passedHeadline,
  type SignOffContext,
  toSignOff,
  withRenewal,
} from './sign-off';

/** Chooses which of a page's approvals the sign-off macro shows, and in which order. `sign-off.ts` words each one. */

export type SignOffReader = Pick<SignOffContext, 'at' | 'viewer' | 'hidesPeople' | 'timeZone'>;

/** An entry that is about the page rather than one approval. */
export const pageStatement = (headline: string, note?: string): SignOff => ({
  id: 'page',
  tone: 'quiet',
  headline,
  notes: note === undefined ? [] : [[note]],
  rows: [],
  layout: 'none',
  links: [],
  origin: [],
});

export const NO_APPROVAL = pageStatement('No approval yet');

/** The answer to a load that was deferred. The current front end shows a button instead of this text. */
export const DEFERRED = pageStatement(
  'Many people are reading this page',
  'To see whether it’s approved, reload the page in a minute.',
);

export const EDITED_SINCE_OPENED = pageStatement(
  'This page was edited after you opened it',
  'Reload the page to see whether it’s approved.',
);

/** Each series' deciding approval, plus any other open approvals in that series. */
export function currentAmong(approvals: readonly Approval[]): readonly Approval[] {
  const deciding = decidingApprovalsPerSeries(approvals, AS_RECORDED).map(({ approval }) => approval);
  const open = groupBySeries(approvals)
    .flat()
    .filter(({ status }) => status === 'pending');
  return [...new Set([...deciding, ...open])].sort(newestFirst);
}

/** Every final approval that the page has had, newest first. */
export const approvedAmong = (approvals: readonly Approval[]): readonly ClosedApproval[] =>
  groupBySeries(approvals)
    .flat()
    .filter((approval) => !isDeleted(approval) && !isRetracted(approval, approvals))
    .sort(newestFirst)
    .flatMap((approval) => (approval.status === 'approved' && approval.settled ? [approval] : []));

/** A deleted approval still decides its series, but only its state is shown. */
function withoutDetails(approval: ClosedApproval): SignOff {
  const closed = decidingStateOf(approval, AS_RECORDED);
  const headline = closed.state === 'rejected' ? 'Approval rejected' : closedHeadingOf(closed);
  return { ...pageStatement(headline), id: approval.id, tone: CLOSED_STATES[closed.state].tone, action: 'request' };
}

/**
 * For the page's current version. `current` is newest first, and `approvals` includes those that were replaced. A series
 * that has no part in the page's state, such as a direct request beside a definition, shows only as the viewer's task.
 */
export function toSignOffs(
  current: readonly PageComparison[],
  approvals: readonly Approval[],
  reader: SignOffReader,
  archived?: readonly DefinitionId[],
): readonly SignOff[] {
  const verdicts = shownVerdictsOf(approvals, AS_RECORDED, archived);
  const isRenewal = ({ approval }: PageComparison) => verdicts.some(({ renewal }) => renewal?.id === approval.id);
  const isPartOfState = ({ approval }: PageComparison) =>
    verdicts.some((verdict) => seriesIdOf(verdict.approval) === seriesIdOf(approval));
  const shown = current
    .filter((compared, index) => !isLeftOut(compared, current, index, approvals) && !isRenewal(compared))
    .filter((compared) => isPartOfState(compared) || isOwnTask(toSignOff(compared, reader)));

  function signOffOf(compared: PageComparison): SignOff {
    const earlier = approvedAmong(approvals).find((other) => sharesHistory(other, compared.approval));
    const lastApproved = earlier && closingVersionOf(earlier);
    const signOff =
      compared.approval.status !== 'pending' && isDeleted(compared.approval)
        ? withoutDetails(compared.approval)
        : toSignOff(compared, { ...reader, lastApproved, hasOthers: shown.length > 1 });
    return isCancelledAfterObjection(compared.approval) ? { ...signOff, tone: 'warning' } : signOff;
  }

  const signOffs = shown.map((compared): SignOff => {
    const { approval } = compared;
    const renewal = verdicts.find((verdict) => verdict.approval.id === approval.id)?.renewal;
    if (renewal === undefined || approval.status !== 'approved') return signOffOf(compared);
    const open = current.find((other) => other.approval.id === renewal.id);
    return withRenewal(signOffOf(compared), { approval, open: open && signOffOf(open) }, reader);
  });
  const sorted = signOffs.sort((one, other) => rankOf(one) - rankOf(other));
  return forReader(sorted.length === 0 ? [{ ...NO_APPROVAL, action: 'request' }] : sorted, reader);
}

const isOwnTask = ({ action }: SignOff): boolean => action === 'decide' || action === 'resubmit';

/** Whether two different approvals are in the same series, or are both direct requests. */
const sharesHistory = (one: Approval, other: Approval): boolean =>
  one.id !== other.id &&
  (seriesIdOf(one) === seriesIdOf(other) || (isDirect(one.definition) && isDirect(other.definition)));

/**
 * Leaves out abandoned series, whose requests were all cancelled without an objection, and old direct requests.
 * `current` is newest first, and `index` is the position of `compared` in it.
 */
function isLeftOut(
  compared: PageComparison,
  current: readonly PageComparison[],
  index: number,
  approvals: readonly Approval[],
): boolean {
  const { status, definition } = compared.approval;
  const isLive = ({ approval }: PageComparison) => !isSeriesAbandoned(seriesOf(approvals, approval));
  if (!isLive(compared)) {
    // If every series is abandoned, the newest one stays.
    const isNewest = index === 0;
    return !isNewest || current.some(isLive);
  }

  // Direct requests never replace each other, so those about earlier text would pile up.
  const isOldDirectRequest = status !== 'pending' && isDirect(definition) && !isSameText(compared);
  const newer = current.slice(0, index);
  return isOldDirectRequest && newer.some(isLive);
}

const TONES: readonly SignOff['tone'][] = ['bad', 'warning', 'waiting', 'good', 'quiet'];

/** The viewer's own task comes first, then problems, so that one approval never hides another's rejection. */
const rankOf = (signOff: SignOff): number => (isOwnTask(signOff) ? -1 : TONES.indexOf(signOff.tone));

/** For a version that is no longer the page's current one. `approved` holds the page's final approvals. */
export function toEarlierSignOffs(
  approved: readonly PageComparison<ClosedApproval>[],
  page: { readonly id: string; readonly url: string; readonly version: number; readonly latest: number },
  reader: SignOffReader,
): readonly SignOff[] {
  const { version, latest } = page;
  const note = `You’re reading version ${version}. The current version is ${latest}.`;
  const url = changesUrl(page, version, latest);
  const links = [{ label: `Read version ${latest}`, url: page.url }, ...(url ? [{ label: 'See changes', url }] : [])];
  const signOffs = approved
    .filter((compared) => isSameText(compared) && !hasEarlierDecisions(compared.approval))
    .map(({ approval, digest }): SignOff => {
      const headline = passedHeadline(approval, 'was', version);
      return { ...baseSignOff(approval, digest), tone: 'quiet', headline, notes: [[note]], links };
    });
  const none = { ...pageStatement(`Version ${version} isn’t approved`, note), links };
  return forReader(signOffs.length === 0 ? [none] : signOffs, reader);
}

/** Used when the reader's page version is unknown, so it only lists which versions were approved. */
export function toUncheckedSignOffs(approvals: readonly Approval[], reader: SignOffReader): readonly SignOff[] {
  const approved = approvedAmong(approvals).filter((approval) => !hasEarlierDecisions(approval));
  const newestPerSeries = approved.filter(
    (approval) => approved.find((other) => seriesIdOf(other) === seriesIdOf(approval)) === approval,
  );
  const disclaimer = pageStatement(
    'Baton can’t check this version',
    'Confluence doesn’t tell Baton which version is shown here. Open the page to see whether its text is approved.',
  );
  const signOffs = newestPerSeries.map((approval): SignOff => {
    const { digest } = closingContent(approval);
    const headline = `Sign-offs of ${closingName(approval)}`;
    return { ...baseSignOff(approval, digest), tone: 'quiet', headline, notes: [approvedBy(approval, reader)] };
  });
  const included = newestPerSeries.map(({ basis }) => basis.parts.body?.included).find(Boolean);
  return forReader([disclaimer, ...withIncludedNote(signOffs, included, reader)], reader);
}

/**
 * Baton doesn't check the pages that this page includes. One sign-off says so: the first approved one, or else the
 * first.
 */
export function withIncludedNote(
  signOffs: readonly SignOff[],
  included: IncludedPages | undefined,
  { hidesPeople }: Pick<SignOffReader, 'hidesPeople'>,
): readonly SignOff[] {
  const note = includedSentence(included, { hidesTitles: hidesPeople });
  const annotated = signOffs.find(({ tone }) => tone === 'good') ?? signOffs[0];
  return signOffs.map((signOff) =>
    note && signOff === annotated ? { ...signOff, notes: [...signOff.notes, [note]] } : signOff,
  );
}

/** Only viewers get buttons, and the button to request an approval appears only once. */
function forReader(signOffs: readonly SignOff[], { viewer, hidesPeople }: SignOffReader): readonly SignOff[] {
  const firstRequest = signOffs.find(({ action }) => action === 'request');
  return signOffs.map((signOff) => {
    const hasAction = viewer !== undefined && (signOff.action !== 'request' || signOff === firstRequest);
    const shown = { ...signOff, action: hasAction ? signOff.action : undefined };
    return hidesPeople ? { ...shown, rows: [], origin: [], links: [], layout: 'none' } : shown;
  });
}
