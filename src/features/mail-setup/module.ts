import { gather, type Module } from '../module';
import type { EngineWithMail } from './engine';

/** Sets up the site's own email service. */
export const mailSetup = (engines: readonly EngineWithMail[]) =>
  ({
    callPrefixes: ['mail/'],
    async calls(services) {
      const { openMailCalls } = await import('./calls');
      return [openMailCalls(services, () => gather(engines, (engine) => engine.listNeedingMail(services)))];
    },
  }) satisfies Module;
