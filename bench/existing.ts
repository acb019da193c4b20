import { OWNER_STEP, openHandbook, pageIdAt } from '../test/support/handbook';
import { inConfluenceSpace } from '../test/support/space-admins';
import { accepted } from '../test/support/story';
import { atMost, counted, type Section } from './budget';
import { measured } from './usage';

const PORTION = 20;

/** Only the pages that the preview or the first portion reads have to exist. */
async function costAt(pages: number, owner: 'site' | 'space' = 'site') {
  const book = await openHandbook(Math.min(pages, 250));
  const definition = { name: 'Own', steps: [OWNER_STEP] };
  const definitionId =
    owner === 'site'
      ? book.definitionId
      : accepted(await inConfluenceSpace(book)<{ id: string }>('save', { definition })).id;
  await book.settle(1);
  const ids = Array.from({ length: pages }, (_, n) => pageIdAt(n));
  const preview = await measured(book.sandbox, () => book.preview({ definitionId }));
  const { usage } = await measured(book.sandbox, () =>
    book.begin(PORTION, { definitionId, ids }).then(() => book.settle(2)),
  );
  const started = book.startedPages().length;
  await book.sandbox.close();
  return {
    preview: preview.usage.points / book.ids.length,
    points: usage.points / started,
    storeCalls: (usage.reads + usage.writes) / started,
  };
}

export async function countExistingPages(): Promise<readonly Section[]> {
  const [few, many, ofSpace] = [await costAt(200), await costAt(2_000), await costAt(200, 'space')];
  return [
    {
      title: `Approvals for existing pages, ${PORTION} a day with one approver`,
      lines: [
        counted('REST points for each previewed page', few.preview),
        atMost('REST points for each start', many.points, 30),
        atMost('the same with a space’s definition that the admin owns', ofSpace.points, 30),
        atMost('KVS calls for each start among 2000 pages, against 200', many.storeCalls, few.storeCalls),
      ],
    },
  ];
}
