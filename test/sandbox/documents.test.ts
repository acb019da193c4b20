import { expect, it } from 'vitest';
import { parseStorage } from '../../sandbox/ui/src/document/storage';
import { compare, type TextRun, type Tree, textOf } from '../../sandbox/ui/src/document/tree';
import { PAGE_BODIES } from '../../sandbox/world/content/pages';
import { companyWorld } from '../../sandbox/world/service-desk';
import { worldBody } from '../../sandbox/world/world-body';
import { RECORDED_PAGES } from '../support/recorded-pages';

const SOURCES = [
  ...Object.values(PAGE_BODIES).map(({ value }) => value),
  ...RECORDED_PAGES.map(({ storage }) => storage),
];

const runsIn = (tree: Tree, without?: string): TextRun[] =>
  tree.flatMap((node) => {
    if ('text' in node) return [node];
    return node.tag === without ? [] : runsIn(node.children, without);
  });

it('changes only the edited texts of a page', () => {
  for (const source of SOURCES) {
    const { tree, write } = parseStorage(source);
    const edited = write(
      Object.fromEntries(runsIn(tree).flatMap(({ at }) => (at === undefined ? [] : [[at, '<$&>']]))),
    );

    expect(edited.match(/<[^>]*>/g)).toEqual(source.match(/<[^>]*>/g));
    expect(runsIn(parseStorage(edited).tree).filter(({ at, text }) => at !== undefined && text !== '<$&>')).toEqual([]);
  }
});

it('keeps both texts whole in a comparison', () => {
  const trees = Object.values(PAGE_BODIES).map(({ value }) => parseStorage(value).tree);
  for (const before of trees) {
    for (const after of trees) {
      const both = compare(before, after);
      expect([textOf(runsIn(both, 'ins')), textOf(runsIn(both, 'del'))]).toEqual([textOf(before), textOf(after)]);
    }
  }
});

it('accepts the company as a world, with valid ADF in its descriptions', () => {
  expect(worldBody.parse(companyWorld)).toMatchObject({ pages: companyWorld.pages, workItems: companyWorld.workItems });
});
