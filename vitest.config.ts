import { defineConfig } from 'vitest/config';

const project = (name: string, include: string[], more: object = {}) => ({
  extends: true as const,
  test: { name, include, ...more },
});

const SLOW = ['test/journeys/**', 'test/simulation/**', 'test/browser/**', 'test/package/**'];

/** They put a platform of their own in the global scope, where the sandbox puts another. */
const OWN_PLATFORM = ['test/contract/kvs-*.test.ts', 'test/contract/store-forge.test.ts', 'test/forge/product.test.ts'];

/** A folder for machine-readable results, one file for each run. */
const reports = process.env.TEST_REPORTS;

const FAST = { setupFiles: ['test/support/fixed-seed.ts'], testTimeout: 30_000, hookTimeout: 30_000 };

export default defineConfig({
  test: {
    restoreMocks: true,
    silent: 'passed-only',
    ...(reports === undefined
      ? {}
      : { reporters: ['default', 'json'], outputFile: { json: `${reports}/${Date.now()}.json` } }),
    projects: [
      // Loading the app costs more than most tests, so files share their workers.
      project('fast', ['test/**/*.test.ts'], { ...FAST, exclude: [...SLOW, ...OWN_PLATFORM], isolate: false }),
      project('platform', OWN_PLATFORM, FAST),
      project('journeys', ['test/journeys/**/*.test.ts'], {
        isolate: false,
        testTimeout: 120_000,
        hookTimeout: 60_000,
      }),
      project('simulation', ['test/simulation/**/*.test.ts'], { testTimeout: 900_000 }),
      project('browser', ['test/browser/**/*.test.ts'], {
        isolate: false,
        globalSetup: 'test/browser/browser.ts',
        testTimeout: 120_000,
        hookTimeout: 120_000,
      }),
      project('package', ['test/package/**/*.test.ts'], { testTimeout: 1_800_000, hookTimeout: 600_000 }),
    ],
  },
});
