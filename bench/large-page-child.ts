import { readFileSync } from 'node:fs';
import '../src/approvals/calls';
import '../src/approvals/process/upkeep';
import type { Approval } from '../src/approvals/core/model';
import { createBaselines } from '../src/approvals/process/baselines';
import { createReading, type Reader } from '../src/approvals/process/reading';
import { fingerprintOf } from '../src/site/subjects/content/fingerprint';
import { pageContent } from '../src/site/subjects/content/page-content';
import type { SubjectState } from '../src/site/subjects/core/model';

/** Runs one task in a process of its own, with the approvals' code loaded, and prints its peak memory. */
const [, , task = '', folder = ''] = process.argv;
const load = async (name: string) => JSON.parse(await new Response(readFileSync(`${folder}/${name}.json`)).text());

const changes = { parts: ['body'], ignoreWhitespace: true };
const state = { subject: { kind: 'page' }, content: pageContent(await load('after')) } as SubjectState;
if (state.content.isTooLarge) throw new Error('the page is over the limit');
const content = fingerprintOf(state.content, changes);
const approval = {
  subject: state.subject,
  basis: content,
  steps: [],
  terms: { changes, onApproved: [] },
} as unknown as Approval;
const baselines = createBaselines({ confluence: { fetchPageAtVersion: () => load('before') } } as never);

const TASKS = {
  /** Reads a second version, as the macro can. */
  hash: async () => fingerprintOf(pageContent(await load('before')), changes),
  read: () => createReading({ baselines }).read(approval, state, { id: 'reader' } as Reader),
  /** A reader can have two baselines. */
  async compare() {
    const source = { content: await load('fingerprint') };
    const compare = () => baselines.compare(approval, source, { state, content });
    const both = [await compare(), await compare()];
    if (both.some(({ baseline }) => !baseline.isVerified)) throw new Error('the versions weren’t compared');
  },
};

export type Task = keyof typeof TASKS;

await TASKS[task as Task]();
process.stdout.write(String(process.resourceUsage().maxRSS / 1_024));
