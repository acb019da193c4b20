import { type Assumptions, BROKEN_MS } from '../assumptions';
import type { SandboxClock } from '../clock';
import { parseJson } from '../json';
import type { NewDelivery } from './delivery-store';
import type { WebTriggerCall } from './web-triggers';

type Deps = { assumptions: Assumptions; clock: SandboxClock; manualClock: boolean };

/** How Forge misbehaves while an assumption about it is broken. Otherwise these functions have no effect. */
export function createBrokenPlatform({ assumptions: { isBroken }, clock, manualClock }: Deps) {
  function bodyOf({ headers, body }: WebTriggerCall): string | undefined {
    const type = headers.find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? '';
    if (isBroken('forms') && type.includes('form-urlencoded')) return undefined;
    const json = isBroken('raw-bodies') && type.includes('json') ? parseJson(body ?? '') : undefined;
    return json === undefined ? body : JSON.stringify(json);
  }

  return {
    /** Returns the call as it reaches the app. Slack's calls are only delayed, so that one switch fails one check. */
    receive(call: WebTriggerCall, module: string): WebTriggerCall {
      if (module.startsWith('slack-')) {
        if (isBroken('slack')) clock.advance(BROKEN_MS.slack);
        return call;
      }
      const isKept = ([name]: readonly [string, string]) =>
        name.toLowerCase() !== 'authorization' || !isBroken('authorization');
      return { ...call, headers: call.headers.filter(isKept), body: bodyOf(call) };
    },

    loses({ kind, body }: NewDelivery): boolean {
      if (kind === 'consumer') return isBroken('tasks');
      return isBroken(
        String(Object(body).eventType).startsWith('avi:confluence:') ? 'confluence-events' : 'jira-events',
      );
    },

    /** The time passes when the router releases its lease. A run that lost it earlier would never get its work done. */
    beforeCall(init: RequestInit | undefined): void {
      if (!isBroken('router')) return;
      const [write] = Object(parseJson(String(init?.body))).set ?? [];
      const isRelease = write?.entityName === 'lease' && write.key === 'route' && write.value.data.until === 0;
      if (isRelease) clock.advance(BROKEN_MS.router);
    },

    /** A manual clock stands still while the app waits, so the app couldn't measure a lag. */
    beforeWait(ms: number): void {
      if (manualClock && isBroken('index')) clock.advance(Math.ceil(ms));
    },
  };
}
