import { createRequire } from 'node:module';
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';

/** The theme names used by `data-theme` in main.tsx. */
const THEMES = ['light', 'dark', 'spacing', 'typography', 'shape', 'motion'];

/** Puts Atlaskit's themes into app.css. Its `setGlobalTheme` would cost the panel 40 KB of script. */
const designTokens = (): Plugin => ({
  name: 'design-tokens',
  enforce: 'pre',
  transform: {
    filter: { id: /\/src\/app\.css$/ },
    async handler(css) {
      const { themeImportMap } = createRequire(import.meta.url)('@atlaskit/tokens/artifacts/theme-import-map');
      const themes = await Promise.all(THEMES.map(async (name) => (await themeImportMap[name]()).default));
      return [...themes, css].join('\n');
    },
  },
});

/**
 * Tiny modules that the panel shares with other pages. In one chunk they compress better than in a chunk each. List only
 * modules that import nothing but each other and the entry chunk's modules, so that chunks can't form a cycle.
 */
const SMALL_HELPERS =
  /\/(shared\/(format|durations|attachments\/[\w-]+)|texts\/(plural|panel|approval)|assignment\/view|ui\/(dates|time|facts|arrow-keys|stable-order|outside-link|page-links)|approval\/(history-text|seen|steps)|src\/request-id)\.tsx?$/;

// Forge serves the bundle under its own path, so all URLs in the bundle are relative.
export default defineConfig({
  base: './',
  plugins: [react(), designTokens()],
  build: {
    target: 'es2022',
    chunkSizeWarningLimit: 900,
    rolldownOptions: {
      output: {
        codeSplitting: { includeDependenciesRecursively: false, groups: [{ name: 'helpers', test: SMALL_HELPERS }] },
      },
    },
  },
  // Atlaskit's icons are CommonJS; without this, their default import is `{ default }`.
  legacy: { inconsistentCjsInterop: true },
  // Some Atlaskit packages read `process.env` when they load.
  define: { 'process.env.NODE_ENV': JSON.stringify('production'), 'process.env': '{}' },
});
