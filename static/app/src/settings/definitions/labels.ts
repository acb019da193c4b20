import { capitalize } from '../../../../../src/base/shared/format';
import { definitionTexts } from '../../texts/definitions';
import { tellTexts } from '../../texts/tell-others';

const texts = definitionTexts.paths;

/** Converts a path to a readable label, such as `Step 2, quorum, pass`. */
export function labelOf(path: string): string {
  const parts = path.split('.').map((name) => /^([^[]*)(?:\[(\d+)\])?/.exec(name) ?? []);
  const labels = parts.map(([, name = '', index], position) => {
    const label = LABELS[`${parts[position - 1]?.[1]}.${name}`] ?? LABELS[name] ?? name;
    return index === undefined ? label : `${SINGULAR[name] ?? label} ${Number(index) + 1}`;
  });
  return capitalize(labels.filter((label) => label !== '').join(', '));
}

const SINGULAR: Record<string, string | undefined> = texts.items;

const LABELS: Record<string, string | undefined> = { ...texts.members, tell: tellTexts.path };
