import { expect, it } from 'vitest';
import { seriousFaults } from './axe';
import { pageForEach } from './page';

const opened = pageForEach();

const LOW_CONTRAST = [expect.stringMatching(/^color-contrast \(1\)/)];

/** Checks a page that scrolls, and whose only paragraph has this style. */
async function checkTextWith(style: string): Promise<readonly string[]> {
  await opened.page.setContent(`<!doctype html><html lang="en"><title>Contrast</title>
    <style>
      body { height: 200vh }
      p { ${style} }
      @starting-style { p { color: #ddd } }
      @keyframes appear { from { opacity: 0.2 } }
      @keyframes pale { to { color: #ddd } }
      @keyframes slide { to { margin-left: 1px } }
    </style>
    <p>Cancel</p>`);
  return seriousFaults(opened.page);
}

it.each([
  ['a transition', 'transition: color 600s'],
  ['an animation', 'animation: appear 600s'],
  ['an animation that has yet to begin', 'animation: appear 1s 600s backwards'],
])('accepts text that is pale only until the end of %s', async (_, style) => {
  expect(await checkTextWith(style)).toEqual([]);
});

it.each([
  ['after its animation', 'animation: pale 600s forwards'],
  ['during an endless animation', 'color: #ddd; animation: slide 1s infinite'],
  ['until the page is scrolled', 'animation: appear both; animation-timeline: scroll()'],
])('reports text that is pale %s', async (_, style) => {
  expect(await checkTextWith(style)).toEqual(LOW_CONTRAST);
});
