import { type Tree, walk } from '../content/tree';
import type { LinkTarget } from '../core/document';

/** The first file, page, blog post, or space that these elements of the storage format name. */
export function linkTargetIn(tree: Tree): LinkTarget | undefined {
  for (const visit of walk(tree)) {
    if (typeof visit === 'string') continue;
    const { name, attributes, label, children } = visit.element;
    if (name === 'ri:attachment') {
      const owner = children.find((each) => typeof each !== 'string');
      return { ...(owner && placeIn(owner.attributes)), file: attributes['ri:filename'] ?? label };
    }
    if (/^ri:(?:page|blog-post|content-entity|space)$/.test(name)) return placeIn(attributes);
  }
  return undefined;
}

const placeIn = (attributes: Readonly<Record<string, string>>): LinkTarget => ({
  space: attributes['ri:space-key'],
  title: attributes['ri:content-title'],
  id: attributes['ri:content-id'],
  day: attributes['ri:posting-day'],
});
