import * as z from 'zod/mini';
import type { Jira } from '../../atlassian/jira';
import type { NotificationStore } from '../../delivery/store';
import { answered, type Served } from '../../shared/answer';
import { type AccountId, toApprovalId } from '../../shared/brand';
import { inChunks, inParallel } from '../../shared/parallel';
import { parseOrThrow } from '../../shared/parse';
import { hiddenSubject, type Subject, subjectRef } from '../../subjects/core/model';
import type { Subjects } from '../../subjects/subjects';
import { isDeleted } from '../core/approval';
import type { Approval } from '../core/model';
import { deciderOf, isUndecided } from '../core/steps';
import type { ApprovalQueries } from '../store';
import type { ListedApproval, OwnListsApi } from './contract';
import type { Viewer } from './viewer';

type Deps = {
  queries: Pick<ApprovalQueries, 'openOf' | 'byIds'>;
  rows: Pick<NotificationStore, 'settledOf'>;
  jira: Pick<Jira, 'workItemsAsUser'>;
  subjects: Pick<Subjects, 'load'>;
};

const PAGE_SIZE = 25;
/** Most of a person's notifications may be about other things. */
const MAX_QUERIES = 8;
const AT_ONCE = 4;

const pageInput = z.object({ cursor: z.optional(z.string().check(z.maxLength(8_000))) });

/** Approvals that concern the viewer but don't wait for them. */
export function createOwnLists({ queries, rows, jira, subjects }: Deps): Served<OwnListsApi, Viewer> {
  /** Asks the products as the viewer, who may have lost access since. */
  async function visibleAmong(all: readonly Subject[], { siteUrl }: Viewer): Promise<ReadonlySet<string>> {
    const idsOf = (kind: Subject['kind']): readonly string[] => [
      ...new Set(all.filter((each) => each.kind === kind).map(({ id }) => id)),
    ];
    const workItems = await jira.workItemsAsUser(idsOf('work-item'), ['summary']);
    const pages = await inParallel(AT_ONCE, idsOf('page'), (id) => subjects.load({ kind: 'page', id }, siteUrl));
    return new Set([
      ...workItems.map(({ id }) => subjectRef({ kind: 'work-item', id })),
      ...pages.flatMap((page) => (page === undefined ? [] : [subjectRef(page.subject)])),
    ]);
  }

  async function present(approvals: readonly Approval[], viewer: Viewer): Promise<readonly ListedApproval[]> {
    const visible = await visibleAmong(
      approvals.map(({ subject }) => subject),
      viewer,
    );
    return approvals.map((each) => toListed(each, viewer.accountId, visible.has(subjectRef(each.subject))));
  }

  return {
    async 'approvals/requested'(viewer, payload) {
      const { cursor } = parseOrThrow(pageInput, payload, 'page');
      const open = await queries.openOf(viewer.accountId);
      // If the last approval of a page has closed since, the list begins again, so that none is missed.
      const rest = open.slice(open.findIndex(({ id }) => id === cursor) + 1);
      const [page = [], next] = inChunks(PAGE_SIZE, rest);
      return answered({ rows: await present(page, viewer), cursor: next && page.at(-1)?.id });
    },

    async 'approvals/done'(viewer, payload) {
      let { cursor } = parseOrThrow(pageInput, payload, 'page');
      const done = new Map<string, Approval>();
      for (let asked = 0; asked < MAX_QUERIES && done.size < PAGE_SIZE; asked += 1) {
        const page = await rows.settledOf(viewer.accountId, PAGE_SIZE, cursor);
        const stored = await queries.byIds([...new Set(page.records)].map(toApprovalId));
        const own = stored.filter(({ state }) => isDoneFor(state, viewer.accountId));
        for (const { state } of own) done.set(state.id, state);
        cursor = page.cursor;
        if (cursor === undefined) break;
      }
      return answered({ rows: await present([...done.values()], viewer), cursor });
    },
  };
}

const isDoneFor = (approval: Approval, viewer: AccountId): boolean =>
  !isDeleted(approval) &&
  (lastDecisionBy(approval, viewer) !== undefined || (approval.requester === viewer && approval.status !== 'pending'));

function lastDecisionBy({ steps }: Approval, viewer: AccountId): ListedApproval['decision'] {
  const { id, decision } =
    steps.flatMap(({ approvers }) => approvers).findLast((each) => deciderOf(each) === viewer) ?? {};
  return decision && { kind: decision.kind, at: decision.at, inPlaceOf: id === viewer ? undefined : id };
}

function toListed(approval: Approval, viewer: AccountId, isVisible: boolean): ListedApproval {
  const { kind, key, title, url } = isVisible ? approval.subject : hiddenSubject(approval.subject);
  return {
    approvalId: approval.id,
    definitionName: approval.definition.name,
    subject: { kind, key, title, url },
    requester: approval.requester,
    startedAt: approval.startedAt,
    decision: lastDecisionBy(approval, viewer),
    progress: isVisible ? progressOf(approval) : undefined,
  };
}

function progressOf(approval: Approval): ListedApproval['progress'] {
  const open = approval.steps.flatMap((step) => (step.status === 'open' ? [step] : []));
  const deadlines = open.flatMap(({ clock }) => clock?.dueAt ?? []);
  return {
    state: approval.status,
    outdated: approval.outdatedAt !== undefined,
    lapsed: approval.status !== 'pending' && approval.validity === 'lapsed',
    isReturned: approval.steps.some(({ status }) => status === 'returned'),
    waitingFor: [...new Set(open.flatMap(({ approvers }) => approvers.filter(isUndecided).map(({ id }) => id)))],
    since: approval.status === 'pending' ? (open[0]?.openedAt ?? approval.startedAt) : approval.closedAt,
    dueAt: deadlines.length === 0 ? undefined : Math.min(...deadlines),
  };
}
