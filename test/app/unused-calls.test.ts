import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { gather } from '../../src/features/module';
import { givenApp } from '../support/given-app';

/** `inbox/watch` is built from these. */
const MADE_BY_OTHER_CALLS = ['approvals/inbox', 'assignments/offers'];

/** Code that serves several pages takes a call's prefix from a variable `api`. These are its values, by folder. */
const SHARED_CODE = {
  'settings/definitions': ['definitions', 'space-definitions'],
  form: ['slack', 'pools'],
};

const { services } = givenApp().app;
const tables = await gather(services.modules, (module) => module.calls?.(services));

function namesIn(folder: string, pattern: RegExp): readonly string[] {
  const files = globSync(`static/app/src/${folder}/**/*.{ts,tsx}`);
  return files.flatMap((file) => readFileSync(file, 'utf8').match(pattern) ?? []);
}

it('declares only calls that a page makes', () => {
  const written = namesIn('.', /(?<=')[\w-]+\/[\w-]+(?=')/g);
  const composed = Object.entries(SHARED_CODE).flatMap(([folder, prefixes]) =>
    namesIn(folder, /(?<=api\}\/)[\w-]+/g).flatMap((action) => prefixes.map((prefix) => `${prefix}/${action}`)),
  );
  const made = new Set([...written, ...composed]);

  const unused = tables.flatMap((table) => Object.keys(table)).filter((name) => !made.has(name));

  expect(unused.toSorted()).toEqual(MADE_BY_OTHER_CALLS);
});
