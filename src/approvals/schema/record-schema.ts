import * as z from 'zod/mini';
import { outboxEntryShape } from '../../base/runtime/outbox';
import type { StoredRecord } from '../../base/runtime/record';
import type { DeepReadonly } from '../../base/shared/parse';
import { ARCHIVES } from '../../site/subjects/core/archives';
import { REFUSALS } from '../core/refusal';
import { type Approval, actor, approval, outcome } from './approval-schema';
import { excluded } from './approver-schema';
import { change, fieldValues } from './change-schema';
import { account, decisionKind, index, instant, person, via } from './common-schema';
import { closedBecause, closedStatus, deadlockReason, noConsent, uncheckedStep } from './step-schema';
import { type SlackCommand, submission } from './submission-schema';

/** An approval's events, and the record that stores them with the approval. */

/** Only in format 1 and earlier: why a decision that had been applied was removed at its check. */
const revokedBecause = z.enum(['no-longer-named', 'inactive', 'no-access']);
const onStep = { step: index };
/** Identifies the moderator's turn that the event ends. */
const endsTurn = { turn: z.optional(z.number()) };
/** Steps, with the values that their conditions read. */
const byConditions = { steps: z.array(index), fields: fieldValues };
/**
 * An event stays in the record until it is relayed, and in the audit log after that. The schema is lazy because
 * handling a click rarely reads an event.
 *
 * Webhooks get a new event only if it is also in `notify/webhook-events.ts`.
 */
export const approvalEvent = z.lazy(() =>
  z.discriminatedUnion('type', [
    z.object({
      type: z.literal('approval.started'),
      by: account,
      automatic: z.boolean(),
      /** The person or app whose change started the approval. */
      changedBy: z.optional(account),
      /** The requester's note. */
      comment: z.optional(z.string()),
    }),
    /** Follows the start of an approval that restarts another. */
    z.object({ type: z.literal('approval.restarted'), by: account, reason: z.optional(z.string()) }),
    /** The step opens once its approvers are looked up. */
    z.object({ type: z.literal('step.reached'), ...onStep }),
    /**
     * `asked` is missing after a lookup, whose `step.staffed` names the approvers. Only in format 2 and earlier, it can
     * be missing otherwise.
     */
    z.object({ type: z.literal('step.opened'), ...onStep, asked: z.optional(z.array(person)) }),
    /** A lookup changed the approvers, their delegates or the deadline. */
    z.object({
      type: z.literal('step.staffed'),
      ...onStep,
      asked: z.array(person),
      /** Those among them who are asked because too few are left. Omitted if there are none. */
      instead: z.optional(z.array(person)),
      left: z.array(person),
      excluded: z.array(excluded),
      dueAt: z.optional(instant),
    }),
    z.object({ type: z.literal('step.deadlocked'), ...onStep, reason: deadlockReason }),
    z.object({
      type: z.literal('decision.made'),
      ...endsTurn,
      ...onStep,
      by: person,
      /** The approver for whom a delegate decided. */
      inPlaceOf: z.optional(person),
      asEditor: z.optional(z.literal(true)),
      kind: decisionKind,
      via,
      comment: z.optional(z.string()),
      options: z.optional(z.array(index)),
      basis: z.string(),
      /** The page version. Only in format 1 and earlier, a decision on a page can lack it. */
      version: z.optional(z.number()),
    }),
    /** A click that was stored but then failed its check. `submission` is not copied to the audit log. */
    z.object({
      type: z.literal('command.refused'),
      ...onStep,
      by: person,
      command: z.enum(['decide', 'withdraw', 'reassign-in-slack', 'remind', 'answer', 'ask']),
      because: z.enum(REFUSALS),
      submission: z.optional(submission),
    }),
    /** Only in format 1 and earlier: a decision that `store/upgrade.ts` has turned back into a click. */
    z.object({ type: z.literal('decision.received'), ...onStep, by: person }),
    z.object({
      type: z.literal('decision.withdrawn'),
      ...endsTurn,
      ...onStep,
      by: person,
      inPlaceOf: z.optional(person),
      because: z.optional(z.enum([...revokedBecause.options, 'earlier-step'])),
      /** Set if the customer was asked for changes by this decision. */
      hadAskedCustomer: z.optional(z.literal(true)),
    }),
    z.object({ type: z.literal('question.asked'), ...onStep, by: person, comment: z.string() }),
    /** `question` is the sequence of the event that asked the question. */
    z.object({
      type: z.literal('question.answered'),
      ...onStep,
      by: account,
      to: person,
      question: z.number(),
      comment: z.string(),
      inPortal: z.optional(z.literal(true)),
    }),
    z.object({ type: z.literal('step.returned'), ...onStep }),
    /** `basis` is the digest of the content to decide on from now on. */
    z.object({
      type: z.literal('step.resubmitted'),
      ...onStep,
      by: account,
      basis: z.optional(z.string()),
      comment: z.optional(z.string()),
      inPortal: z.optional(z.literal(true)),
    }),
    z.object({
      type: z.literal('step.closed'),
      ...onStep,
      status: closedStatus,
      winner: z.optional(index),
      because: closedBecause,
      /**
       * Who closed a vote by hand, and the options that shared its lead. Only in format 3 and earlier, they can be
       * missing where they apply.
       */
      by: z.optional(account),
      tied: z.optional(z.array(index)),
      noConsent: z.optional(noConsent),
    }),
    /** The decision that closed the step was withdrawn. */
    z.object({ type: z.literal('step.reopened'), ...onStep }),
    /** Editing has stopped, so the new round's requests go out and its clock starts. */
    z.object({ type: z.literal('step.asked-again'), ...onStep, dueAt: z.optional(instant) }),
    z.object({
      type: z.literal('approver.reassigned'),
      ...onStep,
      by: account,
      from: person,
      to: person,
      reason: z.string(),
    }),
    /**
     * An admin reassigned roles that have no open request yet: in later steps and rounds, or as moderator, requester
     * or owner.
     */
    z.object({
      type: z.literal('person.replaced'),
      steps: z.array(index),
      /** Set if the approval was closed, so that only the person's turns passed on. */
      isAfterOutcome: z.optional(z.literal(true)),
      asRequester: z.optional(z.literal(true)),
      /** Set if the only such role was to be told when it is approved. */
      asTold: z.optional(z.literal(true)),
      by: account,
      from: account,
      to: account,
      reason: z.string(),
    }),
    z.object({ type: z.literal('approver.added'), ...onStep, by: account, who: person, reason: z.string() }),
    z.object({
      type: z.literal('approver.removed'),
      ...onStep,
      by: account,
      who: person,
      reason: z.optional(z.string()),
    }),
    /** Without `due`, the request no longer has a due date. With `steps`, only their deadlines were extended. */
    z.object({
      type: z.literal('due-date.moved'),
      by: account,
      due: z.optional(z.object({ at: instant, timeZone: z.string() })),
      steps: z.optional(z.array(index)),
    }),
    z.object({ type: z.literal('step.reminded'), ...onStep, number: z.number(), by: actor }),
    /** The requested changes, the answer to the question with this sequence, or a restart are still outstanding. */
    z.object({
      type: z.literal('requester.reminded'),
      ...onStep,
      question: z.optional(z.number()),
      toRestart: z.optional(z.literal(true)),
    }),
    /** Detected while the approval is waiting for its requester. */
    z.object({ type: z.literal('requester.deactivated') }),
    z.object({ type: z.literal('requester.access-changed'), ownerStandsIn: z.boolean() }),
    /** The step is waiting for people who are on a long absence and have no stand-in. */
    z.object({ type: z.literal('step.unavailable'), ...onStep, people: z.array(person) }),
    /** Without `to`, the last escalation level has failed. */
    z.object({ type: z.literal('step.escalated'), ...onStep, level: z.number(), to: z.optional(account) }),
    /** `mark` and `ask-again` apply the change policy; `tell` only reports the change. */
    z.object({
      type: z.literal('content.changed'),
      meaning: z.enum(['tell', 'mark', 'ask-again']),
      /** The moderators' turns that end because the approvers are asked again. */
      turns: z.optional(z.array(z.number())),
      changes: z.array(change),
      version: z.optional(z.number()),
    }),
    /** The deadline has passed, and the step keeps waiting. */
    z.object({ type: z.literal('step.overdue'), ...onStep }),
    /** An overdue step has had all its reminders, so the requester is told. */
    z.object({ type: z.literal('step.reminders-ended'), ...onStep }),
    /** Without `because`, the cause is a quota pause. */
    z.object({ type: z.literal('step.extended'), ...onStep, dueAt: instant, because: z.optional(z.literal('outage')) }),
    /** A pause extended the undo window for the decision that closed the step. */
    z.object({ type: z.literal('undo.extended'), ...onStep, until: instant }),
    z.object({ type: z.literal('step.undo-ended'), ...onStep }),
    z.object({ type: z.literal('subject.closed'), archive: z.optional(z.enum(ARCHIVES)) }),
    /** `archive` is the one that the subject has left. */
    z.object({ type: z.literal('subject.reopened'), archive: z.optional(z.enum(ARCHIVES)) }),
    /** A security level or a move has shut the outsiders out, or no longer does. */
    z.object({ type: z.literal('sharing.stopped') }),
    z.object({ type: z.literal('sharing.resumed') }),
    /** A version of the page was deleted. */
    z.object({ type: z.literal('quotes.removed') }),
    z.object({ type: z.literal('attachments.listed') }),
    /** Fields that requests show have changed since the previous read. */
    z.object({ type: z.literal('fields.changed'), changes: z.array(change) }),
    z.object({ type: z.literal('steps.left-out'), ...byConditions }),
    z.object({ type: z.literal('steps.joined'), ...byConditions }),
    z.object({ type: z.literal('step.unchecked'), ...uncheckedStep() }),
    /** The step was asked for an empty field, whose value has turned out not to meet its condition. */
    z.object({ type: z.literal('step.dropped'), step: index, fields: fieldValues, ...endsTurn }),
    /** The field of the step's table has changed. `fields` has its new value. */
    z.object({
      type: z.literal('row.changed'),
      step: index,
      how: z.enum(['restarted', 'added', 'retired']),
      /** Set if the step's approvers now come from this later version of the definition. */
      version: z.optional(z.number()),
      fields: fieldValues,
      ...endsTurn,
    }),
    /**
     * These steps start over, because they had seats from one of the subject's former spaces, or for a former
     * reporter, or for a former value of a table's field. The moderators' `turns` start over too.
     */
    z.object({
      type: z.literal('steps.moved'),
      steps: z.array(index),
      turns: z.optional(z.array(z.number())),
      hasNewReporter: z.optional(z.literal(true)),
      hasNewValue: z.optional(z.literal(true)),
    }),
    /** Lists all steps that an approved approval now lacks. An empty list means that it is complete again. */
    z.object({ type: z.literal('steps.missing'), ...byConditions }),
    /** Only in format 1 and earlier: the conditions of these steps are unknown, so the steps stay left out. */
    z.object({ type: z.literal('conditions.unknown'), steps: z.array(index) }),
    z.object({ type: z.literal('subject.unreadable') }),
    z.object({ type: z.literal('subject.readable') }),
    z.object({
      type: z.literal('approval.closed'),
      outcome,
      by: actor,
      /** The reason for a cancellation, and its author, by whom erasure finds it. */
      reason: z.optional(z.string()),
      writtenBy: z.optional(account),
    }),
    /** A decision was taken back after the approval had closed. */
    z.object({
      type: z.literal('approval.reopened'),
      /** Set if the requester wasn't told of the outcome. */
      wasUntold: z.optional(z.literal(true)),
      by: person,
      because: z.optional(z.enum([...revokedBecause.options, 'unreadable'])),
    }),
    /** The outcome is final, and its effects are due. */
    z.object({ type: z.literal('approval.settled'), outcome }),
    z.object({ type: z.literal('approval.renewing') }),
    z.object({ type: z.literal('approval.lapsed') }),
    /** The approval was not started again, because only Baton has changed the subject since the last start. */
    z.object({ type: z.literal('approval.loop-stopped') }),
    /** Another approval has changed whether rejecting this one would end any others, or whether it `isOverruled`. */
    z.object({
      type: z.literal('line.changed'),
      endsOthers: z.boolean(),
      isBaseline: z.optional(z.boolean()),
      isOverruled: z.optional(z.boolean()),
    }),
    /**
     * Turns have changed without another event. `isBack` means that earlier ones apply again, and `isHandover` that some
     * have passed to a stand-in, or back.
     */
    z.object({
      type: z.literal('turns.changed'),
      isBack: z.optional(z.literal(true)),
      isHandover: z.optional(z.literal(true)),
    }),
    z.object({ type: z.literal('approval.shelved'), as: z.enum(['archived', 'deleted', 'none']), by: account }),
  ]),
);

export const approvalRecord = z.object({
  version: z.number(),
  data: z.object({
    /** The format in which the row was written. `store/upgrade.ts` converts an earlier one before it is parsed. */
    v: z.literal([1, 2, 3, 4, 5, 6]),
    /** The number of the latest event. */
    sequence: z.number(),
    approval,
    /** The outbox: events that haven't been relayed yet. */
    owed: z.array(z.object({ ...outboxEntryShape, event: approvalEvent, context: z.optional(z.unknown()) })),
    /** Clicks from Slack that wait for their check. */
    submitted: z.optional(z.array(submission)),
    /** Jira or Confluence has asked Baton to pause its reads until then, so clicks and deadlines wait. */
    pausedUntil: z.optional(instant),
    /** The IDs of the latest commands, by which a repeated one is recognized. */
    commands: z.array(z.string()),
  }),
});

export type ApprovalEvent = DeepReadonly<z.output<typeof approvalEvent>>;
export type StoredApproval = StoredRecord<Approval, ApprovalEvent, SlackCommand>;
