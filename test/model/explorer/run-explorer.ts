import { execFile } from 'node:child_process';

/** The last line of a search that finds nothing. */
export const NO_FAULTS = /^0 faults: [1-9]\d* states/m;

/** Returns what `npm run explore` prints. It runs a bundle, which is much faster than the modules that vitest loads. */
export const explore = (options: string): Promise<string> =>
  new Promise((resolve) => {
    const command = ['run', '--silent', 'explore', '--', ...options.split(' ')];
    execFile('npm', command, { shell: process.platform === 'win32' }, (_, out, errors) => resolve(out + errors));
  });
