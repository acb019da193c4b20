import { accountOf, handleOf, OUTSIDERS } from '../cast';
import { historyOf } from '../history';
import { editorsSinceApproval } from '../invariants/edits';
import { observedOn } from '../invariants/observed';
import { ANSWER_BUTTON, type LinkUse } from '../outsiders';
import type { StoredEntry } from '../records';
import { brokenOf } from '../routing/evidence';
import { type Case, type Evidence, isReplaced, nameOf, requestersSince, rowAt } from './evidence';
import { isAsking, isCutOff } from './messages';

/** A question from an external approver is recorded once, reaches the requester, and gets at most one answer. */
export const questionPromises = (evidence: Evidence): string[] =>
  [
    ...evidence.day.links.flatMap((use) => formPromises(use, evidence)),
    ...evidence.cases.flatMap((each) =>
      each.entries
        .filter(({ event }) => event.type === 'question.asked')
        .flatMap((entry) =>
          [...answerPromises(entry, each, evidence), ...buttonPromises(entry, each, evidence)].map(
            (text) => `${nameOf(each)}: entry ${entry.sequence} ${text}`,
          ),
        ),
    ),
  ].map((text) => `questions: ${text}`);

function formPromises({ question, link, answer }: LinkUse, { records, day }: Evidence): string[] {
  if (question === undefined) return [];
  const logged = records.audit.filter(({ event }) => event.comment === question);
  const others = OUTSIDERS.filter((who) => who !== link.who);
  const mails = day.stage.sandbox.mail.accepted().filter(({ text }) => text.includes(question));
  return brokenOf({
    'was confirmed, and is not recorded': answer?.page.includes('question is on its way') && logged.length === 0,
    'is recorded twice': logged.length > 1,
    'is recorded for another person': logged.some(({ event }) => handleOf(String(event.by)) !== link.who),
    'is shown to another external approver':
      mails.some(({ to }) => others.some((who) => who === to.address)) ||
      day.links.some((use) => others.includes(use.link.who) && use.answer?.page.includes(question)),
  }).map((text) => `"${question}" ${text}`);
}

const answersTo = ({ sequence }: StoredEntry, { entries }: Case): readonly StoredEntry[] =>
  entries.filter(({ event }) => event.type === 'question.answered' && event.question === sequence);

function answerPromises(asked: StoredEntry, each: Case, { day }: Evidence): string[] {
  // The editors of an approved page share the turns of its next requester.
  const editors = observedOn(day).flatMap((observed) =>
    observed.id === each.kept.key ? editorsSinceApproval(observed, day.stage.now()) : [],
  );
  const requesters = [...requestersSince(each, asked.sequence), ...editors.map(accountOf)];
  const answers = answersTo(asked, each);
  const readersOf = (topic: string): readonly string[] =>
    each.rows.flatMap((row) => (row.topic === topic && row.round === asked.sequence ? [row.recipient ?? ''] : []));
  const readers = readersOf('question');
  const { steps } = historyOf(each, each.entries.slice(0, asked.sequence));
  return brokenOf({
    'is about a step that is not open': steps[Number(asked.event.step)]?.status !== 'open',
    'does not go to the requester alone': readers.some((one) => !requesters.includes(one)),
    'waits for a requester who never got it':
      needsAnswer(asked, each) && !readers.includes(each.kept.approval.requester),
    'has several answers': answers.length > 1,
    'is not answered by the requester': answers.some(({ event }) => !requesters.includes(String(event.by))),
    'has an answer that does not go to its person alone':
      answers.length > 0 && readersOf('answer').join() !== asked.event.by,
  });
}

/** A delegate is not among the approvers. */
const approverOf = ({ event }: StoredEntry, { kept }: Case) =>
  kept.approval.steps[Number(event.step)]?.approvers.find(({ id, left }) => id === event.by && left === undefined);

/** Whether the asker's seat has had a decision since that no one undid. A new round doesn't bring the question back. */
function wasDecidedSince({ sequence, event: { step, by } }: StoredEntry, { entries }: Case): boolean {
  const ofSeat = entries
    .slice(sequence)
    .filter(({ event }) => event.step === step && [event.by, event.inPlaceOf].includes(by));
  const count = (type: string) => ofSeat.filter(({ event }) => event.type === type).length;
  return count('decision.made') > count('decision.withdrawn');
}

const isOpen = (asked: StoredEntry, each: Case): boolean =>
  !wasDecidedSince(asked, each) &&
  answersTo(asked, each).length === 0 &&
  each.kept.approval.steps[Number(asked.event.step)]?.status === 'open' &&
  approverOf(asked, each)?.decision === undefined;

const needsAnswer = (asked: StoredEntry, each: Case): boolean =>
  isOpen(asked, each) && isAsking(each.kept.approval) && approverOf(asked, each) !== undefined;

const buttonPromises = (asked: StoredEntry, each: Case, evidence: Evidence): string[] =>
  each.rows
    .filter(({ topic, round }) => topic === 'question' && round === asked.sequence)
    .flatMap((row) => {
      const seen = evidence.messages.find((one) => rowAt(evidence, one) === row && !isReplaced(row, one));
      if (seen === undefined || isCutOff(evidence.day, seen)) return [];
      const isRequester = row.recipient === each.kept.approval.requester;
      const hasButton = seen.buttons.includes(ANSWER_BUTTON);
      return brokenOf({
        'needs no answer, and still has its button': !isOpen(asked, each) && hasButton,
        'has no button': needsAnswer(asked, each) && isRequester && !seen.isHidden && !hasButton,
      });
    });
