import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build } from 'esbuild';
import { printTable, round } from './table';

/** Atlassian's bundler has dependencies that nothing else here needs, so it is a package of its own. */
const BUNDLER = 'bench/forge-bundler';
const ENTRIES = {
  'from-slack': './src/from-slack.ts',
  index: './src/index.ts',
  sweep: './src/sweep.ts',
};
const BOLT_ENTRY = { bolt: './bench/bolt-app.ts' };

/** Forge allows an app 100 MB, and doesn't say whether that is before or after compression. */
export const MAX_UPLOAD_MB = 85;

export type Bundles = {
  readonly folder: string;
  /** The bundled Slack function of Baton, and the bundled Bolt app. */
  readonly files: Readonly<Record<'baton' | 'bolt', string>>;
  /** Baton's code and source maps, all of which `forge deploy` uploads. */
  readonly uploadMb: number;
};

/** Bundles Baton and the Bolt app as `forge deploy` does, and removes the bundles after `use`. */
export async function withBundles<T>(use: (bundles: Bundles) => Promise<T>, { withBolt = true } = {}): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'bench-'));
  try {
    if (!existsSync(`${BUNDLER}/node_modules`)) {
      execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--prefix', BUNDLER], { stdio: 'inherit' });
    }
    const entries = Object.entries({ ...ENTRIES, ...(withBolt && BOLT_ENTRY) }).map(
      ([name, file]) => `${name}=${file}`,
    );
    execFileSync(process.execPath, [`${BUNDLER}/bundle.cjs`, folder, ...entries], { stdio: 'inherit' });
    const files = { baton: join(folder, 'from-slack.cjs'), bolt: join(folder, 'bolt.cjs') };
    const uploaded = readdirSync(folder).filter((file) => !file.startsWith('bolt.'));
    const uploadMb = uploaded.reduce((bytes, file) => bytes + statSync(join(folder, file)).size, 0) / 1e6;
    return await use({ folder, files, uploadMb });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Bundles a script for a child process. */
export async function bundleScript(entry: string, outfile: string): Promise<void> {
  await build({
    bundle: true,
    platform: 'node',
    target: 'node24',
    logLevel: 'error',
    entryPoints: [entry],
    outfile,
    format: 'esm',
  });
}

export function printBundles({ folder, uploadMb }: Bundles): void {
  const sizeOf = (file: string) => {
    const content = readFileSync(join(folder, file));
    return `${round(content.length / 1_024, 0)} KB (${round(gzipSync(content).length / 1_024, 0)} KB gzip)`;
  };
  const onDemand = readdirSync(folder).filter((file) => /^\d+\.cjs$/.test(file));
  const total = onDemand.reduce((sum, file) => sum + readFileSync(join(folder, file)).length, 0);
  printTable(
    'Code of the functions, as deployed',
    ['what', 'size'],
    [
      ['loaded for what comes from Slack', sizeOf('from-slack.cjs')],
      ['loaded for an idle sweep', sizeOf('sweep.cjs')],
      ['loaded for everything else', sizeOf('index.cjs')],
      [`${onDemand.length} files loaded on demand, together`, `${round(total / 1_024, 0)} KB`],
      [`the upload with source maps, of at most ${MAX_UPLOAD_MB} MB`, `${round(uploadMb, 0)} MB`],
      ['a Bolt app with one action', sizeOf('bolt.cjs')],
    ],
  );
}
