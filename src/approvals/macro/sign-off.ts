import type { AccountId, Instant } from '../../base/shared/brand';
import { listParts } from '../../base/shared/format';
import { CLOSED_STATES, type ClosedState, closedHeadingOf, PASSED_LABELS } from '../../base/shared/text/closed-states';
import { peopleText } from '../../base/shared/text/with-people';
import { clockTime } from '../../base/time/instant';
import { withoutNames } from '../../site/subjects/core/person-token';
import { isPassedByVote } from '../core/approval';
import { decidersOf, hasEarlierDecisions, isClosingText } from '../core/content/approved-text';
import { changesUrl, closingVersionOf, versionUrl, versionWith } from '../core/content/page-versions';
import type { Approval, ClosedApproval, PendingApproval } from '../core/model';
import { seatOf } from '../core/steps/seat';
import { type WaitState, waitStateOf } from '../core/turns/wait-state';
import { decidingStateOf } from '../core/verdict/closed-state';
import { answerNotes } from '../notify/words/answer-notes';
import { missingText } from '../notify/words/conditions';
import { byRuleText } from '../notify/words/rule';
import { BY_RULE, renewingLabelOf } from '../notify/words/status';
import { HOLD_UP_LABELS, namedCauseOf } from '../notify/words/wait-state';
import { withoutTimes } from '../views/card-view';
import type { AllowedActionsView } from '../views/contract';
import { allowedActionsOf } from '../views/may-view';
import type { SignOff, SignOffText } from './contract';
import { rowsOf } from './rows';

/** Words one approval for the sign-off macro: whether it covers the text on screen, and what the reader can do. */

/**
 * An approval, paired with the page on the reader's screen. `digest` is the page's digest, computed with the approval's
 * scheme.
 */
export type PageComparison<A extends Approval = Approval> = {
  readonly approval: A;
  readonly version: number;
  readonly digest: string;
};

export type SignOffContext = {
  readonly at: Instant;
  /** Undefined in exports, and for guests and anonymous readers. */
  readonly viewer?: AccountId;
  /** Set for a guest or an anonymous reader, who can't see the byline either. */
  readonly hidesPeople?: boolean;
  /** The reader's zone. It is looked up only while an approval isn't final. */
  readonly timeZone?: string;
  /** The most recently approved page version, across all approvals. */
  readonly lastApproved?: number;
  /** Set if the page has other approvals, which may well cover the text that this one doesn't. */
  readonly hasOthers?: boolean;
};

type Verdict = Pick<SignOff, 'tone' | 'headline'> & Partial<SignOff>;

const MAX_NAMES = 4;

export function toSignOff(compared: PageComparison, context: SignOffContext): SignOff {
  const { approval, version, digest } = compared;
  const verdict =
    approval.status === 'pending'
      ? pendingVerdict({ approval, version, digest }, context)
      : closedVerdict({ approval, version, digest }, context);
  return { ...baseSignOff(approval, digest), ...verdict };
}

/**
 * Adds a renewal to the sign-off of the approval that it renews, which keeps deciding the state. `open` is the
 * renewal's own sign-off, which it lacks once it only waits to become final.
 */
export function withRenewal(
  signOff: SignOff,
  { approval, open }: { readonly approval: ClosedApproval; readonly open?: SignOff },
  context: SignOffContext,
): SignOff {
  const { action, returned, links = [] } = open ?? {};
  const isPlainlyApproved = signOff.tone === 'good';
  const ownTask = action === 'decide' || action === 'resubmit' ? RENEWAL_TASKS[action] : undefined;
  const renewalNote = ownTask ?? (isPlainlyApproved ? undefined : 'Its renewal is open.');
  return {
    ...signOff,
    headline: isPlainlyApproved ? renewingLabelOf(approval) : signOff.headline,
    notes: [
      ...(isPlainlyApproved ? [approvedBy(approval, context)] : []),
      ...signOff.notes,
      ...(renewalNote === undefined ? [] : [[renewalNote]]),
    ],
    links: signOff.links.length > 0 ? signOff.links : links,
    action,
    returned,
  };
}

const RENEWAL_TASKS = {
  decide: 'The renewal needs your decision.',
  resubmit: 'An approver requested changes in the renewal.',
};

/** The parts that every verdict shares. `digest` is the content that the rows are compared with. */
export const baseSignOff = (approval: Approval, digest: string): Omit<SignOff, 'tone' | 'headline'> => ({
  id: approval.id,
  notes: [],
  rows: rowsOf(approval, digest),
  layout: 'table',
  links: [],
  origin: [
    approval.definition.name,
    approval.automatic ? ' · Started automatically for ' : ' · Requested by ',
    { person: approval.requester },
  ],
});

export const isSameText = (compared: PageComparison): boolean => isClosingText(compared.approval, compared);

function pendingVerdict(compared: PageComparison<PendingApproval>, context: SignOffContext): Verdict {
  const { approval, version } = compared;
  const { viewer, at } = context;
  const { decide, closeVote, resubmit } =
    viewer === undefined ? NO_ACTIONS : allowedActionsOf(approval, { id: viewer }, at);
  const action = pendingActionOf({ decide, closeVote, resubmit });
  const returned = resubmit && {
    approvalId: approval.id,
    definitionName: approval.definition.name,
    subjectTitle: approval.subject.title,
    step: resubmit.step,
  };
  const common = { ...sinceRequest(compared, context), layout: 'list', action, returned } as const;
  const wait = waitStateOf(approval);
  const ownNotes = decide ? viewerNotesOf(approval, context) : [];
  const waitNotes = context.hidesPeople ? [] : [...waitNotesOf(approval, wait), ...ownNotes];
  if (wait.holdUp === 'waiting') {
    const headline = `Version ${version} ${waitingText(decide)}`;
    return { ...common, tone: 'waiting', headline, notes: [...common.notes, ...waitNotes] };
  }
  const advice = wait.holdUp === 'outdated' ? ` ${OUTDATED_ADVICE}` : '';
  const notes = [[notApproved(version, context) + advice], ...waitNotes];
  return { ...common, tone: 'warning', headline: HOLD_UP_LABELS[wait.holdUp], notes };
}

const OUTDATED_ADVICE =
  'The page changed after the request. The requester can request approval again, or undo the change.';

/** The cause, and whom the approval waits for, unless those are the approvers in its rows. */
function waitNotesOf(approval: Approval, wait: WaitState): readonly SignOffText[] {
  const cause = namedCauseOf(approval, wait);
  const namesPeople = wait.task !== 'decide' && wait.people.length > 0;
  return [
    ...(cause === undefined ? [] : [[...cause, '.']]),
    ...(namesPeople ? [['Waiting for ', ...peopleText(wait.people, { conjunction: 'or' }), '.']] : []),
  ];
}

/** The rows have the due date. */
function viewerNotesOf(approval: Approval, { viewer, at }: SignOffContext): readonly SignOffText[] {
  const seat = viewer && seatOf(approval, viewer, { at });
  return viewer && seat?.ok ? answerNotes(approval, seat.value, viewer, { omitsDate: true }).map(withoutTimes) : [];
}

const NO_ACTIONS: Partial<AllowedActionsView> = {};

function pendingActionOf({ decide, closeVote, resubmit }: Partial<AllowedActionsView>): SignOff['action'] {
  if (decide || closeVote) return 'decide';
  return resubmit ? 'resubmit' : undefined;
}

function waitingText(decide: AllowedActionsView['decide']): string {
  if (decide === undefined) return 'is waiting for approval';
  return decide.kinds.includes('vote') ? 'needs your vote' : 'needs your approval';
}

/** Notes if the text has changed since the request, and links to the changes that an approver has to review. */
function sinceRequest(
  { approval, version, digest }: PageComparison,
  { lastApproved }: SignOffContext,
): Pick<SignOff, 'notes' | 'links'> {
  const { subject, basis, askedAgain } = approval;
  const showsRequestedText = digest === basis.digest || version === basis.version;
  const requestedVersion = showsRequestedText ? undefined : basis.version;
  const fromVersion = lastApproved ?? requestedVersion ?? askedAgain?.fromVersion;
  const url = changesUrl(subject, fromVersion, version);
  return {
    notes: requestedVersion === undefined ? [] : [[`The approval was requested for version ${requestedVersion}.`]],
    links: url === undefined ? [] : [{ label: `See changes since version ${fromVersion}`, url }],
  };
}

function closedVerdict(compared: PageComparison<ClosedApproval>, context: SignOffContext): Verdict {
  const { approval, version } = compared;
  const closed = decidingStateOf(approval, context.at);
  const badge = { tone: CLOSED_STATES[closed.state].tone, headline: closedHeadingOf(closed) };
  const unapproved = {
    ...badge,
    notes: [[notApproved(version, context)]],
    links: linksTo(approval, context.lastApproved, version),
    action: 'request',
  } as const;
  switch (closed.state) {
    case 'approved':
    case 'changed':
    case 'provisional':
      return shortfallOf(compared, closed, context) ?? approvedVerdict(compared, closed, context);
    case 'outdated':
      return { ...requestAgain(compared), ...badge, notes: [outdatedNote(compared, context)] };
    case 'lapsed':
      return { ...requestAgain(compared), ...badge, notes: [lapseNote(approval, context)] };
    case 'rejected':
      return { ...unapproved, headline: `${closingName(approval, 'sentence-start')} was rejected` };
    case 'expired':
      return unapproved;
    case 'cancelled':
      return { ...unapproved, layout: 'none' };
  }
}

/** For an approved approval that doesn't vouch for the text on screen. */
const requestAgain = ({ approval, version }: PageComparison): Omit<Verdict, 'headline'> => ({
  tone: 'warning',
  layout: 'none',
  links: linksTo(approval, closingVersionOf(approval), version),
  action: 'request',
});

/** The text on screen decides whether the page has changed, because the record can be behind it, or ahead. */
function shortfallOf(
  compared: PageComparison<ClosedApproval>,
  closed: ClosedState,
  context: SignOffContext,
): Verdict | undefined {
  const { approval, version } = compared;
  if (!isSameText(compared)) {
    const state = closed.state === 'provisional' ? 'provisional' : 'changed';
    return {
      ...requestAgain(compared),
      ...stillCounting(approval, editNote(compared, `You’re reading version ${version}.`, context)),
      headline: closedHeadingOf({ ...closed, state }),
    };
  }
  if (!hasEarlierDecisions(approval)) return undefined;
  return {
    ...requestAgain(compared),
    ...stillCounting(approval, ['The page changed during the approval, so not everyone decided on this text.']),
    headline: 'Changed during the approval',
    layout: 'table',
    links: linksTo(approval, versionWith(approval, approval.basis), version),
  };
}

const lapseNote = (approval: ClosedApproval, context: SignOffContext): SignOffText => [
  ...approvedBy(approval, context),
  ...(approval.validUntil === undefined ? [] : [' The approval was valid until ', { day: approval.validUntil }, '.']),
];

const outdatedNote = (compared: PageComparison<ClosedApproval>, context: SignOffContext): SignOffText =>
  isSameText(compared)
    ? [...approvedBy(compared.approval, context), ` But ${outdatedCause(compared.approval, context)}.`]
    : editNote(compared, notApproved(compared.version, context), context);

/** For a page that no longer has the approved text. If its version is the same, only a file can differ. */
function editNote(
  { approval, version }: PageComparison<ClosedApproval>,
  difference: string,
  context: SignOffContext,
): SignOffText {
  const change = version === closingVersionOf(approval) ? 'A file on this page has changed.' : difference;
  return [`${change} `, ...approvedBy(approval, context)];
}

/** Adds to a note about a change that the approval counts all the same. One that isn't final doesn't count yet. */
const stillCounting = (approval: ClosedApproval, note: SignOffText): Pick<SignOff, 'notes' | 'validUntil'> =>
  approval.settled
    ? { notes: [[...note, ' The approval still counts.']], validUntil: approval.validUntil }
    : { notes: [note] };

function approvedVerdict(
  { approval, version }: PageComparison<ClosedApproval>,
  closed: ClosedState,
  context: SignOffContext,
): Verdict {
  const { validUntil } = approval;
  const { state, by, finalAt } = closed;
  const approvedVersion = closingVersionOf(approval) ?? version;
  const notes = version === approvedVersion ? [] : [[`You’re reading version ${version}, which has the same text.`]];
  if (state !== 'provisional')
    return { tone: 'good', headline: finalHeadline(approval, version, context), validUntil, notes };
  // The sweep takes a few minutes to make it final.
  if (finalAt === undefined) return { tone: 'waiting', headline: closedHeadingOf(closed), notes };
  return {
    tone: 'waiting',
    headline: `${PASSED_LABELS[by]}, final at ${clockTime(finalAt, context.timeZone)}`,
    notes: [[`Until then, the last decision on version ${approvedVersion} can be undone.`], ...notes],
  };
}

/** An export has no `viewer`, and can be passed on to anyone. */
function finalHeadline(approval: Approval, version: number, { hidesPeople, viewer }: SignOffContext): string {
  if (!approval.byRule) return passedHeadline(approval, 'is', version);
  return hidesPeople || viewer === undefined ? BY_RULE : withoutNames(byRuleText(approval));
}

/** `shownVersion` has the approved text, and stands in for an approved version whose number is unknown. */
export function passedHeadline(approval: Approval, verb: 'is' | 'was', shownVersion: number): string {
  const version = closingVersionOf(approval) ?? shownVersion;
  if (approval.byRule) return `Version ${version} ${verb} approved by rule`;
  return isPassedByVote(approval) ? `Vote closed on version ${version}` : `Version ${version} ${verb} approved`;
}

const outdatedCause = (approval: Approval, { hidesPeople }: SignOffContext): string =>
  (hidesPeople ? undefined : missingText(approval)) ?? 'the page has changed';

const notApproved = (version: number, { hasOthers }: SignOffContext): string =>
  `You’re reading version ${version}, which ${hasOthers ? 'this request doesn’t approve' : 'isn’t approved'}.`;

/** "Ben Castle and Cleo Dale approved version 7 on Nov 3, 2026." It names only people who approved that text. */
export function approvedBy(approval: ClosedApproval, { hidesPeople }: SignOffContext): SignOffText {
  const people = decidersOf(approval, ['approve']).map((person) => ({ person }));
  const when = [{ day: approval.closedAt }, '.'];
  if (isPassedByVote(approval)) return [`The vote on ${closingName(approval)} closed on `, ...when];
  if (approval.byRule) return [`${closingName(approval, 'sentence-start')} was approved by rule on `, ...when];
  if (hidesPeople || people.length === 0 || people.length > MAX_NAMES)
    return [`${closingName(approval, 'sentence-start')} was approved on `, ...when];
  return [...listParts(people), ` approved ${closingName(approval)} on `, ...when];
}

/** "version 7", or "a version of this page" if its number is unknown. */
export function closingName(approval: Approval, position?: 'sentence-start'): string {
  const version = closingVersionOf(approval);
  const name = version === undefined ? 'a version of this page' : `version ${version}`;
  return position === 'sentence-start' ? name.replace(/^./, (letter) => letter.toUpperCase()) : name;
}

function linksTo({ subject }: Approval, earlier: number | undefined, version: number): SignOff['links'] {
  const url = changesUrl(subject, earlier, version);
  if (earlier === undefined || url === undefined) return [];
  return [
    { label: `Read version ${earlier}`, url: versionUrl(subject, earlier) },
    { label: 'See changes', url },
  ];
}
