import { describe, expect, it } from 'vitest';
import { lazily, lazilyFor, lazyServices } from '../../../src/base/shared/lazily';

it('creates a value once and retries after a failure', async () => {
  const outcomes = [Promise.reject(new Error('no answer')), Promise.resolve('first'), Promise.resolve('second')];
  const load = lazily(async () => outcomes.shift());

  await expect(load()).rejects.toThrow('no answer');
  expect(await Promise.all([load(), load()])).toEqual(['first', 'first']);
});

it('keeps one value per set of arguments', async () => {
  const asked: string[] = [];
  const load = lazilyFor(async (group: string) => asked.push(group));

  await Promise.all([load('a'), load('a'), load('b')]);

  expect(asked).toEqual(['a', 'b']);
});

describe('lazyServices', () => {
  function givenServices() {
    const imported: string[] = [];
    const importing = (name, factory) => async () => {
      imported.push(name);
      return factory;
    };
    const loaders = {
      names: importing('names', ({ site }) => ({ fetch: async (id) => `${id} of ${site}` })),
      greet: importing(
        'greet',
        ({ names }) =>
          async (id) =>
            `Hello, ${await names.fetch(id)}`,
      ),
    };
    const services = { site: 'Lighthouse', ...lazyServices(loaders, () => services) };
    return { services, imported };
  }

  it('imports only the service that is called, and only once', async () => {
    const { services, imported } = givenServices();
    const { fetch } = services.names;
    expect(imported).toEqual([]);

    expect(await Promise.all([fetch('Ben'), fetch('Ada')])).toEqual(['Ben of Lighthouse', 'Ada of Lighthouse']);
    expect(imported).toEqual(['names']);
  });

  it('gives a service that is a function the other lazy services', async () => {
    expect(await givenServices().services.greet('Ben')).toBe('Hello, Ben of Lighthouse');
  });
});
