import type { AccountId, PersonId } from '../../base/shared/brand';
import { sectionsAsReadBy } from '../../site/subjects/core/comparison/change-section';
import { may } from '../core/authority';
import { lastApprovedVersionOf, versionUrl } from '../core/content/page-versions';
import { isDirect } from '../core/direct';
import { awaitsEditRenewal, editRenewalAt } from '../core/editors/edit-renewal';
import { awaitsRequest } from '../core/editors/edit-state';
import type { AdminRole, Approval } from '../core/model';
import { turnsOf } from '../core/turns/turns';
import { waitStateOf } from '../core/turns/wait-state';
import { UNCHECKED, UNREADABLE } from '../core/words';
import { noRestartText, notRenewedText, obstacleText } from '../notify/words/renewal';
import { latestChangesOf, latestSectionsOf, sectionsFor } from '../notify/words/sections';
import { namedCauseOf } from '../notify/words/wait-state';
import { toSectionView } from './card-view';
import type { ApprovalView, TurnView } from './contract';

type TurnsView = Pick<
  ApprovalView,
  | 'turns'
  | 'wait'
  | 'renewsAt'
  | 'isRenewal'
  | 'hasOpenRenewal'
  | 'isBesideDefinition'
  | 'notRenewed'
  | 'unreadable'
  | 'sections'
  | 'lastApprovedVersion'
>;

/** Where the approval stands: whose turn it is, and because of which changes. */
export function toTurnsView(approval: Approval, viewer?: AccountId, role?: AdminRole): TurnsView {
  const { status, subject, unreadable } = approval;
  const version = status === 'approved' ? undefined : lastApprovedVersionOf(approval);
  const isVote = approval.baselines?.find(({ approved }) => approved !== undefined)?.approved?.isVote;
  const sections = sectionsAsReadBy(shownSections(approval, viewer ?? approval.requester), viewer).map(toSectionView);
  const unreadableAdvice = status === 'pending' ? UNREADABLE : UNCHECKED;
  return {
    turns: groupedTurns(approval),
    wait: waitOf(approval),
    renewsAt: awaitsEditRenewal(approval) ? editRenewalAt(approval) : undefined,
    ...renewalViewOf(approval),
    isBesideDefinition: isDirect(approval.definition) ? approval.listing?.isBesideDefinition : undefined,
    notRenewed: whyNoNewRequest(approval, viewer, role),
    unreadable:
      unreadable && (status === 'pending' || status === 'approved') ? unreadableAdvice[subject.kind] : undefined,
    sections: sections.length === 0 ? undefined : sections,
    lastApprovedVersion: version === undefined ? undefined : { version, url: versionUrl(subject, version), isVote },
  };
}

function whyNoNewRequest(approval: Approval, viewer?: AccountId, role?: AdminRole): string | undefined {
  const obstacle = obstacleText(approval);
  if (obstacle !== undefined) return obstacle;
  if (awaitsRequest(approval)) return notRenewedText(approval);
  return viewer !== undefined && may(approval, { id: viewer, role }, 'restart') ? noRestartText(approval) : undefined;
}

const renewalViewOf = ({ listing }: Approval): Pick<TurnsView, 'isRenewal' | 'hasOpenRenewal'> => ({
  isRenewal: listing?.renews && true,
  hasOpenRenewal: listing?.renewal === undefined ? undefined : true,
});

function waitOf(approval: Approval): ApprovalView['wait'] {
  if (approval.status !== 'pending') return undefined;
  const wait = waitStateOf(approval);
  return {
    holdUp: wait.holdUp,
    cause: namedCauseOf(approval, wait),
    waitingFor: wait.people,
    task: wait.task,
    isOutdated: approval.outdatedAt !== undefined || undefined,
    isOverruled: approval.listing?.setAside === 'overruled' || undefined,
  };
}

/** Merges the turns of all people who have the same task in the same step. */
function groupedTurns(approval: Approval): readonly TurnView[] {
  const groups = new Map<string, TurnView>();
  for (const { task, step, who, since } of turnsOf(approval)) {
    const group = groups.get(`${task} ${step}`) ?? { task, step, since, who: [] };
    groups.set(`${task} ${step}`, { ...group, who: [...new Set([...group.who, who])] });
  }
  return [...groups.values()];
}

/**
 * The changes to show. An edit since the request comes first. Without one, a pending approval shows what differs from
 * the content that was approved or rejected before, or else the edit that made it ask again.
 */
function shownSections(approval: Approval, viewer: PersonId): ReturnType<typeof sectionsFor> {
  if (isEditedSinceReturn(approval))
    return latestSectionsOf(approval).map((section) => ({ ...section, heading: 'Edited since' }));
  if (approval.changed !== undefined) return latestSectionsOf(approval);
  if (approval.status !== 'pending') return [];
  const sinceDecided = sectionsFor(approval, undefined, { id: viewer }).filter(({ isUnchanged }) => !isUnchanged);
  return sinceDecided.length > 0 ? sinceDecided : latestSectionsOf(approval);
}

/** Whether the latest changes begin at the content about which an approver requested changes. */
function isEditedSinceReturn(approval: Approval): boolean {
  const approvers = approval.steps.flatMap((step) => (step.status === 'returned' ? step.approvers : []));
  return approvers.some(
    ({ decision }) => decision?.kind === 'request-changes' && decision.basis === latestChangesOf(approval).from,
  );
}
