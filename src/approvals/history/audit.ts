import type { AuditEntry } from '../../base/runtime/audit';
import { toApprovalId } from '../../base/shared/brand';
import type { DescriberFor, Description, EngineAudit } from '../../features/audit/engine';
import type { SubjectKey } from '../../site/subjects/core/model';
import { isTrial } from '../core/approval';
import { approvalButtons } from '../notify/slack/actions';
import type { Approval } from '../schema/approval-schema';
import { type ApprovalEvent, approvalEvent } from '../schema/record-schema';
import { approvedLines, parseApprovedContent } from '../store/approved';
import { toAuditEntry } from '../store/entries';
import type { ApprovalQueries, StoredApproval } from '../store/store';
import { mayLackApprovals, type SubjectIndex } from '../store/subject-index';
import { historyText, quoteIn } from '../views/history-text';
import { remarkIn } from '../views/history-view';

type Deps = {
  queries: Pick<ApprovalQueries, 'loadListed'>;
  subjectIndex: Pick<SubjectIndex, 'load'>;
  loadApprovals(subject: SubjectKey): Promise<readonly StoredApproval[]>;
};

/** Loads the approvals behind some audit entries, and returns a function that puts each of those entries into words. */
export const approvalAuditWords =
  ({ queries }: Deps): DescriberFor =>
  async (entries) => {
    const ids = new Set(entries.map(({ record }) => record).filter((id) => id.startsWith(approvalButtons.prefix)));
    const approvals = new Map(
      (await queries.loadListed([...ids].map(toApprovalId))).map(({ id, state }) => [id, state]),
    );
    return (entry) => {
      const approval = approvals.get(entry.record);
      return approval && describe(approval, entry);
    };
  };

export const createApprovalAudit = ({ loadApprovals, subjectIndex }: Deps): EngineAudit => ({
  loadAuditedRecords: async (subject) =>
    (await loadApprovals(subject)).map((stored) => ({
      ...stored,
      outbox: stored.outbox.map((entry) => toAuditEntry(stored, entry)),
    })),
  mayLackRecords: async (subject) => mayLackApprovals(await subjectIndex.load(subject)),
});

function describe(approval: Approval, entry: AuditEntry): Description | undefined {
  const event = approvalEvent.safeParse(entry.event).data;
  if (event === undefined) return undefined;
  const { name, version } = approval.definition;
  const approved = parseApprovedContent(entry.context);
  return {
    kind: 'event',
    on: approval.subject,
    text: historyText(approval, event),
    quote: quoteIn(approval, event, entry.sequence),
    remark: remarkIn(event),
    rule: { name, version },
    content: approved && { fingerprint: approved.fingerprint, version: approved.version },
    approved: approved && approvedLines(approved),
    ...eventDetailsOf(approval, event, entry.sequence),
  };
}

function eventDetailsOf(approval: Approval, event: ApprovalEvent, sequence: number): Partial<Description> {
  if (event.type === 'approver.reassigned' || event.type === 'person.replaced')
    return { from: event.from, to: event.to };
  if (event.type === 'approval.closed')
    return { before: 'pending', after: isTrial(approval) ? 'tested' : event.outcome };
  if (event.type !== 'decision.made') return {};
  // Only in format 1 and earlier, the event can lack the page version, which a standing decision has.
  const standing = approval.steps[event.step]?.approvers.find(
    ({ decision }) => decision?.sequence === sequence,
  )?.decision;
  return { source: event.via, content: { fingerprint: event.basis, version: event.version ?? standing?.version } };
}
