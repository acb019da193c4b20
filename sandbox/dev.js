/** Serves the sandbox, and rebuilds it on every save. This script's arguments go to Node, such as `--inspect`. */
import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { build } from 'vite';

// The pages bundle React's production runtime, which can't run JSX that was compiled for development.
process.env.NODE_ENV = 'production';

/** Node watches this folder instead of `dist`, so that it never starts on half a build. */
const RESTART_FOLDER = '.sandbox/restart';

mkdirSync(RESTART_FOLDER, { recursive: true });
console.log('Building the sandbox and Baton’s pages…');
await Promise.all([
  buildOnSave('sandbox', requestRestart),
  buildOnSave('static/app', () => console.log('Baton’s pages have changed. Reload the browser.')),
  buildOnSave('sandbox/ui', () => console.log('The sandbox’s page has changed. Reload the browser.')),
]);
console.log('Starting the sandbox. A new one first plays its company’s past…');
serve();

/** Resolves after the first good build. Vite prints the error of a failed one, and leaves the last good one in place. */
async function buildOnSave(root, onRebuilt) {
  // Minifying and tree shaking both remove variables that a debugger should show. Only the pages bundle large packages.
  const rolldownOptions = { treeshake: root !== 'sandbox', output: { minify: false } };
  const options = { watch: {}, sourcemap: true, minify: false, rolldownOptions };
  const watcher = await build({ root, logLevel: 'warn', build: options });
  let isFirst = true;
  await new Promise((resolve) => {
    watcher.on('event', ({ code }) => {
      if (code !== 'BUNDLE_END') return;
      if (isFirst) resolve();
      else onRebuilt();
      isFirst = false;
    });
  });
}

function requestRestart() {
  writeFileSync(`${RESTART_FOLDER}/requested-at`, new Date().toISOString());
}

function serve() {
  const options = [
    `--watch-path=${RESTART_FOLDER}`,
    '--watch-preserve-output',
    // An attached debugger would hold up a gentler stop. The sandbox has already stored every change.
    '--watch-kill-signal=SIGKILL',
    '--enable-source-maps',
    '--max-semi-space-size=64',
    ...process.argv.slice(2),
  ];
  const server = spawn(process.execPath, [...options, 'dist/baton.js'], { stdio: 'inherit' });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => server.kill());
  server.once('exit', (code) => process.exit(code ?? 1));
}
