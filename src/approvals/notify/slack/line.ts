import type { Button } from '@slack/types';
import { canDecideInSlack, type SlackBehavior } from '../../../messaging/core/delivery';
import type { Notification } from '../../../messaging/core/model';
import type { ListLine, RenderContext } from '../../../messaging/core/notifier';
import { compose } from '../../../messaging/templates/content';
import { partsOf } from '../../../messaging/templates/fill';
import { joinPhrases } from '../../../messaging/templates/phrase';
import { plainPassage } from '../../../site/subjects/core/comparison/changed-lines';
import type { Subject } from '../../../site/subjects/core/model';
import { splitAtPeople } from '../../../site/subjects/core/person-token';
import type { Approval } from '../../core/model';
import { readersOf } from '../../core/steps/steps';
import { pageFactsOf } from '../card';
import type { ApprovalMessage } from '../messages/message';
import { approvalLink, checkAccessButton, reviewButton, undoButton } from './buttons';

/**
 * When many messages are due for one reader at once, they get one list instead. These functions render one notification
 * (`row`) as a line of that list.
 */

/**
 * Treats the row as its reader's latest request in the step, so that the line stays usable even if a reminder or an
 * earlier round put it into the list.
 */
export function asLatestRequest({ steps }: Approval, row: Notification): Notification {
  const step = steps[row.step];
  if (row.kind === 'notice' || step === undefined || row.recipient === undefined) return row;
  return { ...row, kind: 'request', round: readersOf(step).get(row.recipient) ?? 0, replaced: undefined };
}

/** A line that still waits for its reader. */
export function openLine(subject: Subject, { kind, key }: Notification, behavior: SlackBehavior): ListLine {
  if (!behavior.actionButtons) return { subject, button: approvalLink(subject) };
  return { subject, button: kind === 'notice' ? undefined : reviewButton(subject, key, behavior) };
}

/** A line with nothing to decide. It says what a separate message would, without the excerpt and the note. */
export function closedLine(
  subject: Subject,
  message: ApprovalMessage,
  context: RenderContext,
  behavior: SlackBehavior,
): ListLine {
  // The first fact is the definition's name.
  const { title, body, changed, details, facts } = compose(
    { ...message, facts: message.facts?.slice(1) },
    context,
    'slack',
    { isCompact: true },
  );
  const version = pageFactsOf({ version: message.page?.version }).map((text) => [text]);
  const smallPrint = joinPhrases([...version, ...facts], ' · ');
  const changes = changed.sections.flatMap(({ sentences, passages }) => [...sentences, ...passages.map(plainPassage)]);
  const lines = [...body.map(partsOf), ...changes.map(splitAtPeople), ...details, smallPrint].filter(
    (text) => text.length > 0,
  );
  return { subject, state: { title, lines }, button: buttonOf(subject, message, context.row.key, behavior) };
}

function buttonOf(
  subject: Subject,
  { offers }: ApprovalMessage,
  token: string,
  behavior: SlackBehavior,
): Button | undefined {
  if (offers?.checkAccess) return checkAccessButton(token);
  return offers?.undo && canDecideInSlack(behavior) ? undoButton(subject, token) : undefined;
}
