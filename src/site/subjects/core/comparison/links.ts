/** Adds the addresses of files and pages, for a reader with an account. Confluence checks their access when they click. */

import { type Cell, type Document, isWebLink, type LinkTarget, type Passage, type Run } from '../document';
import type { Subject } from '../model';

type Page = Pick<Subject, 'id' | 'url' | 'container'>;

export const linkedPassages = (passages: readonly Passage[], page: Page): readonly Passage[] =>
  passages.map((each) => (hasTarget(each.pieces) ? { ...each, pieces: linked(each.pieces, page) } : each));

export function linkedDocument(document: Document, page: Page): Document {
  const linkedCell = (cell: Cell): Cell => ({ ...cell, runs: linked(cell.runs, page) });
  return document.map((block) =>
    block.cells.some(({ runs }) => hasTarget(runs)) ? { ...block, cells: block.cells.map(linkedCell) } : block,
  );
}

const hasTarget = (runs: readonly Run[]): boolean => runs.some(({ target }) => target);

/** A picture that its author has linked to the web keeps that link. */
const linked = <T extends Run>(runs: readonly T[], page: Page): readonly T[] =>
  runs.map((run) => (run.target && !isWebLink(run.href ?? '') ? { ...run, href: addressOf(run.target, page) } : run));

function addressOf(target: LinkTarget, page: Page): string {
  const url = new URL(pathOf(target, page), page.url);
  url.hash = target.anchor ?? '';
  return url.href;
}

/** A file's address needs the ID of its page. So a file of a page that is named by its title leads to that page. */
function pathOf({ file, title, space, id, day }: LinkTarget, page: Page): string {
  if (title) {
    const postingDay = day ? `&postingDay=${encoded(day)}` : '';
    return `/wiki/pages/viewpage.action?spaceKey=${encoded(space ?? page.container)}&title=${encoded(title)}${postingDay}`;
  }
  if (file) return `/wiki/download/attachments/${encoded(id ?? page.id)}/${encoded(file)}`;
  if (id) return `/wiki/pages/viewpage.action?pageId=${encoded(id)}`;
  return space ? `/wiki/spaces/${encoded(space)}` : page.url;
}

/** `encodeURIComponent` throws at half of a character. */
const encoded = (text: string): string => encodeURIComponent(text.replace(/\p{Surrogate}/gu, ''));
