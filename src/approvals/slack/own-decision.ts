import type { ModalView } from '@slack/types';
import type { Instant } from '../../base/shared/brand';
import { slackDate } from '../../messaging/blocks/elements';
import { escapeMrkdwn } from '../../messaging/blocks/limits';
import type { UserAction } from '../../messaging/bridge/engine';
import { textView, withOnwardButtons } from '../../messaging/bridge/views';
import { undoableUntil } from '../core/approval';
import type { Approval } from '../core/model';
import { undoOffer } from '../core/offers/offers';
import { decisionOf } from '../core/steps/seat';
import { decidedText } from '../core/words';
import { FORMS } from '../notify/slack/actions';
import { onwardButtons } from './reading/onward';

type Click = Pick<UserAction, 'by' | 'message' | 'step'>;

const MAX_CHOICE_CHARS = 300;

/**
 * The dialog behind the answer to a decision in a channel. That answer can't be updated, so Undo is here instead. The
 * dialog names nothing but the person's own decision, and so needs no check of their access.
 */
export const ownDecisionView = (approval: Approval, click: Click, at: Instant): ModalView =>
  withOnwardButtons(
    textView(FORMS['own-decision'].title, ownDecisionText(approval, click, at)),
    onwardButtons(approval, click, at),
  );

function ownDecisionText(approval: Approval, { by, step: index }: Click, at: Instant): string {
  const step = approval.steps[index];
  const decision = step && decisionOf(step, by);
  if (step === undefined || decision === undefined)
    return 'Your decision was undone or cleared, so it no longer counts.';

  const decided = `You ${escapeMrkdwn(decidedText(step.vote, decision), MAX_CHOICE_CHARS)} (${slackDate(decision.at)}).`;
  if (!undoOffer(approval, by, { step: index, at })) return `${decided} This can no longer be undone.`;
  return 'closedAt' in step
    ? `${decided} You can undo this until ${slackDate(undoableUntil(approval, decision))}.`
    : decided;
}
