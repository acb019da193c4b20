import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { atMost, type Section } from './budget';
import { type Bundles, bundleScript } from './bundles';
import type { Recording } from './recording';
import { signedHeaders } from './sign';
import { median, medianRatio, printTable, round } from './table';

const RUNS = 31;
const KINDS = ['baton', 'bolt'] as const;
type Kind = (typeof KINDS)[number];
const BUDGET = 0.7;

const runResult = z.object({
  statusCode: z.literal(200),
  calls: z.array(z.string()),
  /** A failed request must not count as a fast start. */
  failures: z.tuple([]),
  loadedMs: z.number(),
  cpuMs: z.number(),
  processMs: z.number(),
});
type RunResult = z.infer<typeof runResult>;

/** Runs Baton and Bolt alternately on the same request. Baton's time includes all its work before it responds. */
export async function raceCold(recording: Recording, bundles: Bundles): Promise<readonly Section[]> {
  const runs = await race(recording, bundles);
  const of = (kind: Kind, pick: (run: RunResult) => number) => median(runs[kind].map(pick));
  const ratio = (pick: (run: RunResult) => number) => medianRatio(runs.baton.map(pick), runs.bolt.map(pick));
  const row = (what: string, pick: (run: RunResult) => number) => {
    return [what, round(of('baton', pick), 1), round(of('bolt', pick), 1), ratio(pick)];
  };
  const rows = [
    row('the loading of the code', ({ loadedMs }) => loadedMs),
    row('the same, processor time', ({ cpuMs }) => cpuMs),
    row('the start of the process (Node itself in both)', ({ processMs }) => processMs),
  ];
  printTable(
    `First acknowledgement of a cold process, a click, median of ${RUNS}, ms`,
    ['from … to the acknowledgement', 'Baton', 'Bolt', 'ratio'],
    rows,
  );
  console.log(`Baton's calls before it answers: ${runs.baton[0]?.calls.join(', ')}; Bolt makes none.`);
  return [
    {
      title: 'First acknowledgement of a cold process, as a multiple of Bolt’s on the same request',
      lines: [
        atMost(
          'from the loading of the code',
          ratio(({ loadedMs }) => loadedMs),
          BUDGET,
        ),
        atMost(
          'the same, processor time',
          ratio(({ cpuMs }) => cpuMs),
          BUDGET,
        ),
      ],
    },
  ];
}

async function race({ secret, requests }: Recording, { folder, files }: Bundles): Promise<Record<Kind, RunResult[]>> {
  const [request] = requests;
  if (request === undefined) throw new Error('nothing was recorded');
  const child = join(folder, 'cold-child.mjs');
  await bundleScript('bench/cold-child.ts', child);

  const file = join(folder, 'request.json');
  const runs: Record<Kind, RunResult[]> = { baton: [], bolt: [] };
  for (let run = 0; run < RUNS; run += 1) {
    writeFileSync(file, JSON.stringify({ secret, request, headers: signedHeaders(secret, request) }));
    for (const kind of KINDS) {
      const output = execFileSync(process.execPath, [child, kind, files[kind], file]);
      runs[kind].push(runResult.parse(JSON.parse(output.toString())));
    }
  }
  return runs;
}
