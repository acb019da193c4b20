import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import ts from 'typescript';

/**
 * Finds every stored shape in the source: an object schema with the member `v`. It asks the compiler, so that a new
 * one is found without being exported or listed.
 */

/**
 * `members` has the member names and the enum values (`'open'`) at each path. A variant of a union is named after its
 * tag, as in `progress(dead)`. An object that stands in several places is spelled out in the first.
 */
export type Format = { readonly name: string; readonly v: number; readonly members: Readonly<Record<string, string>> };

export const PIN_FILE = join(import.meta.dirname, 'formats.jsonl');

/** What these files store is a cache or a lock: Baton can do without it, so an older version may lose a member. */
const EXEMPT = [
  'assignments/definition/assignable.ts',
  'base/runtime/lease.ts',
  'features/slack-setup/oauth-attempts.ts',
  'messaging/bridge/events.ts',
  'messaging/delivery/channel-pace.ts',
  'messaging/delivery/default-channel/stored-checks.ts',
  'messaging/delivery/open-homes.ts',
  'messaging/workspaces/inbound-check.ts',
  'site/people/person-cache.ts',
  'site/people/slack-user-search.ts',
];
const TAGS = ['type', 'op', 'status', 'state', 'kind'];

export const readPins = (): readonly Format[] =>
  readFileSync(PIN_FILE, 'utf8')
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));

/** Each is named after its file. The second one of a file ends in `#2`. */
export function readFormats(): readonly Format[] {
  const { config } = ts.readConfigFile('tsconfig.json', ts.sys.readFile);
  const files = ts.sys
    .readDirectory('src', ['.ts'])
    .filter((file) => !EXEMPT.includes(relative('src', file)) && /\bv: z\./.test(readFileSync(file, 'utf8')));
  const program = ts.createProgram(files, ts.convertCompilerOptionsFromJson(config.compilerOptions, '.').options);
  const checker = program.getTypeChecker();

  function memberOf(type: ts.Type, name: string): ts.Type {
    const symbol = type.getProperty(name);
    if (symbol === undefined) throw new Error(`${checker.typeToString(type)} has no member ${name}`);
    return checker.getTypeOfSymbol(symbol);
  }

  return files.flatMap((file) =>
    storedSchemasIn(program.getSourceFile(file)).map((schema, index): Format => {
      const stored = memberOf(memberOf(checker.getTypeAtLocation(schema), '_zod'), 'output');
      const versions = variantsOf(memberOf(stored, 'v')).map((each) => Number(checker.typeToString(each)));
      const name = relative('src', file) + (index === 0 ? '' : `#${index + 1}`);
      return { name, v: Math.max(...versions), members: membersOf(checker, stored) };
    }),
  );
}

/** What `present` has, and `pinned` lacks. */
const additionsTo = (pinned: Format, present: Format): readonly string[] =>
  Object.entries(present.members).flatMap(([path, words]) => {
    const known = pinned.members[path]?.split(' ') ?? [];
    return words.split(' ').flatMap((word) => (known.includes(word) ? [] : [path === '' ? word : `${path}.${word}`]));
  });

/** Says what to do if `present` has gained a member or an enum value without a higher `v`. */
export function forgottenRaise(pins: readonly Format[], present: Format): string | undefined {
  const pinned = pins.find(({ name }) => name === present.name);
  if (pinned === undefined || present.v > pinned.v) return undefined;
  const added = additionsTo(pinned, present);
  if (added.length === 0) return undefined;
  return (
    `Format ${pinned.v} in src/${pinned.name} has gained ${added.join(', ')}, which an older Baton would erase or ` +
    `misread. Write \`v: ${pinned.v + 1}\`, let the schema accept it beside the older formats, and run \`${PIN_COMMAND}\`.`
  );
}

export const PIN_COMMAND = 'npx tsx test/stored/pin-formats.ts';

function storedSchemasIn(node: ts.Node | undefined): readonly ts.Node[] {
  if (node === undefined) return [];
  if (ts.isPropertyAssignment(node) && /^v: z\./.test(node.getText())) return [node.parent.parent];
  const found: ts.Node[] = [];
  node.forEachChild((child) => void found.push(...storedSchemasIn(child)));
  return found;
}

const variantsOf = (type: ts.Type): readonly ts.Type[] => (type.isUnion() ? type.types : [type]);

function membersOf(checker: ts.TypeChecker, root: ts.Type): Format['members'] {
  const words = new Map<string, Set<string>>();
  const firstPaths = new Map<ts.Type, string>();
  const add = (path: string, word: string) => words.set(path, (words.get(path) ?? new Set<string>()).add(word));

  function tagOf(variant: ts.Type): string {
    const tag = TAGS.map((name) => variant.getProperty(name)).find(Boolean);
    const values = tag ? variantsOf(checker.getTypeOfSymbol(tag)) : [];
    const [first] = values.flatMap((each) => (each.isStringLiteral() ? [each.value] : [])).sort();
    return first === undefined ? '' : `(${first})`;
  }

  function visit(type: ts.Type, path: string): void {
    const objects = variantsOf(type).filter(isObject);
    for (const each of variantsOf(type)) if (each.isStringLiteral()) add(path, `'${each.value}'`);
    const placed = objects.map((object) => ({ object, at: objects.length > 1 ? path + tagOf(object) : path }));
    for (const { object, at } of placed.sort((a, b) => (a.at < b.at ? -1 : 1))) visitObject(object, at);
  }

  function visitObject(object: ts.Type, path: string): void {
    for (const { type } of checker.getIndexInfosOfType(object)) visit(type, path);
    if (checker.isArrayLikeType(object) || firstPaths.has(object)) return;
    firstPaths.set(object, path);
    for (const member of object
      .getProperties()
      .slice()
      .sort((a, b) => (a.name < b.name ? -1 : 1))) {
      add(path, member.name);
      visit(checker.getTypeOfSymbol(member), path === '' ? member.name : `${path}.${member.name}`);
    }
  }

  visit(root, '');
  return Object.fromEntries([...words].map(([path, found]) => [path, [...found].sort().join(' ')]));
}

/** A branded ID is an intersection with `string`. */
const isObject = (type: ts.Type): boolean =>
  type.isIntersection() ? type.types.every(isObject) : (type.flags & ts.TypeFlags.Object) !== 0;
