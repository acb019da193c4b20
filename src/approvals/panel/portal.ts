import type { AccountId } from '../../base/shared/brand';
import { asRecord } from '../../base/shared/parse';
import { decidingApprovalsPerLine } from '../core/verdict/verdict';
import type { ApprovalServices } from '../services';
import { entryRef, parseEntry } from '../store/subject-index';
import { waitingRef, waitingToStart } from '../store/waiting-row';
import type { PortalStatus } from '../views/contract';

const NOTHING: PortalStatus = { approvals: [] };

/** Reads as the app, because Forge can't make calls for an account without a license. */
export async function portalStatusFor(
  services: ApprovalServices,
  key: string,
  viewer: AccountId,
): Promise<PortalStatus> {
  const { clock, store, jira, portalSection, queries } = services;
  const shown = (await portalSection.shownDefinitions()) ?? [];
  if (shown.length === 0) return NOTHING;

  const item = await jira.workItemAsApp(key, ['reporter']);
  if (item === undefined || asRecord(item.fields.reporter).accountId !== viewer) return NOTHING;

  const subject = { kind: 'work-item', id: item.id } as const;
  const rows = await store.getMany([entryRef(subject), waitingRef(subject)]);
  const stored = await queries.byIds(parseEntry(rows.get(entryRef(subject).key)).approvals);
  const all = stored.map(({ state }) => state);
  return {
    isStartWaiting: waitingToStart(subject, rows, stored).some((each) => shown.includes(each)) || undefined,
    approvals: decidingApprovalsPerLine(all, clock.now())
      .filter(({ approval }) => approval.terms.portal && shown.includes(approval.definition.id))
      .map(({ approval, state }) => ({ name: approval.definition.name, state })),
  };
}
