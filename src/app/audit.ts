import { createApprovalAudit } from '../approvals/api/audit';
import { createAssignmentAudit } from '../assignments/api/audit';
import type { Confluence } from '../atlassian/confluence';
import type { Jira } from '../atlassian/jira';
import type { AuditApi } from '../audit/contract';
import { continueExport, startExport } from '../audit/export/export';
import { describeReceipt, listReceipts } from '../audit/export/receipts';
import { createReader } from '../audit/reader';
import { describeReplay } from '../audit/replays';
import { describeSettings } from '../audit/settings';
import { trace } from '../audit/trace';
import { createAudit } from '../ledger/audit';
import type { Ports } from '../ports';
import type { Administrator } from '../settings/administrator';
import type { ChangeWords } from '../settings/history';
import type { NotificationsApi } from '../settings/notifications/contract';
import { answered, type Served } from '../shared/answer';
import { createViewerNames } from '../subjects/viewer-names';
import type { Engine } from './engine';
import type { PeopleParts } from './people';
import type { Routing } from './routing';

type Parts = {
  engine: Engine;
  routing: Routing;
  jira: Jira;
  confluence: Confluence;
  people: PeopleParts;
  history: Served<NotificationsApi, Administrator>;
  engineWords: readonly ChangeWords[];
};

const RELAYED = ['approval', 'assignment', 'schedule'] as const;

/** Trace and export, over the audit entries of both engines. */
export function createAuditCalls(ports: Ports, parts: Parts): Served<AuditApi, Administrator> {
  const [audit, names, work] = [createAudit(ports), createViewerNames(parts), createAssignmentAudit(parts.routing)];
  const reader = createReader({
    audit,
    names,
    engines: [createApprovalAudit(parts.engine), work],
    others: [describeReceipt, describeReplay, describeSettings(parts.engineWords)],
  });
  const deps = { ...ports, audit, names, reader, relayed: RELAYED, pools: work, profiles: parts.people.profiles };
  return {
    'audit/trace': (caller, payload) =>
      trace({ ...deps, messages: (filter) => parts.history['notifications/search'](caller, filter) }, payload),
    'audit/export': (caller, payload) => startExport(deps, caller, payload),
    'audit/export-more': (caller, payload) => continueExport(deps, caller, payload),
    'audit/exports': async (_caller, payload) => answered(await listReceipts(deps, payload)),
  };
}
