import type { PersonId } from '../../../base/shared/brand';
import { stepLabel } from '../../../base/shared/steps/step-names';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import { isEscalationExhausted } from '../../core/deadlines/escalate';
import { MAX_PEOPLE } from '../../core/definition';
import { isDirect } from '../../core/direct';
import { shownReason } from '../../core/editors/editor-seats';
import { blockingEditorsIn, mayVouch } from '../../core/editors/vouching';
import type { DeadlockReason, ExcludedPerson, Step } from '../../core/model';
import { requestAgainOffer } from '../../core/offers/offers';
import { isNamingProblem } from '../../core/steps/naming-problems';
import { isVetoed } from '../../core/steps/quorum';
import { exclusionReason } from '../../core/steps/steps';
import { deactivatedIn } from '../../core/steps/waiting';
import { lacksRow } from '../../core/table/rows';
import { keepsEarlier } from '../../core/verdict/follow-up';
import { wouldInsteadHelp } from '../../core/whom-to-ask/instead';
import {
  CUSTOMERS,
  deadlockCauseText,
  editRemedyText,
  emptyFieldText,
  type Fixer,
  LACKS_ROWS,
  remedyText,
  vetoRemedyText,
} from '../../core/words';
import {
  adviceOnFix,
  askToRequestAgain,
  availableVouchers,
  fixerOf,
  fixOfStuckStep,
  whichAdminToAsk,
} from '../words/advice';
import { sectionsToVouchFor } from '../words/sections';
import { itemOf } from '../words/status';
import { type ApprovalMessage, type MessageSource, namesFor, say } from './message';
import { waitsOnlyForAnswers, withOpenQuestions } from './open-questions';
import { quoted, tiedOptionNames } from './outcome';

/** Says why a step is stuck or its last escalation failed, or else that it is no longer stuck. */
export function deadlock(source: MessageSource, step: Step): ApprovalMessage {
  if (step.status !== 'open') return say(source, 'unstuck');
  const editors = source.row.hidden ? [] : blockingEditorsIn(source.approval, step);
  if (editors.length > 0) return stuckByEdit(source, step, editors);
  if (step.deadlock !== undefined) return stuckStep(source, step, step.deadlock.reason);
  const person = isEscalationExhausted(step) ? step.clock?.escalations.at(-1)?.to : undefined;
  if (person === undefined) return say(source, 'unstuck');
  const because = exclusionReason(source.approval, step, person);
  const why = because && EXCLUDED[shownReason(source.approval, person, because)];
  const message: ApprovalMessage = waitsOnlyForAnswers(source, step)
    ? say(source, 'escalation-failed-unanswered', { person, why })
    : { ...say(source, 'escalation-failed', { person, why }), options: ['remind', 'add-approver'] };
  return withOpenQuestions(source, message);
}

/** Gives the cause once, and then the advice for this reader. */
function stuckStep(source: MessageSource, step: Step, reason: DeadlockReason): ApprovalMessage {
  const { approval, row } = source;
  const deactivated = deactivatedNotes(source, step);
  const isWholeCause =
    reason === 'nobody-active' &&
    approval.steps.length === 1 &&
    step.excluded.every(({ because }) => because === 'inactive');
  const [problem, ...otherCauses] =
    isWholeCause && deactivated.length > 0 ? deactivated : [deadlockText(source, step, reason), ...deactivated];
  const fixer = fixerOf(approval, row.recipient, { fix: fixOfStuckStep(approval, step, reason), step: row.step });
  const remedies = remedyNotes(source, step, reason, fixer);
  return {
    ...say(source, 'stuck', { problem }),
    notes: otherCauses,
    advice: [...remedies, ...adviceNotes(source, step), ...preventionNotes(source, step)],
  };
}

/** A reader who has the button needs only its name. */
function remedyNotes({ approval }: MessageSource, step: Step, reason: DeadlockReason, fixer: Fixer): readonly Phrase[] {
  if (isVetoed(step)) return [[vetoRemedyText(approval, fixer)]];
  return fixer === 'reader' ? [] : [[remedyText(reason, step.asks, 'admin', approval.startObstacle)]];
}

/** A reader who can vouch gets the button, and the changes to vouch for. */
function stuckByEdit(source: MessageSource, step: Step, editors: readonly PersonId[]): ApprovalMessage {
  const { approval } = source;
  const reader = source.row.recipient;
  const fixer = fixerOf(approval, reader, { fix: 'add-approver', step: source.row.step });
  const remedy = editRemedyText(approval, step, reader, fixer);
  const problem = phrase`Too few approvers are left, because ${namesFor(reader, editors)} edited the ${itemOf(approval.subject)}.`;
  const message = { ...say(source, 'stuck', { problem }), advice: [[remedy]] };
  if (reader === undefined || !mayVouch(approval, reader))
    return { ...message, advice: [...message.advice, ...adviceNotes(source, step), ...preventionNotes(source, step)] };
  const sections = sectionsToVouchFor(approval, reader);
  const offer = requestAgainOffer(approval, reader);
  const restart = offer && { ...offer, endsEarlier: keepsEarlier(approval) };
  // A restart's record lacks the edits from before it.
  const notes = sections.length === 0 ? [['Baton can’t show what changed. Read the whole text.']] : undefined;
  return { ...message, notes, changed: { sections, isFirst: false }, offers: { restart, remind: undefined } };
}

function adviceNotes({ approval, row }: MessageSource, step: Step): readonly Phrase[] {
  if (row.hidden || step.status !== 'open' || step.deadlock === undefined) return [];
  const vouchers = availableVouchers(approval, step);
  if (vouchers.length > 0) return [askToRequestAgain(vouchers)];
  // No role lets an excluded moderator break the tie.
  if (step.deadlock.reason === 'no-moderator' && row.recipient && row.recipient === step.vote?.moderator)
    return [whichAdminToAsk(approval, row.recipient) ?? ['If you’re an admin yourself, ask another one.']];
  const fix = fixOfStuckStep(approval, step, step.deadlock.reason);
  const advice = adviceOnFix(approval, row.recipient, { fix, step: row.step });
  return advice === undefined ? [] : [advice];
}

/** Only the definition's owner can keep the next approval from getting stuck in the same way. */
function preventionNotes({ approval: { definition }, row }: MessageSource, step: Step): readonly Phrase[] {
  const isOwner = row.recipient === definition.owner && !isDirect(definition);
  if (!isOwner || row.hidden || !wouldInsteadHelp(step)) return [];
  return [['To avoid this next time, add “If no one is left, ask…” to this step of the definition.']];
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

function whyNoOneIsAsked(step: Step): string {
  if (lacksRow(step)) return LACKS_ROWS;
  return step.asks.type === 'field' ? emptyFieldText(step.asks.field.name) : 'no approvers';
}

/** A reader whose access isn't confirmed is told no name. */
function moderatorProblem({ approval, row }: MessageSource, step: Step): Phrase {
  const moderator = step.vote?.moderator;
  const because = moderator && exclusionReason(approval, step, moderator);
  if (moderator === undefined || !because || row.hidden) return ['The moderator couldn’t decide the vote.'];
  if (because === 'inactive') return phrase`The moderator, ${{ person: moderator }}, was deactivated.`;
  const why = EXCLUDED[shownReason(approval, moderator, because)];
  const cause =
    moderator === row.recipient
      ? `You couldn’t break the tie as the moderator, because ${why.replace(/^they/, 'you')}.`
      : phrase`The moderator, ${{ person: moderator }}, couldn’t break the tie, because ${why}.`;
  return phrase`${quoted(tiedOptionNames(step))} were tied. ${cause}`;
}

function deadlockText(source: MessageSource, step: Step, reason: DeadlockReason): Phrase {
  const { approval } = source;
  const name = stepLabel(step.name);
  const isOnlyStep = approval.steps.length === 1;
  const subject = isOnlyStep ? 'The request' : `Step ${name}`;
  const ofStep = isOnlyStep ? '' : ` of step ${name}`;
  if (isVetoed(step)) return [`${subject} couldn’t get enough approvals.`];
  if (isNamingProblem(reason) || reason === 'group-deleted') return [`${subject} had ${deadlockCauseText(reason)}.`];
  switch (reason) {
    case 'nobody-to-ask':
      return [`${subject} had ${whyNoOneIsAsked(step)}.`];
    case 'nobody-active':
      return [
        `The approvers${ofStep} ${[...new Set(step.excluded.map(exclusionCause))].join(' or ') || 'were deactivated'}.`,
      ];
    case 'too-many-people':
      return [`${isOnlyStep ? 'The' : `With step ${name}, the`} approval had more than ${MAX_PEOPLE} approvers.`];
    case 'quorum-out-of-reach':
      return [`${subject} couldn’t get enough approvals.`];
    case 'tie':
      return phrase`${quoted(tiedOptionNames(step))} were tied.`;
    case 'no-moderator':
      return moderatorProblem(source, step);
    case 'group-hidden':
    case 'role-hidden':
    case 'list-incomplete':
      return ['Baton couldn’t see who the approvers were.'];
    case 'too-many-permissions':
      return ['The space had more permissions than Baton can read.'];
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
  'last-editor': 'they edited the content',
  'earlier-deciders': 'they decided another step',
  reported: 'they reported the work item',
  wrote: 'they created or edited the page',
  inactive: 'their account was deactivated',
};
