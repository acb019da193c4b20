import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { atMost, type Section } from './budget';
import { type Bundles, bundleScript } from './bundles';
import type { Recorded, Recording } from './recording';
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
type Runs = Record<Kind, RunResult[]>;
type Figure = 'loadedMs' | 'cpuMs' | 'processMs';

/** Runs Baton and Bolt alternately on the same request. Baton's time includes all its work before it responds. */
export async function raceCold(recording: Recording, bundles: Bundles): Promise<readonly Section[]> {
  const { secret, requests, formOpening } = recording;
  const [click] = requests;
  if (click === undefined) throw new Error('nothing was recorded');
  const clickRuns = await race(secret, click, bundles);
  printRace('a click', 'the acknowledgement', clickRuns);
  printRace('opening a form', 'Baton’s form, or Bolt’s acknowledgement', await race(secret, formOpening, bundles));
  return [
    {
      title: 'First acknowledgement of a cold process, as a multiple of Bolt’s on the same request',
      lines: [
        atMost('from the loading of the code', ratioOf(clickRuns, 'loadedMs'), BUDGET),
        atMost('the same, processor time', ratioOf(clickRuns, 'cpuMs'), BUDGET),
      ],
    },
  ];
}

const timesOf = (runs: readonly RunResult[], figure: Figure): number[] => runs.map((run) => run[figure]);

const ratioOf = ({ baton, bolt }: Runs, figure: Figure) => medianRatio(timesOf(baton, figure), timesOf(bolt, figure));

function printRace(request: string, end: string, runs: Runs): void {
  const row = (start: string, figure: Figure) => [
    start,
    ...KINDS.map((kind) => round(median(timesOf(runs[kind], figure)), 1)),
    ratioOf(runs, figure),
  ];
  printTable(
    `First request of a cold process, ${request}, median of ${RUNS}, ms`,
    [`from … to ${end}`, 'Baton', 'Bolt', 'ratio'],
    [
      row('the loading of the code', 'loadedMs'),
      row('the same, processor time', 'cpuMs'),
      row('the start of the process (Node itself in both)', 'processMs'),
    ],
  );
  console.log(`Baton's calls before it answers: ${runs.baton[0]?.calls.join(', ')}; Bolt makes none.`);
}

async function race(secret: string, request: Recorded, { folder, files }: Bundles): Promise<Runs> {
  const child = join(folder, 'cold-child.mjs');
  await bundleScript('bench/cold-child.ts', child);

  const file = join(folder, 'request.json');
  const runs: Runs = { baton: [], bolt: [] };
  for (let run = 0; run < RUNS; run += 1) {
    writeFileSync(file, JSON.stringify({ secret, request, headers: signedHeaders(secret, request) }));
    for (const kind of KINDS) {
      const output = execFileSync(process.execPath, [child, kind, files[kind], file]);
      runs[kind].push(runResult.parse(JSON.parse(output.toString())));
    }
  }
  return runs;
}
