import { type AccountId, isExternal } from '../../../base/shared/brand';
import { ownTopicOf, type PlannedNotification } from '../../../messaging/core/model';
import type { ListEntry, ListFact } from '../../../messaging/core/notifier';
import { editedByPhrase } from '../../../messaging/templates/changes';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import { editorsAsReadBy } from '../../../site/subjects/core/comparison/change-section';
import type { Subject } from '../../../site/subjects/core/model';
import { hiddenSubject } from '../../../site/subjects/core/view';
import { isPassedByVote } from '../../core/approval';
import { openQuestionsOf } from '../../core/commands/questions';
import { approvedBaselineFor } from '../../core/content/baselines';
import { isDirect } from '../../core/direct';
import type { Approver, ClosedApproval, OpenStep, Step } from '../../core/model';
import { hasOutsideSeat } from '../../core/steps/outsiders';
import { readerSeat } from '../../core/steps/seat';
import { isPortalRequest } from '../../core/steps/stand-in';
import type { ApprovalTurn } from '../../core/turns/turn';
import { TURN_RULES } from '../../core/turns/turn-rules';
import { stuckStepText } from '../../core/words';
import type { Approval } from '../../schema/approval-schema';
import { VARIABLES } from '../default-texts/parts';
import { approvalView } from '../hidden';
import { isNews } from '../keys';
import { unansweredAtDeadlineNotes } from '../messages/open-questions';
import { approvalResult } from '../messages/outcome';
import { isPersonalFor, reminderSenderOf } from '../messages/request';
import { newsFacts } from '../news/message';
import { obsoleteNewsReason } from '../news/plan';
import { adviceOfNotice } from '../notice-message';
import { turnPassedBy } from '../notices';
import type { ViewForSlack } from '../slack/view';
import { answerNotes } from '../words/answer-notes';
import { changeFor, SINCE_ASKED } from '../words/changed';
import { comparedParts } from '../words/compared';
import { dueDateOf } from '../words/due';
import { howToReplace, passedOnReason } from '../words/passed-on';
import { NOT_RENEWED, notRenewedText, renewedApprovalOf } from '../words/renewal';
import { namedEditorsOf } from '../words/sections';
import { isLastCall } from './reminder-rounds';

/**
 * The line that a request, reminder, or notice gets in a list, the one message that replaces many. Undefined if it has
 * to be sent on its own, or no longer waits for its reader. A line quotes no content, so `approval` is a `listView`.
 */
export function listEntryIn(approval: ViewForSlack<Approval>, planned: PlannedNotification): ListEntry | undefined {
  const { kind, recipient: reader } = planned;
  if (reader === undefined || isExternal(reader) || hasOutsideSeat(approval, reader, planned.step)) return undefined;
  if (kind === 'notice') return noticeEntryIn(approval, planned, reader);
  return requestEntryIn(approval, planned, reader);
}

function requestEntryIn(
  approval: ViewForSlack<Approval>,
  planned: PlannedNotification,
  reader: AccountId,
): ListEntry | undefined {
  const { kind } = planned;
  const step = approval.steps[planned.step];
  const seat = readerSeat(approval, reader, planned.step);
  // If the step approves itself at its deadline, the approver must get the whole request, and not just a line.
  const mayJoin = kind === 'reminder' || (kind === 'request' && step?.deadline?.onExpiry !== 'approve');
  if (!mayJoin || isLastCall(step, planned)) return undefined;
  if (step?.status !== 'open' || !seat.ok || approval.outdatedAt !== undefined) return undefined;

  const sinceAsked = changeFor(approval, seat.value, reader)?.isSinceAsked ? [CHANGED_SINCE_ASKED] : [];
  const renewed = renewedApprovalOf(approval, reader);
  // A renewal is only called unchanged if everything could be compared. `notes` names what couldn't.
  const isSame = renewed?.compared?.isUnchanged && renewed.compared.notes.length === 0;
  return {
    reader,
    kind,
    subject: approval.subject,
    purpose: isDirect(approval.definition) ? undefined : approval.definition.name,
    facts: [
      ...sinceAsked,
      ...(renewed ? [validityFact(renewed)] : []),
      ...reminderFacts(step, planned),
      ...toFacts(...answerNotes(approval, seat.value, reader, { omitsDate: true })),
    ],
    isChanged: renewed?.isChanged,
    isVote: renewed && approvedBaselineFor(approval, reader)?.approved?.isVote,
    sameParts: isSame ? samePartsFor(approval, reader) : undefined,
    ...dueIn(approval, step),
    ...originOf(approval, seat.value.approver, planned),
  };
}

/** `forAll` is shown once above the list instead, if every line has the same `text`. */
const CHANGED_SINCE_ASKED: ListFact = { text: [SINCE_ASKED], forAll: ['They all changed since you were asked'] };

const validityFact = ({ validUntil: at, hasEnded }: NonNullable<ReturnType<typeof renewedApprovalOf>>): ListFact =>
  hasEnded
    ? { text: ['No longer valid'], forAll: ['The last approvals are no longer valid'] }
    : { text: phrase`Valid until ${{ at }}`, forAll: phrase`The current approvals are valid until ${{ at }}` };

function reminderFacts(step: Step, planned: PlannedNotification): readonly ListFact[] {
  const person = reminderSenderOf(step, planned);
  const options = planned.kind === 'reminder' ? step.vote?.options.map(({ name }) => name) : undefined;
  return toFacts(
    person ? phrase`Reminder from ${{ person }}` : [],
    options ? phrase`${VARIABLES.options.toPhrase(options)}?` : [],
  );
}

/** The parts that were compared with the last approval, such as "text". */
function samePartsFor(approval: Approval, reader: AccountId): string | undefined {
  const earlierPolicy = approvedBaselineFor(approval, reader)?.approved?.policy;
  return earlierPolicy && comparedParts(approval, earlierPolicy);
}

const toFacts = (...texts: readonly Phrase[]): readonly ListFact[] =>
  texts.filter((text) => text.length > 0).map((text) => ({ text }));

type NoticeLine = Pick<ListEntry, 'topic' | 'isVote' | 'purpose' | 'facts' | 'dueAt' | 'dueOn'> & {
  readonly unnamed?: Subject;
};

function noticeEntryIn(
  approval: ViewForSlack<Approval>,
  planned: PlannedNotification,
  reader: AccountId,
): ListEntry | undefined {
  // This requester may have only the portal. A single notice is then dropped, but a list would still be sent.
  if (isPortalRequest(approval) && reader === approval.requester) return undefined;
  const turn = turnPassedBy(approval, planned);
  const meantFor = turn?.passed ? toFacts(phrase`Meant for ${{ person: turn.passed.from }}`) : [];
  const line = planned.isHandover ? handoverLine(approval, turn) : topicLine(approval, planned, reader);
  if (line === undefined) return undefined;
  const factsWith = (advice: readonly Phrase[]): readonly ListFact[] => [
    ...(line.facts ?? []),
    ...meantFor,
    ...toFacts(...advice, ...(turn ? howToReplace(turn) : []).map((text) => [text])),
  ];
  const facts = factsWith(adviceOfNotice({ approval, row: { ...planned, hidden: undefined } }));
  const unnamed = line.unnamed && {
    subject: line.unnamed,
    facts: factsWith(
      adviceOfNotice({ approval: approvalView(approval, 'unknown'), row: { ...planned, hidden: true } }),
    ),
  };
  return { ...line, facts, unnamed, reader, kind: 'notice', subject: approval.subject };
}

const handoverLine = (approval: Approval, turn: ApprovalTurn | undefined): NoticeLine | undefined =>
  turn && {
    topic: 'handover',
    unnamed: approval.unreadable ? unnamedSubjectOf(approval) : hiddenSubject(approval.subject, 'unknown'),
    facts: toFacts([TURN_RULES[turn.task].summary], [`Passed to you because ${passedOnReason(approval, turn)}`]),
  };

function topicLine(approval: Approval, planned: PlannedNotification, reader: AccountId): NoticeLine | undefined {
  if (isNews(planned)) return newsLine(approval, planned);
  const topic = ownTopicOf(planned);
  if (approval.status === 'pending') return stepLine(approval, approval.steps[planned.step], topic);
  return validityLine(approval, topic) ?? editLine(approval, topic, reader);
}

function newsLine(approval: Approval, planned: PlannedNotification): NoticeLine | undefined {
  if (obsoleteNewsReason(approval, planned) !== undefined) return undefined;
  return {
    topic: 'news',
    isVote: isPassedByVote(approval) || undefined,
    purpose: approval.definition.name,
    facts: toFacts(...newsFacts(approval)),
  };
}

function stepLine(approval: Approval, step: Step | undefined, topic: string | undefined): NoticeLine | undefined {
  if (step?.status !== 'open') return undefined;
  // The list of overdue notices is the one without a topic. It blames the approvers, so it can't tell of a question.
  if (topic === 'overdue') return openQuestionsOf(approval).length === 0 ? dueIn(approval, step) : undefined;
  if (topic !== 'deadlock' || step.deadlock === undefined) return undefined;
  return { topic, facts: toFacts([stuckStepText(approval, step, step.deadlock.reason)]) };
}

const RENEWAL_STARTED: ListFact = {
  text: ['Its renewal had started'],
  forAll: ['Their renewals had started, but weren’t approved by then'],
};

function validityLine(
  { validUntil: at, notRenewed, shelved, listing }: ClosedApproval,
  topic: string | undefined,
): NoticeLine | undefined {
  if (at === undefined || shelved !== undefined) return undefined;
  if (topic === 'lapsed')
    return {
      topic,
      facts: [
        { text: phrase`Was valid until ${{ at }}`, forAll: phrase`They were valid until ${{ at }}` },
        ...(listing?.replacedBy === undefined ? [] : [RENEWAL_STARTED]),
      ],
    };
  if (topic !== 'renewing' || notRenewed === undefined) return undefined;
  return { topic, facts: toFacts(phrase`Valid until ${{ at }}`, [`Not renewed because ${NOT_RENEWED[notRenewed]}`]) };
}

function editLine(approval: ClosedApproval, topic: string | undefined, reader: AccountId): NoticeLine | undefined {
  if (approval.shelved !== undefined) return undefined;
  if (topic === 'edit-waiting') return { topic };
  if (topic === 'cannot-check') return { topic, unnamed: unnamedSubjectOf(approval) };
  if (topic === 'not-approved')
    return { topic, facts: toFacts(approvalResult(approval), ...unansweredAtDeadlineNotes(approval, reader)) };
  if (approval.status !== 'approved' || (topic !== 'outdated' && topic !== 'content-changed')) return undefined;
  const editedBy = editedByPhrase(editorsAsReadBy(namedEditorsOf(approval), reader));
  // An obstacle that still stands is part of the advice.
  const whyNotRenewed = approval.startObstacle === undefined ? notRenewedText(approval) : undefined;
  return { topic, facts: toFacts(editedBy, whyNotRenewed ? [whyNotRenewed] : []) };
}

/** Like a single notice, a line names the definition instead. The ID tells the lines apart. */
const unnamedSubjectOf = ({ subject, definition }: Approval): Subject => ({
  ...hiddenSubject(subject, 'unknown'),
  title: `${definition.name}: ${subject.kind === 'page' ? 'page' : 'work item'} ${subject.id}`,
});

const dueIn = (approval: Approval, { clock }: OpenStep): Pick<ListEntry, 'dueAt' | 'dueOn'> => ({
  dueAt: clock?.dueAt,
  dueOn: dueDateOf(approval, clock?.dueAt),
});

/** Who asks the reader: the requester, or the person who added them to the step. Readers are never their own sender. */
function originOf(
  approval: Approval,
  { id, called: addition }: Approver,
  { kind, recipient }: PlannedNotification,
): Pick<ListEntry, 'sender' | 'reason' | 'inPlaceOf'> {
  const sender = isPersonalFor(approval, recipient) ? approval.requester : undefined;
  const isDelegate = id !== recipient;
  if (isDelegate) return { sender, inPlaceOf: id };
  if (kind === 'reminder' || addition === undefined) return { sender };
  return { sender: addition.by === recipient ? undefined : addition.by, reason: addition.reason };
}
