import { join } from 'node:path';
import ts from 'typescript';

/**
 * Objects by name, each with the types of its members, such as `'open'|'closed'|undefined`. `@name` is another object,
 * the member `steps[]` stands for the elements of `steps`, and `*` for any key. The variants of a union are merged.
 */
export type Shapes = Record<string, Record<string, string>>;

/** The object that has a member for each action and route. */
export const ROOT = '@Answers';

/** Reads the shapes from the compiler, because no sample of responses would have every optional member and variant. */
export function readShapes(): Shapes {
  const file = join(import.meta.dirname, 'answers.ts');
  const { config } = ts.readConfigFile('tsconfig.json', ts.sys.readFile);
  const program = ts.createProgram([file], ts.convertCompilerOptionsFromJson(config.compilerOptions, '.').options);
  const declaration = program.getSourceFile(file)?.statements.at(-1);
  if (declaration === undefined) throw new Error(`${file} is empty`);
  const checker = program.getTypeChecker();
  return shapesOf(checker, checker.getTypeAtLocation(declaration));
}

function shapesOf(checker: ts.TypeChecker, root: ts.Type): Shapes {
  const shapes: Shapes = {};
  const named: { variants: readonly ts.Type[]; name: string }[] = [];

  function scalarOf(type: ts.Type): string | undefined {
    if (type.isIntersection()) return type.types.map(scalarOf).find(Boolean);
    if (type.isStringLiteral()) return `'${type.value}'`;
    if (type.flags & ts.TypeFlags.StringLike) return 'string';
    if (type.flags & ts.TypeFlags.Object) return undefined;
    return checker.typeToString(checker.getBaseTypeOfLiteralType(type));
  }

  function membersOf(type: ts.Type): (readonly [string, ts.Type])[] {
    return [
      ...type.getProperties().map((each) => [each.name, checker.getTypeOfSymbol(each)] as const),
      ...checker.getIndexInfosOfType(type).map((each) => ['*', each.type] as const),
    ];
  }

  function describeMember(member: string, types: readonly ts.Type[]): [string, string][] {
    const variants = [...new Set(types.flatMap((type) => (type.isUnion() ? type.types : type)))];
    const lists = variants.filter((type) => checker.isArrayType(type) || checker.isTupleType(type));
    const objects = variants.filter((type) => !lists.includes(type) && scalarOf(type) === undefined);
    const kinds = [...new Set(variants.flatMap((type) => scalarOf(type) ?? []))].sort();
    if (objects.length > 0) kinds.push(nameOf(objects, member));
    if (lists.length === 0) return [[member, kinds.join('|')]];
    const elements = lists.flatMap((type) => type.getNumberIndexType() ?? []);
    return [[member, [...kinds, 'list'].join('|')], ...describeMember(`${member}[]`, elements)];
  }

  function nameOf(variants: readonly ts.Type[], member: string): string {
    const known = named.find(
      (each) => each.variants.length === variants.length && variants.every((type) => each.variants.includes(type)),
    );
    if (known !== undefined) return known.name;
    const name = `@${member}` in shapes ? `@${member}${named.length}` : `@${member}`;
    named.push({ variants, name });
    shapes[name] = {};
    const members = new Map<string, readonly ts.Type[]>();
    for (const [key, type] of variants.flatMap(membersOf)) members.set(key, [...(members.get(key) ?? []), type]);
    shapes[name] = Object.fromEntries([...members].flatMap(([key, types]) => describeMember(key, types)));
    return name;
  }

  nameOf([root], ROOT.slice(1));
  return shapes;
}

const isObject = (kind: string) => kind.startsWith('@');
const isLiteral = (kind: string) => kind.startsWith("'");
const unnamed = (kind: string) => (isObject(kind) ? 'object' : kind);
const widen = (kind: string) => (isLiteral(kind) ? 'string' : unnamed(kind));

/** A member may gain values, but must not lose a value or gain a type. */
const keeps = (before: readonly string[], after: readonly string[]) =>
  after.every((kind) => before.map(widen).includes(widen(kind))) &&
  before.every((kind) => kind === 'undefined' || after.map(unnamed).includes(unnamed(kind)));

/** The changes that would break a caller who relies on `released`. */
export function breakingChanges(released: Shapes, present: Shapes): readonly string[] {
  const compared = new Set<string>();

  function compare(path: string, old: string | undefined, current: string | undefined): string[] {
    if (old === undefined || current === undefined || compared.has(old + current)) return [];
    compared.add(old + current);
    return Object.entries(released[old] ?? {}).flatMap(([member, was]) => {
      const is = present[current]?.[member] ?? 'missing';
      const [before, after] = [was.split('|'), is.split('|')];
      if (!keeps(before, after)) return `${path}${member} was ${was} and is ${is}`;
      return compare(`${path}${member}.`, before.find(isObject), after.find(isObject));
    });
  }

  return compare('', ROOT, ROOT);
}
