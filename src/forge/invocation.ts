import { type App, createApp } from '../app';
import { readConfig } from '../base/config';
import type { Log, Ports } from '../base/ports';
import { createForgePorts } from './ports';

export type Invocation = { readonly app: App; readonly log: Log; readonly correlation: string };

/** Creates a new app for each invocation, because Forge reuses processes across tenants. */
export function openInvocation(
  caller: Pick<Ports, 'caller' | 'viewerInConfluence'> = {},
  correlation?: string,
): Invocation {
  const ports = { ...createForgePorts(correlation), ...caller };
  return { app: createApp(ports, readConfig()), log: ports.log, correlation: ports.correlation };
}
