import type { AccountId, DefinitionId, Instant, PersonId } from '../../../base/shared/brand';
import { hasWords } from '../../../base/shared/names';
import type { SubjectName } from '../../../site/subjects/core/model';
import { isInSpace } from '../../../site/subjects/core/spaces';
import { realRequestersOf } from '../../core/editors/passive-editors';
import type { Approval, Approver, Step } from '../../core/model';
import { changeRequestIn, deciderOf, isUndecided } from '../../core/steps/steps';
import { vacatedIn } from '../../core/steps/vacancies';
import { awaitsModerator, closingModeratorOf } from '../../core/steps/vote';
import { deactivatedIn, isRunning, undecidedIn } from '../../core/steps/waiting';
import { stepsByDefinedStep } from '../../core/table/rows';
import {
  type IndexedStage,
  indexedStageOf,
  listedAt,
  listedSubject,
  OPEN_STAGES,
  type Space,
} from '../../core/verdict/listing';

export const LIST_STATES = ['open', 'overdue', 'stuck', 'outdated', 'closed'] as const;
export type ListState = (typeof LIST_STATES)[number];

/**
 * The index files each approval under one stage, and a state that people filter by covers several. States overlap:
 * overdue and stuck approvals are also open, and outdated ones are also open or closed.
 */
export const STATE_STAGES: Readonly<Record<ListState, readonly IndexedStage[]>> = {
  open: OPEN_STAGES,
  overdue: ['overdue', 'stuck-overdue', 'pending-outdated-overdue'],
  stuck: ['stuck', 'stuck-overdue'],
  outdated: ['pending-outdated', 'pending-outdated-overdue', 'outdated'],
  closed: ['approved', 'outdated', 'replaced', 'lapsed', 'rejected', 'expired', 'cancelled', 'archived'],
};

/** The indexes cover the stages, the space, and the times. The other filters need a scan. */
export type ListFilter = {
  readonly stages: readonly IndexedStage[];
  readonly space?: Space;
  /**
   * Both ends are inclusive. They apply to the start time of pending approvals, and to the closing time of all others.
   */
  readonly from?: Instant;
  readonly to?: Instant;
  readonly order: 'oldest' | 'newest';
  readonly definitionId?: DefinitionId;
  /** The index of a step that is running, or that ran if the approval is closed. */
  readonly step?: number;
  /** The name of that step, which can differ between versions of a definition. */
  readonly stepName?: string;
  /** A person who has yet to decide or has requested changes, or who was asked or decided if the approval is closed. */
  readonly approver?: PersonId;
  /** The requester, or one whom an admin has replaced. */
  readonly requester?: AccountId;
  /** Words that must all occur in the subject's key or title. */
  readonly text?: string;
  /**
   * Which approvals `text` can rule out by their stored key and title, without a read of the subject. By default these
   * are the pending and approved ones, whose stored names are kept current.
   */
  readonly trustsNamesOf?: 'all' | 'none';
};

/** The inverse of `spaceRef`. */
export function parseSpaceRef(ref: string): Space | undefined {
  const [, product, container] = /^(jira|confluence):([\w~:.@-]{1,255})$/.exec(ref) ?? [];
  if (container === undefined) return undefined;
  return product === 'jira' ? { kind: 'work-item', container: container.toUpperCase() } : { kind: 'page', container };
}

export const matchesName = ({ text }: ListFilter, { key, title }: SubjectName): boolean =>
  text === undefined || hasWords(`${key} ${title}`, text);

/** Tests everything but the text, which depends on the subject's current name. */
export function matchesRecord(filter: ListFilter, approval: Approval): boolean {
  const { stages, space, from = 0, to = Number.POSITIVE_INFINITY, definitionId, step, approver, requester } = filter;
  return (
    stages.includes(indexedStageOf(approval)) &&
    (space === undefined || isInSpace(listedSubject(approval), space)) &&
    listedAt(approval) >= from &&
    listedAt(approval) <= to &&
    (definitionId === undefined || approval.definition.id === definitionId) &&
    (requester === undefined || isRequestedBy(approval, requester)) &&
    (step === undefined || hasReached(approval, step, filter.stepName)) &&
    (approver === undefined || approversOf(approval).includes(approver))
  );
}

/** Unless its own requester was replaced, an approval's former requesters are only those of earlier requests. */
function isRequestedBy(approval: Approval, person: AccountId): boolean {
  if (approval.requester === person) return true;
  return approval.requesterSince !== undefined && realRequestersOf(approval).includes(person);
}

/** `position` is the step's in the definition, where a table is one step. */
const hasReached = (approval: Approval, position: number, name: string | undefined): boolean =>
  (stepsByDefinedStep(approval.steps)[position] ?? []).some(
    (step) => isRunningOrRan(approval, step) && (name === undefined || step.name === name),
  );

function isRunningOrRan({ status }: Approval, step: Step): boolean {
  return status === 'pending' ? isRunning(step) : 'openedAt' in step && step.openedAt !== undefined;
}

/**
 * The people by whom the `approver` filter finds an approval. For a closed one, that includes a delegate who decided,
 * and a moderator who closed a vote.
 */
function approversOf(approval: Approval): readonly PersonId[] {
  if (approval.status !== 'pending') {
    const asked = approval.steps.flatMap(({ approvers }) => approvers).filter(({ left }) => left === undefined);
    const closers = approval.steps.flatMap((step) => closingModeratorOf(step) ?? []);
    return [...asked.flatMap(withDecider), ...closers];
  }
  const running = approval.steps.filter(isRunning);
  const undecided = running.flatMap(({ approvers }) => approvers.filter(isUndecided)).map(({ id }) => id);
  // The approval doesn't wait for a leaver, but an admin looks for it under their name.
  const leavers = running.flatMap((step) => [...deactivatedIn(step), ...vacatedIn(step)]);
  const moderators = running.flatMap((step) => (awaitsModerator(approval, step) ? (step.vote?.moderator ?? []) : []));
  const askedForChanges = running.flatMap((step) => changeRequestIn(step) ?? []).flatMap(withDecider);
  return [...undecided, ...undecidedIn(approval), ...askedForChanges, ...leavers, ...moderators];
}

const withDecider = (approver: Approver): readonly PersonId[] => [approver.id, deciderOf(approver) ?? approver.id];
