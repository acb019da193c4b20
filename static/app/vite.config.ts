import { appendFile, readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { forgetImports, SHARED_CHUNKS } from './chunks.ts';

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

/** The libraries' licenses require their notices in every copy. */
const NOTICES = 'third-party-licenses.txt';

/** Atlaskit's notices only link to the Apache license, which asks for its whole text. Baton has the same license. */
const apacheLicense = (): Plugin => ({
  name: 'apache-license',
  async writeBundle({ dir }) {
    const text = await readFile(new URL('../../LICENSE', import.meta.url), 'utf8');
    await appendFile(`${dir}/${NOTICES}`, `\n## Apache-2.0\n\n${text}`);
  },
});

// Forge serves the bundle under its own path, so all URLs in the bundle are relative.
export default defineConfig({
  base: './',
  plugins: [react(), designTokens(), forgetImports(), apacheLicense()],
  build: {
    target: 'es2022',
    license: { fileName: NOTICES },
    chunkSizeWarningLimit: 900,
    rolldownOptions: {
      output: {
        codeSplitting: { includeDependenciesRecursively: false, groups: SHARED_CHUNKS },
      },
    },
  },
  // Atlaskit's icons are CommonJS; without this, their default import is `{ default }`.
  legacy: { inconsistentCjsInterop: true },
  // Some Atlaskit packages read `process.env` when they load.
  define: { 'process.env.NODE_ENV': JSON.stringify('production'), 'process.env': '{}' },
});
