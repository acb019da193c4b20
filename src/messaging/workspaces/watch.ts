import type { Log } from '../../base/ports';
import { describeError, PermanentError } from '../../base/shared/errors';
import type { Connection } from './model';

type Deps = {
  log: Log;
  /** Marks the connection as lost if `code` means that it no longer works. */
  check: (connection: Connection, code: string) => Promise<void>;
  /** Reports a form that Slack refused to show. Must not throw. */
  formRefused: (connection: Connection, error: PermanentError) => Promise<void>;
};

const FORM_CALLS: readonly PropertyKey[] = ['openView', 'updateView'];

/** Wraps Slack clients so that a call refused because of its token triggers a connection check. */
export function createWatch({ log, check, formRefused }: Deps) {
  /** Checks in progress, so that concurrent refusals share one check. */
  const running = new Map<string, Promise<void>>();

  function checkOnce(connection: Connection, code: string): Promise<void> {
    const key = `${connection.team} ${code}`;
    const checking = running.get(key) ?? checkSafely(connection, code).finally(() => running.delete(key));
    running.set(key, checking);
    return checking;
  }

  /** The caller gets Slack's refusal even if marking the connection fails. The next refused call tries again. */
  async function checkSafely(connection: Connection, code: string): Promise<void> {
    try {
      await check(connection, code);
    } catch (error) {
      log.warn('slack-connection-not-marked', { team: connection.team, ...describeError(error) });
    }
  }

  async function onRefusal(connection: Connection, call: PropertyKey, error: PermanentError): Promise<void> {
    await checkOnce(connection, error.code);
    if (FORM_CALLS.includes(call)) await formRefused(connection, error);
  }

  return function watch<C extends object>(connection: Connection, client: C): C {
    return new Proxy(client, {
      get(target, name) {
        const call: unknown = Reflect.get(target, name);
        if (typeof call !== 'function') return call;
        return async (...args: unknown[]) => {
          try {
            return await Reflect.apply(call, target, args);
          } catch (error) {
            if (error instanceof PermanentError) await onRefusal(connection, name, error);
            throw error;
          }
        };
      },
    });
  };
}
