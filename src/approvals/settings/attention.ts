import * as z from 'zod/mini';
import type { Audit } from '../../base/runtime/audit';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { call } from '../../features/call';
import { HIDDEN_SUBJECT, type ViewerNames } from '../../site/subjects/access/viewer-names';
import { subjectRef } from '../../site/subjects/core/model';
import { hiddenSubject } from '../../site/subjects/core/view';
import { JIRA_ADMIN } from '../core/authority';
import type { Approval } from '../core/model';
import { isRunning } from '../core/steps/waiting';
import { lacksRequester } from '../core/turns/requester-turns';
import { requesterGoneText, stuckStepAdvice, UNREADABLE } from '../core/words';
import type { MessageHistoryLoader } from '../history/messages';
import type { ApprovalUpkeep } from '../process/upkeep';
import type { Approvals } from '../store/approvals';
import { readHistory } from '../store/entries';
import type { ApprovalQueries } from '../store/store';
import type { AttentionEntry } from '../views/contract';
import type { HistoryView } from '../views/history-contract';
import { historyInput, toHistoryView } from '../views/history-view';
import { toRulesView } from '../views/rules-view';

export type AttentionDeps = {
  approvals: Pick<Approvals, 'load' | 'note' | 'queueRelay'>;
  upkeep: Pick<ApprovalUpkeep, 'readAndRefresh'>;
  queries: Pick<ApprovalQueries, 'loadListPage'>;
  audit: Pick<Audit, 'read'>;
  messagesOf: MessageHistoryLoader;
  names: Pick<ViewerNames, 'fetchVisible'>;
};

export const pageInput = z.object({ cursor: z.optional(z.string()) });
const NO_APPROVAL = refused('Baton can’t find this approval.');
const STILL_THERE = refused('The work item or page still exists. Open it, and cancel the approval there.');

/** Calls for approvals that need an administrator, and for the history of any approval. */
export function createAttentionCalls({ approvals, upkeep, queries, audit, messagesOf, names }: AttentionDeps) {
  /**
   * With `withoutTitles`, no access is checked. Every subject reads as hidden, and `lookUp` tells the browser what to
   * fetch as the viewer.
   */
  async function listStuck(
    cursor?: string,
    withoutTitles = false,
  ): Promise<{ rows: readonly AttentionEntry[]; cursor?: string }> {
    const page = await queries.loadListPage('stuck', cursor);
    const visible = await names.fetchVisible(withoutTitles ? [] : page.approvals.map(({ state }) => state.subject));
    const rows = page.approvals.flatMap(({ state }) => {
      const lookUp = withoutTitles ? { kind: state.subject.kind, id: state.subject.id } : undefined;
      return toEntries(state, visible.has(subjectRef(state.subject))).map((entry) => ({ ...entry, lookUp }));
    });
    return { rows, cursor: page.cursor };
  }

  return {
    /** Newest first. */
    'approvals/stuck': call({
      access: 'admin',
      input: z.extend(pageInput, { withoutTitles: z.optional(z.boolean()) }),
      run: async ({ cursor, withoutTitles }): Promise<Answer<{ rows: readonly AttentionEntry[]; cursor?: string }>> =>
        answered(await listStuck(cursor, withoutTitles)),
    }),

    /** A deleted subject looks the same as a hidden one, so an admin has to confirm a deletion whose event was lost. */
    'approvals/confirm-deletion': call({
      access: 'admin',
      input: z.pick(historyInput, { approvalId: true }),
      async run({ approvalId }, { accountId }): Promise<Answer<undefined>> {
        const loaded = await approvals.load(approvalId);
        if (loaded === undefined) return NO_APPROVAL;
        if (loaded.state.status !== 'pending') return answered(undefined);
        const { stored, state } = await upkeep.readAndRefresh(loaded);
        const canBatonOpen = state !== undefined;
        if (canBatonOpen) return STILL_THERE;
        const canAdminOpen = (await names.fetchVisible([stored.state.subject])).size > 0;
        if (canAdminOpen) return STILL_THERE;
        await approvals.note(stored, {
          type: 'cancel',
          by: { id: accountId, role: JIRA_ADMIN },
          reason: 'subject-deleted',
        });
        await approvals.queueRelay(approvalId);
        return answered(undefined);
      },
    }),

    /** The history of any approval, including deleted ones. */
    'approvals/history': call({
      access: 'admin',
      input: historyInput,
      async run(input): Promise<Answer<HistoryView>> {
        const stored = await approvals.load(input.approvalId);
        if (stored === undefined) return NO_APPROVAL;
        const page = await readHistory(stored, audit.read, input.from);
        const isVisible = (await names.fetchVisible([stored.state.subject])).size > 0;
        const isLastPage = page.next === undefined;
        const messages = isLastPage ? await messagesOf(stored.id, 'all') : undefined;
        const version = input.from === undefined ? toRulesView(stored.state) : undefined;
        const rules = version && { ...version, opensIn: 'settings' as const };
        return answered({ ...toHistoryView(stored.state, page, { admin: true, isVisible }), ...messages, rules });
      },
    }),
  };
}

/** `isVisible` says whether the admin can open the subject. */
export function attentionHeadingOf(
  { id, definition, subject }: Approval,
  isVisible: boolean,
): Pick<AttentionEntry, 'approvalId' | 'definitionName' | 'subject'> {
  const { key, title, url } = isVisible
    ? subject
    : { ...hiddenSubject(subject, 'no'), title: HIDDEN_SUBJECT[subject.kind] };
  return { approvalId: id, definitionName: definition.name, subject: { key, title, url } };
}

/** Why an approval is stuck: Baton can't read its subject, its requester is gone, or else one entry per stuck step. */
function toEntries(approval: Approval, isVisible: boolean): readonly AttentionEntry[] {
  const { kind } = approval.subject;
  const entry = attentionHeadingOf(approval, isVisible);
  if (approval.unreadable !== undefined) {
    const waiting = approval.steps.find(({ status }) => status === 'open' || status === 'resolving');
    const { since } = approval.unreadable;
    return [{ ...entry, step: waiting?.name ?? '', problem: UNREADABLE[kind], since, mayBeDeleted: !isVisible }];
  }
  const since = lacksRequester(approval) ? approval.requesterCheck?.goneSince : undefined;
  if (since !== undefined)
    return [
      {
        ...entry,
        step: approval.steps.find(isRunning)?.name ?? '',
        problem: requesterGoneText(approval.ownerStandsIn),
        since,
      },
    ];
  return approval.steps.flatMap((step) => {
    if (step.status !== 'open' || step.deadlock === undefined) return [];
    const { reason, since } = step.deadlock;
    return [{ ...entry, step: step.name, problem: stuckStepAdvice(approval, step, reason), since }];
  });
}
