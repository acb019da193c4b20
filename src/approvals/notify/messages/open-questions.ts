import type { PersonId } from '../../../base/shared/brand';
import { oneLine } from '../../../clients/mail/text';
import { readsFromOutside } from '../../../messaging/core/stored-access';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import { openQuestionsOf, type Question, questionsOpenAtDeadline } from '../../core/commands/questions';
import { questionsOwedBy } from '../../core/deadlines/reminding';
import type { Approval, Step } from '../../core/model';
import { answerOffer } from '../../core/offers/offers';
import { awaitedIn } from '../../core/steps/vote';
import { awaitedWithoutAskers } from '../../core/turns/wait-state';
import { type ApprovalMessage, type MessageSource, nameFor, namesFor } from './message';

/** What reminders, and notices about a deadline, say of the questions that have no answer. */

const MAX_QUOTED = 5;

/** Only for a private notice to a colleague who can open the subject. */
const mayKnowOfQuestions = ({ row }: MessageSource): boolean =>
  row.kind === 'notice' && row.recipient !== undefined && !row.hidden && !readsFromOutside(row);

const askersOf = (questions: readonly Question[]): readonly PersonId[] => [...new Set(questions.map(({ by }) => by))];

export const waitsOnlyForAnswers = ({ approval, row }: MessageSource, step: Step): boolean =>
  awaitedIn(approval, step).length > 0 && awaitedWithoutAskers(approval, row.step).length === 0;

/** Adds the open questions below the text, so that a site's own text has them too, and a way to answer. */
export function withOpenQuestions(source: MessageSource, message: ApprovalMessage): ApprovalMessage {
  const { approval, row, isEmail } = source;
  const questions = openQuestionsOf(approval);
  if (questions.length === 0 || !mayKnowOfQuestions(source)) return message;
  const owed = questionsOwedBy(approval, row.recipient);
  const owedCount = owed.length;
  const whose = owedCount === questions.length ? 'your' : 'an';
  const askers = namesFor(row.recipient, askersOf(questions));
  const summary =
    questions.length === 1
      ? phrase`A question from ${askers} is waiting for ${whose} answer.`
      : phrase`${String(questions.length)} questions from ${askers} are waiting for ${whose} answer.`;
  return {
    ...message,
    notes: [
      summary,
      ...(message.notes ?? []),
      ...(isEmail && owedCount > 0 ? [['You can answer under Approvals.']] : []),
    ],
    quotes: quotesOf(source, questions),
    offers: { ...message.offers, answer: answerOffer(approval, row.recipient, owed[0]) },
  };
}

/** What an outcome says of the questions that were open at its deadline. */
export function unansweredAtDeadline(source: MessageSource): Record<'notes' | 'quotes', readonly Phrase[]> {
  const { approval, row } = source;
  if (!mayKnowOfQuestions(source)) return { notes: [], quotes: [] };
  return {
    notes: unansweredAtDeadlineNotes(approval, row.recipient),
    quotes: quotesOf(source, questionsOpenAtDeadline(approval)),
  };
}

export function unansweredAtDeadlineNotes(approval: Approval, reader: PersonId | undefined): readonly Phrase[] {
  const questions = questionsOpenAtDeadline(approval);
  if (questions.length === 0) return [];
  const what = questions.length === 1 ? 'A question' : 'Questions';
  return [phrase`${what} from ${namesFor(reader, askersOf(questions))} had no answer by the deadline.`];
}

const quotesOf = ({ row, comments }: MessageSource, questions: readonly Question[]): readonly Phrase[] =>
  questions.slice(0, MAX_QUOTED).flatMap(({ by, sequence }) => {
    const text = comments?.get(sequence);
    return text ? [phrase`${nameFor(row.recipient, by, 'You')} asked: “${oneLine(text)}”`] : [];
  });
