import { toAccountId } from '../../base/shared/brand';
import type { ImportReplacement } from './contract';
import type { SiteItem } from './file-schema';
import type { PersonSwap, Section } from './section';

/** Applies the admin's replacements to an item. The notes say what came of each one that concerns it. */
export function replacePeople(
  original: SiteItem,
  replacements: readonly ImportReplacement[],
  { replacePerson = swapIds }: Pick<Section, 'replacePerson'>,
): { item: SiteItem; notes: readonly string[] } {
  let item = original;
  const notes: string[] = [];
  for (const { from, to, name } of replacements) {
    if (!JSON.stringify(item.value).includes(JSON.stringify(from))) continue;
    const formerName = item.names?.[from] ?? from;
    const value = replacePerson(item, { from: toAccountId(from), to: toAccountId(to) });
    if (value === undefined) {
      notes.push(`${name} already has a place here, and doesn’t take that of ${formerName} too.`);
      continue;
    }
    item = { ...item, value, names: { ...item.names, [to]: name } };
    notes.push(`${name} replaces ${formerName}.`);
  }
  return { item, notes };
}

export const swapIds = ({ value }: SiteItem, { from, to }: PersonSwap): SiteItem['value'] =>
  JSON.parse(JSON.stringify(value), (_key, member: unknown) => (member === from ? to : member));
