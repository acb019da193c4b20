import type { World } from '../world';
import { DESCRIPTIONS } from './descriptions';
import { PAGE_BODIES } from './pages';

/** Replaces the plain texts of the default world with whole documents, and attaches the files that they name. */
export const withContent = (world: World): World => ({
  ...world,
  workItems: world.workItems.map((item) => ({ ...item, ...DESCRIPTIONS[item.key] })),
  pages: world.pages.map((page) => {
    const text = PAGE_BODIES[page.title];
    return text === undefined
      ? page
      : { ...page, text, attachments: text.value.match(/(?<=ri:filename=")[^"]+/g) ?? [] };
  }),
});
