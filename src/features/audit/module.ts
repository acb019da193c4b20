import type { EngineWithTrail } from '../history/engine';
import { history } from '../history/module';
import type { Module } from '../module';
import type { AuditedEngine } from './engine';

/** The audit log: trace, export, and the changes to settings. */
export const audit = (engines: readonly (AuditedEngine & EngineWithTrail)[]) =>
  ({
    callPrefixes: ['audit/', 'settings/'],
    async calls(services) {
      const { createAuditCalls } = await import('./calls');
      const [historyCalls] = await history(engines).calls(services);
      return createAuditCalls(services, engines, historyCalls);
    },
  }) satisfies Module;
