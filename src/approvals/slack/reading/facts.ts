import type { PersonId } from '../../../base/shared/brand';
import { calendarDay } from '../../../base/time/instant';
import type { ComposedMessage, MessageContent } from '../../../messaging/templates/content';
import { partsOf } from '../../../messaging/templates/fill';
import { formatPhrase, type Phrase, phrase } from '../../../messaging/templates/phrase';
import type { Approval } from '../../core/model';
import { renewedApprovalOf } from '../../notify/words/renewal';
import type { DialogContent } from './render';

/** Keeps the top of the "Read and decide" dialog short, by moving routine sentences into its small print (`facts`). */

type DialogWords = Pick<DialogContent, 'card' | 'request' | 'facts'>;

/** If the dialog was opened from a list of requests, `left` is how many of them are still open. */
type DialogReader = { readonly id: PersonId; readonly timeZone?: string; readonly left?: number };

/**
 * Collects the small print. If it can say "Valid until …", that replaces the sentence about the renewal in the card and
 * in the request. What people wrote, and every warning, stay above the text.
 */
export function withSmallPrint(approval: Approval, { card, request }: DialogWords, reader: DialogReader): DialogWords {
  const validity = card.renewal && validityOf(approval, reader);
  const replacedSentence = validity ? card.renewal : undefined;
  return {
    facts: [
      ...(reader.left ? [[`${reader.left} left`]] : []),
      ...(request?.facts ?? []),
      ...(validity ? [validity] : []),
    ],
    card: replacedSentence ? { ...card, renewal: undefined } : card,
    request: request && { ...request, facts: [], body: bodyWithout(request, replacedSentence) },
  };
}

/** The default texts that say only who asks, and by when. */
const PLAIN_QUESTIONS = ['approval.request', 'approval.request-automatic'];

/** Replaces a text that only asks for approval with the facts "Requested by …" and "Due …". */
export function withQuestionAsFacts(message: MessageContent): MessageContent {
  const { template, values, facts = [] } = message;
  if (!PLAIN_QUESTIONS.includes(template.id)) return message;
  const { requester = [], due = [] } = values;
  const asker = template.body.includes('{{requester}}') ? [phrase`Requested by ${requester}`] : [];
  const deadline = due.length > 0 ? [phrase`Due ${due}`] : [];
  return { ...message, template: { ...template, body: '' }, facts: [...facts, ...asker, ...deadline] };
}

/** Undefined if the card's sentence about the renewal says more than the date. */
function validityOf(approval: Approval, { id, timeZone }: DialogReader): Phrase | undefined {
  const renewed = renewedApprovalOf(approval, id);
  if (renewed === undefined || renewed.hasEnded || renewed.isEdited) return undefined;
  return [`Valid until ${calendarDay(renewed.validUntil, timeZone)}`];
}

const textOf = (parts: Phrase): string => formatPhrase(parts, { text: String, person: String, time: String });

const bodyWithout = ({ body }: ComposedMessage, sentence: Phrase | undefined): ComposedMessage['body'] =>
  sentence === undefined ? body : body.filter((line) => textOf(partsOf(line)) !== textOf(sentence));
