import { type ResolveFnOutput, registerHooks } from 'node:module';

/**
 * Each invocation repeats dozens of `import()` calls, and tsx looks for the file on disk every time. The deployed bundle
 * doesn't, so that time would only slow the benchmark and inflate its prices.
 */
export function cacheImports(): void {
  const known = new Map<string, ResolveFnOutput>();
  registerHooks({
    resolve(specifier, context, next) {
      const key = JSON.stringify([specifier, context.parentURL, context.conditions]);
      const found = known.get(key) ?? next(specifier, context);
      known.set(key, found);
      return { ...found, shortCircuit: true };
    },
  });
}
