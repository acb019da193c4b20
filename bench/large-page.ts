import { execSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fingerprintOf } from '../src/site/subjects/content/fingerprint';
import { pageContent } from '../src/site/subjects/content/page-content';
import { MAX_PAGE_MB } from '../src/site/subjects/core/model';
import { MAX_COMPARED_KB } from '../src/site/subjects/earlier/page-version';
import { atMost, type Section } from './budget';
import { bundleScript } from './bundles';
import type { Task } from './large-page-child';

const SHAPES = [
  ['a plain table', 'table', `<tr>${'<td><p>42</p></td>'.repeat(8)}</tr>`],
  ['a list of links', 'ul', '<li><p><a href="https://a.example">Terms</a></p></li>'],
  [
    'prose',
    'div',
    '<p>Customers’ goods can be returned within <strong>thirty</strong> days. We pay for the parcel.</p>',
  ],
] as const;

const words = (seed: number, count: number): string =>
  Array.from({ length: count }, (_, n) => (50_000 + (((seed * count + n) * 48_271) % 999_983)).toString(36)).join(' ');

const row = (...cells: readonly unknown[]): string =>
  `<tr>${cells.map((each) => `<td><p>${each}</p></td>`).join('')}</tr>`;

/** Each writes the nth block of version 1 or 2. */
const EDITS: readonly (readonly [name: string, tag: string, block: (n: number, version: number) => string])[] = [
  ['a rewritten page', 'div', (n, version) => `<p>${words(2 * n + version, 30)}.</p>`],
  ['an edit in every paragraph', 'div', (n, version) => `<p>${words(n, 30)} ${version}.</p>`],
  ['a rewritten list of short items', 'ul', (n, version) => `<li><p>${words(2 * n + version, 1)}</p></li>`],
  ['a rewritten table', 'table', (n, version) => row(...words(2 * n + version, 8).split(' '))],
  ['a table with an edit in every row', 'table', (n, version) => row(words(n, 2), words(n, 1), words(n, 3), version)],
  ['a table with an edit in every cell', 'table', (n, version) => row(n, ...Array(7).fill(version))],
];

function pageOf(bytes: number, tag: string, block: (n: number) => string): string {
  const blocks: string[] = [];
  for (let size = 0; size < bytes - 300; size += Buffer.byteLength(blocks.at(-1) ?? ''))
    blocks.push(block(blocks.length));
  const body = `<${tag}>${blocks.join('')}</${tag}>`;
  return JSON.stringify({ title: 'Terms', body, version: { number: 1 }, attachments: [] });
}

export async function measureLargePages(): Promise<readonly Section[]> {
  // The first size in the manifest is the default of all functions.
  const allowedMB = Number(/memoryMB: (\d+)/.exec(readFileSync('manifest.yml', 'utf8'))?.[1]);
  // Forge runs on AWS Lambda, which divides a function's memory like this. Otherwise Node goes by the whole computer's.
  const heap = `--max-semi-space-size=${Math.floor(allowedMB / 20)} --max-old-space-size=${Math.ceil(allowedMB * 0.9)}`;
  const folder = mkdtempSync(join(tmpdir(), 'bench-'));
  const child = join(folder, 'child.mjs');

  function measure(name: string, task: Task, files: Readonly<Record<string, string>>) {
    for (const [file, json] of Object.entries(files)) writeFileSync(join(folder, `${file}.json`), json);
    // A direct child would inherit this process's peak on Linux, so a shell stays in between.
    const peakMB = Math.round(Number(execSync(`"${process.execPath}" ${heap} "${child}" ${task} "${folder}" && exit`)));
    const percent = Math.round((100 * peakMB) / allowedMB);
    return atMost(name, percent, 80, `${percent} (${peakMB} MB)`);
  }

  try {
    await bundleScript('bench/large-page-child.ts', child);
    const largest = SHAPES.flatMap(([name, tag, piece]) => {
      const page = pageOf(MAX_PAGE_MB * 1_000_000, tag, () => piece);
      return [
        measure(name, 'hash', { before: page, after: page }),
        measure(`${name}, as a whole text`, 'read', { after: page }),
      ];
    });
    const compared = EDITS.map(([name, tag, block]) => {
      const [before = '', after = ''] = [1, 2].map((version) =>
        pageOf(MAX_COMPARED_KB * 1_000, tag, (n) => block(n, version)),
      );
      const fingerprint = fingerprintOf(pageContent(JSON.parse(before)), { parts: ['body'], ignoreWhitespace: true });
      return measure(name, 'compare', { before, after, fingerprint: JSON.stringify(fingerprint) });
    });
    return [
      { title: `Peak memory on a page of ${MAX_PAGE_MB} MB, in percent of ${allowedMB} MB`, lines: largest },
      { title: `Peak memory when comparing ${MAX_COMPARED_KB} KB, in percent of ${allowedMB} MB`, lines: compared },
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
}
