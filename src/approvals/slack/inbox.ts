import type { Button } from '@slack/types';
import { filesText } from '../../base/shared/attachments/shown-files';
import type { AccountId } from '../../base/shared/brand';
import { unlessTransient } from '../../base/shared/errors';
import { stepFact } from '../../base/shared/steps/step-names';
import { oneLine } from '../../clients/mail/text';
import { slackDate } from '../../messaging/blocks/elements';
import { clip } from '../../messaging/blocks/limits';
import { partToken } from '../../messaging/bridge/engine';
import { canDecideInSlack } from '../../messaging/core/delivery';
import type { InboxEntries, OpenTask, OwnRequest, Sentence } from '../../messaging/core/inbox';
import { changePhrases } from '../../messaging/templates/changes';
import { phrase, toSentence } from '../../messaging/templates/phrase';
import { datedNoteLabel } from '../../messaging/templates/review';
import { splitAtPeople } from '../../site/subjects/core/person-token';
import { unknownAccessOrOutageText, unknownAccessText, type View } from '../../site/subjects/core/view';
import { seenInRequest } from '../core/content/seen';
import { stepOverdueSince } from '../core/deadlines/overdue';
import { canRemindIn, questionsOwedBy } from '../core/deadlines/reminding';
import { isDirect } from '../core/direct';
import { editMarkOf } from '../core/editors/vouching';
import type { Approval, OpenStep, ReturnedStep } from '../core/model';
import { answerOffer, reminderOffer, requestAgainOffer } from '../core/offers/offers';
import { hasLostSeat, hasOutsideSeat } from '../core/steps/outsiders';
import { principalsOf } from '../core/steps/seat';
import { isPortalRequest } from '../core/steps/stand-in';
import { isUndecided } from '../core/steps/steps';
import { type WaitState, waitStateOf } from '../core/turns/wait-state';
import { keepsEarlier } from '../core/verdict/follow-up';
import { pauseText } from '../core/words';
import { type ApprovalCard, fieldTexts, pageFactsOf } from '../notify/card';
import { approvalView } from '../notify/hidden';
import {
  type ApprovalInbox,
  cardOfTask,
  dueOf,
  holdUpOfTask,
  inPlaceOf,
  turnLines,
  type WaitingApproval,
  waitingSince,
  waitingView,
} from '../notify/inbox';
import { excerptOf } from '../notify/messages/excerpt';
import { namesFor } from '../notify/messages/message';
import { passedStepNotes } from '../notify/messages/passed-steps';
import { WHERE_OUTSIDERS_DECIDE } from '../notify/slack/answers';
import { button, messageButtons, openButton, readButtons, remindButton, restartButton } from '../notify/slack/buttons';
import { blockIdOf, listBlockId } from '../notify/slack/seen';
import { type SlackContentPolicy, slackTaskView, slackView, type ViewForSlack } from '../notify/slack/view';
import { answerNotes, type NoteOptions } from '../notify/words/answer-notes';
import { dueDateOf } from '../notify/words/due';
import { sectionsToVouchFor, withVersion } from '../notify/words/sections';
import { hasOnlyApprover, progressText } from '../notify/words/status';
import { HOLD_UP_LABELS, namedCauseOf } from '../notify/words/wait-state';
import type { Outsiders } from '../process/outsiders';

/** An inbox is read at any time, so it shows no excerpt that is only trusted just after the start. */
const LONG_AFTER_START = Number.POSITIVE_INFINITY;

const noun = { one: 'approval', many: 'approvals' };

/**
 * A person's approvals for App Home, `/baton list` and the digest. The caller checks their access to each subject, and
 * then renders the entry with `shownWith`, or with `shownOutside` for an outsider. An entry with `needsAccess` is left
 * out for a reader without access.
 */
export function inboxItems(
  { waiting, started }: ApprovalInbox,
  account: AccountId,
  outsiders: Pick<Outsiders, 'fetchAccess'>,
  policy: SlackContentPolicy,
): InboxEntries {
  // A request that waits for its requester is already listed as a task, so don't list it twice.
  const tasked = new Set(waiting.flatMap(({ type, approval }) => (type === 'decide' ? [] : [approval.id])));
  const isListedAsTask = (approval: Approval): boolean =>
    tasked.has(approval.id) && approval.status === 'pending' && waitStateOf(approval).task !== 'decide';
  return {
    tasks: waiting.map((task) => ({
      subject: task.approval.subject,
      needsAccess: task.type !== 'decide' && isPortalRequest(task.approval) && task.approval.requester === account,
      principals: task.type === 'decide' ? principalsOf(task.approval, task.index, account) : undefined,
      shownWith: (access) => ({
        ...toTask(slackTaskView(waitingView(task, access), policy), account),
        click: task.click,
      }),
      async shownOutside() {
        if (task.type !== 'decide' || !hasOutsideSeat(task.approval, account, task.index)) return undefined;
        if (hasLostSeat(task.approval, account)) return undefined;
        const access = await unlessTransient(outsiders.fetchAccess(task.approval, account));
        return access === 'outside' ? toOutsiderTask(task, account, policy) : undefined;
      },
    })),
    requests: started
      .filter((approval) => !isListedAsTask(approval))
      .map((approval) => ({
        subject: approval.subject,
        needsAccess: isPortalRequest(approval),
        shownWith: (access) => toRequest(slackView(approvalView(approval, access), policy)),
      })),
  };
}

function toOutsiderTask(waiting: WaitingApproval, account: AccountId, policy: SlackContentPolicy): OpenTask {
  const lines = [() => WHERE_OUTSIDERS_DECIDE, ...answerLines(waiting, account, { isOutside: true, omitsDate: true })];
  return {
    ...toTask(slackTaskView(waitingView(waiting, 'no'), policy), account),
    subject: waiting.approval.subject,
    instruction: inOneLine(lines),
    lines,
    buttons: () => [],
  };
}

function answerLines(waiting: WaitingApproval, account: AccountId, options: NoteOptions): readonly Sentence[] {
  if (waiting.type !== 'decide') return [];
  return answerNotes(waiting.approval, waiting, account, options).map((note) => toSentence(note, slackDate));
}

const inOneLine = (lines: readonly Sentence[]): Sentence | undefined =>
  lines.length === 0 ? undefined : (nameOf, quote) => lines.map((line) => line(nameOf, quote)).join(' ');

/** The inbox entry for something that the person has to do. */
export function toTask(waiting: ViewForSlack<WaitingApproval>, account: AccountId): OpenTask {
  const { approval, step } = waiting;
  const { subject, requester } = approval;
  const instructions = instructionsOf(waiting, account);
  const pause = pauseText(approval);
  const card = cardOfTask(waiting, account);
  const attachments = card?.attachments;
  const sections = isVouching(waiting)
    ? sectionsToVouchFor(approval, account)
    : withVersion(card?.sections ?? [], card?.change);
  const excerpt = card?.offers.decide ? excerptOf(approval, LONG_AFTER_START, {}, card) : '';
  const isHidden = waiting.access !== 'yes';
  const lines = [
    ...instructions,
    ...answerLines(waiting, account, { isHidden }),
    ...(card ? cardLines(approval, card) : []),
    ...(pause === undefined ? [] : [() => pause]),
  ];
  return {
    noun,
    subject,
    title: titleOf(approval, card),
    requester,
    progress: [
      ...(waiting.type === 'follow-up' ? [] : [...pageFactsOf(card ?? {}), ...progressFacts(approval, waiting.step)]),
      ...holdUpFacts(waiting),
    ].join(' · '),
    since: waitingSince(waiting),
    dueAt: dueOf(waiting),
    dueOn: dueDateOf(approval, dueOf(waiting)),
    isOverdue: stepOverdueSince(step) !== undefined,
    inPlaceOf: inPlaceOf(waiting, account),
    holdsUp: waiting.type !== 'decide',
    isPaused: pause !== undefined,
    instruction: inOneLine([
      ...instructions.slice(0, 1),
      ...(waiting.type === 'follow-up' && waiting.advice ? [toSentence(waiting.advice, slackDate)] : []),
      ...answerLines(waiting, account, { isHidden, omitsDate: true }),
    ]),
    lines: [
      ...changePhrases(sections).map((change) => toSentence(change, slackDate)),
      ...lines,
      ...toSentences(attachments ? [filesText(attachments)] : []),
    ],
    addresses: card?.addresses,
    // Replaces `lines` on surfaces that can format changes, excerpts, and links to files.
    styled:
      sections.length > 0 || excerpt !== '' || attachments ? { sections, excerpt, attachments, lines } : undefined,
    blockId: blockIdOfTask(waiting),
    // The Read button shares a row with the others, to stay within App Home's limit on blocks.
    buttons(behavior, timeZone) {
      if (!card?.offers.decide || waiting.type !== 'decide')
        return [...(canDecideInSlack(behavior) ? followUpButtons(waiting, account) : []), openButton(subject)];
      return [
        ...readButtons(subject, waiting.token, card.offers, behavior),
        ...messageButtons(subject, waiting.token, { ...card.offers, timeZone }, behavior),
      ];
    },
  };
}

function instructionsOf(waiting: View<WaitingApproval>, account: AccountId): readonly Sentence[] {
  const { type, access, approval } = waiting;
  // Baton can't tell who may open a subject that is hidden from it.
  if (access === 'no' && approval.unreadable === undefined)
    return [...turnLines(waiting), askForAccess(waiting, account)];
  if (type !== 'decide' || access !== 'unknown') return turnLines(waiting);
  return [() => (waiting.isHidden ? unknownAccessText(approval.subject) : unknownAccessOrOutageText(approval.subject))];
}

/** An approver is sent to the requester, as in their message. The requester and anyone else are sent to an admin. */
const askForAccess =
  ({ type, approval }: View<WaitingApproval>, account: AccountId): Sentence =>
  (nameOf) =>
    type === 'decide' && account !== approval.requester
      ? `Ask ${nameOf(approval.requester)} for access, or an admin to choose someone else.`
      : 'Ask an admin for access, or to choose someone else.';

function blockIdOfTask(waiting: WaitingApproval): string | undefined {
  if (waiting.type === 'decide') return blockIdOf(waiting.token, seenInRequest(waiting.approval));
  if (waiting.type !== 'follow-up' || waiting.token === undefined) return undefined;
  return listBlockId(waiting.token, isVouching(waiting) ? editMarkOf(waiting.approval) : undefined);
}

const isVouching = (waiting: WaitingApproval): boolean => waiting.type === 'follow-up' && waiting.action === 'vouch';

/** A task's own due date says if it is overdue. */
function holdUpFacts(waiting: View<WaitingApproval>): readonly string[] {
  const holdUp = holdUpOfTask(waiting);
  return holdUp === undefined || holdUp === 'overdue' ? [] : [HOLD_UP_LABELS[holdUp]];
}

/** These act like the buttons of the turn's notice. */
function followUpButtons(waiting: View<WaitingApproval>, account: AccountId): Button[] {
  if (waiting.type !== 'follow-up' || waiting.token === undefined) return [];
  const { approval, action, token } = waiting;
  if (action === 'answer') {
    const [question] = questionsOwedBy(approval, account);
    return answerOffer(approval, account, question) ? [button('answer-question', token)] : [];
  }
  const offer = action === 'restart' || action === 'vouch' ? requestAgainOffer(approval, account) : undefined;
  return offer ? [restartButton(approval.subject, token, { ...offer, endsEarlier: keepsEarlier(approval) })] : [];
}

function cardLines(approval: Approval, card: ApprovalCard): readonly Sentence[] {
  const { formerHolder, note, remarks } = card;
  const notes = note === undefined || isNoteTitle(approval, card) ? [] : [{ label: datedNoteLabel(card), value: note }];
  const phrases = [
    ...(card.included ?? []),
    ...(formerHolder === undefined ? [] : [phrase`You decide in place of ${{ person: formerHolder }}.`]),
    // A list has little room, so it names the passed steps only as the background of remarks.
    ...(remarks.length === 0 ? [] : passedStepNotes(approval)),
    ...[...notes, ...remarks].map(({ label, value }) =>
      value === undefined ? label : phrase`${label}: ${clip(oneLine(value), REMARK_CHARS)}`,
    ),
  ];
  return [
    ...phrases.map((each) => toSentence(each, slackDate)),
    // All fields share one line, because a list has little room.
    ...toSentences([fieldTexts(card).join(' · ')]),
  ];
}

const toSentences = (lines: readonly string[]): readonly Sentence[] =>
  lines.filter((line) => line !== '').map((line) => toSentence(splitAtPeople(line), slackDate));

/** The inbox entry for a person's own request. It shows the first step that has Remind, or else the first that waits. */
export function toRequest(approval: ViewForSlack<Approval>): OwnRequest {
  const { id, subject, steps, requester } = approval;
  const waitingSteps = steps.flatMap((step, index) => {
    if (step.status !== 'open' || !step.approvers.some(isUndecided)) return [];
    const remind = approval.access === 'yes' ? reminderOffer(approval, { id: requester }, { step: index }) : undefined;
    return [{ step, index, remind }];
  });
  const shown =
    waitingSteps.find(({ remind }) => remind) ??
    waitingSteps.find(({ index }) => canRemindIn(approval, index, requester));
  const wait = approval.status === 'pending' ? waitStateOf(approval) : undefined;
  const state = wait === undefined || wait.holdUp === 'waiting' ? [] : [HOLD_UP_LABELS[wait.holdUp]];
  return {
    noun,
    subject,
    title: titleOf(approval, { note: approval.note?.comment }),
    progress: [...(shown ? progressFacts(approval, shown.step) : []), ...state].join(' · '),
    waitingFor: wait && waitingForSentence(approval, wait),
    isPaused: approval.subjectClosedAt !== undefined,
    waitsForOthers: wait !== undefined && waitsForOthers(wait, approval.requester),
    buttons: (behavior) => [
      ...(shown?.remind && canDecideInSlack(behavior)
        ? [remindButton(subject, partToken(id, shown.index), shown.remind)]
        : []),
      openButton(subject),
    ],
  };
}

/** A reader without access doesn't learn who is asked. */
function waitingForSentence(approval: View<Approval>, wait: WaitState): Sentence | undefined {
  if (approval.access !== 'yes' || wait.people.length === 0) return undefined;
  const cause = namedCauseOf(approval, wait);
  const waitingFor = phrase`Waiting for ${namesFor(approval.requester, wait.people)}`;
  return toSentence(cause === undefined ? waitingFor : phrase`${cause}. ${waitingFor}`, slackDate);
}

const NOTE_CHARS = 70;
const REMARK_CHARS = 200;

type CardNote = Pick<ApprovalCard, 'note' | 'noteLabel'>;

/** Direct requests all have the same name, so their notes tell them apart, unless a note is about earlier content. */
const isNoteTitle = ({ definition }: Approval, { noteLabel }: CardNote): boolean =>
  isDirect(definition) && noteLabel === undefined;

function titleOf(approval: Approval, card: CardNote | undefined): string {
  if (!isDirect(approval.definition)) return approval.definition.name;
  return card?.note !== undefined && isNoteTitle(approval, card) ? `“${clip(oneLine(card.note), NOTE_CHARS)}”` : '';
}

/** An only step needs no name, and an only approver no count. */
const progressFacts = ({ steps }: Approval, step: OpenStep | ReturnedStep): readonly string[] => [
  ...(steps.length === 1 ? [] : [stepFact(step.name)]),
  ...(hasOnlyApprover(step) ? [] : [progressText(step)]),
];

/** Each approver has their own decision to make. Any other turn is done by one of its people. */
const waitsForOthers = ({ task, people }: WaitState, requester: AccountId): boolean =>
  people.some((person) => person !== requester) && (task === 'decide' || !people.includes(requester));
