import type { ChangeLine } from '../../base/ledger/change-log';
import { toLabel } from '../../base/shared/answer';
import { accountsIn } from '../../site/people/core/erasure';
import { spaceText } from '../core/owning-space';
import { exportDefinition, type StoredDefinition } from './definition-codec';

const MAX_LINES = 50;
const MAX_VALUE_CHARS = 500;

/**
 * Lists the changes for the audit log. Compares the two versions in their exported form, so that no field is missed.
 */
export function changesBetween(former: StoredDefinition | undefined, saved: StoredDefinition): readonly ChangeLine[] {
  const what = `Definition ${saved.definition.name}`;
  const spaceLine = { what: `${what}: Space`, before: spaceOf(former), after: spaceOf(saved) };
  if (former === undefined) return [{ what, after: 'created' }, spaceLine];
  const ownerLine = {
    what: `${what}: Owner`,
    before: former.definition.owner,
    after: saved.definition.owner,
    arePeople: true,
  };
  if (former.state !== saved.state) return [{ what, before: former.state, after: saved.state }, ownerLine];

  const before = new Map(flatten(exportDefinition(former.definition), ''));
  const after = new Map(flatten(exportDefinition(saved.definition), ''));
  const paths = [...new Set([...before.keys(), ...after.keys()])].filter(
    (path) => before.get(path) !== after.get(path),
  );
  const lines = paths.slice(0, MAX_LINES).map((path) => ({
    what: `${what}: ${labelOf(path)}`,
    ...excerpts(before.get(path), after.get(path)),
    arePeople: accountsIn([before.get(path) ?? '', after.get(path) ?? '']).length > 0 || undefined,
  }));
  const omittedCount = paths.length - lines.length;
  return [
    spaceLine,
    ...lines,
    ...(omittedCount > 0 ? [{ what: `${what}: Other changed fields`, after: String(omittedCount) }] : []),
    ownerLine,
  ];
}

/** “Terms, tell” would mean nothing to an admin, so that option gets the editor's name. */
const labelOf = (path: string): string =>
  toLabel(path.replace('terms.tell.people', 'terms.tell.person').replace('terms.tell', 'Tell others when approved'));

const spaceOf = (stored: StoredDefinition | undefined): string | undefined =>
  stored?.definition.space && `${stored.definition.space.name} (${spaceText(stored.definition.space)})`;

/** Lists every plain value with its path, such as `['steps[0].name', 'Legal']`. */
function flatten(value: unknown, path: string): readonly (readonly [path: string, value: string])[] {
  if (value === undefined || value === null) return [];
  if (typeof value !== 'object') return [[path, String(value)]];
  if (Array.isArray(value)) return value.flatMap((child, index) => flatten(child, `${path}[${index}]`));
  return Object.entries(value).flatMap(([name, child]) => flatten(child, path === '' ? name : `${path}.${name}`));
}

/** Returns the first chunk in which two texts differ. They must differ somewhere, or this never ends. */
function excerpts(before: string | undefined, after: string | undefined, from = 0): Omit<ChangeLine, 'what'> {
  const to = from + MAX_VALUE_CHARS;
  if (before?.slice(from, to) === after?.slice(from, to)) return excerpts(before, after, to);
  const cut = (text: string | undefined): string | undefined =>
    text && `${from > 0 ? '…' : ''}${text.slice(from, to)}${text.length > to ? '…' : ''}`;
  return { before: cut(before), after: cut(after) };
}
