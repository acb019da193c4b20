import { slackDate } from '../../../messaging/blocks/elements';
import type { RefusedClick } from '../../../messaging/bridge/engine';
import { refusedBy } from '../../../messaging/bridge/words';
import type { Sentence } from '../../../messaging/core/inbox';
import { type Phrase, phrase, toSentence } from '../../../messaging/templates/phrase';
import type { AssignmentRefusal } from '../../core/command';
import type { Assignment } from '../../schema/assignment-schema';
import type { ClickCommand } from '../../schema/event-schema';
import { refusalText } from '../words';
import { INPUT } from './actions';

/** `name` is the key of a work item, or a count such as "3 work items". */
export const confirmation = (command: ClickCommand, name: string): Sentence =>
  toSentence(doneText(command, name), slackDate);

function doneText({ type, to }: ClickCommand, name: string): Phrase {
  switch (type) {
    case 'accept':
      return [`You accepted ${name}.`];
    case 'reassign':
      return to
        ? phrase`You asked Baton to offer ${name} to ${{ person: to }}.`
        : [`You asked Baton to find someone else for ${name}.`];
    case 'assign':
      return phrase`You assigned ${name} ${to ? phrase`to ${{ person: to }}` : 'as suggested'}.`;
    case 'hand-over':
      return [`You asked Baton to hand ${name} over.`];
    case 'leave-unassigned':
      return [`You left ${name} unassigned.`];
    case 'take-over':
      return [`You took over ${name}.`];
  }
}

/** The refusals that a person can correct in the form, with the input that shows the error. */
const INPUT_BY_REFUSAL: Partial<Record<AssignmentRefusal, string>> = {
  'reason-required': INPUT.reason,
  'reason-too-long': INPUT.reason,
  'same-person': INPUT.who,
};

export function toRefusedClick(
  code: AssignmentRefusal,
  assignment: Assignment | undefined,
  { by, reason, clickedBundle }: ClickCommand,
): RefusedClick {
  if (assignment === undefined) return refusedBy('message-unknown');
  const text = refusalText(code, assignment, by);
  const isOneOfMany = clickedBundle !== undefined && INPUT_BY_REFUSAL[code] === undefined;
  return {
    code,
    text: toSentence(
      isOneOfMany ? phrase`Baton couldn’t change at least one of these work items. ${text}` : text,
      slackDate,
    ),
    // These two apply to every reader, which means that the message is out of date.
    forEveryone: code === 'closed' || code === 'too-late',
    input: INPUT_BY_REFUSAL[code],
    written: reason,
  };
}
