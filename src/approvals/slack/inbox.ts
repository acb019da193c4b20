import type { AccountId } from '../../base/shared/brand';
import { oneLine } from '../../clients/mail/text';
import { slackDate } from '../../messaging/blocks/elements';
import { clip } from '../../messaging/blocks/limits';
import { partToken } from '../../messaging/bridge/engine';
import { canDecideInSlack } from '../../messaging/core/delivery';
import type { InboxEntries, OpenTask, OwnRequest, Sentence } from '../../messaging/core/inbox';
import { toSentence } from '../../messaging/templates/phrase';
import { splitAtPeople } from '../../site/subjects/core/person-token';
import { unknownAccessText, type View } from '../../site/subjects/core/view';
import { seenOf } from '../core/content/seen';
import { overdueSince, stepOverdueSince } from '../core/deadlines/overdue';
import { isDirect } from '../core/direct';
import type { Approval, OpenStep } from '../core/model';
import { principalsOf } from '../core/steps/seat';
import { isUndecided } from '../core/steps/steps';
import { SUBJECT_CLOSED } from '../core/words';
import { approvalView } from '../notify/hidden';
import {
  type ApprovalInbox,
  dueOf,
  inPlaceOf,
  turnLines,
  type WaitingApproval,
  waitingSince,
  waitingView,
} from '../notify/inbox';
import { messageButtons, openButton, remindButton } from '../notify/slack/buttons';
import { blockIdOf } from '../notify/slack/seen';
import { changeFor, changeSentences, earlierFields, headingWithVersion } from '../notify/words/changed';
import { fieldLines } from '../notify/words/conditions';
import { progressText } from '../notify/words/status';

const noun = { one: 'approval', many: 'approvals' };

/** A person's approvals for App Home, `/baton list` and the digest. */
export function inboxItems({ waiting, started }: ApprovalInbox, account: AccountId): InboxEntries {
  // A request that was returned for changes is already listed as a task, so don't list it twice.
  const returned = new Set(waiting.flatMap(({ type, approval }) => (type === 'resubmit' ? [approval.id] : [])));
  return {
    tasks: waiting.map((each) => ({
      subject: each.approval.subject,
      principals: each.type === 'decide' ? principalsOf(each.approval, each.index, account) : undefined,
      shownWith: (access) => toTask(waitingView(each, access), account),
    })),
    requests: started
      .filter(({ id }) => !returned.has(id))
      .map((each) => ({ subject: each.subject, shownWith: (access) => toRequest(approvalView(each, access)) })),
  };
}

export function toTask(waiting: View<WaitingApproval>, account: AccountId): OpenTask {
  const { approval, step } = waiting;
  const { subject, requester } = approval;
  const isUnconfirmed = waiting.type === 'decide' && waiting.access === 'unknown';
  const turn = isUnconfirmed ? [() => unknownAccessText(subject)] : turnLines(waiting);
  const isPaused = approval.subjectClosedAt !== undefined;
  const asks = waiting.type === 'decide' && waiting.access === 'yes';
  const change = asks ? changeFor(approval, waiting, account) : undefined;
  const fields = fieldLines(approval, asks ? earlierFields(approval, waiting.approver, change) : undefined);
  // All fields share one line, because a list has little room.
  const lines = [...(change ? [headingWithVersion(change), ...changeSentences(change)] : []), fields.join(' · ')];
  return {
    noun,
    subject,
    title: titleOf(approval),
    requester,
    progress: progressOf(approval, step),
    since: waitingSince(waiting),
    dueAt: dueOf(waiting),
    isOverdue: stepOverdueSince(step) !== undefined,
    inPlaceOf: inPlaceOf(waiting, account),
    holdsUp: waiting.type !== 'decide',
    isPaused,
    lines: [...turn, ...toSentences(lines), ...(isPaused ? [() => SUBJECT_CLOSED[subject.kind]] : [])],
    changesUrl: change?.url,
    blockId: waiting.type === 'decide' ? blockIdOf(waiting.token, seenOf(approval)) : undefined,
    buttons: (behavior) =>
      asks
        ? messageButtons(
            subject,
            waiting.token,
            { decide: waiting.step, isChanged: change?.isSinceAsked, ends: approval.listing?.ends },
            behavior,
          )
        : [openButton(subject)],
  };
}

const toSentences = (lines: readonly string[]): readonly Sentence[] =>
  lines.filter((line) => line !== '').map((line) => toSentence(splitAtPeople(line), slackDate));

/** The inbox entry for a person's own request. It shows the first open step. */
export function toRequest(approval: View<Approval>): OwnRequest {
  const { id, subject, steps, outdatedAt } = approval;
  const index = steps.findIndex((step) => step.status === 'open' && step.approvers.some(isUndecided));
  const step = steps[index];
  const isOpen = step?.status === 'open';
  const overdue = overdueSince(approval) === undefined ? '' : ', overdue';
  return {
    noun,
    subject,
    title: titleOf(approval),
    progress: isOpen ? `${progressOf(approval, step)}${overdue}` : undefined,
    isPaused: approval.subjectClosedAt !== undefined,
    waitsForOthers: waitsForOthers(approval),
    buttons: (behavior) => [
      ...(isOpen && approval.access === 'yes' && outdatedAt === undefined && canDecideInSlack(behavior)
        ? [remindButton(subject, partToken(id, index))]
        : []),
      openButton(subject),
    ],
  };
}

const NOTE_CHARS = 70;

/** Direct requests all have the same name, so their notes tell them apart. */
const titleOf = ({ definition, note }: Approval): string =>
  isDirect(definition) && note !== undefined ? `“${clip(oneLine(note.comment), NOTE_CHARS)}”` : definition.name;

const progressOf = ({ definition }: Approval, step: WaitingApproval['step'] | OpenStep): string =>
  isDirect(definition) ? progressText(step) : `Step: ${step.name}, ${progressText(step)}`;

const waitsForOthers = ({ status, steps, requester }: Approval): boolean =>
  status === 'pending' &&
  steps.some(
    (step) => step.status === 'open' && step.approvers.some((each) => each.id !== requester && isUndecided(each)),
  );
