import { expect, it } from 'vitest';
import { OWNER_STEP, openHandbook, pageIdAt } from '../../support/handbook';
import { inConfluenceSpace } from '../../support/space-admins';
import { accepted, PEOPLE } from '../../support/story';

it('starts a space’s definition on an archived page of that space', async () => {
  const book = await openHandbook(1);
  const place = { kind: 'page', id: pageIdAt(0) } as const;
  accepted(await inConfluenceSpace(book)('save', { definition: { name: 'Own', steps: [OWNER_STEP] } }));
  book.sandbox.confluence.archive(place.id, true, PEOPLE.ada.accountId);

  await book.start('Own', { place });

  expect(book.startedPages()).toEqual([place.id]);
});
