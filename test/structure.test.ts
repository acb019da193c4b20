import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { cruise } from 'dependency-cruiser';
import { expect, it, onTestFinished } from 'vitest';

const { forbidden } = createRequire(import.meta.url)('../.dependency-cruiser.cjs');

/** Returns the names of the rules that an import between two files of `src/` breaks. */
async function rulesBrokenBy(from: string, to: string): Promise<readonly string[]> {
  const baseDir = mkdtempSync(join(tmpdir(), 'imports-'));
  onTestFinished(() => rmSync(baseDir, { recursive: true }));
  const files = { [from]: `import './${relative(dirname(from), to)}';`, [to]: 'export {};' };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(baseDir, 'src', name)), { recursive: true });
    writeFileSync(join(baseDir, 'src', `${name}.ts`), text);
  }
  const { output } = await cruise(['src'], { baseDir, validate: true, ruleSet: { forbidden } });
  return Object(output).summary.violations.map(({ rule }: { rule: { name: string } }) => rule.name);
}

it.each([
  ['approvals/store/planted', 'approvals/process/target', ['floors-import-downward']],
  ['approvals/notify/subject/planted', 'approvals/services', ['floors-import-downward']],
  ['approvals/panel/planted', 'approvals/relay', ['floors-import-downward']],
  ['approvals/panel/planted', 'approvals/settings/target', ['siblings-are-independent']],
  ['approvals/module', 'approvals/loose-file', ['every-file-has-a-floor']],
  ['assignments/definition/planted', 'assignments/settings/target', ['floors-import-downward']],
  ['assignments/router/planted', 'assignments/on-call/target', ['floors-import-downward']],
  ['assignments/router/planted', 'approvals/store/target', ['siblings-are-independent']],
  ['messaging/delivery/planted', 'approvals/store/target', ['layers-import-downward']],
  ['approvals/process/planted', 'approvals/store/target', []],
])('reports an import from %s to %s as violating the rules %j', async (from, to, rules) => {
  expect(await rulesBrokenBy(from, to)).toEqual(rules);
});

it('keeps every folder in src/ to 25 files', () => {
  const folders = Map.groupBy(globSync('src/**/*.ts'), (file) => dirname(file));

  expect([...folders].filter(([, files]) => files.length > 25).map(([folder]) => folder)).toEqual([]);
});

it.each([
  ['the app and its pages', ['src/**/*.ts', 'static/app/src/**/*.{ts,tsx}']],
  ['the sandbox', ['sandbox/**/*.{ts,tsx}']],
])('gives each exported type of %s its own name', (_, patterns) => {
  const names = globSync(patterns).flatMap(
    (file) => readFileSync(file, 'utf8').match(/(?<=^export (?:type|interface|class) )\w+/gm) ?? [],
  );

  expect(names.filter((name, index) => names.indexOf(name) < index)).toEqual([]);
});

it.each([
  ['a select that searches', /\bAsync\w*Select\b|\bloadOptions\b|select\/async/, []],
  ['the words of a deadline', /\b(format(?!Deadline)\w+|momentText)\([\w.?]*\b(dueAt|dueOn|overdueSince)\b/, []],
  ['cached answers', /\bsetQuer(y|ies)Data\b/, ['api.ts']],
])('leaves %s to the shared code of the pages', (_, pattern, allowed) => {
  const cwd = 'static/app/src';
  const files = globSync('**/*.{ts,tsx}', { cwd });

  expect(files.filter((file) => pattern.test(readFileSync(join(cwd, file), 'utf8')))).toEqual(allowed);
});
