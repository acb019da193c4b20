import { diffArrays, diffWordsWithSpace } from 'diff';

/** Text without a change of style. `at` identifies it in its source, and is missing if it can't be edited. */
export type TextRun = { text: string; at?: number };

/** `tag` is an HTML element, or `toc`, `mention`, or `macro` (Baton's own). */
export type Part = {
  tag: string;
  children: Tree;
  props?: { className?: string; href?: string; colSpan?: number; rowSpan?: number };
};

/** Storage format or ADF, as it is drawn. */
export type Tree = readonly (TextRun | Part)[];

/** The new text of runs, by their `at`. */
export type Edits = Readonly<Record<number, string>>;

/** `write` changes nothing but the edited runs. */
export type Parsed = { tree: Tree; write: (edits: Edits) => string };

export const part = (tag: string, children: Tree = [], props?: Part['props']): Part => ({ tag, children, props });
export const label = (className: string, text: string): Part => part('span', [{ text }], { className });
export const mention = (accountId: string): Part => part('mention', [{ text: accountId }]);
export const task = (isDone: boolean, body: Tree): Part =>
  part('li', body, { className: isDone ? 'task done' : 'task' });
export const panel = (kind: string, body: Tree): Part => part('div', body, { className: `panel panel-${kind}` });
export const status = (color: string, text: string): Part => label(`lozenge lozenge-${color.toLowerCase()}`, text);
export const expand = (title: string, body: Tree): Part =>
  part('details', [part('summary', [{ text: title || 'Click here to expand…' }]), ...body]);
export const date = (value: string | number): Part =>
  label('chip', new Date(value).toLocaleDateString(undefined, { dateStyle: 'medium', timeZone: 'UTC' }));
export const cell = (tag: string, body: Tree, { colspan, rowspan }: Record<string, unknown>): Part =>
  part(tag, body, { colSpan: Number(colspan) || 1, rowSpan: Number(rowspan) || 1 });

export const textOf = (tree: Tree): string =>
  tree.map((node) => ('text' in node ? node.text : textOf(node.children))).join('');

export const partsIn = (tree: Tree): Part[] =>
  tree.flatMap((node) => ('text' in node ? [] : [node, ...partsIn(node.children)]));

const keyOf = (node: TextRun | Part): string =>
  JSON.stringify(node, (key, value) => (key === 'at' ? undefined : value));

/** Both versions in one tree, with what was removed and added marked. */
export function compare(before: Tree, after: Tree): Tree {
  const [old, current] = [[...before], [...after]];
  const changes = diffArrays(before.map(keyOf), after.map(keyOf));
  return changes.flatMap(({ added, removed, count }, index): Tree => {
    if (removed) return changes[index + 1]?.added ? [] : old.splice(0, count).map((node) => mark('del', node));
    const previous = changes[index - 1];
    const replaced = previous?.removed ? previous.count : 0;
    const [gone, come] = [old.splice(0, added ? replaced : count), current.splice(0, count)];
    if (!added) return come;
    const rest = gone.slice(count).map((node) => mark('del', node));
    return [...come.flatMap((node, n) => compareNodes(gone[n], node)), ...rest];
  });
}

function compareNodes(before: TextRun | Part | undefined, after: TextRun | Part): Tree {
  if (before === undefined) return [mark('ins', after)];
  if ('text' in before && 'text' in after) {
    return diffWordsWithSpace(before.text, after.text).map(({ added, removed, value: text }) =>
      added || removed ? mark(added ? 'ins' : 'del', { text }) : { text },
    );
  }
  const isAlike = keyOf({ ...before, children: [] }) === keyOf({ ...after, children: [] });
  return isAlike && 'tag' in before && 'tag' in after && after.tag !== 'mention'
    ? [{ ...after, children: compare(before.children, after.children) }]
    : [mark('del', before), mark('ins', after)];
}

const mark = (tag: 'ins' | 'del', node: TextRun | Part): Part =>
  'text' in node || node.tag === 'mention'
    ? part(tag, [node])
    : { ...node, children: node.children.map((child) => mark(tag, child)) };
