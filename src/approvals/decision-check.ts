import { type AccountId, isExternal, type PersonId } from '../shared/brand';
import { PermanentError } from '../shared/errors';
import { inParallel } from '../shared/parallel';
import type { Access, SubjectAccess } from '../subjects/access';
import type { ApproverLookup } from './approver-lookup';
import type { Command } from './core/command';
import type { Approval, Approver, Decision, Step } from './core/model';
import { isEscalatedTo } from './core/steps';
import type { StoredApproval } from './store';

/** What Baton does about a decision that fails its check. */
type Correction = Extract<Command, { type: 'revoke' | 'hold' }>;

export type PlacedDecision = {
  readonly index: number;
  readonly step: Step;
  readonly approver: Approver;
  readonly decision: Decision;
};

type Deps = {
  lookup: Pick<ApproverLookup, 'isNamed'>;
  accounts: { activeOf(ids: readonly AccountId[], maxAgeMs: number): Promise<ReadonlyMap<AccountId, boolean>> };
  access: Pick<SubjectAccess, 'accessOf'>;
  /** Whether the product shows Baton the subject. */
  isReadable: () => Promise<boolean>;
  onRefusal: (error: PermanentError) => void;
};

/** A click is answered without asking Jira. What Jira said this long ago still counts as current. */
const MAX_AGE_MS = 10 * 60_000;
const AT_ONCE = 4;

/** Decisions from which nothing has followed yet, and whose sequence is above `after`. */
export const newDecisionsIn = ({ state, owed }: StoredApproval, after: number): readonly PlacedDecision[] =>
  decisionsIn(state).filter(({ decision }) =>
    owed.some(({ sequence }) => sequence > after && sequence === decision.sequence),
  );

/** Decisions from Slack that were made while Baton could not tell who may see the subject. */
export function heldDecisionsIn(approval: Approval): readonly PlacedDecision[] {
  const since = approval.unreadable?.since ?? Number.POSITIVE_INFINITY;
  return decisionsIn(approval).filter(({ decision }) => decision.via === 'slack' && decision.at >= since);
}

/** Oldest first. */
const decisionsIn = ({ steps }: Approval): readonly PlacedDecision[] =>
  steps
    .flatMap((step, index) =>
      step.approvers.flatMap((approver) =>
        approver.decision === undefined ? [] : [{ index, step, approver, decision: approver.decision }],
      ),
    )
    .sort((one, other) => one.decision.sequence - other.decision.sequence);

/** Finds the decisions of people who were deactivated, have left the group, or can no longer open the subject. */
export async function correctionsOf(
  approval: Approval,
  decisions: readonly PlacedDecision[],
  deps: Deps,
): Promise<readonly Correction[]> {
  const found = await inParallel(AT_ONCE, decisions, (each) => check(approval, each, deps));
  return found.filter((each) => each !== undefined);
}

async function check(approval: Approval, placed: PlacedDecision, deps: Deps): Promise<Correction | undefined> {
  const { index, approver, decision } = placed;
  const about = { step: index, sequence: decision.sequence };
  const decider = decision.by ?? approver.id;
  // In Jira and Confluence, the subject was read as the person who decided.
  const isFromSlack = decision.via === 'slack' && !isExternal(decider);
  const access = isFromSlack ? await deps.access.accessOf(approval.subject, decider) : undefined;

  const inactive = await answerOf(findInactive({ approver: approver.id, decider, access }, deps), deps);
  if (inactive !== undefined) return { type: 'revoke', ...about, who: inactive, because: 'inactive' };
  if ((await answerOf(isStillNamed(approval, placed, deps), deps)) === false) {
    return { type: 'revoke', ...about, who: approver.id, because: 'no-longer-named' };
  }
  if (access === 'no') return { type: 'revoke', ...about, who: decider, because: 'no-access' };
  const isUnreadable = access === 'unknown' && (await answerOf(deps.isReadable(), deps)) === false;
  return isUnreadable ? { type: 'hold', ...about } : undefined;
}

/** Undefined if the product refuses to tell, which must not stop the other checks. */
async function answerOf<T>(question: Promise<T>, { onRefusal }: Deps): Promise<T | undefined> {
  try {
    return await question;
  } catch (error) {
    if (!(error instanceof PermanentError)) throw error;
    onRefusal(error);
    return undefined;
  }
}

/** Only active accounts have access, so "yes" saves a call, and "no" may mean a deactivation that is not cached yet. */
async function findInactive(
  { approver, decider, access }: { approver: PersonId; decider: PersonId; access: Access | undefined },
  { accounts }: Deps,
): Promise<AccountId | undefined> {
  const ids = [...new Set([approver, decider])].flatMap((id) =>
    isExternal(id) || (id === decider && access === 'yes') ? [] : [id],
  );
  if (ids.length === 0) return undefined;
  const active = await accounts.activeOf(ids, access === 'no' ? 0 : MAX_AGE_MS);
  return ids.find((id) => active.get(id) !== true);
}

async function isStillNamed(
  approval: Approval,
  { step, approver }: PlacedDecision,
  { lookup }: Deps,
): Promise<boolean> {
  const isEscalated = isEscalatedTo({ clock: 'clock' in step ? step.clock : undefined }, approver);
  const isLasting = approver.added !== undefined || isExternal(approver.id) || isEscalated;
  return isLasting || lookup.isNamed(approval, step, approver.id);
}
