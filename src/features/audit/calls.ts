import * as z from 'zod/mini';
import { type Audit, createAudit } from '../../base/runtime/audit';
import { answered, refused } from '../../base/shared/answer';
import { EXPORT_WAITS } from '../../base/shared/pause';
import { createViewerNames } from '../../site/subjects/access/viewer-names';
import type { SubjectKey } from '../../site/subjects/core/model';
import { call } from '../call';
import type { HistoryCalls } from '../history/calls';
import type { EngineWithTrail } from '../history/engine';
import { openEngineHistory } from '../history/services';
import { gather, type Services } from '../module';
import { createSettingsDescriber, describeReplay } from './admin-words';
import { type ChangeSources, loadChanges, loadComparablePage } from './changes';
import type { SettingChangeView } from './contract';
import type { AuditedEngine, PoolAudit } from './engine';
import { continueExport, exportInput, startExport, ticketInput } from './export/export';
import { describeReceipt, listReceipts, receiptsInput } from './export/receipts';
import { findInput, findSubjects } from './find';
import { messageWords } from './messages/words';
import { createReader } from './reader';
import { trace, traceInput } from './trace';

type ChangeDeps = ChangeSources & { audit: Pick<Audit, 'loadLatest'> };

const CHANGES_PER_PAGE = 50;

/**
 * Creates the calls for the trace, the export and the list of changes, which cover the audit entries of all modules.
 */
export async function createAuditCalls(
  services: Services,
  audited: readonly (AuditedEngine & EngineWithTrail)[],
  history: Pick<HistoryCalls, 'notifications/search'>,
) {
  const engines = await Promise.all(audited.map((engine) => engine.audit(services)));
  const recordTypes = audited.flatMap(({ records }) => records);
  // "Words" are the functions with which a module turns its audit entries into sentences.
  const recordWords = await Promise.all(recordTypes.flatMap(({ auditWords }) => auditWords?.(services) ?? []));
  const changeWords = await gather(services.modules, (module) => module.changeWords?.(services));
  const comparers = await Promise.all(services.modules.flatMap((module) => module.versionComparer?.(services) ?? []));
  const audit = createAudit(services);
  const names = createViewerNames(services);
  const messageHistory = await openEngineHistory(services, audited);
  const deps = {
    ...services,
    audit,
    names,
    reader: createReader({
      audit,
      names,
      engines,
      recordWords: [messageWords(messageHistory), ...recordWords, createSettingsDescriber({ changeWords, comparers })],
      others: [describeReceipt, describeReplay],
    }),
    listMessageRecords: async (subject: SubjectKey) => (await messageHistory.loadTrail(subject, undefined)).records,
    entitiesWithOutbox: [...new Set(services.recordTypes.flatMap(({ entity }) => entity ?? []))],
    pools: joinPools(engines.flatMap(({ pools }) => pools ?? [])),
  };

  const traceAndExport = {
    /** Backs the search in History. Returns subjects that can be used for a trace, a message list or an export. */
    'audit/find': call({
      access: 'admin',
      input: findInput,
      run: async ({ text }) => answered(await findSubjects(deps, text)),
    }),

    'audit/trace': call({
      access: 'admin',
      input: traceInput,
      run: (input, caller) =>
        trace({ ...deps, messages: (filter) => history['notifications/search'](caller, filter) }, input),
    }),

    /** Returns the first part of a file, with a ticket for `audit/export-more` if other parts follow. */
    'audit/export': call({
      access: 'admin',
      input: exportInput,
      async run(input, caller) {
        const quotaWait = await services.quota.admitBulk({ isWatched: true });
        return quotaWait ? refused(EXPORT_WAITS) : startExport(deps, caller, input);
      },
    }),

    'audit/export-more': call({
      access: 'admin',
      input: ticketInput,
      run: ({ ticket }, caller) => continueExport(deps, caller, ticket),
    }),

    /** Lists the latest exports, or only those that produced the file with the given hash. */
    'audit/exports': call({
      access: 'admin',
      input: receiptsInput,
      run: async (input) => answered(await listReceipts(deps, input)),
    }),
  };
  return [traceAndExport, createChangeCalls({ audit, changeWords, comparers })];
}

/** Creates the calls that list changes to settings. */
export function createChangeCalls({ audit, ...sources }: ChangeDeps) {
  async function loadChangesPage(cursor?: string): Promise<{ rows: readonly SettingChangeView[]; cursor?: string }> {
    const page = await loadComparablePage((from) => audit.loadLatest('settings', CHANGES_PER_PAGE, from), cursor);
    return { rows: page.entries.flatMap(await loadChanges(sources, page.entries)), cursor: page.cursor };
  }

  return {
    /** Returns one page of changes, newest first. */
    'settings/history': call({
      access: 'admin',
      input: z.object({ cursor: z.optional(z.string()) }),
      run: async ({ cursor }) => answered(await loadChangesPage(cursor)),
    }),
  };
}

const joinPools = (audits: readonly PoolAudit[]): PoolAudit => ({
  findPool: async (id) => (await Promise.all(audits.map((audit) => audit.findPool(id)))).find(Boolean),
  isOfPool: (entry, id) => audits.some((audit) => audit.isOfPool(entry, id)),
  findPoolMessages: (messages, id) => gather(audits, (audit) => audit.findPoolMessages(messages, id)),
});
