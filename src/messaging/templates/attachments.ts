import { filesEnding, type ShownFiles } from '../../base/shared/attachments/shown-files';
import type { Line } from './fill';

export const MAX_FILES_CHARS = 600;

/** "Attachments: quote.pdf, plan.png", or no line. */
export function fileLines(files: ShownFiles | undefined): readonly Line[] {
  if (files === undefined) return [];
  const links = files.links.flatMap(({ name, url }, index) => [
    { part: index === 0 ? ' ' : ', ' },
    { part: name, url },
  ]);
  return [[{ part: `${files.label}:`, styles: ['bold'] }, ...links, { part: filesEnding(files) }]];
}
