import { createSandbox } from '../sandbox/sandbox';
import { fillSpace, spaceRows } from '../test/support/filled-space';
import { storyOf } from '../test/support/story';
import { counted, holds, type Section } from './budget';
import { measured, type Usage } from './usage';

async function costAt(pages: number, perPage: number): Promise<Usage> {
  const story = storyOf(await createSandbox({ log: () => {} }));
  await fillSpace(story, pages, perPage);
  // The first call on a site creates the key for cursors.
  await spaceRows(story);
  const { usage } = await measured(story.sandbox, () => spaceRows(story));
  await story.sandbox.close();
  return usage;
}

export async function countSpace(): Promise<readonly Section[]> {
  const [few, many] = [await costAt(100, 1), await costAt(2_001, 5)];
  return [
    {
      title: 'The Approvals page of a space with 10000 approvals, against one with 100',
      lines: [
        holds('KVS calls', `${many.reads} reads`, `${few.reads} reads`, many.reads <= few.reads),
        counted('REST points', many.points),
      ],
    },
  ];
}
