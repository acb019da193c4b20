import type { Instant, PersonId } from '../../base/shared/brand';
import { plural } from '../../base/shared/format';
import { stepLabel } from '../../base/shared/steps/step-names';
import { NEVER } from '../../base/time/instant';
import { type Phrase, phrase } from '../../messaging/templates/phrase';
import type { Review } from '../../messaging/templates/review';
import { shortComment } from '../../messaging/templates/variables';
import { isWithheld } from '../../site/subjects/core/values/withheld';
import { currentContent } from '../core/approval';
import { internalQuestionsOf } from '../core/commands/questions';
import { approvedBaselineFor } from '../core/content/baselines';
import {
  type LateFile,
  lastToApproveWithoutNewestFile,
  lateFilesOf,
  mayStillBeAttached,
} from '../core/content/late-files';
import { excludesEditors } from '../core/editors/edit-state';
import { needsEveryEditor } from '../core/editors/editors';
import type { Approval, DecisionKind } from '../core/model';
import { currentDecisionsOf } from '../core/steps/decisions';
import {
  keyOfEarlierComment,
  type Objection,
  type RemarkRef,
  rejectionsIn,
  remarksBefore,
} from '../core/steps/remarks';
import type { Seat } from '../core/steps/seat';
import { isConsent } from '../core/steps/steps';
import { DECIDED } from '../core/words';
import { comparedParts } from './words/compared';
import { shortFileName } from './words/files';
import { isCancelledByRequestAgain, itemOf } from './words/status';

/**
 * Remarks are the lines in a request that tell an approver what happened before, such as "Ben Castle rejected" (the
 * `label`) with his comment (the `value`). Room is limited, so rejections come first, and old comments are only
 * counted.
 */

export type Remark = Review['remarks'][number] & {
  /** Undefined for the reader's own remark. */
  readonly by?: PersonId;
  /** Whether it is the reader's comment from the last round (or that of their seat), or the requester's reply. */
  readonly isOwnExchange?: boolean;
  /** Whether the request is the answer to these words, or they are that answer. See `withAnsweredWordsWhole`. */
  readonly isAnswered?: boolean;
  /** The label without its date, for pages, which format dates themselves. */
  readonly undated?: { readonly label: Phrase; readonly at: Instant };
};

export type RemarkReader = {
  /** Undefined for a channel. */
  readonly id?: PersonId;
  /** Comment texts, keyed by sequence number. Without them, nothing is quoted. */
  readonly comments?: Pick<ReadonlyMap<number, string>, 'get'>;
  readonly maxComments?: number;
  /** Later rejections, questions, and answers are left out, so that the retry of an email has the same text. */
  readonly asOf?: Instant;
  /** Whether the surface lists this step's decisions itself, so that its rejections need no remark. */
  readonly listsStep?: (index: number) => boolean;
};

/** This many fit into a Slack message beside the longest note and reason. */
const MAX_COMMENTS = 5;
/** Rejections leave room for two comments: the reader's own, and the reply to it. */
const RESERVED_FOR_OWN_EXCHANGE = 2;
const MIN_REASONS = 2;
/** A rejection without its reason is short, so twice as many rejections are named as comments fit. */
const NAMES_PER_COMMENT = 2;
/** A question needs room for its answer too. */
const COMMENTS_PER_QUESTION = 2;
/** The room for all quoted words in a Slack message, beside the longest note and the remarks' labels. */
const MAX_QUOTED_CHARS = 3_600;

/** What a colleague should know before deciding: rejections, a restart, earlier comments, and files that came late. */
export function remarksOf(approval: Approval, seat: Seat, reader: RemarkReader): readonly Remark[] {
  const rejections = rejectionRemarks(approval, seat.index, reader);
  const room = (reader.maxComments ?? MAX_COMMENTS) - rejections.filter(({ value }) => value !== undefined).length;
  return [
    ...rejections,
    ...restartRemarks(approval, reader.id),
    ...commentRemarks(approval, seat, { ...reader, maxComments: room }),
    ...unchangedRemarks(approval, seat),
    ...lateFileRemarks(approval, reader.id),
    ...unknownEditorRemarks(approval, seat),
  ];
}

/**
 * An approver checks a new request against the objections that it answers, so those and the requester's reply keep
 * their lines and their end. If they don't all fit, the later ones do, and the message marks the others as shortened.
 */
export function withAnsweredWordsWhole(remarks: readonly Remark[]): readonly Remark[] {
  return remarks.reduceRight((result, remark, position) => {
    if (!remark.isAnswered) return result;
    const withWhole = result.with(position, { ...remark, isWhole: true });
    return quotedCharsOf(withWhole) <= MAX_QUOTED_CHARS ? withWhole : result;
  }, remarks);
}

const quotedCharsOf = (remarks: readonly Remark[]): number =>
  remarks.reduce((sum, { value = '', isWhole }) => sum + (isWhole ? value : shortComment(value)).length, 0);

/** Who rejected this approval or the request before it, oldest first. The latest few have their reasons. */
export function rejectionRemarks(approval: Approval, index: number, reader: RemarkReader): readonly Remark[] {
  const { id, comments, maxComments = MAX_COMMENTS, asOf = NEVER, listsStep } = reader;
  const inThisApproval = rejectionsIn(approval)
    .filter(({ at, step, isOfPastRound }) => at <= asOf && (isOfPastRound || !listsStep?.(step)))
    .map((rejection) => ({
      ...attributed(rejection.by, id, wordsAfterName(approval, index, rejection)),
      value: comments?.get(rejection.sequence),
      isAnswered: rejection.isOfPastRound,
    }));
  const all = [...earlierRejectionRemarks(approval, reader), ...inThisApproval];

  const latest = all.slice(-maxComments * NAMES_PER_COMMENT);
  const maxReasons = Math.max(MIN_REASONS, maxComments - RESERVED_FOR_OWN_EXCHANGE);
  const quoted = latest.filter(({ value }) => value !== undefined).slice(-maxReasons);
  const shown = latest.map((remark) => (quoted.includes(remark) ? remark : withoutReason(remark)));

  // The approval stores some rejections of the earlier request, and only the number of the others.
  const unstoredCount = approval.status === 'pending' ? (approval.listing?.rejected?.others ?? 0) : 0;
  const omittedCount = all.length - latest.length + unstoredCount;
  if (omittedCount === 0) return shown;
  const count = plural(omittedCount, '# earlier rejection isn’t', '# earlier rejections aren’t');
  return [{ label: [`${count} shown here.`] }, ...shown];
}

const withoutReason = ({ label, value, ...remark }: Remark): Remark => ({
  ...remark,
  label: phrase`${label}.${value === undefined ? '' : ' The reason is in the history.'}`,
});

/** For a surface that lists the standing decisions itself, and may show no reasons. */
export const pastRejectionNotes = (approval: Approval, index: number, reader?: PersonId): readonly Phrase[] =>
  rejectionRemarks(approval, index, { id: reader, listsStep: () => true }).map(({ label }) => label);

/** The objections to earlier requests, oldest first. Only those of one request have a `sequence`. */
export function earlierObjectionsOf({ listing }: Approval): readonly EarlierObjection[] {
  const { before = [], decisions = [] } = listing?.rejected ?? {};
  return [...before, ...decisions].sort((one, other) => one.at - other.at);
}

type EarlierObjection = Omit<Objection, 'sequence'> & { readonly sequence?: number };

/** Is followed by what the person objected to. */
export function objectedText(kind: DecisionKind): string {
  if (kind === 'request-changes') return 'requested changes to';
  return kind === 'vote' ? 'voted against' : 'rejected';
}

/** "Ben Castle rejected version 3 on Mar 5". An outcome has `objectionNotes` instead. */
function earlierRejectionRemarks(approval: Approval, { id, comments }: RemarkReader): readonly Remark[] {
  if (approval.status !== 'pending') return [];
  return earlierObjectionsOf(approval).map(({ by, kind, at, sequence, version }) => {
    const what = version === undefined ? 'an earlier request' : `version ${version}`;
    const remark = attributed(by, id, [` ${objectedText(kind)} ${what}`]);
    return {
      ...remark,
      label: phrase`${remark.label} on ${{ at, slackFormat: '{date_short}' }}`,
      undated: { label: remark.label, at },
      value: sequence === undefined ? undefined : comments?.get(keyOfEarlierComment(sequence)),
      isAnswered: true,
    };
  });
}

/** The comments of earlier steps and rounds: the reader's own, and the latest. */
function commentRemarks(
  approval: Approval,
  { index, approver }: Seat,
  { id, comments, maxComments = MAX_COMMENTS }: RemarkReader,
): readonly Remark[] {
  const all = remarksBefore(approval, index).flatMap((comment) => {
    const { kind, step, sequence, by } = comment;
    const value = comments?.get(sequence);
    if (value === undefined) return [];
    const isOwnExchange = kind === 'reply' ? step === index : sequence === approver.earlier?.sequence;
    const isAnswered = isOwnExchange || comment.isPastObjection;
    return [{ ...attributed(by, id, wordsAfterName(approval, index, comment)), value, isOwnExchange, isAnswered }];
  });
  const excess = Math.max(0, all.length - maxComments);
  const omitted = all.filter(({ isOwnExchange }) => !isOwnExchange).slice(0, excess);
  if (omitted.length === 0) return all;

  const count = omitted.length === 1 ? '1 earlier comment is' : `${omitted.length} earlier comments are`;
  return [{ label: [`${count} in the approval’s history.`] }, ...all.filter((remark) => !omitted.includes(remark))];
}

/** Says so if the step was submitted again with the content to which changes had last been requested. */
function unchangedRemarks(approval: Approval, { step }: Seat): readonly Remark[] {
  const lastRequest = step.approvers
    .flatMap(({ earlier }) => (earlier?.kind === 'request-changes' ? [earlier] : []))
    .sort((one, other) => one.sequence - other.sequence)
    .at(-1);
  const isUnchanged = lastRequest?.basis === currentContent(approval).digest && approval.askedAgain === undefined;
  const parts = isUnchanged ? comparedParts(approval, approval.terms.changes) : undefined;
  return parts === undefined
    ? []
    : [{ label: [`When this was submitted again, nothing had changed in the ${parts}.`] }];
}

/** The latest questions of colleagues with their answers, so that no one asks twice. The panel has its own list. */
export function questionRemarks(approval: Approval, reader: RemarkReader): readonly Remark[] {
  const { id, comments, maxComments = MAX_COMMENTS, asOf = NEVER } = reader;
  const all = internalQuestionsOf(approval).filter(({ at, sequence }) => at <= asOf && comments?.get(sequence));
  const latest = all.slice(-Math.floor(maxComments / COMMENTS_PER_QUESTION));
  const shown = latest.flatMap((question) => {
    const { by, sequence, answer } = question;
    const asked = { ...attributed(by, id, [' asked']), value: comments?.get(sequence) };
    if (answer === undefined || answer.at > asOf) return [asked];
    return [asked, { ...attributed(answer.by, id, [' answered']), value: comments?.get(answer.sequence) }];
  });
  if (latest.length === all.length) return shown;
  const count = plural(all.length - latest.length, '# earlier question is', '# earlier questions are');
  return [{ label: [`${count} in the approval’s history.`] }, ...shown];
}

/** What follows the author's name, for a reader in the step with this index. */
function wordsAfterName(
  { steps }: Approval,
  index: number,
  { kind, at, step, isOfPastRound, isPastObjection }: RemarkRef,
): Phrase {
  if (kind === 'reply') return [];
  if (kind === 'reject' && isOfPastRound) return [' rejected before everyone was asked again'];
  if (kind === 'vote' && isPastObjection) return [' voted against it before everyone was asked again'];
  if (kind === undefined || isOfPastRound) return phrase`, ${{ at }}`;
  return step === index ? [` ${DECIDED[kind]}`] : [` ${DECIDED[kind]} in step ${stepLabel(steps[step]?.name ?? '')}`];
}

/** "Added after Ben Castle’s approval: quote-final.pdf", in this approval or in the one that it is compared with. */
function lateFileRemarks(approval: Approval, reader: PersonId | undefined): readonly Remark[] {
  const files = lateFilesFor(approval, reader);
  return [...Map.groupBy(files, ({ after }) => after)].map(([person, lateFiles]) => {
    const names = new Set(lateFiles.map(({ name }) => shortFileName(name)));
    const whose = person === reader ? 'your' : phrase`${{ person }}’s`;
    const by = person === reader ? undefined : person;
    if ([...names].some(isWithheld)) return { by, label: phrase`A file was added after ${whose} approval.` };
    return {
      by,
      label: phrase`Added after ${whose} approval`,
      value: [...names].join(', '),
      isWhole: true,
      isFact: true,
    };
  });
}

/** The files that were attached after a person (`after`) approved, and that this person hasn't approved since. */
function lateFilesFor(approval: Approval, reader: PersonId | undefined): readonly LateFile[] {
  const ofEarlierApproval = (reader && approvedBaselineFor(approval, reader)?.approved?.lateFiles) || [];
  const consents = currentDecisionsOf(approval, isConsent);
  // File IDs ascend, and `lastFile` is the newest one that existed at the time of the decision.
  const isApprovedSince = ({ after, id }: LateFile) =>
    consents.some(({ by, lastFile = 0 }) => by === after && lastFile >= id);
  return [
    ...ofEarlierApproval.filter((file) => mayStillBeAttached(approval, file) && !isApprovedSince(file)),
    ...lateFilesOf(approval),
  ];
}

/** An approval that has no use for its editors doesn't look for them all, so its list isn't cut. */
function unknownEditorRemarks(approval: Approval, { step }: Seat): readonly Remark[] {
  const { status, hasUnknownEditors, afterEdit } = approval;
  if (status !== 'pending' || !hasUnknownEditors || !(afterEdit || needsEveryEditor(approval))) return [];
  const advice = excludesEditors(step) ? ' If you edited it, leave approving it to someone else.' : '';
  return [{ label: [`Baton couldn’t list everyone who edited the ${itemOf(approval.subject)}.${advice}`] }];
}

/** For channels and outside readers, who get no file names. */
export function lateFileNotes(approval: Approval): readonly Phrase[] {
  const person = lastToApproveWithoutNewestFile(approval);
  return person === undefined ? [] : [phrase`A file was added after ${{ person }}’s approval.`];
}

/** Puts the person's name before the words, or "You" if they are the reader. */
const attributed = (person: PersonId, reader: PersonId | undefined, words: Phrase): Remark =>
  person === reader ? { label: phrase`You${words}` } : { by: person, label: phrase`${{ person }}${words}` };

function restartRemarks({ restart, status, afterEdit }: Approval, reader: PersonId | undefined): readonly Remark[] {
  if (restart === undefined || status !== 'pending') return [];
  const { by, reason } = restart;
  // The changes already say why an edited page is back.
  if (afterEdit !== undefined && reason === undefined) return [];
  const words = ` ${REQUESTED_AGAIN}${reason === undefined ? '.' : ''}`;
  return [{ ...attributed(by, reader, [words]), value: reason, isWhole: true }];
}

/** True after both Restart and Request again. The new approval doesn't know which of them started it. */
const REQUESTED_AGAIN = 'requested approval again';

/** For channels and outside readers, who get no remarks. */
export const restartNotes = ({ restart }: Approval): readonly Phrase[] =>
  restart === undefined ? [] : [['This request replaces an earlier one.']];

/** Why the approval was restarted or cancelled, for a reader who has nothing to decide. */
export function reasonsOf(approval: Approval, reader: PersonId | undefined): readonly Remark[] {
  if (approval.status === 'pending' || approval.cancellation === undefined) return restartRemarks(approval, reader);
  const { by, reason } = approval.cancellation;
  const verb = approval.cancelled === 'restarted' ? 'restarted' : 'cancelled';
  const words = isCancelledByRequestAgain(approval) ? REQUESTED_AGAIN : `${verb} this approval`;
  return [{ ...attributed(by, reader, [` ${words}`]), value: reason }];
}
