import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { counted, type Section } from './budget';
import { type Bundles, bundleScript } from './bundles';
import type { Recording } from './recording';
import { median, medianRatio, printTable, quantile, ratios, round } from './table';

const micros = z.array(z.number()).min(1);
const answer = z.object({
  results: z.array(
    z.object({
      name: z.string(),
      bytes: z.number(),
      calls: z.array(z.string()),
      micros: z.object({ baton: micros, handlingOnly: micros, bolt: micros }),
    }),
  ),
  /** A failed request must not count as a fast one. */
  failures: z.tuple([]),
});
type RequestResult = z.infer<typeof answer>['results'][number];

const spread = (values: readonly number[]) => `${round(quantile(values, 0.1))}–${round(quantile(values, 0.9))}`;

export async function raceWarm(recording: Recording, { folder, files }: Bundles): Promise<readonly Section[]> {
  const child = join(folder, 'warm-child.mjs');
  const given = join(folder, 'recording.json');
  await bundleScript('bench/warm-child.ts', child);
  writeFileSync(given, JSON.stringify(recording));
  const output = execFileSync(process.execPath, [child, files.baton, files.bolt, given], { maxBuffer: 1e8 });
  const { results } = answer.parse(JSON.parse(output.toString()));

  printTable(
    'A request from Slack in a warm process: microseconds, and the ratio to Bolt round by round (median, tenth to ninetieth)',
    [
      'request',
      'bytes',
      'Bolt',
      'same work',
      'ratio',
      'spread',
      'all of it',
      'ratio',
      'spread',
      'KVS reads',
      'writes',
      'pushes',
      'to Slack',
    ],
    results.map((each) => {
      const { baton, handlingOnly, bolt } = each.micros;
      const [same, all] = [ratios(handlingOnly, bolt), ratios(baton, bolt)];
      const of = (kind: 'baton' | 'handlingOnly' | 'bolt') => Math.round(median(each.micros[kind]));
      return [
        each.name,
        each.bytes,
        of('bolt'),
        of('handlingOnly'),
        round(median(same)),
        spread(same),
        of('baton'),
        round(median(all)),
        spread(all),
        ...operationsOf(each),
      ];
    }),
  );
  console.log(NOTES);
  return [
    {
      title: 'Verify, parse and acknowledge in a warm process, as a multiple of Bolt’s',
      lines: results.flatMap((each) => [
        counted(`${each.name}: the same work`, medianRatio(each.micros.handlingOnly, each.micros.bolt)),
        counted(
          `${each.name}: all that Baton does before it answers`,
          medianRatio(each.micros.baton, each.micros.bolt),
        ),
      ]),
    },
  ];
}

const READS = ['kvs secret/get', 'kvs get', 'kvs entity/get', 'kvs batch/get', 'kvs entity/query', 'kvs query'];

function operationsOf({ calls }: RequestResult): readonly number[] {
  const store = calls.filter((call) => call.startsWith('kvs '));
  const reads = store.filter((call) => READS.includes(call)).length;
  const of = (what: string) => calls.filter((call) => call === what).length;
  return [reads, store.length - reads, of('queue push'), of('call to Slack')];
}

const NOTES = `
Bolt:       its own receiver for function platforms (AwsLambdaReceiver), called as the platform calls it: no socket on either
            side. It verifies, parses, authorizes from a constant, runs one listener that acknowledges, and stores nothing.
same work:  Baton's way in (size, signature on both sides of now, schema of the payload) with nothing behind it.
all of it:  Baton's web trigger as deployed: also makes the app, reads the secret, the message and the approval from the
            store, decides, writes, answers the person, asks for the relay. The store answers at once from memory.`;
