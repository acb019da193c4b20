import type { PersonId } from '../../../base/shared/brand';
import { stepLabel } from '../../../base/shared/steps/step-names';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import { isEscalationExhausted } from '../../core/deadlines/escalate';
import { MAX_PEOPLE } from '../../core/definition';
import type { DeadlockReason, ExcludedPerson, Step } from '../../core/model';
import { isNamingProblem } from '../../core/steps/naming-problems';
import { isVetoed } from '../../core/steps/quorum';
import { exclusionReason } from '../../core/steps/steps';
import { deactivatedIn } from '../../core/steps/waiting';
import { shownReason } from '../../core/turns/editor-seats';
import { blockingEditorsIn, mayVouch } from '../../core/turns/vouching';
import { keepsEarlier } from '../../core/verdict/follow-up';
import { CUSTOMERS, deadlockCauseText, editRemedyText, emptyFieldText, REMEDY, VETO_REMEDY } from '../../core/words';
import { adviceOnFix, askToRequestAgain, availableVouchers, fixOfStuckStep } from '../words/advice';
import { sectionsToVouchFor } from '../words/sections';
import { withAdminName } from './admin-name';
import { type ApprovalMessage, type MessageSource, namesFor, say } from './message';
import { waitsOnlyForAnswers, withOpenQuestions } from './open-questions';
import { quoted, tiedOptionNames } from './outcome';

/** Says why a step is stuck or its last escalation failed, or else that it is no longer stuck. */
export function deadlock(source: MessageSource, step: Step): ApprovalMessage {
  if (step.status !== 'open') return say(source, 'unstuck');
  const editors = source.row.hidden ? [] : blockingEditorsIn(source.approval, step);
  if (editors.length > 0) return stuckByEdit(source, step, editors);
  if (step.deadlock !== undefined) {
    const problem = deadlockText(source, step, step.deadlock.reason);
    return {
      ...say(source, 'stuck', { problem }),
      notes: [...deactivatedNotes(source, step), ...adviceNotes(source, step)],
    };
  }
  const person = isEscalationExhausted(step) ? step.clock?.escalations.at(-1)?.to : undefined;
  if (person === undefined) return say(source, 'unstuck');
  const because = exclusionReason(source.approval, step, person);
  const why = because && EXCLUDED[shownReason(source.approval, person, because)];
  const type = waitsOnlyForAnswers(source, step) ? 'escalation-failed-unanswered' : 'escalation-failed';
  return withOpenQuestions(source, withAdminName(source, say(source, type, { person, why })));
}

/** A reader who can vouch gets the button, and all changes since the page was approved. */
function stuckByEdit(source: MessageSource, step: Step, editors: readonly PersonId[]): ApprovalMessage {
  const { approval } = source;
  const reader = source.row.recipient;
  const remedy = editRemedyText(approval, step, reader);
  const problem = phrase`Too few approvers are left, because ${namesFor(reader, editors)} edited the page. ${remedy}`;
  const message = say(source, 'stuck', { problem });
  if (reader === undefined || !mayVouch(approval, reader)) return { ...message, notes: adviceNotes(source, step) };
  const sections = sectionsToVouchFor(approval, reader);
  const restart = approval.startObstacle === undefined ? { endsEarlier: keepsEarlier(approval) } : undefined;
  return { ...message, changed: { sections, isFirst: false }, offers: { restart, remind: false } };
}

function adviceNotes({ approval, row }: MessageSource, step: Step): readonly Phrase[] {
  if (row.hidden || step.status !== 'open' || step.deadlock === undefined) return [];
  const vouchers = availableVouchers(approval, step);
  if (vouchers.length > 0) return [askToRequestAgain(vouchers)];
  const advice = adviceOnFix(approval, row.recipient, fixOfStuckStep(approval, step, step.deadlock.reason));
  return advice === undefined ? [] : [advice];
}

function deactivatedNotes({ row }: MessageSource, step: Step): readonly Phrase[] {
  const people = row.hidden ? [] : deactivatedIn(step);
  if (people.length === 0) return [];
  return [phrase`${namesFor(row.recipient, people)} ${people.length === 1 ? 'was' : 'were'} deactivated.`];
}

function exclusionCause({ because, isCustomer }: ExcludedPerson): string {
  if (isCustomer) return `were ${CUSTOMERS}`;
  return CAUSES[because] ?? 'couldn’t approve their own work';
}

function deadlockText({ approval }: MessageSource, step: Step, reason: DeadlockReason): string | Phrase {
  const { excluded } = step;
  const name = stepLabel(step.name);
  const isOnlyStep = approval.steps.length === 1;
  const subject = isOnlyStep ? 'The request' : `Step ${name}`;
  const ofStep = isOnlyStep ? '' : ` of step ${name}`;
  if (isVetoed(step)) return `${subject} couldn’t get enough approvals. ${VETO_REMEDY}`;
  if (isNamingProblem(reason) || reason === 'group-deleted')
    return `${subject} had ${deadlockCauseText(reason)}. An admin can ${REMEDY[reason]}.`;
  switch (reason) {
    case 'nobody-to-ask':
      return `${subject} had ${step.asks.type === 'field' ? emptyFieldText(step.asks.field.name) : 'no approvers. An admin can add one.'}`;
    case 'nobody-active': {
      const causes = excluded.map(exclusionCause);
      return `The approvers${ofStep} ${[...new Set(causes)].join(' or ') || 'were deactivated'}. An admin can add another.`;
    }
    case 'too-many-people':
      return `${isOnlyStep ? 'The' : `With step ${name}, the`} approval had more than ${MAX_PEOPLE} approvers. Choose fewer in the definition, then restart the approval.`;
    case 'quorum-out-of-reach':
      return `${subject} couldn’t get enough approvals. An admin can add or replace an approver, or someone can undo their decision.`;
    case 'tie':
      return phrase`${quoted(tiedOptionNames(step))} were tied. Someone can change their vote, or an admin can add a voter.`;
    case 'no-moderator':
      return 'The moderator was deactivated or couldn’t decide on their own work. An admin can close the vote.';
    case 'group-hidden':
    case 'role-hidden':
    case 'list-incomplete':
      return `Baton couldn’t see who the approvers were. A Jira admin can ${REMEDY[reason]}.`;
    case 'too-many-permissions':
      return `The space had more permissions than Baton can read. An admin can ${REMEDY[reason]}.`;
  }
}

const CAUSES: Partial<Record<ExcludedPerson['because'], string>> = {
  inactive: 'were deactivated',
  'earlier-deciders': 'decided another step',
};

/** These texts follow the word “because”. */
const EXCLUDED: Record<ExcludedPerson['because'], string> = {
  requester: 'they requested this approval',
  assignee: 'they were the assignee',
  reporter: 'they were the reporter',
  'last-editor': 'they edited the page',
  'earlier-deciders': 'they decided another step',
  inactive: 'their account was deactivated',
};
