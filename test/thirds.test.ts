import { afterEach, expect, it, vi } from 'vitest';
import config from '../vitest.config';
import { LONG_FILES } from './support/sequencer';
import { filesMatching, IN_EVERY_THIRD, THIRDS } from './support/thirds';

afterEach(() => vi.unstubAllEnvs());

/** The files and the simulated days of `npm run test:rest`. */
function restWith(third) {
  vi.stubEnv('THIRD', third?.toString());
  const projects = config({ mode: 'rest', command: 'serve' }).test.projects.map(({ test }) => test);
  return {
    files: projects.flatMap(({ include, exclude }) => filesMatching(include, exclude)),
    days: projects.flatMap(({ provide }) => provide?.days ?? []),
  };
}

it('runs the tests on stored data and access in every third, and each other file in exactly one', () => {
  const always = filesMatching([...IN_EVERY_THIRD, 'test/simulation/**/*.test.ts']);
  const expected = restWith(undefined).files.flatMap((file) => (always.includes(file) ? [file, file, file] : [file]));

  expect(THIRDS.flatMap((third) => restWith(third).files).toSorted()).toEqual(expected.toSorted());
});

it('plays each simulated day in exactly one third', () => {
  expect(THIRDS.flatMap((third) => restWith(third).days).toSorted()).toEqual(restWith(undefined).days.toSorted());
});

it('lists no file that has moved or gone', () => {
  const listed = [...IN_EVERY_THIRD, ...LONG_FILES].flatMap((pattern) => {
    const [before, names = '', after = ''] = pattern.split(/[{}]/);
    return names.split(',').map((name) => `${before}${name}${after}`);
  });

  expect(listed.filter((pattern) => filesMatching([pattern]).length === 0)).toEqual([]);
});

it('refuses a third that doesn’t exist, instead of running nothing', () => {
  expect(() => restWith(4)).toThrow('THIRD takes 1, 2, or 3');
});
