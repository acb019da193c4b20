import { expect, it } from 'vitest';
import { button, pressOn, tabTo } from './keys';
import { pageForEach } from './page';

const opened = pageForEach();

it.each([
  ['at once', 'table.innerHTML = rows'],
  ['after loading', `table.innerHTML = ''; setTimeout(() => { table.innerHTML = rows }, 50)`],
])('reaches a control that is drawn again %s while the focus moves toward it', async (_, redraw) => {
  const { page } = opened;
  await page.setContent(`
    <input onfocus="const table = this.nextElementSibling, rows = table.innerHTML; ${redraw}">
    <div><button>First</button><button onclick="document.title = 'Pressed'">Second</button></div>`);

  await pressOn(button(page, 'Second'));

  expect(await page.title()).toBe('Pressed');
});

it('fails for a control that the keyboard cannot reach', async () => {
  const { page } = opened;
  await page.setContent('<input><button tabindex="-1">Skipped</button><input>');

  await expect(tabTo(button(page, 'Skipped'))).rejects.toThrow('The keyboard does not reach');
});
