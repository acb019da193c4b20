import * as z from 'zod/mini';
import type { Clock } from '../../base/ports';
import { type Answer, answered } from '../../base/shared/answer';
import { type AccountId, type Instant, toApprovalId } from '../../base/shared/brand';
import { inChunks, inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import { call } from '../../features/call';
import type { NotificationStore } from '../../messaging/delivery/store';
import type { MissingSubjectAccessCheck } from '../../site/subjects/access/jira-from-confluence';
import type { ViewerNames } from '../../site/subjects/access/viewer-names';
import { subjectRef } from '../../site/subjects/core/model';
import type { View } from '../../site/subjects/core/view';
import type { Viewer } from '../../site/subjects/viewer';
import { isShownToPeople } from '../core/approval';
import type { Approval, Step } from '../core/model';
import { isPortalRequest } from '../core/steps/stand-in';
import { deciderOf } from '../core/steps/steps';
import { closingModeratorOf, tieBreakerOf } from '../core/steps/vote';
import { waitStateOf } from '../core/turns/wait-state';
import { closedStateOf } from '../core/verdict/closed-state';
import { isStuck } from '../core/verdict/listing';
import { latestNoteOf } from '../notify/card';
import { approvalView } from '../notify/hidden';
import { colleaguesAddresses } from '../notify/words/addresses';
import type { ApprovalQueries } from '../store/store';
import type { ListedApproval } from '../views/inbox-contract';
import { toWaitView } from '../views/wait-view';
import { toRowSubject } from './viewer';

type Deps = {
  clock: Clock;
  queries: Pick<ApprovalQueries, 'listOpenRequests' | 'loadListed'>;
  notifications: Pick<NotificationStore, 'listDoneRecords'>;
  names: Pick<ViewerNames, 'fetchVisible'>;
  accessToUnread: MissingSubjectAccessCheck;
};

const PAGE_SIZE = 25;
/** Caps the number of queries, because most of a person's notifications may be irrelevant to the list. */
const MAX_QUERIES = 8;

const pageInput = z.object({ cursor: z.optional(z.string().check(z.maxLength(8_000))) });

/** The calls for listing approvals that involve the viewer but need no action from them. */
export function createOwnListCalls({ clock, queries, notifications, names, accessToUnread }: Deps) {
  /** Checks access again, because the viewer may no longer be able to open the subject. */
  async function buildRows(approvals: readonly Approval[], viewer: Viewer): Promise<readonly ListedApproval[]> {
    const visible = await names.fetchVisible(approvals.map(({ subject }) => subject));
    const listed = await inParallelUpTo(MANY_AT_ONCE, approvals, async (approval) => {
      const access = visible.has(subjectRef(approval.subject)) ? 'yes' : await accessToUnread(viewer, approval.subject);
      // Without access, a row only loses its details. A requester who may have only the portal gets no row at all.
      const isWithheld = access !== 'yes' && isPortalRequest(approval) && approval.requester === viewer.accountId;
      return isWithheld ? [] : [toListed(approvalView(approval, access), viewer, clock.now())];
    });
    return listed.flat();
  }

  return {
    /** The viewer's open requests, newest first. */
    'approvals/requested': call({
      access: 'user',
      input: pageInput,
      async run({ cursor }, viewer): Promise<Answer<{ rows: readonly ListedApproval[]; cursor?: string }>> {
        const open = await queries.listOpenRequests(viewer.accountId);
        // If the approval at the cursor has since closed, the list starts over, so that no approval is skipped.
        const rest = open.slice(open.findIndex(({ id }) => id === cursor) + 1);
        const [page = [], nextPage] = inChunks(PAGE_SIZE, rest);
        return answered({ rows: await buildRows(page, viewer), cursor: nextPage && page.at(-1)?.id });
      },
    }),

    /**
     * Lists the approvals that the viewer decided on and the viewer's own closed requests, newest first. An approval is
     * listed for as long as its notifications are kept, and can appear on more than one page.
     */
    'approvals/done': call({
      access: 'user',
      input: pageInput,
      async run(input, viewer): Promise<Answer<{ rows: readonly ListedApproval[]; cursor?: string }>> {
        let { cursor } = input;
        const done = new Map<string, Approval>();
        for (let queryCount = 0; queryCount < MAX_QUERIES && done.size < PAGE_SIZE; queryCount += 1) {
          const page = await notifications.listDoneRecords(viewer.accountId, PAGE_SIZE, cursor);
          const stored = await queries.loadListed([...new Set(page.records)].map(toApprovalId));
          const doneRecords = stored.filter(({ state }) => isDoneFor(state, viewer.accountId));
          for (const { state } of doneRecords) done.set(state.id, state);
          cursor = page.cursor;
          if (cursor === undefined) break;
        }
        return answered({ rows: await buildRows([...done.values()], viewer), cursor });
      },
    }),
  };
}

const isDoneFor = (approval: Approval, viewer: AccountId): boolean =>
  isShownToPeople(approval) &&
  (lastDecisionBy(approval, viewer) !== undefined || (approval.requester === viewer && approval.status !== 'pending'));

const lastDecisionBy = ({ steps }: Approval, viewer: AccountId): ListedApproval['decision'] =>
  steps.flatMap((step) => decisionIn(step, viewer) ?? []).at(-1);

function decisionIn(step: Step, viewer: AccountId): ListedApproval['decision'] {
  if ('closedAt' in step && closingModeratorOf(step) === viewer)
    return { kind: tieBreakerOf(step) === viewer ? 'break-tie' : 'close-vote', at: step.closedAt };
  const { id, decision } = step.approvers.findLast((approver) => deciderOf(approver) === viewer) ?? {};
  return decision && { kind: decision.kind, at: decision.at, inPlaceOf: id === viewer ? undefined : id };
}

function toListed(approval: View<Approval>, viewer: Viewer, at: Instant): ListedApproval {
  return {
    approvalId: approval.id,
    definitionName: approval.definition.name,
    subject: toRowSubject(approval.subject, approval.access, viewer),
    requester: approval.requester,
    note: latestNoteOf(approval).note,
    addresses: approval.access === 'yes' ? colleaguesAddresses(approval) : undefined,
    startedAt: approval.startedAt,
    decision: lastDecisionBy(approval, viewer.accountId),
    progress: approval.access === 'yes' ? progressOf(approval, at) : undefined,
  };
}

export function progressOf(approval: Approval, at: Instant): ListedApproval['progress'] {
  if (approval.status !== 'pending')
    return { closed: closedStateOf(approval, at), waitingFor: [], since: approval.closedAt };
  return {
    ...toWaitView(approval, waitStateOf(approval)),
    isStuck: isStuck(approval) || undefined,
    since: approval.steps.find((step) => step.status === 'open')?.openedAt ?? approval.startedAt,
  };
}
