import { execSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MAX_PAGE_MB } from '../src/site/subjects/core/model';
import { atMost, type Section } from './budget';
import { bundleScript } from './bundles';

const SHAPES = [
  ['a plain table', 'table', `<tr>${'<td><p>42</p></td>'.repeat(8)}</tr>`],
  ['a list of links', 'ul', '<li><p><a href="https://a.example">Terms</a></p></li>'],
  [
    'prose',
    'div',
    '<p>Customers’ goods can be returned within <strong>thirty</strong> days. We pay for the parcel.</p>',
  ],
] as const;

export async function measureLargePages(): Promise<readonly Section[]> {
  // The first size in the manifest is the default of all functions.
  const allowedMB = Number(/memoryMB: (\d+)/.exec(readFileSync('manifest.yml', 'utf8'))?.[1]);
  // Forge runs on AWS Lambda, which divides a function's memory like this. Otherwise Node goes by the whole computer's.
  const heap = `--max-semi-space-size=${Math.floor(allowedMB / 20)} --max-old-space-size=${Math.ceil(allowedMB * 0.9)}`;
  const folder = mkdtempSync(join(tmpdir(), 'bench-'));
  const [child, file] = [join(folder, 'child.mjs'), join(folder, 'page.json')];
  try {
    await bundleScript('bench/large-page-child.ts', child);
    const lines = SHAPES.map(([name, tag, piece]) => {
      const body = `<${tag}>${piece.repeat((MAX_PAGE_MB * 1_000_000) / Buffer.byteLength(piece) - 1)}</${tag}>`;
      writeFileSync(file, JSON.stringify({ title: name, body, version: { number: 1 }, attachments: [] }));
      // A direct child would inherit this process's peak on Linux, so a shell stays in between.
      const peakMB = Math.round(Number(execSync(`"${process.execPath}" ${heap} "${child}" "${file}" && exit`)));
      const percent = Math.round((100 * peakMB) / allowedMB);
      return atMost(name, percent, 80, `${percent} (${peakMB} MB)`);
    });
    return [{ title: `Peak memory on a page of ${MAX_PAGE_MB} MB, in percent of ${allowedMB} MB`, lines }];
  } finally {
    rmSync(folder, { recursive: true });
  }
}
