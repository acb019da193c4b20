import { type AccountId, type ApprovalId, type Instant, toListedPerson } from '../../../base/shared/brand';
import { pick } from '../../../base/shared/parse';
import { err, ok, type Result } from '../../../base/shared/result';
import type { Archive } from '../../../site/subjects/core/archives';
import { isNeeded } from '../../../site/subjects/core/doubts';
import type { Fingerprint, Subject } from '../../../site/subjects/core/model';
import { toFileList } from '../content/attachments';
import { readDisplay } from '../content/display';
import { noteUnchecked } from '../content/unchecked';
import type { ApproverSource, Definition } from '../definition';
import type { ApprovalEvent } from '../event';
import { withLeftOutSteps } from '../fields/empty-fields';
import { readFields } from '../fields/field-values';
import { type FieldSource, fieldsReadBySteps } from '../fields/fields';
import type { Approver, PendingApproval, Step } from '../model';
import type { SpaceRefusal } from '../owning-space';
import { approveByRule, type RuleEvidence } from '../rule/approve-by-rule';
import { hasOneSpace } from '../scope';
import { type CarriedOver, chosenFor } from '../steps/chosen';
import { withImpliedExclusions } from '../steps/reporter';
import { indexesOf } from '../steps/steps';
import { type ExpandedStep, expandTables } from '../table/expand';
import { type ApprovalTransition, advance, andThen, reevaluateSteps, SYSTEM } from '../transition';
import { type AuthorSource, authorsAtStart } from '../whom-to-ask/authors';
import { sharingOf } from './sync-sharing';

export type NewApproval = FieldSource &
  AuthorSource &
  RuleEvidence &
  CarriedOver & {
    readonly id: ApprovalId;
    readonly subject: Subject;
    readonly basis: Fingerprint;
    readonly requester: AccountId;
    readonly automatic: boolean;
    readonly runBy?: AccountId;
    readonly isScripted?: boolean;
    /** The person or app whose change started the approval. */
    readonly changedBy?: AccountId;
    /** The page's owner. */
    readonly owner?: AccountId;
    /** Whether the subject is done. */
    readonly isClosed?: boolean;
    readonly archive?: Archive;
  };

/**
 * Why an approval can't start. One with no applicable steps is refused so that it can't count as approved. A missing
 * license blocks only new approvals; open ones can still be finished.
 */
export type StartRefusal = 'no-step-applies' | 'page-too-large' | 'not-licensed' | SpaceRefusal;

/** Starts an approval on a subject from a validated definition. */
export function start(
  definition: Definition,
  request: NewApproval,
  at: Instant,
): Result<ApprovalTransition, StartRefusal> {
  const { id, subject, facts, basis, requester, automatic, follows, line, chosen, note, due } = request;
  // Baton has only a checksum of such a page, so it could show approvers neither the text nor what changes in it.
  if (request.content.isTooLarge) return err('page-too-large');
  // Only a work item can be shared with outsiders, who decide without having access to it.
  const stepDefinitions = definition.steps.map((step) =>
    subject.kind === 'page' ? { ...step, outsiders: undefined } : step,
  );
  // Some steps exclude the requester and the reporter even if the definition doesn't, such as one that asks a manager.
  const steps = expandTables(stepDefinitions, facts)
    .map(({ terms, position }) => toStep(terms, chosenFor(request, position), request, at))
    .map((step) => withImpliedExclusions({ terms: definition.terms, subject }, step, request));
  if (steps.every(({ status }) => status === 'left-out')) return err('no-step-applies');

  // `schema/approval-schema.ts` explains each field.
  const approval: PendingApproval = {
    id,
    status: 'pending',
    definition: pick(definition, ['id', 'version', 'name', 'owner', 'space']),
    terms: definition.terms,
    subject,
    onlySpace: hasOneSpace(definition.scope) ? subject.containerId : undefined,
    sharing: steps.some(({ outsiders }) => outsiders) ? sharingOf(definition.scope, request) : undefined,
    requester,
    // Only a person who has just asked by hand is sure to have seen the title, unlike in a renewal or a restart.
    requestedTitle: subject.kind === 'page' && !automatic && follows === undefined ? subject.title : undefined,
    authors: authorsAtStart(steps, request),
    formerRequesters: request.formerRequesters,
    passiveEditors: request.passiveEditors,
    formerEditors: request.formerEditors,
    firstRequester: request.firstRequester,
    wasRequestedByHand: request.wasRequestedByHand,
    afterEdit: request.afterEdit,
    pageOwner: request.owner && { id: request.owner, since: at },
    ownerStandsIn: request.ownerStandsIn,
    objectors: request.objectors,
    startedAt: at,
    startedClosed: request.isClosed || undefined,
    subjectClosedAt: request.archive && at,
    subjectArchive: request.archive,
    basis,
    fields: readFields({ steps, subject, terms: definition.terms }, request),
    attachments: toFileList(request.content.attachments),
    display: readDisplay(request),
    steps,
    automatic: automatic || undefined,
    runBy: request.runBy,
    isScripted: (definition.terms.approveWhen && request.isScripted) || undefined,
    follows,
    restart: request.restart,
    line,
    chosen,
    note,
    due,
  };
  return ok(withFirstMoves(approval, request, at));
}

/** Approves by the rule, or else reaches the first steps. */
function withFirstMoves(approval: PendingApproval, request: NewApproval, at: Instant): ApprovalTransition {
  const { requester, automatic, changedBy, note, restart, facts } = request;
  const startEvents: readonly ApprovalEvent[] = [
    { type: 'approval.started', by: requester, automatic, changedBy, comment: note?.comment },
    ...(restart ? [{ type: 'approval.restarted', ...restart } as const] : []),
  ];
  const byRule = approveByRule(approval, request, at);
  if (byRule !== undefined) return { next: byRule.next, events: [...startEvents, ...byRule.events] };

  const started: ApprovalTransition = {
    next: withLeftOutSteps(approval, facts),
    events: [...startEvents, ...leftOutEvents(approval)],
  };
  // A step whose condition can't be checked is asked anyway, and the approval records why.
  const noted = andThen(started, (current) => noteUnchecked(current, [...approval.steps.keys()], request));
  const advanced = andThen(noted, (current) => advance(current, at, SYSTEM));
  // Evaluate the steps now, so that an unreachable quorum is detected immediately.
  return reevaluateSteps(advanced, { at, by: SYSTEM });
}

function leftOutEvents(approval: PendingApproval): readonly ApprovalEvent[] {
  const steps = indexesOf(approval.steps, ({ status }) => status === 'left-out');
  return steps.length === 0 ? [] : [{ type: 'steps.left-out', steps, fields: fieldsReadBySteps(approval, steps) }];
}

function toStep(
  terms: ExpandedStep['terms'],
  chosen: readonly AccountId[],
  { facts, content }: FieldSource,
  at: Instant,
): Step {
  const step = { ...terms, approvers: listedApprovers(terms.asks, chosen), excluded: [] };
  const applies = step.when === undefined || isNeeded(step.when, facts, content.names);
  return applies ? { ...step, status: 'waiting' } : { ...step, status: 'left-out', closedAt: at };
}

/** The approvers listed by the definition or the requester. Others are looked up when their step is reached. */
function listedApprovers(asks: ApproverSource, chosen: readonly AccountId[]): readonly Approver[] {
  switch (asks.type) {
    case 'user':
      return asks.people.map((id) => ({ id, round: 0, delegates: [] }));
    case 'chosen':
      return chosen.map((id) => ({ id, round: 0, delegates: [] }));
    case 'external':
      return [...new Set(asks.emails.map(toListedPerson))].map((id) => ({ id, round: 0, delegates: [] }));
    case 'group':
    case 'field':
    case 'manager':
    case 'role':
    case 'space-permission':
    case 'page-owner':
      return [];
  }
}
