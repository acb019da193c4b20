import type { AccountId } from '../../base/shared/brand';
import type { NotificationStore } from '../../messaging/delivery/store';
import { hiddenTitle } from '../../site/subjects/core/view';
import { isEmptied, isOfferedTo, isStarted, nomineeOf, queueRankOf, subjectOf } from '../core/assignment';
import { assignmentCardOf } from '../notify/card';
import { briefEscalationText, NO_ACCESS_REMEDY } from '../notify/messages/lead-questions';
import { poolNameOf } from '../notify/words';
import { isForLead } from '../slack/bundles/bundles';
import { type AwaitedAsk, loadOpenAsks, type OpenAskDeps } from '../slack/open-asks';
import type { LeadTaskView } from './contract';

export type LeadTaskDeps = OpenAskDeps & { notifications: Pick<NotificationStore, 'loadOpenRequests'> };

/**
 * The work for which a lead or a stand-in has to choose or confirm an assignee, most urgent first. My work reads the
 * person's notifications for approvals anyway, so this adds no query.
 */
export async function loadLeadTasks(deps: LeadTaskDeps, account: AccountId): Promise<readonly LeadTaskView[]> {
  const rows = await deps.notifications.loadOpenRequests(account);
  const questions = rows.filter(({ topic }) => topic === 'escalation' || topic === 'suggestion');
  const asks = await loadOpenAsks(deps, account, questions);
  // A lead who is also on call has the work item among their offers.
  return asks
    .filter(({ state, ask }) => isForLead(ask) && !isOfferedTo(state, account))
    .sort((a, b) => rankOf(a) - rankOf(b))
    .map(toLeadTask);
}

const rankOf = ({ state }: AwaitedAsk): number => queueRankOf(state.item, state.search?.demand);

function toLeadTask({ state, ask }: AwaitedAsk): LeadTaskView {
  const { id: workItemId, key, title, url } = subjectOf(state);
  const { brief, change, reasons } = assignmentCardOf(state, ask.to);
  return {
    workItemId,
    key,
    title,
    url,
    pool: poolNameOf(state),
    round: ask.round,
    since: state.search?.since ?? state.released?.at,
    suggested: ask.kind === 'suggestion' ? nomineeOf(state) : undefined,
    needsReason: isStarted(state),
    canLeaveUnassigned: isEmptied(state) || undefined,
    details: [...brief, change, briefEscalationText(state)].filter((line) => line.length > 0),
    reasons,
  };
}

/** No one else is asked, so a lead who can't open the work item still learns that it waits. */
export const hiddenLeadTask = ({ workItemId, pool, round, since }: LeadTaskView): LeadTaskView => ({
  workItemId,
  key: '',
  title: hiddenTitle('work-item', 'no'),
  url: '',
  pool,
  round,
  since,
  isHidden: true,
  details: [[NO_ACCESS_REMEDY]],
});
