import { z } from 'zod';
import { parseJson } from './json';

/** The app logs a stack only for an error that it didn't expect. */
const unexpectedError = z.object({ event: z.string(), error: z.string(), stack: z.array(z.string()) });

/**
 * Hides the app's JSON log, whose lines would bury the address, and prints only the stack traces of its unexpected
 * errors. Returns a function that shows the log again.
 */
export function hideAppLog(): () => void {
  const original = { info: console.info, warn: console.warn, error: console.error };
  for (const level of ['info', 'warn', 'error'] as const) {
    console[level] = (...parts: unknown[]) => {
      const [line] = parts;
      const isAppLog = typeof line === 'string' && line.startsWith('{"event":');
      if (!isAppLog) return original[level](...parts);
      const stackTrace = stackTraceIn(line);
      if (stackTrace !== undefined) original.error(stackTrace);
    };
  }
  return () => Object.assign(console, original);
}

function stackTraceIn(line: string): string | undefined {
  const logged = unexpectedError.safeParse(parseJson(line)).data;
  return logged && [`${logged.event}: ${logged.error}`, ...logged.stack].join('\n    at ');
}
