import { type Instant, type PersonId, toExternalId } from '../../base/shared/brand';
import { isSameJson } from '../../base/shared/same-json';
import { undoableUntil } from '../core/approval';
import { JIRA_ADMIN, may } from '../core/authority';
import type { ApprovalCommand } from '../core/command';
import { addsToQuorum } from '../core/commands/manage-approvers';
import { seenOf } from '../core/content/seen';
import { isForCustomer } from '../core/customer';
import type { Approval, CommandCaller, Step } from '../core/model';
import { ANY_TEXT, ANYONE, decisionOffer, restartOffer, undoOffer } from '../core/offers/offers';
import { commandOffer } from '../core/offers/try-command';
import { reassignableIn } from '../core/steps/vacancies';
import { resultOf } from '../core/steps/vote';
import { cardOf } from '../notify/card';
import { addedVoteText } from '../notify/words/vote-result';
import { toDecideView } from './card-view';
import type { AllowedActionsView, TiedOption } from './contract';

/** Stands for an address that has yet to be entered. */
const EXTERNAL_PLACEHOLDER = toExternalId('placeholder@baton.invalid');
/** Sample input for the trial commands, so that none is refused for what the viewer has yet to enter. */
const LATER_DATE = { at: Number.MAX_SAFE_INTEGER, timeZone: 'UTC' };
const VALID_INPUT = { active: true, reason: ANY_TEXT };

/** Tries each command against the real rules, so that only permitted actions are offered. */
export function allowedActionsOf(approval: Approval, by: CommandCaller, at: Instant): AllowedActionsView {
  const accepts = (command: ApprovalCommand) => commandOffer(approval, command, at) !== undefined;
  const steps = approval.steps.map((step, index) => ({ step, index }));
  const stepsAccepting = (toCommand: (step: number) => ApprovalCommand) =>
    steps.filter(({ index }) => accepts(toCommand(index))).map(({ index }) => index);
  const seats = steps.flatMap(({ step, index }) => reassignableIn(step).map((from) => ({ step: index, from })));
  const seatsAccepting = (toCommand: (step: number, from: PersonId) => ApprovalCommand) =>
    seats.filter(({ step, from }) => accepts(toCommand(step, from)));

  const remove = seatsAccepting((step, who) => ({ type: 'remove-approver', by, step, who }));
  const removesOnlyAsAdmin = remove.length > 0 && !may(approval, { id: by.id }, 'remove');
  const [ask] = stepsAccepting((step) => ({ type: 'ask', by: by.id, step, comment: ANY_TEXT }));
  const [resubmit] = stepsAccepting((step) => ({ type: 'resubmit', by, step, seen: approval.basis }));
  return {
    ...decideView(approval, by, at),
    ...withdrawView(approval, by, at),
    resubmit: resubmit === undefined ? undefined : { step: resubmit },
    ...closeVoteView(approval, by, accepts),
    ask: ask === undefined ? undefined : { step: ask, isPublic: isForCustomer(approval, 'ask') || undefined },
    answer: approval.questions
      ?.map(({ sequence }) => sequence)
      .filter((question) => accepts({ type: 'answer', by: by.id, role: by.role, question, comment: ANY_TEXT })),
    remind: stepsAccepting((step) => ({ type: 'remind', by, step })),
    reassign: seatsAccepting((step, from) => ({ type: 'reassign', by, step, from, to: ANYONE, ...VALID_INPUT })),
    remove: remove.length === 0 ? undefined : remove,
    removalNeedsReason: removesOnlyAsAdmin || undefined,
    moveDueDate: accepts({ type: 'move-due-date', by, due: LATER_DATE }) || undefined,
    ...addView(approval, by, accepts),
    askByAddress: steps.some(({ index }) =>
      accepts({ type: 'add-approver', by, step: index, who: EXTERNAL_PLACEHOLDER, ...VALID_INPUT }),
    ),
    cancel: accepts({ type: 'cancel', by }),
    restart: restartOffer(approval, by) !== undefined,
    archive: approval.status !== 'pending' && accepts({ type: 'shelve', by, as: 'archived' }),
    unarchive: accepts({ type: 'shelve', by, as: 'none' }),
    delete: accepts({ type: 'shelve', by, as: 'deleted' }),
  };
}

/**
 * `plain` is what the person may do without an admin role. `dependsOnRole` says whether a role could change that. If
 * not, the caller can skip reading the role, which costs a call to Jira or Confluence.
 */
export function allowedActionsWithoutRole(
  approval: Approval,
  id: CommandCaller['id'],
  at: Instant,
): { readonly plain: AllowedActionsView; readonly dependsOnRole: boolean } {
  const plain = allowedActionsOf(approval, { id }, at);
  const asJiraAdmin = allowedActionsOf(approval, { id, role: JIRA_ADMIN }, at);
  return { plain, dependsOnRole: !isSameJson(plain, asJiraAdmin) };
}

type CommandPredicate = (command: ApprovalCommand) => boolean;

function decideView(approval: Approval, { id }: CommandCaller, at: Instant): Pick<AllowedActionsView, 'decide'> {
  const seat = decisionOffer(approval, id, { at });
  if (seat === undefined) return {};
  return { decide: { step: seat.index, ...toDecideView(approval, seat, cardOf(approval, { id, seat })) } };
}

/** The latest decision that can be taken back. */
function withdrawView(approval: Approval, { id }: CommandCaller, at: Instant): Pick<AllowedActionsView, 'withdraw'> {
  const [newest] = approval.steps
    .flatMap((_, step) => undoOffer(approval, id, { step, at }) ?? [])
    .sort((one, other) => other.decision.sequence - one.decision.sequence);
  if (newest === undefined) return {};

  const { step, index, decision } = newest;
  const until = 'closedAt' in step ? { until: undoableUntil(approval, decision) } : {};
  return { withdraw: { step: index, ...until } };
}

function addView(
  approval: Approval,
  by: CommandCaller,
  accepts: CommandPredicate,
): Pick<AllowedActionsView, 'addTo' | 'addedVoteNotes'> {
  const additions = approval.steps
    .map((step, index) => ({
      step,
      command: { type: 'add-approver', by, step: index, who: ANYONE, ...VALID_INPUT } as const,
    }))
    .filter(({ command }) => accepts(command));
  const notes = additions
    .filter(({ step, command }) => step.vote !== undefined && !addsToQuorum(approval, command))
    .map(({ step, command }) => ({
      step: command.step,
      text: `Because you’re a voter yourself, ${addedVoteText(step, 'their')}.`,
    }));
  return {
    addTo: additions.map(({ command }) => command.step),
    addedVoteNotes: notes.length === 0 ? undefined : notes,
  };
}

function closeVoteView(
  approval: Approval,
  by: CommandCaller,
  accepts: CommandPredicate,
): Pick<AllowedActionsView, 'closeVote'> {
  for (const [index, step] of approval.steps.entries()) {
    const closesWith = (option?: number) => accepts({ type: 'close-vote', by, step: index, option });
    const tied = tiedOptions(step).filter(({ option }) => closesWith(option));
    if (tied.length > 0 || closesWith())
      return { closeVote: { step: index, tied, inPlace: step.vote?.moderator !== by.id, content: seenOf(approval) } };
  }
  return {};
}

/** The tied options that the moderator has to choose from. */
export function tiedOptions({ vote, approvers }: Pick<Step, 'vote' | 'approvers'>): readonly TiedOption[] {
  if (vote?.tie !== 'moderator') return [];
  const result = resultOf(vote, approvers);
  if (result.type !== 'tie') return [];
  return result.options.map((option) => ({ option, name: vote.options[option]?.name ?? '' }));
}
