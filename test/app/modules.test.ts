import { expect, it } from 'vitest';
import { ENGINES } from '../../src/app/engines';
import type { RecordType } from '../../src/features/module';
import { givenApp } from '../support/given-app';

it('has no record prefix that starts with another record prefix', async () => {
  const prefixes = givenApp().app.services.recordTypes.map(({ prefix }) => prefix);

  expect(prefixes.map((prefix) => prefixes.filter((other) => prefix.startsWith(other)))).toEqual(
    prefixes.map((prefix) => [prefix]),
  );
});

it('has buttons only on engine record types, because the Slack bridge loads no others', async () => {
  const { recordTypes } = givenApp().app.services;
  const withButtons = (types: readonly RecordType[]) => types.filter(({ slack }) => slack !== null);

  expect(withButtons(recordTypes)).toEqual(withButtons(ENGINES.flatMap(({ records }) => records)));
});
