import { type AccountId, toApprovalId } from '../../base/shared/brand';
import type { PlaceCheck, PlaceName, ReplaceablePlace, ReplacementWarnings } from '../../features/replacement/contract';
import type { Handover, Replacer } from '../../features/replacement/engine';
import type { PlaceResult } from '../../features/replacement/kinds';
import { createViewerNames } from '../../site/subjects/access/viewer-names';
import { type InvolvedPeople, subjectRef } from '../../site/subjects/core/model';
import type { ApprovalRefusal } from '../core/command';
import { passesOnRequester } from '../core/commands/replace';
import { withoutIdleEditor } from '../core/editors/last-editor';
import type { Approval } from '../core/model';
import {
  dependsOn,
  lookupsAheadOf,
  mayShareSteps,
  neededIn,
  obstacleIn,
  passesOnApprover,
} from '../core/steps/replaceable';
import { actingRequester, requestersOf } from '../core/steps/stand-in';
import { isTurnAbandoned } from '../core/turns/passing-on';
import { passableTurnsOf } from '../core/turns/turns';
import type { RefusedCall } from '../process/upkeep';
import type { ApprovalServices } from '../services';
import { createLaterSteps } from './later-steps';

/**
 * The part of Replace everywhere that hands approvals `from` one person `to` another. A "place" is anything that
 * names the person, here an approval. The result `gone` means that there is nothing left to replace, and `has-place`
 * that the successor already has a seat.
 */

const RESULT_BY_REFUSAL: Partial<Record<ApprovalRefusal, PlaceResult>> = {
  unchanged: 'gone',
  'approval-closed': 'gone',
  'subject-deleted': 'gone',
  'already-asked': 'has-place',
  'too-many-people': 'full',
  'person-inactive': 'inactive',
  'person-without-access': 'no-access',
  'person-unconfirmed': 'access-unknown',
  'subject-unreadable': 'access-unknown',
  'access-unknown': 'access-unknown',
  // These two refusals refer to the admin.
  'no-access': 'hidden',
  inactive: 'hidden',
};

/** Replaces a person in open approvals, and in the turns of closed ones, with a command that is checked like any other. */
export function createApprovalReplacer(services: ApprovalServices): Replacer {
  const { approvals, queries, personReferences, access, upkeep, correlation } = services;
  const viewerNames = createViewerNames(services);
  const laterSteps = createLaterSteps(services);

  /** Leaves out the approvals whose subject the admin can't open. */
  async function fetchVisibleNames(candidates: readonly Approval[]): Promise<ReadonlyMap<string, PlaceName>> {
    const visible = await viewerNames.fetchVisible(candidates.map(({ subject }) => subject));
    return new Map(
      candidates.flatMap(({ id, subject }): [string, PlaceName][] => {
        const { key, title } = visible.get(subjectRef(subject)) ?? {};
        if (title === undefined) return [];
        return [[id, key ? { name: key, title: `${key} ${title}` } : { name: `“${title}”` }]];
      }),
    );
  }

  /** The people whom the subject names, such as its assignee. Reads it only if a step excludes any of them. */
  async function fetchInvolved(approval: Approval): Promise<InvolvedPeople> {
    const needsSubject = approval.steps.some(({ exclude }) =>
      exclude.some((exclusion) => exclusion !== 'requester' && exclusion !== 'earlier-deciders'),
    );
    const state = needsSubject ? await laterSteps.fetchState(approval) : undefined;
    return state === undefined ? {} : withoutIdleEditor(approval, state);
  }

  /** Whether a later step would find the new approver again, which would turn two signatures into one. */
  async function isAskedLater(approval: Approval, { from, to }: Handover): Promise<boolean> {
    if (approval.status !== 'pending') return false;
    if (!passesOnApprover(approval, from) && actingRequester(approval) !== from) return false;
    return (await laterSteps.findStepsNaming(approval, lookupsAheadOf(approval, from), to)).surely.length > 0;
  }

  async function findWarnings(approval: Approval, { from, to }: Handover): Promise<ReplacementWarnings> {
    const stepsAhead = lookupsAheadOf(approval, from);
    const [namingFormer, namingSuccessor] = await Promise.all([
      laterSteps.findStepsNaming(approval, stepsAhead, from),
      laterSteps.findStepsNaming(approval, stepsAhead, to),
    ]);
    return {
      mayBeAskedTwice: mayShareSteps(approval, { from, to }, namingSuccessor.maybe),
      staysInLaterStep: namingFormer.surely.length > 0,
    };
  }

  async function check(id: string, handover: Handover): Promise<PlaceCheck> {
    const approval = (await approvals.load(id))?.state;
    if (approval === undefined || !dependsOn(approval, handover.from)) return { obstacle: 'gone' };
    const obstacle = obstacleIn(approval, handover, await fetchInvolved(approval));
    if (obstacle !== undefined) return { obstacle };
    if (await isAskedLater(approval, handover)) return { obstacle: 'has-place' };
    const mayOpen = await access.fetchAccess(approval.subject, handover.to);
    if (mayOpen !== 'yes') return { obstacle: mayOpen === 'no' ? 'no-access' : 'access-unknown' };
    return findWarnings(approval, handover);
  }

  return {
    kind: 'approval',
    check,

    async find(person, startCursor) {
      const { approvals: found, cursor } = await personReferences.findUnfinished(startCursor, (approval) =>
        dependsOn(approval, person),
      );
      const names = await fetchVisibleNames(found);
      const shown = found.flatMap((approval) => {
        const name = names.get(approval.id);
        if (name === undefined) return [];
        const isRequester = passesOnRequester(approval, person) || undefined;
        return [{ id: approval.id, ...name, waits: waitsFor(approval, person), isRequester }];
      });
      return { places: shown, hidden: found.length - shown.length, cursor };
    },

    findNames: async (ids) =>
      fetchVisibleNames((await queries.loadListed(ids.map(toApprovalId))).map(({ state }) => state)),

    async apply(approvalId, { id, by, from, to, reason, isBulk }) {
      const stored = await approvals.load(approvalId);
      if (stored === undefined) return 'gone';
      if (await isAskedLater(stored.state, { from, to })) return 'has-place';
      const command = { type: 'replace', by: { id: by }, from, to, reason } as const;
      const handled = await upkeep.handle(stored, command, { id, correlation, isBulk });
      if (!handled.ok) return resultOf(handled.error, to);
      // An earlier attempt may have died before it queued the relay.
      if (stored.commands.includes(id) && stored.outbox.length > 0) await approvals.queueRelay(stored.state.id);
      return 'replaced';
    },
  };
}

function resultOf({ code, approval }: RefusedCall, to: AccountId): PlaceResult {
  if (code === 'person-excluded') return requestersOf(approval).includes(to) ? 'requester' : 'excluded';
  return RESULT_BY_REFUSAL[code] ?? 'failed';
}

/** When the approval needs the person. `again` means only if a step starts over. */
function waitsFor(approval: Approval, person: AccountId): ReplaceablePlace['waits'] {
  const turns = passableTurnsOf(approval).filter(({ people }) => people.includes(person));
  if (turns.some((turn) => isTurnAbandoned(approval, turn))) return 'stuck';
  const needed = neededIn(approval, person);
  const open = needed.filter(({ when }) => when === 'now');
  if (open.length === 0 && turns.length === 0) return needed.some(({ when }) => when === 'again') ? 'again' : 'later';
  const steps = open.map(({ step }) => approval.steps[step]);
  return steps.some((step) => step?.status === 'open' && step.deadlock !== undefined) ? 'stuck' : 'now';
}
