import type { AuditedEngine, AuditedRecordType } from './audit/engine';
import type { EngineWithFirstViews } from './first-views/engine';
import type { EngineWithHealthChecks } from './health/engine';
import type { EngineWithTrail } from './history/engine';
import type { EngineWithMail } from './mail-setup/engine';
import type { Module, RecordType } from './module';
import type { EngineWithPersonReferences } from './person/engine';
import type { EngineWithReplacers } from './replacement/engine';
import type { ExportedModule } from './site-file/section';
import type { EngineWithApi } from './web-api/engine';
import type { PublishingEngine } from './webhooks/engine';

export type EngineRecordType = RecordType & AuditedRecordType;

/**
 * An engine supplies the members of a module, plus the members that each feature requires of engines. Those that
 * only add to Health or History are optional. Erasure and audit must cover every engine.
 *
 * To add an engine:
 * - Create a folder beside `approvals/` whose `module.ts` exports an object that `satisfies Engine`.
 *   `test/support/tiny-engine.ts` is the smallest one.
 * - Add it to `app/engines.ts`, and to the engines in `.dependency-cruiser.cjs`.
 * - If it needs a new entity, add that to `manifest.yml` and `base/ports.ts`. Declare only indexes that the code
 *   queries.
 */
export type Engine = { readonly records: readonly EngineRecordType[] } & Required<
  Omit<Module, 'records' | 'grants' | 'secrets'>
> &
  Omit<AuditedEngine, 'records'> &
  EngineWithHealthChecks &
  EngineWithApi &
  EngineWithFirstViews &
  EngineWithReplacers &
  EngineWithTrail &
  EngineWithPersonReferences &
  ExportedModule &
  EngineWithMail &
  PublishingEngine;
