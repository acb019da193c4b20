/** `npm run explore`. Prints the shortest story of each fault, and the states and time of each definition. */
import { parseArgs } from 'node:util';
import { NARROW, PROCESSES } from '../narrow';
import { SETUPS } from '../setups';
import { EXAMPLES } from './examples';
import { type Finding, SEARCHES, search, textOf } from './search';

const EDITED = Object.fromEntries(Object.entries(NARROW).filter(([name]) => name.startsWith('edited-')));
const GROUPS: Readonly<Record<string, object>> = {
  wide: SETUPS,
  narrow: NARROW,
  edited: EDITED,
  processes: PROCESSES,
  examples: EXAMPLES,
};

const text = { type: 'string' } as const;
const { values } = parseArgs({ options: { depth: text, line: text, only: text, without: text } });
const [depth, most] = [values.depth, values.line].map((each) => (each === undefined ? undefined : Number(each)));
const options = { depth, most, without: values.without?.split(',') };
const names = (values.only ?? 'wide').split(',').flatMap((name) => Object.keys(GROUPS[name] ?? { [name]: true }));
const chosen = Object.entries(SEARCHES).filter(([name]) => names.includes(name));

if (!names.every((name) => name in SEARCHES) || !((depth ?? 1) >= 1 && (most ?? 1) >= 1)) {
  const known = Object.keys({ ...GROUPS, ...SEARCHES });
  console.error(`--depth and --line take a number, and --only takes some of: ${known.join(',')}`);
  process.exit(2);
}

const printed: Finding[] = [];

/** Whether the story only adds actions to one that was printed for the same fault. */
const isRepeat = ({ fault, story }: Finding): boolean =>
  printed.some((each) => each.fault === fault && each.story.every((one) => story.some((other) => one.do === other.do)));

function printCounts(name: string, states: number, actions: number, since?: NodeJS.CpuUsage): void {
  const { user, system } = process.cpuUsage(since);
  const [seconds, megabytes] = [((user + system) / 1e6).toFixed(1), Math.round(process.memoryUsage.rss() / 1e6)];
  console.log(`${name}: ${states} states, ${actions} actions, ${seconds} s of CPU, ${megabytes} MB`);
}

const total = { states: 0, actions: 0 };
for (const [name, setup] of chosen) {
  const [since, findings] = [process.cpuUsage(), search(setup, options)];
  let result = findings.next();
  for (; !result.done; result = findings.next()) {
    if (isRepeat(result.value)) continue;
    printed.push(result.value);
    console.log(`${name}: ${textOf(result.value)}`);
  }
  total.states += result.value.states;
  total.actions += result.value.actions;
  printCounts(name, result.value.states, result.value.actions, since);
}
printCounts(`${printed.length} faults`, total.states, total.actions);
process.exitCode = printed.length > 0 ? 1 : 0;
