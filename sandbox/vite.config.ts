import { defineConfig } from 'vite';

/** Builds the sandbox and the app as plain JavaScript. Packages aren't bundled, so they run unmodified. */
export default defineConfig({
  // Only its JSON schema is used, and an installed sandbox doesn't have the package.
  ssr: { noExternal: ['@atlaskit/adf-schema'] },
  build: {
    ssr: 'baton.ts',
    outDir: '../dist',
    emptyOutDir: true,
    sourcemap: true,
    target: 'node26',
    // Keeps chunks at the same depth as `sandbox/`, so that module-relative paths work in source and build.
    rolldownOptions: { output: { chunkFileNames: '[name]-[hash].js' } },
  },
});
