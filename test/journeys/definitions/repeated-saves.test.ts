import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Answer, DefinitionView } from '../../../src/app/contract';
import { inConfluenceSpace, worldWithSpaceAdmins } from '../../support/space-admins';
import { accepted, openStory, type Story, step } from '../../support/story';

type Save = (input: object, by?: 'ada') => Promise<Answer<DefinitionView>>;

let story: Story;
beforeAll(async () => {
  story = await openStory({ world: worldWithSpaceAdmins });
});
afterAll(() => story.sandbox.close());

const PLACES: Record<string, Save> = {
  'the site': (input) => story.admin('definitions/save', input),
  'a space': (input, by) => inConfluenceSpace(story)<DefinitionView>('save', input, by ?? 'cleo'),
};

const newRequest = () => ({
  requestId: crypto.randomUUID(),
  definition: { name: crypto.randomUUID(), steps: [step(['ben'])] },
});

const countNamed = (name: string): number =>
  story.stored('definition').filter(({ value }) => value.state === 'active' && value.name === name).length;

describe.each(Object.entries(PLACES))('a new definition of %s', (_, save) => {
  it('is created once if its save is repeated', async () => {
    const request = newRequest();
    const first = accepted(await save(request));

    expect(accepted(await save(request))).toEqual(first);
    expect(countNamed(request.definition.name)).toBe(1);
  });

  it('is created once by two saves at the same time', async () => {
    const request = newRequest();
    const [first, second] = await Promise.all([save(request), save(request)]);

    expect(accepted(second)).toEqual(accepted(first));
    expect(countNamed(request.definition.name)).toBe(1);
  });

  it('takes the edits that were made between a lost answer and the next save', async () => {
    const request = newRequest();
    const { id } = accepted(await save(request));
    const renamed = { ...request, definition: newRequest().definition };

    for (const _attempt of [1, 2])
      expect(accepted(await save(renamed))).toMatchObject({ id, version: 2, form: { name: renamed.definition.name } });
  });

  it('isn’t set back by a repeat that arrives after a later version', async () => {
    const request = newRequest();
    const { id, version, form } = accepted(await save(request));
    accepted(await save({ id, version, definition: { ...form, description: 'Later' } }, 'ada'));

    expect(await save(request)).toMatchObject({ ok: false, newerVersion: 2 });
  });

  it('still keeps its name from another new definition', async () => {
    const request = newRequest();
    accepted(await save(request));

    expect(await save({ ...request, requestId: crypto.randomUUID() })).toMatchObject({ faults: [{ field: 'name' }] });
  });
});
