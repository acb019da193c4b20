import type { AccountId, Instant, PersonId } from '../../base/shared/brand';
import { DEACTIVATED_REASON } from '../../base/shared/replacement-limits';
import { dateFormatterFor } from '../../base/time/dates';
import { type ReasonTexts, toNoticeView } from '../../features/history/view';
import type { Notification } from '../../messaging/core/model';
import type { AbsenceEnd } from '../../site/people/core/absence';
import { splitAtPeople } from '../../site/subjects/core/person-token';
import { isTrial } from '../core/approval';
import { isQuestionDropped, type Question } from '../core/commands/questions';
import { approvedVersionOf, changesUrl, versionWith } from '../core/content/page-versions';
import { overdueSince } from '../core/deadlines/overdue';
import { isDirect } from '../core/direct';
import { withShownReasons } from '../core/editors/editor-seats';
import { editMarkOf } from '../core/editors/vouching';
import type { AdminRole, Approval, Approver, ClosedStep, Decision, Step } from '../core/model';
import { decisionOffer, delegateOffer } from '../core/offers/offers';
import { isRequestAgainDue } from '../core/offers/restart-check';
import { extraApprovers, tally } from '../core/steps/quorum';
import type { Seat } from '../core/steps/seat';
import { uncoveredAbsenceOf } from '../core/steps/stand-in';
import { currentApprovers, isUndecided } from '../core/steps/steps';
import { countVotes } from '../core/steps/vote';
import { isRunning } from '../core/steps/waiting';
import { lacksRequester } from '../core/turns/requester-turns';
import { stuckCauseIn, waitStateOf } from '../core/turns/wait-state';
import { closedStateOf } from '../core/verdict/closed-state';
import { keepsEarlier, needsNewApproval } from '../core/verdict/follow-up';
import { foreseenInstead, type NotAsked, notAskedIn } from '../core/whom-to-ask/not-asked';
import { excludedText, pauseText, requesterGoneText, UNREADABLE } from '../core/words';
import { cardOf } from '../notify/card';
import { objectionNotes } from '../notify/messages/objection-notes';
import { type Remark, reasonsOf, remarksOf } from '../notify/remarks';
import { colleaguesAddresses } from '../notify/words/addresses';
import { missingNote } from '../notify/words/conditions';
import { dueDateOf } from '../notify/words/due';
import { byRuleText } from '../notify/words/rule';
import { basisText, closingReason, shownTally } from '../notify/words/status';
import { uncountedVotesText } from '../notify/words/vote-result';
import { missingPeopleText } from '../notify/words/wait-state';
import { toCardView, toRemarkViews } from './card-view';
import type { AllowedActionsView, ApprovalView, ApproverView, DecisionView, QuestionView, StepView } from './contract';
import { toStuckView } from './stuck-view';
import { toTurnsView } from './turn-view';
import {
  asksText,
  extraApproversText,
  ineligibleText,
  leftText,
  neverAskedText,
  quorumText,
  tieText,
  toAwayView,
} from './words';

/**
 * Turns a stored approval into what the panel and the byline show. `contract.ts` describes the members of the views.
 */

export type ApprovalContext = Omit<
  StepContext,
  'aboutOf' | 'absenceOf' | 'delegateOffer' | 'instead' | 'notAsked' | 'stuck' | 'subject'
> & {
  readonly may: AllowedActionsView;
  readonly viewer?: AccountId;
  /** The viewer's role, if it has been looked up. */
  readonly role?: AdminRole;
  readonly failedActions?: ApprovalView['failedActions'];
};

const standInOf = ({ ownerStandsIn, definition }: Approval): string | undefined => ownerStandsIn && definition.owner;

export function toApprovalView(approval: Approval, context: ApprovalContext): ApprovalView {
  const { viewer, may } = context;
  const seat = decidingSeatOf(approval, context);
  const card = cardOf(approval, { id: viewer, seat });
  const unreadable = approval.unreadable && UNREADABLE[approval.subject.kind];
  const stepContext = {
    ...context,
    due: approval.due,
    subject: approval.subject,
    stuck: unreadable ?? (lacksRequester(approval) ? requesterGoneText(approval.ownerStandsIn) : undefined),
    absenceOf: (id: PersonId, step: Step) => uncoveredAbsenceOf(approval, id, step),
    delegateOffer: (id: PersonId, seat: { step: number; holder: PersonId }) =>
      delegateOffer(approval, id, { ...seat, at: context.at }),
    aboutOf: (decision: Decision) => basisText(approval, decision),
  };
  return {
    id: approval.id,
    definitionId: approval.definition.id,
    definitionName: approval.definition.name,
    subjectTitle: approval.subject.title,
    isTrial: isTrial(approval) || undefined,
    isDirect: isDirect(approval.definition) || undefined,
    ...toCardView(approval, card),
    addresses: colleaguesAddresses(approval, { get: context.commentOf }),
    dueOn: approval.due && dateFormatterFor(approval.due.timeZone)(approval.due.at),
    state: approval.status,
    byRule: approval.byRule && splitAtPeople(byRuleText(approval)),
    ...toTurnsView(approval, viewer, context.role),
    ...restartView(approval, viewer),
    overdueSince: overdueSince(approval),
    missing: missingNote(approval),
    remarks: toRemarkViews(remarksFor(approval, seat, context)),
    replies: toReplyViews(approval, context),
    version: versionWith(approval, approval.basis),
    ...linksView(approval),
    isPage: approval.subject.kind === 'page' || undefined,
    requester: approval.requester,
    standIn: standInOf(approval),
    paused: pausedText(approval),
    automatic: approval.automatic === true,
    startedAt: approval.startedAt,
    ...closedView(approval, context.at),
    steps: (approval.byRule ? [] : approval.steps).map((step, index) => ({
      ...toStepView(withShownReasons(approval, step), index, {
        ...stepContext,
        notAsked: notAskedIn(approval, index, (id) => hasAsked(context.noticeOf(index, id))),
        instead: foreseenInstead(approval, index),
      }),
      ...toStuckView(approval, index, context),
      missing: missingPeopleIn(approval, step),
    })),
    questions: approval.questions?.map((question) => toQuestionView(approval, question, context.commentOf)),
    failedActions: context.failedActions,
    may,
  };
}

/** A listed person whom a step leaves out has a row too, which is suppressed for that reason once it is due. */
function hasAsked(request: Notification | undefined): boolean {
  if (request === undefined) return false;
  const { progress } = request;
  if (progress.status !== 'suppressed') return progress.status !== 'pending';
  return progress.reason !== 'no-longer-asked' && !progress.reason.startsWith('excluded-');
}

function toQuestionView(
  approval: Approval,
  question: Question,
  commentOf: (sequence: number) => string | undefined,
): QuestionView {
  const { sequence: id, by, at, isInternal, answer } = question;
  return {
    id,
    by,
    at,
    text: commentOf(id),
    isInternal,
    answer: answer && { by: answer.by, at: answer.at, text: commentOf(answer.sequence) },
    isDropped: isQuestionDropped(approval, question) || undefined,
  };
}

/** The seat in which the viewer can decide now, if any. */
function decidingSeatOf(approval: Approval, { viewer, may, at }: ApprovalContext): Seat | undefined {
  return viewer && may.decide && decisionOffer(approval, viewer, { at });
}

function pausedText(approval: Approval): string | undefined {
  return approval.status === 'pending' ? pauseText(approval) : undefined;
}

function missingPeopleIn(approval: Approval, step: Step): StepView['missing'] {
  if (approval.status !== 'pending' || !isRunning(step)) return undefined;
  const cause = lacksRequester(approval) ? waitStateOf(approval).cause : stuckCauseIn(approval, step);
  return cause && missingPeopleText(approval, cause);
}

const restartView = (
  approval: Approval,
  viewer?: PersonId,
): Pick<ApprovalView, 'editMark' | 'awaitsRestart' | 'keepsEarlier'> => ({
  editMark: editMarkOf(approval),
  awaitsRestart: (viewer ? isRequestAgainDue(approval, viewer) : needsNewApproval(approval)) || undefined,
  keepsEarlier: keepsEarlier(approval) || undefined,
});

/**
 * Everyone sees why the approval was restarted or cancelled, and who had objected before its outcome. Only a viewer who
 * can decide sees earlier comments.
 */
function remarksFor(
  approval: Approval,
  seat: Seat | undefined,
  { viewer, commentOf }: ApprovalContext,
): readonly Remark[] {
  if (!viewer || !seat)
    return [...reasonsOf(approval, viewer), ...objectionNotes(approval, viewer).map((label) => ({ label }))];
  const listsStep = (index: number) => approval.steps[index]?.status === 'open';
  return remarksOf(approval, seat, { id: viewer, comments: { get: commentOf }, listsStep });
}

function linksView(approval: Approval): Pick<ApprovalView, 'approvedVersion' | 'changesUrl'> {
  const { subject, basis, changed, askedAgain } = approval;
  const approved = approvedVersionOf(approval);
  if (approved !== undefined)
    return { approvedVersion: { version: approved.version, url: approved.url }, changesUrl: approved.changesUrl };
  if (approval.status === 'approved') return {};
  const from = versionWith(approval, changed === undefined ? { version: askedAgain?.fromVersion } : basis);
  return { changesUrl: changesUrl(subject, from, (changed ?? basis).version) };
}

const toReplyViews = ({ replies, steps }: Approval, { commentOf }: ApprovalContext): ApprovalView['replies'] =>
  replies?.flatMap(({ step, by, sequence }) => {
    const text = commentOf(sequence);
    return text === undefined || steps[step]?.status !== 'open' ? [] : [{ step, by, text }];
  });

type ClosedView = Pick<ApprovalView, 'closed' | 'closedAt' | 'validUntil' | 'archived'>;

function closedView(approval: Approval, at: Instant): ClosedView {
  if (approval.status === 'pending') return { archived: false };
  const { closedAt, validUntil, shelved } = approval;
  return { closed: closedStateOf(approval, at), closedAt, validUntil, archived: shelved?.as === 'archived' };
}

/** Extra data for the view that isn't stored in the approval's record. */
type StepContext = Pick<Approval, 'due' | 'subject'> & {
  readonly at: Instant;
  /** Describes the version of the content that was decided on, if the content has changed since. */
  aboutOf(decision: Decision): string | undefined;
  /** Advice to show if no step can go on, because of the subject or the requester. */
  readonly stuck?: string | undefined;
  absenceOf(id: PersonId, step: Step): AbsenceEnd | undefined;
  delegateOffer(id: PersonId, seat: { step: number; holder: PersonId }): ReturnType<typeof delegateOffer>;
  readonly notAsked: readonly NotAsked[];
  /** Set if the step hasn't opened, and will ask its `instead`. */
  readonly instead: readonly PersonId[] | undefined;
  /** The request that was sent to this person for this step. */
  noticeOf(step: number, id: PersonId): Notification | undefined;
  /** The comment on the decision with this sequence number. */
  commentOf(sequence: number): string | undefined;
  readonly words: ReasonTexts;
};

function toStepView(step: Step, index: number, context: StepContext): StepView {
  const { approved, needed } = shownTally(step);
  const vote = toVoteView(step, context);
  const closedBy = closingReason(step);
  // Extra approvers must approve in addition to the quorum, so they are counted separately.
  const extraCount = extraApprovers(step).length;
  const isAsked = ({ id }: Approver): boolean => !context.notAsked.some((each) => each.id === id && !each.mayBeAsked);
  const people = currentApprovers(step).filter(isAsked).length - extraCount;
  const quorum = { vote: step.vote !== undefined, ...(people === 0 ? {} : { people }) };
  return {
    name: step.name,
    together: step.together,
    state: step.status,
    isRetired: step.row?.isRetired,
    asks: people === 0 ? unlistedAsksText(step, context) : asksText(step.asks, people),
    quorum: quorumText(step.quorum, quorum) + extraApproversText(extraCount),
    approved,
    needed,
    needsAnyOne: needsAnyOne(step) || undefined,
    planned: plannedApproverOf(step),
    approvers: toApproverViews(step, index, context),
    excluded: neverAsked(step).map((person) => ({
      id: person.id,
      because: excludedText(person, context.subject.kind),
    })),
    vote,
    ...runningView(step, context.stuck),
    dueOn: step.status === 'open' ? dueDateOf(context, step.clock?.dueAt) : undefined,
    closedBy,
  };
}

/** For a step that lists no one who can be asked. */
function unlistedAsksText({ asks, instead }: Step, context: StepContext): string {
  return instead && context.instead ? `${asksText(instead, context.instead.length)} instead` : asksText(asks);
}

function toApproverViews(step: Step, index: number, context: StepContext): readonly ApproverView[] {
  const { instead = [] } = context;
  return [
    ...step.approvers
      .filter(({ id }) => !instead.includes(id))
      .map((approver) => toApproverView(approver, { step, index }, context)),
    ...instead.map((id): ApproverView => ({ id, delegates: [], isInstead: true })),
  ];
}

function needsAnyOne(step: Step): boolean {
  const { approved, needed } = tally(step);
  const areApproversEqual =
    ['any', 'number', 'percent'].includes(step.quorum.type) && extraApprovers(step).length === 0;
  const awaitsEditor = step.approvers.some((approver) => approver.isEditor && isUndecided(approver));
  return step.status === 'open' && areApproversEqual && !awaitsEditor && needed - approved === 1;
}

function plannedApproverOf({ status, asks, approvers }: Step): PersonId | undefined {
  if (status !== 'waiting' || approvers.length > 0 || asks.type !== 'user') return undefined;
  return asks.people.length === 1 ? asks.people[0] : undefined;
}

/** Excluded people who were never approvers. Former approvers stay in the approver list, with the reason they left. */
const neverAsked = ({ approvers, excluded }: Step): Step['excluded'] => {
  const approverIds = new Set(approvers.map(({ id }) => id));
  return excluded.filter(({ id }) => !approverIds.has(id));
};

function runningView(step: Step, stuck: string | undefined): Pick<StepView, 'openedAt' | 'dueAt' | 'deadlock'> {
  if (step.status === 'resolving' || step.status === 'returned') return { deadlock: stuck };
  if (step.status !== 'open') return {};
  return { openedAt: step.openedAt, dueAt: step.clock?.dueAt, deadlock: stuck };
}

export function toVoteView(step: Step, context?: Pick<StepContext, 'absenceOf'>): StepView['vote'] {
  const { vote, approvers } = step;
  if (vote === undefined) return undefined;
  const counts = countVotes(vote, approvers);
  const winner = 'closedAt' in step ? (step satisfies ClosedStep).winner : undefined;
  return {
    options: vote.options.map(({ name, rejects }, option) => ({
      name,
      votes: counts[option] ?? 0,
      won: option === winner,
      rejects,
    })),
    voters: currentApprovers(step).length,
    choice: vote.choice,
    moderator: vote.moderator,
    moderatorAway:
      vote.moderator && step.status === 'open' ? toAwayView(context?.absenceOf(vote.moderator, step)) : undefined,
    tie: tieText(vote.tie),
    uncounted: uncountedVotesText(step),
  };
}

function toApproverView(
  approver: Approver,
  { step, index }: { readonly step: Step; readonly index: number },
  context: StepContext,
): ApproverView {
  const { id, decision, delegates, added, onTop, called, removal } = approver;
  const request = context.noticeOf(index, id);
  const notAsked = context.notAsked.find((each) => each.id === id);
  const reason = notAsked && excludedText(notAsked, context.subject.kind);
  return {
    id,
    delegates: delegates
      .filter((each) => context.at < each.until && context.delegateOffer(each.id, { step: index, holder: id }))
      .map(({ id: who, until, timeZone }) => ({ id: who, until, timeZone })),
    away: step.status === 'open' && isUndecided(approver) ? toAwayView(context.absenceOf(id, step)) : undefined,
    decision: decision && toDecisionView(decision, step, context),
    notice: request && toNoticeView(request, context.words),
    left: approver.left && reason ? neverAskedText(reason) : noLongerAskedText(step, approver, context),
    notAsked: notAsked?.mayBeAsked ? undefined : reason,
    reserveReason: notAsked?.mayBeAsked ? reason : undefined,
    removal,
    added,
    onTop,
    isInstead: approver.isInstead,
    hasEdited: decision ? decision.asEditor : approver.isEditor,
    called,
    predecessor: called && predecessorOf(step, id),
  };
}

function predecessorOf({ approvers }: Step, person: PersonId): ApproverView['predecessor'] {
  const predecessor = approvers.findLast(({ left }) => left?.to === person);
  const hasLeft = predecessor?.successor?.to === person && predecessor.successor.reason === DEACTIVATED_REASON;
  return predecessor && { id: predecessor.id, hasLeft };
}

/** Why this person is no longer asked or cannot answer. */
function noLongerAskedText(
  { excluded }: Step,
  { id, left, decision, ineligible }: Approver,
  { subject }: StepContext,
): string | undefined {
  if (left !== undefined)
    return leftText(
      left,
      excluded.find((person) => person.id === id),
      subject.kind,
    );
  return decision === undefined && ineligible !== undefined ? ineligibleText(ineligible, subject.kind) : undefined;
}

function toDecisionView(decision: Decision, { vote }: Step, context: StepContext): DecisionView {
  const { kind, at, via, by, options, commented, sequence } = decision;
  const comment = commented ? context.commentOf(sequence) : undefined;
  const about = context.aboutOf(decision);
  return {
    kind,
    at,
    via,
    by,
    options: options?.flatMap((option) => vote?.options[option]?.name ?? []),
    comment,
    about,
  };
}
