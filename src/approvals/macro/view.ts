import type { IncludedPages } from '../../site/subjects/core/model';
import { isDeleted } from '../core/approval';
import { hasEarlierDecisions } from '../core/content/approved-text';
import { changesUrl, closingContent } from '../core/content/page-versions';
import { isDirect } from '../core/direct';
import type { Approval, ClosedApproval } from '../core/model';
import { newestFirst } from '../core/verdict/order';
import { isRetracted } from '../core/verdict/series';
import {
  AS_RECORDED,
  decidingApprovalsPerSeries,
  groupBySeries,
  isAbandoned,
  isCancelledAfterObjection,
  seriesIdOf,
  seriesOf,
} from '../core/verdict/verdict';
import { includedSentence } from '../notify/words/included';
import type { SignOff } from './contract';
import { approvedBy, baseSignOff, isSameText, type PageComparison, type SignOffContext, toSignOff } from './sign-off';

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
  isAwaiting: false,
});

export const NO_APPROVAL = pageStatement('No approval yet');

/** Pages of earlier versions show this. Newer ones replace it with a button. */
export const DEFERRED = pageStatement(
  'Many people are reading this page',
  'To see whether it’s approved, reload the page in a minute.',
);

export const EDITED_SINCE_OPENED = pageStatement(
  'This page was edited after you opened it',
  'Reload the page to see whether it’s approved.',
);

/** Each series' deciding approval, plus any other open approvals in that series. */
export function currentAmong(all: readonly Approval[]): readonly Approval[] {
  const deciding = decidingApprovalsPerSeries(all, AS_RECORDED).map(({ approval }) => approval);
  const open = groupBySeries(all)
    .flat()
    .filter(({ status }) => status === 'pending');
  return [...new Set([...deciding, ...open])].sort(newestFirst);
}

/** Every final approval that the page has had, newest first. */
export const approvedAmong = (all: readonly Approval[]): readonly ClosedApproval[] =>
  groupBySeries(all)
    .flat()
    .filter((each) => !isDeleted(each) && !isRetracted(each, all))
    .sort(newestFirst)
    .flatMap((each) => (each.status === 'approved' && each.settled ? [each] : []));

/** A deleted approval still decides its series, but only its state is shown. */
function withoutDetails({ id, status }: Approval): SignOff {
  const shown = {
    ...pageStatement(status === 'expired' ? 'Approval expired' : 'Approval cancelled'),
    id,
    action: 'request',
  } as const;
  return status === 'rejected' ? { ...shown, tone: 'bad', headline: 'Approval rejected' } : shown;
}

/** For the page's current version. `current` is newest first, and `all` includes the approvals that were replaced. */
export function toSignOffs(
  current: readonly PageComparison[],
  all: readonly Approval[],
  reader: SignOffReader,
): readonly SignOff[] {
  const shown = current.filter((each, index) => !isLeftOut(each, current, index, all));
  const signOffs = shown.map((each): SignOff => {
    const earlier = approvedAmong(all).find((other) => isComparable(other, each.approval));
    const lastApproved = earlier && closingContent(earlier).version;
    const signOff = isDeleted(each.approval)
      ? withoutDetails(each.approval)
      : toSignOff(each, { ...reader, lastApproved, hasOthers: shown.length > 1 });
    return isCancelledAfterObjection(each.approval) ? { ...signOff, tone: 'warning' } : signOff;
  });
  const sorted = signOffs.sort((one, other) => rankOf(one) - rankOf(other));
  return forReader(sorted.length === 0 ? [{ ...NO_APPROVAL, action: 'request' }] : sorted, reader);
}

const isComparable = (one: Approval, other: Approval): boolean =>
  one.id !== other.id &&
  (seriesIdOf(one) === seriesIdOf(other) || (isDirect(one.definition) && isDirect(other.definition)));

/**
 * Direct requests never replace each other, so those about earlier text would pile up. They are left out once there is
 * a newer request, and so is an abandoned series.
 */
function isLeftOut(
  compared: PageComparison,
  current: readonly PageComparison[],
  index: number,
  all: readonly Approval[],
): boolean {
  const { status, definition } = compared.approval;
  const isLive = ({ approval }: PageComparison) => !isAbandoned(seriesOf(all, approval));
  if (!isLive(compared)) return index > 0 || current.some(isLive);
  return status !== 'pending' && isDirect(definition) && !isSameText(compared) && current.slice(0, index).some(isLive);
}

const TONES: readonly SignOff['tone'][] = ['bad', 'warning', 'waiting', 'good', 'quiet'];

/** The viewer's own task comes first, then problems, so that one approval never hides another's rejection. */
const rankOf = ({ action, tone }: SignOff): number =>
  action === 'decide' || action === 'resubmit' ? -1 : TONES.indexOf(tone);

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
    .filter((each) => isSameText(each) && !hasEarlierDecisions(each.approval))
    .map(({ approval, digest }): SignOff => {
      const headline = `Version ${closingContent(approval).version} was approved`;
      return { ...baseSignOff(approval, digest), tone: 'quiet', headline, notes: [[note]], links };
    });
  const none = { ...pageStatement(`Version ${version} isn’t approved`, note), links };
  return forReader(signOffs.length === 0 ? [none] : signOffs, reader);
}

/** Used when the reader's page version is unknown, so it only lists which versions were approved. */
export function toUncheckedSignOffs(all: readonly Approval[], reader: SignOffReader): readonly SignOff[] {
  const approved = approvedAmong(all).filter((each) => !hasEarlierDecisions(each));
  const latest = approved.filter((each) => approved.find((other) => seriesIdOf(other) === seriesIdOf(each)) === each);
  const unknown = pageStatement(
    'Baton can’t check this version',
    'Confluence doesn’t tell Baton which version is shown here. Open the page to see whether its text is approved.',
  );
  const records = latest.map((approval): SignOff => {
    const { digest, version } = closingContent(approval);
    const headline = `Sign-offs of version ${version}`;
    return { ...baseSignOff(approval, digest), tone: 'quiet', headline, notes: [approvedBy(approval, reader)] };
  });
  const included = latest.map(({ basis }) => basis.parts.body?.included).find(Boolean);
  return forReader([unknown, ...withIncludedNote(records, included, reader)], reader);
}

/** Says once which pages aren't checked, beside the good news if there is any. */
export function withIncludedNote(
  signOffs: readonly SignOff[],
  included: IncludedPages | undefined,
  { hidesPeople }: Pick<SignOffReader, 'hidesPeople'>,
): readonly SignOff[] {
  const note = includedSentence(included, { hidesTitles: hidesPeople });
  const noted = signOffs.find(({ tone }) => tone === 'good') ?? signOffs[0];
  return signOffs.map((each) => (note && each === noted ? { ...each, notes: [...each.notes, [note]] } : each));
}

/** Only viewers get buttons, and the button to request an approval appears only once. */
function forReader(signOffs: readonly SignOff[], { viewer, hidesPeople }: SignOffReader): readonly SignOff[] {
  const firstRequest = signOffs.find(({ action }) => action === 'request');
  return signOffs.map((each) => {
    const hasAction = viewer !== undefined && (each.action !== 'request' || each === firstRequest);
    const shown = { ...each, action: hasAction ? each.action : undefined };
    return hidesPeople ? { ...shown, rows: [], origin: [], links: [], layout: 'none' } : shown;
  });
}
