import type { Step } from '../../core/model';
import { roundOf } from '../../core/steps/steps';
import { awaitsModerator, closingModeratorOf, isClosableEarly } from '../../core/steps/vote';
import { type ApprovalMessage, type MessageSource, say } from './message';
import { stepResult, tiedOptionNames } from './outcome';

/** The notices to a vote's moderator. They are redrawn as the vote goes on, and at last say how it ended. */

/** Asks the moderator to close the vote, for as long as that is their turn. */
export function voteTurn(source: MessageSource, step: Step): ApprovalMessage {
  return isToModerator(source, step) && awaitsModerator(source.approval, step)
    ? say(source, 'vote-ready', { tied: optionsToChooseFrom(step) })
    : noLongerToClose(source, step);
}

/** Tells the moderator that enough people have voted, while others have yet to. */
export function voteClosable(source: MessageSource, step: Step): ApprovalMessage {
  const { approval, row } = source;
  if (!isToModerator(source, step) || row.round !== roundOf(step)) return noLongerToClose(source, step);
  if (isClosableEarly(approval, step)) return say(source, 'vote-closable', { tied: optionsToChooseFrom(step) });
  // The last vote begins the moderator's turn, which has its own notice.
  return awaitsModerator(approval, step) ? say(source, 'replaced') : noLongerToClose(source, step);
}

const isToModerator = ({ row }: MessageSource, { vote }: Step): boolean => vote?.moderator === row.recipient;

const optionsToChooseFrom = (step: Step): readonly string[] =>
  step.vote?.tie === 'moderator' ? tiedOptionNames(step) : [];

function noLongerToClose(source: MessageSource, step: Step): ApprovalMessage {
  const { recipient } = source.row;
  const hasClosedIt = recipient !== undefined && closingModeratorOf(step) === recipient;
  return say(source, hasClosedIt ? 'closed-by-reader' : 'vote-not-ready', { result: stepResult(step, recipient) });
}
