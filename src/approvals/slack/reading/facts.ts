import type { PersonId } from '../../../base/shared/brand';
import { calendarDay } from '../../../base/time/instant';
import type { ComposedMessage, MessageContent } from '../../../messaging/templates/content';
import { partsOf } from '../../../messaging/templates/fill';
import { formatPhrase, type Phrase, phrase } from '../../../messaging/templates/phrase';
import type { Approval } from '../../core/model';
import { renewedApprovalOf } from '../../notify/words/renewal';
import type { DialogContent } from './render';

type DialogWords = Pick<DialogContent, 'card' | 'request' | 'facts'>;

/** `left` counts the open lines of the reader's list. */
type DialogReader = { readonly id: PersonId; readonly timeZone?: string; readonly left?: number };

/** Moves what is routine into the small print. What people wrote, and every warning, stay above the text. */
export function withSmallPrint(approval: Approval, { card, request }: DialogWords, reader: DialogReader): DialogWords {
  const validity = card.renewal && validityOf(approval, reader);
  const moved = validity ? card.renewal : undefined;
  return {
    facts: [
      ...(reader.left ? [[`${reader.left} left`]] : []),
      ...(request?.facts ?? []),
      ...(validity ? [validity] : []),
    ],
    card: moved ? { ...card, renewal: undefined } : card,
    request: request && { ...request, facts: [], body: bodyWithout(request, moved) },
  };
}

/** The default texts that say only who asks, and by when. */
const PLAIN_QUESTIONS = ['approval.request', 'approval.request-automatic'];

/** The reader has opened the dialog to decide, so it doesn't ask them to. */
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
